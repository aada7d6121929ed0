//! Diagram labels and markers for the events of a replicated log.

use crate::drawing::diagram::labels::{EventLabel, Tone};
use crate::drawing::diagram::layout::Ink;
use crate::engine::node::NodeId;
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::naming::{entry_name, shortened};
use crate::i18n::spacetime::SpaceTimeWords;
use crate::protocols::log::ClientReason;
use crate::protocols::log::words::LogWords;
use crate::protocols::multipaxos::{LogEntry, Reason};
use crate::protocols::zab::words::{ZabWords, delivered_at};
use crate::session::EventView;

const MAX_VALUE_WIDTH: usize = 14;

/// Returns the label for the first entry that the event chose, if any.
pub fn chosen_label(event: &EventView, lang: Lang) -> Option<EventLabel> {
    let (slot, vote) = event.newly_chosen.first()?;
    let value = shortened(&entry_name(lang, &vote.value), MAX_VALUE_WIDTH);
    let text = match delivered_at(event, *slot) {
        Some(zxid) => fill(ZabWords::of(lang).label_committed, &[("zxid", &zxid), ("value", &value)]),
        None => fill(LogWords::of(lang).label_chosen, &[("slot", slot), ("value", &value)]),
    };
    Some(EventLabel { text, tone: Tone::Good, rank: 0 })
}

pub fn reason_label(reason: &Reason, lang: Lang) -> Option<EventLabel> {
    let (words, log) = (SpaceTimeWords::of(lang), LogWords::of(lang));
    let label = |text: String, tone: Tone, rank: u8| Some(EventLabel { text, tone, rank });
    match reason {
        Reason::Began { ballot, .. } => label(fill(words.begins, &[("ballot", ballot)]), Tone::Owner(ballot.node), 3),
        Reason::Leads { ballot, .. } => {
            label(fill(log.label_leads, &[("ballot", ballot)]), Tone::Owner(ballot.node), 1)
        }
        Reason::GivesUp { ballot, higher, .. } => {
            label(fill(words.gives_up, &[("ballot", ballot)]), Tone::Owner(higher.node), 3)
        }
        Reason::Promised { ballot, .. } => {
            label(fill(words.promises, &[("ballot", ballot)]), Tone::Owner(ballot.node), 6)
        }
        Reason::Refused { ballot, promised, .. } => {
            label(fill(words.refuses, &[("ballot", ballot)]), Tone::Owner(promised.node), 5)
        }
        Reason::FillsGap { slot } => label(fill(log.label_fills, &[("slot", slot)]), Tone::Dim, 4),
        Reason::Applied { entry, .. } => {
            let entry = match entry {
                LogEntry::NoOp => log.no_op.to_owned(),
                LogEntry::Command(command) => shortened(command.operation.as_str(), MAX_VALUE_WIDTH),
            };
            label(fill(log.label_applied, &[("entry", &entry)]), Tone::Good, 5)
        }
        Reason::InstalledSnapshot { up_to, .. } | Reason::TookSnapshot { up_to } => {
            label(fill(log.label_snapshot, &[("slot", up_to)]), Tone::Dim, 4)
        }
        Reason::Client(ClientReason::Asks { command, .. }) => {
            let operation = shortened(command.operation.as_str(), MAX_VALUE_WIDTH);
            label(fill(log.label_asks, &[("operation", &operation)]), Tone::Dim, 5)
        }
        Reason::Client(ClientReason::Answered { .. }) => label(log.label_answered.to_owned(), Tone::Good, 4),
        _ => None,
    }
}

/// Returns the rank, style and owner of the marker for a reason.
pub fn reason_mark(reason: &Reason) -> Option<(u8, Ink, NodeId)> {
    match reason {
        Reason::Leads { ballot, .. } => Some((0, Ink::Star, ballot.node)),
        Reason::Voted { vote, .. } => Some((1, Ink::Filled, vote.ballot.node)),
        Reason::Promised { ballot, .. } => Some((2, Ink::Hollow, ballot.node)),
        Reason::Refused { promised, .. } => Some((3, Ink::Cross, promised.node)),
        _ => None,
    }
}
