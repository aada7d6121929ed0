//! ZooKeeper's data model on a single server: the znode tree, ACLs, transactions and watches.
//!
//! The behaviour follows the source of ZooKeeper 3.8 (`PrepRequestProcessor`, `DataTree`, `WatchManager`) and the
//! replies of a running server. As in ZooKeeper, a write has two phases:
//!
//! 1. The leader calls [`OutstandingChanges::prepare`] to turn a request into a [`TreeTxn`]. The transaction records
//!    results, such as the final name and the new version, or an error. The request is validated against the tree and
//!    against all transactions that are prepared but not yet applied.
//! 2. Every server calls [`DataTree::apply`] in zxid order. This phase cannot fail. It reports the changes, which
//!    [`Watches::fire`] turns into watch events.

mod acl;
mod code;
mod data;
pub mod java;
mod node;
mod path;
mod prepare;
mod txn;
mod watches;

pub use acl::{Acl, AclEntry, AuthId, Perms, digest};
pub use code::ErrorCode;
pub use data::{ChangeKind, DataTree, TxnResult, ZnodeChange};
pub use node::{Owner, Stat, Znode};
pub use path::{check_path, name_of, parent_of};
pub use prepare::OutstandingChanges;
pub use txn::{TreeTxn, TxnHeader, WriteOp, WriteRequest, ZnodeKind};
pub use watches::{WatchEvent, WatchEventKind, WatchMode, WatchTable, Watches};

use std::sync::Arc;

/// A path, a name or a znode's data. Cheap to clone.
pub type Text = Arc<str>;

#[cfg(test)]
mod tests;
