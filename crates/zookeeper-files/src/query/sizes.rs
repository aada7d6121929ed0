//! The znodes whose data or list of children comes near the size that one packet may have.

use crate::{NodeId, TreeAt};
use serde::Serialize;
use std::cmp::Reverse;

/// The default of `jute.maxbuffer`. A server refuses a longer request, and a client a longer reply.
pub const MAX_PACKET_BYTES: usize = 0xfffff;
/// A reply has a header, and a length before its content.
const REPLY_BYTES: u64 = 16 + 4;
/// The reply to `getData` also has a stat.
const STAT_BYTES: u64 = 68;

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Size {
    #[serde(skip)]
    pub node: NodeId,
    pub path: String,
    /// The length of the data, or the number of children.
    pub count: u64,
    /// The length of the reply to `getData` or `getChildren`.
    pub reply_bytes: u64,
    /// Whether the reply takes at least half of the limit.
    pub near: bool,
}

impl Size {
    /// Returns the share of the limit. It is 100 or more only if a client would refuse the reply.
    pub fn percent(&self) -> u64 {
        self.reply_bytes * 100 / (MAX_PACKET_BYTES as u64 + 1)
    }

    pub fn is_over(&self) -> bool {
        self.reply_bytes > MAX_PACKET_BYTES as u64
    }
}

/// Each list has all znodes that are near the limit, largest first. If none is, it has the largest one.
#[derive(Serialize)]
pub struct Sizes {
    pub data: Vec<Size>,
    pub children: Vec<Size>,
}

impl Sizes {
    pub fn new(tree: &TreeAt<'_>) -> Self {
        let paths = tree.paths();
        let mut lists = vec![(0, REPLY_BYTES); paths.count()];
        for (node, parent) in tree.nodes().filter_map(|node| Some((node, paths.parent(node)?))) {
            let (count, bytes) = &mut lists[parent.index()];
            (*count, *bytes) = (*count + 1, *bytes + 4 + paths.name(node).len() as u64);
        }
        let data = |node| {
            let length = tree.get(node).and_then(|znode| znode.data).map_or(0, |data| data.len() as u64);
            (length, REPLY_BYTES + length + STAT_BYTES)
        };
        Self { data: largest(tree, data), children: largest(tree, |node| lists[node.index()]) }
    }
}

/// `measure` returns a znode's count and the length of its reply.
fn largest(tree: &TreeAt<'_>, measure: impl Fn(NodeId) -> (u64, u64)) -> Vec<Size> {
    let is_near = |node: &NodeId| measure(*node).1 * 2 > MAX_PACKET_BYTES as u64;
    let mut nodes: Vec<NodeId> = tree.nodes().filter(is_near).collect();
    if nodes.is_empty() {
        nodes.extend(tree.nodes().filter(|node| measure(*node).0 > 0).min_by_key(|node| Reverse(measure(*node).1)));
    }
    nodes.sort_by_key(|node| Reverse(measure(*node).1));
    let size = |node| {
        let (count, reply_bytes) = measure(node);
        Size { node, path: tree.paths().path(node), count, reply_bytes, near: is_near(&node) }
    };
    nodes.into_iter().map(size).collect()
}
