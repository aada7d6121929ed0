//! Votes for log entries.

use crate::engine::node::{Ballot, Canonical, Projection, Relabeling, Renamed, Vote};
use crate::protocols::log::LogEntry;

/// An acceptor's vote in a slot.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct SlotVote {
    pub ballot: Ballot,
    pub entry: LogEntry,
}

impl SlotVote {
    /// Returns the vote in the form that the ledger records.
    pub fn vote(&self) -> Vote {
        Vote { ballot: self.ballot, value: self.entry.value() }
    }
}

impl Renamed for SlotVote {
    fn renamed(&self, renaming: &Relabeling) -> Self {
        Self { ballot: self.ballot.renamed(renaming), entry: self.entry.renamed(renaming) }
    }
}

impl Canonical for SlotVote {
    fn project(&self, out: &mut Projection) {
        self.ballot.project(out);
        self.entry.project(out);
    }
}
