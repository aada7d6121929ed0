//! What the steps of any replicated log rest on: commits, overwritten entries and answers.

use super::fact::{Entry, Fact, Step};
use super::record::{Reader, Record, operation};
use crate::session::{RoleView, TraceView};
use paxos_engine::node::{Ballot, Kind, NodeId, Slot, Value};
use paxos_protocols::log::{ClientReason, LogEntry};

impl Reader<'_, '_> {
    /// Notes each value that the event commits for the first time.
    pub fn note_commits(&mut self) {
        for (slot, vote) in &self.event.newly_chosen {
            let is_known = |fact: &Fact| matches!(fact, Fact::Committed { slot: known, value, .. } if known == slot && *value == vote.value);
            // Most slots are chosen once, and need no search.
            if !self.record.history.is_chosen_again(*slot) || self.record.last(self.index, is_known).is_none() {
                let holders = self.record.holders(&vote.value, self.index);
                self.note(Fact::Committed { slot: *slot, value: vote.value.clone(), holders });
            }
        }
    }

    pub fn note_client(&mut self, reason: &ClientReason) {
        if let ClientReason::Answered { command, answer } = reason {
            self.note(Fact::Answered { request: Some(command.operation.clone()), answer: answer.clone() });
        }
    }

    /// Notes that the node answers a read from its first `applied` entries.
    pub fn note_read(&mut self, client: NodeId, request: &str, applied: Slot) {
        let commits = self.record.steps.iter().rev().filter_map(|step| match &step.fact {
            Fact::Committed { slot, value, .. } => Some((*slot, value)),
            _ => None,
        });
        let unapplied = commits.take_while(|(slot, _)| *slot >= applied).map(|(_, value)| value);
        let missed = unapplied.filter(|value| writes(operation(value).as_str(), request)).last().cloned();
        self.note(Fact::Reads { client, applied, missed });
    }

    /// Notes the entries of a new leader's log that are not committed yet.
    pub fn note_inherited(&mut self) {
        let is_committed = |value: &Value| {
            self.record
                .last(self.index, |it| matches!(it, Fact::Committed { value: own, .. } if own == value))
                .is_some()
        };
        let entries = self.record.entries_of(self.node, self.index).into_iter().rev();
        let requested = entries.filter(|entry| self.record.is_requested(&entry.value));
        let open: Vec<Entry> = requested.take_while(|entry| !is_committed(&entry.value)).collect();
        for entry in open.into_iter().rev() {
            self.note(Fact::Inherits(entry.value));
        }
    }

    /// Notes the loss of each wanted entry that the node holds.
    pub fn note_discarded(&mut self, is_wanted: impl Fn(&Entry) -> bool) {
        for entry in self.record.entries_of(self.node, self.index).into_iter().filter(is_wanted) {
            self.note(Fact::Discards(entry));
        }
    }
}

/// Returns what a request is about: the first path in it, or else the key with which it begins.
pub(super) fn subject(request: &str) -> &str {
    let path = request.split(' ').find(|word| word.starts_with('/'));
    path.unwrap_or_else(|| request.split(['=', '?']).next().unwrap_or_default())
}

fn writes(operation: &str, read: &str) -> bool {
    subject(operation) == subject(read) && operation != read
}

impl Record<'_> {
    /// Returns the entries that the node is known to hold at this event.
    pub fn entries_of(&self, node: NodeId, event: usize) -> Vec<Entry> {
        let mut entries = Vec::new();
        for step in self.until(event).iter().filter(|step| step.node == node) {
            match &step.fact {
                Fact::Stores(entry) => entries.push(entry.clone()),
                Fact::Discards(gone) => entries.retain(|entry| entry != gone),
                Fact::Wiped | Fact::Installs => entries.clear(),
                _ => {}
            }
        }
        entries
    }

    /// Returns the step in which the node stored the value, if it is known to hold it at this event.
    pub fn stored(&self, node: NodeId, value: &Value, event: usize) -> Option<Step> {
        let concerns = |fact: &Fact| match fact {
            Fact::Stores(entry) | Fact::Discards(entry) => entry.value == *value,
            Fact::Wiped | Fact::Installs => true,
            _ => false,
        };
        self.last_of(node, event, concerns).filter(|step| matches!(step.fact, Fact::Stores(_)))
    }

    /// Returns the servers that hold the value at this event, or none if a snapshot may have spread it further.
    fn holders(&self, value: &Value, event: usize) -> Vec<NodeId> {
        let appended = self.last(event, |fact| matches!(fact, Fact::Appends(entry) if entry.value == *value));
        let mut holders = Vec::new();
        for step in self.between(appended.map_or(0, |it| it.event), event) {
            match &step.fact {
                Fact::Stores(entry) if entry.value == *value => holders.push(step.node),
                Fact::Discards(entry) if entry.value == *value => holders.retain(|node| *node != step.node),
                Fact::Wiped => holders.retain(|node| *node != step.node),
                Fact::Installs => return Vec::new(),
                _ => {}
            }
        }
        holders.sort_unstable();
        holders.dedup();
        holders
    }

    /// Whether the value cannot have reached the node by this event.
    pub fn lacks(&self, node: NodeId, value: &Value, event: usize) -> bool {
        let may_bring = |fact: &Fact| match fact {
            Fact::Stores(entry) | Fact::Appends(entry) => entry.value == *value,
            Fact::Takes(taken) | Fact::Inherits(taken) => taken == value,
            Fact::Installs => true,
            _ => false,
        };
        self.last_of(node, event, may_bring).is_none()
    }

    fn append_of(&self, entry: &Entry, event: usize) -> Option<Step> {
        self.last(event, |fact| matches!(fact, Fact::Appends(appended) if appended == entry))
    }

    /// Says why the entry has not reached the node from the leader that appended it.
    pub fn missed_entry(&self, node: NodeId, entry: &Entry, event: usize) -> Option<Step> {
        let append = self.append_of(entry, event)?;
        let is_copy =
            |trace: &TraceView| trace.name.from == append.node && trace.name.to == node && carries(trace, entry);
        let may_bring = |fact: &Fact| *fact == Fact::Stores(entry.clone()) || *fact == Fact::Installs;
        let lacks = match LogEntry::is_no_op(&entry.value) {
            true => self.last_of(node, event, may_bring).is_none(),
            false => self.lacks(node, &entry.value, event),
        };
        // A copy may arrive and be rejected. Then it is the loss of a later one that counts.
        let last_loss = || self.losses(append.event..=event, is_copy).pop().filter(|_| lacks);
        let miss = self.miss(append.event..=event, is_copy).or_else(last_loss)?;
        Some(if lacks { miss.missing(entry.clone()) } else { miss })
    }

    fn last_election(&self, event: usize) -> Option<Step> {
        self.last(event, |fact| matches!(fact, Fact::Elected { .. }))
    }

    /// Returns what a step of any log rests on.
    pub fn grounds_in_log(&self, step: &Step) -> Vec<Step> {
        let event = step.event;
        match &step.fact {
            Fact::Committed { value, holders, .. } => self.grounds_of_commit(step, value, holders),
            Fact::Appends(entry) => self.grounds_of_append(step, entry),
            Fact::Stores(entry) => Vec::from_iter(self.append_of(entry, event)),
            Fact::CannotCommit(entry) => self.grounds_of_waiting(step, entry),
            Fact::Discards(entry) => self.grounds_of_discard(step, entry),
            Fact::Inherits(value) => {
                let election = self.last_of(step.node, event, |fact| matches!(fact, Fact::Elected { .. }));
                election.into_iter().chain(self.stored(step.node, value, event)).collect()
            }
            Fact::Answered { request, .. } => self.grounds_of_answer(step, request.as_ref()),
            Fact::Reads { missed: Some(value), .. } => self.grounds_of_stale_read(step, value),
            Fact::Reads { client, applied, .. } => self.grounds_of_read(step, *client, *applied),
            Fact::StillLeads(ballot) => self.grounds_of_old_leader(step, *ballot),
            _ => Vec::new(),
        }
    }

    fn grounds_of_commit(&self, commit: &Step, value: &Value, holders: &[NodeId]) -> Vec<Step> {
        let event = commit.event;
        let Some(append) = self.last(event, |it| matches!(it, Fact::Appends(entry) if entry.value == *value)) else {
            return Vec::new();
        };
        let Fact::Appends(entry) = &append.fact else { unreachable!("the search was for an append") };
        let is_inherited = |step: &&Step| step.fact == Fact::Inherits(value.clone());
        if let Some(heir) = self.between(append.event, event).rfind(is_inherited) {
            return vec![heir.clone()];
        }
        let asked = self.request_behind(value, append.event);
        let fails = |step: &&Step| {
            let Some(Step { node: client, fact: Fact::Asks(own), .. }) = &asked else { return false };
            let is_disconnected = self.at(step.event).iter().any(|it| matches!(it.fact, Fact::Disconnected(_)));
            step.node == *client
                && is_disconnected
                && matches!(&step.fact, Fact::Answered { request: Some(it), .. } if it == own)
        };
        let mut grounds = Vec::new();
        if let Some(early_answer) = self.between(append.event, event).find(fails) {
            let mut misses = self.servers().filter_map(|server| self.missed_entry(server, entry, early_answer.event));
            grounds.push(early_answer.clone());
            grounds.extend(misses.find(|miss| !miss.is_lateness()));
        }
        grounds.push(append.clone());
        grounds.extend(holders.iter().filter(|it| **it != append.node).filter_map(|it| self.stored(*it, value, event)));
        grounds
    }

    /// Returns the request that an entry comes from. A leader may have reworded it, but not changed its subject.
    fn request_behind(&self, value: &Value, event: usize) -> Option<Step> {
        let (client, _) = value.command_number()?;
        let operation = operation(value);
        let is_alike =
            |fact: &Fact| matches!(fact, Fact::Asks(it) if subject(it.as_str()) == subject(operation.as_str()));
        let exact = self.last_of(client, event, |fact| *fact == Fact::Asks(operation.clone()));
        exact.or_else(|| self.last_of(client, event, is_alike))
    }

    /// The entry is older than its leader's election, and has since reached a majority.
    fn grounds_of_waiting(&self, waiting: &Step, entry: &Entry) -> Vec<Step> {
        let election = self.last_of(waiting.node, waiting.event, |fact| matches!(fact, Fact::Elected { .. }));
        let copy = self.last(waiting.event, |fact| *fact == Fact::Stores(entry.clone()));
        [self.append_of(entry, waiting.event), election, copy].into_iter().flatten().collect()
    }

    /// A new leader puts a no-op in the place of an earlier entry only if its voters have missed that entry.
    fn grounds_of_gap(&self, append: &Step, no_op: &Entry) -> Vec<Step> {
        let is_rival = |it: &Entry| it.index == no_op.index && it.round < no_op.round && self.is_requested(&it.value);
        let rival = self.last(append.event, |fact| matches!(fact, Fact::Appends(entry) if is_rival(entry)));
        let election = self.last_of(append.node, append.event, |fact| matches!(fact, Fact::Elected { .. }));
        let (Some(Step { fact: Fact::Appends(lost), .. }), Some(Step { fact: Fact::Elected { voters, .. }, .. })) =
            (rival, election)
        else {
            return Vec::new();
        };
        voters.iter().filter_map(|voter| self.missed_entry(*voter, &lost, append.event)).collect()
    }

    /// A request that outlasts a leader rests on the election of the next.
    fn grounds_of_append(&self, append: &Step, entry: &Entry) -> Vec<Step> {
        let Some(asked) = self.request_behind(&entry.value, append.event) else {
            return self.grounds_of_gap(append, entry);
        };
        let failover = self.last_election(append.event).filter(|election| election.event > asked.event);
        let is_request = |trace: &TraceView| trace.name.from == asked.node && trace.name.label.kind == Kind::Request;
        let lost = self.losses(asked.event..=append.event, is_request).into_iter().take(1);
        failover.into_iter().chain(lost).chain([asked.clone()]).collect()
    }

    fn grounds_of_discard(&self, discard: &Step, entry: &Entry) -> Vec<Step> {
        let value = &entry.value;
        let stored = self.last_of(discard.node, discard.event, |fact| *fact == Fact::Stores(entry.clone()));
        let deposes = |step: &&Step| {
            matches!(&step.fact, Fact::Elected { ballot, .. } if ballot.round >= entry.round)
                && self.lacks(step.node, value, step.event)
        };
        let since = self.append_of(entry, discard.event).map_or(0, |append| append.event);
        let election = self.between(since, discard.event).rfind(deposes);
        let Some(election @ Step { fact: Fact::Elected { ballot, voters }, .. }) = election else {
            return Vec::from_iter(stored);
        };
        let mut grounds = Vec::from_iter(self.last(discard.event, |fact| *fact == Fact::CannotCommit(entry.clone())));
        let overruled = voters.iter().find_map(|voter| {
            let grant = self.last_of(*voter, election.event, |fact| *fact == Fact::Grants(*ballot))?;
            let last_round = |node| self.entries_of(node, grant.event).last().map(|entry| entry.round);
            let is_behind = last_round(*voter)? < last_round(election.node)?;
            self.stored(*voter, value, grant.event).filter(|_| is_behind).map(|_| grant)
        });
        match overruled {
            Some(grant) => grounds.push(grant.with(Fact::GrantsDespite { value: value.clone(), ballot: *ballot })),
            None => {
                grounds.extend(voters.iter().filter_map(|voter| self.missed_entry(*voter, entry, election.event)));
                grounds.push(election.with(Fact::LeadsWithout { value: value.clone(), ballot: *ballot }));
            }
        }
        grounds.extend(stored);
        grounds
    }

    fn grounds_of_answer(&self, answer: &Step, request: Option<&Value>) -> Vec<Step> {
        let Some(reply) = self.delivered(answer.event).map(|id| &self.messages[id as usize]) else { return Vec::new() };
        let is_read = |step: &&Step| matches!(step.fact, Fact::Reads { client, .. } if client == answer.node);
        if let Some(read) = self.at(reply.sent_by).iter().find(is_read) {
            return vec![read.clone()];
        }
        let asked = self.last_of(answer.node, answer.event, |it| matches!(it, Fact::Asks(it) if Some(it) == request));
        let commits = |step: &&Step| matches!(&step.fact, Fact::Committed { value, .. } if value.command_number().is_some_and(|it| it.0 == answer.node));
        let since = asked.as_ref().map_or(0, |asked| asked.event);
        self.between(since, reply.sent_by).rfind(commits).cloned().into_iter().chain(asked).collect()
    }

    /// A read rests on the last write that it sees.
    fn grounds_of_read(&self, read: &Step, client: NodeId, applied: Slot) -> Vec<Step> {
        let asked = self.last_of(client, read.event, |fact| matches!(fact, Fact::Asks(_)));
        let Some(Step { fact: Fact::Asks(request), .. }) = &asked else { return Vec::new() };
        let is_seen = |fact: &Fact| matches!(fact, Fact::Committed { slot, value, .. } if *slot < applied && writes(operation(value).as_str(), request.as_str()));
        self.last(read.event, is_seen).into_iter().chain(asked.clone()).collect()
    }

    fn grounds_of_stale_read(&self, read: &Step, missed: &Value) -> Vec<Step> {
        let commits = |fact: &Fact| matches!(fact, Fact::Committed { value, .. } if value == missed);
        let Some(commit) = self.last(read.event, commits) else { return Vec::new() };
        let append = self.last(commit.event, |fact| matches!(fact, Fact::Appends(entry) if entry.value == *missed));
        let mut grounds = Vec::new();
        if self.stored(read.node, missed, read.event).is_some() {
            let is_news = |trace: &TraceView| trace.name.from == commit.node && trace.name.to == read.node;
            let miss = self.miss(commit.event..=read.event, is_news).filter(|miss| !miss.is_lateness());
            grounds.push(miss.unwrap_or_else(|| read.with(Fact::Lags(missed.clone()))));
        } else if let Some(Step { fact: Fact::Appends(entry), .. }) = &append {
            grounds.extend(self.missed_entry(read.node, entry, read.event));
        }
        grounds.extend(self.at(read.event).iter().filter(|step| matches!(step.fact, Fact::Errs(_))).cloned());
        grounds.push(commit);
        grounds
    }

    fn grounds_of_old_leader(&self, step: &Step, own: Ballot) -> Vec<Step> {
        let Some(election) = self.last(step.event, |it| matches!(it, Fact::Elected { ballot, .. } if *ballot > own))
        else {
            return Vec::new();
        };
        let begins = |fact: &Fact| matches!(fact, Fact::Campaigns { .. } | Fact::IsNamed);
        let since = self.last_of(election.node, election.event, begins).map_or(election.event, |it| it.event);
        let is_news = |trace: &TraceView| trace.name.from == election.node && trace.name.to == step.node;
        let mut losses = self.losses(since..=step.event, is_news);
        losses.dedup_by_key(
            |loss| if let Fact::Mishap { message, .. } = loss.fact { Some(message.label.kind) } else { None },
        );
        losses.truncate(2);
        let pause = self.last_of(step.node, step.event, |fact| *fact == Fact::Paused).filter(|_| losses.is_empty());
        losses.into_iter().chain(pause).chain([election]).collect()
    }

    /// Returns the servers that still lead at the end, although a later ballot has a leader.
    pub fn old_leaders(&self, end: usize) -> Vec<Step> {
        let elected = |step: &Step| if let Fact::Elected { ballot, .. } = step.fact { Some(ballot) } else { None };
        let ballots: Vec<Ballot> = self.steps.iter().filter_map(elected).collect();
        let nodes = self.history.nodes_at(end + 1);
        let led = nodes.iter().filter_map(|node| {
            let server = node.server.as_ref()?;
            server.leads().filter(|_| !matches!(server.role, Some(RoleView::Candidate(_))))
        });
        let old = led.filter(|own| ballots.contains(own) && ballots.iter().any(|other| other.round > own.round));
        old.map(|ballot| Step { event: end, node: ballot.node, fact: Fact::StillLeads(ballot) }).collect()
    }
}

/// Whether a message from the entry's leader carries the entry.
fn carries(trace: &TraceView, entry: &Entry) -> bool {
    let label = trace.name.label;
    match trace.content.entries_after().filter(|_| label.kind == Kind::Append) {
        Some((end, count)) => {
            label.ballot.round >= entry.round && (end.length..end.length + count as Slot).contains(&entry.index)
        }
        None => label.kind.carries_value() && label.slot == Some(entry.index) && label.ballot.round == entry.round,
    }
}
