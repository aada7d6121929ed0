//! The progress that each protocol must make once all faults have healed.

use super::ChaosFailure;
use crate::engine::node::{NodeId, Protocol};
use crate::engine::world::World;
use crate::protocols::log::{KeyValue, LogClient};
use crate::protocols::multipaxos::{MultiPaxos, MultiPaxosRole};
use crate::protocols::synod::Synod;
use crate::protocols::zab::{self, Zab};
use crate::protocols::zookeeper::{self, Connection, ZooKeeperService};
use crate::scenario::{Expectation, ScenarioProtocol, ScenarioService};

/// The protocol-specific part of a chaos run.
pub trait Liveness: ScenarioProtocol {
    /// The failure to report when the cluster makes no progress.
    const LATE: ChaosFailure;

    /// Returns the most active nodes. About half of all node faults target them.
    fn busy(world: &World<Self>, asked: &[NodeId]) -> Vec<NodeId>;

    /// Whether the request of node `asked` has completed.
    fn is_content(world: &World<Self>, asked: NodeId) -> bool;

    /// Whether the required progress was made. `asked` received the last request.
    fn is_done(world: &World<Self>, asked: NodeId) -> bool;

    /// Returns an expectation that shows the missing progress.
    fn late(world: &World<Self>, asked: NodeId) -> Expectation;
}

/// The node that received the last request must learn the decision.
impl Liveness for Synod {
    const LATE: ChaosFailure = ChaosFailure::NoDecision;

    fn busy(_world: &World<Self>, asked: &[NodeId]) -> Vec<NodeId> {
        asked.to_vec()
    }

    fn is_content(world: &World<Self>, asked: NodeId) -> bool {
        running(world, asked).is_some_and(|node| node.learner().learned().is_some())
    }

    fn is_done(world: &World<Self>, asked: NodeId) -> bool {
        Self::is_content(world, asked)
    }

    fn late(_world: &World<Self>, asked: NodeId) -> Expectation {
        Expectation::Learned(asked, None)
    }
}

/// Every client must get its answer.
impl Liveness for MultiPaxos<KeyValue> {
    const LATE: ChaosFailure = ChaosFailure::NoAnswer;

    fn busy(world: &World<Self>, _asked: &[NodeId]) -> Vec<NodeId> {
        let leads = |id: &NodeId| {
            running(world, *id)
                .and_then(Self::server)
                .is_some_and(|server| matches!(server.role(), MultiPaxosRole::Leader(_)))
        };
        NodeId::all(world.node_count()).filter(leads).collect()
    }

    fn is_content(world: &World<Self>, asked: NodeId) -> bool {
        is_answered(running(world, asked).and_then(Self::client))
    }

    fn is_done(world: &World<Self>, _asked: NodeId) -> bool {
        waiting(world).is_none()
    }

    fn late(world: &World<Self>, asked: NodeId) -> Expectation {
        unanswered(world, asked)
    }
}

/// Defines client progress for a service that runs on Zab.
pub trait ServiceLiveness: ScenarioService {
    /// Whether the client's requests have completed.
    fn is_content(client: &Self::Client) -> bool {
        Self::is_idle(client)
    }
}

impl ServiceLiveness for KeyValue {}

/// The client must also be connected, unless its session has ended.
impl ServiceLiveness for ZooKeeperService {
    fn is_content(client: &zookeeper::ZooKeeperClient) -> bool {
        client.waiting().is_empty() && matches!(client.connection(), Connection::Up | Connection::Over)
    }
}

/// Every client must get its answer.
impl<S: ServiceLiveness> Liveness for Zab<S> {
    const LATE: ChaosFailure = ChaosFailure::NoAnswer;

    fn busy(world: &World<Self>, _asked: &[NodeId]) -> Vec<NodeId> {
        let leads = |id: &NodeId| {
            let server = running(world, *id).and_then(Self::server);
            server.is_some_and(|server| matches!(server.role(), zab::ZabRole::Leading(_)))
        };
        NodeId::all(world.node_count()).filter(leads).collect()
    }

    fn is_content(world: &World<Self>, asked: NodeId) -> bool {
        running(world, asked).and_then(Self::client).is_some_and(S::is_content)
    }

    fn is_done(world: &World<Self>, _asked: NodeId) -> bool {
        waiting(world).is_none()
    }

    fn late(world: &World<Self>, asked: NodeId) -> Expectation {
        unanswered(world, asked)
    }
}

fn running<P: Protocol>(world: &World<P>, node: NodeId) -> Option<&P> {
    world.host(node)?.running.as_ref().map(|running| &running.node)
}

/// Whether the client is up and has no pending request.
fn is_answered(client: Option<&LogClient>) -> bool {
    client.is_some_and(|client| client.waits_for().is_none())
}

/// Returns the first client that is still waiting.
fn waiting<P: Liveness>(world: &World<P>) -> Option<NodeId> {
    NodeId::clients(P::client_count(world.config())).find(|client| !P::is_content(world, *client))
}

/// Expects the current answer count of the first waiting client, or of `asked` if none is waiting.
fn unanswered<P: Liveness>(world: &World<P>, asked: NodeId) -> Expectation {
    let client = waiting(world).unwrap_or(asked);
    Expectation::Answered(client, P::progress(client, world).unwrap_or(0) as u32)
}
