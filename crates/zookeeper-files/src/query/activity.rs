//! The transactions of a time, a path or a session, and who writes most among them.

use super::Point;
use crate::tree::Cause;
use crate::{Change, Kind, NodeId, Server, SessionId, Step, StepId, ZxidRange};
use foldhash::fast::FixedState;
use serde::Serialize;
use std::cmp::{Ordering, Reverse};
use std::collections::HashMap;

/// Selects transactions. Both ends are included.
#[derive(Clone, Copy, Default, Debug)]
pub struct Filter<'a> {
    pub from: Option<Point>,
    pub to: Option<Point>,
    /// Selects the transactions that changed this znode or one below it.
    pub path: Option<&'a str>,
    pub session: Option<SessionId>,
}

impl Filter<'_> {
    fn admits(&self, step: &Step) -> bool {
        let compare = |point| match point {
            Point::Zxid(zxid) => step.zxid.cmp(&zxid),
            Point::Time(time) => step.time.cmp(&time),
        };
        self.from.map(compare) != Some(Ordering::Less)
            && self.to.map(compare) != Some(Ordering::Greater)
            && self.session.is_none_or(|session| session == step.session)
    }
}

#[derive(Clone, Copy)]
pub struct Transaction<'a> {
    pub server: &'a Server,
    pub step: StepId,
    /// The znode of the filter's path.
    top: NodeId,
}

impl<'a> Transaction<'a> {
    pub fn header(&self) -> &'a Step {
        &self.server.steps[self.step]
    }

    /// Returns the changes within the filter's path, each with the length of the data that it wrote.
    pub fn changes(&self) -> impl Iterator<Item = (Change, NodeId, usize)> + use<'a> {
        let Self { server, step, top } = *self;
        (self.header().first_version..server.versions_end(step)).filter_map(move |id| {
            let version = &server.tree.versions[id];
            let Cause::Logged(change) = version.cause else { return None };
            let state = version.state.as_ref().filter(|_| change != Change::Acl);
            let bytes = state.and_then(|state| server.tree.data(state)).map_or(0, <[u8]>::len);
            let is_within = top == NodeId::ROOT || server.paths().lineage(version.node).any(|above| above == top);
            is_within.then_some((change, version.node, bytes))
        })
    }
}

/// Lists the transactions that pass a filter, in order of zxid. One that several servers logged is listed once.
pub fn transactions<'a>(servers: &[&'a Server], filter: Filter<'_>) -> Vec<Transaction<'a>> {
    let mut all: Vec<Transaction<'a>> = Vec::new();
    for &server in servers {
        let Some(top) = server.paths().find(filter.path.unwrap_or("/")) else { continue };
        let own = (0..server.steps.len()).map(|step| Transaction { server, step, top });
        let own = own.filter(|one| one.header().kind.is_some() && filter.admits(one.header()));
        all.extend(own.filter(|one| filter.path.is_none() || one.changes().next().is_some()));
        // A zxid can be used twice, so the time and the session count too.
        let key = |one: &Transaction<'_>| (one.header().zxid, one.header().time, one.header().session);
        all.sort_by_key(key);
        all.dedup_by_key(|one| key(one));
    }
    all
}

/// Returns the transactions that are missing between the logs of all servers together.
pub fn gaps(servers: &[&Server]) -> Vec<ZxidRange> {
    let mut zxids: Vec<_> = servers.iter().flat_map(|server| server.transactions()).map(|step| step.zxid).collect();
    zxids.sort();
    zxids.windows(2).filter_map(|pair| pair[0].gap_before(pair[1])).collect()
}

#[derive(Clone, Copy, PartialEq, Eq, Default, Debug, Serialize)]
pub struct Load {
    /// Each creation, deletion and change of data or ACL is one write, also within a multi.
    pub writes: u64,
    /// The length of the data that was written.
    pub bytes: u64,
}

impl std::ops::AddAssign for Load {
    fn add_assign(&mut self, other: Self) {
        *self = Self { writes: self.writes + other.writes, bytes: self.bytes + other.bytes };
    }
}

/// The busiest writers, with the most writes first.
#[derive(Serialize)]
pub struct Writers {
    pub total: Load,
    pub paths: Vec<(String, Load)>,
    /// The writes to each znode's children. They show queues and locks, where each child is written only twice.
    pub parents: Vec<(String, Load)>,
    pub sessions: Vec<(SessionId, Load)>,
}

type Loads<K> = HashMap<K, Load, FixedState>;

impl Writers {
    /// Counts the writes that were requested and committed, and keeps the first `count` of each list.
    pub fn new(transactions: &[Transaction<'_>], count: usize) -> Self {
        let (mut total, mut sessions) = (Load::default(), Loads::default());
        let mut servers: Vec<(&Server, Loads<NodeId>)> = Vec::new();
        for one @ Transaction { server, .. } in transactions {
            if one.header().kind != Some(Kind::Write) || server.is_never_committed(one.header().zxid) {
                continue;
            }
            let index = servers.iter().position(|(known, _)| std::ptr::eq(*known, *server)).unwrap_or_else(|| {
                servers.push((server, Loads::default()));
                servers.len() - 1
            });
            for (_, node, bytes) in one.changes() {
                let load = Load { writes: 1, bytes: bytes as u64 };
                total += load;
                *sessions.entry(one.header().session).or_default() += load;
                *servers[index].1.entry(node).or_default() += load;
            }
        }
        let (mut paths, mut parents) = (Loads::default(), Loads::default());
        for (server, nodes) in servers {
            for (node, load) in nodes {
                *paths.entry(server.paths().path(node)).or_default() += load;
                if let Some(parent) = server.paths().parent(node) {
                    *parents.entry(server.paths().path(parent)).or_default() += load;
                }
            }
        }
        let (paths, parents) = (busiest(paths, count), busiest(parents, count));
        Self { total, paths, parents, sessions: busiest(sessions, count) }
    }
}

fn busiest<K: Ord>(loads: Loads<K>, count: usize) -> Vec<(K, Load)> {
    let mut list: Vec<(K, Load)> = loads.into_iter().collect();
    let rank = |load: &Load| Reverse((load.writes, load.bytes));
    list.sort_unstable_by(|(one, its), (other, others)| (rank(its), one).cmp(&(rank(others), other)));
    list.truncate(count);
    list
}
