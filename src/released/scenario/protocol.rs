//! The trait through which scenarios configure a protocol and evaluate expectations.

use super::{Expectation, Problem, Scenario, Settings};
use paxos_engine::node::{NodeId, Protocol, Quorums, Slot, Value};
use paxos_engine::search::ThreadSafe;
use paxos_engine::sim::Simulation;
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::{self, Chosen, Ledger, World};
use paxos_protocols::log::KeyValue;
use paxos_protocols::multipaxos::MultiPaxos;
use paxos_protocols::raft::Raft;
use paxos_protocols::script::ScriptNode;
use paxos_protocols::synod::Synod;
use paxos_protocols::with_protocol;
use paxos_protocols::zab::Zab;
use paxos_session::scenario as open;
use paxos_session::scenario::protocol::zab::ScenarioService;

/// A protocol that scenarios can configure and make assertions about.
pub trait ScenarioProtocol: Protocol<Request = Value> + 'static {
    const NAME: ProtocolName;

    /// Builds the node configuration from a scenario's settings.
    fn config(settings: &Settings) -> Self::Config;

    /// Returns the values chosen in `slot`. Paxos requires a quorum of votes; under Zab, delivery by any server counts.
    fn chosen_in(slot: Slot, ledger: &Ledger, quorums: Quorums) -> Vec<Chosen> {
        world::chosen_in(slot, ledger, quorums)
    }

    /// Returns an expectation that holds in `world` and names its first chosen value, if any.
    fn end_of(world: &World<Self>) -> Expectation {
        let ledger = world.ledger();
        let quorums = Self::quorums(world.config());
        let chosen = (0..ledger.end()).flat_map(|slot| Self::chosen_in(slot, ledger, quorums));
        about_world(&open::protocol::first_entry(chosen), world)
    }

    /// Whether the expectation holds in `world`.
    ///
    /// Chosen values come from the [`Ledger`], the record of all votes ever cast. A node's promises and votes come from
    /// its disk.
    ///
    /// Returns false for `told`, which needs the run's history. Also returns false for expectations that belong to
    /// other protocols; the parser rejects those.
    fn holds(expectation: &Expectation, world: &World<Self>) -> bool;

    /// Like [`ScenarioProtocol::holds`], and also judges the expectations that need a clock. `tick` is the time now.
    fn holds_at(expectation: &Expectation, state: &Simulation<Self>, _tick: u64) -> bool {
        Self::holds(expectation, state.world())
    }

    /// For a server, returns the number of applied entries. For a client, returns the number of answered requests.
    fn progress(_node: NodeId, _world: &World<Self>) -> Option<u64> {
        None
    }

    /// Checks the text of `propose` while a scenario is parsed.
    fn validate_request(_request: &Value) -> Result<(), Problem> {
        Ok(())
    }

    /// Checks the path of `expect … exists` while a scenario is parsed.
    fn validate_path(_path: &Value) -> Result<(), Problem> {
        Ok(())
    }
}

fn about_world<P: ScenarioProtocol>(expectation: &open::Expectation, world: &World<P>) -> Expectation {
    Expectation::from_open(expectation, &Settings::defaults_of(P::NAME, world.node_count()))
}

/// Implements every item by calling the trait of the open tree.
macro_rules! forward {
    () => {
        const NAME: ProtocolName = <Self as open::ScenarioProtocol>::NAME;

        fn config(settings: &Settings) -> Self::Config {
            <Self as open::ScenarioProtocol>::config(settings)
        }

        fn chosen_in(slot: Slot, ledger: &Ledger, quorums: Quorums) -> Vec<Chosen> {
            <Self as open::ScenarioProtocol>::chosen_in(slot, ledger, quorums)
        }

        fn end_of(world: &World<Self>) -> Expectation {
            about_world(&open::ScenarioProtocol::end_of(world), world)
        }

        fn holds(expectation: &Expectation, world: &World<Self>) -> bool {
            open::ScenarioProtocol::holds(&expectation.to_open(), world)
        }

        fn holds_at(expectation: &Expectation, state: &Simulation<Self>, tick: u64) -> bool {
            open::ScenarioProtocol::holds_at(&expectation.to_open(), state, tick)
        }

        fn progress(node: NodeId, world: &World<Self>) -> Option<u64> {
            open::ScenarioProtocol::progress(node, world)
        }

        fn validate_request(request: &Value) -> Result<(), Problem> {
            <Self as open::ScenarioProtocol>::validate_request(request)
        }

        fn validate_path(path: &Value) -> Result<(), Problem> {
            <Self as open::ScenarioProtocol>::validate_path(path)
        }
    };
}

impl ScenarioProtocol for Synod {
    forward!();
}

impl ScenarioProtocol for MultiPaxos<KeyValue> {
    forward!();
}

impl ScenarioProtocol for Raft {
    forward!();
}

impl<S: ScenarioService> ScenarioProtocol for Zab<S> {
    forward!();
}

impl ScenarioProtocol for ScriptNode {
    forward!();
}

/// An operation that is generic over the protocol.
pub trait ProtocolVisitor {
    type Output;

    fn visit<P: ScenarioProtocol + ThreadSafe>(self, scenario: &Scenario) -> Self::Output;
}

impl Scenario {
    /// Calls the visitor with the type of this scenario's protocol.
    pub fn visit_protocol<V: ProtocolVisitor>(&self, visitor: V) -> V::Output {
        with_protocol!(self.settings.protocol, P => visitor.visit::<P>(self))
    }
}
