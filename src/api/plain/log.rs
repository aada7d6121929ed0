//! Servers, clients and the log as plain objects. The `kind` field identifies an enum's variant.

use super::{name, names, ticks};
use crate::protocol::zab::{Learner as CoreLearner, Progress, Stage, Ticket, Zxid};
use crate::protocol::zookeeper::Line;
use crate::protocol::{Ballot, NodeId, Slot as CoreSlot, Value};
use crate::session::{CellView, ClientView, EntryView, LeaseView, LogView, RoleView, ServerView, SlotView};
use crate::tree::{Node, Text};
use serde::Serialize;

/// The maximum number of znodes in a server's `store`.
const MOST_NODES: usize = 1_000;

/// See `ServerView` in `paxos.d.ts`.
#[derive(Serialize)]
pub(super) struct Server {
    role: Option<Role>,
    leader: Option<String>,
    first: f64,
    end: f64,
    commit: f64,
    store: Vec<Held>,
    epochs: Option<Epochs>,
    voters: Vec<Voters>,
    lease: Option<Lease>,
}

#[derive(Serialize)]
struct Held {
    key: String,
    value: String,
}

#[derive(Serialize)]
struct Epochs {
    accepted: u32,
    current: u32,
    last: String,
}

/// The set of voters that applies from the slot `from`.
#[derive(Serialize)]
struct Voters {
    from: f64,
    voters: Vec<String>,
}

#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
enum Lease {
    Held,
    Asked,
    Granted { ballot: Option<String> },
}

/// See `RoleView` in `paxos.d.ts`.
#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
enum Role {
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
        vote: ElectionVote,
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
        learners: Vec<Learner>,
        outstanding: usize,
    },
}

#[derive(Serialize)]
struct ElectionVote {
    leader: String,
    epoch: u32,
    zxid: String,
}

/// A leader's record of one follower or observer.
#[derive(Serialize)]
struct Learner {
    node: String,
    progress: &'static str,
    zxid: Option<String>,
}

/// See `ClientView` in `paxos.d.ts`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Client {
    asked: u32,
    waits_for: Option<Awaited>,
    server: Option<String>,
    #[serde(flatten)]
    zookeeper: Option<Program>,
}

/// The extra fields of a ZooKeeper client. See `ZooKeeperClientView` in `paxos.d.ts`.
#[derive(Serialize)]
struct Program {
    session: Option<String>,
    console: Vec<String>,
}

/// A request that has no reply yet.
#[derive(Serialize)]
struct Awaited {
    sequence: u32,
    operation: String,
}

/// See `LogView` in `paxos.d.ts`.
#[derive(Serialize)]
pub(super) struct Log {
    from: f64,
    slots: Vec<Slot>,
}

#[derive(Serialize)]
struct Slot {
    slot: f64,
    chosen: Option<Entry>,
    servers: Vec<Cell>,
}

#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub(super) enum Entry {
    NoOp,
    Command { client: String, sequence: u32, operation: String },
}

#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
enum Cell {
    Empty,
    Snapshot,
    Vote { ballot: String, counter: Option<u32>, entry: Entry, applied: bool },
    Late { ballot: String, counter: Option<u32>, entry: Entry, applied: bool },
    Gone { ballot: String, counter: Option<u32>, entry: Entry },
}

impl From<&ServerView> for Server {
    fn from(server: &ServerView) -> Self {
        let held = |(key, value): &(Value, Value)| Held { key: key.to_string(), value: value.to_string() };
        let voters = |(from, voters): &(CoreSlot, Vec<NodeId>)| Voters { from: ticks(*from), voters: names(voters) };
        Self {
            role: server.role.as_ref().map(Role::from),
            leader: text(server.leader),
            first: ticks(server.first),
            end: ticks(server.end),
            commit: ticks(server.commit),
            store: match &server.tree {
                Some(held) => {
                    held.tree.iter().filter(|(path, _)| !path.is_empty()).take(MOST_NODES).map(of_tree).collect()
                }
                None => server.store.iter().map(held).collect(),
            },
            epochs: server.epochs.map(|epochs| Epochs {
                accepted: epochs.accepted,
                current: epochs.current,
                last: epochs.last.to_string(),
            }),
            voters: server.voters.iter().map(voters).collect(),
            lease: server.lease.map(|lease| match lease {
                LeaseView::Held => Lease::Held,
                LeaseView::Asked => Lease::Asked,
                LeaseView::Granted(ballot) => Lease::Granted { ballot: text(ballot) },
            }),
        }
    }
}

fn text(ballot: Option<Ballot>) -> Option<String> {
    ballot.map(|ballot| ballot.to_string())
}

impl From<&RoleView> for Role {
    fn from(role: &RoleView) -> Self {
        match role {
            RoleView::Follower => Role::Follower,
            RoleView::Candidate(candidate) => {
                Role::Candidate { ballot: candidate.ballot.to_string(), promises: names(&candidate.promises) }
            }
            RoleView::Leader(ballot, waiting) => Role::Leader { ballot: ballot.to_string(), waiting: *waiting },
            RoleView::Looking(looking) => Role::Looking {
                round: looking.round,
                vote: looking.vote.into(),
                agreeing: names(&looking.agreeing),
                observes: looking.observes,
            },
            RoleView::Learning(learning) => Role::Learning {
                leader: name(learning.leader),
                epoch: learning.epoch,
                progress: progress_word(learning.progress),
                observes: learning.observes,
            },
            RoleView::Leading(leading) => Role::Leading {
                ballot: text(leading.ballot),
                stage: stage_word(leading.stage),
                with_it: names(&leading.with_it),
                learners: leading.learners.iter().map(|(node, learner)| Learner::of(*node, *learner)).collect(),
                outstanding: leading.outstanding,
            },
        }
    }
}

impl From<Ticket> for ElectionVote {
    fn from(vote: Ticket) -> Self {
        Self { leader: name(vote.leader), epoch: vote.epoch, zxid: vote.zxid.to_string() }
    }
}

impl Learner {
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

fn progress_word(progress: Progress) -> &'static str {
    match progress {
        Progress::Discovery => "discovery",
        Progress::Synchronization => "synchronization",
        Progress::Synchronized => "synchronized",
        Progress::UpToDate => "up-to-date",
    }
}

fn stage_word(stage: Stage) -> &'static str {
    match stage {
        Stage::Discovery => "discovery",
        Stage::Synchronization => "synchronization",
        Stage::Broadcast => "broadcast",
    }
}

/// Converts a znode to a key-value pair.
fn of_tree((path, node): (&Text, &Node)) -> Held {
    Held { key: path.to_string(), value: node.data.as_deref().unwrap_or_default().to_owned() }
}

impl From<&ClientView> for Client {
    fn from(client: &ClientView) -> Self {
        let line = |line: &Line| match line {
            Line::Typed(text) | Line::Printed(text) | Line::Event(text) => text.to_string(),
        };
        let awaited =
            |(sequence, operation): &(u32, Value)| Awaited { sequence: *sequence, operation: operation.to_string() };
        Self {
            asked: client.asked,
            waits_for: client.waits_for.as_ref().map(awaited),
            server: client.server.map(name),
            zookeeper: client.program.as_ref().map(|program| Program {
                session: program.session.map(|session| session.to_string()),
                console: program.lines.iter().map(line).collect(),
            }),
        }
    }
}

impl From<&LogView> for Log {
    fn from(log: &LogView) -> Self {
        let slot = |(slot, view): (CoreSlot, &SlotView)| Slot {
            slot: ticks(slot),
            chosen: view.chosen.as_ref().map(Entry::from),
            servers: view.servers.iter().map(Cell::from).collect(),
        };
        Self { from: ticks(log.from), slots: (log.from..).zip(&log.slots).map(slot).collect() }
    }
}

impl From<&EntryView> for Entry {
    fn from(entry: &EntryView) -> Self {
        match entry {
            EntryView::NoOp => Entry::NoOp,
            EntryView::Command { client, sequence, operation } => {
                Entry::Command { client: name(*client), sequence: *sequence, operation: operation.to_string() }
            }
        }
    }
}

impl From<&CellView> for Cell {
    fn from(cell: &CellView) -> Self {
        match cell {
            CellView::Empty => Cell::Empty,
            CellView::Snapshot => Cell::Snapshot,
            CellView::Vote { ballot, counter, entry, applied } => {
                Cell::Vote { ballot: ballot.to_string(), counter: *counter, entry: entry.into(), applied: *applied }
            }
            CellView::Late { ballot, counter, entry, applied } => {
                Cell::Late { ballot: ballot.to_string(), counter: *counter, entry: entry.into(), applied: *applied }
            }
            CellView::Gone { ballot, counter, entry } => {
                Cell::Gone { ballot: ballot.to_string(), counter: *counter, entry: entry.into() }
            }
        }
    }
}
