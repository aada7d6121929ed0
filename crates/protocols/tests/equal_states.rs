//! Checks that `EqualStates` detects a nondeterministic state machine.

use paxos_engine::node::{Canonical, NodeId, Value};
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::{Action, Envelope, NetworkKind, Property, Step, Violation, World};
use paxos_protocols::log::{ClientProtocol, KeyValue, StateMachine};
use paxos_protocols::multipaxos::{Config, Message, MultiPaxos, Timer};
use std::cell::Cell;

thread_local! {
    static DONE: Cell<u64> = const { Cell::new(0) };
}

/// A state machine that reaches a different state on every call.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical)]
struct Nondeterministic(u64);

impl StateMachine for Nondeterministic {
    fn size(&self) -> u64 {
        1
    }

    fn apply(&mut self, _operation: &Value) -> Option<Value> {
        self.0 = DONE.replace(DONE.get() + 1);
        None
    }
}

fn next<S: StateMachine>(world: &World<MultiPaxos<S>>) -> Option<Envelope<Message<S>>> {
    world.network().distinct().next().cloned()
}

/// Runs three servers, led by n1, until all have executed one client command.
fn played<S: StateMachine>() -> World<MultiPaxos<S>> {
    let mut world = World::<MultiPaxos<S>>::new(Config::majorities(3, 1), NetworkKind::Bag);
    let client = NodeId::client(1).expect("a client");
    let ask = Action::Request(client, Value::new("x=1").expect("a value"));
    for action in [Action::Fire(NodeId::FIRST, Timer::Election), ask, Action::Fire(NodeId::FIRST, Timer::Heartbeat)] {
        world.apply(&Step { action, crash_after: None }).expect("the step is enabled");
        while let Some(envelope) = next(&world) {
            world
                .apply(&Step { action: Action::Deliver(envelope), crash_after: None })
                .expect("the message is in flight");
        }
    }
    let done = |server| world.host(server)?.running.as_ref()?.node.done().map(|(count, _)| count);
    assert!(NodeId::all(3).all(|server| done(server) == Some(1)), "all have executed one command");
    world
}

/// Returns the violated properties with their evidence.
fn broken<S: StateMachine>(world: &World<MultiPaxos<S>>) -> Vec<(Property, Violation)> {
    let quorums = world.config().quorums;
    let judged = |property: &Property| Some((*property, property.check(world.ledger(), quorums, 3)?));
    Property::of(ProtocolName::MultiPaxos).iter().filter_map(judged).collect()
}

#[test]
fn equal_logs_produce_equal_states() {
    assert_eq!(broken(&played::<KeyValue>()), []);
}

/// Only `EqualStates` fails. The other properties hold, because every server executes the same command.
#[test]
fn a_nondeterministic_state_machine_is_detected() {
    let servers = [1, 2].map(|number| NodeId::new(number).expect("a server"));
    assert_eq!(
        broken(&played::<Nondeterministic>()),
        [(Property::EqualStates, Violation::TwoStates { place: 0, servers })]
    );
}
