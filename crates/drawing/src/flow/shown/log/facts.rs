//! Reads from the events what the flow is about: entries, their copies, commits and wins.

use super::clients::Call;
use super::rounds::HasRounds;
use crate::entry::DrawnEntry;
use crate::flow::shown::arrows::Arrow;
use crate::flow::shown::chart::Chart;
use crate::flow::shown::label::{Label, Piece};
use crate::flow::shown::marks::Look;
use crate::flow::shown::ribbons::Span;
use crate::flow::shown::round::RoundId;
use crate::flow::shown::stored::{StoredEntry, stored_entries};
use crate::logs::{NodeLogs, Overwrite};
use paxos_engine::node::{NodeId, Value};
use paxos_protocols::log::StoreRequest;
use paxos_session::{EntryView, EventKind, EventView, RunHistory, View, WrittenView, with_running};
use std::cell::RefCell;
use std::rc::Rc;

/// Why an entry is in the log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Purpose {
    Command,
    NoOp,
    /// It opens a session.
    Session,
    /// It ends a session that has timed out.
    Expiry,
    /// It records that a request has failed.
    Error,
}

#[derive(Debug)]
pub(crate) struct ChartEntry {
    pub id: RoundId,
    pub drawn: DrawnEntry,
    pub value: Value,
    pub purpose: Purpose,
    /// What it does, if that is worth saying even where a program has asked for it.
    pub deed: Option<Piece>,
    /// The lane of the server that has made it.
    pub leader: usize,
    pub start: usize,
    /// The index of the commit that first has it.
    pub commit: Option<usize>,
    /// The indexes of the changes that store it.
    pub copies: Vec<usize>,
}

impl ChartEntry {
    /// Returns who has asked for it, and the number of that request.
    pub fn origin(&self) -> Option<(NodeId, u32)> {
        EntryView::from_value(&self.value)?.origin()
    }

    /// In a store of keys, whether it reads one.
    pub fn is_read(&self) -> bool {
        EntryView::from_value(&self.value).and_then(|entry| entry.store_request()) == Some(StoreRequest::Read)
    }
}

/// What happens to a server's log.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum ChangeKind<'a> {
    /// It stores the entry with this index.
    Stores(usize),
    Loses(&'a Overwrite),
    /// It installs a snapshot of this many entries.
    Installs(u64),
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Change<'a> {
    pub step: usize,
    pub lane: usize,
    pub kind: ChangeKind<'a>,
    /// The arrow that has brought it.
    pub cause: Option<usize>,
}

impl Change<'_> {
    pub fn entry(&self) -> Option<usize> {
        if let ChangeKind::Stores(entry) = self.kind { Some(entry) } else { None }
    }
}

#[derive(Debug)]
pub(crate) struct Commit {
    pub step: usize,
    /// Each value with its entry, unless that was stored before the chart begins.
    pub values: Vec<(Value, Option<usize>)>,
    /// The servers that were counted.
    pub quorum: Vec<NodeId>,
    /// Whether a new leader commits its whole history by winning.
    pub is_takeover: bool,
}

#[derive(Debug)]
pub(crate) struct Win {
    pub step: usize,
    pub node: NodeId,
    pub quorum: Vec<NodeId>,
    pub title: Label,
    pub reason: Label,
}

pub(crate) struct Facts<'a> {
    pub chart: &'a Chart,
    pub history: RunHistory<'a>,
    /// Any state of the run.
    pub view: &'a View,
    events: &'a [Rc<EventView>],
    /// The states that have been asked for, each with its step. They are kept because each takes a replay.
    clusters: RefCell<Vec<(usize, Rc<NodeLogs>)>>,
    /// In the order of their first copies.
    pub entries: Vec<ChartEntry>,
    /// In the order of time, like the next three.
    pub changes: Vec<Change<'a>>,
    pub commits: Vec<Commit>,
    pub wins: Vec<Win>,
    /// The steps at which a node or the network fails or recovers.
    pub faults: Vec<usize>,
    /// For each lane, the requests that a user has typed.
    pub calls: Vec<Vec<Call>>,
}

impl<'a> Facts<'a> {
    /// `before` is the cluster before the first event.
    pub fn new(
        chart: &'a Chart,
        history: RunHistory<'a>,
        view: &'a View,
        before: NodeLogs,
        events: &'a [Rc<EventView>],
    ) -> Self {
        let mut facts = Self {
            chart,
            history,
            view,
            events,
            clusters: RefCell::new(vec![(0, Rc::new(before))]),
            entries: Vec::new(),
            changes: Vec::new(),
            commits: Vec::new(),
            wins: Vec::new(),
            faults: (1..).zip(events).filter(|(_, event)| is_fault(event)).map(|(step, _)| step).collect(),
            calls: Vec::new(),
        };
        for (step, event) in (1..).zip(events) {
            let Some(lane) = event.node.filter(|node| !node.is_client()).map(|node| chart.lane_of(node)) else {
                continue;
            };
            facts.read_changes(step, lane, event);
            if chart.account.ribbons.changes_at(step) {
                facts.wins.extend(with_running!(chart.protocol, P => P::win(&facts, step)));
            }
            facts.read_commit(step, lane, event);
        }
        let calls = |lane: usize| with_running!(chart.protocol, P => P::calls(&facts, lane));
        facts.calls = (0..chart.lanes.len()).map(calls).collect();
        facts
    }

    pub fn cluster_after(&self, step: usize) -> Rc<NodeLogs> {
        let mut clusters = self.clusters.borrow_mut();
        let index = clusters.iter().position(|(known, _)| *known == step).unwrap_or_else(|| {
            clusters.push((step, Rc::new(NodeLogs::at(self.history, self.chart.events.start + step))));
            clusters.len() - 1
        });
        Rc::clone(&clusters[index].1)
    }

    /// Returns the event of a step. The start and the end have none.
    pub fn event(&self, step: usize) -> Option<&'a EventView> {
        self.events.get(step.checked_sub(1)?).map(|event| &**event)
    }

    /// Iterates over the steps of one lane's node.
    pub fn events_of(&self, lane: usize) -> impl DoubleEndedIterator<Item = (usize, &'a EventView)> + use<'a> {
        let node = Some(self.chart.lanes[lane]);
        let all = self.events.iter().enumerate().map(|(index, event)| (index + 1, &**event));
        all.filter(move |(_, event)| event.node == node)
    }

    /// Returns the index of the arrow that arrives at a step.
    pub fn cause(&self, step: usize) -> Option<usize> {
        match self.event(step)?.what {
            EventKind::Delivered(id) | EventKind::Duplicated(id, _) => self.chart.arrow_index(id),
            _ => None,
        }
    }

    /// Returns the index of the arrow whose arrival has made a node send this one.
    pub fn parent(&self, arrow: usize) -> Option<usize> {
        self.cause(self.arrow(arrow).sent)
    }

    pub fn arrow(&self, index: usize) -> &'a Arrow {
        &self.chart.arrows[index]
    }

    /// Returns a lane's ribbon as the events have made it, before the flow condenses it.
    pub fn spans(&self, lane: usize) -> &'a [Span] {
        &self.chart.account.ribbons.lanes[lane].spans
    }

    /// Returns the state of a node after a step. A pause does not change it.
    pub fn look(&self, lane: usize, step: usize) -> Look {
        let spans = self.spans(lane);
        let earlier = &spans[..spans.partition_point(|span| span.step <= step)];
        earlier.iter().map(|span| span.look).rfind(|look| *look != Look::Paused).unwrap_or(Look::Blank)
    }

    pub fn entry_index(&self, id: RoundId) -> Option<usize> {
        self.entries.iter().rposition(|entry| entry.id == id)
    }

    /// Iterates over the changes that store an entry, in the order of time.
    pub fn copies_of(&self, entry: usize) -> impl DoubleEndedIterator<Item = &Change<'a>> {
        self.entries[entry].copies.iter().map(|copy| &self.changes[*copy])
    }

    pub fn commit_of(&self, entry: usize) -> Option<&Commit> {
        self.entries[entry].commit.map(|index| &self.commits[index])
    }

    pub fn is_committed_before(&self, entry: usize, step: usize) -> bool {
        self.commit_of(entry).is_some_and(|commit| commit.step < step)
    }

    pub fn changes_at(&self, step: usize) -> &[Change<'a>] {
        let later = &self.changes[self.changes.partition_point(|change| change.step < step)..];
        &later[..later.partition_point(|change| change.step == step)]
    }

    pub fn has_fault_between(&self, start: usize, end: usize) -> bool {
        self.faults.get(self.faults.partition_point(|step| *step <= start)).is_some_and(|step| *step < end)
    }

    fn read_changes(&mut self, step: usize, lane: usize, event: &EventView) {
        let chart = self.chart;
        let cause = self.cause(step);
        let change = |kind| Change { step, lane, kind, cause };
        let lost = chart.overwrites_at(step).iter();
        self.changes.extend(lost.map(|overwrite| change(ChangeKind::Loses(overwrite))));
        self.changes.extend(self.installed(event).map(|count| change(ChangeKind::Installs(count))));
        for stored in stored_entries(chart, event) {
            let cause = cause.or_else(|| self.waiting_for_disk(&stored, lane, step));
            let entry = self.entry_index(stored.id).unwrap_or_else(|| self.add_entry(stored, step, lane, cause));
            // A server may vote again for what it has.
            let last = self.changes.iter().rev().find(|it| it.lane == lane && it.entry().is_some());
            if last.is_none_or(|last| last.entry() != Some(entry) || self.has_lost_since(lane, last.step)) {
                self.entries[entry].copies.push(self.changes.len());
                self.changes.push(Change { cause, ..change(ChangeKind::Stores(entry)) });
            }
        }
    }

    fn has_lost_since(&self, lane: usize, step: usize) -> bool {
        let mut later = self.changes.iter().rev().take_while(|change| change.step > step);
        later.any(|change| change.lane == lane) || self.faults.last().is_some_and(|fault| *fault > step)
    }

    /// Returns the number of entries in the snapshot that an event takes over from another server.
    fn installed(&self, event: &EventView) -> Option<u64> {
        let EventKind::Delivered(id) = event.what else { return None };
        let count = event.written.iter().find_map(|write| match write {
            WrittenView::Snapshot(count @ 1..) => Some(*count),
            _ => None,
        })?;
        self.history.message(id)?.content.snapshot.and(Some(count))
    }

    /// A slow disk stores an entry some time after its message has arrived.
    fn waiting_for_disk(&self, stored: &StoredEntry, lane: usize, step: usize) -> Option<usize> {
        let is_timer = matches!(self.event(step)?.what, EventKind::Fired(_));
        let sent = &self.chart.arrows[..self.chart.arrows.partition_point(|arrow| is_timer && arrow.sent < step)];
        sent.iter()
            .rposition(|arrow| arrow.to == lane && arrow.arrival_step().is_some() && self.carries(arrow, stored.id))
    }

    fn carries(&self, arrow: &Arrow, write: RoundId) -> bool {
        let label = arrow.name.label;
        !arrow.is_reply
            && label.kind.carries_value()
            && (label.ballot.round, label.slot) == (write.term, Some(write.number))
    }

    /// A follower may store an entry before the leader's own disk does.
    fn add_entry(&mut self, stored: StoredEntry, step: usize, lane: usize, cause: Option<usize>) -> usize {
        let arrows = &self.chart.arrows[..self.chart.arrows.partition_point(|arrow| arrow.sent < step)];
        let is_own =
            self.look(lane, step) == Look::Leader && cause.is_none_or(|it| !self.carries(self.arrow(it), stored.id));
        let is_late = !is_own || matches!(self.event(step).map(|event| &event.what), Some(EventKind::Fired(_)));
        let first = arrows.iter().filter(|_| is_late).find(|arrow| self.carries(arrow, stored.id));
        let (start, leader) = first.map_or((step, lane), |arrow| (arrow.sent, arrow.from));
        let drawn = stored.drawn(self.chart);
        let StoredEntry { id, value, .. } = stored;
        let purpose = if drawn.command.is_empty() { Purpose::NoOp } else { Purpose::Command };
        let mut entry =
            ChartEntry { id, drawn, value, purpose, deed: None, leader, start, commit: None, copies: Vec::new() };
        with_running!(self.chart.protocol, P => P::describe_entry(self, &mut entry));
        self.entries.push(entry);
        self.entries.len() - 1
    }

    fn read_commit(&mut self, step: usize, lane: usize, event: &EventView) {
        let Some((slot, vote)) = event.newly_chosen.last() else { return };
        let protocol = self.chart.protocol;
        let entry = |slot| with_running!(protocol, P => P::committed_entry(self, step, lane, slot));
        let values: Vec<_> = event.newly_chosen.iter().map(|(slot, vote)| (vote.value.clone(), entry(*slot))).collect();
        let counted = with_running!(protocol, P => P::counted_quorum(self, step));
        let takeover = self.wins.last().filter(|win| win.step == step && win.quorum.len() > 1);
        let quorum = takeover.map(|win| win.quorum.clone()).filter(|_| counted.is_some()).or(counted);
        let quorum = quorum.unwrap_or_else(|| self.history.first_voters(*slot, vote));
        let is_takeover = takeover.is_some();
        for entry in values.iter().filter_map(|(_, entry)| *entry) {
            self.entries[entry].commit.get_or_insert(self.commits.len());
        }
        self.commits.push(Commit { step, values, quorum, is_takeover });
    }
}

fn is_fault(event: &EventView) -> bool {
    use EventKind::{Broken, Crashed, Paused, Restarted, Rewired, Wiped};
    event.crashed_after.is_some()
        || matches!(event.what, Crashed | Restarted | Wiped | Paused(_) | Rewired { .. } | Broken(..))
}
