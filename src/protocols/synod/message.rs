//! The messages of the Synod protocol. The table in [`synod`](super) lists their senders and receivers.

use crate::engine::node::{Ballot, Canonical, Projection, Relabeling, Renamed, Value, Vote};

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// Phase 1a: asks an acceptor to promise that it will ignore lower ballots.
    Prepare { ballot: Ballot },
    /// Phase 1a with a value that the acceptor stores immediately. Used only by the mistake
    /// [`PrepareStoresValue`](crate::engine::node::Variant::PrepareStoresValue).
    PrepareValue { ballot: Ballot, value: Value },
    /// Phase 1b: promises `ballot` and reports the acceptor's highest vote, if any.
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

impl Renamed for Message {
    fn renamed(&self, renaming: &Relabeling) -> Self {
        let mut message = self.clone();
        match &mut message {
            Message::Prepare { ballot }
            | Message::PrepareValue { ballot, .. }
            | Message::Accept { ballot, .. }
            | Message::Accepted { ballot, .. }
            | Message::Chosen { ballot, .. } => *ballot = ballot.renamed(renaming),
            Message::Promise { ballot, vote } => {
                *ballot = ballot.renamed(renaming);
                *vote = vote.renamed(renaming);
            }
            Message::Refuse { ballot, promised } => {
                *ballot = ballot.renamed(renaming);
                *promised = promised.renamed(renaming);
            }
        }
        message
    }
}

impl Canonical for Message {
    fn project(&self, out: &mut Projection) {
        match self {
            Message::Prepare { ballot } => {
                out.u8(1);
                ballot.project(out);
            }
            Message::Promise { ballot, vote } => {
                out.u8(2);
                ballot.project(out);
                vote.project(out);
            }
            Message::Refuse { ballot, promised } => {
                out.u8(3);
                ballot.project(out);
                promised.project(out);
            }
            Message::Accept { ballot, value } => project_vote(4, *ballot, value, out),
            Message::Accepted { ballot, value } => project_vote(5, *ballot, value, out),
            Message::Chosen { ballot, value } => project_vote(6, *ballot, value, out),
            Message::PrepareValue { ballot, value } => project_vote(7, *ballot, value, out),
        }
    }
}

fn project_vote(tag: u8, ballot: Ballot, value: &Value, out: &mut Projection) {
    out.u8(tag);
    ballot.project(out);
    value.project(out);
}
