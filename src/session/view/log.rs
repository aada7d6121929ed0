//! Views of the servers, clients and entries of a replicated log.

use crate::engine::node::{Ballot, NodeId, Slot, Value};
use crate::protocols::zab::{ElectionVote, FollowerPhase, LeaderPhase, LearnerProgress, Zxid};
use crate::protocols::zookeeper::tree::{DataTree, Text, Watches};
use crate::protocols::zookeeper::{Connection, ConsoleLine, SessionId};
use rpds::QueueSync;

/// A server of a protocol that keeps a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ServerView {
    /// `None` while the server is down.
    pub role: Option<RoleView>,
    /// The first log slot on disk. A snapshot covers the earlier slots.
    pub first: Slot,
    /// One past the last slot in which the server has voted.
    pub end: Slot,
    /// The server has applied all slots below this one. While the server is down, this is the end of its snapshot.
    pub commit: Slot,
    /// The ballot that the server follows or leads.
    pub leader: Option<Ballot>,
    /// The key-value pairs of the state machine.
    pub store: Vec<(Value, Value)>,
    /// ZooKeeper only.
    pub tree: Option<TreeView>,
    /// Zab and ZooKeeper only.
    pub epochs: Option<EpochsView>,
    /// Whether the server is a voter. If membership can change, this refers to the next slot.
    pub votes: bool,
    /// If membership can change, each known voter set with the slot at which it takes effect.
    pub voters: Vec<(Slot, Vec<NodeId>)>,
    /// Multi-Paxos with leases only.
    pub lease: Option<LeaseView>,
}

/// A server's ZooKeeper data. The view shares the server's tree, so its cost does not depend on the tree's size.
#[derive(Clone, Debug)]
pub struct TreeView {
    pub tree: DataTree,
    /// The watches registered at this server. Empty while the server is down.
    pub watches: Watches,
}

/// Compares trees by last zxid and digest, to avoid walking them.
impl PartialEq for TreeView {
    fn eq(&self, other: &Self) -> bool {
        let of = |view: &Self| (view.tree.last(), view.tree.digest(), view.watches.len());
        of(self) == of(other) && (self.watches.is_empty() || self.watches == other.watches)
    }
}

impl Eq for TreeView {}

/// A ZooKeeper client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ZooKeeperClientView {
    pub session: Option<SessionId>,
    pub connection: Connection,
    /// The unanswered requests, in order.
    pub waiting: Vec<Text>,
    /// The number of active watches.
    pub watches: usize,
    /// The last lines of the client's console.
    pub lines: QueueSync<ConsoleLine>,
    /// The running recipe, if any.
    pub runs: Option<RecipeView>,
}

/// A recipe that a client runs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RecipeView {
    /// The znode through which the recipe's clients coordinate.
    pub path: Text,
    /// Whether the client holds the lock or the leadership.
    pub holds: bool,
}

/// A server's part in a lease.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LeaseView {
    /// The leader holds a lease from a quorum and answers reads locally.
    Held,
    /// The leader has requested a lease.
    Asked,
    /// The server has granted a lease to this ballot's leader and makes no promises to others. The ballot is `None`
    /// after a restart.
    Granted(Option<Ballot>),
}

/// The epochs on a Zab server's disk.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EpochsView {
    /// `acceptedEpoch`: the server rejects lower epochs.
    pub accepted: u32,
    /// `currentEpoch`: the epoch of the last leader that the server synchronized with.
    pub current: u32,
    /// The last logged transaction.
    pub last: Zxid,
}

impl ServerView {
    /// Returns the ballot that the server leads or is trying to lead.
    pub fn leads(&self) -> Option<Ballot> {
        match &self.role {
            Some(RoleView::Leader(ballot, _)) => Some(*ballot),
            Some(RoleView::Candidate(candidate)) => Some(candidate.ballot),
            Some(RoleView::Leading(leading)) => leading.ballot,
            _ => None,
        }
    }
}

/// A server's role. The first three variants belong to Multi-Paxos.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RoleView {
    Follower,
    Candidate(CandidateView),
    /// The leader's ballot and the number of commands waiting for a slot.
    Leader(Ballot, usize),
    /// Zab: electing a leader.
    Looking(LookingView),
    /// Zab: following or observing a leader.
    Learning(LearningView),
    /// Zab: an established or prospective leader.
    Leading(LeadingView),
}

/// A server that wants to lead under Multi-Paxos.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CandidateView {
    pub ballot: Ballot,
    /// The servers that have promised.
    pub promises: Vec<NodeId>,
    /// The number of promises that count. If membership can change, this refers to the first voter set that lacks a
    /// quorum.
    pub have: u8,
    /// The quorum size of the voter set that `have` refers to.
    pub need: u8,
}

/// A server that looks for a leader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LookingView {
    /// The round of the election.
    pub round: u32,
    pub vote: ElectionVote,
    /// The servers with the same vote in this round, including this one.
    pub agreeing: Vec<NodeId>,
    /// Whether the server is a non-voting observer.
    pub observes: bool,
}

/// A server that follows a leader, or observes one.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LearningView {
    pub leader: NodeId,
    /// The leader's epoch, once known.
    pub epoch: Option<u32>,
    pub progress: FollowerPhase,
    /// Whether the server is a non-voting observer.
    pub observes: bool,
}

/// An established or prospective Zab leader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LeadingView {
    /// The epoch and the leader's ID, once the epoch is determined.
    pub ballot: Option<Ballot>,
    pub stage: LeaderPhase,
    /// The voters that support the leader in this stage, including the leader.
    pub with_it: Vec<NodeId>,
    /// The progress of each follower and observer.
    pub learners: Vec<(NodeId, LearnerProgress)>,
    /// The number of transactions proposed but not yet committed.
    pub outstanding: usize,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientView {
    /// The number of requests made.
    pub asked: u32,
    /// The sequence number and operation of the pending request.
    pub waits_for: Option<(u32, Value)>,
    /// The server that receives the client's requests.
    pub server: Option<NodeId>,
    /// Whether the pending request has timed out and been retried.
    pub asks_again: bool,
    /// ZooKeeper only.
    pub program: Option<ZooKeeperClientView>,
}

/// The maximum number of slots in a view, counted from the end of the log.
pub(crate) const SLOTS_SHOWN: Slot = 32;

/// Returns the first visible slot of a log that ends at `end`. The window moves in steps, so that the display rarely
/// shifts.
pub(crate) fn first_shown(end: Slot) -> Slot {
    const AT_A_TIME: Slot = 8;
    end.saturating_sub(SLOTS_SHOWN).next_multiple_of(AT_A_TIME)
}

/// The last slots of every server's log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogView {
    /// The first slot that is shown.
    pub from: Slot,
    pub slots: Vec<SlotView>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SlotView {
    /// The chosen entry according to the ledger.
    pub chosen: Option<EntryView>,
    /// One cell per server, in ID order.
    pub servers: Vec<CellView>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EntryView {
    /// Fills a gap in the log.
    NoOp,
    /// A client's command.
    Command {
        client: NodeId,
        /// The client's sequence number for the command.
        sequence: u32,
        operation: Value,
    },
}

/// The content of one slot at one server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CellView {
    Empty,
    /// The server's snapshot covers the slot.
    Snapshot,
    /// A vote; under Zab, a transaction on its disk.
    Vote {
        /// The vote's ballot. Under Zab, the epoch and its primary.
        ballot: Ballot,
        /// Under Zab, the counter of the zxid.
        counter: Option<u32>,
        entry: EntryView,
        applied: bool,
    },
    /// A logged transaction that has not reached the disk yet.
    Late {
        /// The epoch and its primary.
        ballot: Ballot,
        /// The counter of the zxid.
        counter: Option<u32>,
        entry: EntryView,
        applied: bool,
    },
    /// An empty slot that once held this entry, according to the ledger. The entry was truncated, wiped or, through a
    /// mistake, never written.
    Gone {
        /// The vote's ballot. Under Zab, the epoch and its primary.
        ballot: Ballot,
        /// Under Zab, the counter of the zxid.
        counter: Option<u32>,
        entry: EntryView,
    },
}
