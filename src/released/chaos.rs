//! Randomized fault injection.

#[doc(hidden)]
pub use crate::compat::chaos::*;
pub use paxos_session::chaos::{
    ChaosBatch, ChaosConfig, ChaosFailure, ChaosFinding, ChaosProgress, ChaosRun, ChaosSearch, ChaosVerdict,
    MAX_EVENTS, MAX_TRIALS, NodeTest, Script, SeededRng, TEST_SEED, TEST_WORK, TestFailure, TestFinding, TestProgress,
    TestVerdict, TimedFailure, run,
};
