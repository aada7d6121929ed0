//! Lets other crates run generic code with a protocol that is known only at run time.

use super::{Scenario, ScenarioProtocol};
use paxos_engine::search::ThreadSafe;
use paxos_protocols::with_protocol;

/// An operation that is generic over the protocol.
pub trait ProtocolVisitor {
    type Output;

    fn visit<P: ScenarioProtocol + ThreadSafe>(self, scenario: &Scenario) -> Self::Output;
}

impl Scenario {
    /// Calls the visitor with the type of this scenario's protocol.
    pub fn visit_protocol<V: ProtocolVisitor>(&self, visitor: V) -> V::Output {
        with_protocol!(self.settings.protocol, P => visitor.visit::<P>(self))
    }
}
