//! Finds the crash point between a node's disk writes and its answer.

use crate::engine::node::{Effect, Input, Protocol, Value};
use crate::engine::sim::Simulation;
use crate::session::Session;

impl Session {
    /// Returns the `crash_after` with which the receiver of this message in flight crashes just before its first send.
    pub(crate) fn writes_before_answer(&self, message: u32) -> Option<u16> {
        self.cursor.state.writes_before_answer(message)
    }
}

/// Delivers the message to a copy of its receiver, and counts the disk writes before the first send.
pub(super) fn writes_before_answer<P: Protocol<Request = Value>>(state: &Simulation<P>, message: u32) -> Option<u16> {
    let envelope = &state.flights().get(&message)?.envelope;
    let input = Input::Deliver { from: envelope.from, message: envelope.message.clone() };
    let outcome = state.world().host(envelope.to)?.clone().handle(envelope.to, state.world().config(), input, None);
    let lasting = outcome.performed.iter().filter(|performed| performed.lasts());
    lasting.take_while(|performed| matches!(performed.effect, Effect::Persist(_))).count().try_into().ok()
}
