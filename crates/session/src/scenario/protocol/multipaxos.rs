//! Reads the settings of Multi-Paxos from a scenario, and evaluates expectations.

use crate::scenario::protocol::log::{answered, holds_of_log, stores};
use crate::scenario::{Expectation, ScenarioProtocol, Settings};
use paxos_engine::node::NodeId;
use paxos_engine::sim::Percentage;
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::World;
use paxos_protocols::log::KeyValue;
use paxos_protocols::multipaxos::{Config, MultiPaxos, MultiPaxosRole};

impl Settings {
    /// Returns the node configuration for Multi-Paxos.
    pub fn multipaxos(&self) -> Config {
        Config {
            servers: self.node_count,
            clients: self.client_count,
            quorums: self.effective_quorums(),
            window: self.window,
            snapshot_every: self.snapshot_every,
            lease: self.lease,
            drift: self.drift != Percentage::default(),
            alpha: self.membership.map(|membership| membership.alpha),
            members: self.membership.map_or(self.node_count, |membership| membership.first),
            variants: self.variants,
        }
    }
}

impl ScenarioProtocol for MultiPaxos<KeyValue> {
    const NAME: ProtocolName = ProtocolName::MultiPaxos;

    fn config(settings: &Settings) -> Self::Config {
        settings.multipaxos()
    }

    fn progress(id: NodeId, world: &World<Self>) -> Option<u64> {
        let node = world.running_node(id)?;
        match node.client() {
            Some(client) => Some(answered(client, world.disk(id)?.asked).into()),
            None => node.server().map(|server| server.commit()),
        }
    }

    fn holds(expectation: &Expectation, world: &World<Self>) -> bool {
        let server = |id: NodeId| world.running_node(id).and_then(Self::server);
        match expectation {
            Expectation::Promised(node, ballot) => world.disk(*node).is_some_and(|disk| disk.promised == *ballot),
            Expectation::Leads(node, ballot) => {
                let leads = server(*node).and_then(|server| match server.role() {
                    MultiPaxosRole::Leader(leader) => Some(leader.ballot),
                    MultiPaxosRole::Follower | MultiPaxosRole::Candidate(_) => None,
                });
                leads == *ballot
            }
            Expectation::Voters(node, voters) => {
                server(*node).is_some_and(|server| match server.voters().iter().last() {
                    Some((_, latest)) => latest == voters,
                    None => NodeId::all(world.acceptor_count()).eq(voters.iter().copied()),
                })
            }
            Expectation::Store(node, pair) => server(*node).is_some_and(|server| stores(server.applied(), pair)),
            _ => holds_of_log(expectation, world),
        }
    }
}
