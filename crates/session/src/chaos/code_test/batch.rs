//! A part of a test with its own dice and cache, so that any thread can play it.

use super::cluster::CachedCluster;
use super::dice::Dice;
use super::driver::Driver;
use super::run::Run;
use super::strategy::Strategy;
use super::{TEST_WORK, TestFinding, TestProgress, TestVerdict, confirm, healing, shrink};
use crate::chaos::liveness::Liveness;
use crate::scenario::{Bilingual, Scenario};
use paxos_engine::node::CodeTask;

/// The work of one batch of a log or a store. Their states seldom recur, so a small cache loses little.
pub const LOG_BATCH_WORK: u64 = TEST_WORK / 125;
/// A log's failure is shrunk with this much work, and is short enough with this many moves.
const LOG_SHRINK_WORK: u64 = 150_000;
const FEW_LOG_MOVES: usize = 32;
/// The most work for shrinking a failure, and again for finding a shorter one.
const SHRINK_WORK: u64 = TEST_WORK / 10;
/// A failure with this many moves is short enough.
const FEW_MOVES: usize = 8;
/// The share of runs that check progress, in percent.
const HEALED_SHARE: u32 = 10;
/// The number of different endings for a run that has decided a value which most disks lack.
const RETRIES: u32 = 60;

/// How a batch plays its runs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Method {
    BareMajorities,
    Patterns,
    Partitions,
}

pub trait AnyBatch {
    /// Plays the whole batch, unless a run fails.
    fn passes(&mut self) -> bool;
    fn advance(&mut self, work: u64) -> Option<TestVerdict>;
    fn progress(&self) -> TestProgress;
}

pub struct Batch<P: Liveness> {
    method: Method,
    budget: u64,
    /// Whether the next run has no faults. Code that does not work at all then fails in the simplest way.
    is_calm: bool,
    title: Bilingual,
    cluster: CachedCluster<P>,
    dice: Dice,
    progress: TestProgress,
    /// The work spent on further endings of suspicious runs.
    retry_work: u64,
}

impl<P: Liveness> AnyBatch for Batch<P> {
    fn passes(&mut self) -> bool {
        self.search(self.budget).is_none()
    }

    fn advance(&mut self, work: u64) -> Option<TestVerdict> {
        let until = self.budget.min(self.cluster.work + work);
        while let Some(run) = self.search(until) {
            if let Some(finding) = self.report(run) {
                return Some(TestVerdict::Found(Box::new(finding)));
            }
        }
        (self.cluster.work >= self.budget).then_some(TestVerdict::FoundNothing)
    }

    fn progress(&self) -> TestProgress {
        TestProgress { work: self.cluster.work, ..self.progress }
    }
}

impl<P: Liveness> Batch<P> {
    pub fn new(scenario: &Scenario, seed: u64, index: u32, is_overtime: bool) -> Self {
        let (mut cluster, mut dice) = (CachedCluster::new(scenario), Dice::new(seed));
        if index > 0 {
            dice = Dice::new(Dice::new(dice.bits() ^ u64::from(index)).bits());
            cluster.shuffle_values(&mut dice);
        }
        // A single decision has few states, so one large cache serves it best.
        let (method, budget) = match cluster.task() {
            _ if is_overtime && !cluster.keeps_log() => (Method::BareMajorities, TEST_WORK / 5),
            None => (Method::BareMajorities, TEST_WORK),
            Some(CodeTask::Value | CodeTask::Election) if index == 0 => (Method::BareMajorities, TEST_WORK / 20 * 19),
            Some(CodeTask::Value | CodeTask::Election) => (Method::Partitions, TEST_WORK / 500),
            Some(CodeTask::Log) if index % 5 == 4 => (Method::BareMajorities, LOG_BATCH_WORK),
            Some(_) => (Method::Patterns, LOG_BATCH_WORK),
        };
        let (title, is_calm) = (scenario.title.clone(), method == Method::Patterns && index == 0);
        Self { method, budget, is_calm, title, cluster, dice, progress: TestProgress::default(), retry_work: 0 }
    }

    /// Plays runs until one fails, or the work reaches `until`.
    fn search(&mut self, until: u64) -> Option<Run> {
        while self.cluster.work < until {
            let size = if self.is_calm { self.cluster.sizes()[0] } else { self.dice.pick(self.cluster.sizes()) };
            if let failed @ Some(_) = self.failing_run(size) {
                return failed;
            }
        }
        None
    }

    /// Plays one run with this number of nodes, and returns it if it fails.
    fn failing_run(&mut self, size: u8) -> Option<Run> {
        self.progress.runs += 1;
        self.cluster.begin_run();
        let (mut run, is_calm) = (self.cluster.start(size), std::mem::take(&mut self.is_calm));
        match self.method {
            _ if is_calm => {}
            Method::BareMajorities => run = self.play_bare_majorities(run),
            Method::Patterns => Driver::new(&mut run, &mut self.cluster, &mut self.dice).play_any_pattern(),
            Method::Partitions => healing::partition(&mut run, &mut self.cluster, &mut self.dice),
        }
        self.progress.crowded += u64::from(run.is_crowded);
        // Healing a log takes as long as five patterns.
        let healed_share = if self.cluster.keeps_log() { HEALED_SHARE / 2 } else { HEALED_SHARE };
        if run.failure.is_none() && P::TESTS_PROGRESS && (is_calm || self.dice.chance(healed_share)) {
            self.progress.healed += 1;
            let ending = healing::Ending::draw(&run, &mut self.dice);
            healing::heal(&mut run, &mut self.cluster, ending);
        }
        run.failure.is_some().then_some(run)
    }

    fn play_bare_majorities(&mut self, mut run: Run) -> Run {
        let mut strategy = Strategy::new(run.size, &mut self.dice);
        while strategy.turn(&mut run, &mut self.cluster, &mut self.dice) {
            let may_retry = run.has_just_decided && self.retry_work < self.cluster.work / 4;
            if may_retry
                && self.cluster.is_thinly_stored(&run)
                && let Some(failed) = self.retry(&run, &strategy)
            {
                return failed;
            }
        }
        run
    }

    /// Tries other endings of a run. Reaching a premature decision is rare, and so is contradicting it.
    fn retry(&mut self, run: &Run, strategy: &Strategy) -> Option<Run> {
        let before = self.cluster.work;
        let failed = (0..RETRIES).find_map(|_| {
            let (mut run, mut strategy) = (run.clone(), strategy.afresh(&mut self.dice));
            self.progress.runs += 1;
            self.cluster.begin_run();
            while strategy.turn(&mut run, &mut self.cluster, &mut self.dice) {}
            self.progress.crowded += u64::from(run.is_crowded);
            run.failure.is_some().then_some(run)
        });
        self.retry_work += self.cluster.work - before;
        failed
    }

    fn report(&mut self, run: Run) -> Option<TestFinding> {
        let work = if self.cluster.keeps_log() { LOG_SHRINK_WORK } else { SHRINK_WORK };
        let short = shrink::shrink(run, &mut self.cluster, work);
        let shorter = self.shorter_run(&short).and_then(|run| confirm::confirm(&run, &mut self.cluster));
        let finding = shorter.or_else(|| confirm::confirm(&short, &mut self.cluster))?;
        Some(TestFinding { scenario: Scenario { title: self.title.clone(), ..finding.scenario }, ..finding })
    }

    /// Shrinking can seldom remove a node or a whole attempt, so this looks for other runs that fail in the same way.
    fn shorter_run(&mut self, found: &Run) -> Option<Run> {
        let (smallest, start) = (self.cluster.sizes()[0], self.cluster.work);
        let length = |run: &Run| (run.size, run.needed_moves().len());
        let keeps_log = self.cluster.keeps_log();
        let until = |best: &Run| match length(best) {
            (size, ..=FEW_LOG_MOVES) if keeps_log => start + u64::from(size > smallest) * LOG_BATCH_WORK,
            _ if keeps_log => start + LOG_SHRINK_WORK,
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
