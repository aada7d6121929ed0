//! The messages that a search can discard because they can never have an effect again.

use super::{Config, Message, Raft, Role};
use crate::log::is_reply_futile;
use paxos_engine::node::{PruningContext, Variant};

/// Relies on two facts: terms and sequence numbers never fall, and a server that stops being the candidate or leader of
/// a term never takes that role again.
#[inline]
pub(super) fn is_futile<'a>(
    config: &Config,
    message: &Message,
    receiver: impl FnOnce() -> PruningContext<'a, Raft>,
) -> bool {
    // The search checks a message again whenever a node changes that this function has looked at.
    if is_call(message) {
        return false;
    }
    let receiver = receiver();
    if term_may_fall(config, &receiver) {
        return false;
    }
    let current = receiver.disk.term;
    let role = receiver.node.and_then(Raft::server).map(|server| &server.role);
    let is_over = |term: u32, has_role: bool| term < current || (term == current && !has_role);
    match *message {
        Message::Vote { term, is_pre_vote: true, granted } => !granted || term <= current,
        Message::Vote { term, granted: false, .. } | Message::Outdated { term } => term <= current,
        Message::Vote { term, .. } => {
            !config.variants.has(Variant::StaleVotes) && is_over(term, matches!(role, Some(Role::Candidate(_))))
        }
        Message::Appended { term, .. } | Message::Rejected { term, .. } => {
            is_over(term, matches!(role, Some(Role::Leader(_))))
        }
        Message::TimeoutNow { term } => term < current,
        Message::Reply { sequence, .. } => {
            is_reply_futile(sequence, receiver.disk.asked, receiver.node.and_then(Raft::client))
        }
        // Only a leader takes a forwarded request.
        Message::Request { forwarded, .. } => {
            forwarded && receiver.spent && !matches!(role, Some(Role::Candidate(_) | Role::Leader(_)))
        }
        Message::RequestVote { .. } | Message::Append(_) | Message::Install { .. } => false,
    }
}

/// A server answers every request of an earlier term with its own term, and does nothing else.
pub(super) fn is_outdated(config: &Config, message: &Message, receiver: &PruningContext<'_, Raft>) -> bool {
    is_call(message)
        && message.sender_term().is_some_and(|term| term < receiver.disk.term)
        && !term_may_fall(config, receiver)
}

/// Whether a server answers the message in any state.
#[inline]
fn is_call(message: &Message) -> bool {
    matches!(message, Message::RequestVote { .. } | Message::Append(_) | Message::Install { .. })
}

fn term_may_fall(config: &Config, server: &PruningContext<'_, Raft>) -> bool {
    server.may_be_wiped || config.variants.has(Variant::TermUnwritten)
}
