//! The messages of Multi-Paxos. The table in [`multipaxos`](super) lists their senders and receivers.

use super::{ClientCommand, LogEntry, LogSnapshot, SlotVote, StateMachine};
use crate::engine::node::{Ballot, Canonical, Projection, Relabeling, Renamed, Slot, Value};
use std::sync::Arc;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message<S: StateMachine> {
    /// Phase 1a for all slots: asks for a promise and for the votes in slot `from` and later.
    Prepare { ballot: Ballot, from: Slot },
    /// Phase 1b for all slots: promises `ballot` and reports earlier votes.
    Promise {
        ballot: Ballot,
        /// Covers requested slots that are no longer in the log or, with reconfiguration, are already applied.
        snapshot: Option<Arc<LogSnapshot<S>>>,
        /// The highest vote in each requested slot that has one.
        votes: Vec<(Slot, SlotVote)>,
    },
    /// Rejects `ballot` because the sender has promised the higher ballot `promised`.
    Refuse { ballot: Ballot, promised: Ballot },
    /// Phase 2a: asks for a vote for `entry` in `slot`. All slots below `commit` are chosen.
    Accept { ballot: Ballot, slot: Slot, entry: LogEntry, commit: Slot },
    /// Phase 2b: reports a vote.
    Accepted { ballot: Ballot, slot: Slot, entry: LogEntry },
    /// Shows that the leader is alive. All slots below `commit` are chosen.
    Heartbeat {
        ballot: Ballot,
        commit: Slot,
        /// The lease round requested, if any.
        lease: Option<u32>,
    },
    /// Grants a lease round to the leader of `ballot`.
    Granted { ballot: Ballot, round: u32 },
    /// Asks for the entries chosen in slot `from` and later.
    Fetch { ballot: Ballot, from: Slot },
    /// Transfers a snapshot to a lagging server.
    Install { ballot: Ballot, snapshot: Arc<LogSnapshot<S>> },
    /// Asks a server to execute a command.
    Request {
        command: ClientCommand,
        /// Whether a server forwarded the request. A request is forwarded at most once.
        forwarded: bool,
    },
    /// Answers the client's command with this sequence number.
    Reply { sequence: u32, answer: Option<Value> },
}

impl<S: StateMachine> Message<S> {
    /// Returns the message with a forged value, or `None` if it carries no command with a value.
    pub(super) fn altered(&self) -> Option<Message<S>> {
        let mut altered = self.clone();
        match &mut altered {
            Message::Accept { entry: LogEntry::Command(command), .. }
            | Message::Accepted { entry: LogEntry::Command(command), .. }
            | Message::Request { command, .. } => *command = command.altered()?,
            _ => return None,
        }
        Some(altered)
    }
}

impl<S: StateMachine> Renamed for Message<S> {
    fn renamed(&self, renaming: &Relabeling) -> Self {
        let mut message = self.clone();
        match &mut message {
            Message::Prepare { ballot, .. }
            | Message::Heartbeat { ballot, .. }
            | Message::Granted { ballot, .. }
            | Message::Fetch { ballot, .. } => *ballot = ballot.renamed(renaming),
            Message::Promise { ballot, snapshot, votes } => {
                *ballot = ballot.renamed(renaming);
                *snapshot = snapshot.as_ref().map(|snapshot| Arc::new(snapshot.renamed(renaming)));
                votes.iter_mut().for_each(|(_, vote)| *vote = vote.renamed(renaming));
            }
            Message::Refuse { ballot, promised } => {
                *ballot = ballot.renamed(renaming);
                *promised = promised.renamed(renaming);
            }
            Message::Accept { ballot, entry, .. } | Message::Accepted { ballot, entry, .. } => {
                *ballot = ballot.renamed(renaming);
                *entry = entry.renamed(renaming);
            }
            Message::Install { ballot, snapshot } => {
                *ballot = ballot.renamed(renaming);
                *snapshot = Arc::new(snapshot.renamed(renaming));
            }
            Message::Request { command, .. } => *command = command.renamed(renaming),
            Message::Reply { .. } => {}
        }
        message
    }
}

impl<S: StateMachine> Canonical for Message<S> {
    fn project(&self, out: &mut Projection) {
        let mut tagged = |tag: u8, ballot: &Ballot| {
            out.u8(tag);
            ballot.project(out);
        };
        match self {
            Message::Prepare { ballot, from } => {
                tagged(1, ballot);
                out.u64(*from);
            }
            Message::Promise { ballot, snapshot, votes } => {
                tagged(2, ballot);
                snapshot.as_deref().project(out);
                out.u32(u32::try_from(votes.len()).unwrap_or(u32::MAX));
                for (slot, vote) in votes {
                    out.u64(*slot);
                    vote.project(out);
                }
            }
            Message::Refuse { ballot, promised } => {
                tagged(3, ballot);
                promised.project(out);
            }
            Message::Accept { ballot, slot, entry, commit } => {
                tagged(4, ballot);
                out.u64(*slot);
                entry.project(out);
                out.u64(*commit);
            }
            Message::Accepted { ballot, slot, entry } => {
                tagged(5, ballot);
                out.u64(*slot);
                entry.project(out);
            }
            Message::Heartbeat { ballot, commit, lease } => {
                tagged(6, ballot);
                out.u64(*commit);
                // An absent lease adds no bytes, which keeps existing digests stable.
                lease.iter().for_each(|round| out.u32(*round));
            }
            Message::Granted { ballot, round } => {
                tagged(11, ballot);
                out.u32(*round);
            }
            Message::Fetch { ballot, from } => {
                tagged(7, ballot);
                out.u64(*from);
            }
            Message::Install { ballot, snapshot } => {
                tagged(8, ballot);
                snapshot.project(out);
            }
            Message::Request { command, forwarded } => {
                out.u8(9);
                command.project(out);
                out.u8(u8::from(*forwarded));
            }
            Message::Reply { sequence, answer } => {
                out.u8(10);
                out.u32(*sequence);
                answer.project(out);
            }
        }
    }
}
