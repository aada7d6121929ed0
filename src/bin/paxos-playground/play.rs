//! A scenario played to the end of what it says, with all its branches.

use super::words;
use paxos_playground::protocol::clients::{Fixed, Misread};
use paxos_playground::scenario::{Expectation, Item, Scenario, What, format_command};
use paxos_playground::session::{ExpectationView, Happening, Session, View, digest_text};
use paxos_playground::sim::{Command, CommandError, MAX_EVENTS, Moment, QUIET_LIMIT_TICKS, Run};
use paxos_playground::ui::i18n::Lang;
use paxos_playground::ui::inspector::sentences;
use paxos_playground::world::Property;
use std::collections::BTreeSet;

/// Of so many events it is told what happened.
const MOST_TOLD: usize = 10_000;

/// The view behind an explanation needs no full list of a large election's messages.
const MOST_MESSAGES: usize = 500;

/// Which steps to print.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Transcript {
    #[default]
    None,
    All,
    WithoutPings,
}

/// What came of a scenario.
pub struct Played {
    /// The ends of its branches: that of the body, then that of each branch section.
    pub ends: Vec<End>,
    /// What it expects, in the order of its lines; what several branches share, once.
    pub expectations: Vec<Judged>,
    /// What its author should know, in the order of the branches.
    pub notes: Vec<Note>,
    /// A console refused a line, such as `connect nowhere`. That is an error in the scenario, whatever its timing.
    pub has_refused_line: bool,
}

/// The end of a branch.
pub struct End {
    /// The line at which its section begins; nothing for the body.
    pub line: Option<u32>,
    /// What happened, step by step, if that was asked for.
    pub transcript: Option<String>,
    /// The last state.
    pub view: View,
    /// Its digest.
    pub digest: String,
    /// When each of the view's chosen votes became chosen.
    pub chosen_at: Vec<Option<Moment>>,
    /// The end of the run beside, if there is one: by what it is beside, its last state and the digest of that.
    pub beside: Option<(&'static str, View, String)>,
}

impl End {
    /// What is broken in the last state.
    pub fn broken(&self) -> impl Iterator<Item = Property> {
        self.view.properties.iter().filter(|judged| judged.breach.is_some()).map(|judged| judged.property)
    }
}

/// An expectation.
pub struct Judged {
    /// Its line.
    pub line: u32,
    /// What it says.
    pub text: String,
    /// If it did not hold: how, and what was the case instead.
    pub failure: Option<String>,
    /// It says that something is broken.
    pub of_breach: bool,
}

/// Something that is no failure, but probably not what was meant.
pub struct Note {
    /// The line that it is about, if about one.
    pub line: Option<u32>,
    /// What.
    pub text: String,
    /// A command could not be carried out.
    pub impossible: bool,
}

/// Plays a scenario. However long it would go on, a branch ends at the bound on events.
pub fn play(scenario: Scenario, told: Transcript) -> Played {
    play_by(scenario, told, Session::play_out)
}

/// The same, with somebody else who plays the branch shown, and says whether all of its lines are done.
fn play_by(scenario: Scenario, told: Transcript, play_out: impl Fn(&mut Session) -> bool) -> Played {
    let mut session = Session::new(scenario);
    let mut played = Played { ends: Vec::new(), expectations: Vec::new(), notes: Vec::new(), has_refused_line: false };
    let sections: Vec<u32> = session.scenario().branches.iter().map(|section| section.line).collect();
    // A branch has the lines of its parent up to where it leaves it.
    let (mut noted, mut seen) = (BTreeSet::new(), BTreeSet::new());
    for (branch, line) in std::iter::once(None).chain(sections.into_iter().map(Some)).enumerate() {
        session.show_branch(branch);
        let all_done = play_out(&mut session);
        let end = End { transcript: step_by_step(&session, told), ..end(&session, line) };
        let notes = impossible(&session)
            .into_iter()
            .chain(late(&session))
            .chain(misread(&session))
            .chain(endless(&session, &end, all_done));
        played.notes.extend(notes.filter(|note| noted.insert(note.line)));
        played.expectations.extend(judged(&session).into_iter().filter(|judged| seen.insert(judged.line)));
        played.has_refused_line |= session
            .history()
            .impossible()
            .any(|(_, event)| matches!(event.what, Happening::Impossible(_, CommandError::Refused(_))));
        played.ends.push(end);
    }
    played
}

fn end(session: &Session, line: Option<u32>) -> End {
    let history = session.history();
    let view = session.view_at(usize::MAX);
    End {
        line,
        transcript: None,
        digest: digest_text(session.end_digest()),
        chosen_at: view.chosen.iter().map(|chosen| history.chosen_at(chosen.slot, &chosen.vote)).collect(),
        view,
        beside: session
            .scenario()
            .settings
            .beside
            .zip(session.beside())
            .map(|(beside, other)| (beside.word(), other.view_at(usize::MAX), digest_text(other.end_digest()))),
    }
}

/// Says so if the branch shown would have gone on.
fn endless(session: &Session, end: &End, all_done: bool) -> Option<Note> {
    if !all_done {
        let text = format!(
            "the run has come to {MAX_EVENTS} events, the most that it may have: what its lines say after that was not played"
        );
        return Some(Note { line: end.line, text, impossible: false });
    }
    let lines = session.to_scenario(false).body;
    let last = lines.iter().rfind(|item| matches!(item.what, What::Run(_) | What::Command(_) | What::RunUntil(_)))?;
    let restless = last.what == What::Run(Run::Quiet) && !session.is_at_rest();
    restless.then(|| Note {
        line: Some(last.line),
        text: format!(
            "this “run” does not come to rest: it waits {QUIET_LIMIT_TICKS} ticks, and something is due after that"
        ),
        impossible: false,
    })
}

/// The commands of the branch shown that could not be carried out.
fn impossible(session: &Session) -> Vec<Note> {
    let history = session.history();
    let lines = session.to_scenario(false).body;
    // Each command is an event, whatever comes of it.
    let commands = lines.iter().filter(|item| matches!(item.what, What::Command(_)));
    let note = |line: u32, event: &Happening, moment: Moment| match event {
        Happening::Impossible(command, error) => {
            let text = format!("“{}” was not possible at {moment}: {error}", format_command(command));
            Some(Note { line: Some(line), text, impossible: true })
        }
        _ => None,
    };
    history
        .impossible()
        .filter_map(|(index, event)| note(commands.clone().nth(index)?.line, &event.what, event.moment))
        .collect()
}

/// What happened in the branch shown, each step with its reasons.
fn step_by_step(session: &Session, told: Transcript) -> Option<String> {
    let transcript = match told {
        Transcript::None => return None,
        Transcript::All => Session::transcript_with,
        Transcript::WithoutPings => Session::transcript_without_pings,
    };
    Some(transcript(session, MOST_TOLD, |session, position, event| {
        let view = session.sampled_view(Some(position + 1), MOST_MESSAGES);
        let reasons = sentences(Lang::En, event, session.history(), &view).into_iter();
        reasons.map(|sentence| format!("why: {} {}", sentence.lead, sentence.why)).collect()
    }))
}

/// Lines of the branch shown whose time was over when the run had come to them: how far a “run” without a time goes, no text can know.
fn late(session: &Session) -> Vec<Note> {
    let lines = session.to_scenario(false).body;
    let commands = lines.iter().filter(|item| matches!(item.what, What::Command(_)));
    let history = session.history();
    let commanded = history.commanded().map(|noted| history.moments().get(noted.place).copied());
    let judged = session.expectations().into_iter().filter_map(|expected| {
        let item = lines.iter().find(|item| item.line == expected.line && matches!(item.what, What::Expect(_)))?;
        Some((item, expected.judged_at.map(|(_, moment)| moment)))
    });
    let note = |(item, done): (&Item, Option<Moment>)| {
        let done = done?;
        let at = item.at.filter(|at| at.tick < done.tick)?;
        Some(Note {
            line: Some(item.line),
            text: format!("{at} was over: the run had come to {done}, and this line counts from there"),
            impossible: false,
        })
    };
    commands.zip(commanded).chain(judged).filter_map(note).collect()
}

/// What clients of the branch shown ask for, and the store takes for something else.
fn misread(session: &Session) -> Vec<Note> {
    let scenario = session.to_scenario(false);
    if !scenario.settings.protocol.keeps_store() {
        return Vec::new();
    }
    let note = |item: &Item| {
        let What::Command(Command::Propose { value, .. }) = &item.what else { return None };
        let why = match Misread::of(value, scenario.settings.voters_fixed())? {
            Misread::NoCommand => {
                "the store knows “key=value”, “key=” and “key?”, and takes this for the name of a key"
            }
            Misread::NoMember(Fixed::ByProtocol) => {
                "who votes never changes under this protocol: the store takes this for the name of a key"
            }
            Misread::NoMember(Fixed::ByScenario) => {
                "who votes changes only with the setting “alpha”: the store takes this for the name of a key"
            }
        };
        Some(Note { line: Some(item.line), text: format!("\"{value}\" changes nothing: {why}"), impossible: false })
    };
    scenario.body.iter().filter_map(note).collect()
}

/// The expectations of the branch shown.
fn judged(session: &Session) -> Vec<Judged> {
    let judged = |expected: ExpectationView| {
        let failure = match (expected.held, expected.judged_at) {
            (Some(true), _) => None,
            (Some(false), Some((position, moment))) => {
                let found = words::found(&expected.expectation, session, position);
                // (Lines without a time happen at once; who forgets that expects what no time has passed for.)
                let is_early = moment.tick == 0 && takes_time(&expected.expectation);
                let still = if is_early { ". No time has passed yet: a line “run” lets it" } else { "" };
                Some(format!("did not hold at {moment}: {found}{still}"))
            }
            _ => Some(format!("was not reached: the run has come to {MAX_EVENTS} events, the most that it may have")),
        };
        let of_breach = matches!(expected.expectation, Expectation::Property(_, false));
        Judged { line: expected.line, text: expected.text, failure, of_breach }
    };
    session.expectations().into_iter().map(judged).collect()
}

/// Is it something that only messages bring about?
fn takes_time(expectation: &Expectation) -> bool {
    match expectation {
        Expectation::Chosen(_)
        | Expectation::Slot(..)
        | Expectation::Learned(_, Some(_))
        | Expectation::Accepted(_, Some(_)) => true,
        Expectation::Store(_, pair) => !pair.as_str().trim_end().ends_with('='),
        Expectation::Applied(_, count) => *count > 0,
        Expectation::Answered(_, count) => *count > 0,
        Expectation::Told(..) | Expectation::ToldTimes(_, _, 1..) | Expectation::Exists(_, _, true) => true,
        Expectation::Beside(expectation) => takes_time(expectation),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use paxos_playground::scenario::parse;

    /// As if the bound were ten events. (That a branch ends at the bound that there is the command line's tests show with `PAXOS_LONG`: it takes a while.)
    #[test]
    fn what_lies_beyond_the_bound_is_told() {
        let text = "paxos 1\nnodes 3\nat 0 propose n1 \"a\"\nrun 20\nexpect nothing chosen\nrun\nexpect chosen \"a\"\n";
        let stops = |session: &mut Session| {
            while session.history().event_count() < 10 && session.step() {}
            false
        };
        let played = play_by(parse(text).expect("a scenario"), Transcript::None, stops);
        let notes: Vec<_> = played.notes.iter().map(|note| (note.line, note.text.as_str())).collect();
        let cut = "the run has come to 1500000 events, the most that it may have: what its lines say after that was not played";
        assert_eq!(notes, [(None, cut)]);
        let failures: Vec<_> =
            played.expectations.iter().map(|judged| (judged.line, judged.failure.as_deref())).collect();
        let beyond = "was not reached: the run has come to 1500000 events, the most that it may have";
        assert_eq!(failures, [(5, None), (7, Some(beyond))]);
    }
}
