//! The messages of Multi-Paxos. The table in [`multipaxos`](super) lists their senders and receivers.

use super::{ClientCommand, LogEntry, LogSnapshot, SlotVote, StateMachine};
use paxos_engine::node::{Ballot, Canonical, Projection, Relabeling, Renamed, Slot, Value};
use std::sync::Arc;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub enum Message<S: StateMachine> {
    /// Phase 1a for all slots: asks for a promise and for the votes in slot `from` and later.
    #[canonical(tag = 1)]
    Prepare { ballot: Ballot, from: Slot },
    /// Phase 1b for all slots: promises `ballot` and reports earlier votes.
    Promise {
        ballot: Ballot,
        /// A snapshot of the requested slots that are no longer in the log. With reconfiguration, it covers all applied
        /// slots.
        #[renamed(with = relabel_snapshot)]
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
        #[canonical(with = Projection::unprefixed)]
        lease: Option<u32>,
    },
    /// Grants a lease round to the leader of `ballot`.
    #[canonical(tag = 11)]
    Granted { ballot: Ballot, round: u32 },
    /// Asks for the entries chosen in slot `from` and later.
    #[canonical(tag = 7)]
    Fetch { ballot: Ballot, from: Slot },
    /// Transfers a snapshot to a lagging server.
    Install {
        ballot: Ballot,
        #[renamed(boxed)]
        snapshot: Arc<LogSnapshot<S>>,
    },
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

fn relabel_snapshot<T: Renamed>(renaming: &Relabeling, snapshot: Option<Arc<T>>) -> Option<Arc<T>> {
    snapshot.map(|snapshot| Arc::new(snapshot.renamed(renaming)))
}
