//! What the steps of Multi-Paxos rest on.

use super::Causes;
use crate::session::why::ballots::PROMISES;
use crate::session::why::fact::{Entry, Fact, Step};
use crate::session::why::record::{Reader, Record};
use crate::session::{ReasonView, WrittenView};
use paxos_engine::node::{Slot, Value};
use paxos_protocols::log::{KeyValue, LogEntry};
use paxos_protocols::multipaxos::{MultiPaxos, Reason};

impl Causes for MultiPaxos<KeyValue> {
    fn read(reader: &mut Reader<'_, '_>) {
        for reason in &reader.event.reasons {
            if let ReasonView::MultiPaxos(reason) = reason {
                read_reason(reason, reader);
            }
        }
        for write in &reader.event.written {
            if let WrittenView::Voted(Some(slot), vote) = write {
                reader.note(Fact::Stores(Entry { round: vote.ballot.round, index: *slot, value: vote.value.clone() }));
            }
        }
        reader.note_commits();
    }

    fn grounds(step: &Step, record: &Record<'_>) -> Vec<Step> {
        record.grounds_of_election(step, PROMISES).unwrap_or_else(|| record.grounds_in_log(step))
    }

    fn endings(record: &Record<'_>, end: usize) -> Vec<Step> {
        record.old_leaders(end).into_iter().chain(record.failed_election(PROMISES, end)).collect()
    }
}

fn read_reason(reason: &Reason, reader: &mut Reader<'_, '_>) {
    match reason {
        Reason::Began { ballot, .. } => {
            reader.note(Fact::Campaigns { ballot: *ballot, has_timed_out: reader.has_timed_out() });
        }
        Reason::Promised { .. } if reader.crashes_before(|it| matches!(it, WrittenView::Promised(_))) => {}
        Reason::Voted { slot, .. }
            if reader.crashes_before(|it| matches!(it, WrittenView::Voted(Some(own), _) if own == slot)) => {}
        Reason::Promised { ballot, .. } => reader.note(Fact::Promises { ballot: *ballot, reports: None }),
        Reason::Refused { ballot, promised, .. } => reader.note(Fact::Refuses { ballot: *ballot, promised: *promised }),
        Reason::Leads { ballot, promised_by, .. } => {
            reader.note(Fact::Elected { ballot: *ballot, voters: promised_by.clone() });
        }
        Reason::ProposesReported { vote, .. } => reader.note(Fact::Inherits(vote.entry.value())),
        Reason::Proposes { slot, command } => note_append(reader, *slot, command.value()),
        Reason::FillsGap { slot } => note_append(reader, *slot, LogEntry::NoOp.value()),
        Reason::Voted { slot, vote, before } => {
            let value = vote.entry.value();
            if before.as_ref().is_some_and(|before| before.entry != vote.entry) {
                reader.note_discarded(|entry| entry.index == *slot && entry.value != value);
            }
            reader.note(Fact::Takes(value));
        }
        Reason::InstalledSnapshot { .. } => reader.note(Fact::Installs),
        Reason::Reads { command, commit } => reader.note_read(command.client, command.operation.as_str(), *commit),
        Reason::Client(reason) => reader.note_client(reason),
        Reason::Mistake(variant) => reader.note(Fact::Errs(*variant)),
        _ => {}
    }
}

fn note_append(reader: &mut Reader<'_, '_>, index: Slot, value: Value) {
    if let Some(Step { fact: Fact::Elected { ballot, .. }, .. }) = reader.last(|it| matches!(it, Fact::Elected { .. }))
    {
        reader.note(Fact::Appends(Entry { round: ballot.round, index, value }));
    }
}
