//! Plays the outages of a cluster that is spread over sites, and reports which ones it survives.
//!
//! A [`Survey`] takes a `deployment` from a scenario's settings and lists its `failure`s. Each [`Drill`] brings a
//! leader to power in one site, suffers one failure, and times the writes. The `table` has a row for each failure, and
//! the `answer` has one `finding` for each kind of failure, with `advice` on what to change.
//!
//! The page's `form` produces such settings, and `config` fills it from a pasted file. A `job` in the page's worker
//! replies with a `report`. The command line reaches the same form through `configured`.

mod advice;
mod answer;
pub(crate) mod caveats;
pub mod config;
mod configured;
mod count;
mod deployment;
mod failure;
mod finding;
pub mod form;
pub mod job;
pub mod markdown;
pub mod report;
mod table;
#[cfg(test)]
mod tests;

pub use answer::Answer;
pub use configured::ConfiguredCluster;
pub use count::CountedVerdicts;
pub use deployment::layout_text;
pub use deployment::{MAX_SITES, MAX_VOTERS, PlanError};
pub use failure::{Failure, FailureKind};
pub use finding::duration;
pub use finding::{Finding, Pause};
pub use table::{Row, SiteOutcome, Spread, Table};

use deployment::Deployment;
use paxos_engine::node::NodeId;
use paxos_session::drill::{Drill, DrillResult};
use paxos_session::scenario::Scenario;

/// The number of seeds for each site that leads, unless the user asks for more.
pub const DEFAULT_SEEDS: u32 = 3;
pub const MAX_SEEDS: u32 = 100;

/// Plays all outages, one run at a time.
pub struct Survey {
    deployment: Deployment,
    failures: Vec<Failure>,
    /// The leaders and seeds that are still to be tried, the next one last.
    starts: Vec<(NodeId, u64)>,
    start_count: usize,
    /// The cluster that is running steadily, and the index of its next outage.
    current: Option<(Drill, usize)>,
    /// The results so far, by outage.
    results: Vec<Vec<DrillResult>>,
}

impl Survey {
    /// Each site with voters leads for `seeds` seeds, and for more if that lets each of its voters lead once.
    ///
    /// # Errors
    /// Fails if the scenario is no cluster with a log, or is too large.
    pub fn new(scenario: &Scenario, seeds: u32) -> Result<Self, PlanError> {
        let deployment = Deployment::of(scenario)?;
        if !deployment.caveats.groups.is_empty() {
            return Err(PlanError::NotSimulated);
        }
        let mut starts = Vec::new();
        for site in &deployment.sites {
            let voters = deployment.voters_in(*site);
            let seeds =
                (0..u64::from(seeds).max(voters.len() as u64)).map(|it| scenario.settings.seed.wrapping_add(it));
            starts.extend(voters.iter().rev().copied().cycle().zip(seeds));
        }
        starts.reverse();
        let failures = failure::all(&deployment);
        let results = failures.iter().map(|_| Vec::new()).collect();
        Ok(Self { deployment, failures, start_count: starts.len(), starts, current: None, results })
    }

    /// Plays one run. Returns false if none is left.
    pub fn advance(&mut self) -> bool {
        match self.current.take() {
            Some((steady, index)) => {
                let results = &mut self.results[index];
                results.push(steady.suffer(self.failures[index], results.is_empty()));
                self.current = (index + 1 < self.failures.len()).then_some((steady, index + 1));
            }
            None => {
                let Some((leader, seed)) = self.starts.pop() else { return false };
                self.current = Drill::steady(&self.deployment.cluster(), leader, seed).map(|steady| (steady, 0));
            }
        }
        true
    }

    /// Like [`Self::advance`], but each thread plays all runs of one leader and seed. The results are the same.
    pub fn advance_on_threads(&mut self, thread_count: usize) -> bool {
        // The runs of the first steady cluster last longer, so the others wait until it is known.
        if self.current.is_some() || self.starts.is_empty() || self.results.iter().all(Vec::is_empty) {
            return self.advance();
        }
        let starts = self.starts.split_off(self.starts.len().saturating_sub(thread_count));
        let deployment = &self.deployment;
        let failures = &self.failures;
        let play = |(leader, seed): (NodeId, u64)| {
            let steady = Drill::steady(&deployment.cluster(), leader, seed);
            steady.map_or_default(|steady| Vec::from_iter(failures.iter().map(|it| steady.suffer(*it, false))))
        };
        std::thread::scope(|scope| {
            let threads = Vec::from_iter(starts.into_iter().rev().map(|start| scope.spawn(move || play(start))));
            for played in threads.into_iter().map(|thread| thread.join().expect("a drill ends")) {
                self.results.iter_mut().zip(played).for_each(|(all, result)| all.push(result));
            }
        });
        true
    }

    /// Returns the number of runs that are done, and the number of all.
    pub fn progress(&self) -> (usize, usize) {
        let left = self.current.as_ref().map_or(0, |(_, index)| self.failures.len() - index);
        let all = self.start_count * self.failures.len();
        (all - left - self.starts.len() * self.failures.len(), all)
    }

    /// Plays the remaining runs, and sums up.
    ///
    /// # Errors
    /// Fails if the cluster serves no client even without an outage.
    pub fn finish(mut self) -> Result<Table, PlanError> {
        while self.advance() {}
        if self.results.iter().all(Vec::is_empty) {
            return Err(PlanError::NeverSteady { round_trip: self.deployment.longest_round_trip() });
        }
        Ok(Table::new(self.deployment, self.start_count, self.failures.into_iter().zip(self.results)))
    }
}
