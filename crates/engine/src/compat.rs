//! Released methods that have a new name, and two released refusals. Only programs need them.

use crate::node::{Label, NodeId, Protocol, Quorums, Slot, Value};
use crate::search::{Cluster, Model, Question, Search};
use crate::sim::{CommandError, Event, ExerciseRule, Moment, Refusal, ReplayedStep, Simulation, Timeline};
use crate::specs::ProtocolName;
use crate::world::{
    Broadcasts, Ledger, NodeHost, OrderViolation, PrimaryOrder, Property, Reads, SessionGuarantee, SessionViolation,
    Violation, World,
};
use std::cell::Ref;

#[doc(hidden)]
impl NodeId {
    #[deprecated = "use `host_index`"]
    pub fn place(self, node_count: u8) -> usize {
        self.host_index(node_count)
    }
    #[deprecated = "use `from_host_index`"]
    pub fn at_place(place: u8, node_count: u8) -> Option<Self> {
        Self::from_host_index(place, node_count)
    }
}

#[doc(hidden)]
impl Label {
    #[deprecated = "use `ballot_and_slot`"]
    pub fn place(&self) -> String {
        self.ballot_and_slot()
    }
}

#[doc(hidden)]
impl Quorums {
    #[deprecated = "use `intersect`"]
    pub fn meet(self, node_count: u8) -> bool {
        self.intersect(node_count)
    }
}

#[doc(hidden)]
impl Property {
    #[deprecated = "use `check`"]
    pub fn judge(self, ledger: &Ledger, quorums: Quorums, acceptor_count: u8) -> Option<Violation> {
        self.check(ledger, quorums, acceptor_count)
    }
    #[deprecated = "use `check_slot`"]
    pub fn judge_slot(self, slot: Slot, ledger: &Ledger, quorums: Quorums, acceptor_count: u8) -> Option<Violation> {
        self.check_slot(slot, ledger, quorums, acceptor_count)
    }
}

#[doc(hidden)]
impl<P: Protocol> NodeHost<P> {
    #[deprecated = "use `boot`"]
    pub fn first(id: NodeId, config: &P::Config) -> Self {
        Self::boot(id, config)
    }
    #[deprecated = "use `assert_invariants`"]
    pub fn assert_beliefs(&self, id: NodeId, config: &P::Config) {
        self.assert_invariants(id, config)
    }
}

#[doc(hidden)]
impl Reads {
    #[deprecated = "use `required_entries`"]
    pub fn has_to_know(&self, value: &Value) -> Slot {
        self.required_entries(value)
    }
}

#[doc(hidden)]
impl Broadcasts {
    #[deprecated = "use `has_reached`"]
    pub fn has_come_to(&self, server: NodeId, place: u64) -> bool {
        self.has_reached(server, place)
    }
}

#[doc(hidden)]
impl<P: Protocol> World<P> {
    #[deprecated = "use `host`"]
    pub fn place(&self, id: NodeId) -> Option<&NodeHost<P>> {
        self.host(id)
    }
    #[deprecated = "use `host_index`"]
    pub fn place_of(&self, id: NodeId) -> usize {
        self.host_index(id)
    }
    #[deprecated = "use `may_fire`"]
    pub fn may_run_out(&self, id: NodeId, timer: P::Timer) -> bool {
        self.may_fire(id, timer)
    }
}

#[doc(hidden)]
impl PrimaryOrder {
    #[deprecated = "use `check`"]
    pub fn judge(self, facts: &Broadcasts, voters: u8) -> Option<OrderViolation> {
        self.check(facts, voters)
    }
    #[deprecated = "use `check_slot`"]
    pub fn judge_at(self, slot: u64, facts: &Broadcasts, voters: u8) -> Option<OrderViolation> {
        self.check_slot(slot, facts, voters)
    }
}

#[doc(hidden)]
impl SessionGuarantee {
    #[deprecated = "use `check_slot`"]
    pub fn judge_at(self, slot: Slot, ledger: &Ledger) -> Option<SessionViolation> {
        self.check_slot(slot, ledger)
    }
}

#[doc(hidden)]
impl<P: Protocol<Request = Value>> Timeline<P> {
    #[deprecated = "use `last_replayed_step`"]
    pub fn step_again(&self) -> Ref<'_, Option<ReplayedStep<P>>> {
        self.last_replayed_step()
    }
    #[deprecated = "use `state_at_with`"]
    pub fn state_seen(
        &self,
        position: usize,
        moment: Moment,
        each: impl FnMut(&Event<P>, &Simulation<P>),
    ) -> Simulation<P> {
        self.state_at_with(position, moment, each)
    }
}

#[doc(hidden)]
impl<M: Model> Search<M> {
    #[deprecated = "use `random_walk`"]
    pub fn wander(&mut self, max_steps: u32, draw: impl FnMut(usize) -> usize) -> (Vec<M::Step>, M::State) {
        self.random_walk(max_steps, draw)
    }
    #[deprecated = "use `stop_at_memory_bound`"]
    pub fn takes_all_it_may(&mut self) {
        self.stop_at_memory_bound()
    }
    #[deprecated = "use `stop_out_of_memory`"]
    pub fn machine_is_full(&mut self) {
        self.stop_out_of_memory()
    }
}

#[doc(hidden)]
impl Question {
    #[deprecated = "use `without_argument`"]
    pub fn worded(protocol: ProtocolName) -> Vec<Question> {
        Self::without_argument(protocol)
    }
}

#[doc(hidden)]
impl<P: Protocol> Cluster<P> {
    #[deprecated = "use `with_questions`"]
    pub fn asked(self, questions: Vec<Question>) -> Self {
        self.with_questions(questions)
    }
}

#[doc(hidden)]
impl ProtocolName {
    #[deprecated = "use `has_connections` or `has_leader_oracle`"]
    pub fn broadcasts(self) -> bool {
        self.has_connections()
    }
}

/// Programs have seen these two refusals as limits on moves that no exercise has. The list belongs in `src/released`,
/// but `Display` needs it, and only this crate can implement that.
const REFUSALS_AS_LIMITS: [(Refusal, u32); 2] = [(Refusal::FutureMessage, 0), (Refusal::NoEdit, u32::MAX - 3)];

impl ExerciseRule {
    #[doc(hidden)]
    pub fn released_meaning(self) -> Option<Refusal> {
        let (refusal, _) = REFUSALS_AS_LIMITS.into_iter().find(|(_, limit)| self == Self::Moves(*limit))?;
        Some(refusal)
    }
}

impl Refusal {
    /// Returns the error that a program sees. A reason that it has no variant for crosses as its English text.
    pub fn into_released(self) -> CommandError {
        match self {
            Self::Command(error) => error,
            _ if let Some((_, limit)) = REFUSALS_AS_LIMITS.into_iter().find(|(refusal, _)| *refusal == self) => {
                CommandError::AgainstRules(ExerciseRule::Moves(limit))
            }
            _ => CommandError::Refused(self.to_string()),
        }
    }

    pub fn from_released(error: CommandError) -> Self {
        match error {
            CommandError::AgainstRules(rule) if let Some(refusal) = rule.released_meaning() => refusal,
            _ => Self::Command(error),
        }
    }
}
