//! Finds the entries that an event writes to a disk.

use super::chart::Chart;
use super::marks::Marks;
use super::round::RoundId;
use crate::entry::{DrawnEntry, EntryState};
use crate::hues::DrawnValue;
use paxos_engine::node::{Value, Vote};
use paxos_session::{EventView, WrittenView, with_running};
use std::fmt::Display;

pub(crate) struct StoredEntry {
    /// A counter within an epoch stands in for the slot.
    pub id: RoundId,
    /// Its term, ballot or zxid, as its box shows it.
    pub name: String,
    pub value: Value,
}

impl StoredEntry {
    /// Takes far longer than finding the entry, and a server that catches up stores many more than the flow shows.
    pub fn drawn(&self, chart: &Chart) -> DrawnEntry {
        let entry = DrawnEntry::new(EntryState::Stored, &self.name, DrawnValue::new(&self.value, &chart.colors));
        let rivals = Vec::from_iter(chart.colors.neighbours(&entry.command));
        entry.apart_from(&rivals).in_term(self.id.term, &chart.colors)
    }
}

/// Returns the entries in the order in which they are written.
pub(crate) fn stored_entries(chart: &Chart, event: &EventView) -> Vec<StoredEntry> {
    let stored =
        |id, name: &dyn Display, value: &Value| StoredEntry { id, name: name.to_string(), value: value.clone() };
    let mut all = Vec::new();
    for write in event.written.iter().filter(|_| chart.protocol.keeps_log()) {
        match write {
            WrittenView::Voted(slot, Vote { ballot, value }) => all.push(stored(
                RoundId::of_write(ballot.round, Some(ballot.node), slot.unwrap_or(0)),
                &chart.wording.lang.name(ballot),
                value,
            )),
            WrittenView::Logged(zxid, operation) => {
                let command = with_running!(chart.protocol, P => P::logged_command(event, operation));
                let id = RoundId::of_write(zxid.epoch, None, zxid.counter.into());
                all.push(stored(id, zxid, command.as_ref().unwrap_or(operation)));
            }
            WrittenView::Entries(first, entries) => {
                for (slot, (term, value)) in (*first..).zip(entries) {
                    all.push(stored(RoundId::of_write(*term, None, slot), term, value));
                }
            }
            _ => {}
        }
    }
    all
}
