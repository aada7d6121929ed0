//! Synod's requests for chaos runs, and the progress expected once all faults have healed.

use crate::chaos::ChaosFailure;
use crate::chaos::liveness::Liveness;
use crate::scenario::Expectation;
use paxos_engine::node::NodeId;
use paxos_engine::world::World;
use paxos_protocols::synod::Synod;

/// The node that received the last request must learn the decision.
impl Liveness for Synod {
    const STALLED: ChaosFailure = ChaosFailure::NoDecision;
    const SLOWDOWNS: bool = false;

    fn sample_request(number: u32) -> String {
        format!("value{number}")
    }

    fn busy(_world: &World<Self>, asked: &[NodeId]) -> Vec<NodeId> {
        asked.to_vec()
    }

    fn is_answered(world: &World<Self>, asked: NodeId) -> bool {
        world.running_node(asked).is_some_and(|node| node.learner().learned().is_some())
    }

    fn is_done(world: &World<Self>, asked: NodeId) -> bool {
        Self::is_answered(world, asked)
    }

    fn stalled(_world: &World<Self>, asked: NodeId) -> Expectation {
        Expectation::Learned(asked, None)
    }
}
