//! Explains a try at a puzzle. The explanation begins with what the player did, and names every edit.

use super::chain::ChainWriter;
use paxos_engine::node::{Kind, NodeId, Value};
use paxos_engine::sim::{Command, MessageName, Mishap, Place};
use paxos_i18n::Lang;
use paxos_i18n::chain::EditSteps;
use paxos_i18n::facts::worded_sentence;
use paxos_i18n::fill::fill;
use paxos_i18n::naming::command_name;
use paxos_i18n::navigation::GreetingWords;
use paxos_i18n::puzzles::PuzzleLabels;
use paxos_i18n::shell::bilingual;
use paxos_session::history::commands::RunCommand;
use paxos_session::history::value_colors::Hue;
use paxos_session::puzzles::PuzzleView;
use paxos_session::scenario::Expectation;
use paxos_session::why::{Chain, Link};
use paxos_session::{RunHistory, Session, WrittenView};

/// What to say about a try that has ended.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Report {
    /// Takes the goal's place after a win.
    pub cheer: String,
    /// What the player did.
    pub edits: String,
    /// After a miss, what has happened instead.
    pub instead: String,
    pub takeaway: String,
    /// The sentences of the chain.
    pub steps: Vec<String>,
    /// The values that are all chosen, if the player has broken the protocol.
    pub rivals: Vec<String>,
    /// Whether the try has missed, and has left everything as it was.
    pub is_idle: bool,
    /// Whether the goal needs two chosen values, and the try has only replaced the first with the second.
    pub has_only_swapped: bool,
    /// Whether the first step is an edit of the player's.
    pub starts_with_edit: bool,
}

impl Report {
    pub fn new(run: &Session, puzzle: &PuzzleView, chain: Option<&Chain>, lang: Lang) -> Self {
        let outline = run.outline();
        let Some(history) = outline.history() else { return Self::default() };
        let writer = ChainWriter::for_settings(&run.scenario().settings, lang);
        let mut own = history.commands();
        own.retain(|it| puzzle.own_lines.contains(&it.line));
        let takeaway = run.scenario().takeaway().and_then(|text| bilingual(lang, text));
        let rivals = rivals(puzzle, writer);
        let untouched = run.untouched().puzzle();
        let lone = lone_value(puzzle);
        Self {
            cheer: cheer(run, puzzle, &rivals, lang),
            rivals,
            is_idle: !puzzle.is_solved && changes_nothing(run, puzzle),
            has_only_swapped: lone.is_some() && lone != untouched.as_ref().and_then(lone_value),
            edits: what_you_did(run, history, &own, writer),
            instead: if puzzle.is_solved { String::new() } else { what_happened(run, puzzle, chain, lang) },
            takeaway: takeaway.unwrap_or_default().to_owned(),
            steps: chain.iter().flat_map(|chain| &chain.links).map(|link| told(run, link, writer)).collect(),
            starts_with_edit: chain.and_then(|chain| chain.links.first()).is_some_and(|link| is_own(run, link)),
        }
    }
}

/// Returns the sentence of a step, which says "you" if the step is an edit of the user's.
pub fn told(run: &Session, link: &Link, writer: ChainWriter) -> String {
    if is_own(run, link) { writer.own_sentence(&link.step) } else { writer.sentence(&link.step) }
}

fn is_own(run: &Session, link: &Link) -> bool {
    let (outline, own_lines) = (run.outline(), run.own_lines());
    let commands = outline.history().map_or_default(RunHistory::commands);
    let is_step =
        |it: &RunCommand<'_>| it.message.map_or(it.event == link.step.event, |id| link.messages.first() == Some(&id));
    commands.iter().any(|it| own_lines.contains(&it.line) && is_step(it))
}

/// Returns the values that the goal wants chosen, each with whether it is. Only a broken protocol has two.
fn wanted_values(puzzle: &PuzzleView) -> Vec<(&Value, bool)> {
    let chosen = puzzle.goals.iter().filter_map(|goal| match &goal.expectation {
        Expectation::Chosen(value) => Some((value, goal.is_met())),
        _ => None,
    });
    let mut values: Vec<_> = chosen.collect();
    values.dedup_by_key(|(value, _)| *value);
    values
}

fn rivals(puzzle: &PuzzleView, writer: ChainWriter) -> Vec<String> {
    let values = wanted_values(puzzle);
    let is_broken = puzzle.is_solved && values.len() == 2 && !writer.protocol.keeps_log();
    let names = values.iter().map(|(value, _)| writer.wording().value(value.as_str()).to_owned());
    if is_broken { names.collect() } else { Vec::new() }
}

/// If the goal needs two values and only one is chosen, returns that one. A rival that is chosen too late for its goal
/// still counts as chosen.
fn lone_value(puzzle: &PuzzleView) -> Option<&Value> {
    let values = wanted_values(puzzle);
    let is_chosen = |value: &Value| missed_facts(puzzle).contains(&Expectation::Chosen(value.clone()));
    match values[..] {
        [(lone, true), (rival, false)] | [(rival, false), (lone, true)] if !is_chosen(rival) => Some(lone),
        _ => None,
    }
}

fn cheer(run: &Session, puzzle: &PuzzleView, rivals: &[String], lang: Lang) -> String {
    let words = PuzzleLabels::of(lang);
    if let [one, other] = rivals {
        return fill(words.broke, &[("one", one), ("other", other)]);
    }
    match &puzzle.goals[..] {
        [goal] if matches!(goal.expectation, Expectation::Chosen(_)) => {
            let fact = plain_sentence(run, std::slice::from_ref(&goal.expectation), lang);
            fill(words.cheer, &[("fact", &fact.trim_end_matches(['.', '。']))])
        }
        _ => words.solved.to_owned(),
    }
}

fn plain_sentence(run: &Session, facts: &[Expectation], lang: Lang) -> String {
    let settings = &run.scenario().settings;
    let text = worded_sentence(ChainWriter::for_settings(settings, lang).wording(), settings, facts);
    // A colour is a word of the language, so it begins a sentence with a capital. Other values keep their spelling.
    match text.strip_prefix('“').and_then(|rest| rest.split_once('”')) {
        Some((value, rest)) if !lang.is_chinese() && value.is_ascii() && Hue::named(value).is_some() => {
            format!("“{}{}”{rest}", value[..1].to_uppercase(), &value[1..])
        }
        _ => text,
    }
}

fn missed_facts(puzzle: &PuzzleView) -> Vec<Expectation> {
    puzzle.missed_goal().map_or_default(|goal| goal.facts.clone())
}

fn changes_nothing(run: &Session, puzzle: &PuzzleView) -> bool {
    run.untouched().puzzle().is_some_and(|before| missed_facts(&before) == missed_facts(puzzle))
}

/// Says what is true in place of the first goal that is missed, and whether the edits had a part in that.
fn what_happened(run: &Session, puzzle: &PuzzleView, chain: Option<&Chain>, lang: Lang) -> String {
    let words = PuzzleLabels::of(lang);
    let writer = ChainWriter::for_settings(&run.scenario().settings, lang);
    if let Some(value) = lone_value(puzzle).filter(|_| !writer.protocol.keeps_log()) {
        let only_one = fill(words.only_one, &[("value", &writer.wording().value(value.as_str()))]);
        return joined(lang, &fate_of_rival(run, puzzle, value, writer).unwrap_or_default(), &only_one);
    }
    let facts = plain_sentence(run, &missed_facts(puzzle), lang);
    if !changes_nothing(run, puzzle) {
        return facts;
    }
    let last = chain.and_then(|chain| chain.links.last());
    let is_late = last.zip(puzzle.first_effect).is_some_and(|(last, effect)| last.step.event < effect);
    let template = if is_late { words.too_late } else { words.unchanged };
    fill(template, &[("facts", &facts.trim_end_matches(['.', '。'])), ("count", &puzzle.edit_count())])
}

/// Says how far the proposer of the other wanted value has got.
fn fate_of_rival(run: &Session, puzzle: &PuzzleView, chosen: &Value, writer: ChainWriter) -> Option<String> {
    let words = PuzzleLabels::of(writer.lang);
    let outline = run.outline();
    let history = outline.history()?;
    let (rival, _) = wanted_values(puzzle).into_iter().find(|(value, _)| *value != chosen)?;
    let proposer = history.commands().iter().find_map(|it| match it.command {
        Command::Propose { node, value, .. } if value == rival => Some(*node),
        _ => None,
    })?;
    let accepts = history.messages().filter(|it| it.name.from == proposer && it.name.label.kind == Kind::Accept);
    let template = match accepts.last().map(|it| it.content.value.as_ref() == Some(rival)) {
        None => words.rival_stalls,
        Some(false) => words.rival_gives_in,
        Some(true) => words.rival_lacks_votes,
    };
    let [rival, chosen] = [rival, chosen].map(|value| writer.wording().value(value.as_str()));
    Some(fill(template, &[("node", &writer.lang.name(proposer)), ("rival", &rival), ("value", &chosen)]))
}

pub fn joined(lang: Lang, first: &str, second: &str) -> String {
    [first, second].join(lang.pick(" ", "")).trim().to_owned()
}

fn what_you_did(run: &Session, history: RunHistory<'_>, own: &[RunCommand<'_>], writer: ChainWriter) -> String {
    let words = EditSteps::of(writer.lang);
    let mut in_order: Vec<&RunCommand<'_>> = own.iter().collect();
    in_order.sort_by_key(|it| it.message.and_then(|id| history.message(id)).map_or(it.event, |trace| trace.sent_by));
    // A restart includes the crash right before it.
    let begins_reboot = |it: &RunCommand<'_>| {
        own.iter().any(|next| {
            next.line == it.line + 1
                && matches!((it.command, next.command), (Command::Crash(one), Command::Restart(other)) if one == other)
        })
    };
    let deeds: Vec<String> =
        in_order.iter().filter(|it| !begins_reboot(it)).map(|it| deed(it.command, writer)).collect();
    let Some((last, others)) = deeds.split_last() else { return String::new() };
    let deeds = match others {
        [] => last.clone(),
        _ => fill(words.and, &[("others", &others.join(words.comma)), ("last", last)]),
    };
    let dropped = if let [only] = own { only.message.filter(|id| only.drops(*id)) } else { None };
    match dropped.and_then(|id| effect_of_drop(run, history, id, writer)) {
        Some(effect) => fill(words.you_did_so, &[("deeds", &deeds), ("effect", &effect)]),
        None => fill(words.you_did, &[("deeds", &deeds)]),
    }
}

/// Describes a command in the past tense, as in "dropped n1’s accept to n2".
pub fn deed(command: &Command, writer: ChainWriter) -> String {
    let (words, greeting) = (EditSteps::of(writer.lang), GreetingWords::of(writer.lang));
    let about = |template, node: NodeId| fill(template, &[("node", &writer.lang.name(node))]);
    match command {
        _ if let Some((message, mishap)) = command.awaited() => {
            let template = if matches!(mishap, Mishap::Delay(_)) { words.delayed } else { words.dropped };
            writer.about_awaited(template, &message)
        }
        Command::Drop(message) => writer.about_message(words.dropped, message),
        Command::Propose { node, value, .. } => fill(
            if node.is_client() { greeting.sent } else { greeting.proposed },
            &[("node", &writer.lang.name(node)), ("value", &value.as_str())],
        ),
        Command::Crash(node) => about(words.crashed, *node),
        Command::Restart(node) => about(words.restarted, *node),
        Command::Wipe(node) => about(words.wiped, *node),
        Command::Pause { node, .. } => about(words.paused, *node),
        Command::Isolate(node) => about(words.isolated, *node),
        Command::CrashPlace(Place::Leader) => words.crashed_leader.to_owned(),
        Command::IsolatePlace(Place::Leader) => words.isolated_leader.to_owned(),
        _ => fill(words.gave, &[("command", &command_name(writer.lang, command))]),
    }
}

/// Says what the receiver did with a message in the untouched run, and now never does.
fn effect_of_drop(run: &Session, history: RunHistory<'_>, id: u32, writer: ChainWriter) -> Option<String> {
    let words = EditSteps::of(writer.lang);
    let trace = history.message(id).filter(|_| !writer.protocol.keeps_log())?;
    let MessageName { to, label, .. } = trace.name;
    let old = run.untouched().outline();
    let before = old.history()?;
    let sends = |history: RunHistory<'_>, kinds: &[Kind]| {
        history
            .messages()
            .any(|it| it.name.from == to && it.name.label.ballot == label.ballot && kinds.contains(&it.name.label.kind))
    };
    let is_vote = |write: &WrittenView| matches!(write, WrittenView::Voted(_, vote) if Some(&vote.value) == trace.content.value.as_ref());
    let votes =
        |history: RunHistory<'_>| history.events().any(|it| it.node == Some(to) && it.written.iter().any(is_vote));
    let template = match label.kind {
        Kind::Prepare if sends(before, &[Kind::Promise]) && !sends(history, &[Kind::Promise]) => words.never_answers,
        Kind::Promise if sends(before, &[Kind::Accept]) && !sends(history, &[Kind::Accept]) => words.waits,
        Kind::Accept if votes(before) && !votes(history) => words.never_votes,
        _ => return None,
    };
    let value = trace.content.value.as_ref().map_or_default(|value| writer.wording().value(value.as_str()));
    Some(fill(template, &[("node", &writer.lang.name(to)), ("value", &value)]))
}
