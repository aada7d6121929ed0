//! *Test*: short random runs in which each broadcast reaches a bare majority.
//!
//! Most mistakes in a quorum protocol show only if two majorities overlap in a single node, and that node is unlucky.
//! Faults that strike at random seldom arrange this. The `strategy` arranges it in nearly every run. It drives a
//! `cluster` that has no clock and caches every step. Some runs end in `healing`, which checks progress. A failure is
//! cut down by `shrink`, and counts only once `confirm` has played it as an ordinary scenario.
//!
//! A log or a store needs longer runs, which follow `plots`.
//!
//! Work is counted and not timed, so every machine tries the same runs. They form a sequence of independent batches,
//! and the first `batch` that fails gives the result, however many threads play them.

mod batch;
mod clock;
mod cluster;
mod confirm;
mod demand;
mod dice;
mod director;
mod healing;
mod plots;
mod run;
mod shrink;
#[cfg(any(feature = "threads", feature = "checker"))]
mod spread;
mod strategy;

use self::batch::{AnyBatch, Batch};
use super::liveness::Liveness;
use crate::engine::world::Property;
use crate::protocols::with_protocol;
use crate::scenario::Scenario;

/// The work after which a test gives up. A cached step costs 1, and a call of a handler 20.
pub const TEST_WORK: u64 = 5_000_000;
/// The seed of the page and of marking, and the default of the command line.
pub const TEST_SEED: u64 = 1;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TestFailure {
    /// [`Property::Contract`] means that the code is refused, unless the rule that it broke is a property.
    Broken(Property),
    /// Once the faults had ended, the node that was asked never decided, or no leader lasted.
    NoProgress,
}

impl TestFailure {
    /// Returns the keyword that `expect` uses.
    pub fn word(self) -> &'static str {
        match self {
            Self::Broken(property) => property.word(),
            Self::NoProgress => "progress",
        }
    }

    pub fn from_word(word: &str) -> Option<Self> {
        Property::from_word(word).map(Self::Broken).or((word == "progress").then_some(Self::NoProgress))
    }
}

#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct TestProgress {
    pub runs: u64,
    /// The runs that also checked progress.
    pub healed: u64,
    /// The work so far, out of [`TEST_WORK`]. Shrinking may exceed it.
    pub work: u64,
}

impl TestProgress {
    fn plus(self, other: Self) -> Self {
        Self { runs: self.runs + other.runs, healed: self.healed + other.healed, work: self.work + other.work }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct TestFinding {
    pub failure: TestFailure,
    /// The number of moves. Where progress fails, these are the moves before the faults end.
    pub moves: usize,
    /// The failing run, with the failure as its last expectation.
    pub scenario: Scenario,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TestVerdict {
    /// None of the runs failed. Others still might.
    FoundNothing,
    Found(Box<TestFinding>),
}

/// A test in progress. Call [`NodeTest::advance`] until it returns a verdict.
pub struct NodeTest {
    scenario: Scenario,
    seed: u64,
    /// The number of finished batches, and their sum.
    finished: u32,
    passed: TestProgress,
    current: Box<dyn AnyBatch>,
}

impl NodeTest {
    /// Returns `None` for a protocol with a log, whose runs are too long for this strategy.
    ///
    /// A user's code runs on three to five nodes, whatever the scenario says. Without a task, it must decide if the
    /// scenario has a request, and elect a leader otherwise. A built-in protocol keeps its settings, and is only
    /// checked for safety.
    pub fn new(scenario: &Scenario, seed: u64) -> Option<Self> {
        let current = new_batch(scenario, seed, 0)?;
        Some(Self { scenario: scenario.clone(), seed, finished: 0, passed: TestProgress::default(), current })
    }

    /// Plays runs until about this much more work is done. Returns the verdict once there is one.
    pub fn advance(&mut self, work: u64) -> Option<TestVerdict> {
        let until = self.progress().work.saturating_add(work);
        while self.passed.work < TEST_WORK {
            // The last batch ends a little after `TEST_WORK`, and callers expect a verdict by then.
            let left = if until < TEST_WORK { until.saturating_sub(self.progress().work) } else { TEST_WORK };
            match self.current.advance(left)? {
                TestVerdict::FoundNothing => self.count_batch(self.current.progress()),
                found => return Some(found),
            }
        }
        Some(TestVerdict::FoundNothing)
    }

    /// Counts the current batch as passed, and starts the next.
    pub(crate) fn count_batch(&mut self, batch: TestProgress) {
        if self.passed.work < TEST_WORK {
            (self.finished, self.passed) = (self.finished + 1, self.passed.plus(batch));
            self.current = new_batch(&self.scenario, self.seed, self.finished).expect("the protocol has a test");
        }
    }

    pub fn progress(&self) -> TestProgress {
        self.passed.plus(self.current.progress())
    }

    /// Plays the whole test.
    pub fn finish(&mut self) -> TestVerdict {
        self.advance(TEST_WORK).unwrap_or(TestVerdict::FoundNothing)
    }
}

fn new_batch(scenario: &Scenario, seed: u64, index: u32) -> Option<Box<dyn AnyBatch>> {
    fn of<P: Liveness>(scenario: &Scenario, seed: u64, index: u32) -> Option<Box<dyn AnyBatch>> {
        if const { P::NAME.keeps_log() } { None } else { Some(Box::new(Batch::<P>::new(scenario, seed, index))) }
    }
    with_protocol!(scenario.settings.protocol, P => of::<P>(scenario, seed, index))
}
