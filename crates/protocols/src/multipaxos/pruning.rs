//! The messages that a search can discard because they can never have an effect again.
//!
//! The rules rely on two facts. A server's promise never falls, so a server that has promised a ballot never starts
//! that ballot again. And once it has left the role of candidate or leader of that ballot, it never returns to it.

use super::{Config, Message, MultiPaxos, MultiPaxosRole, StateMachine};
use crate::log::is_reply_futile;
use paxos_engine::node::{Ballot, NodeId, PruningContext, Variant};

type Context<'a, S> = PruningContext<'a, MultiPaxos<S>>;

pub(super) fn is_futile<'a, S: StateMachine>(
    config: &Config,
    to: NodeId,
    message: &Message<S>,
    context: &dyn Fn(NodeId) -> Context<'a, S>,
) -> bool {
    let receiver = context(to);
    // A wipe or a lost promise lowers the promise. With reconfiguration, a leader still needs promises.
    if receiver.may_be_wiped || config.variants.has(Variant::LosePromise) || config.alpha.is_some() {
        return false;
    }
    // The receiver can only refuse such a ballot, and a refusal only matters to the ballot's owner.
    let ignores_refusals = |ballot: Ballot| {
        let owner = context(ballot.node);
        owner.spent && has_abandoned(&owner, ballot)
    };
    let promised = receiver.disk.promised;
    match *message {
        Message::Prepare { ballot, .. } => promised >= Some(ballot) && ignores_refusals(ballot),
        Message::Accept { ballot, .. } | Message::Heartbeat { ballot, .. } => {
            promised > Some(ballot) && ignores_refusals(ballot)
        }
        Message::Promise { ballot, .. } => {
            let is_candidate = matches!(role(&receiver), Some(MultiPaxosRole::Candidate(own)) if own.ballot == ballot);
            promised >= Some(ballot) && !is_candidate
        }
        // A refusal also raises the round of the receiver's next ballot.
        Message::Refuse { ballot, promised: higher } => {
            has_abandoned(&receiver, ballot)
                && (receiver.spent || promised.is_some_and(|own| own.round >= higher.round))
        }
        Message::Accepted { .. } if config.variants.has(Variant::VotesAcrossBallots) => false,
        Message::Accepted { ballot, slot, .. } => match role(&receiver) {
            Some(MultiPaxosRole::Leader(leader)) if leader.ballot == ballot => {
                promised >= Some(ballot) && slot < leader.next && !leader.open.contains_key(&slot)
            }
            _ => has_abandoned(&receiver, ballot),
        },
        Message::Fetch { ballot, .. } => has_abandoned(&receiver, ballot),
        // Only a leader takes a forwarded request.
        Message::Request { forwarded, .. } => {
            forwarded && receiver.spent && role(&receiver).and_then(MultiPaxosRole::ballot).is_none()
        }
        Message::Reply { sequence, .. } => {
            is_reply_futile(sequence, receiver.disk.asked, receiver.node.and_then(MultiPaxos::client))
        }
        Message::Granted { .. } | Message::Install { .. } => false,
    }
}

fn role<'a, S: StateMachine>(server: &Context<'a, S>) -> Option<&'a MultiPaxosRole> {
    server.node.and_then(MultiPaxos::server).map(|server| &server.role)
}

/// Whether the server will never again be the candidate or leader of this ballot.
fn has_abandoned<S: StateMachine>(server: &Context<'_, S>, ballot: Ballot) -> bool {
    server.disk.promised >= Some(ballot) && role(server).and_then(MultiPaxosRole::ballot) != Some(ballot)
}
