//! Expands states on several threads, with the same result as on one.
//!
//! The search takes a [`Batch`] of states from the front of its queue and handles it in two stages:
//!
//! 1. The [`Expander`] computes and checks the successors. Each thread takes some chunks of the batch.
//! 2. The [`Merger`] adds the successors to the visited set and the queue, in the order in which a single thread would
//!    have found them.
//!
//! Part of a merge is work for one thread, so the other threads expand the next batch meanwhile.
//!
//! Expansion changes nothing. If it finds that the batch violates a property, reaches a goal or might cross a bound,
//! the single-threaded code expands the batch instead. Only that code ends a search, so it always ends at the same
//! state.

mod batch;
mod expand;
mod merge;
#[cfg(test)]
mod tests;

pub(super) use self::batch::Batch;

use self::expand::Expander;
use self::merge::Merger;
use super::Search;
use crate::search::SharedModel;
use crate::search::visited::SHARDS;
use rayon::prelude::*;
use std::mem::{swap, take};

/// With large batches, the threads rarely wait for each other. With small ones, the search needs little memory.
const BATCH_LEN_PER_THREAD: usize = 1_024;
/// Fewer states are not worth waking the threads.
const MIN_BATCH_LEN: usize = 32;

impl<M: SharedModel> Search<M> {
    /// Like [`Search::advance`], but uses all threads of the current rayon pool. The verdict, the counts and the
    /// schedules are the same, unless the search stops at [`Bounds::max_bytes`](super::Bounds::max_bytes).
    ///
    /// The last merge of a call overlaps with nothing, so the budget should last for tens of milliseconds.
    pub fn advance_in_parallel(&mut self, mut budget: usize) -> bool {
        while budget > 0 && self.verdict.is_none() {
            // Batches stay within one depth. At the start of a depth, `expand` does the bookkeeping for one state.
            let left_at_depth = (self.level_end - self.covered.expanded) as usize;
            let count = left_at_depth.min(budget).max(1);
            if rayon::current_num_threads() == 1 || count < MIN_BATCH_LEN {
                self.advance(count);
            } else {
                self.advance_in_batches(count);
            }
            budget -= count;
        }
        self.verdict.is_some()
    }

    /// Expands the first `count` states of the queue.
    fn advance_in_batches(&mut self, mut count: usize) {
        let [mut previous, mut batch] = take(&mut self.batches);
        while count > 0 && self.verdict.is_none() {
            let len = count.min(rayon::current_num_threads() * BATCH_LEN_PER_THREAD);
            count -= len;
            if self.depth_cut {
                self.skip(len);
                continue;
            }
            batch.fill(&mut self.queue, len, self.covered.expanded as u32);
            self.merge_and_expand(&mut previous, &mut batch);
            if self.verdict.is_some() || batch.has_finding() || self.may_cross_bound(&batch) {
                if batch.give_back(&mut self.queue).is_err() {
                    self.stop_out_of_memory();
                }
                self.advance(len);
                continue;
            }
            self.covered.expanded += len as u64;
            self.queue_bytes -= batch.chunks().iter().map(|chunk| chunk.tally.parent_bytes).sum::<usize>();
            if self.is_at_depth_bound() {
                self.depth_cut = self.has_unvisited_successor(&batch);
                batch.finish();
            } else {
                swap(&mut previous, &mut batch);
            }
        }
        self.merge_and_expand(&mut previous, &mut batch);
        self.batches = [previous, batch];
    }

    /// Drops states at the depth bound. Once the bound is known to hide a state, their successors don't matter.
    fn skip(&mut self, count: usize) {
        self.queue_bytes -= self.queue.take(count).map(|state| self.model.state_bytes(&state)).sum::<usize>();
        self.covered.expanded += count as u64;
    }

    /// Merges `previous` while it expands `batch`. Either may be empty.
    fn merge_and_expand(&mut self, previous: &mut Batch<M::State>, batch: &mut Batch<M::State>) {
        self.model.prepare_for_threads();
        let Self { model, seen, queue, queue_bytes, covered, claims, reached, .. } = self;
        let mut merger = Merger { model: &*model, seen, queue, queue_bytes, covered };
        let expander = Expander { model: &*model, claims, reached };
        let (merged, ()) = rayon::join(|| merger.merge(previous), || expander.expand(batch));
        if merged.is_err() {
            self.stop_out_of_memory();
        }
        self.finish_with_write_access(batch);
    }

    /// Expands the states for which the model needs write access. It gets that access in the order of the queue, as it
    /// would on one thread. What it writes for one state usually lets the threads continue with many chunks.
    fn finish_with_write_access(&mut self, batch: &mut Batch<M::State>) {
        let (mut steps, mut written) = (Vec::new(), None);
        while let Some((number, state)) = batch.first_unexpanded() {
            assert_ne!(written.replace(number), Some(number), "a model needs write access at most once for a state");
            self.model.steps(state, &mut steps);
            steps.drain(..).for_each(|step| drop(self.model.next(state, &step)));
            batch.split_unexpanded();
            Expander { model: &self.model, claims: &self.claims, reached: &self.reached }.expand(batch);
        }
    }

    fn has_unvisited_successor(&self, batch: &Batch<M::State>) -> bool {
        batch.chunks().par_iter().any(|chunk| chunk.successors.iter().any(|next| !self.seen.contains(next.fingerprint)))
    }

    /// Whether the search would cross its bound on states or memory if all successors were new.
    fn may_cross_bound(&self, batch: &Batch<M::State>) -> bool {
        let chunks = batch.chunks();
        let count = |shard| chunks.iter().map(|chunk| chunk.of_shard(shard).len()).sum::<usize>();
        let states: usize = chunks.iter().map(|chunk| chunk.successors.len()).sum();
        let growth: usize = (0..SHARDS).map(|shard| self.seen.growth(shard, count(shard))).sum();
        let bytes = self.bytes() + growth + chunks.iter().map(|chunk| chunk.tally.successor_bytes).sum::<usize>();
        self.seen.len() + states >= self.bounds.max_states as usize || bytes > self.bounds.max_bytes
    }
}
