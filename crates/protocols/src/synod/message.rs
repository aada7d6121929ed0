//! The messages of the Synod protocol. The table in [`synod`](super) lists their senders and receivers.

use paxos_engine::node::{Ballot, Canonical, Renamed, Value, Vote};

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub enum Message {
    /// Phase 1a: asks an acceptor to promise that it will ignore lower ballots.
    #[canonical(tag = 1)]
    Prepare { ballot: Ballot },
    /// Phase 1a with a value that the acceptor stores immediately. Used only by the mistake
    /// [`PrepareStoresValue`](paxos_engine::node::Variant::PrepareStoresValue).
    #[canonical(tag = 7)]
    PrepareValue { ballot: Ballot, value: Value },
    /// Phase 1b: promises `ballot` and reports the acceptor's highest vote, if any.
    #[canonical(tag = 2)]
    Promise { ballot: Ballot, vote: Option<Vote> },
    /// Rejects `ballot` because the acceptor has promised the higher ballot `promised`.
    Refuse { ballot: Ballot, promised: Ballot },
    /// Phase 2a: asks an acceptor to vote for `value`.
    Accept { ballot: Ballot, value: Value },
    /// Phase 2b: reports a vote.
    Accepted { ballot: Ballot, value: Value },
    /// Announces that a quorum has voted for `value` in `ballot`.
    Chosen { ballot: Ballot, value: Value },
}

impl Message {
    /// Returns the message with a forged value, or `None` if it carries no value.
    pub(super) fn altered(&self) -> Option<Message> {
        let forged = || Value::new_unchecked(Value::FORGED);
        let mut altered = self.clone();
        match &mut altered {
            Message::Prepare { .. } | Message::Refuse { .. } | Message::Promise { vote: None, .. } => return None,
            Message::Promise { vote: Some(vote), .. } => vote.value = forged(),
            Message::PrepareValue { value, .. }
            | Message::Accept { value, .. }
            | Message::Accepted { value, .. }
            | Message::Chosen { value, .. } => *value = forged(),
        }
        Some(altered)
    }

    /// Returns the value in the message. For a promise, this is the value of the reported vote.
    pub fn value(&self) -> Option<&Value> {
        match self {
            Message::Prepare { .. } | Message::Refuse { .. } => None,
            Message::Promise { vote, .. } => vote.as_ref().map(|vote| &vote.value),
            Message::PrepareValue { value, .. }
            | Message::Accept { value, .. }
            | Message::Accepted { value, .. }
            | Message::Chosen { value, .. } => Some(value),
        }
    }
}
