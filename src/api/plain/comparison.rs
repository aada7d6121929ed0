//! The difference between a run and its comparison run, as plain objects.

use super::log::EntryObject;
use super::{js_number, name};
use crate::export::RunEvent;
use crate::session::{self, DifferenceKind, Session};
use serde::Serialize;

/// The first difference between a run and its comparison run.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "DifferenceView"))]
pub(super) struct DifferenceObject {
    tick: f64,
    /// - `command`: the applied commands differ at index `number`, counted from 0 without no-ops.
    /// - `lost`: one run has lost a command that the other run has applied.
    /// - `unanswered`: in one run, a client still waits for an answer that it has in the other run.
    /// - `event`: the first events that differ. Null means that the run has no more events.
    ///
    /// `inBeside` is true if the loss or the wait is in the comparison run.
    #[cfg_attr(test, ts(inline))]
    what: DifferenceKindObject,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
enum DifferenceKindObject {
    Command { number: usize, here: AppliedEntryObject, beside: AppliedEntryObject },
    Lost { in_beside: bool, entry: EntryObject, done_slot: f64, lost_slot: f64 },
    Unanswered { in_beside: bool, client: String, entry: EntryObject, done_slot: f64 },
    Event { here: Option<Box<RunEvent>>, beside: Option<Box<RunEvent>> },
}

/// An applied log entry and its slot.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "DoneView"))]
struct AppliedEntryObject {
    slot: f64,
    entry: EntryObject,
}

impl DifferenceObject {
    pub(super) fn of(difference: &session::RunDifference, here: &Session, beside: &Session) -> Self {
        let done = |(slot, entry): &(u64, session::EntryView)| AppliedEntryObject {
            slot: js_number(*slot),
            entry: entry.into(),
        };
        let plain_event = |event: &session::EventView, of: &Session| Box::new(RunEvent::of_session(event, of));
        let what = match &difference.what {
            DifferenceKind::Command { number, here, beside } => {
                DifferenceKindObject::Command { number: *number, here: done(here), beside: done(beside) }
            }
            DifferenceKind::Lost { beside, entry, done, stood } => DifferenceKindObject::Lost {
                in_beside: *beside,
                entry: entry.into(),
                done_slot: js_number(*done),
                lost_slot: js_number(*stood),
            },
            DifferenceKind::Unanswered { beside, client, entry, done } => DifferenceKindObject::Unanswered {
                in_beside: *beside,
                client: name(*client),
                entry: entry.into(),
                done_slot: js_number(*done),
            },
            DifferenceKind::Event(one, other) => DifferenceKindObject::Event {
                here: one.as_ref().map(|event| plain_event(event, here)),
                beside: other.as_ref().map(|event| plain_event(event, beside)),
            },
        };
        Self { tick: js_number(difference.tick), what }
    }
}
