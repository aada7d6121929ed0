//! A subtree at a moment, with all that is needed to create it again. `data --help` describes its JSON.

use super::{Found, When, find};
use crate::{AclEntry, Children, Lifetime, NodeId, Server, SessionId, Time, Zxid};
use serde::{Serialize, Serializer};
use std::borrow::Cow;

/// Returns `None` for bytes that are not text.
pub fn as_text(bytes: &[u8]) -> Option<&str> {
    let is_binary = |letter: char| letter.is_control() && !letter.is_ascii_whitespace();
    str::from_utf8(bytes).ok().filter(|text| !text.contains(is_binary))
}

/// A znode's data. In JSON, it is `data` and its `encoding`.
pub struct Content<'a>(pub Option<Cow<'a, [u8]>>);

impl Serialize for Content<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (encoding, data) = match self.0.as_deref().map(|bytes| as_text(bytes).ok_or(bytes)).transpose() {
            Ok(text) => ("utf8", text.map(Cow::from)),
            Err(bytes) => ("base64", Some(data_encoding::BASE64.encode(bytes).into())),
        };
        serializer.collect_map([("encoding", Some(encoding)), ("data", data.as_deref())])
    }
}

#[derive(Serialize)]
pub struct ExportedZnode<'a> {
    pub path: String,
    #[serde(flatten)]
    pub content: Content<'a>,
    #[serde(serialize_with = "acl")]
    pub acl: Vec<AclEntry>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) acl_unknown: bool,
    #[serde(flatten, serialize_with = "lifetime")]
    pub lifetime: Lifetime,
    czxid: Zxid,
    mzxid: Zxid,
    ctime: Time,
    mtime: Time,
    version: i32,
    #[serde(skip)]
    pub(super) at_end: Option<AtEnd>,
}

/// A znode that exists at the end of the files.
pub(super) struct AtEnd {
    pub acl: Vec<AclEntry>,
    pub is_acl_known: bool,
    pub has_same_data: bool,
}

fn acl<S: Serializer>(acl: &[AclEntry], serializer: S) -> Result<S::Ok, S::Error> {
    #[derive(Serialize)]
    struct Entry<'a> {
        scheme: &'a str,
        id: &'a str,
        permissions: &'a str,
    }
    serializer.collect_seq(acl.iter().map(|AclEntry { scheme, id, permissions }| Entry { scheme, id, permissions }))
}

fn lifetime<S: Serializer>(lifetime: &Lifetime, serializer: S) -> Result<S::Ok, S::Error> {
    #[derive(Serialize)]
    #[serde(tag = "kind", rename_all = "lowercase")]
    enum Tagged {
        Persistent,
        Ephemeral { owner: SessionId },
        Container,
        Ttl { ttl: u64 },
    }
    match *lifetime {
        Lifetime::Persistent => Tagged::Persistent,
        Lifetime::Ephemeral(owner) => Tagged::Ephemeral { owner },
        Lifetime::Container => Tagged::Container,
        Lifetime::Ttl(ttl) => Tagged::Ttl { ttl },
    }
    .serialize(serializer)
}

#[derive(Serialize)]
pub struct Subtree<'a> {
    pub server: &'a str,
    pub zxid: Zxid,
    pub time: Time,
    /// The caller's sentences about why the subtree may be wrong.
    pub warnings: Vec<String>,
    /// Each znode comes before its children, and siblings are in order of name.
    pub nodes: Vec<ExportedZnode<'a>>,
    /// The znodes between the root and the subtree, from the top down.
    #[serde(skip)]
    pub(super) ancestors: Vec<ExportedZnode<'a>>,
}

impl Subtree<'_> {
    /// Notes which znodes exist at the end of the subtree's own history. The export of a backup is meant for the live
    /// servers, so their ACLs come first. Another backup has no say.
    pub fn compare_with_ends(&mut self, histories: &[Vec<&Server>]) {
        let Some(top) = self.ancestors.first().or(self.nodes.first()) else { return };
        let is_live = |history: &&Vec<&Server>| history.iter().any(|server| !server.is_backup() && !server.is_blank());
        let own = histories.iter().find(|history| history.iter().any(|server| server.name == self.server));
        let live = histories.iter().filter(is_live).filter(|_| !own.as_ref().is_some_and(is_live));
        let now = When { point: None, before_deletion: false };
        let ends: Vec<Found<'_>> = live.chain(own).filter_map(|servers| find(servers, &top.path, now).ok()).collect();
        for znode in self.ancestors.iter_mut().chain(&mut self.nodes) {
            let last = ends.iter().find_map(|Found { tree, .. }| tree.get(tree.paths().find(&znode.path)?));
            znode.at_end = last.map(|last| AtEnd {
                acl: last.acl(),
                is_acl_known: last.is_acl_known(),
                has_same_data: last.data == znode.content.0,
            });
        }
    }

    /// Returns the paths that exist at the end of the files, but with another ACL.
    pub fn changed_acls(&self) -> Vec<String> {
        let changed = self.nodes.iter().filter(|znode| znode.at_end.as_ref().is_some_and(|end| end.acl != znode.acl));
        changed.map(|znode| znode.path.clone()).collect()
    }
}

impl<'a> Found<'a> {
    /// The number of znodes and bytes in the subtree.
    pub fn weight(&self) -> crate::Weight {
        self.tree.weight(self.node)
    }

    /// Returns the paths in the subtree whose ACL no file tells. An export gives them one that permits nothing.
    pub fn unknown_acls(&self) -> Vec<String> {
        if !self.moment.server.tree.has_doubtful_acls() {
            return Vec::new();
        }
        let is_within = |node: &NodeId| self.tree.paths().lineage(*node).any(|above| above == self.node);
        self.tree.unknown_acls(self.tree.nodes().filter(is_within))
    }

    /// Exports the znode without its children.
    pub fn alone(&self, warnings: Vec<String>) -> Subtree<'a> {
        self.export(vec![self.node], warnings)
    }

    /// Exports the znode and all below it. `children` must be those of the same server.
    pub fn subtree(&self, children: &mut Children, warnings: Vec<String>) -> Subtree<'a> {
        let (mut nodes, mut stack) = (Vec::new(), vec![self.node]);
        while let Some(node) = stack.pop() {
            nodes.push(node);
            let children = children.by_name(node, self.tree.paths());
            // After a gap, znodes may lie below a missing one.
            stack.extend(children.iter().rev().filter(|child| self.tree.weight(**child).nodes > 0));
        }
        let mut subtree = self.export(nodes, warnings);
        let above = self.tree.paths().lineage(self.node).skip(1).filter(|node| *node != NodeId::ROOT);
        subtree.ancestors = above.filter_map(|node| self.export_znode(node)).collect();
        subtree.ancestors.reverse();
        subtree.compare_with_ends(&[vec![self.moment.server]]);
        subtree
    }

    fn export(&self, nodes: Vec<NodeId>, warnings: Vec<String>) -> Subtree<'a> {
        let (server, header) = (&self.moment.server.name, self.moment.header());
        let nodes = nodes.into_iter().filter_map(|node| self.export_znode(node)).collect();
        Subtree { server, zxid: header.zxid, time: header.time, warnings, nodes, ancestors: Vec::new() }
    }

    fn export_znode(&self, node: NodeId) -> Option<ExportedZnode<'a>> {
        let znode = self.tree.get(node)?;
        let crate::Stat { czxid, mzxid, ctime, mtime, version, .. } = *znode.stat;
        Some(ExportedZnode {
            path: self.tree.paths().path(node),
            acl: znode.acl(),
            acl_unknown: !znode.is_acl_known(),
            lifetime: znode.stat.lifetime(),
            content: Content(znode.data),
            czxid,
            mzxid,
            ctime,
            mtime,
            version,
            at_end: None,
        })
    }
}

#[cfg(test)]
impl ExportedZnode<'static> {
    pub(super) fn plain(path: &str, data: Option<&[u8]>) -> Self {
        let (path, content) = (path.to_owned(), Content(data.map(|data| data.to_vec().into())));
        let (acl, lifetime) = (AclEntry::parse_all(crate::tree::OPEN_ACL), Lifetime::Persistent);
        let (zxid, time) = Default::default();
        Self {
            path,
            content,
            acl,
            acl_unknown: false,
            lifetime,
            czxid: zxid,
            mzxid: zxid,
            ctime: time,
            mtime: time,
            version: 0,
            at_end: None,
        }
    }
}
