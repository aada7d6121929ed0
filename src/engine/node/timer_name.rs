//! Timer names, for protocols in which a node has several timers.

use super::NodeId;
use crate::protocols::ProtocolName;
use std::fmt;

/// The name of a timer in scenarios.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum TimerName {
    /// `election`: the server has not heard from a leader.
    Election,
    /// `heartbeat`: the next heartbeat is due.
    Heartbeat,
    /// `odd-lease`: an odd-numbered lease round expires. Two rounds may overlap.
    OddLease,
    /// `even-lease`: an even-numbered lease round expires.
    EvenLease,
    /// `grant`: a lease that the server granted expires.
    Grant,
    /// `notify`: the server resends its election vote.
    Notify,
    /// `finalize`: the server stops waiting for a better election vote.
    Finalize,
    /// `ping`: the next ping is due.
    Ping,
    /// `quorum`: the leader checks that it has a quorum.
    Quorum,
    /// `disk`: a disk write completes.
    Disk,
    /// `silence`: a client has not heard from its server for too long.
    Silence,
    /// `naming n3`: the oracle names this leader.
    Naming(NodeId),
    /// `session c1`: this client's session times out.
    Session(NodeId),
}

impl TimerName {
    /// The keyword of [`TimerName::Naming`].
    pub const NAMING: &'static str = "naming";
    /// The keyword of [`TimerName::Session`].
    pub const SESSION: &'static str = "session";

    /// Returns the protocol's timers whose names take no argument.
    fn without_argument(protocol: ProtocolName) -> &'static [TimerName] {
        use TimerName::{
            Disk, Election, EvenLease, Finalize, Grant, Heartbeat, Notify, OddLease, Ping, Quorum, Silence,
        };
        match protocol {
            ProtocolName::Synod => &[],
            ProtocolName::MultiPaxos => &[Election, Heartbeat, OddLease, EvenLease, Grant],
            ProtocolName::Zab => &[Notify, Finalize, Ping, Quorum, Disk],
            ProtocolName::ZooKeeper => &[Notify, Finalize, Ping, Quorum, Disk, Silence],
        }
    }

    fn word(self) -> &'static str {
        match self {
            TimerName::Election => "election",
            TimerName::Heartbeat => "heartbeat",
            TimerName::OddLease => "odd-lease",
            TimerName::EvenLease => "even-lease",
            TimerName::Grant => "grant",
            TimerName::Notify => "notify",
            TimerName::Finalize => "finalize",
            TimerName::Ping => "ping",
            TimerName::Quorum => "quorum",
            TimerName::Disk => "disk",
            TimerName::Silence => "silence",
            TimerName::Naming(_) => Self::NAMING,
            TimerName::Session(_) => Self::SESSION,
        }
    }

    /// Returns the protocol's timer keywords.
    pub fn words(protocol: ProtocolName) -> Vec<&'static str> {
        let naming = protocol.broadcasts().then_some(Self::NAMING);
        let session = (protocol == ProtocolName::ZooKeeper).then_some(Self::SESSION);
        Self::without_argument(protocol).iter().map(|name| name.word()).chain(naming).chain(session).collect()
    }

    /// Parses the name of a timer that takes no argument.
    pub fn from_word(protocol: ProtocolName, word: &str) -> Option<Self> {
        Self::without_argument(protocol).iter().copied().find(|name| name.word() == word)
    }
}

impl fmt::Display for TimerName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.word())?;
        match self {
            TimerName::Naming(node) | TimerName::Session(node) => write!(f, " {node}"),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timer_keywords_round_trip() {
        for (protocol, count) in [(ProtocolName::Synod, 0), (ProtocolName::MultiPaxos, 5), (ProtocolName::Zab, 6)] {
            let words = TimerName::words(protocol);
            assert_eq!(words.len(), count);
            for word in words.into_iter().filter(|word| *word != TimerName::NAMING) {
                let name = TimerName::from_word(protocol, word).map(|name| name.to_string());
                assert_eq!(name.as_deref(), Some(word));
            }
        }
        assert_eq!(TimerName::from_word(ProtocolName::MultiPaxos, "ping"), None);
        assert_eq!(TimerName::from_word(ProtocolName::Zab, TimerName::NAMING), None, "needs an argument");
        assert_eq!(TimerName::Naming(NodeId::FIRST).to_string(), "naming n1");
    }
}
