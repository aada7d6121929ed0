//! The properties and settings of `protocol script`. The user's code names its messages and timers.

use crate::node::Kind;
use crate::specs::spec::{BudgetUnit, Spec, Workload};
use crate::world::Property;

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
