//! States that the threads expand together, and their successors.

use crate::engine::search::Fingerprint;
use crate::engine::search::visited::{Full, Origin, SHARDS, shard_of};
use std::collections::VecDeque;
use std::mem::take;
use std::sync::atomic::AtomicBool;

/// The length of the last chunks of a batch.
const MIN_CHUNK_LEN: usize = 8;
/// A chunk that has waited for write access to the model keeps only one thread busy, so no chunk is very long.
const MAX_CHUNK_LEN: usize = 128;

/// Consecutive states from the queue, split into chunks. A finished batch is empty, and keeps its buffers for reuse.
pub(in crate::engine::search::breadth_first) struct Batch<State> {
    chunks: Vec<Chunk<State>>,
    /// The number of chunks in use.
    len: usize,
}

impl<State> Default for Batch<State> {
    fn default() -> Self {
        Self { chunks: Vec::new(), len: 0 }
    }
}

impl<State> Batch<State> {
    pub(super) fn chunks(&self) -> &[Chunk<State>] {
        &self.chunks[..self.len]
    }

    pub(super) fn chunks_mut(&mut self) -> &mut [Chunk<State>] {
        &mut self.chunks[..self.len]
    }

    /// Takes `count` states from the front of the queue. `first_number` is the number of the first one.
    ///
    /// The first chunks are long, because neighbours in the queue share many successors, which a chunk keeps only once.
    /// The last ones are short, so that the threads finish together.
    pub(super) fn fill(&mut self, queue: &mut VecDeque<State>, count: usize, first_number: u32) {
        assert_eq!(self.len, 0, "a batch is finished before it is filled again");
        let mut taken = 0;
        while taken < count {
            let left = count - taken;
            let len = (left / (2 * rayon::current_num_threads())).clamp(MIN_CHUNK_LEN, MAX_CHUNK_LEN).min(left);
            if self.len == self.chunks.len() {
                self.chunks.push(Chunk::new());
            }
            self.chunks[self.len].refill(queue.drain(..len), first_number + taken as u32);
            self.len += 1;
            taken += len;
        }
    }

    /// Undoes [`Batch::fill`].
    pub(super) fn give_back(&mut self, queue: &mut VecDeque<State>) -> Result<(), Full> {
        for chunk in self.chunks[..take(&mut self.len)].iter_mut().rev() {
            queue.try_reserve(chunk.parents.len()).map_err(|_| Full)?;
            chunk.parents.drain(..).rev().for_each(|state| queue.push_front(state));
        }
        Ok(())
    }

    pub(super) fn finish(&mut self) {
        self.len = 0;
    }

    /// Returns the first state that has not been expanded and its number, unless a finding comes before it.
    pub(super) fn first_unexpanded(&self) -> Option<(u32, &State)> {
        let mut before_finding = self.chunks().iter().take_while(|chunk| !chunk.tally.has_finding);
        before_finding.find_map(|chunk| Some((chunk.next_number(), chunk.next_parent()?)))
    }

    pub(super) fn has_finding(&self) -> bool {
        self.chunks().iter().any(|chunk| chunk.tally.has_finding)
    }
}

pub(super) struct Successor<State> {
    pub state: State,
    pub origin: Origin,
    pub fingerprint: Fingerprint,
    /// The index in [`Chunk::by_shard`].
    pub sorted_index: u32,
}

/// What the expansion of a chunk has found so far.
#[derive(Default)]
pub(super) struct Tally {
    pub expanded: usize,
    pub generated: u64,
    pub terminal: u64,
    pub dead_ends: u64,
    pub parent_bytes: usize,
    pub successor_bytes: usize,
    /// Whether a step or successor violates a property or reaches a goal.
    pub has_finding: bool,
}

/// The states that one thread expands in one go. The alignment keeps two threads from writing to the same cache line.
#[repr(align(128))]
pub(super) struct Chunk<State> {
    pub parents: Vec<State>,
    /// The number of the first parent.
    first_number: u32,
    /// The distinct successors, in order of discovery.
    pub successors: Vec<Successor<State>>,
    /// The successors' fingerprints, stably sorted by shard. The merge sets the flags of the new ones.
    pub by_shard: Vec<(Fingerprint, AtomicBool)>,
    /// Where each shard's part of `by_shard` starts.
    shard_starts: [u32; SHARDS + 1],
    /// The states that an earlier batch no longer needs. Dropping one for each new successor lets the allocator reuse
    /// their memory within the thread, which is much faster than freeing them all at once.
    pub garbage: Vec<State>,
    pub tally: Tally,
}

impl<State> Chunk<State> {
    fn new() -> Self {
        Self {
            parents: Vec::new(),
            first_number: 0,
            successors: Vec::new(),
            by_shard: Vec::new(),
            shard_starts: [0; SHARDS + 1],
            garbage: Vec::new(),
            tally: Tally::default(),
        }
    }

    fn refill(&mut self, parents: impl Iterator<Item = State>, first_number: u32) {
        self.successors.clear();
        self.garbage.append(&mut self.parents);
        self.parents.extend(parents);
        (self.first_number, self.tally) = (first_number, Tally::default());
    }

    /// Returns the next state to expand.
    pub fn next_parent(&self) -> Option<&State> {
        self.parents.get(self.tally.expanded)
    }

    /// Returns the number of [`Chunk::next_parent`].
    pub fn next_number(&self) -> u32 {
        self.first_number + self.tally.expanded as u32
    }

    /// A counting sort.
    pub fn sort_by_shard(&mut self) {
        self.shard_starts.fill(0);
        for successor in &self.successors {
            self.shard_starts[shard_of(successor.fingerprint) + 1] += 1;
        }
        (0..SHARDS).for_each(|shard| self.shard_starts[shard + 1] += self.shard_starts[shard]);
        self.by_shard.resize_with(self.successors.len(), Default::default);
        let mut next_index = self.shard_starts;
        for successor in &mut self.successors {
            let index = &mut next_index[shard_of(successor.fingerprint)];
            successor.sorted_index = *index;
            self.by_shard[*index as usize].0 = successor.fingerprint;
            *index += 1;
        }
    }

    pub fn of_shard(&self, shard: usize) -> &[(Fingerprint, AtomicBool)] {
        &self.by_shard[self.shard_starts[shard] as usize..self.shard_starts[shard + 1] as usize]
    }
}
