//! A part of a test with its own dice and cache, so that any thread can play it.

use super::cluster::CachedCluster;
use super::dice::Dice;
use super::explore::{self, Knowledge};
use super::patience::Patience;
use super::plan::{BatchPlan, LARGE_BATCH_WORK, Method, SMALL_BATCH_WORK};
use super::run::{Move, Run};
use super::strategy::Strategy;
use super::{SINGLE_OUTCOME_WORK, TestFailure, TestFinding, TestProgress, TestVerdict, confirm, healing, shrink};
use crate::chaos::liveness::Liveness;
use crate::scenario::{Bilingual, Scenario};
use paxos_engine::node::{CodeTask, ContractRule};
use paxos_engine::world::Action;

/// A log's failure is shrunk with this much work, and is short enough with this many moves.
const LOG_SHRINK_WORK: u64 = 150_000;
const FEW_LOG_MOVES: usize = 32;
/// A longer failure is shrunk once more.
const MANY_LOG_MOVES: usize = 55;
/// The most work for shrinking a failure, and again for finding a shorter one.
const SHRINK_WORK: u64 = SINGLE_OUTCOME_WORK / 10;
/// A failure with this many moves is short enough.
const FEW_MOVES: usize = 8;
/// The share of runs that check progress, in percent. In a log or a store, it is a share of the work.
const HEALED_SHARE: u32 = 10;
/// Code for snapshots and pre-votes often gets stuck, instead of doing harm.
const HEALED_SHARE_OF_DUELS: u32 = 25;
const HEALED_SHARE_OF_LONG_RUNS: u32 = 15;
/// The rules that limit sizes and work.
const LIMITS: [ContractRule; 8] = [
    ContractRule::TooLarge,
    ContractRule::TooManyEffects,
    ContractRule::EndlessLoop,
    ContractRule::OutOfMemory,
    ContractRule::Stack,
    ContractRule::SelfMessages,
    ContractRule::Flood,
    ContractRule::TooMuchWork,
];
/// The number of different endings for a run that has decided a value which most disks lack.
const RETRIES: u32 = 60;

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
    /// The failure for which the batch is seeking a shorter run.
    wanted: Option<TestFailure>,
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
        TestProgress { work: self.cluster.work, ran: self.cluster.ran, ..self.progress }
    }
}

impl<P: Liveness> Batch<P> {
    pub fn new(scenario: &Scenario, seed: u64, index: u32, is_overtime: bool) -> Self {
        let (mut cluster, mut dice) = (CachedCluster::new(scenario), Dice::new(seed));
        let plan = |method, work| BatchPlan { method, work, stream: index.into(), repeats_values: false };
        // A single decision has few states, so one large cache serves it best.
        let BatchPlan { method, work: budget, stream, repeats_values } = match cluster.task() {
            Some(task) if task.keeps_log() => BatchPlan::new(index, task == CodeTask::Store),
            _ if is_overtime => plan(Method::BareMajorities, SINGLE_OUTCOME_WORK / 5),
            None => plan(Method::BareMajorities, SINGLE_OUTCOME_WORK),
            Some(_) if index == 0 => plan(Method::BareMajorities, SINGLE_OUTCOME_WORK / 20 * 19),
            Some(_) => plan(Method::Partitions, SINGLE_OUTCOME_WORK / 500),
        };
        cluster.repeats_values = repeats_values;
        if stream > 0 {
            dice = Dice::new(Dice::new(dice.bits() ^ stream).bits());
            cluster.shuffle_values(&mut dice);
        }
        let (title, is_calm) = (scenario.title.clone(), cluster.keeps_log() && index == 0);
        let (progress, known, patience, wanted, [retry_work, healing_work]) = Default::default();
        Self {
            method,
            budget,
            is_calm,
            title,
            cluster,
            dice,
            progress,
            known,
            patience,
            retry_work,
            healing_work,
            wanted,
        }
    }

    /// Plays runs until one fails, or the work reaches `until`.
    fn search(&mut self, until: u64) -> Option<Run> {
        while self.cluster.work < until {
            let size = match self.method {
                Method::Explore(size) | Method::Long(size, _) | Method::Duels(size) => size,
                Method::BareMajorities | Method::Partitions => self.dice.pick(self.cluster.sizes()),
            };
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
        let (cluster, dice, known) = (&mut self.cluster, &mut self.dice, &mut self.known);
        match self.method {
            _ if is_calm => {}
            Method::BareMajorities => run = self.play_bare_majorities(run),
            Method::Partitions => healing::partition(&mut run, cluster, dice),
            _ if const { !P::TESTS_PROGRESS } => unreachable!("only a user's code has a task"),
            Method::Explore(_) => run = explore::play(size, cluster, dice, known),
            Method::Duels(_) | Method::Long(..) => return self.failing_aimed_run(),
        }
        self.count(&run);
        if run.failure.is_none() && P::TESTS_PROGRESS && (is_calm || self.is_healing_due(HEALED_SHARE)) {
            if matches!(self.method, Method::Explore(_)) {
                run = self.cut_short(&run);
            }
            let ending = healing::Ending::draw(&run, &mut self.dice);
            self.heal(&mut run, ending);
        }
        run.failure.is_some().then_some(run)
    }

    fn failing_aimed_run(&mut self) -> Option<Run> {
        let will_heal = match self.wanted {
            Some(failure) => failure == TestFailure::NoProgress,
            // A long run also checks progress whenever its laggard seems stuck.
            None if matches!(self.method, Method::Long(..)) => self.is_healing_due(HEALED_SHARE_OF_LONG_RUNS),
            None => self.is_healing_due(HEALED_SHARE_OF_DUELS),
        };
        let (cluster, dice, known) = (&mut self.cluster, &mut self.dice, &mut self.known);
        let (mut run, ending) = explore::play_aimed(self.method, will_heal, cluster, dice, known);
        self.count(&run);
        if let Some(ending) = ending.filter(|_| run.failure.is_none()) {
            self.heal(&mut run, ending);
        }
        (run.failure.is_some() && !self.is_due_to_length(&run)).then_some(run)
    }

    /// Whether a long run fails only because it is long. Correct code may outgrow a limit of the sandbox if it never
    /// compacts its log, and may need longer than the usual deadline to catch up.
    fn is_due_to_length(&mut self, run: &Run) -> bool {
        if !matches!(self.method, Method::Long(..)) {
            return false;
        }
        let rule = self.cluster.broken_rule(run);
        let is_slow = run.failure == Some(TestFailure::NoProgress);
        rule.is_some_and(|rule| LIMITS.contains(&rule)) || is_slow && healing::recovers_later(run, &mut self.cluster)
    }

    fn heal(&mut self, run: &mut Run, ending: healing::Ending) {
        let before = self.cluster.work;
        healing::heal(run, &mut self.cluster, ending);
        self.progress.healed += 1;
        self.healing_work += self.cluster.work - before;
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

    fn is_healing_due(&mut self, share: u32) -> bool {
        match self.cluster.keeps_log() {
            true => 100 * self.healing_work < u64::from(share) * self.cluster.work,
            false => self.dice.chance(share),
        }
    }

    /// An explored run ends calmly, so healing starts earlier: anywhere, or just before a reply arrives.
    fn cut_short(&mut self, run: &Run) -> Run {
        let is_reply = |it: &Move| matches!(self.cluster.action(it.action), Action::Deliver(it) if it.to.is_client());
        let reply = self.dice.weighted(run.moves.iter().map(|it| is_reply(it).into())).filter(|_| self.dice.chance(30));
        let end = reply.unwrap_or_else(|| self.dice.between(run.moves.len() / 3, run.moves.len()));
        Run::replay(run.size, &run.moves[..end], &mut self.cluster)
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
        let mut short = shrink::shrink(run.clone(), &mut self.cluster, work);
        if self.cluster.keeps_log() && short.needed_moves().len() > MANY_LOG_MOVES {
            short = shrink::shrink(short, &mut self.cluster, 2 * work);
        }
        if self.is_due_to_length(&short) {
            short = run;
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
        // A fixed schedule seldom survives the loss of many requests, but an earlier threshold may show the same bug.
        let is_long = matches!(self.method, Method::Long(..));
        if let Method::Long(_, requests) = &mut self.method {
            *requests = (found.requests * 2 / 3).max(1);
            self.known.forget_runs_beyond(*requests);
        }
        let until = |best: &Run| match length(best) {
            _ if is_long => start + LARGE_BATCH_WORK * u64::from(length(best) == length(found)),
            (size, ..=FEW_LOG_MOVES) if keeps_log => start + u64::from(size > smallest) * SMALL_BATCH_WORK,
            (size, _) if keeps_log => start + if size > smallest { 4 * LARGE_BATCH_WORK } else { SMALL_BATCH_WORK },
            (size, ..=FEW_MOVES) if size == smallest => start,
            (size, _) if size == smallest => start + (start + SHRINK_WORK / 10).min(SHRINK_WORK / 2),
            _ => start + (4 * start + SHRINK_WORK / 5).min(SHRINK_WORK),
        };
        let mut best = found.clone();
        self.wanted = found.failure;
        while self.cluster.work < until(&best) {
            let size = if keeps_log { smallest } else { self.dice.pick(&[smallest, smallest, smallest, best.size]) };
            let Some(run) = self.failing_run(size).filter(|run| run.failure == found.failure) else { continue };
            let run = shrink::shrink(run, &mut self.cluster, SHRINK_WORK / 10);
            if length(&run) < length(&best) && !self.is_due_to_length(&run) {
                best = run;
            }
        }
        self.wanted = None;
        (length(&best) < length(found)).then_some(best)
    }
}
