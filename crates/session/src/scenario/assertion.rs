//! What an [`Expectation`] asserts.
//!
//! That enum is closed, so an assertion without a variant is stored as an [`Expectation::Log`] that starts with term 0,
//! which no log has and no scenario can write. The voters' numbers follow it. No server has the number 0, so lists that
//! start with two zeros hold the other assertions. Other files see only [`Assertion`].

use super::{Expectation, SlotContent};
use paxos_engine::node::{Ballot, ContractRule, NodeId, Slot, Value};
use paxos_engine::world::Property;

/// An expectation in the form to match on. The undocumented variants borrow from their namesakes in [`Expectation`].
pub enum Assertion<'a> {
    Chosen(&'a Value),
    NothingChosen,
    Learned(&'a NodeId, &'a Option<Value>),
    Promised(&'a NodeId, &'a Option<Ballot>),
    Accepted(&'a NodeId, &'a Option<(Ballot, Value)>),
    Leads(&'a NodeId, &'a Option<Ballot>),
    /// `expect n1 leads`: the node leads, whatever its ballot is.
    IsLeader(&'a NodeId),
    /// `expect n1 voters n1 n2 n3`: the latest voters that the server knows, in order. There is at least one.
    Voters(&'a NodeId, Vec<NodeId>),
    Up(&'a NodeId, &'a bool),
    Property(&'a Property, &'a bool),
    Slot(&'a Slot, &'a SlotContent),
    Applied(&'a NodeId, &'a Slot),
    Store(&'a NodeId, &'a Value),
    Answered(&'a NodeId, &'a u32),
    Told(&'a NodeId, &'a Option<Value>),
    Beside(&'a Expectation),
    Exists(&'a NodeId, &'a Value, &'a bool),
    ToldTimes(&'a NodeId, &'a Value, &'a u32),
    Term(&'a NodeId, &'a u32),
    /// `expect n1 log "1 1 2"`.
    LogTerms(&'a NodeId, &'a [u32]),
    Progress(&'a bool),
    /// `expect linearizable holds`, for a rule that is a property.
    Rule(ContractRule, bool),
}

impl Expectation {
    /// Whether it asserts that a property is broken, including a rule that is a property, such as `linearizable`.
    pub fn is_violation(&self) -> bool {
        matches!(self.assertion(), Assertion::Property(_, false) | Assertion::Rule(_, false))
    }

    pub(crate) fn leader(node: NodeId) -> Self {
        Self::Log(node, vec![0])
    }

    pub(crate) fn voters(node: NodeId, voters: Vec<NodeId>) -> Self {
        assert!(!voters.is_empty(), "a cluster has a voter");
        Self::Log(node, [0].into_iter().chain(voters.into_iter().map(|voter| voter.number().into())).collect())
    }

    pub(crate) fn rule(rule: ContractRule, holds: bool) -> Self {
        Self::Log(NodeId::FIRST, vec![0, 0, rule as u32, holds.into()])
    }

    pub(crate) fn log_terms(node: NodeId, terms: Vec<u32>) -> Self {
        Self::Log(node, terms)
    }

    #[doc(hidden)]
    pub fn assertion(&self) -> Assertion<'_> {
        let voter = |number: &u32| NodeId::new((*number).try_into().ok()?);
        match self {
            Self::Log(node, numbers) => match numbers.as_slice() {
                [0] => Assertion::IsLeader(node),
                [0, 0, rule, holds] if let Some(rule) = ContractRule::all().nth(*rule as usize) => {
                    Assertion::Rule(rule, *holds > 0)
                }
                [0, rest @ ..] if let Some(voters) = rest.iter().map(voter).collect() => {
                    Assertion::Voters(node, voters)
                }
                terms => Assertion::LogTerms(node, terms),
            },
            Self::Chosen(value) => Assertion::Chosen(value),
            Self::NothingChosen => Assertion::NothingChosen,
            Self::Learned(node, value) => Assertion::Learned(node, value),
            Self::Promised(node, ballot) => Assertion::Promised(node, ballot),
            Self::Accepted(node, vote) => Assertion::Accepted(node, vote),
            Self::Leads(node, ballot) => Assertion::Leads(node, ballot),
            Self::Up(node, up) => Assertion::Up(node, up),
            Self::Property(property, holds) => Assertion::Property(property, holds),
            Self::Slot(slot, content) => Assertion::Slot(slot, content),
            Self::Applied(node, count) => Assertion::Applied(node, count),
            Self::Store(node, pair) => Assertion::Store(node, pair),
            Self::Answered(client, count) => Assertion::Answered(client, count),
            Self::Told(client, text) => Assertion::Told(client, text),
            Self::Beside(inner) => Assertion::Beside(inner),
            Self::Exists(node, path, exists) => Assertion::Exists(node, path, exists),
            Self::ToldTimes(client, text, count) => Assertion::ToldTimes(client, text, count),
            Self::Term(node, term) => Assertion::Term(node, term),
            Self::Progress(holds) => Assertion::Progress(holds),
        }
    }
}
