//! Reads the settings of Synod from a scenario, and evaluates expectations.

use crate::scenario::{Assertion, Expectation, Scenario, ScenarioProtocol, Settings};
use paxos_engine::search::Cluster;
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::{self, World};
use paxos_protocols::synod::{Config, Phase, Synod};

impl Settings {
    /// Returns the node configuration for Synod.
    pub fn config(&self) -> Config {
        Config {
            node_count: self.node_count,
            quorums: self.effective_quorums(),
            learning: self.learning,
            variants: self.variants,
        }
    }
}

impl Scenario {
    /// Builds the search model for a Synod scenario. See [`Self::model_of`].
    pub fn model(&self) -> Option<Cluster<Synod>> {
        self.model_of()
    }
}

impl ScenarioProtocol for Synod {
    const NAME: ProtocolName = ProtocolName::Synod;

    fn config(settings: &Settings) -> Self::Config {
        settings.config()
    }

    fn end_of(world: &World<Self>) -> Expectation {
        let chosen = world::chosen(world.ledger(), world.config().quorums).into_iter().next();
        chosen.map_or(Expectation::NothingChosen, |chosen| Expectation::Chosen(chosen.vote.value))
    }

    fn holds(expectation: &Expectation, world: &World<Self>) -> bool {
        let all_chosen = || world::chosen(world.ledger(), world.config().quorums).into_iter();
        match expectation.assertion() {
            Assertion::Chosen(value) => all_chosen().any(|chosen| chosen.vote.value == *value),
            Assertion::NothingChosen => all_chosen().next().is_none(),
            Assertion::Learned(node, value) => {
                let learner = world.running_node(*node).map(|node| node.learner());
                let learned = learner.and_then(|learner| learner.learned()).map(|learned| &learned.vote.value);
                learned == value.as_ref()
            }
            Assertion::Promised(node, ballot) => world.disk(*node).is_some_and(|disk| disk.promised == *ballot),
            Assertion::Accepted(node, vote) => world.disk(*node).is_some_and(|disk| {
                let held = disk.vote.as_ref().map(|vote| (vote.ballot, &vote.value));
                held == vote.as_ref().map(|(ballot, value)| (*ballot, value))
            }),
            Assertion::VotedFor(node, value) => {
                world.disk(*node).and_then(|disk| disk.vote.as_ref()).is_some_and(|vote| vote.value == *value)
            }
            Assertion::Leads(node, ballot) => {
                let led = world.running_node(*node).and_then(|node| match node.proposer().phase() {
                    Phase::Preparing { ballot, .. } => Some(*ballot),
                    Phase::Proposing { vote, .. } => Some(vote.ballot),
                    Phase::Idle | Phase::BackingOff { .. } => None,
                });
                led == *ballot
            }
            Assertion::IsLeader(&node) => !Self::holds(&Expectation::Leads(node, None), world),
            Assertion::Up(node, up) => world.running_node(*node).is_some() == *up,
            Assertion::Property(property, holds) => {
                let breach = property.check(world.ledger(), world.config().quorums, world.node_count());
                breach.is_none() == *holds
            }
            Assertion::Slot(..)
            | Assertion::Applied(..)
            | Assertion::Store(..)
            | Assertion::Answered(..)
            | Assertion::Told(..)
            | Assertion::ToldTimes(..)
            | Assertion::Term(..)
            | Assertion::LogTerms(..)
            | Assertion::Voters(..)
            | Assertion::Exists(..)
            | Assertion::Progress(_)
            | Assertion::Rule(..)
            | Assertion::Quantified(..)
            | Assertion::Beside(_) => false,
        }
    }
}
