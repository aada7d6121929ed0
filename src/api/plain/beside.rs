//! The difference between a run and its comparison run, as plain objects.

use super::log::Entry;
use super::{name, ticks};
use crate::export::RunEvent;
use crate::session::{self, Differing, Session};
use serde::Serialize;

/// See `DifferenceView` in `paxos.d.ts`.
#[derive(Serialize)]
pub(super) struct Difference {
    tick: f64,
    what: What,
}

#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
enum What {
    Command { number: usize, here: Done, beside: Done },
    Lost { in_beside: bool, entry: Entry, done_slot: f64, lost_slot: f64 },
    Unanswered { in_beside: bool, client: String, entry: Entry, done_slot: f64 },
    Event { here: Option<Box<RunEvent>>, beside: Option<Box<RunEvent>> },
}

/// An applied log entry and its slot.
#[derive(Serialize)]
struct Done {
    slot: f64,
    entry: Entry,
}

impl Difference {
    pub(super) fn of(difference: &session::Difference, here: &Session, beside: &Session) -> Self {
        let done = |(slot, entry): &(u64, session::EntryView)| Done { slot: ticks(*slot), entry: entry.into() };
        let plain_event = |event: &session::EventView, of: &Session| Box::new(RunEvent::of_session(event, of));
        let what = match &difference.what {
            Differing::Command { number, here, beside } => {
                What::Command { number: *number, here: done(here), beside: done(beside) }
            }
            Differing::Lost { beside, entry, done, stood } => What::Lost {
                in_beside: *beside,
                entry: entry.into(),
                done_slot: ticks(*done),
                lost_slot: ticks(*stood),
            },
            Differing::Unanswered { beside, client, entry, done } => What::Unanswered {
                in_beside: *beside,
                client: name(*client),
                entry: entry.into(),
                done_slot: ticks(*done),
            },
            Differing::Event(one, other) => What::Event {
                here: one.as_ref().map(|event| plain_event(event, here)),
                beside: other.as_ref().map(|event| plain_event(event, beside)),
            },
        };
        Self { tick: ticks(difference.tick), what }
    }
}
