//! The messages (figure 3.1). Unlike an RPC's result, a reply is a separate message, so it repeats the parts of the
//! request that its receiver needs.

use super::{Entry, Snapshot};
use crate::log::{ClientCommand, LogEntry};
use paxos_engine::node::{Ballot, Canonical, Kind, Label, LogEnd, NodeId, Renamed, Slot, Value};
use std::sync::Arc;

/// The reason for requesting votes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub enum Campaign {
    /// A poll about the next term, which changes no term and no vote (section 9.6).
    PreVote,
    Election,
    /// An election that the previous leader asked for. Servers take part even if they have just heard from that leader.
    Transfer,
}

/// An AppendEntries request. Without entries, it is a heartbeat.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub struct Append {
    pub term: u32,
    /// The part of the leader's log that precedes the entries.
    pub after: LogEnd,
    pub entries: Vec<Entry>,
    /// The number of entries that the leader knows to be committed.
    pub commit: Slot,
    /// The number of the leader's latest confirmation round, which reads wait for. The reply repeats it.
    pub round: u32,
}

/// The hint that lets a leader back up by a whole term at once (section 3.5).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub struct Conflict {
    /// The term of the follower's conflicting entry, or `None` if the follower's log is too short.
    pub term: Option<u32>,
    /// The follower's first slot with that term, or else its first empty slot.
    pub slot: Slot,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub enum Message {
    RequestVote {
        term: u32,
        log: LogEnd,
        campaign: Campaign,
    },
    /// The reply to a request for a vote, or for a pre-vote, in `term`.
    Vote {
        term: u32,
        is_pre_vote: bool,
        granted: bool,
    },
    Append(Append),
    /// The follower has the first `length` entries of the leader's log.
    Appended {
        term: u32,
        length: Slot,
        round: u32,
        is_heartbeat: bool,
    },
    /// The append that started at `slot` failed the consistency check.
    Rejected {
        term: u32,
        slot: Slot,
        conflict: Conflict,
        round: u32,
    },
    Install {
        term: u32,
        #[renamed(boxed)]
        snapshot: Arc<Snapshot>,
        round: u32,
    },
    TimeoutNow {
        term: u32,
    },
    /// The negative reply to any request of an older term. A reply of the usual kind would carry the newer term, and
    /// could be mistaken for the reply to a request of that term.
    Outdated {
        term: u32,
    },
    Request {
        command: ClientCommand,
        forwarded: bool,
    },
    Reply {
        sequence: u32,
        answer: Option<Value>,
    },
}

impl Message {
    /// Returns the sender's current term, if the message carries it. Pre-votes name a term that has not begun.
    pub(super) fn sender_term(&self) -> Option<u32> {
        match self {
            Self::RequestVote { campaign: Campaign::PreVote, .. }
            | Self::Vote { is_pre_vote: true, .. }
            | Self::Request { .. }
            | Self::Reply { .. } => None,
            Self::RequestVote { term, .. }
            | Self::Vote { term, .. }
            | Self::Append(Append { term, .. })
            | Self::Appended { term, .. }
            | Self::Rejected { term, .. }
            | Self::Install { term, .. }
            | Self::TimeoutNow { term }
            | Self::Outdated { term } => Some(*term),
        }
    }

    pub(super) fn label(&self, from: NodeId, to: NodeId) -> Label {
        let (kind, round, owner, slot) = match *self {
            Self::RequestVote { term, campaign: Campaign::PreVote, .. } => (Kind::RequestPreVote, term, from, None),
            Self::RequestVote { term, .. } => (Kind::RequestVote, term, from, None),
            Self::Vote { term, granted: false, .. } => (Kind::Deny, term, to, None),
            Self::Vote { term, is_pre_vote: true, .. } => (Kind::PreVote, term, to, None),
            Self::Vote { term, .. } => (Kind::Vote, term, to, None),
            Self::Append(ref append) if append.entries.is_empty() => (Kind::EmptyAppend, append.term, from, None),
            Self::Append(Append { term, after, .. }) => (Kind::Append, term, from, Some(after.length)),
            Self::Appended { term, is_heartbeat: true, .. } => (Kind::Alive, term, to, None),
            Self::Appended { term, length, .. } => (Kind::Appended, term, to, length.checked_sub(1)),
            Self::Rejected { term, .. } => (Kind::Reject, term, to, None),
            Self::Install { term, .. } => (Kind::InstallSnapshot, term, from, None),
            Self::TimeoutNow { term } => (Kind::TimeoutNow, term, from, None),
            Self::Outdated { term } => (Kind::Outdated, term, from, None),
            Self::Request { ref command, .. } => (Kind::Request, command.sequence, command.client, None),
            Self::Reply { sequence, .. } => (Kind::Reply, sequence, to, None),
        };
        Label { kind, ballot: Ballot::new(round, owner), slot }
    }

    /// Forges the first write in an append.
    pub(super) fn altered(&self) -> Option<Self> {
        let Self::Append(mut append) = self.clone() else { return None };
        let (forged, command) = append.entries.iter_mut().find_map(|entry| match &mut entry.content {
            LogEntry::Command(command) => Some((command.altered()?, command)),
            LogEntry::NoOp => None,
        })?;
        *command = forged;
        Some(Self::Append(append))
    }
}
