//! Finds transactions that Zab committed and then lost, after wiped disks or a bug. Servers cannot know of such a loss; the ledger does.

use super::History;
use crate::protocol::zab::{Durable, KeyValue, Zab, Zxid};
use crate::protocol::zookeeper::Tree;
use crate::protocol::{NodeId, Slot, Transaction, Value};
use crate::scenario::Used;
use crate::sim::Simulation;
use crate::world::World;

/// A committed transaction that a leader and a quorum no longer have.
#[cfg_attr(not(any(feature = "page", feature = "cli")), allow(dead_code))]
pub(crate) struct LostCommit {
    pub zxid: Zxid,
    pub value: Value,
    /// A server told the client that it was done.
    pub answered: bool,
}

impl History<'_> {
    /// The last commit that `leader` has lost, after the event of this index. With a `learner`, only commits in that server's history count.
    #[cfg_attr(not(any(feature = "page", feature = "cli")), allow(dead_code))]
    pub(crate) fn lost_commit(self, event: usize, leader: NodeId, learner: Option<NodeId>) -> Option<LostCommit> {
        let state = self.reel.state_at(event + 1, *self.moments().get(event)?);
        match state.as_any().downcast_ref::<Simulation<Zab<Tree>>>() {
            Some(run) => last_lost(run.world(), leader, learner),
            None => last_lost(state.as_any().downcast_ref::<Simulation<Zab<KeyValue>>>()?.world(), leader, learner),
        }
    }
}

fn last_lost<S: Used>(world: &World<Zab<S>>, leader: NodeId, learner: Option<NodeId>) -> Option<LostCommit> {
    let (ledger, config) = (world.ledger().broadcasts(), world.config());
    let is_quorum = |holds_for: &dyn Fn(NodeId) -> bool| {
        NodeId::all(config.voters()).filter(|voter| holds_for(*voter)).count() >= usize::from(config.quorum())
    };
    let mut deliveries = (0..ledger.end()).rev().flat_map(|slot| ledger.delivered().of(slot));
    deliveries.find_map(|delivery| {
        let (slot, txn) = (delivery.place, &delivery.transaction);
        let has = |server| history_of(world, server).is_some_and(|history| may_contain(history, slot, txn));
        // A deposed leader lacks the commits of later epochs, but a quorum has those.
        if has(leader) || !learner.is_none_or(has) || !is_quorum(&|voter| !has(voter)) {
            return None;
        }
        let answered = ledger.answered().of(slot).any(|answer| answer.transaction == *txn);
        // A faulty follower can deliver what no primary committed.
        let committed = answered || is_quorum(&|voter| ledger.has_logged(voter, txn));
        committed.then(|| LostCommit { zxid: Zxid::new(txn.epoch, txn.counter), value: txn.value.clone(), answered })
    })
}

/// Includes what a running server is still writing to its disk.
fn history_of<S: Used>(world: &World<Zab<S>>, server: NodeId) -> Option<&Durable<S>> {
    let place = world.place(server)?;
    let running = place.running.as_ref().and_then(|running| running.node.server());
    Some(running.map_or(&place.disk, |server| server.disk()))
}

/// Compares contents, because wiped servers reuse zxids. Of a snapshot only the last zxid is known.
fn may_contain<S: Used>(history: &Durable<S>, slot: Slot, txn: &Transaction) -> bool {
    match history.at(slot) {
        Some(logged) => logged.transaction() == *txn,
        None => slot < history.first() && Zxid::new(txn.epoch, txn.counter) <= history.last_of(history.first()),
    }
}
