//! The progress that chaos runs expect of Raft once all faults have healed: every client gets its answer.

use crate::chaos::liveness::Liveness;
use paxos_engine::node::{NodeId, Protocol};
use paxos_engine::world::World;
use paxos_protocols::raft::{Raft, Server};

impl Liveness for Raft {
    fn busy(world: &World<Self>, _asked: &[NodeId]) -> Vec<NodeId> {
        world
            .ids()
            .filter(|id| world.running_node(*id).and_then(Self::server).and_then(Server::leading).is_some())
            .collect()
    }

    fn is_answered(world: &World<Self>, asked: NodeId) -> bool {
        world.running_node(asked).is_some_and(Self::is_idle_client)
    }
}
