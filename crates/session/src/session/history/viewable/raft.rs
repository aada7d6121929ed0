//! Builds the views of Raft.

use crate::session::data::first_shown;
use crate::session::history::lost::{KeepsLog, LogLossTracker};
use crate::session::history::viewable::log::{client, store};
use crate::session::history::viewable::{NodeDetails, Viewable};
use crate::session::history::writes::WriteNews;
use crate::session::{
    CandidateView, CellView, EntryView, LeaseView, LogView, MessageContent, MessageFields, QuorumView, ReasonView,
    ReignView, RoleView, ServerView, SlotView, TermFields, TermView, WrittenView,
};
use paxos_engine::node::{Ballot, LogEnd, NodeId, Protocol, Slot, Value};
use paxos_engine::world::{self, NodeHost, World};
use paxos_protocols::log::{ClientReason, LogEntry};
use paxos_protocols::raft::requests::MAX_UNCOMMITTED;
use paxos_protocols::raft::{Config, Durable, Message, Raft, Reason, RequestReason, Role, Server, ServerSet, Write};

fn running_servers(world: &World<Raft>) -> impl Iterator<Item = &Server> {
    world.ids().filter_map(|id| world.running_node(id)?.server())
}

fn chosen_value(world: &World<Raft>, slot: Slot) -> Option<Value> {
    let chosen = world::chosen_in(slot, world.ledger(), Raft::quorums(world.config()));
    chosen.into_iter().next().map(|chosen| chosen.vote.value)
}

impl KeepsLog for Raft {
    fn first_slot(disk: &Durable) -> Slot {
        disk.first()
    }

    /// A leader writes a retried command on its own, so the last entry of a write is enough.
    fn added_command(write: &Write) -> Option<Value> {
        let Write::Entries { entries, .. } = write else { return None };
        entries.last().map(|entry| entry.content.value())
    }

    fn may_remove(write: &Write) -> bool {
        matches!(write, Write::Entries { truncates: true, .. } | Write::Snapshot(_))
    }

    /// Lists the unapplied commands that any server ever had in the affected slots. The caller skips those that are
    /// still on a disk or that it already knows to be lost.
    fn removed_commands(_: NodeId, by: Option<&Write>, first: Slot, world: &World<Self>) -> Vec<(Slot, Value)> {
        let ledger = world.ledger();
        let Some(logs) = ledger.term_logs() else { return Vec::new() };
        let from = if let Some(Write::Entries { after, .. }) = by { after.length } else { first };
        let stored = (from..ledger.end()).flat_map(|slot| logs.values(slot).map(move |value| (slot, value.clone())));
        stored.filter(|(_, value)| !LogEntry::is_no_op(value) && ledger.broadcasts().done(value).is_none()).collect()
    }

    /// Looks back only as far as a leader can be ahead of its commit index, so that the cost is independent of the log.
    fn logged_commands(disk: &Durable, slot: Slot) -> impl Iterator<Item = Value> {
        disk.entries_from(slot.saturating_sub(MAX_UNCOMMITTED)).map(|entry| entry.content.value())
    }
}

impl Viewable for Raft {
    type Lost = LogLossTracker;

    /// Returns the voters according to the most up-to-date log.
    fn voters(world: &World<Self>) -> Vec<NodeId> {
        let newest = world.ids().filter_map(|id| world.disk(id)).max_by_key(|disk| disk.end());
        world.config().voters_after(newest.and_then(Durable::last_change)).to_vec()
    }

    fn node_details(id: NodeId, host: &NodeHost<Self>, config: &Config, voters: &[NodeId]) -> NodeDetails {
        let (disk, node) = (&host.disk, host.running.as_ref().map(|running| &running.node));
        NodeDetails {
            disk_promised: disk.vote(),
            server: (!id.is_client())
                .then(|| server_view(config, disk, node.and_then(Self::server), voters.contains(&id))),
            client: id.is_client().then(|| client(disk.asked, node.and_then(Self::client))),
            ..NodeDetails::default()
        }
    }

    fn content(message: &Message) -> MessageContent {
        let empty = MessageContent::default();
        let with = |fields| MessageContent::from(MessageFields::Terms(fields));
        match message {
            Message::RequestVote { log, .. } => with(TermFields::LastEntry(*log)),
            Message::Append(append) => MessageContent {
                value: append.entries.first().map(|entry| entry.content.value()),
                ..with(TermFields::Entries { after: append.after, count: append.entries.len(), commit: append.commit })
            },
            Message::Rejected { conflict, .. } => {
                with(TermFields::Conflict { term: conflict.term, slot: conflict.slot })
            }
            Message::Install { snapshot, .. } => MessageContent { snapshot: Some(snapshot.end.length), ..empty },
            Message::Request { command, .. } => MessageContent { value: Some(command.operation.clone()), ..empty },
            Message::Reply { answer, .. } => MessageContent { value: answer.clone(), ..empty },
            Message::Vote { .. } | Message::Appended { .. } | Message::TimeoutNow { .. } | Message::Outdated { .. } => {
                empty
            }
        }
    }

    fn transcribe(content: &MessageContent) -> Option<String> {
        let last = |LogEnd { term, length }| {
            length.checked_sub(1).map_or("none".to_owned(), |slot| format!("slot {slot} of term {term}"))
        };
        Some(match content.term_fields()? {
            TermFields::LastEntry(end) => format!(", last entry: {}", last(end)),
            TermFields::Entries { after, count, commit } => {
                let first = content.value.as_ref().map_or_default(|value| format!(" \"{value}\""));
                let more = if count > 1 { format!(" and {} more", count - 1) } else { String::new() };
                format!("{first}{more}, previous entry: {}, {commit} committed", last(after))
            }
            TermFields::Conflict { term: None, slot } => format!(", log empty from slot {slot}"),
            TermFields::Conflict { term: Some(term), slot } => format!(", term {term} from slot {slot}"),
        })
    }

    fn reason(reason: &Reason) -> ReasonView {
        ReasonView::Raft(reason.clone())
    }

    fn write_news(reason: &ReasonView) -> Option<WriteNews> {
        match reason {
            ReasonView::Raft(Reason::Client(reason)) => super::log::write_news(reason),
            ReasonView::Raft(Reason::Request(command, RequestReason::Appends { slot })) => {
                Some(WriteNews::Appends { value: command.value(), slot: *slot })
            }
            _ => None,
        }
    }

    fn refuses_request(reason: &ReasonView) -> bool {
        matches!(reason, ReasonView::Raft(Reason::Client(ClientReason::Busy { .. })))
    }

    fn answer(reason: &ReasonView) -> Option<&Option<Value>> {
        let ReasonView::Raft(Reason::Client(ClientReason::Answered { answer, .. })) = reason else { return None };
        Some(answer)
    }

    fn is_keep_alive(reason: &ReasonView) -> bool {
        matches!(reason, ReasonView::Raft(reason) if reason.is_routine())
    }

    fn written(write: &Write) -> Option<WrittenView> {
        Some(match write {
            Write::Term(term, vote) => WrittenView::Term(*term, *vote),
            Write::Entries { after, entries, .. } => WrittenView::Entries(
                after.length,
                entries.iter().map(|entry| (entry.term, entry.content.value())).collect(),
            ),
            Write::Snapshot(snapshot) => WrittenView::Snapshot(snapshot.end.length),
            Write::Asked(sequence) => WrittenView::Asked(*sequence),
        })
    }

    /// Returns the voters that are in each leader's term, as long as they are a majority.
    fn leader_quorums(world: &World<Self>) -> Vec<QuorumView> {
        let quorum_of = |leader: &Server| {
            let (ballot, voters) = (leader.ballot(), leader.voters(world.config()));
            let members: ServerSet =
                voters.iter().filter(|id| world.disk(*id).is_some_and(|disk| disk.term == ballot.round)).collect();
            let ((have, need), voter_count) = (members.tally(voters), voters.iter().count() as u8);
            (have >= need).then(|| QuorumView { ballot, votes: false, members: members.to_vec(), voter_count })
        };
        running_servers(world).filter(|server| server.leading().is_some()).filter_map(quorum_of).collect()
    }

    fn log(world: &World<Self>) -> Option<LogView> {
        let longest = world.ids().filter_map(|id| world.disk(id)).map(Durable::length).max().unwrap_or_default();
        let end = longest.max(world.ledger().learned().end());
        let slot = |slot| SlotView {
            chosen: chosen_value(world, slot).as_ref().and_then(EntryView::from_value),
            servers: NodeId::all(world.node_count())
                .map(|id| cell(world, id, slot).unwrap_or(CellView::Empty))
                .collect(),
        };
        let from = first_shown(end);
        Some(LogView { from, slots: (from..end).map(slot).collect() })
    }
}

fn cell(world: &World<Raft>, id: NodeId, slot: Slot) -> Option<CellView> {
    let disk = world.disk(id)?;
    if slot < disk.first() {
        return Some(CellView::Snapshot);
    }
    let entry = disk.entry(slot)?;
    Some(CellView::Vote {
        ballot: Ballot::new(entry.term, world.ledger().term_logs()?.creator(slot, entry.term)?),
        counter: None,
        entry: EntryView::from_entry(&entry.content),
        applied: world.running_node(id).and_then(Raft::server).is_some_and(|server| slot < server.commit),
    })
}

fn server_view(config: &Config, disk: &Durable, server: Option<&Server>, votes: bool) -> ServerView {
    let change = disk.last_change();
    ServerView {
        role: server.map(|server| role_view(config, server)),
        first: disk.first(),
        end: disk.length(),
        commit: server.map_or(disk.first(), Server::commit),
        leader: server.and_then(|server| Some(Ballot::new(server.disk.term, server.leader()?))),
        store: store(server.map_or(&disk.snapshot.applied, |server| &server.applied)),
        tree: None,
        reign: ReignView::Terms(TermView { term: disk.term, log: disk.end() }),
        votes,
        voters: vec![(change.map_or(0, |(slot, _)| slot), config.voters_after(change).to_vec())],
        lease: server.filter(|_| config.lease).and_then(|server| lease_view(config, server)),
    }
}

fn role_view(config: &Config, server: &Server) -> RoleView {
    let candidate = |votes: &ServerSet, term| {
        let (have, need) = votes.tally(server.voters(config));
        CandidateView { ballot: Ballot::new(term, server.id), promises: votes.to_vec(), have, need }
    };
    match &server.role {
        Role::Follower(_) => RoleView::Follower,
        Role::PreCandidate(votes) => RoleView::PreCandidate(candidate(votes, server.disk.term + 1)),
        Role::Candidate(votes) => RoleView::Candidate(candidate(votes, server.disk.term)),
        Role::Leader(leader) => RoleView::Leader(server.ballot(), leader.change.iter().count()),
    }
}

fn lease_view(config: &Config, server: &Server) -> Option<LeaseView> {
    match server.leading() {
        Some(_) if server.holds_lease(config) => Some(LeaseView::Held),
        Some(leader) => leader.reads.lease_rounds().next().map(|_| LeaseView::Asked),
        None => server.loyalty.map(|(term, _)| LeaseView::Granted(server.leader().map(|id| Ballot::new(term, id)))),
    }
}
