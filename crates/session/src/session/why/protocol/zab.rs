//! What the steps of Zab rest on.

use super::Causes;
use crate::session::WrittenView;
use crate::session::why::fact::{Entry, Fact, Step};
use crate::session::why::record::{Reader, Record, operation};
use paxos_engine::node::{Ballot, NodeId, Value};
use paxos_protocols::log::KeyValue;
use paxos_protocols::zab::{ElectionCause, Reason, Zab, Zxid};

impl Causes for Zab<KeyValue> {
    fn read(reader: &mut Reader<'_, '_>) {
        read_broadcast(reader);
    }

    fn grounds(step: &Step, record: &Record<'_>) -> Vec<Step> {
        grounds_in_broadcast(step, record)
    }

    fn endings(record: &Record<'_>, end: usize) -> Vec<Step> {
        record.old_leaders(end)
    }
}

pub(super) fn read_broadcast(reader: &mut Reader<'_, '_>) {
    for reason in reader.event.reasons.iter().filter_map(|reason| reason.broadcast()) {
        read_reason(reason, reader);
    }
    for write in &reader.event.written {
        let WrittenView::Logged(zxid, logged) = write else { continue };
        let is_logged = |fact: &Fact| matches!(fact, Fact::Appends(it) if *it == entry(*zxid, it.value.clone()) && operation(&it.value) == *logged);
        if let Some(Step { fact: Fact::Appends(entry), .. }) = reader.record.last(reader.index, is_logged) {
            reader.note(Fact::Stores(entry));
        }
    }
    reader.note_commits();
}

fn entry(zxid: Zxid, value: Value) -> Entry {
    Entry { round: zxid.epoch, index: zxid.counter.into(), value }
}

fn read_reason(reason: &Reason, reader: &mut Reader<'_, '_>) {
    match reason {
        Reason::Looks { cause: ElectionCause::LeaderGone(leader) | ElectionCause::LeaderSilent(leader), .. } => {
            reader.note(Fact::Looks { lost: Some(*leader) });
        }
        Reason::Looks { cause: ElectionCause::NoQuorum { .. }, .. } => reader.note(Fact::Looks { lost: None }),
        Reason::TakesVote { vote, before, .. } => {
            let is_newer = (vote.epoch, vote.zxid) > (before.epoch, before.zxid);
            // A reader would compare "higher" with the node's own id too.
            if is_newer || (vote > before && vote.leader > reader.node) {
                reader.note(Fact::Prefers { candidate: vote.leader, is_newer });
            }
        }
        Reason::Leads { .. } => reader.note(Fact::IsNamed),
        Reason::NewLeaderAcked { from, .. } => reader.note(Fact::HasSynchronized(*from)),
        Reason::Established { epoch, .. } => {
            reader.note(Fact::Elected { ballot: Ballot::new(*epoch, reader.node), voters: supporters(reader) });
            reader.note_inherited();
        }
        Reason::Proposes { txn, .. } => reader.note(Fact::Appends(entry(txn.zxid, txn.command.value()))),
        Reason::Logs { txn } | Reason::TakesHistory { txn } | Reason::TakesInformed { txn } => {
            reader.note(Fact::Takes(txn.command.value()));
        }
        Reason::Truncates { to, lost: 1.. } if !reader.crashes_before(|it| matches!(it, WrittenView::Truncated(_))) => {
            reader.note_discarded(|entry| (entry.round, entry.index) > (to.epoch, to.counter.into()));
        }
        Reason::InstallsSnapshot { .. } => reader.note(Fact::Installs),
        Reason::Client(reason) => reader.note_client(reason),
        Reason::Mistake(variant) => reader.note(Fact::Errs(*variant)),
        _ => {}
    }
}

/// Returns the new leader, and the followers that have taken its history.
fn supporters(reader: &Reader<'_, '_>) -> Vec<NodeId> {
    let since = reader.last(|fact| *fact == Fact::IsNamed).map_or(0, |step| step.event);
    let own = reader.record.between(since, reader.index).filter(|step| step.node == reader.node);
    let followers = own.filter_map(|step| if let Fact::HasSynchronized(it) = step.fact { Some(it) } else { None });
    let mut all: Vec<NodeId> = followers.chain([reader.node]).collect();
    all.sort_unstable();
    all.dedup();
    all
}

pub(super) fn grounds_in_broadcast(step: &Step, record: &Record<'_>) -> Vec<Step> {
    let event = step.event;
    match &step.fact {
        Fact::Elected { .. } => {
            let previous = record.last(event.saturating_sub(1), |fact| matches!(fact, Fact::Elected { .. }));
            let election = || record.between(previous.as_ref().map_or(0, |it| it.event), event);
            let prefers = |it: &&Step| matches!(it.fact, Fact::Prefers { candidate, .. } if candidate == step.node);
            let joins = |it: &&Step| it.node == step.node && matches!(it.fact, Fact::Looks { .. } | Fact::Restarts);
            let own = |is_wanted: fn(&Fact) -> bool| record.last_of(step.node, event, is_wanted);
            let by_history =
                election().filter(prefers).rfind(|it| matches!(it.fact, Fact::Prefers { is_newer: true, .. }));
            let reasons =
                by_history.or_else(|| election().rfind(prefers)).into_iter().chain(election().find(joins)).cloned();
            let synchronized = own(|fact| matches!(fact, Fact::HasSynchronized(_)));
            let named = own(|fact| *fact == Fact::IsNamed);
            let since = named.as_ref().map_or(0, |it| it.event);
            reasons.chain(named).chain(synchronized.filter(|it| it.event >= since)).collect()
        }
        Fact::Looks { lost: Some(leader) } => Vec::from_iter(record.silence(step.node, *leader, event)),
        Fact::Looks { lost: None } => {
            let others = record.servers().filter(|server| *server != step.node);
            others.filter_map(|server| record.silence(step.node, server, event)).collect()
        }
        // What made this server the leader also decides the fate of its history.
        Fact::Inherits(value) => {
            let election = record.last_of(step.node, event, |fact| matches!(fact, Fact::Elected { .. }));
            let reasons = election.iter().flat_map(|election| grounds_in_broadcast(election, record));
            reasons.chain(record.stored(step.node, value, event)).collect()
        }
        _ => record.grounds_in_log(step),
    }
}
