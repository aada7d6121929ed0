//! The progress that each protocol must make once all faults have healed.

mod multipaxos;
mod raft;
mod script;
mod synod;
mod zab;
mod zookeeper;

use super::ChaosFailure;
use crate::scenario::{Expectation, ScenarioProtocol, Settings};
use paxos_engine::node::{Data, Effect, NodeId};
use paxos_engine::world::World;

/// The protocol-specific part of a chaos run. The defaults suit a log in which every client must get its answer.
pub(crate) trait Liveness: ScenarioProtocol {
    /// The failure to report when the cluster makes no progress.
    const STALLED: ChaosFailure = ChaosFailure::NoAnswer;

    /// Whether chaos also pauses nodes, slows disks and sets the loss of single links. Changing this for a released
    /// protocol would change the runs of existing seeds.
    const SLOWDOWNS: bool = true;

    /// The minimum number of distinct requests in a run. Disagreement needs two.
    const SAMPLE_REQUESTS: u32 = 2;

    /// Whether *Test* also heals some of its runs and requires progress.
    const TESTS_PROGRESS: bool = false;

    /// Returns the cluster sizes from which *Test* draws.
    fn test_sizes(settings: &Settings) -> Vec<u8> {
        vec![settings.node_count]
    }

    /// Returns the settings with which *Test* plays one of those sizes.
    fn test_settings(settings: &Settings, _size: u8) -> Settings {
        settings.clone()
    }

    /// Returns the number of runs without which *Test* gives no verdict.
    fn needed_runs(_settings: &Settings) -> u64 {
        0
    }

    /// Generates a request when the scenario has too few. Numbers start at 1.
    fn sample_request(number: u32) -> String {
        format!("x={number}")
    }

    /// Returns the most active nodes. About half of all node faults target them.
    fn busy(world: &World<Self>, asked: &[NodeId]) -> Vec<NodeId>;

    /// Returns the handler of a user's code that an effect reports as called, and the type of its message.
    fn called(_effect: &Effect<Self>) -> Option<(&'static str, Option<&'static str>)> {
        None
    }

    /// Returns a disk as data, if it belongs to a user's code.
    fn data(_disk: &Self::Durable) -> Option<&Data> {
        None
    }

    /// Returns a node's memory, if it runs a user's code.
    fn memory(&self) -> Option<&Data> {
        None
    }

    /// Whether the given node's request has completed.
    fn is_answered(world: &World<Self>, asked: NodeId) -> bool;

    /// Whether the required progress was made. The second argument is the node that received the last request.
    fn is_done(world: &World<Self>, _asked: NodeId) -> bool {
        waiting(world).is_none()
    }

    /// Returns an expectation that shows the missing progress.
    fn stalled(world: &World<Self>, asked: NodeId) -> Expectation {
        unanswered(world, asked)
    }
}

/// Returns the first client that is still waiting.
fn waiting<P: Liveness>(world: &World<P>) -> Option<NodeId> {
    NodeId::clients(P::client_count(world.config())).find(|client| !P::is_answered(world, *client))
}

/// Returns an expectation that states how many answers the first waiting client has received. Uses the given node if no
/// client is waiting.
fn unanswered<P: Liveness>(world: &World<P>, asked: NodeId) -> Expectation {
    let client = waiting(world).unwrap_or(asked);
    Expectation::Answered(client, P::progress(client, world).unwrap_or(0) as u32)
}
