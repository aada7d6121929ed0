//! Computes and checks the successors of a batch, without changing the search.

use super::batch::{Batch, Chunk, Successor};
use crate::search::visited::Origin;
use crate::search::{Claim, Fingerprint, NeedsWriteAccess, SharedModel};
use hashbrown::HashTable;
use hashbrown::hash_table::Entry;
use rayon::prelude::*;
use std::hint::black_box;

/// The parts of a search that expansion reads.
pub(super) struct Expander<'a, M> {
    pub model: &'a M,
    pub claims: &'a [Claim],
    pub reached: &'a [Option<u32>],
}

/// Buffers that a thread reuses from state to state.
struct Scratch<M: SharedModel> {
    steps: Vec<M::Step>,
    /// The successors of one state, each with the index of its step.
    successors: Vec<(u32, M::State)>,
    /// The fingerprints of the chunk's successors.
    known: HashTable<Fingerprint>,
}

impl<M: SharedModel> Scratch<M> {
    fn new(parents: usize) -> Self {
        Self { steps: Vec::new(), successors: Vec::new(), known: HashTable::with_capacity(4 * parents) }
    }
}

impl<M: SharedModel> Expander<'_, M> {
    /// Expands each chunk as far as it can. The threads take the chunks in order, so the short ones come last.
    pub fn expand(&self, batch: &mut Batch<M::State>) {
        let unfinished = batch.chunks_mut().iter_mut().filter(|chunk| chunk.next_parent().is_some());
        unfinished.par_bridge().for_each(|chunk| self.resume(chunk));
    }

    /// Expands a chunk's remaining states, until the model needs write access or there is a finding.
    fn resume(&self, chunk: &mut Chunk<M::State>) {
        let mut scratch = Scratch::new(chunk.parents.len());
        // These states are often in another core's cache. Waiting for each in turn would take a fifth of the time.
        let states = chunk.spares.iter().chain(&chunk.parents);
        black_box(states.fold(0, |sum, state| sum ^ self.model.touch(state)));
        while chunk.next_parent().is_some() {
            if chunk.tally.has_finding || self.expand_next(chunk, &mut scratch).is_err() {
                return;
            }
        }
        chunk.spares.clear();
        chunk.sort_by_shard();
    }

    /// Expands the chunk's next state. After an error, the chunk is unchanged.
    fn expand_next(&self, chunk: &mut Chunk<M::State>, scratch: &mut Scratch<M>) -> Result<(), NeedsWriteAccess> {
        let (model, number, tally) = (self.model, chunk.next_number(), &mut chunk.tally);
        let state = &chunk.parents[tally.expanded];
        scratch.steps.clear();
        model.shared_steps(state, &mut scratch.steps)?;
        for (choice, step) in (0..).zip(&scratch.steps) {
            scratch.successors.extend(model.shared_next(state, step)?.map(|next| (choice, next)));
        }
        if scratch.successors.is_empty() {
            tally.terminal += 1;
            tally.dead_ends += u64::from(model.is_unfinished(state));
        }
        tally.expanded += 1;
        tally.parent_bytes += model.state_bytes(state);
        tally.generated += scratch.successors.len() as u64;
        for (choice, next) in scratch.successors.drain(..) {
            tally.has_finding |= self.is_forbidden(state, &scratch.steps[choice as usize], &next);
            let fingerprint = model.fingerprint(&next);
            if let Entry::Vacant(slot) = scratch.known.entry(fingerprint, |known| *known == fingerprint, |known| *known)
            {
                slot.insert(fingerprint);
                tally.has_finding |= self.is_finding(&next);
                tally.successor_bytes += model.state_bytes(&next);
                let origin = Origin::new(Some(number), choice);
                let state = copy_into(chunk.spares.pop(), next);
                chunk.successors.push(Successor { state, origin, fingerprint, sorted_index: 0 });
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
}

/// Returns `state`, in the memory of `spare` if there is one. The thread then builds its next state in the memory that
/// it has just used, and does not have to free memory that another thread allocated.
fn copy_into<State: Clone>(spare: Option<State>, state: State) -> State {
    let Some(mut spare) = spare else { return state };
    spare.clone_from(&state);
    spare
}
