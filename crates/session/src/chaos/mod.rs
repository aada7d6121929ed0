//! Randomized fault injection. Each run injects faults drawn from a seed, then heals them and requires progress. A
//! failing run is shrunk to a minimal counterexample.
//!
//! A run is a [`scenario`](crate::scenario): the original settings, its own seed, and a list of timed commands. A
//! counterexample can therefore be saved as text, shared as a link and replayed as a test. To reach thousands of runs
//! per second, chaos drives a [`Simulation`](paxos_engine::sim::Simulation) directly, without history or views.
//!
//! 1. **Faults.** After a request at tick 0, the run draws 8 to 55 commands (for a log, 16 to 95 with longer gaps).
//!    Each draw depends on the current state, so message faults hit messages that are in flight. Connections never
//!    duplicate messages, and break when they lose one. A run enables each fault with probability 2/3, because runs
//!    with every fault all look alike. Paxos does not tolerate wiped disks, so the scenario's `allow` line and body
//!    limit their number (zero by default). All other faults must be harmless, so the limits on crashes and ballots are
//!    ignored.
//! 2. **Safety.** After every event, each [`Property`] of the protocol is checked on the slots that the event touched.
//! 3. **Progress.** All faults are healed and one more request is sent. Within [`ChaosConfig::patience_ticks`], its
//!    proposer must learn a decision, or, for a log, every client must get its answer. Runs with `election oracle` are
//!    exempt. Safety checks continue to the end.
//!
//! [`ChaosSearch`] runs seeds in batches, so that a worker can report progress and be cancelled. Finding nothing proves
//! nothing.
//!
//! # Modules
//!
//! `search` tries seeds, and `run` plays the three phases of one seed with a `runner`. `faults` draws commands from
//! `rng` within the limits of `config`, and `liveness` defines progress. `shrink` minimizes a failure with `replay`.
//! `code_test` implements [`NodeTest`], which ignores time and aims its faults.

pub mod captions;
mod code_test;
mod config;
mod faults;
pub(crate) mod liveness;
mod replay;
mod rng;
pub(crate) mod run;
mod runner;
mod search;
mod shrink;

pub use code_test::{
    NodeTest, TEST_SEED, TEST_WORK, TestFailure, TestFinding, TestProgress, TestVerdict, planned_test_work,
};
pub use config::ChaosConfig;
pub use replay::Script;
pub use rng::SeededRng;
pub use run::{ChaosRun, run};
pub use runner::{deadline, healing_commands, is_up};
pub use search::{ChaosBatch, ChaosFinding, ChaosProgress, ChaosSearch, ChaosVerdict, MAX_TRIALS};
pub use shrink::Shrinker;

use paxos_engine::sim::Moment;
use paxos_engine::world::Property;

/// The maximum number of events in a chaos run.
pub const MAX_EVENTS: usize = 50_000;

/// The reason why a run failed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ChaosFailure {
    /// A safety property was violated.
    Broken(Property),
    /// After healing, the last proposer did not learn a decision in time.
    NoDecision,
    /// After healing, a client did not get its answer in time.
    NoAnswer,
}

impl ChaosFailure {
    /// Returns a machine-readable name: the property's keyword, `decision` or `answer`.
    pub fn word(self) -> &'static str {
        match self {
            ChaosFailure::Broken(property) => property.word(),
            ChaosFailure::NoDecision => "decision",
            ChaosFailure::NoAnswer => "answer",
        }
    }
}

/// A failure and its time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimedFailure {
    pub failure: ChaosFailure,
    /// The moment right after the violating event, or the deadline for missing progress.
    pub moment: Moment,
}
