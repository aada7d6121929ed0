//! Zab's requests for chaos runs, and the progress expected once all faults have healed.

use crate::chaos::liveness::Liveness;
use crate::scenario::protocol::zab::ScenarioService;
use paxos_engine::node::NodeId;
use paxos_engine::world::World;
use paxos_protocols::log::{KeyValue, LogClient};
use paxos_protocols::zab::{Service, Zab, ZabRole};

/// The items of [`Liveness`] that depend on the service.
pub(crate) trait ServiceLiveness: ScenarioService {
    const SLOWDOWNS: bool;
    const SAMPLE_REQUESTS: u32;
    fn sample_request(number: u32) -> String;
    fn is_answered(client: &Self::Client) -> bool;
}

impl ServiceLiveness for KeyValue {
    const SLOWDOWNS: bool = false;
    const SAMPLE_REQUESTS: u32 = 2;

    fn sample_request(number: u32) -> String {
        format!("x={number}")
    }

    fn is_answered(client: &LogClient) -> bool {
        <Self as Service>::is_idle(client)
    }
}

/// Every client must get its answer.
impl<S: ServiceLiveness> Liveness for Zab<S> {
    const SLOWDOWNS: bool = S::SLOWDOWNS;
    const SAMPLE_REQUESTS: u32 = S::SAMPLE_REQUESTS;

    fn sample_request(number: u32) -> String {
        S::sample_request(number)
    }

    fn busy(world: &World<Self>, _asked: &[NodeId]) -> Vec<NodeId> {
        let leads = |id: &NodeId| {
            let server = world.running_node(*id).and_then(Self::server);
            server.is_some_and(|server| matches!(server.role(), ZabRole::Leading(_)))
        };
        NodeId::all(world.node_count()).filter(leads).collect()
    }

    fn is_answered(world: &World<Self>, asked: NodeId) -> bool {
        world.running_node(asked).and_then(Self::client).is_some_and(S::is_answered)
    }
}
