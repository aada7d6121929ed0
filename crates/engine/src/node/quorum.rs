//! Quorum sizes.

/// Returns more than half of the nodes: the smallest size at which any two sets of nodes intersect.
pub fn majority(node_count: u8) -> u8 {
    node_count / 2 + 1
}

/// Given one number per voter, returns the highest number that a majority of the voters has reached.
pub fn reached_by_majority<T: Ord + Copy + Default>(numbers: impl Iterator<Item = T>) -> T {
    let mut numbers: Vec<T> = numbers.collect();
    numbers.sort_unstable();
    numbers.iter().rev().nth(numbers.len() / 2).copied().unwrap_or_default()
}

/// Returns half of the nodes, rounded up. This is too small for a quorum if the number of nodes is even (see
/// [`Variant::HalfQuorum`](super::Variant::HalfQuorum)).
pub fn half(node_count: u8) -> u8 {
    node_count.div_ceil(2)
}

/// The number of acceptors that each phase needs. The sizes are safe if every phase-1 quorum intersects every phase-2
/// quorum, that is, if their sum exceeds the number of acceptors (Flexible Paxos, section 3).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Quorums {
    /// Promises needed before a value may be proposed.
    pub phase1: u8,
    /// Votes needed for a value to be chosen.
    pub phase2: u8,
}

impl Quorums {
    /// A majority for both phases, as in Paxos Made Simple.
    pub fn majorities(node_count: u8) -> Self {
        let enough = majority(node_count);
        Self { phase1: enough, phase2: enough }
    }

    /// Half of the nodes for both phases, which is a mistake.
    pub fn halves(node_count: u8) -> Self {
        let enough = half(node_count);
        Self { phase1: enough, phase2: enough }
    }

    /// Whether every phase-1 quorum intersects every phase-2 quorum.
    pub fn intersect(self, node_count: u8) -> bool {
        u16::from(self.phase1) + u16::from(self.phase2) > u16::from(node_count)
    }
}

#[cfg(test)]
mod tests {
    use super::{Quorums, half, majority};

    /// The cluster size, its majority, and the point of the case.
    const TABLE: [(u8, u8, &str); 8] = [
        (4, 3, "an even cluster: two of four are only half, and the other half could choose something else"),
        (1, 1, "a cluster of one decides alone"),
        (2, 2, "two nodes need both: no failure is survived"),
        (3, 2, "the smallest cluster that survives a failure"),
        (5, 3, "survives two"),
        (6, 4, "survives two as well: the sixth node buys nothing"),
        (98, 50, "half of an even cluster is never enough"),
        (99, 50, "the largest cluster here"),
    ];

    #[test]
    fn majorities() {
        for (nodes, expected, shows) in TABLE {
            assert_eq!(majority(nodes), expected, "{nodes} nodes: {shows}");
            assert!(2 * u32::from(majority(nodes)) > u32::from(nodes), "two majorities of {nodes} must intersect");
            assert!(2 * u32::from(majority(nodes) - 1) <= u32::from(nodes), "the majority of {nodes} is the smallest");
        }
    }

    #[test]
    fn halves_intersect_only_in_odd_clusters() {
        for nodes in 1..=99 {
            assert!(Quorums::majorities(nodes).intersect(nodes));
            assert_eq!(Quorums::halves(nodes).intersect(nodes), nodes % 2 == 1, "{nodes} nodes");
            assert_eq!(half(nodes) == majority(nodes), nodes % 2 == 1, "{nodes} nodes");
        }
    }

    #[test]
    fn flexible_quorums_intersect_if_their_sum_exceeds_the_cluster_size() {
        for (phase1, phase2, meet) in [(4, 2, true), (2, 4, true), (1, 5, true), (2, 3, false), (1, 1, false)] {
            assert_eq!(Quorums { phase1, phase2 }.intersect(5), meet, "{phase1} and {phase2} of 5");
        }
    }
}
