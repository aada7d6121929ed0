//! Evaluates the expectations that all replicated logs share.

use crate::scenario::{Expectation, ScenarioProtocol, SlotContent};
use paxos_engine::node::{Slot, Value};
use paxos_engine::world::World;
use paxos_protocols::log::{Applied, KeyValue, LogClient, LogEntry};

pub(crate) fn holds_of_log<P: ScenarioProtocol>(expectation: &Expectation, world: &World<P>) -> bool {
    let slots = || 0..world.ledger().end();
    match expectation {
        Expectation::Chosen(value) => slots().any(|slot| is_chosen(world, slot, Some(value))),
        Expectation::Applied(server, count) => !server.is_client() && P::progress(*server, world) == Some(*count),
        Expectation::Answered(client, count) => {
            client.is_client() && P::progress(*client, world) == Some((*count).into())
        }
        Expectation::NothingChosen => !slots().any(|slot| is_chosen(world, slot, None)),
        Expectation::Slot(slot, SlotContent::Nothing) => !is_chosen(world, *slot, None),
        Expectation::Slot(slot, SlotContent::NoOp) => chosen_entries(world, *slot).contains(&Some(LogEntry::NoOp)),
        Expectation::Slot(slot, SlotContent::Operation(value)) => is_chosen(world, *slot, Some(value)),
        Expectation::IsLeader(server) => !P::holds(&Expectation::Leads(*server, None), world),
        Expectation::Up(node, up) => world.running_node(*node).is_some() == *up,
        Expectation::Property(property, holds) => {
            let (quorums, acceptors) = (P::quorums(world.config()), world.acceptor_count());
            property.check(world.ledger(), quorums, acceptors).is_none() == *holds
        }
        _ => false,
    }
}

/// Whether the store matches `pair`. `x=1` means that key x holds 1, and `x=` means that key x is absent.
pub(crate) fn stores(applied: &Applied<KeyValue>, pair: &Value) -> bool {
    let Some((key, held)) = pair.as_str().split_once('=') else { return false };
    let (key, held) = (Value::new(key.trim()).ok(), held.trim());
    let found = key.and_then(|key| applied.machine().get(&key).cloned());
    found.as_ref().map_or("", Value::as_str) == held
}

pub(crate) fn answered(client: &LogClient, asked: u32) -> u32 {
    asked - u32::from(client.waits_for().is_some())
}

/// Returns the entries chosen in `slot`, with `None` for a value that is not a valid entry.
fn chosen_entries<P: ScenarioProtocol>(world: &World<P>, slot: Slot) -> Vec<Option<LogEntry>> {
    let all = P::chosen_in(slot, world.ledger(), P::quorums(world.config())).into_iter();
    all.map(|chosen| LogEntry::of_value(&chosen.vote.value)).collect()
}

/// Whether `operation` is chosen in `slot`. `None` matches any entry.
fn is_chosen<P: ScenarioProtocol>(world: &World<P>, slot: Slot, operation: Option<&Value>) -> bool {
    chosen_entries(world, slot).into_iter().any(|entry| match (entry, operation) {
        (Some(LogEntry::Command(command)), Some(operation)) => command.operation == *operation,
        (_, asked) => asked.is_none(),
    })
}
