//! Servers, clients and the log as plain objects. The `kind` field identifies an enum's variant.

use super::{js_number, name, names};
use crate::engine::node::{Ballot, NodeId, Slot as CoreSlot, Value};
use crate::protocols::zab::{ElectionVote, FollowerPhase, LeaderPhase, LearnerProgress as CoreLearner, Zxid};
use crate::protocols::zookeeper::ConsoleLine;
use crate::protocols::zookeeper::tree::{Text, Znode};
use crate::session::{CellView, ClientView, EntryView, LeaseView, LogView, RoleView, ServerView, SlotView};
use serde::Serialize;

/// The maximum number of znodes in a server's `store`.
const MAX_ZNODES: usize = 1_000;

/// See `ServerView` in `paxos.d.ts`.
#[derive(Serialize)]
pub(super) struct ServerObject {
    role: Option<RoleObject>,
    leader: Option<String>,
    first: f64,
    end: f64,
    commit: f64,
    store: Vec<KeyValueObject>,
    epochs: Option<EpochsObject>,
    voters: Vec<VotersObject>,
    lease: Option<LeaseObject>,
}

#[derive(Serialize)]
struct KeyValueObject {
    key: String,
    value: String,
}

#[derive(Serialize)]
struct EpochsObject {
    accepted: u32,
    current: u32,
    last: String,
}

/// The set of voters that applies from the slot `from`.
#[derive(Serialize)]
struct VotersObject {
    from: f64,
    voters: Vec<String>,
}

#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
enum LeaseObject {
    Held,
    Asked,
    Granted { ballot: Option<String> },
}

/// See `RoleView` in `paxos.d.ts`.
#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
enum RoleObject {
    Follower,
    Candidate {
        ballot: String,
        promises: Vec<String>,
    },
    Leader {
        ballot: String,
        waiting: usize,
    },
    Looking {
        round: u32,
        vote: ElectionVoteObject,
        agreeing: Vec<String>,
        observes: bool,
    },
    Learning {
        leader: String,
        epoch: Option<u32>,
        progress: &'static str,
        observes: bool,
    },
    Leading {
        ballot: Option<String>,
        stage: &'static str,
        with_it: Vec<String>,
        learners: Vec<LearnerObject>,
        outstanding: usize,
    },
}

#[derive(Serialize)]
struct ElectionVoteObject {
    leader: String,
    epoch: u32,
    zxid: String,
}

/// A leader's record of one follower or observer.
#[derive(Serialize)]
struct LearnerObject {
    node: String,
    progress: &'static str,
    zxid: Option<String>,
}

/// See `ClientView` in `paxos.d.ts`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ClientObject {
    asked: u32,
    waits_for: Option<PendingRequestObject>,
    server: Option<String>,
    #[serde(flatten)]
    zookeeper: Option<ZooKeeperClientObject>,
}

/// The extra fields of a ZooKeeper client. See `ZooKeeperClientView` in `paxos.d.ts`.
#[derive(Serialize)]
struct ZooKeeperClientObject {
    session: Option<String>,
    console: Vec<String>,
}

/// A request that has no reply yet.
#[derive(Serialize)]
struct PendingRequestObject {
    sequence: u32,
    operation: String,
}

/// See `LogView` in `paxos.d.ts`.
#[derive(Serialize)]
pub(super) struct LogObject {
    from: f64,
    slots: Vec<SlotObject>,
}

#[derive(Serialize)]
struct SlotObject {
    slot: f64,
    chosen: Option<EntryObject>,
    servers: Vec<CellObject>,
}

#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub(super) enum EntryObject {
    NoOp,
    Command { client: String, sequence: u32, operation: String },
}

#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
enum CellObject {
    Empty,
    Snapshot,
    Vote { ballot: String, counter: Option<u32>, entry: EntryObject, applied: bool },
    Late { ballot: String, counter: Option<u32>, entry: EntryObject, applied: bool },
    Gone { ballot: String, counter: Option<u32>, entry: EntryObject },
}

impl From<&ServerView> for ServerObject {
    fn from(server: &ServerView) -> Self {
        let held = |(key, value): &(Value, Value)| KeyValueObject { key: key.to_string(), value: value.to_string() };
        let voters =
            |(from, voters): &(CoreSlot, Vec<NodeId>)| VotersObject { from: js_number(*from), voters: names(voters) };
        Self {
            role: server.role.as_ref().map(RoleObject::from),
            leader: text(server.leader),
            first: js_number(server.first),
            end: js_number(server.end),
            commit: js_number(server.commit),
            store: match &server.tree {
                Some(held) => {
                    held.tree.iter().filter(|(path, _)| !path.is_empty()).take(MAX_ZNODES).map(znode_entry).collect()
                }
                None => server.store.iter().map(held).collect(),
            },
            epochs: server.epochs.map(|epochs| EpochsObject {
                accepted: epochs.accepted,
                current: epochs.current,
                last: epochs.last.to_string(),
            }),
            voters: server.voters.iter().map(voters).collect(),
            lease: server.lease.map(|lease| match lease {
                LeaseView::Held => LeaseObject::Held,
                LeaseView::Asked => LeaseObject::Asked,
                LeaseView::Granted(ballot) => LeaseObject::Granted { ballot: text(ballot) },
            }),
        }
    }
}

fn text(ballot: Option<Ballot>) -> Option<String> {
    ballot.map(|ballot| ballot.to_string())
}

impl From<&RoleView> for RoleObject {
    fn from(role: &RoleView) -> Self {
        match role {
            RoleView::Follower => RoleObject::Follower,
            RoleView::Candidate(candidate) => {
                RoleObject::Candidate { ballot: candidate.ballot.to_string(), promises: names(&candidate.promises) }
            }
            RoleView::Leader(ballot, waiting) => RoleObject::Leader { ballot: ballot.to_string(), waiting: *waiting },
            RoleView::Looking(looking) => RoleObject::Looking {
                round: looking.round,
                vote: looking.vote.into(),
                agreeing: names(&looking.agreeing),
                observes: looking.observes,
            },
            RoleView::Learning(learning) => RoleObject::Learning {
                leader: name(learning.leader),
                epoch: learning.epoch,
                progress: progress_word(learning.progress),
                observes: learning.observes,
            },
            RoleView::Leading(leading) => RoleObject::Leading {
                ballot: text(leading.ballot),
                stage: stage_word(leading.stage),
                with_it: names(&leading.with_it),
                learners: leading.learners.iter().map(|(node, learner)| LearnerObject::of(*node, *learner)).collect(),
                outstanding: leading.outstanding,
            },
        }
    }
}

impl From<ElectionVote> for ElectionVoteObject {
    fn from(vote: ElectionVote) -> Self {
        Self { leader: name(vote.leader), epoch: vote.epoch, zxid: vote.zxid.to_string() }
    }
}

impl LearnerObject {
    fn of(node: NodeId, learner: CoreLearner) -> Self {
        let (progress, last) = match learner {
            CoreLearner::Connected => ("connected", None),
            CoreLearner::Informed => ("informed", None),
            CoreLearner::InEpoch(last) => ("in-epoch", Some(last)),
            CoreLearner::Syncing => ("syncing", None),
            CoreLearner::Synced => ("synced", None),
            CoreLearner::UpToDate => ("up-to-date", None),
        };
        Self { node: name(node), progress, zxid: last.map(|zxid: Zxid| zxid.to_string()) }
    }
}

fn progress_word(progress: FollowerPhase) -> &'static str {
    match progress {
        FollowerPhase::Discovery => "discovery",
        FollowerPhase::Synchronization => "synchronization",
        FollowerPhase::Synchronized => "synchronized",
        FollowerPhase::UpToDate => "up-to-date",
    }
}

fn stage_word(stage: LeaderPhase) -> &'static str {
    match stage {
        LeaderPhase::Discovery => "discovery",
        LeaderPhase::Synchronization => "synchronization",
        LeaderPhase::Broadcast => "broadcast",
    }
}

/// Converts a znode to a key-value pair.
fn znode_entry((path, node): (&Text, &Znode)) -> KeyValueObject {
    KeyValueObject { key: path.to_string(), value: node.data.as_deref().unwrap_or_default().to_owned() }
}

impl From<&ClientView> for ClientObject {
    fn from(client: &ClientView) -> Self {
        let line = |line: &ConsoleLine| match line {
            ConsoleLine::Typed(text) | ConsoleLine::Printed(text) | ConsoleLine::Event(text) => text.to_string(),
        };
        let awaited = |(sequence, operation): &(u32, Value)| PendingRequestObject {
            sequence: *sequence,
            operation: operation.to_string(),
        };
        Self {
            asked: client.asked,
            waits_for: client.waits_for.as_ref().map(awaited),
            server: client.server.map(name),
            zookeeper: client.program.as_ref().map(|program| ZooKeeperClientObject {
                session: program.session.map(|session| session.to_string()),
                console: program.lines.iter().map(line).collect(),
            }),
        }
    }
}

impl From<&LogView> for LogObject {
    fn from(log: &LogView) -> Self {
        let slot = |(slot, view): (CoreSlot, &SlotView)| SlotObject {
            slot: js_number(slot),
            chosen: view.chosen.as_ref().map(EntryObject::from),
            servers: view.servers.iter().map(CellObject::from).collect(),
        };
        Self { from: js_number(log.from), slots: (log.from..).zip(&log.slots).map(slot).collect() }
    }
}

impl From<&EntryView> for EntryObject {
    fn from(entry: &EntryView) -> Self {
        match entry {
            EntryView::NoOp => EntryObject::NoOp,
            EntryView::Command { client, sequence, operation } => {
                EntryObject::Command { client: name(*client), sequence: *sequence, operation: operation.to_string() }
            }
        }
    }
}

impl From<&CellView> for CellObject {
    fn from(cell: &CellView) -> Self {
        match cell {
            CellView::Empty => CellObject::Empty,
            CellView::Snapshot => CellObject::Snapshot,
            CellView::Vote { ballot, counter, entry, applied } => CellObject::Vote {
                ballot: ballot.to_string(),
                counter: *counter,
                entry: entry.into(),
                applied: *applied,
            },
            CellView::Late { ballot, counter, entry, applied } => CellObject::Late {
                ballot: ballot.to_string(),
                counter: *counter,
                entry: entry.into(),
                applied: *applied,
            },
            CellView::Gone { ballot, counter, entry } => {
                CellObject::Gone { ballot: ballot.to_string(), counter: *counter, entry: entry.into() }
            }
        }
    }
}
