//! Spreads the batches of a log or a store over threads or workers.
//!
//! These only report the batches that pass. The test plays a failing batch again, and shrinks its run.

use super::plan::BatchPlan;
use super::{NodeTest, TEST_WORK, TestProgress, TestVerdict, new_batch};
use crate::scenario::Scenario;
use std::ops::Range;

fn play(scenario: &Scenario, seed: u64, index: u32) -> Option<TestProgress> {
    // The batches of a log are the same in overtime.
    let mut batch = new_batch(scenario, seed, index, false)?;
    batch.passes().then(|| batch.progress())
}

fn log_batch_work(index: u32) -> u64 {
    BatchPlan::new(index, true).work
}

impl NodeTest {
    /// Returns the batches that others can play, from the current one on. The test may end before the last.
    pub fn open_batches(&self) -> Range<u32> {
        let limit = if self.passed.work < TEST_WORK { TEST_WORK } else { self.max_work() };
        let (mut end, mut work) = (self.finished, self.passed.work);
        while self.keeps_log() && !self.is_over() && work < limit {
            (end, work) = (end + 1, work + log_batch_work(end));
        }
        self.finished..end
    }

    /// Returns the counters of a batch, or `None` if one of its runs fails.
    pub fn play_batch(&self, index: u32) -> Option<TestProgress> {
        play(&self.scenario, self.seed, index)
    }

    /// Plays on this thread until `count` batches are finished.
    pub fn advance_to(&mut self, count: u32) -> Option<TestVerdict> {
        let mut verdict = self.advance(0);
        while verdict.is_none() && self.finished < count {
            verdict = self.advance(1);
        }
        verdict
    }

    /// Like [`NodeTest::advance`], but each thread of the current rayon pool does about this much work. The counters
    /// and the verdict are the same.
    #[cfg(feature = "threads")]
    pub fn advance_in_parallel(&mut self, work: u64) -> Option<TestVerdict> {
        use std::sync::atomic::{AtomicU32, Ordering::Relaxed};

        let (threads, open) = (rayon::current_num_threads() as u32, self.open_batches());
        if threads == 1 || open.is_empty() {
            return self.advance(work);
        }
        let end = open.end.min(open.start + threads * work.min(TEST_WORK).div_ceil(log_batch_work(open.start)) as u32);
        let (next, scenario, seed) = (AtomicU32::new(open.start), &self.scenario, self.seed);
        let play_next = || {
            let index = Some(next.fetch_add(1, Relaxed)).filter(|index| *index < end)?;
            let passed = play(scenario, seed, index);
            next.fetch_max(if passed.is_some() { 0 } else { end }, Relaxed);
            Some((index, passed))
        };
        let mut played = rayon::broadcast(|_| std::iter::from_fn(play_next).collect::<Vec<_>>()).concat();
        played.sort_unstable_by_key(|(index, _)| *index);
        played.into_iter().find_map(|(index, passed)| {
            passed.into_iter().for_each(|passed| self.count_batch(passed));
            self.advance_to(index + 1)
        })
    }
}
