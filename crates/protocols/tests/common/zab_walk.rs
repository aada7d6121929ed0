//! Random walks through Zab.

use super::dice::Dice;
use super::walk::weighted_step;
use super::zab::{Cluster, Node, value};
use paxos_engine::node::NodeId;
use paxos_engine::world::{Action, Step};
use paxos_protocols::zab::Timer;

/// Picks a random step, usually a delivery. The node crashes during the step with a probability of about `1 /
/// crash_in`.
pub fn random_step(world: &Cluster, dice: &mut Dice, crash_in: u64) -> Option<Step<Node>> {
    let clients = NodeId::clients(world.config().clients);
    let requests: Vec<_> =
        clients.map(|client| (client, value(&format!("k{}={}", dice.below(3), dice.below(9))))).collect();
    weighted_step(world, &requests, dice, crash_in, |action| match action {
        Action::Deliver(_) => 40,
        Action::Notice { .. } => 20,
        Action::Request(..) => 12,
        Action::Restart(_) => 12,
        Action::Fire(_, Timer::Notify | Timer::Finalize | Timer::Retry) => 6,
        Action::Fire(_, Timer::Oracle(_)) => 4,
        Action::Fire(_, Timer::Ping) => 2,
        Action::Fire(_, Timer::Silence | Timer::Quorum) => 1,
        Action::Drop(_) | Action::Duplicate(_) | Action::Crash(_) | Action::Break(..) => 1,
        _ => 0,
    })
}
