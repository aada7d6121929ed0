//! The range of events selected for an export.

use super::{ExportError, ExportOptions};
use paxos_engine::node::NodeId;
use paxos_engine::sim::Moment;
use paxos_session::{EventView, RunHistory, Session};
use std::ops::Range;
use std::rc::Rc;

/// The events of a branch between two moments.
#[derive(Clone, Debug)]
pub(super) struct EventRange<'a> {
    pub history: RunHistory<'a>,
    /// Whether the protocol has a log, so that chosen values have slots.
    pub keeps_log: bool,
    /// All nodes, followed by all clients.
    pub nodes: Vec<NodeId>,
    /// The indices of the events.
    pub indices: Range<usize>,
}

impl<'a> EventRange<'a> {
    /// Returns the range of all events played on the current branch.
    pub fn whole(session: &'a Session) -> Self {
        Self::between(session, Moment::default(), Moment::END)
    }

    pub fn of(session: &'a Session, options: &ExportOptions) -> Self {
        Self::between(session, options.from, options.to)
    }

    fn between(session: &'a Session, from: Moment, to: Moment) -> Self {
        let history = session.history();
        let up_to = |end: Moment| history.moments().partition_point(|moment| *moment <= end);
        let (first, end) = (up_to(from), up_to(to));
        let settings = &session.scenario().settings;
        let (keeps_log, nodes) = (settings.protocol.keeps_log(), settings.roster().ids().collect());
        Self { history, keeps_log, nodes, indices: first..end.max(first) }
    }

    /// Returns the moment of the last event, or of the preceding event if the range is empty.
    pub fn end(&self) -> Moment {
        let last = self.indices.end.checked_sub(1).and_then(|last| self.history.moments().get(last));
        last.copied().unwrap_or_default()
    }

    /// Fails if the range is empty. Some tools reject a file without events.
    pub fn require_events(&self) -> Result<(), ExportError> {
        let played = self.history.moments().last().copied().unwrap_or_default();
        if self.indices.is_empty() { Err(ExportError::Empty { played }) } else { Ok(()) }
    }

    pub fn require_at_most(&self, most: usize) -> Result<(), ExportError> {
        let count = if self.history.hides_pings() { self.shown_events().count() } else { self.indices.len() };
        if count > most { Err(ExportError::TooLong { count, most, things: "events" }) } else { Ok(()) }
    }

    pub fn events(&self) -> impl Iterator<Item = Rc<EventView>> + use<'a> {
        let history = self.history;
        self.indices.clone().filter_map(move |index| history.event(index))
    }

    /// Like [`Self::events`], without the pings that the run hides.
    pub fn shown_events(&self) -> impl Iterator<Item = Rc<EventView>> + use<'a> {
        let history = self.history;
        self.events().filter(move |event| !history.hides_event(event))
    }
}
