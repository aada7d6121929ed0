//! Follows ZooKeeper's `ReferenceCountedACLCache` through a start from a snapshot whose table lacks an ACL.
//!
//! The replay of a create often brings the missing number back by luck. Otherwise the znode keeps a missing or a wrong
//! ACL (ZOOKEEPER-4689), and a later record that touches it can stop the server (ZOOKEEPER-4846).

use crate::format::record::Operation;
use crate::format::snapshot::Contents;
use crate::tree::OPEN_ACL_NUMBER;
use crate::{NodeId, Paths, Zxid};
use std::collections::BTreeMap;

/// What a start from a snapshot does to the ACLs.
#[derive(Clone, Copy, Default)]
pub(crate) struct AclTrouble {
    /// The record at which ZooKeeper reports "Failed to fetch acls".
    pub fails_at: Option<Zxid>,
    /// The number of znodes that end up with a missing or a wrong ACL.
    pub spoiled: usize,
    /// Whether one of those is newer than the snapshot's start, so that the server had its right ACL until it stopped.
    pub spoiled_by_start: bool,
}

struct Entry {
    acl: Vec<u8>,
    uses: usize,
}

pub(crate) struct AclCache {
    entries: BTreeMap<u64, Entry>,
    numbers: BTreeMap<Vec<u8>, u64>,
    last_number: u64,
    znodes: BTreeMap<NodeId, u64>,
    /// The znodes whose number the snapshot lacks, each with its ACL once the replay has met its create.
    dangling: BTreeMap<NodeId, Option<Vec<u8>>>,
    fails_at: Option<Zxid>,
}

impl AclCache {
    /// Returns `None` if the snapshot has every ACL that it refers to.
    pub fn load(contents: &Contents, bytes: &[u8], paths: &mut Paths) -> Option<Self> {
        if !contents.lacks_acls {
            return None;
        }
        let znodes = BTreeMap::from_iter(contents.nodes(bytes).map(|one| (paths.intern(one.path), one.acl_number)));
        let entry = |(number, range): &(u64, std::ops::Range<usize>)| {
            (*number, Entry { acl: bytes[range.clone()].to_vec(), uses: 0 })
        };
        let mut entries = BTreeMap::from_iter(contents.acls.iter().map(entry));
        let last_number = entries.keys().copied().filter(|number| *number != OPEN_ACL_NUMBER).max().unwrap_or(0);
        let mut dangling = BTreeMap::new();
        for (node, number) in znodes.iter().filter(|(_, number)| **number != OPEN_ACL_NUMBER) {
            match entries.get_mut(number) {
                Some(entry) => entry.uses += 1,
                None => _ = dangling.insert(*node, None),
            }
        }
        entries.retain(|_, entry| entry.uses > 0);
        let numbers = entries.iter().map(|(number, entry)| (entry.acl.clone(), *number)).collect();
        Some(Self { entries, numbers, last_number, znodes, dangling, fails_at: None })
    }

    /// Applies a record that follows the snapshot's start.
    pub fn apply(&mut self, zxid: Zxid, operations: &[Operation<'_>], nodes: &[NodeId], paths: &Paths) {
        for (operation, node) in operations.iter().zip(nodes) {
            let parent = paths.parent(*node).filter(|parent| self.znodes.contains_key(parent));
            match (*operation, parent, self.znodes.get(node).copied()) {
                (Operation::Create { acl, .. }, Some(parent), _) => {
                    self.fetch(parent, zxid);
                    // A znode that the snapshot already has keeps its number.
                    let number = self.acquire(acl);
                    self.znodes.entry(*node).or_insert(number);
                    self.dangling.entry(*node).and_modify(|logged| *logged = Some(acl.to_vec()));
                }
                (Operation::Delete { .. }, Some(parent), Some(number)) => {
                    self.fetch(*node, zxid);
                    self.release(number);
                    self.fetch(parent, zxid);
                    self.znodes.remove(node);
                    self.dangling.remove(node);
                }
                (Operation::SetData { .. }, _, Some(_)) => self.fetch(*node, zxid),
                (Operation::SetAcl { acl, .. }, _, Some(old)) => {
                    self.release(old);
                    let number = self.acquire(acl);
                    self.znodes.insert(*node, number);
                    self.dangling.remove(node);
                }
                _ => {}
            }
        }
    }

    fn fetch(&mut self, node: NodeId, zxid: Zxid) {
        let number = self.znodes[&node];
        if number != OPEN_ACL_NUMBER && !self.entries.contains_key(&number) {
            self.fails_at.get_or_insert(zxid);
        }
    }

    fn acquire(&mut self, acl: &[u8]) -> u64 {
        let number = *self.numbers.entry(acl.to_vec()).or_insert_with(|| {
            self.last_number = self.last_number.saturating_add(1);
            self.last_number
        });
        self.entries.entry(number).or_insert_with(|| Entry { acl: acl.to_vec(), uses: 0 }).uses += 1;
        number
    }

    fn release(&mut self, number: u64) {
        let Some(entry) = self.entries.get_mut(&number) else { return };
        entry.uses -= 1;
        if entry.uses == 0 {
            self.numbers.remove(&entry.acl);
            self.entries.remove(&number);
        }
    }

    pub fn trouble(&self) -> AclTrouble {
        let is_right = |node: &NodeId, logged: &Option<Vec<u8>>| {
            self.entries.get(&self.znodes[node]).is_some_and(|entry| Some(&entry.acl) == logged.as_ref())
        };
        let spoiled = Vec::from_iter(self.dangling.iter().filter(|(node, logged)| !is_right(node, logged)));
        AclTrouble {
            fails_at: self.fails_at,
            spoiled: spoiled.len(),
            spoiled_by_start: spoiled.iter().any(|(_, logged)| logged.is_some()),
        }
    }
}
