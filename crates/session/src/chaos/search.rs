//! Tries one seed after another and shrinks the first failing run. The search can pause or stop between runs.

use super::shrink::Shrinker;
use super::{ChaosConfig, ChaosRun, TimedFailure, run};
use crate::scenario::{Bilingual, Scenario};

/// The maximum number of replays spent on shrinking.
pub const MAX_TRIALS: u32 = 5_000;

/// Counters of a chaos search.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct ChaosProgress {
    /// Completed runs, including the failing one.
    pub runs: u64,
    /// Events in all runs.
    pub events: u64,
    /// Runs that made the required progress after healing.
    pub decided: u64,
    /// Runs that hit the event limit and so were only partly checked.
    pub cut_short: u64,
    /// Replays spent on shrinking.
    pub trials: u32,
}

impl ChaosProgress {
    fn of(run: &ChaosRun) -> Self {
        let (decided, cut_short) = (run.decided.into(), run.cut_short.into());
        Self { runs: 1, events: run.events as u64, decided, cut_short, trials: 0 }
    }

    fn add_runs(&mut self, other: Self) {
        self.runs += other.runs;
        self.events += other.events;
        self.decided += other.decided;
        self.cut_short += other.cut_short;
    }
}

/// Consecutive runs that passed. Another worker plays them with [`ChaosSearch::play_batch`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ChaosBatch {
    /// The number of the search's runs that precede the batch.
    pub start: u64,
    pub passed: ChaosProgress,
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

/// A search for a seed whose run fails. Call [`ChaosSearch::advance`] until there is a verdict.
pub struct ChaosSearch {
    title: Bilingual,
    config: ChaosConfig,
    next_seed: u64,
    runs_left: u64,
    progress: ChaosProgress,
    shrinking: Option<Shrinking>,
    verdict: Option<ChaosVerdict>,
}

struct Shrinking {
    seed: u64,
    commands_before: usize,
    shrink: Shrinker,
}

impl ChaosSearch {
    /// Creates a search over the given number of consecutive seeds. Seeds start at `first_seed` and wrap around to 0.
    pub fn new(scenario: &Scenario, first_seed: u64, seeds: u64) -> Self {
        Self {
            title: scenario.title.clone(),
            config: ChaosConfig::of(scenario),
            next_seed: first_seed,
            runs_left: seeds,
            progress: ChaosProgress::default(),
            shrinking: None,
            verdict: (seeds == 0).then_some(ChaosVerdict::FoundNothing),
        }
    }

    pub fn terms(&self) -> &ChaosConfig {
        &self.config
    }

    pub fn progress(&self) -> ChaosProgress {
        self.progress
    }

    /// Returns the verdict, or `None` while the search is running.
    pub fn verdict(&self) -> Option<&ChaosVerdict> {
        self.verdict.as_ref()
    }

    /// Executes up to `budget_runs` runs or shrinking replays. Returns whether there is a verdict.
    pub fn advance(&mut self, budget_runs: u32) -> bool {
        for _ in 0..budget_runs {
            match &mut self.shrinking {
                _ if self.verdict.is_some() => return true,
                None => self.record(run(&self.config, self.next_seed)),
                Some(shrinking) => {
                    let goes_on = shrinking.shrink.step();
                    self.progress.trials = shrinking.shrink.trials();
                    if !goes_on {
                        self.verdict = Some(ChaosVerdict::Found(Box::new(shrinking.finding(&self.title))));
                    }
                }
            }
        }
        self.verdict.is_some()
    }

    /// Like [`ChaosSearch::advance`], but each thread of the current rayon pool plays about `runs_per_thread` runs. The
    /// counters and the first failing seed are the same. Shrinking uses one thread.
    #[cfg(feature = "threads")]
    pub fn advance_in_parallel(&mut self, runs_per_thread: u32) -> bool {
        use rayon::prelude::*;
        use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

        let threads = rayon::current_num_threads();
        if threads == 1 || self.verdict.is_some() || self.shrinking.is_some() {
            return self.advance(runs_per_thread);
        }
        let count = self.runs_left.min(u64::from(runs_per_thread) * threads as u64) as usize;
        let first_failure = AtomicUsize::new(count);
        let play = |index: usize| {
            let seed = self.next_seed.wrapping_add(index as u64);
            let mut run = (index < first_failure.load(Relaxed)).then(|| run(&self.config, seed))?;
            match run.failed {
                Some(_) => drop(first_failure.fetch_min(index, Relaxed)),
                // Only a failure needs its script, and this thread can free it in parallel with the others.
                None => run.script.entries = Vec::new(),
            }
            Some(run)
        };
        let runs: Vec<_> = (0..count).into_par_iter().with_max_len(1).map(play).collect();
        for run in runs.into_iter().take(first_failure.into_inner() + 1) {
            self.record(run.expect("only the runs after a failure are skipped"));
        }
        self.verdict.is_some()
    }

    /// Returns the number of seeds still to try. It is zero once a run has failed or the search has ended.
    pub fn seeds_left(&self) -> u64 {
        if self.verdict.is_some() || self.shrinking.is_some() { 0 } else { self.runs_left }
    }

    /// Plays up to `runs` runs after the search's first `start` runs, without counting them. The batch ends before a
    /// failing run, so the search that merges it meets that failure in its own [`ChaosSearch::advance`].
    pub fn play_batch(&self, start: u64, runs: u64) -> ChaosBatch {
        let first_seed = self.next_seed.wrapping_sub(self.progress.runs).wrapping_add(start);
        let played = (0..runs).map(|index| run(&self.config, first_seed.wrapping_add(index)));
        let mut passed = ChaosProgress::default();
        played.take_while(|run| run.failed.is_none()).for_each(|run| passed.add_runs(ChaosProgress::of(&run)));
        ChaosBatch { start, passed }
    }

    /// Counts a batch of an identical search, if the batch starts at the next seed and fits into the seeds left.
    /// Ignores any other batch, so the result never depends on who played which seed.
    pub fn merge(&mut self, batch: ChaosBatch) {
        if batch.start == self.progress.runs && (1..=self.seeds_left()).contains(&batch.passed.runs) {
            self.count(batch.passed);
            self.verdict = (self.runs_left == 0).then_some(ChaosVerdict::FoundNothing);
        }
    }

    /// Cancels an unfinished search. During shrinking, the smallest failing run so far becomes the result.
    pub fn stop(&mut self) {
        let found =
            || self.shrinking.as_ref().map(|shrinking| ChaosVerdict::Found(Box::new(shrinking.finding(&self.title))));
        self.verdict = self.verdict.take().or_else(found).or(Some(ChaosVerdict::Stopped));
    }

    /// Counts runs from the next seed on, and moves past them.
    fn count(&mut self, played: ChaosProgress) {
        self.next_seed = self.next_seed.wrapping_add(played.runs);
        self.runs_left -= played.runs;
        self.progress.add_runs(played);
    }

    /// Counts the run of the next seed, and starts shrinking if it failed.
    fn record(&mut self, run: ChaosRun) {
        let seed = self.next_seed;
        self.count(ChaosProgress::of(&run));
        if let Some(failed) = run.failed {
            let commands_before = run.script.entries.len();
            let shrink = Shrinker::new(run.script, failed, self.config.patience_ticks(), MAX_TRIALS);
            self.shrinking = Some(Shrinking { seed, commands_before, shrink });
        } else if self.runs_left == 0 {
            self.verdict = Some(ChaosVerdict::FoundNothing);
        }
    }
}

impl Shrinking {
    fn finding(&self, title: &Bilingual) -> ChaosFinding {
        let (script, failed) = (self.shrink.script(), self.shrink.failed());
        ChaosFinding {
            seed: self.seed,
            failed,
            commands_before: self.commands_before,
            commands: script.entries.len(),
            minimal: self.shrink.is_minimal(),
            scenario: Scenario { title: title.clone(), ..script.to_scenario(Some(failed)) },
        }
    }
}
