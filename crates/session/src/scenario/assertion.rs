//! What an [`Expectation`] asserts.
//!
//! That enum is closed, so an assertion without a variant is stored as an [`Expectation::Log`] that starts with term 0,
//! which no log has and no scenario can write. The voters' numbers follow it. No server has the number 0, so lists that
//! start with two zeros hold the other assertions. A [`Quantifier`] is stored as several [`Expectation::Beside`] within
//! each other, of which a scenario can write only one. Other files see only [`Assertion`].

use super::{Expectation, SlotContent};
use paxos_engine::node::{Ballot, ContractRule, NodeId, Slot, Value};
use paxos_engine::world::Property;

/// Widens an expectation to other servers or other moments. Its number says how many boxes store it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Quantifier {
    /// The subject names n1, which stands for each server.
    AnyServer = 2,
    NoServer = 3,
    /// The subject may have one of the quantifiers above.
    Ever = 4,
    Never = 8,
}

impl Quantifier {
    pub fn words(self) -> &'static str {
        match self {
            Self::AnyServer => "any server",
            Self::NoServer => "no server",
            Self::Ever => "ever",
            Self::Never => "never",
        }
    }

    pub fn is_about_time(self) -> bool {
        matches!(self, Self::Ever | Self::Never)
    }

    /// Whether the expectation holds once its subject does, at some moment or for some server.
    pub fn wants_example(self) -> bool {
        matches!(self, Self::AnyServer | Self::Ever)
    }

    pub fn opposite(self) -> Self {
        match self {
            Self::AnyServer => Self::NoServer,
            Self::NoServer => Self::AnyServer,
            Self::Ever => Self::Never,
            Self::Never => Self::Ever,
        }
    }

    pub fn of(self, subject: Expectation) -> Expectation {
        (0..self as usize).fold(subject, |inner, _| Expectation::Beside(Box::new(inner)))
    }
}

/// An expectation in the form to match on. The undocumented variants borrow from their namesakes in [`Expectation`].
pub enum Assertion<'a> {
    Chosen(&'a Value),
    NothingChosen,
    Learned(&'a NodeId, &'a Option<Value>),
    Promised(&'a NodeId, &'a Option<Ballot>),
    Accepted(&'a NodeId, &'a Option<(Ballot, Value)>),
    /// `expect n1 accepted "blue"`: the node's vote has this value, whatever its ballot is.
    VotedFor(&'a NodeId, &'a Value),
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
    Quantified(Quantifier, &'a Expectation),
}

impl Expectation {
    /// Whether it asserts that a property is broken, including a rule that is a property, such as `linearizable`.
    pub fn is_violation(&self) -> bool {
        matches!(self.assertion(), Assertion::Property(_, false) | Assertion::Rule(_, false))
    }

    /// Whether it is about the comparison run.
    #[doc(hidden)]
    pub fn is_beside(&self) -> bool {
        matches!(self.assertion(), Assertion::Beside(_))
    }

    #[doc(hidden)]
    pub fn is_quantified(&self) -> bool {
        matches!(self.assertion(), Assertion::Quantified(..))
    }

    /// Returns the same expectation about another server.
    pub(crate) fn about(&self, server: NodeId) -> Self {
        let mut copy = self.clone();
        if let Self::Learned(node, _)
        | Self::Promised(node, _)
        | Self::Accepted(node, _)
        | Self::Leads(node, _)
        | Self::Up(node, _)
        | Self::Applied(node, _)
        | Self::Store(node, _)
        | Self::Exists(node, ..)
        | Self::Term(node, _)
        | Self::Log(node, _) = &mut copy
        {
            *node = server;
        }
        copy
    }

    /// No ballot of Synod has the round 0.
    pub(crate) fn voted_for(node: NodeId, value: Value) -> Self {
        Self::Accepted(node, Some((Ballot::new(0, NodeId::FIRST), value)))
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

    /// Turns an expected failure into its opposite. Any other expectation stays.
    #[doc(hidden)]
    #[must_use]
    pub fn mended(&self) -> Self {
        match self.assertion() {
            Assertion::Property(property, false) => Self::Property(*property, true),
            Assertion::Rule(rule, false) => Self::rule(rule, true),
            Assertion::Progress(false) => Self::Progress(true),
            _ => self.clone(),
        }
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
            Self::Accepted(node, Some((Ballot { round: 0, .. }, value))) => Assertion::VotedFor(node, value),
            Self::Accepted(node, vote) => Assertion::Accepted(node, vote),
            Self::Leads(node, ballot) => Assertion::Leads(node, ballot),
            Self::Up(node, up) => Assertion::Up(node, up),
            Self::Property(property, holds) => Assertion::Property(property, holds),
            Self::Slot(slot, content) => Assertion::Slot(slot, content),
            Self::Applied(node, count) => Assertion::Applied(node, count),
            Self::Store(node, pair) => Assertion::Store(node, pair),
            Self::Answered(client, count) => Assertion::Answered(client, count),
            Self::Told(client, text) => Assertion::Told(client, text),
            Self::Beside(inner) => self.quantified().unwrap_or(Assertion::Beside(inner)),
            Self::Exists(node, path, exists) => Assertion::Exists(node, path, exists),
            Self::ToldTimes(client, text, count) => Assertion::ToldTimes(client, text, count),
            Self::Term(node, term) => Assertion::Term(node, term),
            Self::Progress(holds) => Assertion::Progress(holds),
        }
    }

    fn quantified(&self) -> Option<Assertion<'_>> {
        let layers =
            std::iter::successors(Some(self), |outer| if let Self::Beside(it) = outer { Some(&**it) } else { None });
        let depth = layers.clone().count() - 1;
        let all = [Quantifier::Never, Quantifier::Ever, Quantifier::NoServer, Quantifier::AnyServer];
        let quantifier = all.into_iter().find(|quantifier| *quantifier as usize <= depth)?;
        Some(Assertion::Quantified(quantifier, layers.clone().nth(quantifier as usize)?))
    }
}
