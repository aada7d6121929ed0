//! Dispatches from a protocol's name to its type.

/// Evaluates an expression with a type alias for the named protocol: `with_protocol!(settings.protocol, P =>
/// run_of::<P>(terms))`.
macro_rules! with_protocol {
    ($name:expr, $protocol:ident => $body:expr) => {
        match $name {
            $crate::protocol::ProtocolName::Synod => {
                type $protocol = $crate::protocol::synod::Synod;
                $body
            }
            $crate::protocol::ProtocolName::MultiPaxos => {
                type $protocol = $crate::protocol::multipaxos::MultiPaxos<$crate::protocol::clients::KeyValue>;
                $body
            }
            $crate::protocol::ProtocolName::Zab => {
                type $protocol = $crate::protocol::zab::Zab<$crate::protocol::clients::KeyValue>;
                $body
            }
            $crate::protocol::ProtocolName::ZooKeeper => {
                type $protocol = $crate::protocol::zookeeper::ZooKeeper;
                $body
            }
        }
    };
}

pub(crate) use with_protocol;
