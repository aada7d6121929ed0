//! Builds the views of Multi-Paxos.

use crate::session::data::first_shown;
use crate::session::history::lost::{KeepsLog, LogLossTracker};
use crate::session::history::reports::{ElectionNote, MAX_REPORTED_VOTES};
use crate::session::history::viewable::log::{client, store};
use crate::session::history::viewable::{NodeDetails, Viewable};
use crate::session::history::writes::WriteNews;
use crate::session::{
    BallotFields, CandidateView, CellView, EntryView, EventView, LeaseView, LogView, MessageContent, MessageFields,
    QuorumView, ReasonView, ReignView, RoleView, ServerView, SlotView, WrittenView,
};
use paxos_engine::node::{Ballot, NodeId, Slot, Value, majority};
use paxos_engine::world::{self, Ledger, NodeHost, World};
use paxos_protocols::log::ClientReason;
use paxos_protocols::multipaxos::{
    Candidate, ClientCommand, Config, Durable, KeyValue, Message, MultiPaxos, MultiPaxosRole, Reason, Server, Write,
};

/// Multi-Paxos with a key-value store as its state machine.
type KeyValuePaxos = MultiPaxos<KeyValue>;

impl KeepsLog for KeyValuePaxos {
    fn first_slot(disk: &Durable<KeyValue>) -> Slot {
        disk.first()
    }

    fn added_command(write: &Write<KeyValue>) -> Option<Value> {
        match write {
            Write::Voted(_, vote) => Some(vote.entry.value()),
            _ => None,
        }
    }

    fn may_remove(write: &Write<KeyValue>) -> bool {
        matches!(write, Write::Voted(..) | Write::Snapshot(_))
    }

    fn removed_commands(
        server: NodeId,
        by: Option<&Write<KeyValue>>,
        first: Slot,
        world: &World<Self>,
    ) -> Vec<(Slot, Value)> {
        let ledger = world.ledger();
        let slots = match by {
            Some(Write::Voted(slot, _)) => *slot..slot + 1,
            Some(Write::Snapshot(snapshot)) => first..snapshot.up_to,
            _ => 0..ledger.votes().end(),
        };
        let stored_value =
            |slot| world.host(server).and_then(|host| host.disk.vote(slot)).map(|vote| vote.entry.value());
        let removed_from = |slot: Slot| {
            let stored_value = stored_value(slot);
            let cast = ledger.votes().of(slot).filter(move |cast| cast.acceptor == server);
            let gone = cast.map(|cast| &cast.vote.value).filter(move |value| Some(*value) != stored_value.as_ref());
            let is_learned = move |value: &Value| ledger.learned().of(slot).any(|learned| learned.value == *value);
            let commands = gone.filter(move |value| !is_learned(value) && ClientCommand::number_of(value).is_some());
            commands.map(move |value| (slot, value.clone()))
        };
        slots.flat_map(removed_from).collect()
    }

    fn logged_commands(disk: &Durable<KeyValue>, slot: Slot) -> impl Iterator<Item = Value> {
        let all = disk.votes_from(disk.first()).map(|(_, vote)| vote);
        disk.vote(slot).into_iter().chain(all).map(|vote| vote.entry.value())
    }
}

impl Viewable for KeyValuePaxos {
    type Lost = LogLossTracker;

    /// Returns the voters according to the running server that has applied the most slots.
    fn voters(world: &World<Self>) -> Vec<NodeId> {
        let servers = NodeId::all(world.node_count()).filter_map(|id| world.host(id)?.running.as_ref()?.node.server());
        let most_advanced = servers.max_by_key(|server| server.commit());
        let known = most_advanced.map_or(&[][..], |server| server.voters_of(server.commit()));
        if known.is_empty() { NodeId::all(world.node_count()).collect() } else { known.to_vec() }
    }

    fn node_details(id: NodeId, host: &NodeHost<Self>, config: &Config, voters: &[NodeId]) -> NodeDetails {
        let node = host.running.as_ref().map(|running| &running.node);
        NodeDetails {
            disk_promised: host.disk.promised,
            server: (!id.is_client()).then(|| ServerView {
                votes: voters.contains(&id),
                ..server(config, &host.disk, node.and_then(Self::server))
            }),
            client: id.is_client().then(|| client(host.disk.asked, node.and_then(Self::client))),
            ..NodeDetails::default()
        }
    }

    fn content(message: &Message<KeyValue>) -> MessageContent {
        let empty = MessageContent::default();
        let with = |fields| MessageContent::from(MessageFields::Ballots(fields));
        match message {
            Message::Prepare { from, .. } | Message::Fetch { from, .. } => with(BallotFields::From(*from)),
            Message::Promise { snapshot, votes, .. } => MessageContent {
                snapshot: snapshot.as_ref().map(|snapshot| snapshot.up_to),
                ..with(BallotFields::ReportedCount(votes.len()))
            },
            Message::Refuse { promised, .. } => with(BallotFields::Higher(*promised)),
            Message::Accept { entry, commit, .. } => {
                MessageContent { value: Some(entry.value()), ..with(BallotFields::ChosenBelow(*commit)) }
            }
            Message::Accepted { entry, .. } => MessageContent { value: Some(entry.value()), ..empty },
            Message::Heartbeat { commit, .. } => with(BallotFields::ChosenBelow(*commit)),
            Message::Granted { .. } => empty,
            Message::Install { snapshot, .. } => MessageContent { snapshot: Some(snapshot.up_to), ..empty },
            Message::Request { command, .. } => MessageContent { value: Some(command.operation.clone()), ..empty },
            Message::Reply { answer, .. } => MessageContent { value: answer.clone(), ..empty },
        }
    }

    fn reason(reason: &Self::Reason) -> ReasonView {
        ReasonView::MultiPaxos(reason.clone())
    }

    fn write_news(reason: &ReasonView) -> Option<WriteNews> {
        match reason {
            ReasonView::MultiPaxos(Reason::Client(reason)) => super::log::write_news(reason),
            ReasonView::MultiPaxos(Reason::Proposes { slot, command }) => {
                Some(WriteNews::Appends { value: command.value(), slot: *slot })
            }
            _ => None,
        }
    }

    fn refuses_request(reason: &ReasonView) -> bool {
        matches!(reason, ReasonView::MultiPaxos(Reason::Client(ClientReason::Busy { .. })))
    }

    fn answer(reason: &ReasonView) -> Option<&Option<Value>> {
        let ReasonView::MultiPaxos(Reason::Client(ClientReason::Answered { answer, .. })) = reason else { return None };
        Some(answer)
    }

    fn written(write: &Write<KeyValue>) -> Option<WrittenView> {
        Some(match write {
            Write::Promised(ballot) => WrittenView::Promised(*ballot),
            Write::Voted(slot, vote) => WrittenView::Voted(Some(*slot), vote.vote()),
            Write::Snapshot(snapshot) => WrittenView::Snapshot(snapshot.up_to),
            Write::Asked(sequence) => WrittenView::Asked(*sequence),
        })
    }

    fn election_notes(event: &EventView, world: &World<Self>) -> Vec<(Ballot, ElectionNote)> {
        let note = |reason: &ReasonView| match reason {
            ReasonView::MultiPaxos(Reason::Promised { ballot, votes, .. }) => {
                let host = world.host(event.node?)?;
                let server = host.running.as_ref().and_then(|running| running.node.server());
                let disk: &Durable<KeyValue> = match server {
                    Some(server) => &server.disk,
                    None => &host.disk,
                };
                // A promise reports all votes from some slot on, so these are the server's last votes.
                let skipped = disk.votes_from(disk.first()).count().saturating_sub(MAX_REPORTED_VOTES.min(*votes));
                let reported = disk.votes_from(disk.first()).skip(skipped).map(|(slot, vote)| (slot, vote.vote()));
                Some((*ballot, ElectionNote::Reported(event.node?, reported.collect())))
            }
            ReasonView::MultiPaxos(Reason::Leads { ballot, promised_by, .. }) => {
                Some((*ballot, ElectionNote::Won(promised_by.clone())))
            }
            _ => None,
        };
        event.reasons.iter().filter_map(note).collect()
    }

    fn leader_quorums(world: &World<Self>) -> Vec<QuorumView> {
        let role = |id: NodeId| Some(world.host(id)?.running.as_ref()?.node.server()?.role());
        let voters = Self::voters(world);
        let voter_count = voters.len() as u8;
        let need = match world.config().membership() {
            Some(_) => majority(voter_count),
            None => world.config().quorums.phase1,
        };
        let quorum_of = |id: NodeId| match role(id)? {
            MultiPaxosRole::Leader(leader) => {
                let supports_leader = |id: &NodeId| world.ledger().highest(*id) == Some(leader.ballot);
                let members: Vec<_> = voters.iter().copied().filter(supports_leader).collect();
                // A deposed leader has no quorum once a majority has moved to a higher ballot.
                let is_quorum = members.len() >= usize::from(need);
                is_quorum.then_some(QuorumView { ballot: leader.ballot, votes: false, members, voter_count })
            }
            _ => None,
        };
        world.ids().filter_map(quorum_of).collect()
    }

    fn log(world: &World<Self>) -> Option<LogView> {
        let servers: Vec<_> = NodeId::all(world.node_count()).filter_map(|id| Some((id, world.host(id)?))).collect();
        let end =
            servers.iter().map(|(_, host)| host.disk.end()).max().unwrap_or_default().max(world.ledger().votes().end());
        let from = first_shown(end);
        let slot = |slot: Slot| SlotView {
            chosen: world::chosen_in(slot, world.ledger(), world.config().quorums)
                .first()
                .and_then(|chosen| EntryView::from_value(&chosen.vote.value)),
            servers: servers.iter().map(|(id, host)| cell(host, *id, slot, world.ledger())).collect(),
        };
        Some(LogView { from, slots: (from..end).map(slot).collect() })
    }
}

fn candidate_view(config: &Config, server: &Server<KeyValue>, candidate: &Candidate) -> CandidateView {
    let promises: Vec<NodeId> = candidate.promises.iter().copied().collect();
    // These counts are only a fallback, because a candidate with enough promises becomes leader immediately.
    let enough = (promises.len() as u8, promises.len() as u8);
    let (have, need) = server.lacking(config, &candidate.promises).unwrap_or(enough);
    CandidateView { ballot: candidate.ballot, promises, have, need }
}

fn server(config: &Config, disk: &Durable<KeyValue>, server: Option<&Server<KeyValue>>) -> ServerView {
    let applied = server.map_or(&disk.snapshot().applied, |server| server.applied());
    ServerView {
        role: server.map(|server| match server.role() {
            MultiPaxosRole::Follower => RoleView::Follower,
            MultiPaxosRole::Candidate(candidate) => RoleView::Candidate(candidate_view(config, server, candidate)),
            MultiPaxosRole::Leader(leader) => RoleView::Leader(leader.ballot, leader.waiting.len()),
        }),
        first: disk.first(),
        end: disk.end(),
        commit: server.map_or(disk.snapshot().up_to, |server| server.commit()),
        leader: server.and_then(|server| server.leader()),
        store: store(applied),
        tree: None,
        reign: ReignView::Ballots,
        votes: true,
        voters: server
            .map_or(&disk.snapshot().voters, |server| server.voters())
            .iter()
            .map(|(from, voters)| (from, voters.to_vec()))
            .collect(),
        lease: server.and_then(lease),
    }
}

fn lease(server: &Server<KeyValue>) -> Option<LeaseView> {
    match (server.role(), server.grant()) {
        (MultiPaxosRole::Leader(leader), _) if leader.lease.held.is_some() => Some(LeaseView::Held),
        (MultiPaxosRole::Leader(leader), _) if leader.lease.asked > 0 => Some(LeaseView::Asked),
        (_, Some(grant)) => Some(LeaseView::Granted(grant.ballot)),
        _ => None,
    }
}

fn cell(host: &NodeHost<KeyValuePaxos>, id: NodeId, slot: Slot, ledger: &Ledger) -> CellView {
    let server = host.running.as_ref().and_then(|running| running.node.server());
    let commit = server.map_or(host.disk.first(), |server| server.commit());
    match host.disk.vote(slot) {
        _ if slot < host.disk.first() => CellView::Snapshot,
        Some(vote) => CellView::Vote {
            ballot: vote.ballot,
            counter: None,
            entry: EntryView::from_entry(&vote.entry),
            applied: slot < commit,
        },
        None => removed_cell(id, slot, ledger).unwrap_or(CellView::Empty),
    }
}

/// Returns the cell for a vote that the server cast in `slot` but does not have on disk. Finds the vote in the ledger,
/// which records every vote of the run.
fn removed_cell(id: NodeId, slot: Slot, ledger: &Ledger) -> Option<CellView> {
    let votes = ledger.votes().of(slot).filter(|cast| cast.acceptor == id).map(|cast| &cast.vote);
    let vote = votes.max_by_key(|vote| vote.ballot)?;
    Some(CellView::Gone { ballot: vote.ballot, counter: None, entry: EntryView::from_value(&vote.value)? })
}
