//! Builds the views of Zab.

use crate::scenario::ScenarioProtocol;
use crate::scenario::protocol::zab::ScenarioService;
use crate::session::data::first_shown;
use crate::session::history::lost::{KeepsLog, LogLossTracker};
use crate::session::history::viewable::log::store;
use crate::session::history::viewable::{ClientNews, NodeDetails, Viewable, log};
use crate::session::history::writes::WriteNews;
use crate::session::{
    CellView, ClientView, EntryView, EpochFields, EpochsView, LeadingView, LearningView, LogView, LookingView,
    MessageContent, MessageFields, QuorumView, ReasonView, ReignView, Request, RoleView, ServerView, SlotView,
    TreeView, WrittenView,
};
use paxos_engine::node::{Ballot, Effect, NodeId, Protocol, Slot, Transaction, Value};
use paxos_engine::world::{Broadcasts, NodeHost, World};
use paxos_protocols::log::{Applied, ClientReason, LogClient};
use paxos_protocols::zab::{
    Config, Durable, KeyValue, LeaderPhase, Leading, Message, Reason, Server, StoreMessage, Write, Zab, ZabRole,
    ZabTxn, Zxid,
};

/// Builds the views of a service that runs on top of Zab.
pub(crate) trait ViewableService: ScenarioService {
    fn service_data(state: &Self::State, service_memory: Option<&Self::Desk>) -> ServiceData;
    /// Builds a client's view. `asked` is its request count. `client` is `None` while the client is down.
    fn client(asked: u32, client: Option<&Self::Client>) -> ClientView;
    fn content(talk: &Self::Talk) -> MessageContent;
    fn request(text: &Value) -> Request {
        Request::of_store(text)
    }
    /// See [`Viewable::answer`].
    fn answer(reason: &ReasonView) -> Option<&Option<Value>>;
    /// See [`Viewable::write_news`].
    fn write_news(reason: &Reason) -> Option<WriteNews> {
        broadcast_news(reason)
    }
    /// See [`Viewable::notification`].
    fn notification(_reason: &ReasonView) -> Option<Value> {
        None
    }
    /// See [`Viewable::client_news`].
    fn client_news(reason: &Reason) -> Option<ClientNews> {
        matches!(reason, Reason::Client(ClientReason::Answered { .. })).then_some(ClientNews::Answered)
    }
    /// See [`Viewable::connect_request`].
    fn connect_request(_servers: &[NodeId]) -> Option<String> {
        None
    }
    /// See [`Viewable::commands_accepted`].
    fn commands_accepted(_client: &Self::Client) -> Option<u32> {
        None
    }
}

/// The service-specific fields of a [`ServerView`].
#[derive(Default)]
pub(crate) struct ServiceData {
    pub store: Vec<(Value, Value)>,
    pub tree: Option<TreeView>,
}

pub(super) fn broadcast_news(reason: &Reason) -> Option<WriteNews> {
    match reason {
        Reason::Client(reason) => log::write_news(reason),
        Reason::Proposes { txn, .. } => {
            Some(WriteNews::Proposes { value: txn.command.value(), epoch: txn.zxid.epoch, counter: txn.zxid.counter })
        }
        Reason::Established { epoch, .. } => Some(WriteNews::Establishes(*epoch)),
        _ => None,
    }
}

impl ReasonView {
    /// Returns the Zab reason, if this is one. A service's reasons are wrapped in a Zab reason.
    pub fn broadcast(&self) -> Option<&Reason> {
        if let Self::Zab(reason) = self { Some(reason) } else { None }
    }
}

impl ViewableService for KeyValue {
    fn service_data(state: &Applied<KeyValue>, _service_memory: Option<&()>) -> ServiceData {
        ServiceData { store: store(state), tree: None }
    }

    fn client(asked: u32, client: Option<&LogClient>) -> ClientView {
        log::client(asked, client)
    }

    fn answer(reason: &ReasonView) -> Option<&Option<Value>> {
        let Reason::Client(ClientReason::Answered { answer, .. }) = reason.broadcast()? else { return None };
        Some(answer)
    }

    fn content(talk: &StoreMessage) -> MessageContent {
        let value = match talk {
            StoreMessage::Request { command, .. } => Some(command.operation.clone()),
            StoreMessage::Reply { answer, .. } => answer.clone(),
        };
        MessageContent { value, ..MessageContent::default() }
    }
}

impl<S: ViewableService> KeepsLog for Zab<S> {
    fn first_slot(disk: &Durable<S>) -> Slot {
        disk.first()
    }

    fn added_command(write: &Write<S>) -> Option<Value> {
        match write {
            Write::Logged(txn) => Some(txn.command.value()),
            _ => None,
        }
    }

    fn may_remove(write: &Write<S>) -> bool {
        matches!(write, Write::Truncated(_) | Write::Installed(_))
    }

    fn removed_commands(
        server: NodeId,
        by: Option<&Write<S>>,
        _first: Slot,
        world: &World<Self>,
    ) -> Vec<(Slot, Value)> {
        let broadcasts = world.ledger().broadcasts();
        // A truncation keeps everything up to its zxid. Installing a snapshot can discard any transaction.
        let kept_up_to = match by {
            Some(Write::Truncated(zxid)) => *zxid,
            _ => Zxid::default(),
        };
        let has = |txn: &Transaction| {
            let zxid = Zxid::new(txn.epoch, txn.counter);
            world.host(server).is_some_and(|host| host.disk.has(zxid))
        };
        let logged = broadcasts.logged_above((kept_up_to.epoch, kept_up_to.counter)).filter(|(_, by)| *by == server);
        let gone = logged.map(|(txn, _)| txn).filter(|txn| broadcasts.done(&txn.value).is_none() && !has(txn));
        gone.filter_map(|txn| Some((broadcasts.place_of(txn)?, txn.value.clone()))).collect()
    }

    fn logged_commands(disk: &Durable<S>, slot: Slot) -> impl Iterator<Item = Value> {
        disk.at(slot).into_iter().chain(disk.log()).map(|txn| txn.command.value())
    }
}

impl<S: ViewableService> Viewable for Zab<S> {
    type Lost = LogLossTracker;

    fn voters(world: &World<Self>) -> Vec<NodeId> {
        NodeId::all(world.node_count()).filter(|id| world.config().is_voter(*id)).collect()
    }

    fn node_details(id: NodeId, host: &NodeHost<Self>, config: &Config, _voters: &[NodeId]) -> NodeDetails {
        let node = host.running.as_ref().map(|running| &running.node);
        NodeDetails {
            server: (!id.is_client()).then(|| server(id, config, &host.disk, node.and_then(Self::server))),
            client: id.is_client().then(|| S::client(host.disk.asked, node.and_then(Self::client))),
            ..NodeDetails::default()
        }
    }

    fn request(text: &Value) -> Request {
        S::request(text)
    }

    fn content(message: &Message<S>) -> MessageContent {
        let empty = MessageContent::default();
        let with = |fields| MessageContent::from(MessageFields::Epochs(fields));
        let of_txn =
            |txn: &ZabTxn| MessageContent { value: Some(txn.transaction().value), ..with(EpochFields::Zxid(txn.zxid)) };
        match message {
            Message::Notification { state, vote, .. } => with(EpochFields::Vote(*state, *vote)),
            Message::AckEpoch { current, last } => with(EpochFields::History { current_epoch: *current, last: *last }),
            Message::Diff { to: zxid }
            | Message::Trunc { to: zxid }
            | Message::Ack { zxid }
            | Message::UpToDate { committed: zxid }
            | Message::Commit { zxid } => with(EpochFields::Zxid(*zxid)),
            Message::Snap { history, to } => {
                MessageContent { snapshot: Some(history.count()), ..with(EpochFields::Zxid(*to)) }
            }
            Message::Proposal { txn } | Message::Inform { txn } => of_txn(txn),
            Message::Talk(talk) => S::content(talk),
            Message::FollowerInfo { .. } | Message::LeaderInfo { .. } | Message::NewLeader { .. } | Message::Ping => {
                empty
            }
        }
    }

    fn reason(reason: &Self::Reason) -> ReasonView {
        ReasonView::Zab(reason.clone())
    }

    fn write_news(reason: &ReasonView) -> Option<WriteNews> {
        S::write_news(reason.broadcast()?)
    }

    fn refuses_request(reason: &ReasonView) -> bool {
        matches!(reason.broadcast(), Some(Reason::Client(ClientReason::Busy { .. })))
    }

    fn answer(reason: &ReasonView) -> Option<&Option<Value>> {
        S::answer(reason)
    }

    fn notification(reason: &ReasonView) -> Option<Value> {
        S::notification(reason)
    }

    fn client_news(effect: &Effect<Self>) -> Option<ClientNews> {
        if let Effect::Explain(reason) = effect { S::client_news(reason) } else { None }
    }

    fn connect_request(servers: &[NodeId]) -> Option<String> {
        S::connect_request(servers)
    }

    fn is_keep_alive(reason: &ReasonView) -> bool {
        matches!(reason.broadcast(), Some(Reason::HasQuorum { .. }))
    }

    fn commands_accepted(&self) -> Option<u32> {
        S::commands_accepted(self.client()?)
    }

    fn written(write: &Write<S>) -> Option<WrittenView> {
        Some(match write {
            Write::AcceptedEpoch(epoch) => WrittenView::AcceptedEpoch(*epoch),
            Write::CurrentEpoch(epoch) => WrittenView::CurrentEpoch(*epoch),
            Write::Logged(txn) => WrittenView::Logged(txn.zxid, txn.command.operation.clone()),
            Write::Truncated(zxid) => WrittenView::Truncated(*zxid),
            Write::Saved(snapshot) => WrittenView::Snapshot(snapshot.count),
            Write::Installed(history) => WrittenView::Snapshot(history.count()),
            Write::Asked(sequence) => WrittenView::Asked(*sequence),
        })
    }

    /// Returns the supporters of each leader that has picked an epoch and has a quorum.
    fn leader_quorums(world: &World<Self>) -> Vec<QuorumView> {
        let quorum_of = |id: NodeId| {
            let server = world.host(id)?.running.as_ref()?.node.server()?;
            let ZabRole::Leading(leading) = server.role() else { return None };
            let members = supporters(world.config(), id, leading);
            let is_quorum = members.len() >= usize::from(world.config().quorum());
            let ballot = Ballot::new(leading.epoch?, id);
            let voter_count = world.config().voters();
            is_quorum.then_some(QuorumView {
                ballot,
                votes: leading.stage == LeaderPhase::Broadcast,
                members,
                voter_count,
            })
        };
        NodeId::all(world.node_count()).filter_map(quorum_of).collect()
    }

    fn log(world: &World<Self>) -> Option<LogView> {
        let broadcasts = world.ledger().broadcasts();
        let servers: Vec<_> = NodeId::all(world.node_count()).filter_map(|id| Some((id, world.host(id)?))).collect();
        let count = |host: &NodeHost<Self>| {
            let server = host.running.as_ref().and_then(|running| running.node.server());
            server.map_or(host.disk.count(), |server| server.disk().count())
        };
        let end = servers.iter().map(|(_, host)| count(host)).max().unwrap_or_default();
        let mut end = end.max(broadcasts.delivered().end());
        // Extend the view to show truncated entries, which may lie past the end of every remaining log.
        while servers.iter().any(|(id, server)| matches!(cell(server, *id, end, broadcasts), CellView::Gone { .. })) {
            end += 1;
        }
        let from = first_shown(end);
        let slot_view = |slot: Slot| SlotView {
            chosen: Self::chosen_in(slot, world.ledger(), Self::quorums(world.config()))
                .first()
                .and_then(|chosen| EntryView::from_value(&chosen.vote.value)),
            servers: servers.iter().map(|(id, server)| cell(server, *id, slot, broadcasts)).collect(),
        };
        Some(LogView { from, slots: (from..end).map(slot_view).collect() })
    }
}

/// Returns the voters that support the leader in its current stage, including the leader.
fn supporters(config: &Config, id: NodeId, leading: &Leading) -> Vec<NodeId> {
    match leading.stage {
        LeaderPhase::Discovery if leading.epoch.is_none() => {
            leading.infos.keys().copied().filter(|id| config.is_voter(*id)).collect()
        }
        LeaderPhase::Discovery => leading.epoch_acks.iter().copied().collect(),
        LeaderPhase::Synchronization => leading.history_acks.iter().copied().collect(),
        LeaderPhase::Broadcast => {
            let in_sync = leading.learners.iter().filter(|(_, learner)| learner.is_in_sync_or_later());
            let mut all: Vec<_> = in_sync.map(|(id, _)| *id).filter(|id| config.is_voter(*id)).collect();
            all.push(id);
            all.sort_unstable();
            all
        }
    }
}

fn server<S: ViewableService>(
    id: NodeId,
    config: &Config,
    disk: &Durable<S>,
    server: Option<&Server<S>>,
) -> ServerView {
    let applied = server.map_or(&disk.snapshot().applied, |server| server.applied());
    let role = server.map(|server| role(id, config, server));
    let leader = role.as_ref().and_then(|role| match role {
        RoleView::Leading(leading) => leading.ballot,
        RoleView::Learning(learning) => Some(Ballot::new(learning.epoch?, learning.leader)),
        _ => None,
    });
    let ServiceData { store, tree } = S::service_data(applied, server.map(Server::desk));
    ServerView {
        role,
        first: disk.first(),
        end: server.map_or(disk.count(), |server| server.disk().count()),
        commit: server.map_or(disk.snapshot().count, Server::delivered),
        leader,
        store,
        tree,
        reign: ReignView::Epochs(EpochsView {
            accepted: disk.accepted_epoch,
            current: disk.current_epoch,
            last: disk.last(),
        }),
        votes: config.is_voter(id),
        voters: Vec::new(),
        lease: None,
    }
}

fn role<S: ViewableService>(id: NodeId, config: &Config, server: &Server<S>) -> RoleView {
    let observes = config.is_observer(id);
    match server.role() {
        ZabRole::Looking(looking) => {
            let agree = looking.received.iter().filter(|(_, vote)| **vote == looking.vote);
            RoleView::Looking(LookingView {
                round: server.round(),
                vote: looking.vote,
                agreeing: agree.map(|(voter, _)| *voter).collect(),
                observes,
            })
        }
        ZabRole::Following(following) => RoleView::Learning(LearningView {
            leader: following.leader,
            epoch: following.epoch,
            progress: following.stage,
            observes,
        }),
        ZabRole::Leading(leading) => RoleView::Leading(LeadingView {
            ballot: leading.epoch.map(|epoch| Ballot::new(epoch, id)),
            stage: leading.stage,
            with_it: supporters(config, id, leading),
            learners: leading.learners.iter().map(|(id, learner)| (*id, *learner)).collect(),
            outstanding: leading.outstanding.len(),
        }),
    }
}

fn cell<S: ViewableService>(host: &NodeHost<Zab<S>>, id: NodeId, slot: Slot, broadcasts: &Broadcasts) -> CellView {
    let server = host.running.as_ref().and_then(|running| running.node.server());
    let delivered = server.map_or(host.disk.snapshot().count, Server::delivered);
    match host.disk.at(slot) {
        _ if slot < host.disk.first() => CellView::Snapshot,
        Some(txn) => CellView::Vote {
            ballot: ballot(&txn.transaction(), broadcasts),
            counter: Some(txn.zxid.counter),
            entry: EntryView::from_command(&txn.command),
            applied: slot < delivered,
        },
        None => match server.and_then(|server| server.disk().at(slot)) {
            Some(txn) => CellView::Late {
                ballot: ballot(&txn.transaction(), broadcasts),
                counter: Some(txn.zxid.counter),
                entry: EntryView::from_command(&txn.command),
                applied: slot < delivered,
            },
            None => removed_cell(host, id, slot, broadcasts).unwrap_or(CellView::Empty),
        },
    }
}

/// Represents a transaction's epoch and primary as a ballot.
fn ballot(transaction: &Transaction, broadcasts: &Broadcasts) -> Ballot {
    Ballot::new(transaction.epoch, broadcasts.primary_of(transaction).unwrap_or(NodeId::FIRST))
}

/// Finds a transaction that the server once logged in this slot and no longer has.
fn removed_cell<S: ViewableService>(
    host: &NodeHost<Zab<S>>,
    id: NodeId,
    slot: Slot,
    broadcasts: &Broadcasts,
) -> Option<CellView> {
    let zxid = |transaction: &Transaction| Zxid::new(transaction.epoch, transaction.counter);
    let is_gone = |one: &&Transaction| broadcasts.has_logged(id, one) && !host.disk.has(zxid(one));
    let transaction = broadcasts.broadcast_at(slot).find(is_gone)?;
    let counter = Some(transaction.counter);
    Some(CellView::Gone {
        ballot: ballot(transaction, broadcasts),
        counter,
        entry: EntryView::from_value(&transaction.value)?,
    })
}
