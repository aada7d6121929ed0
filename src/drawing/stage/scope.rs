//! Leaves out the parts of the stage that would distract from a lesson's point.

use crate::engine::node::Kind;
use crate::session::View;

/// How much the stage shows, from least to most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum StageScope {
    /// The value that each server has learned, and the messages that announce a chosen value. No ballots.
    Values,
    /// Everything but the outlines of quorums.
    WithoutQuorums,
    Everything,
}

/// Returns the part of a view that [`StageScope::Values`] shows.
pub(crate) fn values_only(view: &View) -> View {
    let mut view = view.clone();
    view.messages.retain(|message| message.name.label.kind == Kind::Chosen);
    view.nodes.iter_mut().for_each(|node| node.timers.clear());
    view
}
