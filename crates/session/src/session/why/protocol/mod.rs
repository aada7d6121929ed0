//! What each protocol contributes to the chains: the meaning of its events, and what its steps rest on.

mod multipaxos;
mod raft;
mod script;
mod synod;
mod zab;
mod zookeeper;

use super::fact::{Fact, Step};
use super::record::{Reader, Record};
use paxos_protocols::with_protocol;

trait Causes {
    /// Notes the facts of one event.
    fn read(reader: &mut Reader<'_, '_>);

    /// Returns the steps that a step rests on, the most telling first. None of them may come after it.
    fn grounds(step: &Step, record: &Record<'_>) -> Vec<Step>;

    /// Returns what has failed to happen by the event `end`, the record's last.
    fn endings(record: &Record<'_>, end: usize) -> Vec<Step>;
}

pub(super) fn read(reader: &mut Reader<'_, '_>) {
    with_protocol!(reader.record.history.timeline.protocol(), P => P::read(reader));
}

pub(super) fn endings(record: &Record<'_>, end: usize) -> Vec<Step> {
    with_protocol!(record.history.timeline.protocol(), P => P::endings(record, end))
}

pub(super) fn grounds(step: &Step, record: &Record<'_>) -> Vec<Step> {
    match &step.fact {
        Fact::Mishap { .. } => Vec::from_iter(record.cause_of_loss(step)),
        Fact::Breaks { rival, .. } => grounds_of_breach(step, rival.is_some(), record),
        Fact::LeadsWithout { ballot, .. } => {
            let election =
                record.last(step.event, |it| matches!(it, Fact::Elected { ballot: own, .. } if own == ballot));
            election.map(|election| grounds(&election, record)).unwrap_or_default()
        }
        _ => with_protocol!(record.history.timeline.protocol(), P => P::grounds(step, record)),
    }
}

/// A violation rests on what its event decides, on the earlier decision that this contradicts, and on the last fault
/// that the protocol does not tolerate.
fn grounds_of_breach(breach: &Step, has_rival: bool, record: &Record<'_>) -> Vec<Step> {
    let event = breach.event;
    let is_decision = |fact: &Fact| matches!(fact, Fact::Chosen { .. } | Fact::Committed { .. });
    let decides = |step: &&Step| {
        let tells =
            matches!(step.fact, Fact::Answered { .. } | Fact::Reads { .. } | Fact::Elected { .. } | Fact::Discards(_));
        tells || is_decision(&step.fact) || matches!(step.fact, Fact::Votes(_) | Fact::Saves(_))
    };
    let last = record.at(event).iter().rfind(decides);
    let is_untolerated = |fact: &Fact| matches!(fact, Fact::Forgets { .. } | Fact::Errs(_) | Fact::Forged(_));
    let fault = record.last(event, is_untolerated).or_else(|| record.last(event, |fact| *fact == Fact::Wiped));
    let mut all = Vec::from_iter(fault);
    all.extend(last.and_then(|last| contradicted(last, record)));
    match last {
        // The violation's own sentence says this much.
        Some(last) if has_rival || matches!(last.fact, Fact::Answered { .. }) => all.extend(grounds(last, record)),
        last => all.extend(last.cloned()),
    }
    all
}

/// Returns the earlier decision that a step contradicts.
fn contradicted(step: &Step, record: &Record<'_>) -> Option<Step> {
    record
        .until(step.event)
        .iter()
        .find(|earlier| match (&step.fact, &earlier.fact) {
            (Fact::Chosen { vote, .. } | Fact::Votes(vote), Fact::Chosen { vote: first, .. }) => {
                vote.value != first.value
            }
            (Fact::Committed { slot, value, .. }, Fact::Committed { slot: same, value: first, .. }) => {
                slot == same && value != first
            }
            (Fact::Discards(entry), Fact::Committed { value, .. }) => entry.value == *value,
            (Fact::Elected { ballot, .. }, Fact::Elected { ballot: first, .. }) => {
                ballot.round == first.round && ballot.node != first.node
            }
            _ => false,
        })
        .cloned()
}
