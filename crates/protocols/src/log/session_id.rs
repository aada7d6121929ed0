//! The ids of client sessions.

use paxos_engine::node::{Canonical, NodeId, Renamed};
use std::fmt;

/// A session id. The top byte is the issuing server, as in ZooKeeper. Bits 32 to 39 are the client, and the
/// low 32 bits are the sequence number of its connect request.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub struct SessionId(pub u64);

impl SessionId {
    pub fn new(server: NodeId, client: NodeId, number: u32) -> Self {
        Self(u64::from(server.number()) << 56 | u64::from(client.number()) << 32 | u64::from(number))
    }

    pub fn client(self) -> Option<NodeId> {
        NodeId::client((self.0 >> 32) as u8)
    }

    /// Returns the sequence number of the request that opened the session.
    pub fn number(self) -> u32 {
        self.0 as u32
    }
}

impl fmt::Display for SessionId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:#x}", self.0)
    }
}
