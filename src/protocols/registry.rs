//! The supported protocols.

use crate::engine::node::{MAX_VALUE_CHARS, Variant};

#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ProtocolName {
    /// Single-decree Paxos: one value is chosen, once.
    #[default]
    Synod,
    /// Multi-Paxos: a leader replicates a log of commands.
    MultiPaxos,
    /// Zab, ZooKeeper's atomic broadcast: a primary replicates a log of transactions.
    Zab,
    /// The ZooKeeper service on top of Zab.
    ZooKeeper,
}

impl ProtocolName {
    pub const ALL: [ProtocolName; 4] =
        [ProtocolName::Synod, ProtocolName::MultiPaxos, ProtocolName::Zab, ProtocolName::ZooKeeper];

    /// Returns the keyword used in scenarios.
    pub fn word(self) -> &'static str {
        match self {
            ProtocolName::Synod => "synod",
            ProtocolName::MultiPaxos => "multipaxos",
            ProtocolName::Zab => "zab",
            ProtocolName::ZooKeeper => "zookeeper",
        }
    }

    /// Parses a scenario keyword.
    pub fn from_word(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|name| name.word() == word)
    }

    /// Whether the protocol replicates a log of client commands.
    pub fn keeps_log(self) -> bool {
        match self {
            ProtocolName::Synod => false,
            ProtocolName::MultiPaxos | ProtocolName::Zab | ProtocolName::ZooKeeper => true,
        }
    }

    /// Returns the maximum length of a request in characters. Requests must fit on a drawn message, except for
    /// ZooKeeper commands, which carry data.
    pub fn longest_value(self) -> usize {
        match self {
            ProtocolName::Synod | ProtocolName::MultiPaxos | ProtocolName::Zab => MAX_VALUE_CHARS,
            ProtocolName::ZooKeeper => 400,
        }
    }

    /// Whether clients use the key-value store. A request means the same in all such protocols.
    pub fn keeps_store(self) -> bool {
        match self {
            ProtocolName::Synod | ProtocolName::ZooKeeper => false,
            ProtocolName::MultiPaxos | ProtocolName::Zab => true,
        }
    }

    /// Whether the protocol uses primaries, epochs and connections, rather than ballots and votes.
    pub fn broadcasts(self) -> bool {
        match self {
            ProtocolName::Synod | ProtocolName::MultiPaxos => false,
            ProtocolName::Zab | ProtocolName::ZooKeeper => true,
        }
    }

    /// Whether the protocol implements this mistake.
    pub fn makes(self, variant: Variant) -> bool {
        match self {
            ProtocolName::Synod => Variant::SYNOD.contains(&variant),
            ProtocolName::Zab => Variant::ZAB.contains(&variant),
            ProtocolName::ZooKeeper => Variant::ZOOKEEPER.contains(&variant),
            ProtocolName::MultiPaxos => Variant::MULTIPAXOS.contains(&variant),
        }
    }
}
