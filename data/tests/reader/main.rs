//! Tests of the reader through its public interface.

mod damage;
mod histories;
mod queries;
mod recorded;

use paxos_playground_data::{Ensemble, Limits, Server};

type Files = Vec<(String, Vec<u8>)>;

fn ensemble(files: &Files) -> Ensemble {
    Ensemble::from_memory(files, Limits::BROWSER).expect("the files can be read")
}

fn server(files: &Files) -> Server {
    ensemble(files).servers.remove(0)
}

/// A seeded generator (xorshift).
struct Random(u64);

impl Random {
    fn new(seed: u64) -> Self {
        Self(seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1)
    }

    fn below(&mut self, bound: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 >> 16) as usize % bound
    }
}
