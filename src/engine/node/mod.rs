//! The behaviour of a single node. A protocol is pure: it has no access to a clock, the network, randomness or another
//! node's state.
//!
//! # The contract with the driver
//!
//! The driver is the [`World`](crate::engine::world::World), or the model checker. It follows these rules:
//!
//! 1. It calls [`Protocol::boot`] with the disk contents when a node starts, and [`Protocol::handle`] for each
//!    [`Input`]. Neither call can fail. A stale message is normal, and the node reports it with [`Effect::Explain`].
//! 2. It performs the [`Effects`] **in order**. The node may crash after any prefix: earlier writes survive, and later
//!    messages are never sent. A node must therefore persist a promise before sending it.
//! 3. A node handles a message to itself immediately, before the remaining effects. The message never enters the
//!    network.
//! 4. An armed timer eventually fires, unless the node cancels it or crashes. The node supplies the timer and an
//!    attempt number, and the driver chooses the delay.
//!
//! | effect | survives a crash | visible to |
//! | --- | --- | --- |
//! | `Persist` | yes, applied to the disk by [`Protocol::fold`] | the node only |
//! | `Send` | yes, the message stays in flight | the receiver |
//! | `Close` | yes, and a crash closes all connections | the peer, later, as [`Input::Closed`] |
//! | `SetTimer`, `CancelTimer` | no | the node only |
//! | `Decide` | no | the user and the property checks |
//! | `Explain` | no | the user |

mod ballot;
mod block_map;
mod canonical;
mod channel;
mod chunked;
mod collections;
mod effects;
pub(crate) mod invariants;
mod label;
mod membership;
mod node_id;
mod persistent_vec;
mod quorum;
mod relabeling;
mod timer_name;
mod transaction;
mod value;
mod variant;

pub use ballot::Ballot;
pub use block_map::BlockMap;
pub use canonical::{Canonical, Projection};
pub use channel::Channel;
pub(crate) use chunked::ChunkedMap;
pub use collections::{Map, Set};
pub use effects::{Effect, Effects};
pub use label::{Kind, Label};
pub use membership::{Membership, MembershipChange, VoterHistory};
pub use node_id::{MAX_CLIENTS, MAX_NODES, NodeId, Roster};
pub use persistent_vec::PersistentVec;
pub use quorum::{Quorums, half, majority};
pub use relabeling::{Relabeling, Renamed};
pub use timer_name::TimerName;
pub use transaction::Transaction;
pub use value::{MAX_VALUE_CHARS, Value, ValueError};
pub use variant::{Variant, Variants};

use std::fmt::Debug;
use std::hash::Hash;

/// A position in the log. Single-decree protocols use only slot 0.
pub type Slot = u64;

/// An acceptor's vote for a value in a ballot.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Vote {
    /// The ballot in which the vote was cast.
    pub ballot: Ballot,
    /// The value voted for.
    pub value: Value,
}

impl Canonical for Vote {
    fn project(&self, out: &mut Projection) {
        self.ballot.project(out);
        self.value.project(out);
    }
}

/// An input that a node handles.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Input<P: Protocol> {
    /// A message arrives.
    Deliver { from: NodeId, message: P::Message },
    /// One of the node's timers fires.
    Fire(P::Timer),
    /// The user, or the scenario's load, submits a request to this node.
    Request(P::Request),
    /// The connection to a peer has closed, and its undelivered messages are lost. The next message to the peer opens a
    /// new connection.
    Closed { peer: NodeId },
}

/// An inconsistency within one server's replicated state.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum StateFlaw {
    /// An atomic group of operations was applied only in part.
    Torn,
    /// Data owned by a session still exists after the session has ended.
    Outlives,
}

/// A reply or watch event that a client session received.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct SessionObservation {
    pub session: u64,
    /// The epoch and counter of a transaction. For a reply, this is the last transaction that the server had applied.
    /// For a watch event, it is the transaction that triggered the watch.
    pub last: (u32, u32),
    /// Whether this is a watch event rather than a reply.
    pub is_event: bool,
}

/// A fact that the ledger derives from an effect. The ledger keeps the fact even if the node later forgets it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Observation {
    /// The acceptor has promised to ignore all lower ballots.
    Promised(Ballot),
    /// The acceptor has voted.
    Voted(Slot, Vote),
    /// The value is valid to choose, because a client requested it or the protocol may insert it.
    Asked(Value),
    /// A primary broadcasts a transaction.
    Broadcast {
        transaction: Transaction,
        /// The number of transactions that the primary has delivered.
        delivered: u64,
    },
    /// A server has persisted a transaction.
    Logged(Transaction),
    /// A server has persisted several transactions in one write.
    LoggedAll(Vec<Transaction>),
    /// A server delivers a transaction.
    Delivered {
        /// The slot of the transaction.
        place: u64,
        transaction: Transaction,
        /// Whether the server executed the command, rather than skipping it as a duplicate.
        done: bool,
        /// A digest of the resulting state.
        state: u64,
        /// An inconsistency within the resulting state.
        flaw: Option<StateFlaw>,
    },
    /// A client session received a reply or a watch event.
    Shown(SessionObservation),
    /// A server has acknowledged a transaction to its client.
    Answered {
        /// The slot of the transaction.
        place: u64,
        transaction: Transaction,
    },
    /// Like [`Observation::Asked`], for a read-only command. The reply must reflect everything acknowledged so far.
    AskedToRead(Value),
    /// A server has answered a read-only command from its local state.
    Read {
        value: Value,
        /// The number of entries that the server had applied.
        place: Slot,
    },
    /// A server has acknowledged this command to its client. The ledger looks up the slot.
    Told(Value),
    /// A server has installed a snapshot.
    TookOver {
        /// The number of entries that the snapshot covers.
        up_to: Slot,
        /// A digest of the state.
        state: u64,
    },
    /// A server is the primary of an epoch: a quorum has its history.
    Established {
        epoch: u32,
        /// The number of transactions in the primary's history.
        history: u64,
    },
}

/// The purpose of a timer, from which the driver derives its duration.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum TimerPurpose {
    /// The deadline for replies.
    Timeout,
    /// A random delay that lets competitors finish. It grows with each attempt.
    BackOff,
    /// The election timeout. It is random, so that servers rarely time out together.
    Election,
    /// The interval between a leader's heartbeats, well below the election timeout.
    Heartbeat,
    /// The time for which a leader relies on its lease. It ends before the grant, even at maximum clock drift.
    Lease,
    /// An initial delay that gives the servers time to elect a leader.
    Begin,
    /// The ZooKeeper session timeout.
    Session,
    /// The interval between a client's pings, well below the session timeout.
    SessionPing,
    /// The time that a client waits for a silent server. It leaves time to reach another server within the session.
    SessionSilence,
    /// Simulated work. The timer's `attempt` gives the duration in ticks.
    Work,
    /// The latency of a disk write.
    Disk,
    /// The time for which a server honours a lease that it granted. It outlasts [`TimerPurpose::Lease`].
    Grant,
}

/// A client's attempt to connect. During the attempt, [`TimerPurpose::SessionSilence`] has a limit of its own.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Dialing {
    /// The number of servers that the client may try.
    pub servers: u8,
    /// The client has no session yet.
    pub opens_session: bool,
}

/// A node's state and the faults that it may still suffer. The search uses this to prune irrelevant messages.
#[derive(Clone, Copy, Debug)]
pub struct PruningContext<'a, P: Protocol> {
    pub disk: &'a P::Durable,
    /// The node's memory, or `None` while it is down.
    pub node: Option<&'a P>,
    /// Whether the node has started its last ballot.
    pub spent: bool,
    /// Whether the node may still crash.
    pub may_crash: bool,
    /// Whether the node may still lose its disk.
    pub may_be_wiped: bool,
}

/// A node's behaviour. The module documentation describes the contract with the driver.
pub trait Protocol: Clone + Eq + Hash + Debug + Canonical + Renamed {
    /// The settings shared by all nodes, such as the cluster size and the quorums.
    type Config: Clone + Eq + Hash + Debug;
    /// A message between nodes.
    type Message: Clone + Ord + Hash + Debug + Canonical + Renamed;
    /// A request from outside the cluster.
    type Request: Clone + Ord + Hash + Debug;
    /// The timers that a node may set; each is armed at most once at a time.
    type Timer: Copy + Ord + Hash + Debug + Canonical;
    /// The disk contents. The default value is a blank disk.
    type Durable: Clone + Default + Eq + Hash + Debug + Canonical + Renamed;
    /// One write to the disk. Its size should not depend on how much the disk already holds.
    type Write: Clone + Eq + Debug;
    /// An explanation of the node's behaviour. The user interface turns it into a sentence.
    type Reason: Clone + Eq + Debug;

    /// Starts a node from its disk, which is blank on the first start.
    fn boot(id: NodeId, config: &Self::Config, disk: &Self::Durable, out: &mut Effects<Self>) -> Self;

    /// Handles one input and appends the resulting effects to `out`.
    fn handle(&mut self, config: &Self::Config, input: Input<Self>, out: &mut Effects<Self>);

    /// Returns the first violated invariant of this node. No fault may violate an invariant; only an enabled mistake
    /// may. Builds with debug assertions call this after every step.
    fn doubt(&self, config: &Self::Config) -> Option<&'static str>;

    /// Applies a write to the disk.
    fn fold(disk: &mut Self::Durable, write: &Self::Write);

    /// Whether any message uses a connection. If not, the drivers skip all connection handling.
    const STREAMS: bool = false;

    /// Returns the transport that the message uses.
    fn channel(_message: &Self::Message) -> Channel {
        Channel::Datagram
    }

    /// Returns an error message if the request is malformed, worded as the real system's client would word it.
    fn refuses(_request: &Self::Request) -> Option<String> {
        None
    }

    /// Like [`Protocol::refuses`], and also refuses a request that names something that this cluster lacks.
    fn refuses_in(_config: &Self::Config, request: &Self::Request) -> Option<String> {
        Self::refuses(request)
    }

    /// The attempt to connect that this client is making, if any.
    fn dialing(&self) -> Option<Dialing> {
        None
    }

    /// Returns the message with a forged value, or `None` if it carries no value.
    fn altered(_message: &Self::Message) -> Option<Self::Message> {
        None
    }

    /// Returns the label that identifies the message in scenarios and on the page.
    fn label(from: NodeId, to: NodeId, message: &Self::Message) -> Label;

    /// Returns the purpose of the timer, which determines its duration.
    fn wait(timer: Self::Timer) -> TimerPurpose;

    /// Whether the protocol relies on bounded clock drift. If not, the drivers skip [`Protocol::may_run_out`].
    const CLOCKS: bool = false;

    /// Whether a lease holder shortens its lease to allow for clock drift.
    fn has_lease_margin(_config: &Self::Config) -> bool {
        true
    }

    /// Whether an armed timer can fire now without exceeding the bound on clock drift. The callback returns the state
    /// of any running node.
    ///
    /// The search and manual `fire` commands need this check because they ignore due times.
    fn may_run_out<'a>(
        _config: &Self::Config,
        _timer: (NodeId, Self::Timer),
        _node: &dyn Fn(NodeId) -> Option<&'a Self>,
    ) -> bool
    where
        Self: 'a,
    {
        true
    }

    /// Returns the timer's name in scenarios, for protocols in which a node has several timers.
    fn timer_name(_timer: Self::Timer) -> Option<TimerName> {
        None
    }

    /// Returns the fact that the ledger records for this effect. A vote counts as soon as it is either persisted or
    /// sent.
    fn testimony(effect: &Effect<Self>) -> Option<Observation>;

    /// Returns the ballot that this effect starts. The search limits the number of ballots per node.
    fn begun(effect: &Effect<Self>) -> Option<Ballot>;

    /// Returns the requested value, for the validity check. Returns `None` if a later effect reports the value instead.
    fn asked_value(request: &Self::Request) -> Option<Value>;

    /// Normalizes the node by clearing state that can never again affect other nodes or the ledger, so that the search
    /// can merge equivalent states. `spent` means that the node has started its last ballot.
    fn settle(&mut self, _config: &Self::Config, _timers: &mut Set<Self::Timer>, _spent: bool) {}

    /// Whether the message is irrelevant in every possible future, so that the search can discard it. Returning `false`
    /// is always safe.
    fn is_futile<'a>(
        _config: &Self::Config,
        _to: NodeId,
        _message: &Self::Message,
        _outlook: &dyn Fn(NodeId) -> PruningContext<'a, Self>,
    ) -> bool
    where
        Self: 'a,
    {
        false
    }

    /// Whether the message is only used for learning: it reports votes or a chosen value, and never enables a promise,
    /// vote or ballot that would be impossible without it. The search can often skip such messages. Returning `false`
    /// is always safe.
    fn only_teaches(_message: &Self::Message) -> bool {
        false
    }

    /// Whether nodes that receive no requests are interchangeable: they start no ballots, and no node's behaviour
    /// depends on their ids. This enables symmetry reduction in the search. Returning `false` is always safe.
    ///
    /// The flags say whether a node may crash, or lose its disk, between two of its ballots. The search itself accounts
    /// for a crash in the middle of a broadcast.
    fn are_alike(_config: &Self::Config, _crashes_between: bool, _wipes_between: bool) -> bool {
        false
    }

    /// Returns the number of nodes, excluding clients. Nodes are numbered from 1.
    fn node_count(config: &Self::Config) -> u8;

    /// Returns the number of clients. Clients run like nodes and are numbered separately, from 1.
    fn client_count(_config: &Self::Config) -> u8 {
        0
    }

    /// Whether the user may submit a request to this node. In a cluster with clients, only clients accept requests.
    fn may_be_asked(config: &Self::Config, node: NodeId) -> bool {
        node.is_client() == (Self::client_count(config) > 0)
    }

    /// Whether this node is a client that is ready for its next request.
    fn is_idle_client(&self) -> bool {
        false
    }

    /// Generates a client's next request for a scenario with a load. `about` is the index of the key, `fresh` marks the
    /// client's first use of that key, and `asked` is the request number, starting at 1.
    fn demand(_client: NodeId, about: u32, _fresh: bool, asked: u32) -> String {
        format!("k{about}={asked}")
    }

    /// Returns the quorum sizes of both phases.
    fn quorums(config: &Self::Config) -> Quorums {
        Quorums::majorities(Self::acceptor_count(config))
    }

    /// If this effect makes the node a leader, returns the length of the log prefix that the node knows.
    fn leads_with(_effect: &Effect<Self>) -> Option<Slot> {
        None
    }

    /// Whether the disk holds the entry of this slot, either in the log or in a snapshot.
    fn has_entry(_disk: &Self::Durable, _slot: Slot) -> bool {
        false
    }

    /// Returns the settings for membership changes, or `None` if membership is fixed.
    fn membership(_config: &Self::Config) -> Option<Membership> {
        None
    }

    /// Returns the number of nodes, counted from `n1`, that vote or may become voters.
    fn acceptor_count(config: &Self::Config) -> u8 {
        Self::node_count(config)
    }
}
