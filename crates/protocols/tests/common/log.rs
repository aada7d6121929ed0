//! Helpers for tests of replicated logs.

use paxos_engine::node::{Effect, NodeId, Value};
use paxos_engine::world::Performed;
use paxos_protocols::multipaxos::{KeyValue, Message, MultiPaxos};

pub type Node = MultiPaxos<KeyValue>;

pub fn node(number: u8) -> NodeId {
    NodeId::new(number).expect("a node")
}

pub fn client(number: u8) -> NodeId {
    NodeId::client(number).expect("a client")
}

pub fn value(text: &str) -> Value {
    Value::new(text).expect("a value")
}

/// Returns a tag such as ` #c1.2` (client and sequence number) for each reply among these effects. A command's chosen
/// value ends with the same tag.
pub fn acknowledged(performed: &[Performed<Node>]) -> impl Iterator<Item = String> {
    performed.iter().filter_map(|performed| match &performed.effect {
        Effect::Send { to, message: Message::Reply { sequence, .. } } => Some(format!(" #{to}.{sequence}")),
        _ => None,
    })
}
