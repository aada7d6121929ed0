//! Finds the first try of a client's request, to tell how long the client has waited and which messages are retries.
#![cfg_attr(not(feature = "page"), allow(dead_code, reason = "only the page uses every item"))]

use super::{MessageView, NodeView, RunHistory, View, WrittenView};
use crate::engine::node::NodeId;

/// A request is looked for among this many of its client's latest commands.
const MAX_SEARCHED_COMMANDS: usize = 16;

impl RunHistory<'_> {
    /// Returns the index of the event in which a client first sent its pending request.
    pub(crate) fn first_try(self, client: &NodeView, position: usize) -> Option<usize> {
        let (sequence, _) = client.client.as_ref()?.waits_for.as_ref()?;
        self.asked(client.id, *sequence, position)
    }

    /// Whether a client sent this message because an earlier one with the same request got no answer.
    pub(crate) fn is_retry(self, message: &MessageView, view: &View) -> bool {
        // A client with a session never repeats a request.
        let client = view.node(message.name.from).and_then(|node| node.client.as_ref());
        if message.copy || client.is_none_or(|client| client.program.is_some()) {
            return false;
        }
        let first_try = self.asked(message.name.from, message.name.label.ballot.round, view.position);
        first_try.zip(self.message(message.id)).is_some_and(|(first_try, trace)| trace.sent_by > first_try)
    }

    fn asked(self, client: NodeId, sequence: u32, position: usize) -> Option<usize> {
        let mut commands = self.event_index.responses.commands_of(client, position).take(MAX_SEARCHED_COMMANDS);
        commands.find(|index| self.event(*index).is_some_and(|it| it.written.contains(&WrittenView::Asked(sequence))))
    }
}
