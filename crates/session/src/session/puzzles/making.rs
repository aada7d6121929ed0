//! Turns a run that the user has edited into a puzzle. Its goal is the outcome that the edits have caused.

use super::MAX_PUZZLE_EVENTS;
use crate::scenario::{
    Ask, AskKind, Bilingual, EditBudget, EditKind, Expectation, MAX_EDITS, Quantifier, Scenario, ScriptLine,
    SlotContent, Statement, format, parse,
};
use crate::session::branches::branch::Branch;
use crate::session::edits::{Baseline, Change, Edit, Trial};
use crate::session::{Session, Slice, TimedMove};
use paxos_engine::sim::{Command, Moment};
use std::rc::Rc;

/// The puzzle shows this many events before the first edit takes effect.
const LEAD_EVENTS: usize = 128;
/// Commands that have changed places are looked for in this many slots.
const SEARCHED_SLOTS: u64 = 256;

/// Why a run makes no puzzle.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoPuzzle {
    /// The user has dropped, delayed and crashed nothing, or the run cannot be edited.
    NoEdits,
    /// The edits change nothing that a goal can state.
    NoOutcome,
    /// The outcome changes only because timeouts or latencies are drawn again.
    Luck,
    TooLarge,
}

/// A puzzle that lacks only its texts.
#[derive(Clone, Debug)]
pub struct PuzzleDraft {
    pub goal: Expectation,
    /// What is true without the edits.
    pub instead: Vec<Expectation>,
    pub budget: EditBudget,
    /// The run without the edits.
    plain: Scenario,
    start_tick: u64,
    end_tick: u64,
}

impl PuzzleDraft {
    /// Returns the puzzle. It has no trace of the edits.
    pub fn scenario(&self, title: Bilingual, task: Bilingual) -> Scenario {
        let mut scenario = Scenario { title, ..self.plain.clone() };
        let line = |tick, what| ScriptLine { at: Some(Moment::at_tick(tick)), what, line: 0 };
        let before = scenario.body.partition_point(|line| line.at.is_some_and(|at| at.tick < self.start_tick));
        let kind = AskKind::Puzzle { budget: self.budget, is_solvable: true };
        scenario.body.insert(before, line(self.start_tick, Statement::Ask(Ask { text: task, kind })));
        scenario.body.push(line(self.end_tick, Statement::Expect(self.goal.clone())));
        scenario
    }

    /// Returns the puzzle as its link would open it.
    fn open(&self) -> Option<Session> {
        let text = Bilingual { en: Some("?".to_owned()), zh: None };
        parse(&format(&self.scenario(Bilingual::default(), text))).ok().map(Session::new)
    }

    /// Returns the draft with another goal, if the run misses that goal and the edits meet it.
    fn with_goal(&self, goal: Expectation, edits: &[TimedMove]) -> Option<Self> {
        let draft = Self { goal, ..self.clone() };
        let untouched = draft.open()?;
        let instead = untouched.puzzle()?.missed_goal()?.facts.clone();
        untouched.with_edits(edits).ok()?.puzzle()?.is_solved.then_some(Self { instead, ..draft })
    }
}

impl Session {
    /// Makes a puzzle of the user's faults. Their other commands, such as proposals, become part of its run.
    ///
    /// # Errors
    /// Fails unless those faults cause an outcome.
    pub fn as_puzzle(&self) -> Result<PuzzleDraft, NoPuzzle> {
        let outline = self.outline();
        let is_editable = self.fixity().is_none() && !self.scenario.is_puzzle();
        let run = outline.played().filter(|_| is_editable).ok_or(NoPuzzle::NoEdits)?;
        let (given, edits) = split_commands(run);
        let first_effect = first_effect(run).ok_or(NoPuzzle::NoEdits)?;
        let budget = EditBudget::of(edits.iter().map(|(_, command)| command)).ok_or(NoPuzzle::NoEdits)?;
        let line = |(at, command)| ScriptLine { at: Some(at), what: Statement::Command(command), line: 0 };
        let plain =
            Scenario { body: given.into_iter().map(line).collect(), ..Scenario::new(self.scenario.settings.clone()) };
        let unedited = Session::new(plain.clone()).outline();
        let is_large = [&outline, &unedited].iter().any(|it| it.event_count() > MAX_PUZZLE_EVENTS);
        if is_large || budget.kinds().any(|kind| budget.count(kind) > MAX_EDITS) {
            return Err(NoPuzzle::TooLarge);
        }
        let start_tick = first_effect.checked_sub(LEAD_EVENTS).map_or(0, |event| run.last_moment(event).tick);
        let end_tick = outline.end.max(unedited.end) + 1;
        let draft =
            PuzzleDraft { goal: Expectation::NothingChosen, instead: Vec::new(), budget, plain, start_tick, end_tick };
        let goals = goals(&draft.open().ok_or(NoPuzzle::TooLarge)?, &edits)?;
        goals.into_iter().find_map(|goal| draft.with_goal(goal, &edits)).ok_or(NoPuzzle::NoOutcome)
    }
}

fn is_edit(run: &Branch, line: usize, command: &Command) -> bool {
    run.lines[line].is_manual && EditKind::of(command).is_some()
}

/// Returns the commands that stay, and the edits.
fn split_commands(run: &Branch) -> (Vec<TimedMove>, Vec<TimedMove>) {
    let (mut given, mut edits) = (Vec::<TimedMove>::new(), Vec::new());
    for it in run.history().commands() {
        let after = run.last_moment(it.event + 1);
        let edits_in_tick = edits.iter().filter(|(_, tick, _)| *tick == after.tick).count() as u32;
        let events = after.events.saturating_sub(1 + edits_in_tick);
        if !is_edit(run, it.line, it.command) {
            given.push((Moment { events, ..after }, it.command.clone()));
        } else if it.message.is_some() || it.command.awaited().is_none() {
            // An edit comes before the events of its tick, so a command that has followed some moves to the next one.
            let at = after.tick + u64::from(events > 0 && after.tick > 0);
            edits.push((at, after.tick, it.command.clone()));
        }
    }
    let edits: Vec<_> = edits.into_iter().map(|(at, _, command)| (Moment::at_tick(at), command)).collect();
    (given, super::replay::without_given(&edits, Vec::new()))
}

/// Returns the first event that an edit affects.
pub(super) fn first_effect(run: &Branch) -> Option<usize> {
    let history = run.history();
    let edits = history.commands().into_iter().filter(|it| is_edit(run, it.line, it.command));
    let effects = edits.filter_map(|it| match it.message {
        Some(id) => Some(history.message(id)?.sent_by),
        None => it.command.awaited().is_none().then_some(it.event),
    });
    effects.min()
}

/// Returns the goals that could state what the edits change, the plainest first.
fn goals(untouched: &Session, edits: &[TimedMove]) -> Result<Vec<Expectation>, NoPuzzle> {
    let edited = untouched.clone().with_edits(edits).map_err(|_| NoPuzzle::NoOutcome)?.at_puzzle_end();
    let (outline, (at, last)) = (untouched.outline(), edits.last().ok_or(NoPuzzle::NoEdits)?);
    let baseline = Rc::new(Baseline::new(untouched, outline.played().ok_or(NoPuzzle::TooLarge)?, outline.end));
    let trial =
        Trial::of_lines(&baseline, edited.branch().lines.clone(), Edit::Add(at.tick, last.clone()), last.clone());
    let consequence = trial.advance(&mut Slice::endless()).ok_or(NoPuzzle::NoOutcome)?;
    let leads = Expectation::IsLeader;
    Ok(match consequence.change {
        _ if consequence.is_luck => return Err(NoPuzzle::Luck),
        Change::Breaks(property) => vec![Expectation::Property(property, false)],
        Change::Mends(property) => vec![Expectation::Property(property, true)],
        Change::Replaces { now, .. } | Change::AlsoChosen(now) => vec![Expectation::Chosen(now)],
        Change::NotChosen(was) => vec![Expectation::NothingChosen, Quantifier::Never.of(Expectation::Chosen(was))],
        Change::Reorders(first, _) => {
            let in_slots =
                (0..SEARCHED_SLOTS).map(|slot| Expectation::Slot(slot, SlotContent::Operation(first.clone())));
            in_slots.filter(|goal| edited.branch().holds(goal)).collect()
        }
        Change::Unanswered(client) | Change::AlsoAnswered(client) => {
            let count = edited.cursor().state.progress(client).and_then(|count| count.try_into().ok());
            Vec::from_iter(count.map(|count| Expectation::Answered(client, count)))
        }
        Change::OtherAnswer { client, now, .. } => {
            let told = Expectation::Told(client, now);
            vec![told.clone(), Quantifier::Ever.of(told)]
        }
        Change::OtherLeader { now, .. } | Change::AlsoLeads(now) => vec![leads(now), Quantifier::Ever.of(leads(now))],
        Change::NoLeader(was) => vec![Quantifier::Never.of(leads(was)), Expectation::Leads(was, None)],
        Change::ChosenAt(..) | Change::AnsweredAt(..) | Change::LeadsAt(..) | Change::Nothing(_) => Vec::new(),
    })
}
