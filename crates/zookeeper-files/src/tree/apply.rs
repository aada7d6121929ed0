//! Changes the tree by a record or by a snapshot, as ZooKeeper's `DataTree` does.

use super::acl::{AclId, OPEN_ACL, OPEN_ACL_NUMBER, READ_ACL, StrayAcl};
use super::{Cause, NodeId, Stat, State, Tree, VersionId};
use crate::format::record::{Operation, Record};
use crate::format::snapshot::Contents;
use crate::{Change, Kind, Zxid};
use std::collections::{BTreeMap, HashMap};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mode {
    /// As a server does: a create fails if the znode exists or has no parent.
    Server,
    /// No snapshot is older than the record, so the tree holds only the znodes that earlier records created.
    Blind,
    /// The record is applied a second time, on a snapshot that was written meanwhile and may hold later changes.
    Repair,
}

impl Tree {
    /// Creates the znodes that a new server has. Releases before 3.5 have no `/zookeeper/config`.
    pub fn plant(&mut self, with_config: bool) {
        let open = [&b""[..], b"/zookeeper", b"/zookeeper/quota"].map(|path| (path, OPEN_ACL, 0));
        let config = with_config.then_some((&b"/zookeeper/config"[..], READ_ACL, -1));
        for (path, acl, aversion) in open.into_iter().chain(config) {
            let acl = self.acl_id(acl);
            let state = self.new_state(path, Some(b""), acl, Stat { aversion, ..Stat::default() });
            let node = self.paths.intern(path);
            self.push(node, Cause::Snapshot, Some(state));
        }
    }

    /// Returns whether the record fits: the tree had the znodes and the versions that the leader's must have had.
    /// `nodes` comes from [`Tree::locate`].
    pub fn apply(&mut self, record: &Record, operations: &[Operation<'_>], nodes: &[NodeId], mode: Mode) -> bool {
        assert_eq!(operations.len(), nodes.len());
        let mut fits = true;
        for (operation, node) in operations.iter().zip(nodes) {
            fits &= self.apply_operation(record, operation, *node, mode);
        }
        if matches!(record.kind, Kind::CloseSession | Kind::ExpireSession) {
            // Releases before 3.6 do not list the session's znodes.
            for node in self.ephemerals.remove(&record.session).unwrap_or_default() {
                if self.state(node).and_then(|state| state.stat.session()) == Some(record.session) {
                    self.delete(node, record.zxid, mode);
                }
            }
        }
        fits
    }

    fn apply_operation(&mut self, record: &Record, operation: &Operation<'_>, node: NodeId, mode: Mode) -> bool {
        let Record { zxid, time, .. } = *record;
        match *operation {
            Operation::Create { path, data, acl, owner, parent_cversion } => {
                let acl = self.acl_id(acl);
                let mut is_next = false;
                let has_parent = self.update_parent(node, |parent| {
                    let next = parent.cversion.wrapping_add(1);
                    let cversion = if parent_cversion == -1 { next } else { parent_cversion };
                    is_next = cversion == next;
                    (cversion > parent.cversion).then_some(Stat { cversion, pzxid: zxid, ..parent })
                });
                let old = self.state(node).filter(|_| mode == Mode::Server);
                let state = old.unwrap_or_else(|| self.new_state(path, data, acl, Stat::created(zxid, time, owner)));
                self.write(
                    node,
                    mode,
                    Change::Created,
                    Some(state),
                    old.is_some() || has_parent || mode != Mode::Server,
                );
                is_next
            }
            Operation::Delete { .. } => {
                let exists = self.exists(node);
                self.delete(node, zxid, mode);
                exists
            }
            Operation::SetData { path, data, version } => {
                let old = self.state(node);
                let state = old.or_else(|| self.orphan(node)).map(|old| {
                    self.new_state(path, data, old.acl, Stat { mzxid: zxid, mtime: time, version, ..old.stat })
                });
                self.write(node, mode, Change::Changed, state, old.is_some());
                // A reconfig logs the version -1.
                old.is_some_and(|old| version == old.stat.version.wrapping_add(1) || version == -1)
            }
            Operation::SetAcl { acl, version, .. } => {
                let acl = self.acl_id(acl);
                let old = self.state(node);
                if old.is_none() {
                    self.stray_acls.insert(node, StrayAcl { zxid, version, acl });
                }
                let with_acl = |old: State| State { acl, stat: Stat { aversion: version, ..old.stat }, ..old };
                self.write(node, mode, Change::Acl, old.or_else(|| self.orphan(node)).map(with_acl), old.is_some());
                old.is_some()
            }
        }
    }

    fn orphan(&self, node: NodeId) -> Option<State> {
        self.orphans.get(&self.latest(node)?).copied()
    }

    fn write(&mut self, node: NodeId, mode: Mode, change: Change, state: Option<State>, succeeds: bool) {
        if let Some(orphan) = state.filter(|_| !succeeds && mode == Mode::Server) {
            self.orphans.insert(self.versions.len(), orphan);
        }
        self.push(node, mode.cause(change), state.filter(|_| succeeds));
    }

    fn delete(&mut self, node: NodeId, zxid: Zxid, mode: Mode) {
        self.update_parent(node, |parent| (zxid > parent.pzxid).then_some(Stat { pzxid: zxid, ..parent }));
        self.push(node, mode.cause(Change::Deleted), None);
    }

    /// Gives the parent the stat that `update` returns, if any. Returns whether the parent exists.
    fn update_parent(&mut self, node: NodeId, update: impl FnOnce(Stat) -> Option<Stat>) -> bool {
        let Some((parent, old)) = self.paths.parent(node).and_then(|id| Some((id, self.state(id)?))) else {
            return false;
        };
        if let Some(stat) = update(old.stat) {
            self.push(parent, Cause::Child, Some(State { stat, ..old }));
        }
        true
    }

    /// Makes the tree equal to a snapshot. Only the znodes that differ get a new version. Returns `false` as soon as
    /// the tree takes more than `max_bytes`.
    #[must_use]
    pub fn adopt(&mut self, contents: &Contents, bytes: &[u8], max_bytes: usize) -> bool {
        let open = self.acl_id(OPEN_ACL);
        let acls = contents.acls.iter().map(|(number, range)| (*number, self.acl_id(&bytes[range.clone()])));
        let mut acls: HashMap<u64, AclId, foldhash::fast::FixedState> = acls.collect();
        acls.insert(OPEN_ACL_NUMBER, open);
        let mut is_absent = vec![true; self.paths.count()];
        for stored in contents.nodes(bytes) {
            let node = self.paths.intern(stored.path);
            let old = self.state(node);
            let acl = self.stored_acl(&stored.stat, acls.get(&stored.acl_number).copied(), old.as_ref());
            if let Some(is_absent) = is_absent.get_mut(node.index()) {
                *is_absent = false;
            }
            let is_same = |old: State| old.stat == stored.stat && old.acl == acl && self.data(&old) == stored.data;
            if !old.is_some_and(is_same) {
                let state = self.new_state(stored.path, stored.data, acl, stored.stat);
                self.push(node, Cause::Snapshot, Some(state));
                if self.bytes() > max_bytes {
                    return false;
                }
            }
        }
        for (node, is_absent) in self.paths.ids().zip(is_absent) {
            if is_absent && self.state(node).is_some() {
                self.push(node, Cause::Snapshot, None);
            }
        }
        true
    }

    /// Returns the first transaction that the versions from `first` on have undone. They come from a snapshot, and the
    /// logs before it end at `last`. A znode's zxids and its cversion only grow, so a snapshot in which they are lower
    /// comes from a history without that transaction.
    pub fn first_undone(&self, first: VersionId, last: Zxid) -> Option<Zxid> {
        let changed = || self.changed_since(first).filter(|node| !self.paths.is_internal(*node));
        let mut new_children: BTreeMap<NodeId, i32> = BTreeMap::new();
        for (child, parent) in changed().filter_map(|node| self.state(node).zip(self.paths.parent(node))) {
            // The snapshot may have written the parent before the child was created.
            let is_counted = self.state(parent).is_some_and(|parent| child.stat.czxid <= parent.stat.pzxid);
            *new_children.entry(parent).or_default() += i32::from(child.stat.czxid > last && is_counted);
        }
        let undone = |node: NodeId| {
            let now = self.state(node).filter(|now| now.stat.czxid <= last)?.stat;
            let cversion = now.cversion.wrapping_sub(new_children.get(&node).copied().unwrap_or(0));
            let earlier = self.versions_of(node).filter(|(id, _)| *id < first).map_while(|(_, version)| version.state);
            let ahead = earlier.map_while(|State { stat, .. }| {
                let has_more_children = stat.pzxid > now.pzxid || stat.cversion.wrapping_sub(cversion) > 0;
                let zxids = [(stat.mzxid, stat.mzxid > now.mzxid), (stat.pzxid, has_more_children)];
                zxids.into_iter().filter(|(_, is_ahead)| *is_ahead).map(|(zxid, _)| zxid).min()
            });
            ahead.min()
        };
        changed().filter_map(undone).min()
    }

    /// Returns the deletions that the versions from `first` on have undone: the same znode is there again.
    pub fn undone_deletions(&self, first: VersionId) -> impl Iterator<Item = VersionId> {
        self.changed_since(first).filter_map(move |node| {
            let czxid = self.state(node)?.stat.czxid;
            let earlier = || self.versions_of(node).filter(|(id, _)| *id < first);
            let is_it = |state: State| state.stat.czxid == czxid;
            let mut pairs = earlier().zip(earlier().skip(1));
            let ((id, after), _) = pairs.find(|(_, (_, before))| before.state.is_some_and(is_it))?;
            (after.cause == Cause::Logged(Change::Deleted)).then_some(id)
        })
    }
}

impl Mode {
    fn cause(self, change: Change) -> Cause {
        if self == Mode::Repair { Cause::Snapshot } else { Cause::Logged(change) }
    }
}
