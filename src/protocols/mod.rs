//! The protocols, one folder each, and the registry that lists them. [`log`] holds what the replicated logs share.
//!
//! The [guide](crate#a-protocol) describes the files of a protocol's folder.

pub mod log;
mod lookup;
pub mod multipaxos;
pub(crate) mod observer;
pub mod raft;
pub mod script;
pub(crate) mod spec;
pub mod synod;
pub mod zab;
pub mod zookeeper;

pub use spec::BudgetUnit;

macro_rules! registry {
    ($($(#[$about:meta])* $variant:ident in $folder:ident,)*) => {
        #[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum ProtocolName { $($(#[$about])* $variant,)* }

        impl ProtocolName {
            pub const ALL: [Self; [$(stringify!($variant)),*].len()] = [$(Self::$variant),*];

            /// Returns the keyword used in scenarios.
            pub const fn word(self) -> &'static str {
                match self { $(Self::$variant => stringify!($folder),)* }
            }

            pub(crate) const fn spec(self) -> &'static spec::Spec {
                match self { $(Self::$variant => &$folder::spec::SPEC,)* }
            }
        }

        /// Evaluates an expression with the node type of a protocol: `with_protocol!(name, P => P::config(settings))`.
        macro_rules! with_protocol {
            ($name:expr, $protocol:ident => $body:expr) => {
                match $name {
                    $($crate::protocols::ProtocolName::$variant => {
                        type $protocol = $crate::protocols::$folder::spec::Node;
                        $body
                    })*
                }
            };
        }
        pub(crate) use with_protocol;

        pub(crate) mod part {
            $crate::part::gates!($($folder,)*);
        }

        /// Like `with_protocol!`, but only for the protocol of an open run. The page downloads the code behind the
        /// expression together with that protocol.
        macro_rules! with_running {
            ($name:expr, $protocol:ident => $body:expr) => {
                match $name {
                    $($crate::protocols::ProtocolName::$variant => {
                        type $protocol = $crate::protocols::$folder::spec::Node;
                        $crate::protocols::part::$folder(|| $body)
                    })*
                }
            };
        }
        pub(crate) use with_running;
    };
}

// Users see the protocols in this order.
registry! {
    /// Single-decree Paxos: one value is chosen, once.
    #[default]
    Synod in synod,
    /// A leader replicates a log of commands.
    MultiPaxos in multipaxos,
    /// ZooKeeper's atomic broadcast: a primary replicates a log of transactions.
    Zab in zab,
    /// The ZooKeeper service on top of Zab.
    ZooKeeper in zookeeper,
    /// A leader with an up-to-date log replicates that log.
    Raft in raft,
    /// Every node runs the JavaScript of the scenario.
    Script in script,
}

/// A protocol's explanation of a node's action.
#[derive(Clone, PartialEq, Debug)]
pub enum ReasonView {
    Synod(synod::Reason),
    MultiPaxos(multipaxos::Reason),
    /// A reason from Zab, or from ZooKeeper, which runs on Zab.
    Zab(zab::Reason),
    Raft(raft::Reason),
    Script(script::Reason),
}
