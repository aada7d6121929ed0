//! The labels and markers that protocols contribute to diagrams.

mod multipaxos;
mod raft;
mod script;
mod synod;
mod zab;
mod zookeeper;

use super::labels::{EventLabel, Tone, label};
use super::layout::Ink;
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::naming::{entry_name, shortened};
use crate::i18n::spacetime::SpaceTimeWords;
use crate::i18n::words::log::LogWords;
use paxos_engine::node::{NodeId, Slot, Value};
use paxos_engine::specs::ProtocolName;
use paxos_protocols::log::ClientReason;
use paxos_protocols::with_protocol;
use paxos_session::{EventView, ReasonView};

/// A marker on a lifeline: its rank, its style, and the owner of its ballot. If an event has several markers,
/// only the one with the lowest rank is drawn.
///
/// The node defaults to the leader that the delivered message names, or else to the lifeline's own node.
pub(crate) type Marker = (u8, Ink, Option<NodeId>);

/// Annotates a protocol's events in diagrams.
///
/// An event lists the reasons for a node's actions, but not their protocol. The diagram therefore passes each reason to
/// every protocol until one recognizes it.
pub(crate) trait Marks {
    type OwnReason;

    fn own_reason(reason: &ReasonView) -> Option<&Self::OwnReason>;

    /// Returns the label for one of the reasons why `node` acted.
    fn reason_label(reason: &Self::OwnReason, node: Option<NodeId>, lang: Lang) -> Option<EventLabel>;

    fn marker(reason: &Self::OwnReason) -> Option<Marker>;

    /// Returns the label's text for an event that chose a value.
    fn chosen_text(_event: &EventView, slot: Slot, value: &Value, lang: Lang) -> String {
        chosen_entry_text(slot, value, lang)
    }

    /// Whether sequence diagrams omit a timer that fired with this reason.
    fn is_routine(_reason: &Self::OwnReason) -> bool {
        false
    }
}

pub(super) fn reason_label(reason: &ReasonView, node: Option<NodeId>, lang: Lang) -> Option<EventLabel> {
    ProtocolName::ALL
        .into_iter()
        .find_map(|protocol| with_protocol!(protocol, P => P::reason_label(P::own_reason(reason)?, node, lang)))
}

pub(super) fn marker(reason: &ReasonView) -> Option<Marker> {
    ProtocolName::ALL.into_iter().find_map(|protocol| with_protocol!(protocol, P => P::marker(P::own_reason(reason)?)))
}

pub fn is_routine(reason: &ReasonView) -> bool {
    ProtocolName::ALL
        .into_iter()
        .any(|protocol| with_protocol!(protocol, P => P::own_reason(reason).is_some_and(P::is_routine)))
}

pub(super) fn chosen_text(event: &EventView, slot: Slot, value: &Value, lang: Lang) -> String {
    let gave_reason = |protocol: &ProtocolName| {
        event.reasons.iter().any(|reason| with_protocol!(*protocol, P => P::own_reason(reason).is_some()))
    };
    match ProtocolName::ALL.into_iter().find(gave_reason) {
        Some(protocol) => with_protocol!(protocol, P => P::chosen_text(event, slot, value, lang)),
        None => chosen_value_text(value, lang),
    }
}

/// Shortens a value to the width that a label allows.
pub(crate) fn short_value(value: &str) -> String {
    shortened(value, 14)
}

pub(crate) fn chosen_value_text(value: &Value, lang: Lang) -> String {
    fill(SpaceTimeWords::of(lang).chosen, &[("value", &short_value(value.as_str()))])
}

pub(crate) fn chosen_entry_text(slot: Slot, value: &Value, lang: Lang) -> String {
    fill(LogWords::of(lang).label_chosen, &[("slot", &slot), ("value", &short_value(&entry_name(lang, value)))])
}

/// Returns the label for a client that sends a request or receives an answer.
pub(crate) fn client_label(reason: &ClientReason, lang: Lang) -> Option<EventLabel> {
    let words = LogWords::of(lang);
    match reason {
        ClientReason::Asks { command, .. } => {
            label(fill(words.label_asks, &[("operation", &short_value(command.operation.as_str()))]), Tone::Dim, 5)
        }
        ClientReason::Answered { .. } => label(words.label_answered.to_owned(), Tone::Good, 4),
        _ => None,
    }
}
