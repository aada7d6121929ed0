//! Expands states on several threads, with the same result as on one.
//!
//! The search takes a batch of states from the front of its queue and works through three phases:
//!
//! 1. Each thread expands some [`Chunk`]s of the batch and checks the successors.
//! 2. Each thread adds the successors to some shards of the visited set, in the order in which a single thread would
//!    have found them. The first occurrence of a fingerprint is the new state.
//! 3. One thread numbers the new states and queues them.
//!
//! Phase 1 changes nothing. If it finds that the batch violates a property, reaches a goal or might cross a bound, the
//! single-threaded code expands the batch instead. Only that code ends a search, so it always ends at the same state.

use super::Search;
use crate::engine::search::visited::{Full, Origin, SHARDS, Shard, shard_of};
use crate::engine::search::{Claim, Fingerprint, NeedsWriteAccess, SearchVerdict, SharedModel};
use hashbrown::HashTable;
use hashbrown::hash_table::Entry;
use rayon::prelude::*;
use std::mem::take;
use std::ops::Range;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;

/// The number of states in a chunk. Neighbours in the queue share many successors, which a chunk keeps only once.
const CHUNK_LEN: usize = 128;
/// With many chunks each, the threads wait only briefly for the last one. With few, a batch needs little memory.
const CHUNKS_PER_THREAD: usize = 24;

struct Successor<State> {
    state: State,
    origin: Origin,
    fingerprint: Fingerprint,
    /// The index in [`Chunk::by_shard`].
    sorted_index: u32,
}

/// Consecutive states of the queue, and what their expansion found. The next batch reuses the buffers.
pub(super) struct Chunk<State> {
    /// The positions in the queue that remain to be expanded.
    remaining: Range<usize>,
    /// The distinct successors, in order of discovery.
    successors: Vec<Successor<State>>,
    /// The successors' fingerprints, stably sorted by shard. Phase 2 sets the flags of the new ones.
    by_shard: Vec<(Fingerprint, AtomicBool)>,
    /// Where each shard's part of `by_shard` starts.
    shard_starts: [u32; SHARDS + 1],
    /// The states that the previous batch no longer needs. Dropping one for each new successor lets the allocator
    /// reuse their memory within the thread, which is much faster than freeing them all at once.
    garbage: Vec<State>,
    /// The size of the successors in bytes.
    bytes: usize,
    generated: u64,
    terminal: u64,
    dead_ends: u64,
    /// Whether a step or successor violates a property or reaches a goal.
    has_finding: bool,
}

impl<State> Chunk<State> {
    fn new() -> Self {
        Self {
            remaining: 0..0,
            successors: Vec::new(),
            by_shard: Vec::new(),
            shard_starts: [0; SHARDS + 1],
            garbage: Vec::new(),
            bytes: 0,
            generated: 0,
            terminal: 0,
            dead_ends: 0,
            has_finding: false,
        }
    }

    fn reset(&mut self, remaining: Range<usize>) {
        self.successors.clear();
        self.by_shard.clear();
        let (successors, by_shard, garbage) =
            (take(&mut self.successors), take(&mut self.by_shard), take(&mut self.garbage));
        *self = Self { remaining, successors, by_shard, garbage, ..Self::new() };
    }

    /// A counting sort.
    fn sort_by_shard(&mut self) {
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

    fn of_shard(&self, shard: usize) -> &[(Fingerprint, AtomicBool)] {
        &self.by_shard[self.shard_starts[shard] as usize..self.shard_starts[shard + 1] as usize]
    }
}

/// Buffers that a thread reuses from chunk to chunk.
struct Scratch<M: SharedModel> {
    steps: Vec<M::Step>,
    /// The successors of one state, each with the index of its step.
    successors: Vec<(u32, M::State)>,
    /// The fingerprints of the chunk's successors.
    known: HashTable<Fingerprint>,
}

impl<M: SharedModel> Scratch<M> {
    fn new() -> Self {
        Self { steps: Vec::new(), successors: Vec::new(), known: HashTable::with_capacity(8 * CHUNK_LEN) }
    }
}

impl<M: SharedModel> Search<M> {
    /// Like [`Search::advance`], but uses all threads of the current rayon pool. The verdict, the counts and the
    /// schedules are the same, unless the search stops at [`Bounds::max_bytes`](super::Bounds::max_bytes).
    pub fn advance_in_parallel(&mut self, mut budget: usize) -> bool {
        let threads = rayon::current_num_threads();
        while budget > 0 && self.verdict.is_none() {
            // A batch stays within one depth. At the start of a depth, `expand` does the bookkeeping for one state.
            let left_at_depth = (self.level_end - self.covered.expanded) as usize;
            let batch = left_at_depth.min(budget).min(threads * CHUNKS_PER_THREAD * CHUNK_LEN).max(1);
            if threads == 1 || batch <= CHUNK_LEN || !self.expand_batch(batch) {
                self.advance(batch);
            }
            budget -= batch;
        }
        self.verdict.is_some()
    }

    /// Expands the first states of the queue. Returns `false` if it left them to the single-threaded code.
    fn expand_batch(&mut self, batch: usize) -> bool {
        let (mut buffers, count) = (take(&mut self.chunks), batch.div_ceil(CHUNK_LEN));
        buffers.resize_with(buffers.len().max(count), Chunk::new);
        let chunks = &mut buffers[..count];
        for (chunk, start) in chunks.iter_mut().zip((0..).step_by(CHUNK_LEN)) {
            chunk.reset(start..batch.min(start + CHUNK_LEN));
        }
        let is_at_bound = self.covered.depth >= self.bounds.max_depth;
        let is_done = if is_at_bound { self.probe_successors(chunks) } else { self.visit_chunks(chunks) };
        if is_done {
            self.remove_batch(batch, chunks);
        }
        self.chunks = buffers;
        is_done
    }

    fn visit_chunks(&mut self, chunks: &mut [Chunk<M::State>]) -> bool {
        self.expand_chunks(chunks);
        if chunks.iter().any(|chunk| chunk.has_finding) || self.may_cross_bound(chunks) {
            return false;
        }
        let inserted = self.seen.fill_shards(|shards| insert_successors(shards, chunks));
        if inserted.and_then(|()| chunks.iter_mut().try_for_each(|chunk| self.enqueue(chunk))).is_err() {
            self.verdict = Some(SearchVerdict::OutOfMemory);
        }
        true
    }

    /// Handles a batch at the depth bound, where the only question is whether the bound hides any state.
    fn probe_successors(&mut self, chunks: &mut [Chunk<M::State>]) -> bool {
        if self.depth_cut {
            chunks.iter_mut().for_each(|chunk| chunk.garbage.clear());
            return true;
        }
        self.expand_chunks(chunks);
        if chunks.iter().any(|chunk| chunk.has_finding) {
            return false;
        }
        let hides_state = |chunk: &Chunk<_>| chunk.by_shard.iter().any(|(known, _)| !self.seen.contains(*known));
        self.depth_cut = chunks.par_iter().any(hides_state);
        true
    }

    /// Phase 1.
    fn expand_chunks(&mut self, chunks: &mut [Chunk<M::State>]) {
        self.model.prepare_for_threads();
        chunks.par_iter_mut().with_max_len(1).for_each_init(Scratch::new, |scratch, chunk| self.resume(chunk, scratch));
        // The model gets write access in the order of the queue, as it would on one thread.
        let mut scratch = Scratch::new();
        for chunk in chunks {
            while !chunk.remaining.is_empty() && !chunk.has_finding {
                let state = &self.queue[chunk.remaining.start];
                scratch.steps.clear();
                self.model.steps(state, &mut scratch.steps);
                scratch.steps.iter().for_each(|step| drop(self.model.next(state, step)));
                let before = chunk.remaining.start;
                self.resume(chunk, &mut scratch);
                assert!(chunk.remaining.start > before, "a model needs write access at most once for each state");
            }
            if chunk.has_finding {
                return;
            }
        }
    }

    /// Expands a chunk's remaining states, until the model needs write access or there is a finding.
    fn resume(&self, chunk: &mut Chunk<M::State>, scratch: &mut Scratch<M>) {
        scratch.known.clear();
        while !chunk.remaining.is_empty() {
            if chunk.has_finding || self.expand_into(chunk, scratch).is_err() {
                return;
            }
            chunk.remaining.start += 1;
        }
        chunk.garbage.clear();
        chunk.sort_by_shard();
    }

    /// Expands the chunk's next state. After an error, the chunk is unchanged.
    fn expand_into(&self, chunk: &mut Chunk<M::State>, scratch: &mut Scratch<M>) -> Result<(), NeedsWriteAccess> {
        let (model, state) = (&self.model, &self.queue[chunk.remaining.start]);
        scratch.steps.clear();
        scratch.successors.clear();
        model.shared_steps(state, &mut scratch.steps)?;
        for (choice, step) in (0..).zip(&scratch.steps) {
            scratch.successors.extend(model.shared_next(state, step)?.map(|next| (choice, next)));
        }
        if scratch.successors.is_empty() {
            chunk.terminal += 1;
            chunk.dead_ends += u64::from(model.is_unfinished(state));
        }
        chunk.generated += scratch.successors.len() as u64;
        let parent = self.covered.expanded as u32 + chunk.remaining.start as u32;
        for (choice, next) in scratch.successors.drain(..) {
            chunk.has_finding |= self.is_forbidden(state, &scratch.steps[choice as usize], &next);
            let fingerprint = model.fingerprint(&next);
            if let Entry::Vacant(slot) = scratch.known.entry(fingerprint, |known| *known == fingerprint, |known| *known)
            {
                slot.insert(fingerprint);
                chunk.has_finding |= self.is_finding(&next);
                chunk.bytes += model.state_bytes(&next);
                let origin = Origin::new(Some(parent), choice);
                chunk.successors.push(Successor { state: next, origin, fingerprint, sorted_index: 0 });
                chunk.garbage.pop();
            }
        }
        Ok(())
    }

    fn is_forbidden(&self, before: &M::State, step: &M::Step, after: &M::State) -> bool {
        let mut of_steps = (0..self.claims.len()).filter(|index| self.claims[*index] == Claim::EachStep);
        of_steps.any(|index| !self.model.shared_step_holds(index, before, step, after))
    }

    /// Whether the state violates an invariant or reaches a goal for the first time.
    fn is_finding(&self, state: &M::State) -> bool {
        self.claims.iter().enumerate().any(|(index, claim)| match claim {
            Claim::Always => !self.model.shared_holds(index, state),
            Claim::Sometimes => self.reached[index].is_none() && self.model.shared_holds(index, state),
            Claim::EachStep => false,
        })
    }

    /// Whether the search would cross its bound on states or memory if all successors were new.
    fn may_cross_bound(&self, chunks: &[Chunk<M::State>]) -> bool {
        let count = |shard| chunks.iter().map(|chunk| chunk.of_shard(shard).len()).sum::<usize>();
        let states: usize = chunks.iter().map(|chunk| chunk.successors.len()).sum();
        let growth: usize = (0..SHARDS).map(|shard| self.seen.growth(shard, count(shard))).sum();
        let bytes = self.bytes() + growth + chunks.iter().map(|chunk| chunk.bytes).sum::<usize>();
        self.seen.len() + states >= self.bounds.max_states as usize || bytes > self.bounds.max_bytes
    }

    /// Moves the expanded states from the queue to the chunks' garbage.
    fn remove_batch(&mut self, batch: usize, chunks: &mut [Chunk<M::State>]) {
        for (index, state) in self.queue.drain(..batch).enumerate() {
            self.queue_bytes -= self.model.state_bytes(&state);
            chunks[index / CHUNK_LEN].garbage.push(state);
        }
        self.covered.expanded += batch as u64;
    }

    /// Phase 3.
    fn enqueue(&mut self, chunk: &mut Chunk<M::State>) -> Result<(), Full> {
        self.covered.generated += chunk.generated;
        self.covered.terminal += chunk.terminal;
        self.covered.dead_ends += chunk.dead_ends;
        for Successor { state, origin, sorted_index, .. } in chunk.successors.drain(..) {
            if chunk.by_shard[sorted_index as usize].1.load(Relaxed) {
                self.seen.number(origin)?;
                self.queue_bytes += self.model.state_bytes(&state);
                self.queue.try_reserve(1).map_err(|_| Full)?;
                self.queue.push_back(state);
            } else {
                chunk.garbage.push(state);
            }
        }
        Ok(())
    }
}

/// Phase 2.
fn insert_successors<State: Sync>(shards: &mut [Shard], chunks: &[Chunk<State>]) -> Result<(), Full> {
    shards.par_iter_mut().enumerate().try_for_each(|(index, shard)| {
        for (fingerprint, is_new) in chunks.iter().flat_map(|chunk| chunk.of_shard(index)) {
            is_new.store(shard.insert(*fingerprint)?, Relaxed);
        }
        Ok(())
    })
}
