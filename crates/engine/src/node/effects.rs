//! The effects that a node asks its driver to perform.

use super::{NodeId, Protocol, Slot, Value};

/// One operation that the driver performs for a node. [`Protocol`] implementations have no other output.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Effect<P: Protocol> {
    /// Write to the disk.
    Persist(P::Write),
    /// Send a message. A node handles a message to itself immediately.
    Send { to: NodeId, message: P::Message },
    /// Close the connection to a peer. Outgoing messages still arrive; incoming messages are lost.
    Close { peer: NodeId },
    /// Arm a timer, or restart it if it is already armed.
    SetTimer {
        timer: P::Timer,
        /// The attempt number, starting at 1. Later attempts may wait longer.
        attempt: u32,
    },
    /// Disarm a timer.
    CancelTimer(P::Timer),
    /// Report that the node has learned the chosen value of a slot.
    Decide { slot: Slot, value: Value },
    /// Report the reason for the node's behaviour.
    Explain(P::Reason),
}

/// The effects of one input, in execution order.
#[derive(Clone, Debug)]
pub struct Effects<P: Protocol>(Vec<Effect<P>>);

impl<P: Protocol> Default for Effects<P> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<P: Protocol> Effects<P> {
    /// Writes to the disk.
    pub fn persist(&mut self, write: P::Write) {
        self.0.push(Effect::Persist(write));
    }

    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.0.push(Effect::Send { to, message });
    }

    /// Sends to the sender itself, then to all other nodes in order. The sender comes first because handling its own
    /// message may write to the disk, and that write must finish before any other node sees the message.
    pub fn broadcast(&mut self, sender: NodeId, node_count: u8, message: &P::Message) {
        self.send(sender, message.clone());
        self.send_to_others(sender, node_count, message);
    }

    /// Sends to every node but the sender, in order.
    pub fn send_to_others(&mut self, sender: NodeId, node_count: u8, message: &P::Message) {
        for to in NodeId::all(node_count).filter(|to| *to != sender) {
            self.send(to, message.clone());
        }
    }

    /// Closes the connection with another node.
    pub fn close(&mut self, peer: NodeId) {
        self.0.push(Effect::Close { peer });
    }

    /// Arms a timer.
    pub fn set_timer(&mut self, timer: P::Timer, attempt: u32) {
        self.0.push(Effect::SetTimer { timer, attempt });
    }

    /// Disarms a timer.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.0.push(Effect::CancelTimer(timer));
    }

    /// Reports that the node has learned the chosen value of a slot.
    pub fn decide(&mut self, slot: Slot, value: Value) {
        self.0.push(Effect::Decide { slot, value });
    }

    /// Reports the reason for the node's behaviour.
    pub fn explain(&mut self, reason: P::Reason) {
        self.0.push(Effect::Explain(reason));
    }

    pub fn into_vec(self) -> Vec<Effect<P>> {
        self.0
    }
}
