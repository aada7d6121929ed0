//! The outline of a branch from its start to the end of its scenario: captions, commands, leaders and decisions.
//!
//! A copy of the branch plays the part that lies ahead. The run itself stays as it is, so its link and the point from
//! which a command opens a branch do not change.

use super::look_ahead::{LookAhead, is_narrated, work};
use super::narration::{NarratedText, TextKind};
use super::scale::TimeScale;
use crate::scenario::Settings;
use crate::session::branches::branch::Branch;
use crate::session::memo::Memo;
use crate::session::{RunHistory, TracedStep};
use paxos_engine::node::{NodeId, Value};
use paxos_engine::sim::{Command, Mishap, Moment};
use paxos_engine::world::Property;
use std::fmt;
use std::rc::Rc;

/// A branch with more events than this is not copied, because that would slow fast-forward down.
pub const MAX_OUTLINED_EVENTS: usize = 100_000;
/// The same limit for events and messages together. Only the elections of a large cluster reach it first.
const MAX_OUTLINED_WORK: usize = 3 * MAX_OUTLINED_EVENTS;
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
    pub(in crate::session) played: Played,
}

/// The copy that has played ahead, and what has been worked out about it. A very long run has none.
#[derive(Clone, Default)]
pub(in crate::session) struct Played {
    branch: Option<Rc<Branch>>,
    pub memo: Rc<Memo>,
}

/// The marks already tell two outlines apart.
impl PartialEq for Played {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl fmt::Debug for Played {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Played")
    }
}

impl Outline {
    /// `head_start` is a copy of the branch that may have been played further.
    pub(in crate::session) fn new(
        branch: &Branch,
        head_start: Option<Branch>,
        settings: &Settings,
        sight: LookAhead,
    ) -> Self {
        let now = sight.now;
        let ahead = is_outlined(branch)
            .then(|| sight.finish(head_start.unwrap_or_else(|| branch.scratch_copy()), work(branch)));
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
        let steps = (settings.is_manual() || end == 0).then(|| moments.to_vec());
        let played = Played { branch: ahead.map(|(copy, _)| Rc::new(copy)), ..Played::default() };
        Self { end, steps, marks, scale, misstep, cues, played }
    }

    pub(in crate::session) fn played(&self) -> Option<&Rc<Branch>> {
        self.played.branch.as_ref()
    }

    /// Returns the history with its future, at least up to the last tick.
    pub fn history(&self) -> Option<RunHistory<'_>> {
        self.played().map(|branch| branch.history())
    }

    /// Returns the number of events up to the last tick, or 0 without a history.
    pub fn event_count(&self) -> usize {
        self.history().map_or(0, |history| history.moments().partition_point(|moment| moment.tick <= self.end))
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

/// Whether a copy of the branch plays ahead for its outline.
pub(in crate::session) fn is_outlined(branch: &Branch) -> bool {
    branch.event_count() <= MAX_OUTLINED_EVENTS && work(branch) <= MAX_OUTLINED_WORK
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
    NotLinearizable,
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
        Some((_, mishap)) => {
            Some(after(history.ended_by(it.message?)?, command_kind(it.command, mishap == Mishap::Loss)))
        }
    }));
    marks.extend(sample(branch.timeline.takeovers()).map(|it| after(it.event, MarkKind::Leader(it.leader))));
    marks.extend(sample(&history.decisions()).map(|&(index, value)| after(index, MarkKind::Decision(value.clone()))));
    let broken = |index: usize, property| match history.event(index) {
        Some(event) if event.shows_store_anomaly() => MarkKind::NotLinearizable,
        _ => MarkKind::Broken(property),
    };
    marks.extend(sample(history.broken()).map(|&(index, property, _)| after(index, broken(index, property))));
    marks.sort_by_key(|mark| (mark.position, mark.moment));
    marks
}

fn sample<T>(all: &[T]) -> impl Iterator<Item = &T> {
    all.iter().step_by(all.len().div_ceil(MAX_MARKS_OF_A_KIND).max(1))
}

fn command_kind(command: &Command, is_fault: bool) -> MarkKind {
    match command {
        _ if is_fault => MarkKind::Fault(command.clone()),
        _ if command.is_repair() => MarkKind::Repair(command.clone()),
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
