//! *Test*: short random runs in which each broadcast reaches a bare majority.
//!
//! Most mistakes in a quorum protocol show only if two majorities overlap in a single node, and that node is unlucky.
//! Faults that strike at random seldom arrange this. The `strategy` arranges it in nearly every run. It drives a
//! `cluster` that has no clock and caches every step. Some runs end in `healing`, which checks progress. A failure is
//! cut down by `shrink`, and counts only once `confirm` has played it as an ordinary scenario.
//!
//! Work is counted and not timed, so every machine tries the same runs.

mod cluster;
mod confirm;
mod dice;
mod healing;
mod run;
mod shrink;
mod strategy;

use self::cluster::CachedCluster;
use self::dice::Dice;
use self::run::Run;
use self::strategy::Strategy;
use super::liveness::Liveness;
use crate::engine::world::Property;
use crate::protocols::with_protocol;
use crate::scenario::{Bilingual, Scenario};

/// The work after which a test gives up. A cached step costs 1, and a call of a handler 20.
pub const TEST_WORK: u64 = 5_000_000;
/// The seed of the page and of marking, and the default of the command line.
pub const TEST_SEED: u64 = 1;
/// The most work for shrinking a failure, and again for finding a shorter one.
const SHRINK_WORK: u64 = TEST_WORK / 10;
/// A failure with this many moves is short enough.
const FEW_MOVES: usize = 8;
/// The share of runs that check progress, in percent.
const HEALED_SHARE: u32 = 10;
/// The number of different endings for a run that has decided a value which most disks lack.
const RETRIES: u32 = 60;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TestFailure {
    /// [`Property::Contract`] means that the code is refused.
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
pub struct NodeTest(Box<dyn AnyTest>);

impl NodeTest {
    /// Returns `None` for a protocol with a log, whose runs are too long for this strategy.
    ///
    /// A user's code runs on three to five nodes, whatever the scenario says. It must decide if the scenario has a
    /// request, and elect a leader otherwise. A built-in protocol keeps its settings, and is only checked for safety.
    pub fn new(scenario: &Scenario, seed: u64) -> Option<Self> {
        with_protocol!(scenario.settings.protocol, P => Self::of::<P>(scenario, seed))
    }

    fn of<P: Liveness>(scenario: &Scenario, seed: u64) -> Option<Self> {
        if const { P::NAME.keeps_log() } {
            return None;
        }
        let (title, progress) = (scenario.title.clone(), TestProgress::default());
        let cluster = CachedCluster::<P>::new(scenario);
        Some(Self(Box::new(Test { title, cluster, dice: Dice::new(seed), progress, retry_work: 0 })))
    }

    /// Plays runs until about this much more work is done. Returns the verdict once there is one.
    pub fn advance(&mut self, work: u64) -> Option<TestVerdict> {
        self.0.advance(work)
    }

    pub fn progress(&self) -> TestProgress {
        self.0.progress()
    }

    /// Plays the whole test.
    pub fn finish(&mut self) -> TestVerdict {
        self.advance(TEST_WORK).unwrap_or(TestVerdict::FoundNothing)
    }
}

trait AnyTest {
    fn advance(&mut self, work: u64) -> Option<TestVerdict>;
    fn progress(&self) -> TestProgress;
}

struct Test<P: Liveness> {
    title: Bilingual,
    cluster: CachedCluster<P>,
    dice: Dice,
    progress: TestProgress,
    /// The work spent on further endings of suspicious runs.
    retry_work: u64,
}

impl<P: Liveness> AnyTest for Test<P> {
    fn advance(&mut self, work: u64) -> Option<TestVerdict> {
        let until = TEST_WORK.min(self.cluster.work + work);
        while self.cluster.work < until {
            let size = self.dice.pick(self.cluster.sizes());
            if let Some(finding) = self.failing_run(size).and_then(|run| self.report(run)) {
                return Some(TestVerdict::Found(Box::new(finding)));
            }
        }
        (self.cluster.work >= TEST_WORK).then_some(TestVerdict::FoundNothing)
    }

    fn progress(&self) -> TestProgress {
        TestProgress { work: self.cluster.work, ..self.progress }
    }
}

impl<P: Liveness> Test<P> {
    /// Plays one run with this number of nodes, and returns it if it fails.
    fn failing_run(&mut self, size: u8) -> Option<Run> {
        self.progress.runs += 1;
        self.cluster.begin_run();
        let (mut run, mut strategy) = (self.cluster.start(size), Strategy::new(size, &mut self.dice));
        while strategy.turn(&mut run, &mut self.cluster, &mut self.dice) {
            if run.has_just_decided && self.retry_work < self.cluster.work / 4 && self.cluster.is_thinly_stored(&run) {
                let failed = self.retry(&run, &strategy);
                if failed.is_some() {
                    return failed;
                }
            }
        }
        if run.failure.is_none() && P::TESTS_PROGRESS && self.dice.chance(HEALED_SHARE) {
            self.progress.healed += 1;
            let ending = healing::Ending::draw(&run, &mut self.dice);
            healing::heal(&mut run, &mut self.cluster, ending);
        }
        run.failure.is_some().then_some(run)
    }

    /// Tries other endings of a run. Reaching a premature decision is rare, and so is contradicting it.
    fn retry(&mut self, run: &Run, strategy: &Strategy) -> Option<Run> {
        let before = self.cluster.work;
        let failed = (0..RETRIES).find_map(|_| {
            let (mut run, mut strategy) = (run.clone(), strategy.afresh(&mut self.dice));
            self.progress.runs += 1;
            self.cluster.begin_run();
            while strategy.turn(&mut run, &mut self.cluster, &mut self.dice) {}
            run.failure.is_some().then_some(run)
        });
        self.retry_work += self.cluster.work - before;
        failed
    }

    fn report(&mut self, run: Run) -> Option<TestFinding> {
        let short = shrink::shrink(run, &mut self.cluster, SHRINK_WORK);
        let shorter = self.shorter_run(&short).and_then(|run| confirm::confirm(&run, &mut self.cluster));
        let finding = shorter.or_else(|| confirm::confirm(&short, &mut self.cluster))?;
        Some(TestFinding { scenario: Scenario { title: self.title.clone(), ..finding.scenario }, ..finding })
    }

    /// Shrinking can seldom remove a node or a whole attempt, so this looks for other runs that fail in the same way.
    fn shorter_run(&mut self, found: &Run) -> Option<Run> {
        let (smallest, start) = (self.cluster.sizes()[0], self.cluster.work);
        let length = |run: &Run| (run.size, run.needed_moves().len());
        let until = |best: &Run| match length(best) {
            (size, ..=FEW_MOVES) if size == smallest => start,
            (size, _) if size == smallest => start + (start + SHRINK_WORK / 10).min(SHRINK_WORK / 2),
            _ => start + (4 * start + SHRINK_WORK / 5).min(SHRINK_WORK),
        };
        let mut best = found.clone();
        while self.cluster.work < until(&best) {
            let size = self.dice.pick(&[smallest, smallest, smallest, best.size]);
            let Some(run) = self.failing_run(size).filter(|run| run.failure == found.failure) else { continue };
            let run = shrink::shrink(run, &mut self.cluster, SHRINK_WORK / 10);
            if length(&run) < length(&best) {
                best = run;
            }
        }
        (length(&best) < length(found)).then_some(best)
    }
}
