//! Cached property checks. The checks read a [`Ledger`], the record of a run's votes and other facts. Each ledger and
//! each transition between ledgers is checked only once.

use super::Question;
use super::shared::{ById, Interner, Memo};
use crate::node::Quorums;
use crate::world::{Ledger, Property, chosen, misvote};

/// The maximum number of questions in one search.
pub const MAX_QUESTIONS: usize = 32;

/// The questions and their cached results.
#[derive(Clone, Debug)]
pub(super) struct PropertyCache {
    questions: Vec<Question>,
    of_nodes: bool,
    of_learning: bool,
    quorums: Quorums,
    node_count: u8,
    ledgers: ById<LedgerResults>,
    /// For each transition between two ledgers, whether Lamport's Voting specification allows it.
    steps: Memo<(u32, u32), bool>,
}

/// The results for one ledger.
#[derive(Clone, Copy, Debug)]
struct LedgerResults {
    /// The bit set of questions that the ledger does not satisfy.
    unmet: u32,
    /// Whether any value is chosen or delivered.
    decided: bool,
}

impl PropertyCache {
    pub fn new(questions: Vec<Question>, quorums: Quorums, node_count: u8) -> Self {
        let questions: Vec<_> = questions.into_iter().take(MAX_QUESTIONS).collect();
        let of_nodes = questions.contains(&Question::CanDecide);
        let learned = Question::Holds(Property::LearnedChosen);
        let of_learning = of_nodes || questions.contains(&learned);
        Self { questions, of_nodes, of_learning, quorums, node_count, ledgers: ById::default(), steps: Memo::default() }
    }

    /// Replaces the questions and clears the cache.
    pub fn with_questions(self, questions: Vec<Question>) -> Self {
        Self::new(questions, self.quorums, self.node_count)
    }

    pub fn questions(&self) -> &[Question] {
        &self.questions
    }

    pub fn quorums(&self) -> Quorums {
        self.quorums
    }

    /// Whether any question depends on node state as well as the ledger.
    pub fn depends_on_nodes(&self) -> bool {
        self.of_nodes
    }

    /// Whether any question depends on learned values.
    pub fn depends_on_learning(&self) -> bool {
        self.of_learning
    }

    fn results(&self, ledger: u32, ledgers: &Interner<Ledger>) -> LedgerResults {
        *self.ledgers.get_or_compute(ledger, || self.check_ledger(ledgers.get(ledger)))
    }

    fn check_ledger(&self, ledger: &Ledger) -> LedgerResults {
        let chosen = chosen(ledger, self.quorums);
        let is_met = |question: &Question| match question {
            Question::Holds(property) => property.check(ledger, self.quorums, self.node_count).is_none(),
            Question::CanChoose(value) => chosen.iter().any(|chosen| chosen.vote.value == *value),
            // If no node has learned a value yet, the caller runs the liveness probe.
            Question::CanDecide => !ledger.learned().is_empty(),
            Question::VotingStep => true,
        };
        let unmet_questions = self.questions.iter().enumerate().filter(|(_, question)| !is_met(question));
        LedgerResults {
            unmet: unmet_questions.fold(0, |all, (index, _)| all | 1 << index),
            decided: !chosen.is_empty() || !ledger.broadcasts().delivered().is_empty(),
        }
    }

    /// Whether the ledger satisfies the question with this index.
    #[inline]
    pub fn holds(&self, question: usize, ledger: u32, ledgers: &Interner<Ledger>) -> bool {
        self.results(ledger, ledgers).unmet & 1 << question == 0
    }

    /// Whether any value is chosen or delivered.
    pub fn is_decided(&self, ledger: u32, ledgers: &Interner<Ledger>) -> bool {
        self.results(ledger, ledgers).decided
    }

    /// Whether Lamport's Voting specification allows the transition between two ledgers.
    #[inline]
    pub fn step_holds(&self, before: u32, after: u32, ledgers: &Interner<Ledger>) -> bool {
        let check = || misvote(ledgers.get(before), ledgers.get(after), self.quorums, self.node_count).is_none();
        before == after || self.steps.get_or_compute((before, after), check)
    }

    pub fn settle(&mut self) {
        self.steps.settle();
    }

    /// Returns the memory use in bytes.
    pub fn bytes(&self) -> usize {
        self.ledgers.len() * size_of::<LedgerResults>() + self.steps.bytes()
    }
}
