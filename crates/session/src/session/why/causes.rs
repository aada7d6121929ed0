//! Finds out by replays which faults an outcome needed, whether it was luck, and what would end a standstill.

use super::Chain;
use super::fact::{Fact, Step};
use super::membership::member_of;
use super::record::operation;
use super::replays::{Replays, Variation, is_of_write};
use crate::session::edits::Baseline;
use crate::session::history::commands::RunCommand;
use crate::session::{Session, Slice};
use paxos_engine::node::{NodeId, Value};
use paxos_engine::sim::{Command, MessageName};
use std::cell::RefCell;
use std::rc::Rc;

/// Only this many of the last faults and edits before an outcome are tried.
pub const MAX_TRIED_FAULTS: usize = 12;
/// A longer run is not played again.
pub const MAX_REPLAYED_EVENTS: usize = 20_000;
/// After this many replays of one run, further questions get no cause.
const MAX_REPLAYS: usize = 1_000;
/// An outcome is luck if one of this many other seeds lacks it.
const OTHER_SEEDS: u64 = 5;

/// A fault, or a command that the user has added.
#[derive(Clone, PartialEq, Debug)]
pub struct Suspect {
    /// The index of its line.
    pub line: usize,
    pub tick: u64,
    pub command: Command,
    /// The message that it has acted on.
    pub message: Option<MessageName>,
}

#[derive(Clone, Default, PartialEq, Debug)]
pub struct Cause {
    /// The outcome has needed one suspect of each group. Most groups have only one.
    pub needed: Vec<Vec<Suspect>>,
    /// The number of suspects that were tried.
    pub tried: usize,
    /// The number of earlier ones that were not.
    pub untried: usize,
    /// Whether the outcome follows from a timeout, and other draws give another one.
    pub is_luck: bool,
    pub cure: Option<Cure>,
}

/// Commands that end a standstill.
#[derive(Clone, PartialEq, Debug)]
pub struct Cure {
    /// They come before the events of this tick.
    pub tick: u64,
    pub commands: Vec<Command>,
}

/// Finds the causes of one run's outcomes. They share their replays.
pub struct Causes {
    replays: RefCell<Replays>,
}

impl Session {
    /// Returns `None` for a run that cannot be played again. It stays the same as long as the outline does.
    pub fn causes(&self) -> Option<Rc<Causes>> {
        let outline = self.outline();
        let run = outline.played()?;
        self.can_be_replayed(outline.event_count()).then(|| {
            outline.played.memo.get_or_set(|| Causes::new(self, Baseline::new(self, run, outline.end), outline.end))
        })
    }

    /// Like [`Self::causes`], for the run as far as it has been played.
    pub fn causes_so_far(&self) -> Option<Causes> {
        let run = Rc::new(self.branch().scratch_copy());
        let end = run.frontier().tick;
        self.can_be_replayed(run.event_count()).then(|| Causes::new(self, Baseline::new(self, &run, end), end))
    }

    fn can_be_replayed(&self, event_count: usize) -> bool {
        let settings = &self.scenario().settings;
        !settings.is_manual() && settings.beside.is_none() && event_count <= MAX_REPLAYED_EVENTS
    }
}

impl Causes {
    fn new(session: &Session, baseline: Baseline, end: u64) -> Self {
        Self { replays: Replays::new(Rc::new(baseline), session.scenario().settings.clone(), end).into() }
    }

    /// Returns the faults and edits before an outcome, in order.
    pub fn suspects(&self, outcome: &Step) -> Vec<Suspect> {
        let run = Rc::clone(self.replays.borrow().run());
        let history = run.history();
        let has_acted = |it: &RunCommand<'_>| {
            let waits = it.command.awaited().is_some();
            let message = it.message.and_then(|id| history.message(id));
            !history.is_impossible(it.event) && message.map_or(!waits, |trace| trace.sent_by <= outcome.event)
        };
        let is_suspect = |it: &&RunCommand<'_>| {
            let changes_voters = matches!(it.command, Command::Propose { value, .. } if member_of(value).is_some());
            // A request to a log is no fault, and must not count only because somebody has clicked it in.
            let is_request = matches!(it.command, Command::Propose { node, .. } if node.is_client());
            let is_edit = (run.lines[it.line].is_manual && !is_request || changes_voters)
                && !is_subject(it.command, &outcome.fact);
            it.event <= outcome.event && (is_fault(it.command) || is_edit) && has_acted(it)
        };
        let suspect = |it: &RunCommand<'_>| Suspect {
            line: it.line,
            tick: history.moments()[it.event].tick,
            command: it.command.clone(),
            message: it.message.and_then(|id| Some(history.message(id)?.name)),
        };
        history.commands().iter().filter(is_suspect).map(suspect).collect()
    }

    /// Returns `None` if the slice ends first. The next call goes on where this one has stopped.
    pub fn of(&self, chain: &Chain, slice: &mut Slice) -> Option<Cause> {
        let cause = self.needs(&chain.outcome, slice)?;
        let mut search = Search { replays: &mut self.replays.borrow_mut(), outcome: &chain.outcome, slice };
        if !search.is_possible()? {
            return Some(cause);
        }
        let is_luck = chain.links.iter().any(|link| link.has_random_timeout) && search.depends_on_seed()?;
        Some(Cause { is_luck, cure: search.cure()?, ..cause })
    }

    /// Finds only what the outcome needed, all at once.
    pub fn needs_of(&self, outcome: &Step) -> Cause {
        self.needs(outcome, &mut Slice::endless()).expect("an endless slice")
    }

    fn needs(&self, outcome: &Step, slice: &mut Slice) -> Option<Cause> {
        let mut suspects = self.suspects(outcome);
        let mut search = Search { replays: &mut self.replays.borrow_mut(), outcome, slice };
        if suspects.is_empty() || !search.is_possible()? {
            return Some(Cause::default());
        }
        let untried = suspects.drain(..suspects.len().saturating_sub(MAX_TRIED_FAULTS)).count();
        let lines: Vec<usize> = suspects.iter().map(|suspect| suspect.line).collect();
        let of_lines = |group: Vec<usize>| suspects.iter().filter(|it| group.contains(&it.line)).cloned().collect();
        let needed: Vec<_> = search.needed(&lines)?.into_iter().map(of_lines).collect();
        // Something has troubled this write, be it a random loss or a fault that was not tried.
        if needed.is_empty() && outcome.fact.fate().is_some() {
            return Some(Cause::default());
        }
        Some(Cause { needed, tried: suspects.len(), untried, ..Cause::default() })
    }
}

fn is_fault(command: &Command) -> bool {
    command.facts().is_fault
        || command.awaited().is_some()
        || matches!(command, Command::Hold(_) | Command::SetLatency { .. } | Command::SetDisk { .. })
}

/// Whether the command makes the request that an outcome is about. Of course the outcome needs that.
fn is_subject(command: &Command, outcome: &Fact) -> bool {
    let Command::Propose { value: request, .. } = command else { return false };
    let subject: Value = match outcome {
        Fact::Chosen { vote, .. } => vote.value.clone(),
        Fact::Committed { value, .. } | Fact::NotChosen(value) | Fact::Inherits(value) | Fact::Unknown(value) => {
            operation(value)
        }
        Fact::Discards { entry, .. } | Fact::Overwritten { entry, .. } => operation(&entry.value),
        Fact::Answered { request: Some(request), .. } => request.text.clone(),
        Fact::Waits { call, .. } | Fact::GivesUp { call, .. } => call.request.clone(),
        Fact::Undecided(_) => return true,
        _ => return false,
    };
    subject == *request
}

/// Each method returns `None` if the slice ends first. Known replays cost nothing, so it simply starts again.
struct Search<'a> {
    replays: &'a mut Replays,
    outcome: &'a Step,
    slice: &'a mut Slice,
}

impl Search<'_> {
    /// Only an outcome can be found in a replay. A step on the way to one has no cause of its own.
    fn is_possible(&mut self) -> Option<bool> {
        Some(self.replays.count() < MAX_REPLAYS && self.stands_without(&[])?)
    }

    /// A fault also changes all later draws, so the outcome must be gone with the run's own draws too.
    fn stands_without(&mut self, lines: &[usize]) -> Option<bool> {
        let mut lines = lines.to_vec();
        lines.sort_unstable();
        let without = |keeps_draws| Variation::Without { lines: lines.clone(), keeps_draws };
        // Only the run's own draws tell whether a fault has delayed a write.
        let is_timed = is_of_write(self.outcome) && !lines.is_empty();
        let stands = !is_timed && self.replays.has(without(false), self.outcome, self.slice)?;
        Some(stands || !lines.is_empty() && self.replays.has(without(true), self.outcome, self.slice)?)
    }

    /// Removes one line after the other while the outcome stands, because two faults may each suffice.
    fn needed(&mut self, lines: &[usize]) -> Option<Vec<Vec<usize>>> {
        let mut groups = Vec::new();
        let mut spare = Vec::new();
        for &line in lines {
            if self.stands_without(&[line])? { spare.push(line) } else { groups.push(vec![line]) }
        }
        if spare.len() < 2 || self.stands_without(&spare)? {
            return Some(groups);
        }
        let mut removed = Vec::new();
        let mut kept = Vec::new();
        for line in spare {
            let can_go = self.stands_without(&[&removed[..], &[line]].concat())?;
            if can_go { removed.push(line) } else { kept.push(line) }
        }
        for line in kept {
            groups.push(self.stand_ins(line, &removed)?);
        }
        groups.sort();
        Some(groups)
    }

    /// Returns a line together with each of the `removed` ones that can take its place.
    fn stand_ins(&mut self, line: usize, removed: &[usize]) -> Option<Vec<usize>> {
        let mut group = vec![line];
        for &other in removed {
            let swapped: Vec<usize> = removed.iter().map(|it| if *it == other { line } else { *it }).collect();
            group.extend(self.stands_without(&swapped)?.then_some(other));
        }
        group.sort_unstable();
        Some(group)
    }

    fn depends_on_seed(&mut self) -> Option<bool> {
        for offset in 1..=OTHER_SEEDS {
            if !self.replays.has(Variation::Reseeded(offset), self.outcome, self.slice)? {
                return Some(true);
            }
        }
        Some(false)
    }

    fn cure(&mut self) -> Option<Option<Cure>> {
        if !matches!(self.outcome.fact, Fact::NoQuorum { .. } | Fact::Waits { .. } | Fact::Leaderless) {
            return Some(None);
        }
        for commands in self.possible_cures() {
            if self.replays.cures(commands.clone(), self.outcome, self.slice)? {
                return Some(Some(Cure { tick: self.replays.tick_of_cure(), commands }));
            }
        }
        Some(None)
    }

    /// Returns the ways to undo some of the lasting faults, the shortest first.
    fn possible_cures(&self) -> Vec<Vec<Command>> {
        let history = self.replays.run().history();
        let position = self.outcome.event + 1;
        let is_down_server =
            |node: NodeId, is_up: bool| (!is_up && !node.is_client()).then_some(Command::Restart(node));
        let restarts: Vec<Command> =
            history.nodes_at(position).iter().filter_map(|it| is_down_server(it.id, it.up)).collect();
        let mut cures: Vec<Vec<Command>> = restarts.iter().map(|restart| vec![restart.clone()]).collect();
        cures.extend((2..=restarts.len()).map(|count| restarts[..count].to_vec()));
        if !history.cuts_at(position).is_empty() {
            cures.extend((0..=restarts.len()).map(|count| [&restarts[..count], &[Command::HealAll]].concat()));
        }
        cures.sort_by_key(Vec::len);
        cures
    }
}
