//! The messages in flight between nodes.

use super::Streams;
use crate::node::{Canonical, ChunkedMap, NodeId, Renamed};

/// A message with its sender and receiver.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub struct Envelope<M> {
    pub from: NodeId,
    pub to: NodeId,
    pub message: M,
}

/// The network model for datagrams.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Canonical, Renamed)]
pub enum NetworkKind {
    /// Used in simulation. The network counts copies, and delivering or dropping a message removes one copy.
    Bag,
    /// Used in model checking. A sent message stays deliverable forever, which covers all loss, duplication and delay.
    Set,
}

/// The datagrams in flight, sorted by sender, receiver and content, and the connections. The [`NetworkKind`] does not
/// affect connections.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Canonical, Renamed)]
#[canonical(bound(M: Canonical + Clone))]
#[renamed(bound(M: Renamed + Clone))]
pub struct Network<M: Ord> {
    kind: NetworkKind,
    copies: ChunkedMap<Envelope<M>, u32>,
    #[canonical(skip_if = Streams::is_empty)]
    pub(super) streams: Streams<M>,
}

impl<M: Ord + Clone> Network<M> {
    pub fn new(kind: NetworkKind) -> Self {
        Self { kind, copies: ChunkedMap::default(), streams: Streams::default() }
    }

    pub fn kind(&self) -> NetworkKind {
        self.kind
    }

    pub fn streams(&self) -> &Streams<M> {
        &self.streams
    }

    /// Whether at least one copy of this datagram is in flight.
    pub fn contains(&self, envelope: &Envelope<M>) -> bool {
        self.copies.contains_key(envelope)
    }

    /// Returns the distinct datagrams in flight, in order.
    pub fn distinct(&self) -> impl Iterator<Item = &Envelope<M>> {
        self.copies.keys()
    }

    pub(super) fn insert(&mut self, envelope: &Envelope<M>) {
        match (self.kind, self.copies.get_mut(envelope)) {
            (NetworkKind::Bag, Some(count)) => *count += 1,
            (NetworkKind::Set, Some(_)) => {}
            (_, None) => {
                self.copies.insert(envelope.clone(), 1);
            }
        }
    }

    /// Removes one copy.
    pub(super) fn remove(&mut self, envelope: &Envelope<M>) {
        match self.copies.get_mut(envelope) {
            Some(count) if *count > 1 => *count -= 1,
            _ => {
                self.copies.remove(envelope);
            }
        }
    }

    /// Removes a delivered message from a bag. A set keeps the message.
    pub(super) fn deliver(&mut self, envelope: &Envelope<M>) {
        if self.kind == NetworkKind::Bag {
            self.remove(envelope);
        }
    }
}
