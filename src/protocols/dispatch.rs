//! Dispatches from a protocol's name to its type.

/// Evaluates an expression with a type alias for the named protocol: `with_protocol!(settings.protocol, P =>
/// run_of::<P>(terms))`.
macro_rules! with_protocol {
    ($name:expr, $protocol:ident => $body:expr) => {
        match $name {
            $crate::protocols::ProtocolName::Synod => {
                type $protocol = $crate::protocols::synod::Synod;
                $body
            }
            $crate::protocols::ProtocolName::MultiPaxos => {
                type $protocol = $crate::protocols::multipaxos::MultiPaxos<$crate::protocols::log::KeyValue>;
                $body
            }
            $crate::protocols::ProtocolName::Zab => {
                type $protocol = $crate::protocols::zab::Zab<$crate::protocols::log::KeyValue>;
                $body
            }
            $crate::protocols::ProtocolName::ZooKeeper => {
                type $protocol = $crate::protocols::zookeeper::ZooKeeper;
                $body
            }
        }
    };
}

pub(crate) use with_protocol;
