//! The proposer's state for the JavaScript API.

use super::{Phase, Synod};
use crate::api::adapter::JsonAdapter;
use crate::api::plain::ProposerPhase;
use crate::engine::node::Ballot;
use crate::session::NodeView;

impl JsonAdapter for Synod {
    fn proposer_phase(node: &NodeView) -> Option<(ProposerPhase, Option<Ballot>)> {
        Some(match &node.memory.as_ref()?.phase {
            Phase::Idle => (ProposerPhase::Idle, None),
            Phase::Preparing { ballot, .. } => (ProposerPhase::Preparing, Some(*ballot)),
            Phase::Proposing { vote, .. } => (ProposerPhase::Proposing, Some(vote.ballot)),
            Phase::BackingOff { .. } => (ProposerPhase::BackingOff, None),
        })
    }
}
