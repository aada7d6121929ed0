//! The properties that a search can check on a cluster.

use crate::engine::node::Value;
use crate::engine::search::{Claim, ModelProperty};
use crate::engine::world::{self, VOTING_STEP};
use crate::protocols::ProtocolName;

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
    /// Only a few favourable schedules are tried. Success is a proof, but failure rules out only those schedules.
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

    /// Parses the keyword of a question that takes no argument.
    pub fn from_word(protocol: ProtocolName, word: &str) -> Option<Question> {
        Self::without_argument(protocol).into_iter().find(|question| question.word() == word)
    }

    /// Whether the question applies to this protocol.
    pub fn is_of(&self, protocol: ProtocolName) -> bool {
        match self {
            Question::Holds(property) => world::Property::of(protocol).contains(property),
            Question::VotingStep => !protocol.broadcasts(),
            Question::CanChoose(_) | Question::CanDecide => !protocol.keeps_log(),
        }
    }

    /// Returns the protocol's state invariants, most important first.
    pub fn states_of(protocol: ProtocolName) -> Vec<Question> {
        world::Property::of(protocol).iter().copied().map(Question::Holds).collect()
    }

    /// Returns the state invariants of votes, most important first.
    pub fn states() -> Vec<Question> {
        world::Property::VOTES.into_iter().map(Question::Holds).collect()
    }

    /// Returns Zab's state invariants, most important first.
    pub fn primary_order() -> Vec<Question> {
        world::Property::ZAB.into_iter().map(Question::Holds).collect()
    }

    /// Returns all questions for this protocol that take no argument.
    pub fn without_argument(protocol: ProtocolName) -> Vec<Question> {
        let mut worded = Self::all_of(protocol);
        // Chaos runs check the liveness of log protocols instead.
        worded.extend((!protocol.keeps_log()).then_some(Question::CanDecide));
        worded
    }

    /// Returns all safety properties of this protocol.
    pub fn all_of(protocol: ProtocolName) -> Vec<Question> {
        let mut all = Self::states_of(protocol);
        all.extend(Some(Question::VotingStep).filter(|step| step.is_of(protocol)));
        all
    }

    /// Returns the default questions: the state invariants of votes, then [`Question::VotingStep`]. The latter fails at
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn question_keywords_round_trip() {
        for protocol in ProtocolName::ALL {
            for question in Question::without_argument(protocol) {
                assert_eq!(Question::from_word(protocol, question.word()), Some(question));
            }
            assert_eq!(Question::from_word(protocol, "can-choose"), None, "needs a value");
        }
        assert_eq!(Question::from_word(ProtocolName::Zab, "agreement"), None, "Zab has no Paxos votes");
    }
}
