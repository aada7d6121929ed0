//! The facts of a log whose entries keep the term in which a leader created them.

use super::{Ballot, Canonical, NodeId, Renamed, Slot, Value};

/// The end of a log, or of a prefix of a log. The greater end belongs to the more up-to-date log.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub struct LogEnd {
    /// The term of the last entry, or 0 if there is none.
    pub term: u32,
    /// The number of entries, including those in a snapshot.
    pub length: Slot,
}

/// An observation about terms. A ballot stands for a term and its leader.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum TermObservation {
    /// A server with this log has won an election among these voters.
    Elected { leader: Ballot, log: LogEnd, voters: Vec<NodeId> },
    /// A server has persisted entries of the leader's log during the leader's term.
    Stored {
        leader: Ballot,
        /// The part of the server's log that precedes the entries.
        after: LogEnd,
        /// The term and value of each entry.
        entries: Vec<(u32, Value)>,
        /// The new voters, if the entries change the membership.
        voters: Option<Vec<NodeId>>,
    },
}
