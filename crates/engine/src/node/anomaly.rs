//! The replies that show that a store is not linearizable.

use super::{NodeId, Value};

/// A request with the reply that its client accepted.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct AnsweredRequest {
    pub client: NodeId,
    /// The request's number among those of its client.
    pub number: u32,
    /// The server that replied.
    pub server: NodeId,
    /// `None` for a read, and `Some(None)` for a removal.
    pub wrote: Option<Option<Value>>,
    /// The value that the request read or overwrote.
    pub found: Option<Value>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Anomaly {
    pub key: Value,
    /// The reply that left no order.
    pub last: AnsweredRequest,
    /// The first reply that, with those before it, contradicts `last`. `None` if no other request wrote that value.
    pub witness: Option<AnsweredRequest>,
    /// Whether the witness had its reply before `last` was sent.
    pub is_witness_earlier: bool,
}
