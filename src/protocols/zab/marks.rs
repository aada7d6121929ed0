//! Diagram labels and markers for Zab events.

use crate::drawing::diagram::labels::{EventLabel, Tone};
use crate::drawing::diagram::layout::Ink;
use crate::engine::node::NodeId;
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::naming::shortened;
use crate::protocols::log::ClientReason;
use crate::protocols::log::words::LogWords;
use crate::protocols::zab::Reason;
use crate::protocols::zab::words::ZabWords;
use crate::protocols::zookeeper::marks as zookeeper;

const MAX_VALUE_WIDTH: usize = 14;

pub fn reason_label(reason: &Reason, node: Option<NodeId>, lang: Lang) -> Option<EventLabel> {
    let (words, log) = (ZabWords::of(lang), LogWords::of(lang));
    let own = node.map_or(Tone::Dim, Tone::Owner);
    let label = |text: String, tone: Tone, rank: u8| Some(EventLabel { text, tone, rank });
    match reason {
        Reason::Established { epoch, .. } => label(fill(words.label_leads, &[("epoch", epoch)]), own, 1),
        Reason::Looks { round, .. } => label(fill(words.label_looks, &[("round", round)]), Tone::Dim, 3),
        Reason::Leads { .. } => label(words.label_elected.to_owned(), own, 3),
        Reason::Follows { leader, .. } => {
            label(fill(words.label_follows, &[("leader", leader)]), Tone::Owner(*leader), 4)
        }
        Reason::NewEpoch { epoch, .. } => label(fill(words.label_epoch, &[("epoch", epoch)]), own, 3),
        Reason::Truncates { lost, .. } if *lost > 0 => {
            label(fill(words.label_truncates, &[("lost", lost)]), Tone::Bad, 2)
        }
        Reason::InstallsSnapshot { .. } => label(words.label_snapshot.to_owned(), Tone::Dim, 2),
        Reason::TookSnapshot { count } => label(fill(words.label_compacts, &[("count", count)]), Tone::Dim, 4),
        Reason::IsUpToDate { .. } => label(words.label_serves.to_owned(), Tone::Good, 4),
        Reason::Delivered { txn, .. } => {
            let entry = shortened(txn.command.operation.as_str(), MAX_VALUE_WIDTH);
            label(fill(words.label_delivers, &[("entry", &entry)]), Tone::Good, 5)
        }
        Reason::Client(ClientReason::Asks { command, .. }) => {
            let operation = shortened(command.operation.as_str(), MAX_VALUE_WIDTH);
            label(fill(log.label_asks, &[("operation", &operation)]), Tone::Dim, 5)
        }
        Reason::Client(ClientReason::Answered { .. }) => label(log.label_answered.to_owned(), Tone::Good, 4),
        Reason::ZooKeeper(reason) => zookeeper::reason_label(reason, lang),
        _ => None,
    }
}

/// Returns the rank and style of the marker for a reason. The marker takes the colour of the epoch's leader.
pub fn reason_mark(reason: &Reason) -> Option<(u8, Ink)> {
    match reason {
        Reason::Established { .. } => Some((0, Ink::Star)),
        Reason::Logs { .. } | Reason::Proposes { .. } | Reason::TakesHistory { .. } | Reason::TakesInformed { .. } => {
            Some((1, Ink::Filled))
        }
        Reason::AcceptsEpoch { .. } | Reason::NewEpoch { .. } | Reason::TakesNewLeader { .. } => Some((2, Ink::Hollow)),
        Reason::NotOfEpoch { .. } | Reason::DoesNotLead { .. } => Some((3, Ink::Cross)),
        Reason::ZooKeeper(reason) => zookeeper::reason_mark(reason),
        _ => None,
    }
}

/// Returns the label for a broken connection.
pub fn broken_label(one: NodeId, other: NodeId, lang: Lang) -> Option<EventLabel> {
    let text = fill(ZabWords::of(lang).label_broken, &[("one", &one), ("other", &other)]);
    Some(EventLabel { text, tone: Tone::Bad, rank: 1 })
}
