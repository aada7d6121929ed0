//! The properties that a search can check on a cluster.

use crate::node::Value;
use crate::search::{Claim, ModelProperty};
use crate::world::{self, VOTING_STEP};

/// A property to check on a cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Question {
    /// The invariant holds in every state.
    Holds(world::Property),
    /// Every step refines Lamport's Voting specification (see [`world::misvote`]).
    VotingStep,
    /// Some schedule chooses this value.
    CanChoose(Value),
    /// A weak form of liveness: from every state, some schedule lets a node learn a value. That schedule may heal the
    /// network, restart all nodes and use ballots beyond the budget.
    ///
    /// Only a few favourable schedules are tried. Success proves the property. After a failure, an untried schedule
    /// might still succeed.
    CanDecide,
}

impl Question {
    /// Returns the keyword used on the command line and in verdicts.
    pub fn word(&self) -> &'static str {
        match self {
            Question::Holds(property) => property.word(),
            Question::VotingStep => VOTING_STEP,
            Question::CanChoose(_) => "can-choose",
            Question::CanDecide => "can-decide",
        }
    }

    /// Returns the invariants about votes, most important first.
    pub fn states() -> Vec<Question> {
        world::Property::VOTES.into_iter().map(Question::Holds).collect()
    }

    /// Returns the default questions: the invariants about votes, then [`Question::VotingStep`]. The latter fails at
    /// the first illegal vote, but is reported only if the same step violates no state invariant.
    pub fn all() -> Vec<Question> {
        let mut all = Self::states();
        all.push(Question::VotingStep);
        all
    }

    pub(super) fn property(&self) -> ModelProperty {
        let claim = match self {
            Question::Holds(_) | Question::CanDecide => Claim::Always,
            Question::VotingStep => Claim::EachStep,
            Question::CanChoose(_) => Claim::Sometimes,
        };
        ModelProperty { name: self.word(), claim }
    }
}
