//! The safety properties of nodes that run a user's code. The checks see only what such a node reports: the values
//! that it decides and the terms that it leads.

use super::{Chosen, LearnedValue, Ledger};
use crate::engine::node::{Ballot, ContractError, NodeId, PersistentVec, Renamed, Slot, Vote};

/// Evidence that a user's code has violated a property.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CodeViolation {
    /// Two different values were decided in one slot, possibly by the same node.
    TwoDecided(LearnedValue, LearnedValue),
    NeverRequested(LearnedValue),
    TwoLeaders {
        term: u64,
        leaders: [NodeId; 2],
    },
    /// The code broke its contract at this node.
    Refused(NodeId, ContractError),
}

/// The leaders that users' code has reported, and its first refusal.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug, Renamed)]
#[renamed(keep)]
pub(crate) struct Reports {
    /// The first leader of each term, sorted by term.
    leaders: PersistentVec<(u64, NodeId)>,
    rivals: Option<(u64, [NodeId; 2])>,
    pub(super) refusal: Option<(NodeId, ContractError)>,
}

impl Reports {
    pub(super) fn record_leader(&mut self, node: NodeId, term: u64) {
        if self.highest().is_none_or(|(highest, _)| highest < term) {
            return self.leaders.push((term, node));
        }
        let first = self.leaders.iter().find(|(known, _)| *known == term).map(|(_, first)| *first);
        match first {
            Some(first) if first != node => {
                self.rivals = self.rivals.or(Some((term, [first.min(node), first.max(node)])))
            }
            Some(_) => {}
            None => {
                let mut all: Vec<_> = self.leaders.iter().copied().chain([(term, node)]).collect();
                all.sort_unstable();
                self.leaders = PersistentVec::default();
                all.into_iter().for_each(|leader| self.leaders.push(leader));
            }
        }
    }

    /// Returns the highest term that a node has led, with that node.
    pub fn highest(&self) -> Option<(u64, NodeId)> {
        self.leaders.get(self.leaders.len().checked_sub(1)?).copied()
    }
}

/// Returns the values decided in a slot. The nodes that decided a value stand in for its voters.
pub(super) fn decided_in(slot: Slot, ledger: &Ledger) -> Vec<Chosen> {
    let mut all: Vec<Chosen> = Vec::new();
    for LearnedValue { value, node, .. } in ledger.learned().of(slot) {
        match all.last_mut() {
            Some(last) if last.vote.value == *value => last.voters.push(*node),
            _ => {
                let vote = Vote { ballot: Ballot::new(0, NodeId::FIRST), value: value.clone() };
                all.push(Chosen { slot, vote, voters: vec![*node] });
            }
        }
    }
    all
}

pub(super) fn agreement(slot: Slot, ledger: &Ledger) -> Option<CodeViolation> {
    let mut decided = ledger.learned().of(slot);
    let one = decided.next()?;
    Some(CodeViolation::TwoDecided(one.clone(), decided.find(|other| other.value != one.value)?.clone()))
}

pub(super) fn validity(slot: Slot, ledger: &Ledger) -> Option<CodeViolation> {
    ledger
        .learned()
        .of(slot)
        .find(|decided| !ledger.is_asked(&decided.value))
        .cloned()
        .map(CodeViolation::NeverRequested)
}

/// Leaders belong to no slot, and are checked in slot 0.
pub(super) fn one_leader(slot: Slot, ledger: &Ledger) -> Option<CodeViolation> {
    let (term, leaders) = ledger.reports()?.rivals.filter(|_| slot == 0)?;
    Some(CodeViolation::TwoLeaders { term, leaders })
}

pub(super) fn contract(slot: Slot, ledger: &Ledger) -> Option<CodeViolation> {
    ledger.refusal().filter(|_| slot == 0).map(|(node, error)| CodeViolation::Refused(*node, error.clone()))
}
