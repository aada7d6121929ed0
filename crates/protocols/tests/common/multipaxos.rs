//! A manually driven Multi-Paxos cluster.

use super::log::{Node, client, node, value};
use paxos_engine::node::{Kind, NodeId, Protocol};
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::{Action, Envelope, NetworkKind, Property, Step, StepOutcome, Violation, World};
use paxos_protocols::multipaxos::MultiPaxosRole;
use paxos_protocols::multipaxos::{Config, KeyValue, Message, Server, Timer};

/// Returns the first violated property.
pub fn broken(world: &Cluster) -> Option<(Property, Violation)> {
    let (config, ledger) = (world.config(), world.ledger());
    let breach = |property: Property| Some((property, property.check(ledger, config.quorums, config.servers)?));
    Property::of(ProtocolName::MultiPaxos).iter().copied().find_map(breach)
}

pub type Cluster = World<Node>;

#[derive(Clone)]
pub struct MultiPaxosHarness {
    pub world: Cluster,
    /// Whether every property is checked after every step.
    pub checks_properties: bool,
}

impl MultiPaxosHarness {
    pub fn new(config: Config) -> Self {
        Self { world: World::new(config, NetworkKind::Bag), checks_properties: true }
    }

    /// Creates a cluster that does not check properties. Its network is a set, so a message can arrive repeatedly.
    pub fn unchecked(config: Config) -> Self {
        Self { world: World::new(config, NetworkKind::Set), checks_properties: false }
    }

    #[track_caller]
    pub fn take(&mut self, action: Action<Node>) -> StepOutcome<Node> {
        let step = Step { action, crash_after: None };
        let outcome = self.world.apply(&step);
        if self.checks_properties {
            self.check();
        }
        outcome.unwrap_or_else(|error| panic!("{error:?}: {step:?}"))
    }

    #[track_caller]
    pub fn check(&self) {
        assert_eq!(broken(&self.world), None);
    }

    pub fn server(&self, number: u8) -> &Server<KeyValue> {
        let place = self.world.host(node(number)).and_then(|place| place.running.as_ref());
        place.and_then(|running| running.node.server()).expect("a running server")
    }

    pub fn fire(&mut self, number: u8, timer: Timer) {
        let of = if timer == Timer::Retry { client(number) } else { node(number) };
        self.take(Action::Fire(of, timer));
    }

    /// Submits a request at client `number`.
    pub fn ask(&mut self, number: u8, operation: &str) {
        self.take(Action::Request(client(number), value(operation)));
    }

    pub fn crash(&mut self, number: u8) {
        self.take(Action::Crash(node(number)));
    }

    pub fn restart(&mut self, number: u8) {
        self.take(Action::Restart(node(number)));
    }

    /// Delivers a message of this kind between two servers, picking the highest ballot. Properties are not checked.
    #[track_caller]
    pub fn deliver(&mut self, from: u8, to: u8, kind: Kind) {
        self.deliver_from(node(from), to, kind);
    }

    #[track_caller]
    pub fn deliver_from(&mut self, from: NodeId, to: u8, kind: Kind) {
        let is_match = |envelope: &&Envelope<Message<KeyValue>>| {
            (envelope.from, envelope.to) == (from, node(to))
                && Node::label(from, envelope.to, &envelope.message).kind == kind
        };
        let envelope = self.world.network().distinct().filter(is_match).last().cloned();
        let envelope = envelope.unwrap_or_else(|| panic!("no {} from {from} to n{to}", kind.word()));
        let step = Step { action: Action::Deliver(envelope), crash_after: None };
        assert!(self.world.apply(&step).is_ok());
    }

    /// Returns the first in-flight message that matches `wanted`.
    pub fn find_in_flight(
        &self,
        wanted: impl Fn(&Envelope<Message<KeyValue>>) -> bool,
    ) -> Option<Envelope<Message<KeyValue>>> {
        self.world.network().distinct().find(|envelope| wanted(envelope)).cloned()
    }

    /// Delivers messages until none is left. Drops those that match `lost` or go to a crashed node.
    pub fn settle_without(&mut self, lost: impl Fn(&Envelope<Message<KeyValue>>) -> bool) {
        while let Some(envelope) = self.find_in_flight(|_| true) {
            let down = self.world.host(envelope.to).is_none_or(|place| place.running.is_none());
            let action = if down || lost(&envelope) { Action::Drop(envelope) } else { Action::Deliver(envelope) };
            self.take(action);
        }
    }

    pub fn settle(&mut self) {
        self.settle_without(|_| false);
    }

    /// Makes the server leader, using promises from only the listed servers.
    pub fn elect(&mut self, number: u8, others: &[u8]) {
        self.fire(number, Timer::Election);
        for other in others {
            self.deliver(number, *other, Kind::Prepare);
            self.deliver(*other, number, Kind::Promise);
        }
        others.iter().for_each(|other| self.deliver(number, *other, Kind::Heartbeat));
        assert!(matches!(self.server(number).role(), MultiPaxosRole::Leader(_)), "n{number} leads");
    }

    /// Makes the server leader and delivers all messages.
    pub fn lead(&mut self, number: u8) {
        self.fire(number, Timer::Election);
        self.settle();
        assert!(matches!(self.server(number).role(), MultiPaxosRole::Leader(_)), "n{number} leads");
    }

    /// Returns the entries that the server knows to be chosen, from the start of its log.
    pub fn log(&self, number: u8) -> Vec<String> {
        let server = self.server(number);
        let known = server.disk().votes_from(0).filter(|(slot, _)| *slot < server.commit());
        known.map(|(_, vote)| vote.entry.to_string()).collect()
    }

    pub fn stored_value(&self, number: u8, key: &str) -> Option<String> {
        self.server(number).applied().machine().get(&value(key)).map(ToString::to_string)
    }
}
