//! The progress that chaos runs expect of Multi-Paxos once all faults have healed.

use crate::chaos::liveness::Liveness;
use paxos_engine::node::NodeId;
use paxos_engine::world::World;
use paxos_protocols::log::KeyValue;
use paxos_protocols::multipaxos::{MultiPaxos, MultiPaxosRole};

/// Every client must get its answer.
impl Liveness for MultiPaxos<KeyValue> {
    const SLOWDOWNS: bool = false;

    fn busy(world: &World<Self>, _asked: &[NodeId]) -> Vec<NodeId> {
        let leads = |id: &NodeId| {
            world
                .running_node(*id)
                .and_then(Self::server)
                .is_some_and(|server| matches!(server.role(), MultiPaxosRole::Leader(_)))
        };
        NodeId::all(world.node_count()).filter(leads).collect()
    }

    fn is_answered(world: &World<Self>, asked: NodeId) -> bool {
        world.running_node(asked).and_then(Self::client).is_some_and(|client| client.waits_for().is_none())
    }
}
