//! ZooKeeper's replicated state.

use super::super::zab::Reached;
use super::super::{Canonical, Flaw, Projection, Renamed, Renaming, Set};
use super::Session;
use crate::tree::{Change, DataTree, Done, Header, Txn};

/// The data tree and the open sessions, which together form a snapshot.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Realm {
    tree: DataTree,
    sessions: Set<Session>,
}

impl Realm {
    pub fn tree(&self) -> &DataTree {
        &self.tree
    }

    pub fn sessions(&self) -> &Set<Session> {
        &self.sessions
    }

    /// Applies a transaction and calls `on_change` for each change.
    pub(super) fn apply(&mut self, header: &Header, txn: &Txn, on_change: &mut impl FnMut(Change)) -> Done {
        let session = Session(header.session);
        match txn {
            Txn::OpenSession => {
                self.sessions.insert(session);
            }
            Txn::CloseSession { .. } => {
                self.sessions.remove(&session);
            }
            _ => {}
        }
        self.tree.apply(header, txn, on_change)
    }
}

impl Realm {
    /// Returns the invariant that applying `txn` violated, if any: a multi was applied in part, or an ephemeral znode
    /// outlived its session.
    pub(super) fn flaw(&self, header: &Header, txn: &Txn, done: &Done) -> Option<Flaw> {
        let failed = |part: &Done| matches!(part, Done::Failed(_));
        match (txn, done) {
            (_, Done::Multi(parts)) if parts.iter().any(failed) && !parts.iter().all(failed) => Some(Flaw::Torn),
            (Txn::CloseSession { .. }, _) => {
                self.tree.ephemerals(header.session).next().is_some().then_some(Flaw::Outlives)
            }
            _ => None,
        }
    }

    /// Deletes a session's ephemeral znodes without a transaction. Used only by a mistake.
    pub(super) fn end_alone(&mut self, session: Session) {
        self.tree.clear_up(session.0);
    }
}

impl Reached for Realm {
    fn size(&self) -> u64 {
        self.tree.len() as u64
    }
}

impl Renamed for Realm {
    fn renamed(&self, _: &Renaming) -> Self {
        self.clone()
    }
}

impl PartialOrd for Realm {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Realm {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        self.tree.cmp(&other.tree).then_with(|| self.sessions.iter().cmp(other.sessions.iter()))
    }
}

impl Canonical for Realm {
    /// Encodes the tree by its digest, so that the cost does not depend on its size.
    fn project(&self, out: &mut Projection) {
        out.u64(self.tree.last());
        out.u64(self.tree.digest());
        out.u32(u32::try_from(self.sessions.len()).unwrap_or(u32::MAX));
        self.sessions.iter().for_each(|session| out.u64(session.0));
    }
}
