//! Decides how much of each round is shown: it is one mark, or it tells what went wrong, or it is open.

use super::facts::{ChangeKind, ChartEntry, Facts, Purpose};
use super::handles::Handle;
use super::rounds::{Round, Rounds};
use crate::flow::shown::arrows::{Arrow, Fate};
use crate::flow::shown::captions::named_messages;
use crate::flow::shown::round::RoundKind;
use crate::flow::shown::wanted::{Breadth, MAX_CHARTED_EVENTS, Opening};
use paxos_engine::sim::LossCause;
use paxos_session::EventKind;
use paxos_session::history::writes::{WriteEntry, WriteHistory};
use paxos_session::scenario::OpenRounds;
use paxos_session::why::Chain;
use std::ops::RangeInclusive;

/// A chain or a puzzle opens no larger round, because that would bury the rest. An election of Zab has about a hundred.
const MAX_UNASKED_MESSAGES: usize = 30;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Openness {
    Closed,
    /// It leaves out the retries that change nothing.
    Open,
    /// It shows every message, with room to hit each.
    Asked,
}

/// What becomes of one entry.
#[derive(Debug)]
pub(crate) struct Write {
    /// The indices of the changes that store it, apart from those of a synchronization.
    pub copies: Vec<usize>,
    /// It ends with its commit, or else with its last copy.
    pub steps: RangeInclusive<usize>,
    pub is_eventful: bool,
    /// Whether it may be a column of entries on one stem.
    pub is_folded: bool,
}

pub(crate) struct Detail<'a> {
    pub facts: &'a Facts<'a>,
    pub rounds: &'a Rounds<'a>,
    /// One for each round.
    pub openness: Vec<Openness>,
    /// For each arrow, whether an edit, a chain or a hint is about it.
    pub is_named: Vec<bool>,
    /// One for each entry.
    pub writes: Vec<Write>,
}

impl<'a> Detail<'a> {
    pub fn closed(facts: &'a Facts<'a>, rounds: &'a Rounds<'a>) -> Self {
        Self::blank(facts, rounds).with_writes()
    }

    pub fn new(
        facts: &'a Facts<'a>,
        rounds: &'a Rounds<'a>,
        handles: &[Handle],
        opening: &Opening,
        chain: Option<&Chain>,
    ) -> Self {
        let mut detail = Self::blank(facts, rounds);
        let chart = facts.chart;
        let of_chain = chain.iter().flat_map(|chain| &chain.links).flat_map(|link| link.messages.iter().copied());
        let named: Vec<usize> = of_chain.chain(opening.marked.clone()).filter_map(|id| chart.arrow_index(id)).collect();
        for arrow in named {
            detail.is_named[arrow] = true;
            detail.open_unasked(rounds.index_of_arrow(arrow));
        }
        for arrow in opening.caption.iter().flat_map(|caption| named_messages(chart, facts.history, *caption)) {
            detail.open_with_partner(rounds.index_of_arrow(arrow));
        }
        let breadth = if chart.own_lines.is_some() { opening.breadth.max(Breadth::Rounds) } else { opening.breadth };
        match breadth {
            _ if chart.is_sparse => detail.openness.fill(Openness::Asked),
            Breadth::Everything => detail.openness.fill(Openness::Asked),
            Breadth::Rounds => (0..rounds.all.len()).for_each(|round| detail.open_unasked(round)),
            Breadth::Subject if opening.follows_user => {
                detail.newest_caused(handles).into_iter().for_each(|it| detail.set(it, Openness::Asked))
            }
            Breadth::Subject if opening.ignores_show_line => detail.open_subject(),
            Breadth::Subject => detail.open_shown(handles),
        }
        for (id, is_open) in &opening.choices {
            let openness = if *is_open { Openness::Asked } else { Openness::Closed };
            handles.iter().filter(|handle| handle.ids.contains(id)).for_each(|handle| detail.set(handle, openness));
        }
        detail.with_writes()
    }

    pub fn is_open(&self, round: usize) -> bool {
        self.openness[round] != Openness::Closed
    }

    pub(crate) fn openness_of_arrow(&self, arrow: usize) -> Openness {
        self.openness[self.rounds.index_of_arrow(arrow)]
    }

    fn blank(facts: &'a Facts<'a>, rounds: &'a Rounds<'a>) -> Self {
        let is_commanded = |arrow: &Arrow| {
            let end = arrow.end_step().and_then(|step| facts.event(step)).filter(|event| event.commanded);
            end.is_some_and(|event| matches!(event.what, EventKind::Delivered(id) if id == arrow.id))
        };
        // On a connection, a line of a walk-through also delivers the pings that wait before its message.
        let is_chore = |arrow: &Arrow| facts.chart.is_walk_through && arrow.name.label.kind.is_keep_alive();
        let is_edited =
            |arrow: &Arrow| (arrow.is_edited || is_commanded(arrow)) && (arrow.line.is_some() || !is_chore(arrow));
        Self {
            facts,
            rounds,
            openness: vec![Openness::Closed; rounds.all.len()],
            is_named: facts.chart.arrows.iter().map(is_edited).collect(),
            writes: Vec::new(),
        }
    }

    fn set(&mut self, handle: &Handle, openness: Openness) {
        handle.rounds.iter().for_each(|round| self.openness[*round] = openness);
    }

    fn open_with_partner(&mut self, round: usize) {
        for round in [round].into_iter().chain(self.rounds.all[round].partner) {
            self.openness[round] = self.openness[round].max(Openness::Open);
        }
    }

    fn open_unasked(&mut self, index: usize) {
        let round = &self.rounds.all[index];
        if round.id.kind != RoundKind::Heartbeats && round.arrows.len() <= MAX_UNASKED_MESSAGES {
            self.openness[index] = self.openness[index].max(Openness::Open);
        }
    }

    /// Opens what the scenario's `show` line names.
    fn open_shown(&mut self, handles: &[Handle]) {
        match self.facts.history.presentation().shown.rounds.clone() {
            OpenRounds::Usual => self.open_subject(),
            OpenRounds::All => self.openness.fill(Openness::Asked),
            OpenRounds::Only(names) => {
                let is_named = |handle: &&Handle| handle.ids.iter().any(|id| names.contains(&id.to_string()));
                handles.iter().filter(is_named).for_each(|handle| self.set(handle, Openness::Asked));
            }
        }
    }

    /// Opens the first write that a user has typed. Where no client takes part, the first election is the subject.
    fn open_subject(&mut self) {
        let Self { facts, rounds, .. } = *self;
        let chart = facts.chart;
        if chart.events.start > 0 && facts.history.event_count() > MAX_CHARTED_EVENTS {
            return;
        }
        let is_write = |entry: usize| chart.protocol.keeps_tree() || !facts.entries[entry].is_read();
        if let Some(first) = rounds.all.iter().position(|round| round.is_typed && round.entry.is_some_and(is_write)) {
            return self.open_with_partner(first);
        }
        let is_alone = !chart.arrows.iter().any(|arrow| arrow.name.from.is_client());
        let first_win = facts.wins.first().map_or(usize::MAX, |win| win.step);
        for (index, round) in rounds.all.iter().enumerate().filter(|(_, round)| is_alone && round.start < first_win) {
            if matches!(round.id.kind, RoundKind::Election | RoundKind::Sync) {
                self.open_with_partner(index);
            }
        }
    }

    /// Returns what the last command has caused: its write, the round of its message, or the write that its fault
    /// strikes, or else the election or the synchronization after that.
    /// A command that has caused no round leaves the one before it open.
    fn newest_caused<'h>(&self, handles: &'h [Handle]) -> Option<&'h Handle> {
        let Self { facts, rounds, .. } = *self;
        let chart = facts.chart;
        let of_round = |round: usize| handles.iter().find(|handle| handle.rounds.contains(&round));
        let mut end = chart.last_step();
        for command in facts.history.commands().iter().rev() {
            let Some((step, event)) = chart.step_of(command.event).and_then(|it| Some((it, facts.event(it)?))) else {
                continue;
            };
            let next =
                |kind| handles.iter().find(|it| it.kind == kind && *it.steps.end() >= step && *it.steps.start() < end);
            let is_its_call =
                |it: &Round| it.id.kind == RoundKind::Call && it.id.node == event.node && it.start >= step;
            let caused = match command.message.and_then(|id| chart.arrow_index(id)) {
                Some(arrow) => of_round(rounds.index_of_arrow(arrow)),
                None if matches!(event.what, EventKind::Proposed(_)) => {
                    rounds.all.iter().position(is_its_call).and_then(of_round)
                }
                None => self
                    .write_under_way(command.event)
                    .and_then(of_round)
                    .or_else(|| next(RoundKind::Election))
                    .or_else(|| next(RoundKind::Sync)),
            };
            if caused.is_some() {
                return caused;
            }
            end = step;
        }
        handles.first().filter(|_| chart.events.start == 0)
    }

    /// Returns the round of the typed write that a fault strikes before its client has an answer.
    fn write_under_way(&self, event: usize) -> Option<usize> {
        let chart = self.facts.chart;
        let is_open = |write: &&WriteHistory| write.end.is_none_or(|(end, _)| end > event);
        let entries = chart.writes.all.iter().filter(is_open).filter_map(|write| write.entries.first());
        let is_typed = |entry: &WriteEntry| {
            let start = chart.step_of(entry.event).filter(|_| entry.event < event)?;
            self.rounds.all.iter().position(|round| round.is_typed && round.entry.is_some() && round.start == start)
        };
        entries.rev().find_map(is_typed)
    }

    /// A write that overlaps an unfolded one cannot be one upright mark. It keeps its entries, each at its event.
    fn with_writes(mut self) -> Self {
        let write = |(index, entry): (usize, &ChartEntry)| {
            let is_own = |copy: &usize| {
                let change = &self.facts.changes[*copy];
                !self.rounds.is_of_kind(change.cause, RoundKind::Sync) || change.lane == entry.leader
            };
            self.write(index, entry.copies.iter().copied().filter(is_own).collect())
        };
        let writes: Vec<Write> = self.facts.entries.iter().enumerate().map(write).collect();
        let unfolded: Vec<_> =
            writes.iter().filter(|write| !write.is_folded).map(|write| write.steps.clone()).collect();
        self.writes = writes;
        for Write { steps, is_folded, .. } in &mut self.writes {
            *is_folded &= !unfolded.iter().any(|other| other.start() <= steps.end() && steps.start() <= other.end());
        }
        self
    }

    fn write(&self, entry: usize, copies: Vec<usize>) -> Write {
        let facts = self.facts;
        let start = facts.entries[entry].start;
        let is_own = |step: &usize| !self.rounds.is_of_kind(facts.cause(*step), RoundKind::Sync);
        let commit = facts.commit_of(entry).filter(|commit| !commit.is_takeover).map(|it| it.step).filter(is_own);
        let is_eventful = commit.is_none_or(|commit| self.is_disturbed(entry, &copies, commit));
        let end = commit.or(copies.last().map(|copy| facts.changes[*copy].step)).unwrap_or(start);
        Write { copies, steps: start..=end, is_eventful, is_folded: !is_eventful && !self.is_open(entry) }
    }

    /// Whether anything unusual happens to an entry up to its commit at this step.
    fn is_disturbed(&self, entry: usize, copies: &[usize], commit: usize) -> bool {
        let facts = self.facts;
        let is_unusual = |arrow: &Arrow| {
            let is_lost = matches!(arrow.fate, Fate::Lost { cause: LossCause::Network | LossCause::Forged, .. });
            arrow.sent <= commit && (is_refusal(arrow) || is_lost)
        };
        let mut counted = copies.iter().map(|copy| &facts.changes[*copy]).filter(|copy| copy.step <= commit);
        let overwrites = |step| facts.changes_at(step).iter().any(|it| matches!(it.kind, ChangeKind::Loses(_)));
        self.rounds.all[entry].arrows.iter().any(|arrow| self.is_named[*arrow] || is_unusual(facts.arrow(*arrow)))
            || facts.has_fault_between(facts.entries[entry].start, commit)
            || counted.clone().any(|copy| overwrites(copy.step))
            || !counted.any(|copy| copy.lane == facts.entries[entry].leader)
    }

    /// Whether a write is the protocol's own, or a program's.
    pub(crate) fn is_routine(&self, entry: usize) -> bool {
        !self.rounds.all[entry].is_typed && self.facts.entries[entry].purpose != Purpose::Expiry
    }
}

pub(super) fn is_refusal(arrow: &Arrow) -> bool {
    arrow.name.label.kind.is_refusal()
}
