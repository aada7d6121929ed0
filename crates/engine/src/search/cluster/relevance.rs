//! Tracks which messages may become irrelevant when a node changes.
//!
//! The search discards irrelevant messages, but rechecking every message in every state would be slow. Each check reads
//! some nodes, and its result stays valid until one of them changes. A step therefore rechecks only the messages that
//! depend on the acting node.

use std::sync::atomic::AtomicU32;
use std::sync::atomic::Ordering::Relaxed;

/// For each node, the bit set of messages whose relevance check has ever read that node.
///
/// Relaxed atomics are enough. A state's messages were checked when the state was built, and the threads of a search
/// synchronize between building a state and expanding it. Any further bits only cause a needless check.
#[derive(Debug)]
pub(super) struct Relevance {
    nodes: usize,
    /// The first word of each node's set, then the second word of each, and so on.
    words: Vec<AtomicU32>,
}

impl Clone for Relevance {
    fn clone(&self) -> Self {
        Self { nodes: self.nodes, words: self.words.iter().map(|word| word.load(Relaxed).into()).collect() }
    }
}

impl Relevance {
    pub fn new(nodes: usize) -> Self {
        Self { nodes, words: Vec::new() }
    }

    /// Makes room for this number of messages.
    pub fn grow(&mut self, messages: usize) {
        self.words.resize_with(messages.div_ceil(32) * self.nodes, AtomicU32::default);
    }

    /// Records that the check of `message` read the nodes in the bit set `nodes`.
    #[inline]
    pub fn note(&self, message: u32, mut nodes: u128) {
        let (first, bit) = ((message / 32) as usize * self.nodes, 1 << (message % 32));
        while nodes != 0 {
            let word = &self.words[first + nodes.trailing_zeros() as usize];
            nodes &= nodes - 1;
            // A write would take the cache line away from the other threads.
            if word.load(Relaxed) & bit == 0 {
                word.fetch_or(bit, Relaxed);
            }
        }
    }

    /// Returns one word of the bit set of messages that depend on this node.
    #[inline]
    pub fn word(&self, node: u8, index: usize) -> u32 {
        self.words[index * self.nodes + usize::from(node)].load(Relaxed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn records_a_message_under_each_node_it_depends_on() {
        let mut relevance = Relevance::new(99);
        relevance.grow(1);
        relevance.note(0, 1 << 3);
        relevance.grow(34);
        relevance.note(33, 1 << 98 | 1 << 3);
        let set = |node| [0, 1].map(|index| relevance.word(node, index));
        assert_eq!((set(3), set(98), set(0)), ([1, 2], [0, 2], [0, 0]));
    }
}
