//! What the steps of a chain say, in terms that all protocols share.

use paxos_engine::node::{Ballot, Data, LogEnd, NodeId, Slot, Value, Variant, Vote};
use paxos_engine::sim::{Command, LossCause, MessageName};
use paxos_engine::world::Property;

/// Something that is true of a node at an event.
#[derive(Clone, PartialEq, Debug)]
pub struct Step {
    /// The index of the event.
    pub event: usize,
    pub node: NodeId,
    pub fact: Fact,
}

impl Step {
    /// Returns another fact about the same node and event.
    pub(super) fn with(&self, fact: Fact) -> Self {
        Self { event: self.event, node: self.node, fact }
    }
}

/// An entry of a log. A single decision has only the index 0.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Entry {
    /// The ballot's round, the term or the epoch.
    pub round: u32,
    /// The slot, or the counter within the epoch.
    pub index: Slot,
    pub value: Value,
}

/// What keeps a message from arriving in time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mishap {
    Lost(LossCause),
    /// A command has added this many ticks.
    Delayed(u32),
    Held,
    /// Nothing has happened to the message, but it has not arrived yet.
    Late,
}

/// Why a server withholds its vote.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Objection {
    VotedFor(NodeId),
    OlderLog { candidate: LogEnd, own: LogEnd },
    HasLeader,
}

/// The subject of each variant is the step's node. A ballot also stands for a term or an epoch, with its leader.
#[derive(Clone, PartialEq, Debug)]
pub enum Fact {
    // ----- faults
    Crashes,
    Restarts,
    Wiped,
    Paused,
    /// A command cuts these directed links.
    Cut {
        command: Command,
        links: Vec<(NodeId, NodeId)>,
    },
    /// A command breaks the connection to this peer.
    Severed(NodeId),
    /// The value of a message to the node is forged.
    Forged(MessageName),
    Errs(Variant),
    /// The node comes back without its last vote, or else without its last promise.
    Forgets {
        promise: Option<Ballot>,
        vote: Option<Value>,
        is_wiped: bool,
    },
    /// The node does not get a message when it matters. It then lacks `missed`.
    Mishap {
        id: u32,
        message: MessageName,
        mishap: Mishap,
        missed: Option<Entry>,
    },

    // ----- ballots
    Begins {
        ballot: Ballot,
        wants: Value,
    },
    Promises {
        ballot: Ballot,
        reports: Option<Vote>,
    },
    Refuses {
        ballot: Ballot,
        promised: Ballot,
    },
    /// No promise has reported a vote, so the proposer takes its own value.
    IsFree {
        vote: Vote,
        promised_by: Vec<NodeId>,
    },
    /// The proposer takes the highest reported vote. `outranked` is a lower one for another value.
    Adopts {
        ballot: Ballot,
        reporter: NodeId,
        reported: Vote,
        outranked: Option<Vote>,
        wants: Value,
    },
    Votes(Vote),
    /// The node has voted for the value, and the ballot's proposer goes ahead without its promise.
    Unheard {
        value: Value,
        ballot: Ballot,
    },
    /// These servers have voted for the value, which no ballot has chosen.
    Scattered {
        value: Value,
        voters: Vec<NodeId>,
    },
    /// `wanted` is the proposer's own value, if that is another one.
    Chosen {
        vote: Vote,
        voters: Vec<NodeId>,
        wanted: Option<Value>,
    },
    Learns,

    // ----- elections
    Campaigns {
        ballot: Ballot,
        has_timed_out: bool,
    },
    Grants(Ballot),
    Denies {
        ballot: Ballot,
        objection: Objection,
    },
    /// The node changes its vote to this candidate, whose history is newer, or else whose id is higher.
    Prefers {
        candidate: NodeId,
        is_newer: bool,
    },
    /// The node starts an election, because it has lost this leader, or else its quorum.
    Looks {
        lost: Option<NodeId>,
    },
    /// The node wins the election among peers. It becomes the leader once they have its history.
    IsNamed,
    /// This follower has taken the node's history.
    HasSynchronized(NodeId),
    /// `voters` includes the leader.
    Elected {
        ballot: Ballot,
        voters: Vec<NodeId>,
    },

    // ----- logs
    /// A leader puts a new entry into its log.
    Appends(Entry),
    /// The node has the entry, but perhaps not on its disk.
    Takes(Value),
    Stores(Entry),
    Discards(Entry),
    Installs,
    /// A quorum has the entry, but it is of an older term than the leader's.
    CannotCommit(Entry),
    /// The node has the value, and yet it votes for a candidate that lacks it.
    GrantsDespite {
        value: Value,
        ballot: Ballot,
    },
    /// The node becomes the leader, and lacks the value.
    LeadsWithout {
        value: Value,
        ballot: Ballot,
    },
    /// The new leader takes over a value that an earlier leader proposed.
    Inherits(Value),
    Committed {
        slot: Slot,
        value: Value,
        holders: Vec<NodeId>,
    },

    // ----- clients
    Asks(Value),
    /// The node answers from its state after `applied` entries, which lacks the committed write `missed`.
    Reads {
        client: NodeId,
        applied: Slot,
        missed: Option<Value>,
    },
    /// The node has stored a committed value, but has not applied it.
    Lags(Value),
    /// The client loses its connection to this server.
    Disconnected(NodeId),
    /// The leader ends this client's session.
    Expires(NodeId),
    HearsOfExpiry,
    /// The client's session has ended, and it has not been told.
    MissesExpiry,
    Answered {
        request: Option<Value>,
        answer: Option<Value>,
    },

    // ----- a user's code
    Receives(MessageName),
    TimesOut,
    Saves(Data),

    // ----- verdicts
    /// `rival` is a second value in a slot, if the same event chooses one.
    Breaks {
        property: Property,
        rival: Option<Value>,
        /// Whether the store is not linearizable.
        is_of_store: bool,
    },
    /// No value is chosen by the end.
    Undecided,
    /// This value is chosen, but no server has learned that by the end.
    Unknown(Value),
    /// No candidate has won this round or term when the run ends.
    Unelected(u32),
    /// At the end, the node still leads this ballot, although a later one has a leader.
    StillLeads(Ballot),
}

impl Fact {
    /// Whether the fact describes how things stand at the event, and not what the event does.
    pub fn is_state(&self) -> bool {
        let is_ending = matches!(self, Self::Undecided | Self::Unknown(_) | Self::Unelected(_) | Self::StillLeads(_));
        is_ending || matches!(self, Self::Unheard { .. } | Self::Scattered { .. } | Self::Lags(_) | Self::MissesExpiry)
    }
}
