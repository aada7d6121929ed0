//! The trait that converts a protocol's types to views, and its implementation for Synod.

use super::lost::LossTracker;
use super::{ClientView, LogView, MemoryView, MessageContent, QuorumView, ReasonView, ServerView, WrittenView};
use crate::engine::node::{Ballot, NodeId, Vote};
use crate::engine::world::{NodeHost, World};
use crate::protocols::synod::{Message, Phase, Synod, Write};
use crate::scenario::ScenarioProtocol;

/// A protocol that can be displayed.
pub(crate) trait Viewable: ScenarioProtocol {
    /// The tracker of lost commands, or `()` for a protocol without a log.
    type Lost: LossTracker<Self>;
    /// Returns the voting nodes. If membership can change, these are the voters of the next slot.
    fn voters(world: &World<Self>) -> Vec<NodeId> {
        NodeId::all(world.node_count()).collect()
    }
    /// Describes a node's disk and memory.
    fn node_details(id: NodeId, place: &NodeHost<Self>, config: &Self::Config, voters: &[NodeId]) -> NodeDetails;
    /// Describes a message's payload.
    fn content(message: &Self::Message) -> MessageContent;
    fn reason(reason: &Self::Reason) -> ReasonView;
    /// Describes a disk write, or returns `None` to hide it.
    fn written(write: &Self::Write) -> Option<WrittenView>;
    /// Returns the quorum behind each current leader.
    fn leader_quorums(world: &World<Self>) -> Vec<QuorumView>;
    fn log(world: &World<Self>) -> Option<LogView>;
}

/// The protocol-specific fields of a [`NodeView`](super::NodeView).
#[derive(Default)]
pub(crate) struct NodeDetails {
    pub disk_promised: Option<Ballot>,
    pub disk_vote: Option<Vote>,
    pub memory: Option<MemoryView>,
    pub server: Option<ServerView>,
    pub client: Option<ClientView>,
}

impl Viewable for Synod {
    type Lost = ();

    fn node_details(_id: NodeId, place: &NodeHost<Self>, _config: &Self::Config, _voters: &[NodeId]) -> NodeDetails {
        NodeDetails {
            disk_promised: place.disk.promised,
            disk_vote: place.disk.vote.clone(),
            memory: place.running.as_ref().map(|running| memory(&running.node)),
            ..NodeDetails::default()
        }
    }

    fn content(message: &Message) -> MessageContent {
        MessageContent {
            value: message.value().cloned(),
            reported: match message {
                Message::Promise { vote, .. } => vote.clone(),
                _ => None,
            },
            higher: match message {
                Message::Refuse { promised, .. } => Some(*promised),
                _ => None,
            },
            ..MessageContent::default()
        }
    }

    fn reason(reason: &Self::Reason) -> ReasonView {
        ReasonView::Synod(reason.clone())
    }

    fn written(write: &Write) -> Option<WrittenView> {
        Some(match write {
            Write::Promised(ballot) => WrittenView::Promised(*ballot),
            Write::Voted(vote) | Write::VoteAlone(vote) => WrittenView::Voted(None, vote.clone()),
        })
    }

    fn leader_quorums(world: &World<Self>) -> Vec<QuorumView> {
        let mut quorums = Vec::new();
        for id in world.ids() {
            let running = world.host(id).and_then(|place| place.running.as_ref());
            if let Some(Phase::Proposing { vote, promises }) = running.map(|running| running.node.proposer().phase())
                // A promise may have been counted twice.
                && promises.len() >= usize::from(world.config().quorums.phase1)
            {
                let members = promises.keys().copied().collect();
                let voter_count = world.node_count();
                quorums.push(QuorumView { ballot: vote.ballot, votes: false, members, voter_count });
            }
        }
        quorums
    }

    fn log(_world: &World<Self>) -> Option<LogView> {
        None
    }
}

fn memory(node: &Synod) -> MemoryView {
    let heard = node.learner().votes().iter();
    MemoryView {
        promised: node.acceptor().promised(),
        vote: node.acceptor().vote().cloned(),
        wants: node.proposer().wants().cloned(),
        phase: node.proposer().phase().clone(),
        attempts: node.proposer().attempts(),
        learned: node.learner().learned().map(|learned| (learned.vote.clone(), learned.told)),
        votes_heard: heard.map(|(vote, voters)| (vote.clone(), voters.iter().copied().collect())).collect(),
    }
}
