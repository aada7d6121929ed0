//! Follows the data of the tree: which write a read sees, which one makes another fail, and which one fires a watch.

use super::{expiry_of, failure_at};
use crate::session::why::data::{Interest, effect};
use crate::session::why::fact::{Call, ChangeKind, DataChange, Fact, Meaning, Step};
use crate::session::why::protocol;
use crate::session::why::record::{Reader, Record};
use paxos_engine::node::{NodeId, Slot, Value};
use paxos_protocols::log::ClientCommand;
use paxos_protocols::zookeeper::tree::{ErrorCode, TreeTxn, parent_of};
use paxos_protocols::zookeeper::{BroadcastReason, Reason};

/// One operation, as the client library writes it: `set -v 1 /a data`.
struct Operation<'a> {
    verb: &'a str,
    options: &'a str,
    path: &'a str,
}

impl<'a> Operation<'a> {
    fn read(text: &'a str) -> Self {
        let (start, rest) = text.split_at(text.find('/').unwrap_or(text.len()));
        let (verb, options) = start.split_once(' ').unwrap_or((start, ""));
        // Only a write has data after its path.
        let path = if ["create", "set"].contains(&verb) { rest.split(' ').next().unwrap_or(rest) } else { rest };
        Self { verb, options, path }
    }

    fn is_child(&self, change: &DataChange) -> bool {
        matches!(change.kind, ChangeKind::Creates | ChangeKind::Deletes)
            && parent_of(change.subject.as_str()) == self.path.trim_end_matches('/')
    }

    /// Whether this read shows the change.
    fn sees(&self, change: &DataChange) -> bool {
        let is_own = change.subject.as_str() == self.path;
        let comes_or_goes = matches!(change.kind, ChangeKind::Creates | ChangeKind::Deletes);
        let is_below = change.subject.as_str().starts_with(self.path) && comes_or_goes;
        match self.verb {
            "get" => is_own && change.kind != ChangeKind::SetsAcl,
            "getAcl" => is_own && change.kind != ChangeKind::Sets,
            "stat" => is_own || self.is_child(change),
            "ls" => is_own && comes_or_goes || self.is_child(change),
            "getEphemerals" | "getAllChildrenNumber" => is_below,
            _ => false,
        }
    }

    /// Whether the change can make this write fail with the error.
    fn fails_by(&self, change: &DataChange, error: &str) -> bool {
        use ChangeKind::*;
        let is_own = change.subject.as_str() == self.path;
        let is_parent = change.subject.as_str() == parent_of(self.path);
        let is = |code: ErrorCode| error == code.name();
        match change.kind {
            _ if is(ErrorCode::NotEmpty) => change.kind == Creates && self.is_child(change),
            Creates if is(ErrorCode::NodeExists) || is(ErrorCode::BadVersion) => is_own,
            Creates if is(ErrorCode::NoChildrenForEphemerals) => is_parent,
            Sets if is(ErrorCode::BadVersion) => is_own && self.verb != "setAcl",
            SetsAcl if is(ErrorCode::BadVersion) => is_own && self.verb == "setAcl",
            Creates | SetsAcl if is(ErrorCode::NoAuth) => {
                if ["create", "delete"].contains(&self.verb) {
                    is_parent
                } else {
                    is_own
                }
            }
            Deletes if is(ErrorCode::NoNode) => {
                if self.verb == "create" {
                    is_parent
                } else {
                    is_own
                }
            }
            _ => false,
        }
    }
}

fn changes_of(txn: &TreeTxn) -> Vec<DataChange> {
    let change =
        |path: &str, kind, version| DataChange { subject: Value::new_unchecked(path), kind, data: None, version };
    match txn {
        TreeTxn::Create { path, .. } => vec![change(path, ChangeKind::Creates, Some(0))],
        TreeTxn::SetData { path, version, .. } => vec![change(path, ChangeKind::Sets, Some(*version))],
        TreeTxn::SetAcl { path, version, .. } => vec![change(path, ChangeKind::SetsAcl, Some(*version))],
        TreeTxn::Multi(parts) => parts.iter().flat_map(changes_of).collect(),
        other => other.paths().map(|path| change(path, ChangeKind::Deletes, None)).collect(),
    }
}

/// Notes the facts of a server's event.
pub(super) fn read(reader: &mut Reader<'_, '_>) {
    let reasons = || reader.event.reasons.iter().filter_map(|reason| reason.broadcast());
    let delivered: Vec<&ClientCommand> = reasons()
        .filter_map(|it| if let BroadcastReason::Delivered { txn, .. } = it { Some(&txn.command) } else { None })
        .collect();
    let proposed: Vec<&ClientCommand> = reasons()
        .filter_map(|it| if let BroadcastReason::Proposes { txn, .. } = it { Some(&txn.command) } else { None })
        .collect();
    reader.note_commits(|value| {
        let prepared =
            delivered.iter().find(|command| command.value() == *value).and_then(|command| command.prepared());
        prepared.map(|prepared| changes_of(&prepared.txn)).unwrap_or_default()
    });
    let mut proposed = proposed.into_iter().peekable();
    for reason in reader.event.reasons.iter().filter_map(|reason| reason.zookeeper()) {
        match reason {
            Reason::Reads { client, request, place, .. } => note_read(*client, request, *place, reader),
            Reason::Expires { session } if let Some(client) = session.client() => {
                let txn = proposed.peek().and_then(|command| command.prepared()).map(|prepared| &prepared.txn);
                let deleted = txn.into_iter().flat_map(changes_of).map(|change| change.subject).collect();
                reader.note(Fact::Expires { client, deleted });
            }
            Reason::WatchesAgain { client, missed: 1.. } => reader.note(Fact::RestoresWatch(*client)),
            Reason::Prepares { wish, error, .. } => {
                if let Some((command, error)) = proposed.next().zip(*error) {
                    reader.note(rejection(command, wish, error));
                }
            }
            _ => {}
        }
    }
}

fn note_read(client: NodeId, request: &str, applied: Slot, reader: &mut Reader<'_, '_>) {
    let read = Operation::read(request);
    if read.verb == "addWatch" || read.options.contains("-w") {
        reader.note(Fact::Watches { client, path: Value::new_unchecked(read.path) });
    }
    reader.note_read(client, Value::new_unchecked(request), applied, &|change| read.sees(change));
}

fn rejection(command: &ClientCommand, wish: &str, error: ErrorCode) -> Fact {
    let failing = match command.prepared().map(|prepared| &prepared.txn) {
        Some(TreeTxn::Multi(parts)) => {
            let index = parts.iter().position(|part| *part == TreeTxn::Error(Some(error))).unwrap_or_default();
            wish.trim_start_matches("multi ").split(" ; ").nth(index).unwrap_or(wish)
        }
        _ => wish,
    };
    let version = Operation::read(failing).options.strip_prefix("-v ").and_then(|number| number.trim().parse().ok());
    Fact::Rejects {
        value: command.value(),
        operation: Value::new_unchecked(failing),
        error: error.name(),
        expected_version: version.filter(|_| error == ErrorCode::BadVersion),
    }
}

/// Returns what the answer to a read or a write rests on, apart from the line that asked for it.
pub(super) fn grounds_of_answer(answer: &Step, call: &Call, meaning: &Meaning, record: &Record<'_>) -> Vec<Step> {
    let event = answer.event;
    if let Some(read @ Step { fact: Fact::Reads { applied, .. }, .. }) = record.read_behind(answer, call) {
        let source = source_of_read(answer, call, meaning, *applied, record);
        let mut sources = source.map(|commit| sources(commit, answer, record)).unwrap_or_default().into_iter();
        let mut grounds = record.grounds_of_reading(read, sources.next());
        grounds.extend(sources);
        return grounds;
    }
    let Some(own @ Step { fact: Fact::Committed { slot, value, changes, .. }, .. }) =
        record.commit_of_call(answer.node, call.number, event)
    else {
        return Vec::new();
    };
    if let Some(rejection) =
        record.last(own.event, |it| matches!(it, Fact::Rejects { value: same, .. } if same == value))
    {
        return grounds_of_failure(answer, rejection, *slot, record);
    }
    // A znode can be created because the session that owned it has expired.
    let frees =
        |earlier: &DataChange| changes.iter().any(|it| it.kind == ChangeKind::Creates && it.subject == earlier.subject);
    let mut grounds =
        record.last_write(*slot, event, &frees).map(|(commit, _)| sources(commit, answer, record)).unwrap_or_default();
    grounds.push(own.clone());
    grounds
}

/// Returns the commit of the write that decides what a read of the first `applied` entries tells its client.
fn source_of_read<'r>(
    answer: &Step,
    call: &Call,
    meaning: &Meaning,
    applied: Slot,
    record: &'r Record<'_>,
) -> Option<&'r Step> {
    let operation = Operation::read(call.request.as_str());
    let event = answer.event;
    let last = |interest: Interest<'_>| record.last_write(applied, event, interest).map(|(commit, _)| commit);
    let asked = record.asked(answer.node, call.number, event);
    if !matches!(meaning, Meaning::Acquired(_) | Meaning::Report) {
        return last(&|change| operation.sees(change));
    }
    // A client that has queued gets its turn when the one before it goes, whoever has joined since.
    if matches!(meaning, Meaning::Acquired(_)) {
        let since = asked?.event;
        let departure = last(&|change| change.kind == ChangeKind::Deletes && operation.is_child(change));
        let joins = |step: &&Step| {
            let Fact::Committed { value, changes, .. } = &step.fact else { return false };
            value.command_number().is_some_and(|(client, _)| client == answer.node)
                && changes.iter().any(|change| operation.is_child(change))
        };
        let own = record.between(since, event).rfind(joins);
        return departure.filter(|it| it.event > own.map_or(since, |own| own.event)).or(own);
    }
    // A report names the znode that it is about.
    let Fact::Answered { answer: Some(report), .. } = &answer.fact else { return None };
    let is_named = |change: &DataChange| {
        change.subject.as_str().rsplit('/').next().is_some_and(|name| report.as_str().ends_with(name))
    };
    last(&|change| operation.sees(change) && is_named(change)).or_else(|| last(&|change| operation.sees(change)))
}

fn grounds_of_failure(answer: &Step, rejection: Step, slot: Slot, record: &Record<'_>) -> Vec<Step> {
    let Fact::Rejects { operation, error, expected_version, .. } = &rejection.fact else { return Vec::new() };
    let operation = Operation::read(operation.as_str());
    let mut grounds = Vec::new();
    if let Some((commit @ Step { fact: Fact::Committed { value, .. }, .. }, change)) =
        record.last_write(slot, answer.event, &|change| operation.fails_by(change, error))
    {
        // The leader may not have committed that write yet when it rejects this one.
        let append = record.last(commit.event, |it| matches!(it, Fact::Appends(entry) if entry.value == *value));
        let version = change.version.filter(|_| expected_version.is_some());
        let is_retry = failure_of(value, answer.event, record).is_some_and(|failure| failure.node == answer.node);
        let fact =
            if is_retry { Fact::Unconfirmed(value.clone()) } else { Fact::Precedes { value: value.clone(), version } };
        let first = append.map(|append| append.with(fact));
        grounds.extend(expiry_behind(commit, record).or(first));
    } else if *error == ErrorCode::SessionExpired.name() {
        grounds.extend(expiry_of(answer.node, rejection.event, record));
    }
    if let Some(Step { fact: Fact::Unconfirmed(value), .. }) = grounds.first() {
        let loss = failure_of(value, answer.event, record).and_then(|failure| failure_at(failure.event, record));
        grounds.extend(loss.iter().flat_map(|loss| protocol::grounds(loss, record)));
    }
    grounds.push(rejection);
    grounds
}

/// Returns the step in which a client gives up on the request behind an entry.
fn failure_of(value: &Value, event: usize, record: &Record<'_>) -> Option<Step> {
    let (client, number) = value.command_number()?;
    record.last_of(client, event, |fact| {
        matches!(fact, Fact::Answered { call: Some(call), meaning: Meaning::Failed(_), .. } if call.number == number)
    })
}

/// Returns the expiry that a commit carries out.
fn expiry_behind(commit: &Step, record: &Record<'_>) -> Option<Step> {
    let Fact::Committed { value, .. } = &commit.fact else { return None };
    let append = record.last(commit.event, |it| matches!(it, Fact::Appends(entry) if entry.value == *value))?;
    record.at(append.event).iter().find(|it| matches!(it.fact, Fact::Expires { .. })).cloned()
}

/// Returns the write that a client depends on. For an expiry, adds that its owner may not know of it.
fn sources(commit: &Step, dependent: &Step, record: &Record<'_>) -> Vec<Step> {
    let Some(expiry) = expiry_behind(commit, record) else { return Vec::from_iter(effect(commit)) };
    let Fact::Expires { client, .. } = expiry.fact else { unreachable!("the search was for an expiry") };
    let event = dependent.event;
    let is_told = record.between(expiry.event, event).any(|it| it.node == client && it.fact == Fact::HearsOfExpiry);
    let has_crashed = record.last_of(client, event, |fact| matches!(fact, Fact::Crashes | Fact::Wiped)).is_some();
    let is_unaware = !is_told && !has_crashed && client != dependent.node;
    [expiry].into_iter().chain(is_unaware.then_some(Step { event, node: client, fact: Fact::MissesExpiry })).collect()
}

pub(super) fn grounds_of_notification(
    step: &Step,
    kind: &Value,
    path: &Value,
    trigger: (u32, Slot),
    record: &Record<'_>,
) -> Vec<Step> {
    let event = step.event;
    let watched = Operation { verb: "", options: "", path: path.as_str() };
    let fires = |change: &DataChange| match kind.as_str() {
        "NodeCreated" => change.subject == *path && change.kind == ChangeKind::Creates,
        "NodeDeleted" => change.subject == *path && change.kind == ChangeKind::Deletes,
        "NodeDataChanged" => change.subject == *path && matches!(change.kind, ChangeKind::Sets | ChangeKind::Creates),
        _ => watched.is_child(change),
    };
    let append = record.last(event, |it| matches!(it, Fact::Appends(entry) if (entry.round, entry.index) == trigger));
    let commit = append
        .and_then(|it| if let Fact::Appends(entry) = it.fact { record.commit_of(&entry.value, event) } else { None });
    let below = if let Some(Step { fact: Fact::Committed { slot, .. }, .. }) = commit { slot + 1 } else { Slot::MAX };
    let source = record.last_write(below, event, &fires).map(|(commit, _)| commit);
    // A recursive watch covers the paths below its own.
    let covers = |fact: &Fact| matches!(fact, Fact::Watches { client, path: own } if *client == step.node && path.as_str().starts_with(own.as_str()));
    let sent = record.delivered(event).map_or(event, |id| record.messages[id as usize].sent_by);
    let restored = record.at(sent).iter().find(|it| it.fact == Fact::RestoresWatch(step.node)).cloned();
    let watch = restored.or_else(|| record.last(sent.saturating_sub(1), covers));
    source
        .and_then(|commit| expiry_behind(commit, record).or_else(|| effect(commit)))
        .into_iter()
        .chain(watch)
        .collect()
}
