//! Votes for log entries.

use crate::log::LogEntry;
use paxos_engine::node::{Ballot, Canonical, Renamed, Vote};

/// An acceptor's vote in a slot.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub struct SlotVote {
    pub ballot: Ballot,
    pub entry: LogEntry,
}

impl SlotVote {
    /// Converts the vote to the protocol-independent form that property checks use.
    pub fn vote(&self) -> Vote {
        Vote { ballot: self.ballot, value: self.entry.value() }
    }
}
