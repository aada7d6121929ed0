//! The progress that chaos runs require of a user's code.

use super::ScriptNode;
use super::scenario::has_decided;
use crate::chaos::ChaosFailure;
use crate::chaos::liveness::Liveness;
use crate::engine::node::{Data, NodeId, Value};
use crate::engine::world::World;
use crate::scenario::{Expectation, Settings};

/// The node that received the last request must decide.
impl Liveness for ScriptNode {
    const STALLED: ChaosFailure = ChaosFailure::NoDecision;
    const TESTS_PROGRESS: bool = true;

    /// The cluster sizes for a user's code. Most runs have three nodes, because their steps are soon cached.
    fn test_sizes(_settings: &Settings) -> Vec<u8> {
        vec![3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 5, 5]
    }

    fn test_settings(settings: &Settings, size: u8) -> Settings {
        let mut resized = Settings::defaults_of(settings.protocol, size);
        *resized.extra_mut() = *settings.extra();
        resized
    }

    fn sample_request(number: u32) -> String {
        format!("value{number}")
    }

    fn busy(_world: &World<Self>, asked: &[NodeId]) -> Vec<NodeId> {
        asked.to_vec()
    }

    fn stores(disk: &Data, value: &Value) -> bool {
        disk.as_str().contains(value.as_str())
    }

    fn is_answered(world: &World<Self>, asked: NodeId) -> bool {
        has_decided(world, asked)
    }

    fn is_done(world: &World<Self>, asked: NodeId) -> bool {
        has_decided(world, asked)
    }

    fn stalled(_world: &World<Self>, asked: NodeId) -> Expectation {
        Expectation::Learned(asked, None)
    }
}
