//! Rules that shrink the search by discarding state and messages that can no longer affect a run.
//!
//! Each rule states why it is sound. Tests also compare the results with searches that do not use the rules.

use super::{Config, Durable, Learner, Message, Phase, Proposer, Synod};
use paxos_engine::node::{Ballot, NodeId, PruningContext, Variant};

impl Learner {
    /// Once the decision is learned, discards the votes and the decision's source, since neither affects later steps.
    pub(super) fn normalize(&mut self) {
        if self.learned().is_some() {
            self.forget_votes();
        }
    }
}

impl Proposer {
    /// Discards state of a proposer that will start no more ballots. Only an unfinished phase 1 still matters, because
    /// the learner counts the votes of phase 2.
    pub(super) fn normalize(&mut self) {
        *self = match self.phase() {
            Phase::Preparing { .. } => self.without_retry_state(),
            _ => Proposer::default(),
        };
    }
}

/// Returns whether `message` can no longer affect the run.
///
/// The rules remain sound with mistakes enabled:
///
/// - `lose-promise`, `lose-vote`: the rules use only the promise on disk, and the promise in memory is never lower.
/// - `accept-unchecked`, `promise-unchecked`: promises can decrease, so the rules ignore them.
/// - `stale-promises`: a promise stays relevant while its proposer prepares a later ballot.
/// - `ballot-reuse`: the rules keep the messages of every proposer that can still start a ballot.
/// - The other mistakes change how a message is handled, but not which messages matter. A learner ignores votes after
///   the decision, however it counts them.
#[inline]
pub(super) fn is_irrelevant<'a>(
    config: &Config,
    to: NodeId,
    message: &Message,
    outlook: &dyn Fn(NodeId) -> PruningContext<'a, Synod>,
) -> bool {
    let has = |variant| config.variants.has(variant);
    let receiver = outlook(to);
    // Whether replies to a ballot no longer matter. They matter while the ballot's owner collects promises for it. They
    // also matter while the owner can start more ballots, because a refusal raises the next round and a disk wipe can
    // repeat a ballot.
    let is_over = |ballot: Ballot| {
        let owner = outlook(ballot.node);
        let counts = |led: Ballot| led == ballot || (has(Variant::StalePromises) && ballot < led);
        let prepares =
            |node: &Synod| matches!(node.proposer().phase(), Phase::Preparing { ballot: led, .. } if counts(*led));
        owner.spent && !owner.node.is_some_and(prepares)
    };
    // Only a disk wipe or a mistake lowers a promise.
    let may_decrease = receiver.may_be_wiped || has(Variant::AcceptUnchecked) || has(Variant::PromiseUnchecked);
    let promised = |disk: &Durable| disk.promised.filter(|_| !may_decrease);
    match message {
        Message::Promise { ballot, .. } | Message::Refuse { ballot, .. } => is_over(*ballot),
        // A prepare is irrelevant if the acceptor will ignore or refuse it and replies no longer matter.
        Message::Prepare { ballot } => promised(receiver.disk) >= Some(*ballot) && is_over(*ballot),
        // An accept is irrelevant if the acceptor will refuse it and replies no longer matter. A repeated accept stays
        // relevant, since a crash may have lost the first reply.
        Message::Accept { ballot, .. } => promised(receiver.disk) > Some(*ballot) && is_over(*ballot),
        Message::PrepareValue { .. } => false,
        // Votes and decisions are irrelevant to a learner that knows the decision and cannot lose it in a crash.
        Message::Accepted { .. } | Message::Chosen { .. } => {
            !receiver.may_crash && receiver.node.is_some_and(|node| node.learner().learned().is_some())
        }
    }
}
