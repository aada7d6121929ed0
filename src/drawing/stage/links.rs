//! The lines of intact and cut network links.

use super::geometry::{Detail, Point, Ring, Segment};
use crate::drawing::draw::path;
use crate::engine::node::NodeId;

#[doc(hidden)]
pub use crate::compat::drawing_stage_links::*;

/// Returns all pairs of `count` nodes, with the lower ID first.
pub fn pairs(count: u8) -> Vec<(NodeId, NodeId)> {
    let nodes: Vec<NodeId> = NodeId::all(count).collect();
    let mut pairs = Vec::with_capacity(nodes.len() * nodes.len() / 2);
    for (index, from) in nodes.iter().enumerate() {
        for to in &nodes[index + 1..] {
            pairs.push((*from, *to));
        }
    }
    pairs
}

/// In larger clusters, intact network links are not drawn.
pub const MAX_NODES_WITH_LINKS: usize = 30;

/// SVG path data for the network links.
#[derive(Default, Debug)]
pub struct LinkLines {
    /// The intact links.
    pub whole: String,
    /// The cut links.
    pub cut: String,
    /// The bars across the cut links.
    pub bars: String,
}

/// Returns the lines of all cut links, and of the intact links that `wanted` accepts. `cuts` must be sorted.
pub fn lines(ring: &Ring, cuts: &[(NodeId, NodeId)], wanted: impl Fn(NodeId, NodeId) -> bool) -> LinkLines {
    let is_cut = |from: NodeId, to: NodeId| cuts.binary_search(&(from, to)).is_ok();
    let mut lines = LinkLines::default();
    for (from, to) in pairs(ring.nodes) {
        match (is_cut(from, to), is_cut(to, from)) {
            (false, false) if wanted(from, to) => lines.whole.push_str(&path(&[ring.at(from), ring.at(to)], false)),
            (false, false) => {}
            (there, back) => {
                for (is_cut, a, b) in [(there, from, to), (back, to, from)] {
                    let way = side(ring, a, b);
                    if is_cut {
                        lines.add_cut(way);
                    } else {
                        lines.whole.push_str(&path(&[way.start, way.end], false));
                    }
                }
            }
        }
    }
    for way in if cuts.is_empty() { Vec::new() } else { ring.client_stubs(cuts) } {
        lines.add_cut(way);
    }
    lines
}

impl LinkLines {
    fn add_cut(&mut self, way: Segment) {
        self.cut.push_str(&path(&[way.start, way.end], false));
        self.bars.push_str(&bar(way));
    }
}

/// Returns the line for one direction of a network link.
fn side(ring: &Ring, from: NodeId, to: NodeId) -> Segment {
    let offset = if ring.detail == Detail::Dot { 2.0 } else { 5.0 };
    Segment { start: ring.at(from), end: ring.at(to) }.shifted(offset)
}

/// Returns the bar that marks a line as cut. A short line gets a short bar, so that a client's bars do not overlap.
fn bar(way: Segment) -> String {
    let at = way.at(0.56);
    let length = way.length().max(1.0);
    let half = (length * 0.13).min(8.0) / length;
    let (dx, dy) = ((way.end.x - way.start.x) * half, (way.end.y - way.start.y) * half);
    path(&[Point::new(at.x - dy, at.y + dx), Point::new(at.x + dy, at.y - dx)], false)
}
