//! A server's durable log: a snapshot, followed by the votes in later slots.

use super::{Applied, SlotVote, StateMachine};
use paxos_engine::node::{Ballot, Canonical, PersistentVec, Renamed, Slot, VoterHistory};
use std::hash::Hash;
use std::sync::Arc;

/// The state after applying all slots below `up_to`.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
#[renamed(bound(S: Clone))]
pub struct LogSnapshot<S> {
    pub up_to: Slot,
    pub applied: Applied<S>,
    /// The voters as determined by these slots. Empty without reconfiguration.
    pub voters: VoterHistory,
}

/// The state on a node's disk. Clones share structure, so cloning is cheap even for a long log.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Canonical, Renamed)]
pub struct Durable<S: StateMachine> {
    /// The highest ballot promised or voted in, for all slots at once.
    pub promised: Option<Ballot>,
    /// Clients only: the sequence number of the last command.
    pub asked: u32,
    #[renamed(boxed)]
    snapshot: Arc<LogSnapshot<S>>,
    /// The highest vote in each slot after the snapshot.
    votes: PersistentVec<Option<SlotVote>>,
}

/// A write to the disk.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Write<S: StateMachine> {
    Promised(Ballot),
    /// Stores a vote and raises the promise to its ballot.
    Voted(Slot, SlotVote),
    /// Stores a snapshot and discards the votes that it covers.
    Snapshot(Arc<LogSnapshot<S>>),
    /// Clients only: stores the sequence number of the command about to be sent.
    Asked(u32),
}

impl<S: StateMachine> Default for Durable<S> {
    fn default() -> Self {
        Self { promised: None, asked: 0, snapshot: Arc::default(), votes: PersistentVec::default() }
    }
}

impl<S: StateMachine> Durable<S> {
    pub fn snapshot(&self) -> &Arc<LogSnapshot<S>> {
        &self.snapshot
    }

    /// Returns the first slot after the snapshot.
    pub fn first(&self) -> Slot {
        self.snapshot.up_to
    }

    /// Returns the slot one past the end of the log.
    pub fn end(&self) -> Slot {
        self.first() + self.votes.len() as Slot
    }

    /// Returns the highest vote in `slot`, or `None` if there is none or the snapshot covers the slot.
    pub fn vote(&self, slot: Slot) -> Option<&SlotVote> {
        self.votes.get(self.index_of(slot)?)?.as_ref()
    }

    /// Returns the votes from `slot` on, in order.
    pub fn votes_from(&self, slot: Slot) -> impl Iterator<Item = (Slot, &SlotVote)> {
        let from = slot.max(self.first());
        (from..self.end()).filter_map(|slot| Some((slot, self.vote(slot)?)))
    }

    /// Applies a write.
    pub fn fold(&mut self, write: &Write<S>) {
        match write {
            Write::Promised(ballot) => self.promised = Some(*ballot),
            Write::Voted(slot, vote) => {
                self.promised = self.promised.max(Some(vote.ballot));
                self.put(*slot, vote.clone());
            }
            Write::Snapshot(snapshot) => self.compact(Arc::clone(snapshot)),
            Write::Asked(sequence) => self.asked = *sequence,
        }
    }

    fn index_of(&self, slot: Slot) -> Option<usize> {
        usize::try_from(slot.checked_sub(self.first())?).ok()
    }

    fn put(&mut self, slot: Slot, vote: SlotVote) {
        let Some(index) = self.index_of(slot) else { return };
        while self.votes.len() <= index {
            self.votes.push(None);
        }
        if let Some(here) = self.votes.get_mut(index) {
            *here = Some(vote);
        }
    }

    fn compact(&mut self, snapshot: Arc<LogSnapshot<S>>) {
        let covered = usize::try_from(snapshot.up_to.saturating_sub(self.first())).unwrap_or(usize::MAX);
        self.votes = self.votes.iter().skip(covered).cloned().collect();
        self.snapshot = snapshot;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::multipaxos::{ClientCommand, KeyValue, LogEntry};
    use paxos_engine::node::{NodeId, Value};

    fn vote(round: u32, operation: &str) -> SlotVote {
        let node = NodeId::new(1).expect("a node");
        let operation = Value::new(operation).expect("a value");
        let entry = LogEntry::Command(ClientCommand::new(node, round, operation));
        SlotVote { ballot: Ballot::new(round, node), entry }
    }

    #[test]
    fn each_slot_keeps_its_latest_vote() {
        let mut disk = Durable::<KeyValue>::default();
        disk.fold(&Write::Voted(2, vote(1, "c")));
        disk.fold(&Write::Voted(0, vote(1, "a")));
        disk.fold(&Write::Voted(0, vote(3, "b")));
        assert_eq!((disk.vote(0), disk.vote(1), disk.vote(2)), (Some(&vote(3, "b")), None, Some(&vote(1, "c"))));
        assert_eq!((disk.end(), disk.promised), (3, Some(vote(3, "b").ballot)));
        assert_eq!(disk.votes_from(1).map(|(slot, _)| slot).collect::<Vec<_>>(), [2]);
    }

    #[test]
    fn a_snapshot_replaces_the_votes_that_it_covers() {
        let mut disk = Durable::<KeyValue>::default();
        (0..5).for_each(|slot| disk.fold(&Write::Voted(slot, vote(1, "a"))));
        let snapshot = Arc::new(LogSnapshot { up_to: 3, ..LogSnapshot::default() });
        disk.fold(&Write::Snapshot(Arc::clone(&snapshot)));
        assert_eq!((disk.first(), disk.end(), disk.vote(2)), (3, 5, None));
        assert_eq!(disk.vote(3), Some(&vote(1, "a")));
        // A vote in a slot that the snapshot covers is discarded.
        disk.fold(&Write::Voted(1, vote(2, "z")));
        assert_eq!((disk.first(), disk.end(), disk.vote(1)), (3, 5, None));
        let beyond = Arc::new(LogSnapshot { up_to: 9, ..LogSnapshot::default() });
        disk.fold(&Write::Snapshot(beyond));
        assert_eq!((disk.first(), disk.end()), (9, 9));
    }
}
