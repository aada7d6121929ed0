//! Views as plain JavaScript objects.
//!
//! Nodes, ballots, moments and messages are strings in scenario syntax. Ticks and slots are numbers. Seeds and digests
//! are strings because they may exceed JavaScript's safe integer range.

mod comparison;
#[cfg(all(test, feature = "cli"))]
mod declared;
mod log;
mod proof;
#[cfg(all(test, feature = "cli"))]
mod tests;

use crate::engine::node::{Ballot, NodeId, Slot, Vote as CoreVote};
use crate::protocols::synod::Phase;
use crate::scenario;
use crate::session::{self, DeliveryObstacle};
use comparison::DifferenceObject;
use log::{ClientObject, LogObject, ServerObject};
use proof::{CastVoteObject, ProofObject};
use serde::Serialize;

/// See `ViewObject` in `paxos.d.ts`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ViewObject {
    moment: String,
    tick: f64,
    position: usize,
    event_count: usize,
    frontier: String,
    next_tick: Option<f64>,
    protocol: &'static str,
    nodes: Vec<NodeObject>,
    messages: Vec<MessageObject>,
    cuts: Vec<String>,
    connections: Vec<String>,
    log: Option<LogObject>,
    chosen: Vec<ChosenObject>,
    properties: Vec<PropertyObject>,
    variants: Vec<&'static str>,
    quorums: QuorumsObject,
    network: NetworkObject,
    caption: Option<CaptionObject>,
    branch: usize,
    branch_count: usize,
    seed: String,
    digest: String,
    beside: Option<Box<ViewObject>>,
    difference: Option<DifferenceObject>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct NodeObject {
    id: String,
    up: bool,
    disk: DiskObject,
    phase: Option<&'static str>,
    leads: Option<String>,
    wants: Option<String>,
    learned: Option<String>,
    server: Option<ServerObject>,
    client: Option<ClientObject>,
    timer_due_tick: Option<f64>,
}

#[derive(Serialize)]
struct DiskObject {
    promised: Option<String>,
    accepted: Option<VoteObject>,
}

#[derive(Serialize)]
struct VoteObject {
    ballot: String,
    value: String,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct MessageObject {
    name: String,
    from: String,
    to: String,
    kind: &'static str,
    ballot: String,
    slot: Option<f64>,
    value: Option<String>,
    sent_tick: f64,
    due_tick: f64,
    held: bool,
    copy: bool,
    undeliverable: Option<&'static str>,
}

#[derive(Serialize)]
struct ChosenObject {
    slot: Option<f64>,
    ballot: String,
    value: String,
    voters: Vec<String>,
}

#[derive(Serialize)]
struct PropertyObject {
    name: &'static str,
    holds: bool,
    votes: Vec<CastVoteObject>,
    proof: Option<ProofObject>,
}

#[derive(Serialize)]
struct QuorumsObject {
    promises: u8,
    votes: u8,
}

#[derive(Serialize)]
struct NetworkObject {
    loss: String,
    duplication: String,
    latency: String,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct CaptionObject {
    en: String,
    zh: String,
    run_changed: bool,
}

/// See `ExpectationObject` in `paxos.d.ts`.
#[derive(Serialize)]
pub(super) struct ExpectationObject {
    line: u32,
    text: String,
    held: Option<bool>,
    beside: bool,
}

impl ViewObject {
    /// Returns the view at the session's cursor, including the comparison run.
    pub(super) fn of(session: &session::Session) -> Self {
        let view = session.view();
        let Some(other) = session.comparison() else { return Self::without_comparison(session, &view) };
        let beside = other.view();
        let difference = session.difference().or_else(|| session.unanswered(&view, &beside));
        Self {
            difference: difference.map(|difference| DifferenceObject::of(&difference, session, other)),
            beside: Some(Box::new(Self::without_comparison(other, &beside))),
            ..Self::without_comparison(session, &view)
        }
    }

    fn without_comparison(session: &session::Session, view: &session::View) -> Self {
        let keeps_log = view.protocol.keeps_log();
        Self {
            moment: view.moment.to_string(),
            tick: js_number(view.moment.tick),
            position: view.position,
            event_count: view.event_count,
            frontier: view.frontier.to_string(),
            next_tick: view.next_tick.map(js_number),
            protocol: view.protocol.word(),
            nodes: view.nodes.iter().map(NodeObject::from).collect(),
            messages: view.messages.iter().map(MessageObject::from).collect(),
            cuts: view.cuts.iter().map(|(from, to)| format!("{from}->{to}")).collect(),
            connections: view.connections.iter().map(|(one, other)| format!("{one}--{other}")).collect(),
            log: view.log.as_ref().map(LogObject::from),
            chosen: view.chosen.iter().map(|chosen| ChosenObject::of(chosen, keeps_log)).collect(),
            properties: view.properties.iter().map(|property| PropertyObject::of(property, keeps_log)).collect(),
            variants: view.variants.iter().map(|variant| variant.word()).collect(),
            quorums: QuorumsObject { promises: view.quorum_sizes.phase1, votes: view.quorum_sizes.phase2 },
            network: NetworkObject {
                loss: view.network.loss.to_string(),
                duplication: view.network.duplication.to_string(),
                latency: view.network.latency.to_string(),
            },
            caption: view.caption.as_ref().map(CaptionObject::from),
            branch: view.branch,
            branch_count: view.branches.len(),
            seed: view.network.seed.to_string(),
            digest: session::digest_text(session.digest()),
            beside: None,
            difference: None,
        }
    }
}

/// Converts a tick or a slot. No run exceeds JavaScript's safe integer range.
fn js_number(ticks: u64) -> f64 {
    ticks as f64
}

fn name(node: NodeId) -> String {
    node.to_string()
}

fn names(nodes: &[NodeId]) -> Vec<String> {
    nodes.iter().map(|node| name(*node)).collect()
}

/// Returns the slot, or `None` if the protocol has no log.
fn slot(slot: Slot, keeps_log: bool) -> Option<f64> {
    keeps_log.then(|| js_number(slot))
}

fn vote(vote: &CoreVote) -> VoteObject {
    VoteObject { ballot: vote.ballot.to_string(), value: vote.value.to_string() }
}

impl From<&session::NodeView> for NodeObject {
    fn from(node: &session::NodeView) -> Self {
        let memory = node.memory.as_ref();
        let (phase, leads) = match memory.map(|memory| &memory.phase) {
            None => (None, None),
            Some(Phase::Idle) => (Some("idle"), None),
            Some(Phase::Preparing { ballot, .. }) => (Some("preparing"), Some(*ballot)),
            Some(Phase::Proposing { vote, .. }) => (Some("proposing"), Some(vote.ballot)),
            Some(Phase::BackingOff { .. }) => (Some("backing-off"), None),
        };
        Self {
            id: name(node.id),
            up: node.up,
            disk: DiskObject {
                promised: node.disk_promised.map(|ballot| ballot.to_string()),
                accepted: node.disk_vote.as_ref().map(vote),
            },
            phase,
            leads: leads.map(|ballot: Ballot| ballot.to_string()),
            wants: memory.and_then(|memory| memory.wants.as_ref()).map(|value| value.to_string()),
            learned: memory.and_then(|memory| memory.learned.as_ref()).map(|(vote, _)| vote.value.to_string()),
            server: node.server.as_ref().map(ServerObject::from),
            client: node.client.as_ref().map(ClientObject::from),
            timer_due_tick: node.timers.first().map(|timer| js_number(timer.due_tick)),
        }
    }
}

impl From<&session::MessageView> for MessageObject {
    fn from(message: &session::MessageView) -> Self {
        Self {
            name: message.name.to_string(),
            from: name(message.name.from),
            to: name(message.name.to),
            kind: message.name.label.kind.word(),
            ballot: message.name.label.ballot.to_string(),
            slot: message.name.label.slot.map(js_number),
            value: message.content.value.as_ref().map(|value| value.to_string()),
            sent_tick: js_number(message.sent_tick),
            due_tick: js_number(message.due_tick),
            held: message.held_since_tick.is_some(),
            copy: message.copy,
            undeliverable: message.undeliverable.map(|obstacle| match obstacle {
                DeliveryObstacle::LinkCut => "link-cut",
                DeliveryObstacle::ReceiverDown => "receiver-down",
                DeliveryObstacle::NotNext => "not-next",
            }),
        }
    }
}

impl From<&session::CaptionView> for CaptionObject {
    fn from(caption: &session::CaptionView) -> Self {
        let session::CaptionView { words, run_changed } = caption;
        Self { en: words.en.clone(), zh: words.zh.clone(), run_changed: *run_changed }
    }
}

impl ChosenObject {
    fn of(chosen: &session::ChosenView, keeps_log: bool) -> Self {
        let CoreVote { ballot, value } = &chosen.vote;
        Self {
            slot: slot(chosen.slot, keeps_log),
            ballot: ballot.to_string(),
            value: value.to_string(),
            voters: names(&chosen.voters),
        }
    }
}

impl PropertyObject {
    fn of(property: &session::PropertyView, keeps_log: bool) -> Self {
        let breach = property.breach.as_ref();
        Self {
            name: property.property.word(),
            holds: breach.is_none(),
            votes: breach.map(|breach| proof::votes(breach, keeps_log)).unwrap_or_default(),
            proof: breach.map(|breach| ProofObject::of(breach, keeps_log)),
        }
    }
}

impl From<&session::ExpectationView> for ExpectationObject {
    fn from(expectation: &session::ExpectationView) -> Self {
        Self {
            line: expectation.line,
            text: expectation.text.clone(),
            held: expectation.held,
            beside: matches!(expectation.expectation, scenario::Expectation::Beside(_)),
        }
    }
}
