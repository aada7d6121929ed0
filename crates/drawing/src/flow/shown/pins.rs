//! Turns the commands of a run into marks at their steps.

use super::chart::Chart;
use super::label::{Fill, Label, Piece};
use super::wanted::Wanted;
use crate::hues::DrawnValue;
use paxos_engine::sim::Command;
use paxos_i18n::phrases::Phrase;
use paxos_session::history::commands::RunCommand;
use paxos_session::{EventKind, EventView};
use std::rc::Rc;

/// A command of the scenario or the user.
#[derive(Clone, PartialEq, Debug)]
pub struct Pin {
    /// The index of its line in the branch.
    pub line: usize,
    pub command: Command,
    /// Whether it failed, was refused, or waits for a message that is never sent.
    pub is_idle: bool,
    /// Whether it belongs to a puzzle, and cannot be changed.
    pub is_given: bool,
    pub(crate) step: usize,
    pub(crate) lane: Option<usize>,
    pub(crate) label: Label,
    /// Whether it is one end of a crash, which is a grip on the ribbon.
    pub(crate) is_grip: bool,
    pub(crate) is_rewiring: bool,
    /// Whether it is a request to a log, which is a box on its client's ribbon.
    pub is_call: bool,
}

impl Pin {
    /// A grip or a call stands on its ribbon instead, and a cut may share the label of another.
    pub(crate) fn has_label(&self) -> bool {
        !self.is_grip && !self.is_call && self.label != Label::default()
    }
}

impl Chart {
    /// A command that acts on a message shows in that message's arrow instead.
    pub(super) fn pin(&self, it: &RunCommand<'_>, events: &[Rc<EventView>], wanted: &Wanted) -> Option<Pin> {
        let step = self.step_of(it.event)?;
        let event = &events[step - 1];
        let named = || Label::of(Piece::Command(Rc::new(it.command.clone())));
        let mut pin = Pin {
            line: it.line,
            command: it.command.clone(),
            is_idle: matches!(event.what, EventKind::Impossible(..)) || is_refused_request(event),
            is_given: self.is_given(it.line),
            step,
            lane: match event.node {
                Some(node) => Some(self.find_lane(node)?),
                None => None,
            },
            label: Label::default(),
            is_grip: matches!(event.what, EventKind::Crashed | EventKind::Restarted),
            is_rewiring: matches!(event.what, EventKind::Rewired { .. } | EventKind::Broken(..)),
            is_call: false,
        };
        pin.is_call = matches!(event.what, EventKind::Proposed(_)) && self.protocol.keeps_log() && !pin.is_idle;
        pin.label = match it.command {
            // The ribbon says what the server wants.
            Command::Propose { .. } if self.has_plain_ribbons && pin.is_given => return None,
            Command::Propose { node, value, .. } => {
                let verb = match node.is_client() {
                    _ if is_refused_request(event) => Phrase::Refused.with("node", *node),
                    true => Phrase::Send.into(),
                    false => Phrase::Propose.into(),
                };
                Label::new(verb, DrawnValue::of_request(*node, value, &self.colors))
            }
            command if command.awaited().is_some() => {
                // While the rest is hidden, the message may still come.
                (it.message.is_none() && !wanted.extent.hides_rest && !pin.is_given).then_some(())?;
                pin.is_idle = true;
                pin.step = self.last_step();
                named()
            }
            Command::Alter(_) => named(),
            _ if pin.is_idle && self.protocol.keeps_log() => Label::new(named().lead, Phrase::NoEffect),
            _ if pin.is_idle => named(),
            Command::Fire { .. } | Command::Notice { .. } => return None,
            command if command.names_message() => return None,
            _ => named(),
        };
        Some(pin)
    }
}

pub(crate) fn is_refused_request(event: &EventView) -> bool {
    event.reasons.iter().any(|reason| reason.refuses_request())
}
