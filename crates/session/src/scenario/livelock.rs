//! Turns a duel between two proposers into a scenario.

use crate::scenario::{Expectation, Scenario, ScenarioProtocol, Scheduled, Unplayable};
use paxos_engine::node::{NodeId, Value};
use paxos_engine::world::{NetworkKind, World};
use paxos_protocols::synod::Synod;
use paxos_protocols::synod::duel::{Lasso, duel};

/// A schedule whose last steps can repeat forever without a decision.
#[derive(Debug)]
pub struct Livelock {
    pub schedule: Result<Scheduled, Unplayable>,
    /// The number of steps that repeat.
    pub cycle_steps: usize,
    /// The amount by which each repetition raises the ballots' rounds.
    pub rounds_later: u32,
}

impl Scenario {
    /// Makes two proposers preempt each other. Returns `None` if they reach no cycle or if the protocol is not Synod.
    pub fn livelock(&self, rivals: [(NodeId, Value); 2]) -> Option<Livelock> {
        if self.settings.protocol != Synod::NAME {
            return None;
        }
        let start = World::<Synod>::new(self.settings.config(), NetworkKind::Bag);
        let Lasso { prefix, cycle, rounds_later } = duel(&start, rivals)?;
        let cycle_steps = cycle.len();
        let schedule = self.of_schedule(&[], &[prefix, cycle].concat(), Some(Expectation::NothingChosen));
        Some(Livelock { schedule, cycle_steps, rounds_later })
    }
}
