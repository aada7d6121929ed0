//! The protocol's properties and settings. Its code names its messages and timers.

use crate::engine::node::Kind;
use crate::engine::world::Property;
use crate::protocols::spec::{Spec, Workload};

pub(crate) type Node = super::ScriptNode;

pub(crate) const SPEC: Spec = Spec {
    kinds: &[Kind::Custom],
    workload: Workload::OneValue,
    properties: &[Property::Agreement, Property::Validity, Property::OneLeader, Property::Contract],
    settings: &["proposers"],
    runs_code: true,
    ..Spec::LOG
};
