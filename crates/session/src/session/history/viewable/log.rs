//! Builds the views of the key-value store and its clients.

use crate::session::ClientView;
use paxos_engine::node::Value;
use paxos_protocols::log::{Applied, KeyValue, LogClient};

/// Returns the key-value pairs of the state machine.
pub(crate) fn store(applied: &Applied<KeyValue>) -> Vec<(Value, Value)> {
    applied.machine().iter().map(|(key, value)| (key.clone(), value.clone())).collect()
}

/// Builds a client's view. `asked` is its request count, and `client` is `None` while it is down.
pub(crate) fn client(asked: u32, client: Option<&LogClient>) -> ClientView {
    let waits_for = client.and_then(LogClient::waits_for);
    ClientView {
        asked,
        waits_for: waits_for.map(|command| (command.sequence, command.operation.clone())),
        server: client.map(LogClient::server),
        asks_again: client.is_some_and(LogClient::asks_again),
        program: None,
    }
}
