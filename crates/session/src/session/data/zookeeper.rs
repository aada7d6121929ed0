//! Plain-data views of a ZooKeeper server's tree and of a client.

use paxos_protocols::zookeeper::tree::{DataTree, Text, Watches};
use paxos_protocols::zookeeper::{Connection, ConsoleLine, SessionId};
use rpds::QueueSync;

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
