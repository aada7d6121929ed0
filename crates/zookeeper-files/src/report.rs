//! The JSON that `paxos-playground data --json` prints. `data --help` describes each field.

use crate::{Advice, Event, LeftOut, Remark, Rescue};
use crate::{Change, Ending, Ensemble, Fault, LogFile, NodeId, Refusal, Server, Session, SessionId, SnapshotFile};
use crate::{Step, Time, TreeAt, Unknown, Zxid, ZxidRange};
use serde::Serialize;
use std::collections::BTreeMap;

/// The number of subtrees in each list of `heaviest`.
pub(crate) const HEAVIEST: usize = 10;

/// What the report is about.
pub struct Questions<'a> {
    /// The index of the main server.
    pub main: usize,
    pub trees_at: &'a [Zxid],
    pub histories_of: &'a [String],
}

/// The sentences of a report. The caller supplies them, because it owns the texts for readers.
pub struct Sentences<'a> {
    pub refusal: &'a dyn Fn(&Refusal<'_>) -> String,
    pub unknown: &'a dyn Fn(Unknown) -> String,
}

#[derive(Serialize)]
pub struct Report<'a> {
    main: &'a str,
    servers: BTreeMap<&'a str, ServerReport<'a>>,
    rescues: Vec<&'a Rescue>,
    trees: Vec<TreeReport<'a>>,
    history: BTreeMap<&'a str, Vec<EventReport<'a>>>,
    never_committed: BTreeMap<&'a str, Vec<EventReport<'a>>>,
    sessions: Vec<SessionReport>,
    heaviest: Heaviest,
    differences: Option<Differences<'a>>,
    left_out: Vec<&'a LeftOut>,
}

#[derive(Serialize)]
struct Moment {
    zxid: Zxid,
    time: Time,
}

#[derive(Serialize)]
struct ServerReport<'a> {
    transactions: usize,
    first: Option<Moment>,
    last: Option<Moment>,
    missing: &'a [ZxidRange],
    never_committed: &'a [ZxidRange],
    files: Vec<FileReport<'a>>,
    digests_confirmed: usize,
    digest_differs_from: Option<Zxid>,
    starts_at: Option<Zxid>,
    #[serde(skip_serializing_if = "Option::is_none")]
    refuses: Option<String>,
    remarks: Vec<Remark<'a>>,
    advice: Option<&'a Advice>,
}

#[derive(Serialize)]
#[serde(tag = "kind", rename_all = "lowercase")]
enum FileReport<'a> {
    Log {
        name: &'a str,
        state: &'static str,
        transactions: usize,
        first: Option<Zxid>,
        last: Option<Zxid>,
        readable_bytes: usize,
        damage_at: Option<usize>,
    },
    Snapshot {
        name: &'a str,
        state: &'static str,
        zxid: Zxid,
        holds_to: Option<Zxid>,
        nodes: Option<usize>,
        sessions: Option<usize>,
    },
}

/// A znode's path, data length, version, mzxid and ephemeral owner.
pub type NodeRow = (String, Option<usize>, i32, Zxid, SessionId);

#[derive(Serialize)]
struct TreeReport<'a> {
    server: &'a str,
    zxid: Zxid,
    known: bool,
    #[serde(flatten)]
    content: TreeContent,
}

#[derive(Serialize)]
#[serde(untagged)]
enum TreeContent {
    Known { count: usize, nodes: Vec<NodeRow> },
    Unknown { why: String },
}

#[derive(Serialize)]
struct EventReport<'a> {
    what: &'static str,
    zxid: Zxid,
    time: Time,
    session: Option<SessionId>,
    /// The server that knows of the event, if the main one does not.
    #[serde(skip_serializing_if = "Option::is_none")]
    server: Option<&'a str>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    lost: bool,
}

#[derive(Serialize)]
struct SessionReport {
    id: SessionId,
    begin: Option<Moment>,
    end: Option<Moment>,
    how: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    gone_by: Option<Zxid>,
    timeout: Option<i32>,
    transactions: usize,
}

#[derive(Serialize)]
struct Heaviest {
    bytes: Vec<(String, u64)>,
    nodes: Vec<(String, u64)>,
}

#[derive(Serialize)]
struct Differences<'a> {
    against: &'a str,
    servers: BTreeMap<&'a str, DifferenceReport>,
}

#[derive(Serialize)]
struct DifferenceReport {
    last: Option<Zxid>,
    lacks_transactions: Vec<ZxidRange>,
    own_transactions: Vec<ZxidRange>,
    lacks_paths: Vec<String>,
    own_paths: Vec<String>,
    other_data: Vec<String>,
}

impl<'a> Report<'a> {
    pub fn new(ensemble: &'a Ensemble, questions: &Questions<'a>, sentences: &Sentences<'_>) -> Self {
        let (servers, main) = (&ensemble.servers, &ensemble.servers[questions.main]);
        let trees = |zxid: &'a Zxid| servers.iter().map(|server| tree(server, *zxid, sentences));
        let others = servers.iter().filter(|server| server.name != main.name);
        let differences = others.map(|server| (server.name.as_str(), difference(server, main))).collect();
        let last = main.last_tree();
        Self {
            main: &main.name,
            servers: servers.iter().map(|one| (one.name.as_str(), server(one, sentences))).collect(),
            rescues: ensemble.rescues().collect(),
            trees: questions.trees_at.iter().flat_map(trees).collect(),
            history: histories(ensemble, questions, false),
            never_committed: histories(ensemble, questions, true),
            sessions: main.sessions().iter().map(|one| session(main, one)).collect(),
            heaviest: Heaviest {
                bytes: last.heaviest(HEAVIEST, |weight| weight.bytes),
                nodes: last.heaviest(HEAVIEST, |weight| weight.nodes),
            },
            differences: (servers.len() > 1).then_some(Differences { against: &main.name, servers: differences }),
            left_out: ensemble.left_out().collect(),
        }
    }
}

fn moment(step: &Step) -> Moment {
    Moment { zxid: step.zxid, time: step.time }
}

fn server<'a>(server: &'a Server, sentences: &Sentences<'_>) -> ServerReport<'a> {
    let start = server.start();
    ServerReport {
        transactions: server.transactions().count(),
        first: server.transactions().next().map(moment),
        last: server.transactions().next_back().map(moment),
        missing: &server.missing,
        never_committed: &server.never_committed,
        files: server.logs.iter().map(log).chain(server.snapshots.iter().map(snapshot)).collect(),
        digests_confirmed: server.digests_confirmed,
        digest_differs_from: server.digest_differs_from,
        starts_at: start.ok().map(|start| start.zxid),
        refuses: start.err().as_ref().map(sentences.refusal),
        remarks: server.remarks(),
        advice: server.advice(),
    }
}

fn log(file: &LogFile) -> FileReport<'_> {
    let LogFile { ref name, transactions, first, last, readable_bytes, damage, .. } = *file;
    let (state, damage_at) = (Fault::state(file.fault()), damage.map(|damage| damage.offset));
    FileReport::Log { name, state, transactions, first, last, readable_bytes, damage_at }
}

fn snapshot(file: &SnapshotFile) -> FileReport<'_> {
    let SnapshotFile { ref name, zxid, fault, holds_to, nodes, sessions, .. } = *file;
    FileReport::Snapshot { name, state: Fault::state(fault), zxid, holds_to, nodes, sessions }
}

/// Lists each znode before its children, and siblings by name. As for clients, containers and TTL znodes have no owner.
pub fn node_rows(tree: &TreeAt<'_>) -> Vec<NodeRow> {
    let row = |node| {
        let znode = tree.get(node)?;
        let (length, stat) = (znode.data.map(|data| data.len()), znode.stat);
        Some((tree.paths().path(node), length, stat.version, stat.mzxid, stat.session().unwrap_or_default()))
    };
    let mut rows: Vec<NodeRow> = tree.nodes().filter_map(row).collect();
    rows.sort_unstable_by(|one, other| one.0.split('/').cmp(other.0.split('/')));
    rows
}

fn tree<'a>(server: &'a Server, zxid: Zxid, sentences: &Sentences<'_>) -> TreeReport<'a> {
    let nodes = server.known_step(zxid).map(|step| node_rows(&server.tree_at(step)));
    let known = nodes.is_ok();
    let content = match nodes {
        Ok(nodes) => TreeContent::Known { count: nodes.len(), nodes },
        Err(unknown) => TreeContent::Unknown { why: (sentences.unknown)(unknown) },
    };
    TreeReport { server: &server.name, zxid, known, content }
}

/// Lists the events whose zxid is known: those that may never have been committed, or the others.
fn histories<'a>(
    ensemble: &'a Ensemble,
    questions: &Questions<'a>,
    never_committed: bool,
) -> BTreeMap<&'a str, Vec<EventReport<'a>>> {
    let report = |(index, Event { change, zxid, time, session, .. }): (usize, Event)| {
        let server = &ensemble.servers[index];
        let what = (change != Change::Deleted || session.is_some()).then(|| change.word())?;
        let (name, lost) = ((index != questions.main).then_some(server.name.as_str()), server.is_discarded(zxid));
        let report = EventReport { what, zxid, time, session, server: name, lost: lost && !never_committed };
        (server.is_never_committed(zxid) == never_committed).then_some(report)
    };
    let history = |path: &str| ensemble.history(questions.main, path).into_iter().filter_map(report).collect();
    questions.histories_of.iter().map(|path| (path.as_str(), history(path))).collect()
}

fn session(server: &Server, session: &Session) -> SessionReport {
    let (how, end) = match session.ending {
        Ending::Open | Ending::Vanished(_) => ("open", None),
        Ending::Closed(step) => ("closed", Some(step)),
        Ending::Expired(step) => ("expired", Some(step)),
    };
    let [begin, end] = [session.begin, end].map(|step| step.map(|step| moment(&server.steps[step])));
    let gone_by = if let Ending::Vanished(step) = session.ending { Some(server.steps[step].zxid) } else { None };
    SessionReport {
        id: session.id,
        begin,
        end,
        how,
        gone_by,
        timeout: session.timeout,
        transactions: session.transactions,
    }
}

fn difference(server: &Server, main: &Server) -> DifferenceReport {
    let sorted = |server: &Server, nodes: &[NodeId]| {
        let mut paths: Vec<String> = nodes.iter().map(|node| server.paths().path(*node)).collect();
        paths.sort_unstable();
        paths
    };
    let difference = server.difference_from(main);
    DifferenceReport {
        last: server.steps.get(server.last_step()).map(|step| step.zxid),
        lacks_paths: sorted(main, &difference.lacks_paths),
        own_paths: sorted(server, &difference.own_paths),
        other_data: sorted(main, &difference.other_data),
        lacks_transactions: difference.lacks_transactions,
        own_transactions: difference.own_transactions,
    }
}
