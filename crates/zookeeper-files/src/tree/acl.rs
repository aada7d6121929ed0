//! The ACLs of the znodes.
//!
//! A snapshot refers to an ACL by a number, and writes its table of numbers before its znodes. The table may therefore
//! lack a number. After a restart from such a snapshot, the number can stay missing or come to stand for another ACL
//! (ZOOKEEPER-4689). The logs hold whole ACLs, so they know better.

use super::{Cause, NodeId, Stat, State, Tree, VersionId};
use crate::compare::translate;
use crate::{Change, Time, Zxid};
use std::collections::{BTreeMap, BTreeSet};

/// `world:anyone:cdrwa`.
pub(crate) const OPEN_ACL: &[u8] = b"\0\0\0\x01\0\0\0\x1f\0\0\0\x05world\0\0\0\x06anyone";
/// The number that stands for the open ACL in a snapshot, without an entry in its table.
pub(crate) const OPEN_ACL_NUMBER: u64 = u64::MAX;
/// `world:anyone:r`, which a server gives to `/zookeeper/config`.
pub(crate) const READ_ACL: &[u8] = b"\0\0\0\x01\0\0\0\x01\0\0\0\x05world\0\0\0\x06anyone";
/// `world:anyone:`, which stands in for an unknown ACL. It needs an entry, because an empty list permits everything.
const CLOSED_ACL: &[u8] = b"\0\0\0\x01\0\0\0\0\0\0\0\x05world\0\0\0\x06anyone";

/// An index into the tree's ACLs, or [`UNKNOWN_ACL`].
pub(super) type AclId = u32;
pub(super) const UNKNOWN_ACL: AclId = AclId::MAX;

/// A setACL of a znode that the tree did not have.
#[derive(Clone, Copy)]
pub(super) struct StrayAcl {
    pub zxid: Zxid,
    pub version: i32,
    pub acl: AclId,
}

/// Tells one ACL of a znode from its earlier and later ones, and from those of other znodes with its path.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct AclKey(Zxid, Time, i32);

impl AclKey {
    fn of(stat: &Stat) -> Self {
        Self(stat.czxid, stat.ctime, stat.aversion)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    Snapshot,
    Log,
}

/// The versions that need another ACL.
pub(crate) struct AclCorrections(BTreeMap<Vec<u8>, Vec<VersionId>>);

/// Whether a logged ACL overrules the one in a snapshot. Only the replay of a create can mix up numbers, and a logged
/// setACL may never have been committed.
fn is_overruled(stat: &Stat) -> bool {
    stat.aversion == 0
}

impl Tree {
    pub(super) fn acl(&self, id: AclId) -> &[u8] {
        if id == UNKNOWN_ACL { CLOSED_ACL } else { self.data.get(self.acls[id as usize]) }
    }

    pub(super) fn acl_id(&mut self, acl: &[u8]) -> AclId {
        self.find_acl(acl).unwrap_or_else(|| {
            let id = self.acls.len() as AclId;
            self.acls.push(self.data.push(acl));
            self.acl_ids.insert(acl.into(), id);
            id
        })
    }

    fn find_acl(&self, acl: &[u8]) -> Option<AclId> {
        // Most installations have one or two ACLs, and comparing is cheaper than hashing.
        let early = self.acls.iter().take(4).position(|span| self.data.get(*span) == acl);
        early.map(|id| id as AclId).or_else(|| self.acl_ids.get(acl).copied())
    }

    /// Returns the ACL of a znode in a snapshot. `listed` is what the snapshot's table says, and `old` is the znode in
    /// the tree so far.
    pub(super) fn stored_acl(&mut self, stat: &Stat, listed: Option<AclId>, old: Option<&State>) -> AclId {
        let earlier = old.filter(|old| old.acl != UNKNOWN_ACL && AclKey::of(&old.stat) == AclKey::of(stat));
        let earlier = earlier.map(|old| old.acl).filter(|_| listed.is_none() || is_overruled(stat));
        let acl = earlier.or(listed).unwrap_or(UNKNOWN_ACL);
        self.has_doubtful_acls |= listed != Some(acl);
        acl
    }

    /// Whether some ACL has turned out to be missing or wrong.
    pub fn has_doubtful_acls(&self) -> bool {
        self.has_doubtful_acls
    }

    /// Forgets the ACLs that these versions took from damaged records, unless a witness has met the same ACL.
    pub fn distrust_acls(&mut self, versions: &[VersionId], witnesses: &[&Tree]) {
        let is_new = |id: &AclId| witnesses.iter().all(|tree| tree.find_acl(self.acl(*id)).is_none());
        let acls = versions.iter().filter_map(|id| Some(self.versions[*id].state?.acl));
        let garbled: BTreeSet<AclId> = acls.filter(is_new).collect();
        if garbled.is_empty() {
            return;
        }
        self.has_doubtful_acls = true;
        for id in 0..self.versions.len() {
            if let Some(state) = self.versions[id].state.as_mut().filter(|state| garbled.contains(&state.acl)) {
                state.acl = UNKNOWN_ACL;
            }
        }
    }

    /// Finds the versions whose ACL this tree or a witness knows better. The witnesses must share its history.
    pub fn acl_corrections(&self, witnesses: &[&Tree]) -> AclCorrections {
        let trees = [self].into_iter().chain(witnesses.iter().copied());
        let trees = Vec::from_iter(trees.map(|tree| (tree, translate(&self.paths, &tree.paths))));
        let mut corrections = BTreeMap::<_, Vec<_>>::new();
        for node in self.paths.ids() {
            let twins = || trees.iter().filter_map(|(tree, ids)| Some((*tree, ids[node.index()]?)));
            let known = best_known(twins());
            for (id, state) in self.versions_of(node).filter_map(|(id, version)| Some((id, version.state?))) {
                let better = match known.get(&AclKey::of(&state.stat)) {
                    Some((_, acl)) if state.acl == UNKNOWN_ACL => Some(*acl),
                    Some((Evidence::Log, acl)) if is_overruled(&state.stat) && *acl != self.acl(state.acl) => {
                        Some(*acl)
                    }
                    None if state.acl == UNKNOWN_ACL => {
                        twins().find_map(|(tree, twin)| tree.stray_acl(twin, &state.stat))
                    }
                    _ => None,
                };
                if let Some(acl) = better {
                    corrections.entry(acl.to_vec()).or_default().push(id);
                }
            }
        }
        AclCorrections(corrections)
    }

    fn stray_acl(&self, node: NodeId, stat: &Stat) -> Option<&[u8]> {
        let stray = self.stray_acls.get(&node)?;
        (stray.zxid > stat.czxid && stray.version == stat.aversion).then(|| self.acl(stray.acl))
    }

    pub fn correct_acls(&mut self, AclCorrections(corrections): AclCorrections) {
        for (acl, versions) in corrections {
            let acl = self.acl_id(&acl);
            for id in versions {
                self.versions[id].state.as_mut().expect("only a znode that exists has an ACL").acl = acl;
            }
        }
    }
}

/// Returns each ACL that some trees know of a znode. A logged one comes first, and then that of the first tree.
fn best_known<'a>(twins: impl Iterator<Item = (&'a Tree, NodeId)>) -> BTreeMap<AclKey, (Evidence, &'a [u8])> {
    let mut known = BTreeMap::new();
    for (tree, node) in twins {
        for (id, version) in tree.versions_of(node) {
            let Some(state) = tree.written(id).filter(|state| state.acl != UNKNOWN_ACL) else { continue };
            let is_logged = matches!(version.cause, Cause::Logged(Change::Created | Change::Acl));
            let found = (if is_logged { Evidence::Log } else { Evidence::Snapshot }, tree.acl(state.acl));
            let best = known.entry(AclKey::of(&state.stat)).or_insert(found);
            if found.0 > best.0 {
                *best = found;
            }
        }
    }
    known
}
