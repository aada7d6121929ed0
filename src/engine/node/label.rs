//! The labels that identify messages in scenarios and on the page.

use super::{Ballot, Canonical, Projection, Slot};
use crate::protocols::ProtocolName;
use std::fmt;

/// The message kinds of all protocols.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Kind {
    /// Phase 1a: a proposer asks for promises.
    Prepare,
    /// Phase 1b: an acceptor promises, and reports its vote.
    Promise,
    /// An acceptor rejects a ballot and reports the higher ballot that it promised.
    Refuse,
    /// Phase 2a: a proposer asks for votes.
    Accept,
    /// Phase 2b: an acceptor's vote.
    Accepted,
    /// A learner announces the chosen value.
    Chosen,
    /// A leader announces that it is still leading.
    Heartbeat,
    /// A server requests chosen entries that it lacks.
    Fetch,
    /// A snapshot for a server that lags too far behind.
    Install,
    /// A client's command.
    Request,
    /// The reply to a client.
    Reply,
    /// Election: a vote.
    Notification,
    /// Discovery: a learner tells its leader which epoch it has accepted.
    FollowerInfo,
    /// Discovery: a leader announces its new epoch.
    LeaderInfo,
    /// Discovery: a learner accepts the new epoch.
    AckEpoch,
    /// Synchronization: the learner's missing transactions follow.
    Diff,
    /// Synchronization: the learner must truncate its log.
    Trunc,
    /// Synchronization: a snapshot for a learner that lags too far behind.
    Snap,
    /// Synchronization: the leader has sent the epoch's entire initial history.
    NewLeader,
    /// A learner confirms that it has persisted a proposal or the new history.
    Ack,
    /// End of synchronization: the leader is established.
    UpToDate,
    /// A transaction is proposed.
    Proposal,
    /// A quorum has acknowledged a transaction.
    Commit,
    /// A committed transaction for an observer.
    Inform,
    /// A keep-alive message.
    Ping,
    /// A server grants a round of a leader's lease.
    Granted,
    /// A client asks to open or resume a session.
    Connect,
    /// A server accepts a client, or reports that the session has expired.
    Connected,
    /// A watch has fired.
    Event,
    /// A server asks to catch up with the leader's proposals, or the leader confirms that it has.
    Sync,
    /// Checks that a session is still alive after its client moves to another server.
    Revalidate,
}

impl Kind {
    /// Whether nodes send this kind periodically, even when the cluster is idle.
    pub(crate) fn is_keep_alive(self) -> bool {
        matches!(self, Kind::Heartbeat | Kind::Granted | Kind::Ping)
    }

    /// The kinds of the Synod protocol, in the order in which a ballot uses them.
    pub const SYNOD: [Kind; 6] =
        [Kind::Prepare, Kind::Promise, Kind::Refuse, Kind::Accept, Kind::Accepted, Kind::Chosen];

    /// Every kind of Multi-Paxos.
    pub const MULTIPAXOS: [Kind; 11] = [
        Kind::Prepare,
        Kind::Promise,
        Kind::Refuse,
        Kind::Accept,
        Kind::Accepted,
        Kind::Heartbeat,
        Kind::Granted,
        Kind::Fetch,
        Kind::Install,
        Kind::Request,
        Kind::Reply,
    ];

    /// Every kind of Zab, phase by phase.
    pub const ZAB: [Kind; 16] = [
        Kind::Notification,
        Kind::FollowerInfo,
        Kind::LeaderInfo,
        Kind::AckEpoch,
        Kind::Diff,
        Kind::Trunc,
        Kind::Snap,
        Kind::NewLeader,
        Kind::Ack,
        Kind::UpToDate,
        Kind::Proposal,
        Kind::Commit,
        Kind::Inform,
        Kind::Ping,
        Kind::Request,
        Kind::Reply,
    ];

    /// The kinds of ZooKeeper: Zab's kinds, followed by those for client sessions.
    pub const ZOOKEEPER: [Kind; 21] = {
        let mut all = [Kind::Connect; 21];
        let mut index = 0;
        while index < Self::ZAB.len() {
            all[index] = Self::ZAB[index];
            index += 1;
        }
        [all[17], all[18], all[19], all[20]] = [Kind::Connected, Kind::Event, Kind::Sync, Kind::Revalidate];
        all
    };

    /// The kinds of a protocol.
    pub fn of(protocol: ProtocolName) -> &'static [Kind] {
        match protocol {
            ProtocolName::Synod => &Self::SYNOD,
            ProtocolName::MultiPaxos => &Self::MULTIPAXOS,
            ProtocolName::Zab => &Self::ZAB,
            ProtocolName::ZooKeeper => &Self::ZOOKEEPER,
        }
    }

    /// Returns the keyword used in scenarios.
    pub fn word(self) -> &'static str {
        match self {
            Kind::Prepare => "prepare",
            Kind::Promise => "promise",
            Kind::Refuse => "refuse",
            Kind::Accept => "accept",
            Kind::Accepted => "accepted",
            Kind::Chosen => "chosen",
            Kind::Heartbeat => "heartbeat",
            Kind::Fetch => "fetch",
            Kind::Install => "install",
            Kind::Request => "request",
            Kind::Reply => "reply",
            Kind::Notification => "notification",
            Kind::FollowerInfo => "followerinfo",
            Kind::LeaderInfo => "leaderinfo",
            Kind::AckEpoch => "ackepoch",
            Kind::Diff => "diff",
            Kind::Trunc => "trunc",
            Kind::Snap => "snap",
            Kind::NewLeader => "newleader",
            Kind::Ack => "ack",
            Kind::UpToDate => "uptodate",
            Kind::Proposal => "proposal",
            Kind::Commit => "commit",
            Kind::Inform => "inform",
            Kind::Ping => "ping",
            Kind::Granted => "granted",
            Kind::Connect => "connect",
            Kind::Connected => "connected",
            Kind::Event => "event",
            Kind::Sync => "sync",
            Kind::Revalidate => "revalidate",
        }
    }

    /// Parses a scenario keyword of the given protocol.
    pub fn from_word(protocol: ProtocolName, word: &str) -> Option<Kind> {
        Self::of(protocol).iter().copied().find(|kind| kind.word() == word)
    }

    /// Whether the protocol sends this kind over a connection.
    pub fn is_on_connection(self, protocol: ProtocolName) -> bool {
        match protocol {
            ProtocolName::Synod | ProtocolName::MultiPaxos => false,
            ProtocolName::Zab => !matches!(self, Kind::Notification | Kind::Request | Kind::Reply),
            ProtocolName::ZooKeeper => self != Kind::Notification,
        }
    }

    /// Whether this kind always carries a value or a command.
    pub fn carries_value(self) -> bool {
        matches!(self, Kind::Accept | Kind::Accepted | Kind::Chosen | Kind::Proposal | Kind::Inform)
    }

    /// Whether this kind refers to a single slot in a log protocol. In Zab, the zxid's counter serves as the slot.
    pub fn has_slot(self) -> bool {
        let of_log = matches!(self, Kind::Accept | Kind::Accepted);
        let of_zxid =
            matches!(self, Kind::AckEpoch | Kind::Diff | Kind::Trunc | Kind::Snap | Kind::Ack | Kind::UpToDate);
        of_log || of_zxid || matches!(self, Kind::Proposal | Kind::Commit | Kind::Inform)
    }
}

/// A message's kind, ballot and optional slot, written `accept 2.n1` or `accept 2.n1@5`. Scenarios identify a message
/// by its sender, receiver and label.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Label {
    pub kind: Kind,
    /// The message's ballot. A refusal uses the refused ballot. A client command uses its sequence number and client.
    pub ballot: Ballot,
    /// The log slot that the message refers to.
    pub slot: Option<Slot>,
}

impl Label {
    /// Creates a label without a slot.
    pub fn of_ballot(kind: Kind, ballot: Ballot) -> Self {
        Self { kind, ballot, slot: None }
    }

    /// Formats the ballot and slot, as in `2.n1` or `2.n1@5`.
    pub fn ballot_and_slot(&self) -> String {
        self.slot.map_or_else(|| self.ballot.to_string(), |slot| format!("{}@{slot}", self.ballot))
    }
}

impl fmt::Display for Label {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.kind.word(), self.ballot_and_slot())
    }
}

impl Canonical for Label {
    fn project(&self, out: &mut Projection) {
        out.text(self.kind.word());
        self.ballot.project(out);
        // A missing slot adds no bytes. A presence tag would change the random draws of existing scenarios.
        self.slot.iter().for_each(|slot| out.u64(*slot));
    }
}
