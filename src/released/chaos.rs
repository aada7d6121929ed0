//! Randomized fault injection.

use crate::scenario::{Scenario, Settings};
use paxos_engine::node::{NodeId, Value};
use paxos_engine::sim::{Moment, ScriptEntry};
use paxos_session::chaos as open;

#[doc(hidden)]
pub use crate::compat::chaos::*;
pub use paxos_session::chaos::{
    ChaosBatch, ChaosFailure, ChaosProgress, MAX_EVENTS, MAX_TRIALS, SeededRng, TEST_SEED, TEST_WORK, TestFailure,
    TestProgress, TimedFailure,
};

/// The configuration shared by all chaos runs of a scenario.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ChaosConfig(open::ChaosConfig);

impl ChaosConfig {
    /// Derives the configuration from a scenario. It takes:
    ///
    /// - the cluster and network settings, with manual mode turned off;
    /// - the declared proposers and the targets of the body's requests (for a log, every client);
    /// - the requested values, padded with generated ones to at least one per target;
    /// - the number of wipes in the `allow` line and the body.
    ///
    /// The rest of the body is ignored.
    pub fn of(scenario: &Scenario) -> Self {
        Self(open::ChaosConfig::of(&scenario.to_open()))
    }

    /// Returns the common settings. Each run replaces the seed.
    pub fn settings(&self) -> &Settings {
        self.0.settings()
    }

    /// Returns the targets of requests: the proposers or, for a log, the clients.
    pub fn asked(&self) -> &[NodeId] {
        self.0.asked()
    }

    /// Returns the values that requests may carry.
    pub fn values(&self) -> &[Value] {
        self.0.values()
    }

    /// Returns the number of disks that a run may wipe.
    pub fn wipes(&self) -> u8 {
        self.0.wipes()
    }

    /// Returns the keywords of features that the scenario uses but chaos does not exercise.
    pub fn not_tried(&self) -> &[String] {
        self.0.not_tried()
    }

    /// Whether runs must make progress. False with `election oracle`, where each server is assigned a leader and the
    /// assignments may never agree. Also false if no node gets a request, or if the task is a log or a store. Only
    /// *Test* checks the progress of those tasks.
    pub fn demands_progress(&self) -> bool {
        self.0.demands_progress()
    }

    /// Returns the highest message latency that a run may set.
    pub fn widest_latency_ticks(&self) -> u32 {
        self.0.widest_latency_ticks()
    }

    /// Returns the time allowed for progress after healing: the highest message latency, plus
    ///
    /// - for a single decision, 16 ballot timeouts, each with the longest back-off;
    /// - for a log, 16 of the longest election waits and one client timeout per server.
    pub fn patience_ticks(&self) -> u64 {
        self.0.patience_ticks()
    }
}

/// Executes the run for `seed`. The result depends only on the arguments.
pub fn run(config: &ChaosConfig, seed: u64) -> ChaosRun {
    ChaosRun::from_open(open::run(&config.0, seed))
}

/// The result of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ChaosRun {
    pub script: Script,
    /// The number of events.
    pub events: usize,
    /// Whether the last proposer learned a decision in time or, for a log, every client got its answer.
    pub decided: bool,
    pub failed: Option<TimedFailure>,
    /// Whether the run was stopped at [`MAX_EVENTS`] and so was only partly checked.
    pub cut_short: bool,
}

impl ChaosRun {
    fn from_open(run: open::ChaosRun) -> Self {
        Self {
            script: Script { settings: run.script.settings, entries: run.script.entries },
            events: run.events,
            decided: run.decided,
            failed: run.failed,
            cut_short: run.cut_short,
        }
    }
}

/// The input of a run: settings, including the seed, and commands that each execute at the start of a tick.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Script {
    pub settings: Settings,
    /// The commands, in time order.
    pub entries: Vec<ScriptEntry>,
}

impl Script {
    /// Replays the script. If the given failure occurs, returns its first moment and the number of commands executed by
    /// then.
    ///
    /// The replay continues for `patience_ticks` after the last command. Missing progress counts as a failure only if:
    ///
    /// - the last command is a request, which a node that must decide has received,
    /// - all faults are healed at the deadline, and
    /// - a request is still pending at the deadline.
    pub fn replay(&self, failure: ChaosFailure, patience_ticks: u64) -> Option<(Moment, usize)> {
        self.to_open().replay(failure, patience_ticks)
    }

    /// Converts the script to a scenario. A failure becomes an expectation at the moment when it occurred.
    pub fn to_scenario(&self, failed: Option<TimedFailure>) -> Scenario {
        Scenario::from_open(&self.to_open().to_scenario(failed))
    }

    fn to_open(&self) -> open::Script {
        open::Script { settings: self.settings.clone(), entries: self.entries.clone() }
    }
}

/// A search for a seed whose run fails. Call [`ChaosSearch::advance`] until there is a verdict.
pub struct ChaosSearch {
    search: open::ChaosSearch,
    config: ChaosConfig,
    verdict: Option<ChaosVerdict>,
}

impl ChaosSearch {
    /// Creates a search over the given number of consecutive seeds. Seeds start at `first_seed` and wrap around to 0.
    pub fn new(scenario: &Scenario, first_seed: u64, seeds: u64) -> Self {
        Self::from_open(open::ChaosSearch::new(&scenario.to_open(), first_seed, seeds))
    }

    pub fn terms(&self) -> &ChaosConfig {
        &self.config
    }

    pub fn progress(&self) -> ChaosProgress {
        self.search.progress()
    }

    /// Returns the verdict, or `None` while the search is running.
    pub fn verdict(&self) -> Option<&ChaosVerdict> {
        self.verdict.as_ref()
    }

    /// Executes up to `budget_runs` runs or shrinking replays. Returns whether there is a verdict.
    pub fn advance(&mut self, budget_runs: u32) -> bool {
        self.change(|search| search.advance(budget_runs))
    }

    /// Like [`ChaosSearch::advance`], but each thread of the current rayon pool plays about `runs_per_thread` runs. The
    /// counters and the first failing seed are the same. Shrinking uses one thread.
    #[cfg(feature = "threads")]
    pub fn advance_in_parallel(&mut self, runs_per_thread: u32) -> bool {
        self.change(|search| search.advance_in_parallel(runs_per_thread))
    }

    /// Returns the number of seeds still to try. It is zero once a run has failed or the search has ended.
    pub fn seeds_left(&self) -> u64 {
        self.search.seeds_left()
    }

    /// Plays up to `runs` runs after the search's first `start` runs, without counting them. The batch ends before a
    /// failing run, so the search that merges it meets that failure in its own [`ChaosSearch::advance`].
    pub fn play_batch(&self, start: u64, runs: u64) -> ChaosBatch {
        self.search.play_batch(start, runs)
    }

    /// Counts a batch of an identical search, if the batch starts at the next seed and fits into the seeds left.
    /// Ignores any other batch, so the result never depends on who played which seed.
    pub fn merge(&mut self, batch: ChaosBatch) {
        self.change(|search| search.merge(batch));
    }

    /// Cancels an unfinished search. During shrinking, the smallest failing run so far becomes the result.
    pub fn stop(&mut self) {
        self.change(open::ChaosSearch::stop);
    }

    pub(crate) fn from_open(search: open::ChaosSearch) -> Self {
        let config = ChaosConfig(search.terms().clone());
        let verdict = search.verdict().cloned().map(ChaosVerdict::from_open);
        Self { search, config, verdict }
    }

    fn change<T>(&mut self, change: impl FnOnce(&mut open::ChaosSearch) -> T) -> T {
        let result = change(&mut self.search);
        self.verdict = self.search.verdict().cloned().map(ChaosVerdict::from_open);
        result
    }
}

/// The result of a chaos search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ChaosVerdict {
    /// None of the tried seeds failed. Other seeds still might.
    FoundNothing,
    Found(Box<ChaosFinding>),
    /// The search was cancelled before any run failed.
    Stopped,
}

impl ChaosVerdict {
    fn from_open(verdict: open::ChaosVerdict) -> Self {
        match verdict {
            open::ChaosVerdict::FoundNothing => Self::FoundNothing,
            open::ChaosVerdict::Found(finding) => Self::Found(Box::new(ChaosFinding::from_open(*finding))),
            open::ChaosVerdict::Stopped => Self::Stopped,
        }
    }
}

/// A failing run after shrinking.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ChaosFinding {
    pub seed: u64,
    /// The failure of the shrunk run. It has the original kind, but its moment may differ.
    pub failed: TimedFailure,
    /// The number of commands before shrinking.
    pub commands_before: usize,
    /// The number of commands after shrinking.
    pub commands: usize,
    /// Whether no single command can be removed. False if shrinking hit [`MAX_TRIALS`] or was cancelled.
    pub minimal: bool,
    /// The shrunk run, with the original title and the failure as an expectation.
    pub scenario: Scenario,
}

impl ChaosFinding {
    fn from_open(finding: open::ChaosFinding) -> Self {
        Self {
            seed: finding.seed,
            failed: finding.failed,
            commands_before: finding.commands_before,
            commands: finding.commands,
            minimal: finding.minimal,
            scenario: Scenario::from_open(&finding.scenario),
        }
    }
}

/// A test in progress. Call [`NodeTest::advance`] until it returns a verdict.
pub struct NodeTest(open::NodeTest);

impl NodeTest {
    /// Like [`NodeTest::advance`], but each thread of the current rayon pool does about this much work. The counters
    /// and the verdict are the same.
    #[cfg(feature = "threads")]
    pub fn advance_in_parallel(&mut self, work: u64) -> Option<TestVerdict> {
        self.0.advance_in_parallel(work).map(TestVerdict::from_open)
    }

    /// Returns `None` for a protocol with a log, whose runs are too long for this strategy.
    ///
    /// A user's code runs on three to five nodes, whatever the scenario says. Without a task, it must decide if the
    /// scenario has a request, and elect a leader otherwise. A built-in protocol keeps its settings, and is only
    /// checked for safety.
    pub fn new(scenario: &Scenario, seed: u64) -> Option<Self> {
        open::NodeTest::new(&scenario.to_open(), seed).map(Self)
    }

    /// Plays runs until about this much more work is done. Returns the verdict once there is one.
    pub fn advance(&mut self, work: u64) -> Option<TestVerdict> {
        self.0.advance(work).map(TestVerdict::from_open)
    }

    pub fn progress(&self) -> TestProgress {
        self.0.progress()
    }

    /// Plays the whole test.
    pub fn finish(&mut self) -> TestVerdict {
        TestVerdict::from_open(self.0.finish())
    }

    /// Returns the number of runs that must find nothing for the code to pass.
    pub fn needed_runs(&self) -> u64 {
        self.0.needed_runs()
    }

    /// Whether the test has ended with too few runs that count, so that the code could not be tested.
    pub fn is_too_slow(&self) -> bool {
        self.0.is_too_slow()
    }

    /// Returns the work after which the test gives up, unless it lacks runs. It is at most [`TEST_WORK`].
    pub fn planned_work(&self) -> u64 {
        self.0.planned_work()
    }

    /// Returns the handlers that the code defines, and the types of message that it names, if they have not run so far.
    pub fn never_ran(&self) -> Vec<String> {
        self.0.never_ran()
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TestVerdict {
    /// None of the runs failed. Others still might. This is no pass if [`NodeTest::is_too_slow`].
    FoundNothing,
    Found(Box<TestFinding>),
}

impl TestVerdict {
    fn from_open(verdict: open::TestVerdict) -> Self {
        match verdict {
            open::TestVerdict::FoundNothing => Self::FoundNothing,
            open::TestVerdict::Found(finding) => Self::Found(Box::new(TestFinding::from_open(*finding))),
        }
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

impl TestFinding {
    fn from_open(finding: open::TestFinding) -> Self {
        Self { failure: finding.failure, moves: finding.moves, scenario: Scenario::from_open(&finding.scenario) }
    }
}
