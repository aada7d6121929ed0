//! The outline of a branch from its start to the end of its scenario: captions, commands, leaders and decisions.
//!
//! A copy of the branch plays the part that lies ahead. The run itself stays as it is, so its link and the point from
//! which a command opens a branch do not change.

use super::narration::{NarratedText, TextKind};
use super::scale::TimeScale;
use crate::scenario::{MAX_TICK, ScriptLine, Settings, Statement};
use crate::session::branches::branch::Branch;
use crate::session::{RunHistory, TracedStep};
use paxos_engine::node::{NodeId, Value};
use paxos_engine::sim::{Command, Moment, RunLength};
use paxos_engine::world::Property;
use std::rc::Rc;

/// The number of events and sent messages that one look ahead may simulate.
const MAX_WORK_AHEAD: usize = 20_000;
/// A branch with more events and messages than this is not copied, because that would slow fast-forward down.
const MAX_WORK_BEHIND: usize = 50_000;
/// How many timeouts the copy plays beyond an open-ended command list. That covers an election and its retry.
const TIMEOUTS_AHEAD: u64 = 5;
/// Longer lists of one kind of mark are sampled.
const MAX_MARKS_OF_A_KIND: usize = 200;

#[derive(Clone, Default, PartialEq, Debug)]
pub struct Outline {
    /// The last tick.
    pub end: u64,
    /// In the order of time.
    pub marks: Vec<Mark>,
    /// The moment after each event, if time hardly passes in this run. Events then make a better scale than ticks.
    pub steps: Option<Vec<Moment>>,
    pub scale: TimeScale,
    /// The step that led to the first violation, unless the scenario's texts tell the story.
    pub misstep: Option<TracedStep>,
    /// The sorted ticks that end a lull and that the branch's own history may lack.
    pub(super) cues: Vec<u64>,
    played: Played,
}

/// The copy that has played ahead. A very long run has none.
#[derive(Clone, Default, Debug)]
struct Played(Option<Rc<Branch>>);

/// The marks already tell two outlines apart.
impl PartialEq for Played {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Outline {
    pub(super) fn new(branch: &Branch, settings: &Settings, now: u64, is_draft: bool) -> Self {
        let look = || look_ahead(branch, now, settings.timeout_ticks.into(), is_draft);
        let ahead = (work(branch) <= MAX_WORK_BEHIND).then(look);
        let (played, end) = ahead.as_ref().map_or((branch, now), |(copy, end)| (copy, *end));
        let (mut marks, moments) = (marks(played), played.timeline.moments());
        let is_told = is_narrated(played) || marks.iter().any(|mark| mark.kind == MarkKind::Question);
        let misstep = if is_told { None } else { played.timeline.misstep(&played.event_index) };
        if let Some(TracedStep { position, moment, .. }) = misstep {
            let index = marks.partition_point(|mark| (mark.position, mark.moment) <= (position, moment));
            marks.insert(index, Mark { position, moment, kind: MarkKind::Misstep });
        }
        let active = played.history().active_since(branch.event_count()).map(|index| moments[index].tick);
        let texts = marks.iter().filter(|mark| mark.kind.is_text()).map(|mark| mark.moment.tick);
        let mut cues: Vec<u64> = active.chain(texts).chain(is_narrated(played).then(|| body_end(played))).collect();
        cues.sort_unstable();
        // Finding the lulls of a very long run would slow fast-forward down.
        let scale = if ahead.is_some() { scale(played, &marks, end, settings) } else { TimeScale::default() };
        let steps = (settings.manual || end == 0).then(|| moments.to_vec());
        Self { end, steps, marks, scale, misstep, cues, played: Played(ahead.map(|(copy, _)| Rc::new(copy))) }
    }

    pub(in crate::session) fn played(&self) -> Option<&Rc<Branch>> {
        self.played.0.as_ref()
    }

    /// Returns the history with its future, at least up to the last tick.
    pub fn history(&self) -> Option<RunHistory<'_>> {
        self.played().map(|branch| branch.history())
    }

    pub fn with_scale(&self, scale: TimeScale) -> Self {
        Self { scale, ..self.clone() }
    }

    /// Returns the outline of a run that ends at `end`.
    pub fn until(&self, end: Moment) -> Self {
        let mut cut = Self { end: end.tick, ..self.clone() };
        cut.marks.retain(|mark| mark.moment <= end);
        cut.steps.iter_mut().for_each(|steps| steps.retain(|step| *step <= end));
        cut
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct Mark {
    /// The number of events up to and including this mark.
    pub position: usize,
    pub moment: Moment,
    pub kind: MarkKind,
}

#[derive(Clone, PartialEq, Debug)]
pub enum MarkKind {
    /// A caption and its number, starting at 1.
    Caption(usize),
    /// A question, or the start of an exercise.
    Question,
    Fault(Command),
    /// A restart, or the healing of a network link.
    Repair(Command),
    /// Any other command.
    Step(Command),
    Leader(NodeId),
    Decision(Value),
    Misstep,
    Broken(Property),
}

impl MarkKind {
    /// Whether the mark is one of the scenario's texts.
    pub fn is_text(&self) -> bool {
        matches!(self, Self::Caption(_) | Self::Question)
    }

    /// Whether the cluster causes the mark, as opposed to the command list.
    pub fn is_outcome(&self) -> bool {
        matches!(self, Self::Leader(_) | Self::Decision(_) | Self::Misstep | Self::Broken(_))
    }
}

/// A lull gets the width of a round trip, or more if timeouts are far longer than that.
fn scale(branch: &Branch, marks: &[Mark], end: u64, settings: &Settings) -> TimeScale {
    let history = branch.history();
    let active = history.active_since(0).map(|index| history.moments()[index].tick);
    let ticks = active.chain(marks.iter().map(|mark| mark.moment.tick)).chain([end]).filter(|tick| *tick <= end);
    TimeScale::new(ticks.collect(), (2 * settings.latency.high_ticks()).max(settings.timeout_ticks / 8).into())
}

fn work(branch: &Branch) -> usize {
    branch.event_count() + branch.history().message_count()
}

/// Plays a copy of the branch, whose user has come as far as tick `now`. Returns the copy and the outline's last tick.
fn look_ahead(branch: &Branch, now: u64, timeout: u64, is_draft: bool) -> (Branch, u64) {
    let (mut copy, limit) = (branch.clone(), work(branch) + MAX_WORK_AHEAD);
    // Otherwise each outline would keep all earlier ones alive.
    copy.outline.take();
    let advance = |copy: &mut Branch, tick| work(copy) < limit && copy.advance(Moment::after_tick(tick));
    let scripted = branch.lines.iter().rposition(|line| shapes_the_run(&line.item)).map_or(0, |last| last + 1);
    while copy.timeline.frontier().next_entry() < scripted && advance(&mut copy, MAX_TICK) {}
    let told = body_end(&copy);
    let runs_on = is_draft || branch.lines[scripted..].iter().any(|line| matches!(line.item.what, Statement::Run(_)));
    let horizon = match is_narrated(branch) && !runs_on && now <= told {
        true => told,
        false => (told.max(now) + TIMEOUTS_AHEAD * timeout).max(now + now / 2).min(MAX_TICK),
    };
    while advance(&mut copy, horizon) {}
    if work(&copy) >= limit || copy.timeline.next_tick().is_none() {
        let end = copy.frontier().tick.max(now);
        return (copy, end);
    }
    // The cluster runs forever, so the outline ends a little after its last activity.
    let last_active = copy.history().last_active(usize::MAX).map_or(0, |(_, moment)| moment.tick);
    let settled = (told.max(last_active) + timeout).min(horizon);
    (copy, if now < settled { settled } else { horizon })
}

/// Whether the line is more than a closing `run`, expectation or comment.
fn shapes_the_run(line: &ScriptLine) -> bool {
    let closes = matches!(line.what, Statement::Run(RunLength::Quiet) | Statement::Expect(_) | Statement::Comment(_));
    line.at.is_some() || !closes
}

/// Whether the branch has captions and plays as their author wrote it.
fn is_narrated(branch: &Branch) -> bool {
    let lines = || branch.lines.iter();
    lines().any(|line| line.item.what.caption().is_some()) && !lines().any(|line| line.is_manual)
}

/// Returns the tick of the last line that the branch has executed.
pub(super) fn body_end(branch: &Branch) -> u64 {
    let command = branch.history().commanded().last().map(|noted| branch.timeline.moments()[noted.place]);
    let other = branch.timeline.reached().last().map(|reached| reached.moment);
    command.max(other).map_or(0, |moment| moment.tick)
}

fn marks(branch: &Branch) -> Vec<Mark> {
    let history = branch.history();
    let after = |index: usize, kind| Mark { position: index + 1, moment: history.moments()[index], kind };
    let commands = history.commanded().zip(history.commands());
    let mut marks = text_marks(branch);
    marks.extend(commands.filter_map(|(noted, it)| match it.command.awaited() {
        None => Some(after(noted.place, command_kind(it.command, noted.fault))),
        // `lose` and `delay` are marked where they take effect.
        Some((_, delay)) => Some(after(history.ended_by(it.message?)?, command_kind(it.command, delay.is_none()))),
    }));
    marks.extend(sample(branch.timeline.takeovers()).map(|it| after(it.event, MarkKind::Leader(it.leader))));
    marks.extend(sample(&history.decisions()).map(|&(index, value)| after(index, MarkKind::Decision(value.clone()))));
    marks.extend(sample(history.broken()).map(|&(index, property, _)| after(index, MarkKind::Broken(property))));
    marks.sort_by_key(|mark| (mark.position, mark.moment));
    marks
}

fn sample<T>(all: &[T]) -> impl Iterator<Item = &T> {
    all.iter().step_by(all.len().div_ceil(MAX_MARKS_OF_A_KIND).max(1))
}

fn command_kind(command: &Command, is_fault: bool) -> MarkKind {
    match command {
        _ if is_fault => MarkKind::Fault(command.clone()),
        Command::Restart(_) | Command::Heal(_) | Command::HealAll => MarkKind::Repair(command.clone()),
        Command::OfPlace(of_place) if of_place.is_repair() => MarkKind::Repair(command.clone()),
        _ => MarkKind::Step(command.clone()),
    }
}

/// Returns the questions, and the captions that precede the user's first command.
fn text_marks(branch: &Branch) -> Vec<Mark> {
    let first_move = branch.moves().next().map_or(usize::MAX, |(index, _)| index);
    let (mut marks, mut number) = (Vec::new(), 0);
    for NarratedText { kind, line, position, moment, .. } in branch.narration() {
        if kind != TextKind::Caption {
            marks.push(Mark { position, moment, kind: MarkKind::Question });
        } else if line < first_move {
            number += 1;
            marks.push(Mark { position, moment, kind: MarkKind::Caption(number) });
        }
    }
    marks
}
