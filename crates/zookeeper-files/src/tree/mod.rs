//! The tree with its whole past: one list of versions in the order in which they arose.
//!
//! Each version links to the previous version of its znode. Following those links gives a znode's story, and undoing
//! the end of the list gives the tree at an earlier moment.

mod acl;
mod apply;
mod at;
mod paths;
mod stat;
mod storage;

pub(crate) use acl::{OPEN_ACL, OPEN_ACL_NUMBER, READ_ACL};
pub(crate) use apply::Mode;
pub use at::{TreeAt, Weight, Znode};
pub use paths::{Children, NodeId, Paths};
pub(crate) use stat::content_crc;
pub use stat::{Lifetime, Stat};

use crate::format::record::Operation;
use crate::{Change, SessionId, text};
use acl::{AclId, StrayAcl};
use std::collections::{BTreeMap, HashMap};
use storage::{Arena, Chunks, Span};

/// An index into the list of versions.
pub(crate) type VersionId = u32;
const NO_VERSION: VersionId = VersionId::MAX;

#[derive(Clone, Copy)]
pub(crate) struct State {
    pub stat: Stat,
    data: Span,
    has_data: bool,
    acl: AclId,
    content_crc: u32,
    digest: u32,
}

pub(crate) struct Version {
    pub node: NodeId,
    previous: VersionId,
    pub cause: Cause,
    /// `None` if the znode does not exist.
    pub state: Option<State>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Cause {
    /// A record in a log.
    Logged(Change),
    /// A child was created or deleted.
    Child,
    Snapshot,
}

pub(crate) struct Tree {
    pub paths: Paths,
    pub versions: Chunks<Version>,
    /// Each path's newest version.
    latest: Vec<VersionId>,
    data: Arena,
    acls: Vec<Span>,
    acl_ids: HashMap<Box<[u8]>, AclId>,
    stray_acls: BTreeMap<NodeId, StrayAcl>,
    has_doubtful_acls: bool,
    /// The znodes that each session has owned since it was last closed.
    ephemerals: BTreeMap<SessionId, Vec<NodeId>>,
    /// What records wrote to znodes whose parent was missing. ZooKeeper drops that, but an export can still save it.
    orphans: BTreeMap<VersionId, State>,
    digest: u64,
    /// What the digest gains on a server whose default charset is ASCII. Java hashes other letters of a path as `?`.
    ascii_correction: u64,
}

impl Tree {
    pub fn new() -> Self {
        Self {
            paths: Paths::new(),
            versions: Chunks::default(),
            latest: Vec::new(),
            data: Arena::default(),
            acls: Vec::new(),
            acl_ids: HashMap::new(),
            stray_acls: BTreeMap::new(),
            has_doubtful_acls: false,
            ephemerals: BTreeMap::new(),
            orphans: BTreeMap::new(),
            digest: 0,
            ascii_correction: 0,
        }
    }

    pub fn has_digest(&self, digest: u64) -> bool {
        digest == self.digest || digest == self.digest.wrapping_add(self.ascii_correction)
    }

    /// Estimates the memory in use.
    pub fn bytes(&self) -> usize {
        self.paths.bytes()
            + self.versions.bytes()
            + self.data.bytes()
            + self.latest.capacity() * 4
            + (self.acls.len() + self.stray_acls.len()) * 64
            + self.orphans.len() * 2 * size_of::<State>()
    }

    /// Returns the id of each operation's path, and pulls those znodes into the processor's cache. Many operations at
    /// once take less time than one after another.
    pub fn locate(&mut self, operations: &[Operation<'_>]) -> Vec<NodeId> {
        let nodes = self.paths.intern_all(operations.iter().map(Operation::path));
        let versions: Vec<_> = nodes.iter().filter_map(|node| self.latest(*node)).collect();
        for id in versions {
            std::hint::black_box(self.versions[id].state.as_ref().map(|state| (state.stat.czxid, state.digest)));
        }
        nodes
    }

    fn latest(&self, node: NodeId) -> Option<VersionId> {
        self.latest.get(node.index()).copied().filter(|id| *id != NO_VERSION)
    }

    fn state(&self, node: NodeId) -> Option<State> {
        self.versions[self.latest(node)?].state
    }

    /// Returns a version and the earlier ones of the same znode.
    pub fn back_from(&self, id: Option<VersionId>) -> impl Iterator<Item = (VersionId, &Version)> {
        let previous = |id: &VersionId| Some(self.versions[*id].previous).filter(|id| *id != NO_VERSION);
        std::iter::successors(id, previous).map(|id| (id, &self.versions[id]))
    }

    /// Returns a znode's versions, newest first.
    pub fn versions_of(&self, node: NodeId) -> impl Iterator<Item = (VersionId, &Version)> {
        self.back_from(self.latest(node))
    }

    /// Returns a version's state, even if ZooKeeper dropped it for lack of a parent.
    pub fn written(&self, id: VersionId) -> Option<&State> {
        self.versions[id].state.as_ref().or_else(|| self.orphans.get(&id))
    }

    /// Returns a number that tells the tree before version `end` from other trees. Unlike the digest, it leaves out the
    /// fields in which healthy servers before 3.6 may differ.
    pub fn fingerprint(&self, end: VersionId) -> u64 {
        let mark = |id: VersionId| {
            let State { stat, content_crc, .. } = (id != NO_VERSION).then(|| self.versions[id].state).flatten()?;
            Some((u64::from(content_crc) << 16 ^ stat.mzxid.0).wrapping_mul(0x9e37_79b9_7f4a_7c15).swap_bytes())
        };
        let versions = (0..end).filter(|id| !self.paths.is_internal(self.versions[*id].node));
        let gains =
            versions.map(|id| mark(id).unwrap_or(0).wrapping_sub(mark(self.versions[id].previous).unwrap_or(0)));
        gains.fold(0, u64::wrapping_add)
    }

    pub fn data(&self, state: &State) -> Option<&[u8]> {
        state.has_data.then(|| self.data.get(state.data))
    }

    fn new_state(&mut self, path: &[u8], data: Option<&[u8]>, acl: AclId, stat: Stat) -> State {
        let (span, content_crc) = (self.data.push(data.unwrap_or_default()), content_crc(path, data));
        State { stat, data: span, has_data: data.is_some(), acl, content_crc, digest: 0 }
    }

    fn push(&mut self, node: NodeId, cause: Cause, mut state: Option<State>) {
        if self.latest.len() <= node.index() {
            self.latest.resize(self.paths.count(), NO_VERSION);
        }
        if let Some(state) = &mut state {
            state.digest = state.stat.digest(state.content_crc);
        }
        let old = self.state(node);
        self.update_digest(node, old.as_ref(), state.as_ref());
        let owner = |state: Option<State>| state?.stat.session();
        if let Some(session) = owner(state).filter(|session| owner(old) != Some(*session)) {
            self.ephemerals.entry(session).or_default().push(node);
        }
        let previous = std::mem::replace(&mut self.latest[node.index()], self.versions.len());
        self.versions.push(Version { node, previous, cause, state });
    }

    fn update_digest(&mut self, node: NodeId, old: Option<&State>, new: Option<&State>) {
        let traits = self.paths.traits(node);
        if traits.internal {
            return;
        }
        let gain = |digest: &dyn Fn(&State) -> u32| {
            u64::from(new.map_or(0, digest)).wrapping_sub(old.map_or(0, digest).into())
        };
        let plain = gain(&|state| state.digest);
        if traits.beyond_ascii {
            let mut path = Vec::new();
            self.paths.write_path(node, &mut path);
            let path = text(&path).replace(|letter: char| !letter.is_ascii(), "?");
            let ascii = gain(&|state| state.stat.digest(content_crc(path.as_bytes(), self.data(state))));
            self.ascii_correction = self.ascii_correction.wrapping_add(ascii.wrapping_sub(plain));
        }
        self.digest = self.digest.wrapping_add(plain);
    }

    fn is_same(&self, one: Option<&State>, other: Option<&State>) -> bool {
        match (one, other) {
            (Some(one), Some(other)) => {
                one.stat == other.stat && one.acl == other.acl && self.data(one) == self.data(other)
            }
            (one, other) => one.is_none() && other.is_none(),
        }
    }

    /// Returns the znodes that differ from their state before version `first`.
    pub fn changed_since(&self, first: VersionId) -> impl Iterator<Item = NodeId> {
        (first..self.versions.len()).filter_map(move |id| {
            let Version { node, previous, .. } = self.versions[id];
            let is_first = previous == NO_VERSION || previous < first;
            let before = (previous != NO_VERSION).then(|| self.versions[previous].state).flatten();
            (is_first && !self.is_same(before.as_ref(), self.state(node).as_ref())).then_some(node)
        })
    }

    pub fn exists(&self, node: NodeId) -> bool {
        self.state(node).is_some()
    }

    /// Removes the versions from `first` on.
    pub fn undo_since(&mut self, first: VersionId) {
        while self.versions.len() > first {
            let Some(version) = self.versions.pop() else { break };
            self.latest[version.node.index()] = version.previous;
            self.update_digest(version.node, version.state.as_ref(), self.state(version.node).as_ref());
        }
    }
}
