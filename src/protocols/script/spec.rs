//! The protocol's properties and settings. Its code names its messages and timers.

use crate::engine::node::Kind;
use crate::engine::world::Property;
use crate::protocols::spec::{BudgetUnit, Spec, Workload};

pub(crate) type Node = super::ScriptNode;

pub(crate) const SPEC: Spec = Spec {
    kinds: &[Kind::Custom],
    workload: Workload::OneValue,
    properties: &[Property::Agreement, Property::Validity, Property::OneLeader, Property::Contract],
    settings: &["proposers", "clients", "task"],
    runs_code: true,
    has_custom_timers: true,
    needs_requests: false,
    decision_word: "decided",
    budget_unit: BudgetUnit::Timeouts,
    default_budget: 2,
    ..Spec::LOG
};
