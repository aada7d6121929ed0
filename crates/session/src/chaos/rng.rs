//! Deterministic random numbers. The nth draw depends only on the seed and n, so it is the same on every machine.

use paxos_engine::node::Projection;
use paxos_engine::sim::{self, DrawPurpose};

/// A seeded random number generator.
pub struct SeededRng {
    seed: u64,
    draw_count: u32,
}

impl SeededRng {
    pub fn new(seed: u64) -> Self {
        Self { seed, draw_count: 0 }
    }

    /// Returns a uniform number in `0..below`, or 0 if that range is empty.
    pub fn below(&mut self, below: u64) -> u64 {
        let mut key = Projection::default();
        key.u32(self.draw_count);
        self.draw_count += 1;
        sim::scale(sim::draw(self.seed, DrawPurpose::Chaos, &key), below)
    }

    /// Returns true with probability `1 / n`.
    pub fn once_in(&mut self, n: u64) -> bool {
        self.below(n) == 0
    }

    /// Returns a random index in `0..length`, or `None` if `length` is 0.
    pub fn place(&mut self, length: usize) -> Option<usize> {
        let index = usize::try_from(self.below(length as u64)).ok()?;
        (index < length).then_some(index)
    }

    /// Returns a random element, or `None` if the slice is empty.
    pub fn pick<'a, T>(&mut self, items: &'a [T]) -> Option<&'a T> {
        self.place(items.len()).map(|index| &items[index])
    }
}
