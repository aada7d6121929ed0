//! Connections in a packed state. Each direction is an interned queue of message ids.

use super::local::Tables;
use super::row::Change;
use super::{Cluster, Row, mix};
use crate::protocol::{NodeId, Protocol};
use crate::world::{Envelope, Item, Streams, Way, break_both, can_break, close, crash, send};

/// An operation of a node on one of its connections.
#[derive(Clone, Copy, Debug)]
pub(super) enum Doing {
    /// Sends a message. The fields are the receiver's index and the message id.
    Send(u8, u32),
    /// Closes the connection to the node with this index.
    Close(u8),
}

/// Returns a queue's contribution to the state hash, which is 0 for an unused queue.
fn hash_of<P: Protocol>(tables: &Tables<P>, index: usize, way: u32) -> u64 {
    if tables.ways.thing(way).is_blank() { 0 } else { mix(tables.ways.hash(way) ^ mix(index as u64 + 1)) }
}

impl<P: Protocol> Tables<P> {
    /// Returns the head of a queue: a message id, `Some(None)` for a close notification, or `None` if the queue is
    /// empty.
    pub fn head(&self, way: u32) -> Option<Option<u32>> {
        self.ways.thing(way).head().map(|item| match item {
            Item::Message(message) => Some(*message),
            Item::Closed => None,
        })
    }

    /// Whether breaking the connection with these two queues would change anything.
    pub fn can_break(&self, one: u32, other: u32) -> bool {
        can_break(self.ways.thing(one), self.ways.thing(other))
    }

    fn put(&mut self, change: &mut Change, (from, to): (u8, u8), way: Way<u32>) {
        let index = change.way_at(from, to);
        let (before, after) = (change.way(index), self.ways.number(way));
        if before != after {
            change.set_way(index, after, hash_of(self, index, before), hash_of(self, index, after));
        }
    }

    /// Delivers the head of a queue.
    pub fn arrive(&mut self, change: &mut Change, from: u8, to: u8) {
        let mut way = self.ways.thing(change.way(change.way_at(from, to))).clone();
        way.arrive();
        self.put(change, (from, to), way);
    }

    /// Calls `act` with the outgoing and incoming queues of `one`'s connection to `other`.
    fn with_both(&mut self, change: &mut Change, one: u8, other: u8, act: impl FnOnce(&mut Way<u32>, &mut Way<u32>)) {
        let mut out = self.ways.thing(change.way(change.way_at(one, other))).clone();
        let mut back = self.ways.thing(change.way(change.way_at(other, one))).clone();
        act(&mut out, &mut back);
        self.put(change, (one, other), out);
        self.put(change, (other, one), back);
    }

    /// Applies a node's connection operations in order.
    pub fn do_all(&mut self, change: &mut Change, node: u8, operations: &[Doing]) {
        for operation in operations {
            match *operation {
                Doing::Send(to, message) => {
                    self.with_both(change, node, to, |out, back| {
                        send(out, back, message);
                    });
                }
                Doing::Close(peer) => self.with_both(change, node, peer, close),
            }
        }
    }

    /// Closes all connections of a crashed node.
    pub fn hang_up(&mut self, change: &mut Change, node: u8, nodes: u8) {
        for peer in (0..nodes).filter(|peer| *peer != node) {
            self.with_both(change, node, peer, crash);
        }
    }

    /// Breaks the connection between two nodes.
    pub fn break_between(&mut self, change: &mut Change, one: u8, other: u8) {
        self.with_both(change, one, other, break_both);
    }

    /// Unpacks the connections of a state.
    pub fn streams(&self, row: &Row, nodes: usize) -> Streams<P::Message> {
        let mut streams = Streams::default();
        let id = |index: usize| NodeId::at_place(u8::try_from(index).ok()?, self.node_count);
        let ids: Vec<NodeId> = (0..nodes).filter_map(id).collect();
        for (index, way) in row.ways().iter().enumerate() {
            let (from, to) = (ids[index / nodes], ids[index % nodes]);
            let way = self.ways.thing(*way).map(|message| self.messages.thing(*message).message.clone());
            streams.put(from, to, way);
        }
        streams
    }
}

impl<P: Protocol> Cluster<P> {
    /// Adds the initial connections and the budget of breaks to the initial state.
    pub(super) fn connected(&mut self, row: Row) -> Row {
        if !P::STREAMS {
            return row;
        }
        let count = self.node_count();
        let blank = self.tables.ways.number(Way::default());
        let mut change = row.change(count);
        change.connect(vec![blank; count * count], self.allowance.breaks);
        let start: Vec<_> =
            self.start.network().streams().iter().map(|(from, to, way)| (from, to, way.clone())).collect();
        for (from, to, way) in start {
            let way = way.map(|message| self.tables.message(Envelope { from, to, message: message.clone() }));
            self.tables.put(&mut change, (self.tables.place_of(from), self.tables.place_of(to)), way);
        }
        change.row()
    }
}
