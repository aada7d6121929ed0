//! A part of a test with its own dice and cache, so that any thread can play it.

use super::cluster::CachedCluster;
use super::dice::Dice;
use super::explore::{self, Knowledge};
use super::patience::Patience;
use super::run::{Move, Run};
use super::strategy::Strategy;
use super::{TEST_WORK, TestFinding, TestProgress, TestVerdict, confirm, healing, shrink};
use crate::chaos::liveness::Liveness;
use crate::scenario::{Bilingual, Scenario};
use paxos_engine::node::CodeTask;
use paxos_engine::world::Action;

/// The work of a batch of a log or a store. The first ones are small, so that a plain bug shows soon. A large one
/// learns more, but it is played twice if it fails on another thread.
const SMALL_BATCH_WORK: u64 = TEST_WORK / 125;
const LARGE_BATCH_WORK: u64 = TEST_WORK / 50;
/// The number of servers in each small batch. Of the large ones, every third has five.
const SMALL_BATCHES: [u8; 12] = [3, 3, 5, 3, 3, 4, 3, 5, 3, 4, 3, 4];
/// A log's failure is shrunk with this much work, and is short enough with this many moves.
const LOG_SHRINK_WORK: u64 = 150_000;
const FEW_LOG_MOVES: usize = 32;
/// A longer failure is shrunk once more.
const MANY_LOG_MOVES: usize = 55;
/// The most work for shrinking a failure, and again for finding a shorter one.
const SHRINK_WORK: u64 = TEST_WORK / 10;
/// A failure with this many moves is short enough.
const FEW_MOVES: usize = 8;
/// The share of runs that check progress, in percent. In a log or a store, it is a share of the work.
const HEALED_SHARE: u32 = 10;
/// The number of different endings for a run that has decided a value which most disks lack.
const RETRIES: u32 = 60;

/// How a batch plays its runs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Method {
    BareMajorities,
    /// With this number of servers.
    Explore(u8),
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
    known: Knowledge,
    patience: Patience,
    /// The work spent on further endings of suspicious runs.
    retry_work: u64,
    healing_work: u64,
}

pub fn log_batch_work(index: u32) -> u64 {
    if (index as usize) < SMALL_BATCHES.len() { SMALL_BATCH_WORK } else { LARGE_BATCH_WORK }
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
            // Partitions drive even code that the search does not understand.
            Some(_) if index % 21 == 8 => (Method::Partitions, log_batch_work(index)),
            // A log may be a row of independent decisions.
            Some(CodeTask::Log) if index % 9 == 3 => (Method::BareMajorities, log_batch_work(index)),
            Some(_) => {
                let size = SMALL_BATCHES.get(index as usize).unwrap_or(&[3, 5, 3][index as usize % 3]);
                (Method::Explore(*size), log_batch_work(index))
            }
        };
        let (title, is_calm) = (scenario.title.clone(), cluster.keeps_log() && index == 0);
        let (progress, known, patience, [retry_work, healing_work]) = Default::default();
        Self { method, budget, is_calm, title, cluster, dice, progress, known, patience, retry_work, healing_work }
    }

    /// Plays runs until one fails, or the work reaches `until`.
    fn search(&mut self, until: u64) -> Option<Run> {
        while self.cluster.work < until {
            let size =
                if let Method::Explore(size) = self.method { size } else { self.dice.pick(self.cluster.sizes()) };
            if let failed @ Some(_) = self.failing_run(size) {
                return failed;
            }
        }
        None
    }

    /// Plays one run with this number of nodes, and returns it if it fails.
    fn failing_run(&mut self, size: u8) -> Option<Run> {
        self.cluster.begin_run();
        let (mut run, is_calm) = (self.cluster.start(size), std::mem::take(&mut self.is_calm));
        match self.method {
            _ if is_calm => {}
            Method::BareMajorities => run = self.play_bare_majorities(run),
            Method::Explore(_) if P::TESTS_PROGRESS => {
                run = explore::play(size, &mut self.cluster, &mut self.dice, &mut self.known)
            }
            Method::Explore(_) => unreachable!("only a user's code has a task"),
            Method::Partitions => healing::partition(&mut run, &mut self.cluster, &mut self.dice),
        }
        self.count(&run);
        if run.failure.is_none() && P::TESTS_PROGRESS && (is_calm || self.is_healing_due()) {
            let before = self.cluster.work;
            self.progress.healed += 1;
            if matches!(self.method, Method::Explore(_)) {
                run = self.cut_short(&run);
            }
            let ending = healing::Ending::draw(&run, &mut self.dice);
            healing::heal(&mut run, &mut self.cluster, ending);
            self.healing_work += self.cluster.work - before;
        }
        run.failure.is_some().then_some(run)
    }

    /// Counts a run before its healing, in which any working code serves.
    fn count(&mut self, run: &Run) {
        self.progress.runs += 1;
        self.progress.crowded += u64::from(run.is_crowded);
        self.progress.idle += u64::from(!run.is_crowded && !run.service.counts());
        if self.cluster.has_single_outcome() {
            self.patience.runs.note(run.service.counts());
        }
    }

    fn is_healing_due(&mut self) -> bool {
        match self.cluster.keeps_log() {
            true => 100 * self.healing_work < u64::from(HEALED_SHARE) * self.cluster.work,
            false => self.dice.chance(HEALED_SHARE),
        }
    }

    /// An explored run ends calmly, so healing starts earlier: anywhere, or just before a reply arrives.
    fn cut_short(&mut self, run: &Run) -> Run {
        let is_reply = |it: &Move| matches!(self.cluster.action(it.action), Action::Deliver(it) if it.to.is_client());
        let reply = self.dice.weighted(run.moves.iter().map(|it| is_reply(it).into())).filter(|_| self.dice.chance(30));
        let end = reply.unwrap_or_else(|| self.dice.between(run.moves.len() / 3, run.moves.len()));
        let mut start = self.cluster.start(run.size);
        run.moves[..end].iter().for_each(|a_move| _ = start.make(&mut self.cluster, *a_move));
        start
    }

    fn play_bare_majorities(&mut self, mut run: Run) -> Run {
        let mut strategy = Strategy::new(run.size, &mut self.dice, &self.patience);
        while strategy.turn(&mut run, &mut self.cluster, &mut self.dice, &mut self.patience) {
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
            self.cluster.begin_run();
            while strategy.turn(&mut run, &mut self.cluster, &mut self.dice, &mut self.patience) {}
            self.count(&run);
            run.failure.is_some().then_some(run)
        });
        self.retry_work += self.cluster.work - before;
        failed
    }

    fn report(&mut self, run: Run) -> Option<TestFinding> {
        let work = if self.cluster.keeps_log() { LOG_SHRINK_WORK } else { SHRINK_WORK };
        let mut short = shrink::shrink(run, &mut self.cluster, work);
        if self.cluster.keeps_log() && short.needed_moves().len() > MANY_LOG_MOVES {
            short = shrink::shrink(short, &mut self.cluster, 2 * work);
        }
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
            (size, ..=FEW_LOG_MOVES) if keeps_log => start + u64::from(size > smallest) * SMALL_BATCH_WORK,
            (size, _) if keeps_log => start + if size > smallest { 4 * LARGE_BATCH_WORK } else { SMALL_BATCH_WORK },
            (size, ..=FEW_MOVES) if size == smallest => start,
            (size, _) if size == smallest => start + (start + SHRINK_WORK / 10).min(SHRINK_WORK / 2),
            _ => start + (4 * start + SHRINK_WORK / 5).min(SHRINK_WORK),
        };
        let mut best = found.clone();
        while self.cluster.work < until(&best) {
            let size = if keeps_log { smallest } else { self.dice.pick(&[smallest, smallest, smallest, best.size]) };
            let Some(run) = self.failing_run(size).filter(|run| run.failure == found.failure) else { continue };
            let run = shrink::shrink(run, &mut self.cluster, SHRINK_WORK / 10);
            if length(&run) < length(&best) {
                best = run;
            }
        }
        (length(&best) < length(found)).then_some(best)
    }
}
