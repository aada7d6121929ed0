//! Connects each protocol to its [`Part`] of the page.

use crate::part::{self, Part};
use paxos_engine::specs::ProtocolName;
use paxos_protocols::log::KeyValue;
use paxos_protocols::{multipaxos, raft, script, synod, with_protocol, zab, zookeeper};

/// A node type, whose code is a part of its own.
pub trait Gated {
    const PART: Part;

    fn enter<R>(enter: impl FnOnce() -> R) -> R;
}

macro_rules! gated {
    ($($node:ty: $part:ident, $gate:ident;)*) => {$(
        impl Gated for $node {
            const PART: Part = Part::$part;

            #[inline(always)]
            fn enter<R>(enter: impl FnOnce() -> R) -> R {
                part::protocol::$gate(enter)
            }
        }
    )*};
}

gated! {
    synod::Synod: Synod, synod;
    multipaxos::MultiPaxos<KeyValue>: MultiPaxos, multipaxos;
    zab::Zab<KeyValue>: Zab, zab;
    zookeeper::ZooKeeper: ZooKeeper, zookeeper;
    raft::Raft: Raft, raft;
    script::ScriptNode: Script, script;
}

impl From<ProtocolName> for Part {
    fn from(protocol: ProtocolName) -> Self {
        with_protocol!(protocol, P => P::PART)
    }
}

/// Like `with_protocol!`, but only for the protocol of an open run. The page downloads the code behind the expression
/// together with that protocol.
#[macro_export]
macro_rules! with_running {
    ($name:expr, $protocol:ident => $body:expr) => {
        ::paxos_protocols::with_protocol!($name, $protocol => <$protocol as $crate::running::Gated>::enter(|| $body))
    };
}
