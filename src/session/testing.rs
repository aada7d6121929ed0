//! Plays the failing run of a test, to find its evidence.

use super::Session;
use crate::chaos::TestFailure;
use crate::engine::node::NodeId;
use crate::engine::world::Violation;
use crate::scenario::Scenario;

/// What the failing run of a [`NodeTest`](crate::chaos::NodeTest) shows at its end.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TestEvidence {
    Violation(Violation),
    /// The node that was asked never decides. Without one, no leader lasts.
    Stalled {
        asked: Option<NodeId>,
        down: Vec<NodeId>,
    },
}

impl TestEvidence {
    /// Returns `None` if the scenario does not fail in this way.
    pub fn of(scenario: &Scenario, failure: TestFailure) -> Option<Self> {
        let mut session = Session::new(scenario.clone());
        session.play_out();
        let view = session.view_at(usize::MAX);
        match failure {
            TestFailure::Broken(property) => {
                view.properties.into_iter().find(|it| it.property == property)?.breach.map(Self::Violation)
            }
            TestFailure::NoProgress => {
                let down = view.nodes.iter().filter(|node| !node.up).map(|node| node.id).collect();
                let asked = scenario.requests().pop().map(|(node, _)| node);
                session.expectations().iter().all(|it| it.held == Some(true)).then_some(Self::Stalled { asked, down })
            }
        }
    }
}
