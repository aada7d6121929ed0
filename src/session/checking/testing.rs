//! Plays the failing run of a test, to find its evidence.

use crate::chaos::TestFailure;
use crate::engine::node::NodeId;
use crate::engine::world::Violation;
use crate::scenario::Scenario;
use crate::session::{EventKind, Session};
use std::collections::BTreeMap;

/// What the failing run of a [`NodeTest`](crate::chaos::NodeTest) shows at its end.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TestEvidence {
    Violation(Violation),
    Stalled(Stall),
}

/// A run that makes no progress after its faults have ended.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Stall {
    /// The node that was asked and never decides. Without one, no leader lasts.
    pub asked: Option<NodeId>,
    pub down: Vec<NodeId>,
    /// Whether the run ends without messages and timers.
    pub is_idle: bool,
    /// A type of message that arrives, and never has an effect or changes the memory.
    pub ignored: Option<&'static str>,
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
                let stall = Stall { asked, down, is_idle: view.next_tick.is_none(), ignored: ignored_type(&session) };
                session.expectations().iter().all(|it| it.held == Some(true)).then_some(Self::Stalled(stall))
            }
        }
    }
}

fn ignored_type(run: &Session) -> Option<&'static str> {
    let (history, mut matters) = (run.history(), BTreeMap::new());
    let state = |position, node| run.view_at(position).node(node).and_then(|it| it.custom().cloned());
    for (index, event) in history.events().enumerate() {
        let EventKind::Delivered(id) = event.what else { continue };
        let name = history.message(id)?.name;
        let known = matters.entry(name.label.custom_type()?).or_insert(false);
        // The first reason is the call of the handler.
        *known = *known || event.reasons.len() > 1 || state(index, name.to) != state(index + 1, name.to);
    }
    matters.into_iter().find(|(_, matters)| !matters).map(|(kind, _)| kind)
}
