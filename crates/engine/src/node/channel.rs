//! Delivery guarantees of messages.

/// The transport of a message. [`Network`](crate::world::Network) and
/// [`Streams`](crate::world::Streams) describe the guarantees in detail.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Channel {
    /// The message may be lost, delayed, duplicated or reordered.
    Datagram,
    /// The message uses the connection between the two nodes, which delivers in order and at most once. Losing a
    /// message also loses all later ones and breaks the connection, which both ends notice.
    Stream,
}
