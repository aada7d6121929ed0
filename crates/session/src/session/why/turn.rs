//! Explains how an edit has turned a run: the chain from the edit to the outcome that is new.

use super::fact::{Fact, Step};
use super::record::operation;
use super::{Chain, Chains};
use crate::session::edits::Change;
use paxos_engine::node::{NodeId, Value};

#[derive(Clone, PartialEq, Debug)]
pub struct Turn {
    pub chain: Chain,
    pub ghost: Option<Ghost>,
}

/// The outcome that the run had before the edit.
#[derive(Clone, PartialEq, Debug)]
pub struct Ghost {
    pub tick: u64,
    /// The value that was chosen. A leader has none.
    pub value: Option<Value>,
    /// The servers that had the value, or the leader.
    pub nodes: Vec<NodeId>,
}

impl Chains<'_> {
    /// Explains a change from the `old` run to this one. Returns `None` if no outcome of this run shows it.
    pub fn turn(&self, old: &Chains<'_>, change: &Change) -> Option<Turn> {
        let outcomes = self.outcomes();
        let old_outcomes = old.outcomes();
        let find = |is_wanted: &dyn Fn(&Fact) -> bool| outcomes.iter().find(|step| is_wanted(&step.fact));
        let mut replaced = None;
        let outcome = match change {
            Change::Breaks(broken) => find(&|it| matches!(it, Fact::Breaks { property, .. } if property == broken)),
            Change::AlsoChosen(value) | Change::Reorders(value, _) => find(&|fact| chooses(fact, value)),
            Change::Replaces { was, now } => {
                replaced = old_outcomes.iter().find(|step| chooses(&step.fact, was));
                find(&|fact| chooses(fact, now))
            }
            Change::NotChosen(was) => {
                replaced = old_outcomes.iter().find(|step| chooses(&step.fact, was));
                find(&|it| {
                    *it == Fact::Undecided || matches!(it, Fact::Discards(entry) if operation(&entry.value) == *was)
                })
            }
            Change::OtherAnswer { client, .. } | Change::AlsoAnswered(client) => {
                let answer = |step: &Step| matches!(step.fact, Fact::Answered { .. }) && step.node == *client;
                first_difference(&old_outcomes, &outcomes, answer, |old, new| old.fact == new.fact).1
            }
            Change::OtherLeader { .. } | Change::AlsoLeads(_) | Change::NoLeader(_) => {
                let election = |step: &Step| matches!(step.fact, Fact::Elected { .. });
                let (was, now) = first_difference(&old_outcomes, &outcomes, election, |old, new| old.node == new.node);
                replaced = was;
                now.or_else(|| find(&|fact| matches!(fact, Fact::Unelected(_))))
            }
            _ => None,
        }?;
        Some(Turn {
            chain: self.chain_from(self.edit_since(old), outcome),
            ghost: replaced.map(|step| old.ghost(step)),
        })
    }

    /// Returns the drop or the delay that this run has, and the old one lacks.
    fn edit_since(&self, old: &Chains<'_>) -> Option<Step> {
        let record = &self.record;
        let is_new = |command| old.record.commands.iter().all(|known| known.command != command);
        let id = record.commands.iter().find(|it| is_new(it.command))?.message?;
        let end = record.last_event().filter(|_| (id as usize) < record.messages.len())?;
        record.delay(id, end).or_else(|| record.loss(id, end))
    }

    fn ghost(&self, step: &Step) -> Ghost {
        let tick = self.record.history.moments()[step.event].tick;
        match &step.fact {
            Fact::Chosen { vote, voters, .. } => Ghost { tick, value: Some(vote.value.clone()), nodes: voters.clone() },
            Fact::Committed { value, holders, .. } => {
                Ghost { tick, value: Some(value.clone()), nodes: holders.clone() }
            }
            _ => Ghost { tick, value: None, nodes: vec![step.node] },
        }
    }
}

fn chooses(fact: &Fact, wanted: &Value) -> bool {
    match fact {
        Fact::Chosen { vote, .. } => vote.value == *wanted,
        Fact::Committed { value, .. } => operation(value) == *wanted,
        _ => false,
    }
}

/// Returns the old and the new outcome at the first position at which the wanted ones differ.
fn first_difference<'s>(
    old: &'s [Step],
    new: &'s [Step],
    is_wanted: impl Fn(&Step) -> bool,
    is_same: impl Fn(&Step, &Step) -> bool,
) -> (Option<&'s Step>, Option<&'s Step>) {
    let mut old = old.iter().filter(|step| is_wanted(step));
    let mut new = new.iter().filter(|step| is_wanted(step));
    loop {
        match (old.next(), new.next()) {
            (Some(old), Some(new)) if is_same(old, new) => {}
            difference => return difference,
        }
    }
}
