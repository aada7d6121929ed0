//! States that the threads expand together, and their successors.

use crate::search::Fingerprint;
use crate::search::queue::Queue;
use crate::search::visited::{Full, Origin, SHARDS, shard_of};
use std::mem::take;
use std::sync::atomic::AtomicBool;

/// The length of the last chunks of a batch.
const MIN_CHUNK_LEN: usize = 8;
/// The length of the first chunks of a batch.
const MAX_CHUNK_LEN: usize = 128;

/// Consecutive states from the queue, split into chunks. A finished batch is empty, and keeps its buffers for reuse.
pub(in crate::search::breadth_first) struct Batch<State> {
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
    pub(super) fn fill(&mut self, queue: &mut Queue<State>, count: usize, first_number: u32) {
        assert_eq!(self.len, 0, "a batch is finished before it is filled again");
        self.chunks.sort_unstable_by_key(|chunk| chunk.home);
        let mut taken = 0;
        while taken < count {
            let len = chunk_len(count - taken).min(count - taken);
            self.insert_chunk(self.len, queue.take(len), first_number + taken as u32);
            taken += len;
        }
    }

    /// Splits the unexpanded rest of each chunk, so that a few interrupted chunks can keep all threads busy.
    pub(super) fn split_unexpanded(&mut self) {
        let mut left: usize = self.chunks().iter().map(Chunk::unexpanded).sum();
        let mut index = 0;
        while index < self.len {
            let chunk = &mut self.chunks[index];
            let kept = chunk_len(left).min(chunk.unexpanded());
            if kept < chunk.unexpanded() {
                let number = chunk.next_number() + kept as u32;
                let rest = chunk.parents.split_off(chunk.tally.expanded + kept);
                self.insert_chunk(index + 1, rest.into_iter(), number);
            }
            (left, index) = (left - kept, index + 1);
        }
    }

    fn insert_chunk(&mut self, index: usize, parents: impl Iterator<Item = State>, first_number: u32) {
        if self.len == self.chunks.len() {
            self.chunks.push(Chunk::new(self.len));
        }
        self.chunks[self.len].refill(parents, first_number);
        self.len += 1;
        self.chunks[index..self.len].rotate_right(1);
    }

    /// Undoes [`Batch::fill`].
    pub(super) fn give_back(&mut self, queue: &mut Queue<State>) -> Result<(), Full> {
        for chunk in self.chunks[..take(&mut self.len)].iter_mut().rev() {
            chunk.parents.drain(..).rev().try_for_each(|state| queue.push_front(state))?;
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

/// Returns the length of the next chunk, given the number of states that are left to distribute.
fn chunk_len(left: usize) -> usize {
    (left / (2 * rayon::current_num_threads())).clamp(MIN_CHUNK_LEN, MAX_CHUNK_LEN)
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
    /// The index in a freshly filled batch. If chunks changed places, all their buffers would grow to the largest size.
    home: usize,
    pub parents: Vec<State>,
    /// The number of the first parent.
    first_number: u32,
    /// The distinct successors, in order of discovery.
    pub successors: Vec<Successor<State>>,
    /// The successors' fingerprints, stably sorted by shard. The merge sets the flags of the new ones.
    pub by_shard: Vec<(Fingerprint, AtomicBool)>,
    /// Where each shard's part of `by_shard` starts.
    shard_starts: [u32; SHARDS + 1],
    /// The states that an earlier batch no longer needs. New successors reuse their memory.
    pub spares: Vec<State>,
    pub tally: Tally,
}

impl<State> Chunk<State> {
    fn new(home: usize) -> Self {
        Self {
            home,
            parents: Vec::new(),
            first_number: 0,
            successors: Vec::new(),
            by_shard: Vec::new(),
            shard_starts: [0; SHARDS + 1],
            spares: Vec::new(),
            tally: Tally::default(),
        }
    }

    fn refill(&mut self, parents: impl Iterator<Item = State>, first_number: u32) {
        self.successors.clear();
        self.spares.append(&mut self.parents);
        self.parents.extend(parents);
        (self.first_number, self.tally) = (first_number, Tally::default());
    }

    /// Returns the next state to expand.
    pub fn next_parent(&self) -> Option<&State> {
        self.parents.get(self.tally.expanded)
    }

    fn unexpanded(&self) -> usize {
        self.parents.len() - self.tally.expanded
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
