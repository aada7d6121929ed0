//! Explains late and duplicated messages. The receiver's protection against them depends on the kind of message.

use super::{EventExplainer, Sentence};
use crate::engine::node::{Kind, NodeId};
use crate::i18n::lab::LabStepWords;
use crate::session::{RoleView, TraceView};

impl EventExplainer<'_> {
    pub(super) fn released(&self, trace: &TraceView) -> Sentence {
        let (words, no_claim) = (self.words, LabStepWords::of(self.lang).released_why);
        let why = match trace.name.label.kind {
            // The leader's answer is of the same kind, and moves no session.
            Kind::Revalidate if self.is_zab_leader(trace.name.to) => words.released_revalidate,
            kind if kind.is_on_connection(self.view.protocol) => words.released_on_connection,
            Kind::Notification => words.released_notification,
            Kind::Request | Kind::Reply if !self.faults.client_wiped => words.released_command,
            _ if !self.guarantees_apply => no_claim,
            Kind::Chosen => return self.guarantee(self.on_message(trace, words.released, words.released_chosen, 3)),
            Kind::Granted => words.released_grant,
            Kind::Prepare | Kind::Promise | Kind::Refuse | Kind::Accept | Kind::Accepted | Kind::Heartbeat => {
                words.released_why
            }
            _ => no_claim,
        };
        self.on_message(trace, words.released, why, 3)
    }

    pub(super) fn duplicated(&self, trace: &TraceView) -> Sentence {
        let why = match trace.name.label.kind {
            Kind::Request | Kind::Reply => self.words.duplicated_command,
            Kind::Prepare | Kind::Promise | Kind::Accept | Kind::Accepted if self.guarantees_apply => {
                self.words.duplicated_why
            }
            _ => LabStepWords::of(self.lang).duplicated_why,
        };
        self.on_message(trace, self.words.duplicated, why, 2)
    }

    fn is_zab_leader(&self, node: NodeId) -> bool {
        let role = self.view.node(node).and_then(|node| node.server.as_ref()?.role.as_ref());
        matches!(role, Some(RoleView::Leading(_)))
    }
}
