//! Commands, faults and restarts, which the index lists so that finding them needs no replay.

use crate::session::{EventKind, EventView};
use paxos_engine::node::NodeId;

/// A notable event: a command, a fault or a restart.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NotableEvent {
    /// The event's index.
    pub place: usize,
    /// Whether a command caused the event.
    pub commanded: bool,
    /// Whether the event is a fault, such as a crash, a loss or a cut.
    pub fault: bool,
    /// Whether a message was lost or a connection broke.
    pub loss: bool,
    /// The node that went down (false) or came up (true).
    pub turned: Option<(NodeId, bool)>,
}

impl NotableEvent {
    pub(super) fn of(place: usize, event: &EventView) -> Option<Self> {
        let goes_down = event.what == EventKind::Crashed || event.crashed_after.is_some();
        let comes_up = matches!(event.what, EventKind::Restarted | EventKind::Wiped);
        let turned = event.node.filter(|_| goes_down || comes_up).map(|node| (node, !goes_down));
        let fault = is_fault(event);
        let loss = matches!(event.what, EventKind::Lost(..) | EventKind::Broken(..));
        let commanded = event.commanded;
        (commanded || fault || loss || turned.is_some()).then_some(Self { place, commanded, fault, loss, turned })
    }
}

fn is_fault(event: &EventView) -> bool {
    match &event.what {
        EventKind::Crashed
        | EventKind::Paused(_)
        | EventKind::Wiped
        | EventKind::Lost(..)
        | EventKind::Altered(_)
        | EventKind::Duplicated(..) => true,
        EventKind::Rewired { cut, .. } => !cut.is_empty(),
        EventKind::Set(command) => command.facts().is_fault,
        _ => event.crashed_after.is_some(),
    }
}
