//! Turns a scenario into the input of a search, and a schedule back into a scenario.

use super::{Expectation, Scenario, ScenarioProtocol, Unplayable};
use paxos_engine::node::{NodeId, Value};
use paxos_engine::search::{Cluster, Question, SearchBudget};
use paxos_engine::sim::Command;
use paxos_engine::world::Step;
use paxos_protocols::synod::Synod;
use paxos_session::scenario as open;
use std::borrow::Cow;

impl Scenario {
    /// Makes two proposers preempt each other. Returns `None` if they reach no cycle or if the protocol is not Synod.
    pub fn livelock(&self, rivals: [(NodeId, Value); 2]) -> Option<Livelock> {
        self.to_open().livelock(rivals).map(Livelock::from_open)
    }

    /// Builds the search model for a Synod scenario. See [`Self::model_of`].
    pub fn model(&self) -> Option<Cluster<Synod>> {
        self.to_open().model()
    }

    /// Returns the requests of the body. See [`requests_of`](super::requests_of).
    pub fn requests(&self) -> Vec<(NodeId, Value)> {
        self.to_open().requests()
    }

    /// Whether the scenario's code must elect a leader, instead of serving requests.
    pub fn is_election(&self) -> bool {
        self.to_open().is_election()
    }

    /// Returns the scenario's `allow` plus the faults in its body.
    pub fn allowance(&self) -> SearchBudget {
        self.to_open().allowance()
    }

    /// Returns the scenario as adapted for a search from the start.
    ///
    /// Zab's election is replaced by the Zab paper's *leader oracle*. At any time, the oracle may name any leader to
    /// any server or make the server give up. This covers every successful or failed election in far fewer steps.
    pub fn searched(&self) -> Cow<'_, Scenario> {
        self.or_changed(self.to_open().searched())
    }

    /// Builds the model for a [search from the start](Self::searched). Returns `None` if the protocol is not `P` or
    /// there are more than [`MAX_REQUESTS`](paxos_engine::search::MAX_REQUESTS) requests.
    pub fn model_of<P: ScenarioProtocol>(&self) -> Option<Cluster<P>> {
        let scenario = self.to_open();
        scenario.model_with(P::NAME, P::config(&scenario.searched().settings))
    }

    /// Builds a manual scenario from the earlier commands (`done`), the schedule (`steps`) and a final expectation
    /// (`end`).
    ///
    /// # Errors
    /// Fails if the schedule is too long or impossible in this cluster.
    pub fn of_schedule<P: ScenarioProtocol>(
        &self,
        done: &[Command],
        steps: &[Step<P>],
        end: Option<Expectation>,
    ) -> Result<Scheduled, Unplayable> {
        let end = end.as_ref().map(Expectation::to_open);
        self.to_open().of_schedule_with(P::config, done, steps, end).map(Scheduled::from_open)
    }

    /// Returns the scenario to search from the start. If it has no request and the questions need some, two are added,
    /// with the values that random runs use.
    pub fn with_requests_for(&self, questions: &[Question]) -> Cow<'_, Scenario> {
        self.or_changed(self.to_open().with_requests_for(questions))
    }

    fn or_changed(&self, result: Cow<'_, open::Scenario>) -> Cow<'_, Self> {
        match result {
            Cow::Borrowed(_) => Cow::Borrowed(self),
            Cow::Owned(changed) => Cow::Owned(Self::from_open(&changed)),
        }
    }
}

/// A scenario that plays a schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Scheduled {
    pub scenario: Scenario,
    /// For each step, the index of its line in the body.
    pub places: Vec<usize>,
}

impl Scheduled {
    /// Formats each step as a command.
    pub fn lines(&self) -> Vec<String> {
        open::Scheduled { scenario: self.scenario.to_open(), places: self.places.clone() }.lines()
    }

    pub(crate) fn from_open(scheduled: open::Scheduled) -> Self {
        Self { scenario: Scenario::from_open(&scheduled.scenario), places: scheduled.places }
    }
}

/// A schedule whose last steps can repeat forever without a decision.
#[derive(Debug)]
pub struct Livelock {
    pub schedule: Result<Scheduled, Unplayable>,
    /// The number of steps that repeat.
    pub cycle_steps: usize,
    /// The amount by which each repetition raises the ballots' rounds.
    pub rounds_later: u32,
}

impl Livelock {
    pub(crate) fn from_open(livelock: open::livelock::Livelock) -> Self {
        Self {
            schedule: livelock.schedule.map(Scheduled::from_open),
            cycle_steps: livelock.cycle_steps,
            rounds_later: livelock.rounds_later,
        }
    }
}
