//! Adds the successors of a batch to the visited set and the queue.

use super::batch::{Batch, Chunk, Successor};
use crate::search::queue::Queue;
use crate::search::visited::{Full, Shard, VisitedSet};
use crate::search::{Coverage, SharedModel};
use rayon::prelude::*;
use std::sync::atomic::Ordering::Relaxed;

/// The parts of a search that a merge needs.
pub(super) struct Merger<'a, M: SharedModel> {
    pub model: &'a M,
    pub seen: &'a mut VisitedSet,
    pub queue: &'a mut Queue<M::State>,
    pub queue_bytes: &'a mut usize,
    pub covered: &'a mut Coverage,
}

impl<M: SharedModel> Merger<'_, M> {
    /// Merges and finishes the batch.
    pub fn merge(&mut self, batch: &mut Batch<M::State>) -> Result<(), Full> {
        if batch.chunks().is_empty() {
            return Ok(());
        }
        let flagged = self.seen.fill_shards(|shards| flag_new_states(shards, batch.chunks()));
        let merged = flagged.and_then(|()| batch.chunks_mut().iter_mut().try_for_each(|chunk| self.enqueue(chunk)));
        batch.finish();
        merged
    }

    /// Numbers and queues the chunk's new states.
    fn enqueue(&mut self, chunk: &mut Chunk<M::State>) -> Result<(), Full> {
        self.covered.generated += chunk.tally.generated;
        self.covered.terminal += chunk.tally.terminal;
        self.covered.dead_ends += chunk.tally.dead_ends;
        for Successor { state, origin, sorted_index, .. } in chunk.successors.drain(..) {
            if chunk.by_shard[sorted_index as usize].1.load(Relaxed) {
                self.seen.number(origin)?;
                *self.queue_bytes += self.model.state_bytes(&state);
                self.queue.push_back(state)?;
            } else {
                chunk.spares.push(state);
            }
        }
        Ok(())
    }
}

/// Adds the fingerprints to their shards, in order of discovery. The first occurrence of each is the new state.
fn flag_new_states<State: Sync>(shards: &mut [Shard], chunks: &[Chunk<State>]) -> Result<(), Full> {
    shards.par_iter_mut().enumerate().try_for_each(|(index, shard)| {
        for (fingerprint, is_new) in chunks.iter().flat_map(|chunk| chunk.of_shard(index)) {
            is_new.store(shard.insert(*fingerprint)?, Relaxed);
        }
        Ok(())
    })
}
