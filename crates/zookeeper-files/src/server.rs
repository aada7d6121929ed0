//! One server's history, and the questions that it answers.

use crate::disk::Disk;
use crate::sessions::Sessions;
use crate::tree::{Cause, Tree, VersionId};
use crate::{Advice, LeftOut, Rescue, ServerRole, Unseen};
use crate::{Kind, LogFile, NodeId, Paths, Session, SessionId, SnapshotFile, Time, TreeAt, Zxid, ZxidRange};
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

/// An index into [`Server::steps`].
pub type StepId = usize;

/// A transaction, or a snapshot that tells more than the transactions before it.
#[derive(Clone, Copy, Debug)]
pub struct Step {
    pub zxid: Zxid,
    /// For a snapshot, the time of the last change that the files know of.
    pub time: Time,
    pub session: SessionId,
    /// `None` for a snapshot.
    pub kind: Option<Kind>,
    pub(crate) first_version: VersionId,
}

impl Step {
    pub fn ends_session(&self) -> bool {
        matches!(self.kind, Some(Kind::CloseSession | Kind::ExpireSession))
    }
}

/// Why the files do not tell the tree at a zxid.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unknown {
    /// No whole snapshot is old enough.
    NoSnapshot,
    /// The logs reach back to the server's first start, but only the lost first snapshot had `/zookeeper/config`.
    FirstSnapshot,
    /// The logs lack these transactions, and no snapshot makes up for them.
    Gap(ZxidRange),
    /// The next epoch's records do not fit the tree at this zxid. So the logs lack the end of an epoch, or hold
    /// transactions that were never committed.
    EpochEnd(Zxid),
    /// The server's files end at this earlier zxid.
    EndsAt(Zxid),
    /// The server's history has no such zxid.
    NoSuchZxid,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Change {
    Created,
    Changed,
    Acl,
    Deleted,
}

impl Change {
    /// Returns the change's name in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Self::Created => "created",
            Self::Changed => "changed",
            Self::Acl => "acl",
            Self::Deleted => "deleted",
        }
    }
}

/// Something that happened to a znode.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Event {
    pub change: Change,
    pub zxid: Zxid,
    pub time: Time,
    /// `None` if only a snapshot tells of the event. A deletion then happened at some time before `zxid`.
    pub session: Option<SessionId>,
    /// The transaction, or the snapshot that tells of it.
    pub step: StepId,
}

pub struct Server {
    pub name: String,
    /// In order of zxid.
    pub logs: Vec<LogFile>,
    /// In order of zxid.
    pub snapshots: Vec<SnapshotFile>,
    /// In the order in which they apply. That is the order of their zxids, unless the server used some twice.
    pub steps: Vec<Step>,
    /// The zxids that the logs skip.
    pub missing: Vec<ZxidRange>,
    /// The transactions in the logs that a later leader's history lacks, and that nothing shows were committed. They
    /// were never committed, or were lost with other servers' files.
    pub never_committed: Vec<ZxidRange>,
    /// The first transaction whose digest is not that of this server's tree.
    pub digest_differs_from: Option<Zxid>,
    /// The number of transactions whose digest equals that of the replayed tree.
    pub digests_confirmed: usize,
    /// The transactions that a later leader's history lacks, each range with the last one that was surely committed.
    pub(crate) lost: Vec<(ZxidRange, Zxid)>,
    /// Each zxid from which the digests confirm the tree, contradict it, or say nothing about it.
    pub(crate) verdicts: Vec<(Zxid, Option<bool>)>,
    pub(crate) used_twice: Vec<Zxid>,
    /// The steps whose zxid is not above that of the step before.
    pub(crate) setbacks: Vec<StepId>,
    /// Whether the logs go back to the server's first start, and no snapshot is as old.
    pub(crate) has_first_log: bool,
    pub(crate) disk: Disk,
    pub(crate) my_id: Option<u64>,
    pub(crate) role: ServerRole,
    /// Whether the operator has said which folders make up this server.
    pub(crate) is_stated: bool,
    pub(crate) advice: Option<Advice>,
    /// The servers of an ensemble share one.
    pub(crate) rescue: Option<Arc<Rescue>>,
    /// The members of its ensemble whose files were not given.
    pub(crate) unseen: Unseen,
    /// The newest transactions, if a quorum could form without them.
    pub(crate) at_risk: Option<ZxidRange>,
    /// The same, if the reason may be that this folder was copied last from running servers.
    pub(crate) ahead: Option<ZxidRange>,
    /// The first server keeps this list for all.
    pub(crate) left_out: Vec<LeftOut>,
    pub(crate) tree: Tree,
    pub(crate) sessions: Sessions,
    /// Each step from which the tree is unknown for another reason, or known again.
    pub(crate) doubts: Vec<(StepId, Option<Unknown>)>,
    /// The number of first steps to which [`Unknown::FirstSnapshot`] applies.
    pub(crate) planted_steps: StepId,
    /// The last zxid of an epoch and the first of a later one, where nothing can lie between them.
    pub(crate) epoch_changes: Vec<(Zxid, Zxid)>,
}

impl Server {
    pub(crate) fn new(name: String) -> Self {
        Self {
            name,
            logs: Vec::new(),
            snapshots: Vec::new(),
            steps: Vec::new(),
            missing: Vec::new(),
            never_committed: Vec::new(),
            digest_differs_from: None,
            digests_confirmed: 0,
            lost: Vec::new(),
            verdicts: Vec::new(),
            used_twice: Vec::new(),
            setbacks: Vec::new(),
            has_first_log: false,
            disk: Disk::default(),
            my_id: None,
            role: ServerRole::Server,
            is_stated: false,
            advice: None,
            rescue: None,
            unseen: Unseen::default(),
            at_risk: None,
            ahead: None,
            left_out: Vec::new(),
            tree: Tree::new(),
            sessions: Sessions::default(),
            doubts: vec![(0, Some(Unknown::NoSnapshot))],
            planted_steps: 0,
            epoch_changes: Vec::new(),
        }
    }

    /// Estimates the memory in use.
    pub(crate) fn bytes(&self) -> usize {
        self.tree.bytes()
            + self.steps.capacity() * size_of::<Step>()
            + self.sessions.all.len() * 2 * size_of::<Session>()
    }

    pub fn paths(&self) -> &Paths {
        &self.tree.paths
    }

    pub fn sessions(&self) -> &[Session] {
        &self.sessions.all
    }

    pub fn session(&self, id: SessionId) -> Option<&Session> {
        self.sessions.get(id)
    }

    /// Returns the steps that come from logs.
    pub fn transactions(&self) -> impl DoubleEndedIterator<Item = &Step> {
        self.steps.iter().filter(|step| step.kind.is_some())
    }

    /// Returns the number of readable records. It counts a transaction twice if two logs hold it.
    pub fn record_count(&self) -> usize {
        self.logs.iter().map(|log| log.transactions).sum()
    }

    pub fn last_zxid(&self) -> Option<Zxid> {
        self.steps.last().map(|step| step.zxid)
    }

    /// Returns the parts of the history in which the zxids rise. Nearly always there is one.
    pub(crate) fn stretches(&self) -> impl Iterator<Item = Range<StepId>> {
        let bounds = || self.setbacks.iter().copied();
        [0].into_iter().chain(bounds()).zip(bounds().chain([self.steps.len()])).map(|(start, end)| start..end)
    }

    /// Returns the last step at or before a zxid.
    pub fn step_at(&self, zxid: Zxid) -> Option<StepId> {
        let last_in = |steps: Range<StepId>| {
            Some(steps.start + self.steps[steps].partition_point(|step| step.zxid <= zxid).checked_sub(1)?)
        };
        self.stretches().filter_map(last_in).max_by_key(|step| (self.steps[*step].zxid == zxid, *step))
    }

    /// Returns the transactions with a zxid. There are several only if the server used it again.
    pub(crate) fn transactions_at(&self, zxid: Zxid) -> impl Iterator<Item = &Step> {
        let first_in = move |steps: Range<StepId>| {
            let steps = &self.steps[steps];
            steps.get(steps.partition_point(|step| step.zxid < zxid))
        };
        self.stretches().filter_map(first_in).filter(move |step| step.zxid == zxid && step.kind.is_some())
    }

    /// Unrelated clusters use the same zxids, so the session and the time count too.
    pub(crate) fn has_transaction(&self, other: &Step) -> bool {
        self.transactions_at(other.zxid).any(|step| (step.session, step.time) == (other.session, other.time))
    }

    /// Returns the last step at or before a time. A new leader's clock may be behind, so times need not be in order.
    pub fn step_at_time(&self, time: Time) -> Option<StepId> {
        self.steps.iter().rposition(|step| step.time <= time)
    }

    pub fn is_never_committed(&self, zxid: Zxid) -> bool {
        self.never_committed.iter().any(|range| range.contains(zxid))
    }

    /// Whether a later leader's history lacks a transaction, committed or not.
    pub fn is_discarded(&self, zxid: Zxid) -> bool {
        self.is_never_committed(zxid) || self.lost.iter().any(|(range, _)| range.contains(zxid))
    }

    /// Returns what [`Server::is_discarded`] holds for.
    pub fn discarded(&self) -> Vec<ZxidRange> {
        let mut all: Vec<_> =
            self.never_committed.iter().chain(self.lost.iter().map(|(range, _)| range)).copied().collect();
        all.sort_by_key(|range| range.0);
        all
    }

    /// Returns the facts about the rescue of the server's ensemble. It is `None` if the servers can start as they are.
    pub fn rescue(&self) -> Option<&Rescue> {
        self.rescue.as_deref()
    }

    /// Returns the members of the server's ensemble whose files were not given.
    pub fn unseen(&self) -> &Unseen {
        &self.unseen
    }

    /// Whether the folder holds no trace of any transaction, as after a new disk.
    pub fn is_blank(&self) -> bool {
        self.logs.is_empty() && self.snapshots.iter().all(|snapshot| snapshot.zxid == Zxid(0))
    }

    /// Returns whether the digests confirm the tree at a zxid, or `None` if none was compared with it.
    pub(crate) fn verdict_at(&self, zxid: Zxid) -> Option<bool> {
        self.verdicts.iter().rfind(|(from, _)| *from <= zxid)?.1
    }

    /// Returns this server's part of [`Server::rescue`].
    pub fn advice(&self) -> Option<&Advice> {
        self.advice.as_ref()
    }

    pub fn unknown_at(&self, step: StepId) -> Option<Unknown> {
        let (_, doubt) = self.doubts[..self.doubts.partition_point(|(from, _)| *from <= step)].last()?;
        doubt.or((step < self.planted_steps).then_some(Unknown::FirstSnapshot))
    }

    /// Returns the step after which the tree is that of `zxid`.
    ///
    /// # Errors
    /// The files do not tell the tree at that zxid.
    pub fn known_step(&self, zxid: Zxid) -> Result<StepId, Unknown> {
        let step = self.step_at(zxid).ok_or(Unknown::NoSnapshot)?;
        let before = self.steps[step].zxid;
        if before == zxid {
            return self.unknown_at(step).map_or(Ok(step), Err);
        }
        let next = self.steps.get(step + 1).ok_or(Unknown::EndsAt(before))?;
        let gap = before.gap_before(next.zxid).filter(|gap| gap.contains(zxid));
        Err(gap.map_or(Unknown::NoSuchZxid, Unknown::Gap))
    }

    /// Returns the tree after a step. Where [`Server::unknown_at`] has doubts, this is the tree that ZooKeeper would
    /// build from the same files.
    pub fn tree_at(&self, step: StepId) -> TreeAt<'_> {
        TreeAt::new(&self.tree, self.versions_end(step))
    }

    /// Returns the last step. If the logs end while a snapshot was being written, their last tree is exact and the
    /// snapshot's is not, so this returns their last step.
    pub fn last_step(&self) -> StepId {
        let last = self.steps.len().saturating_sub(1);
        let Some(gap) = self.lost_end().filter(|_| last > 0) else { return last };
        let reaches_gap = self.steps[last - 1].zxid.0.saturating_add(1) >= gap.0.0;
        if reaches_gap && self.unknown_at(last - 1).is_none() { last - 1 } else { last }
    }

    /// Returns the transactions that the newest snapshot shows traces of, but that the logs lack.
    pub(crate) fn lost_end(&self) -> Option<ZxidRange> {
        self.steps.last().filter(|step| step.kind.is_none())?;
        if let Some(Unknown::Gap(gap)) = self.unknown_at(self.steps.len() - 1) { Some(gap) } else { None }
    }

    pub fn last_tree(&self) -> TreeAt<'_> {
        self.tree_at(self.last_step())
    }

    pub(crate) fn step_of(&self, version: VersionId) -> StepId {
        self.steps.partition_point(|step| step.first_version <= version).saturating_sub(1)
    }

    pub(crate) fn versions_end(&self, step: StepId) -> VersionId {
        self.steps.get(step + 1).map_or(self.tree.versions.len(), |next| next.first_version)
    }

    /// Returns what a transaction did, in order.
    pub fn changes(&self, step: StepId) -> impl Iterator<Item = (Change, NodeId)> {
        let versions = (self.steps[step].first_version..self.versions_end(step)).map(|id| &self.tree.versions[id]);
        versions.filter_map(|version| match version.cause {
            Cause::Logged(change) => Some((change, version.node)),
            Cause::Child | Cause::Snapshot => None,
        })
    }

    /// Returns a znode's data after a step, if the znode exists and its data is not null.
    pub fn data_after(&self, node: NodeId, step: StepId) -> Option<&[u8]> {
        let (_, version) = self.tree.versions_of(node).find(|(id, _)| *id < self.versions_end(step))?;
        self.tree.data(version.state.as_ref()?)
    }

    /// Returns the transactions in which a client asked to delete a znode, newest first.
    pub fn latest_deletions(&self) -> impl Iterator<Item = StepId> {
        let is_request = |step: &Step| step.kind == Some(Kind::Write) && step.session != SessionId::SERVER;
        let deletes = |step: &StepId| self.changes(*step).any(|(change, _)| change == Change::Deleted);
        (0..self.steps.len()).rev().filter(move |step| is_request(&self.steps[*step])).filter(deletes)
    }

    /// Returns everything that the files tell of a znode, oldest first.
    pub fn history(&self, node: NodeId) -> Vec<Event> {
        let versions = self.tree.versions_of(node).filter(|(_, version)| version.cause != Cause::Child);
        let mut versions: Vec<_> = versions.map(|(id, version)| (self.step_of(id), version)).collect();
        // Only the last of a snapshot's versions is a state that the znode really had.
        versions.dedup_by(|(step, version), (later_step, _)| step == later_step && version.cause == Cause::Snapshot);
        let (mut events, mut told, mut existed) = (Vec::new(), BTreeSet::new(), false);
        for (step, version) in versions.into_iter().rev() {
            let Step { zxid, time, session, .. } = self.steps[step];
            let from_snapshot = |change, zxid, time| Event { change, zxid, time, session: None, step };
            match (version.cause, version.state) {
                (Cause::Logged(change), _) => {
                    told.insert((change, zxid));
                    events.push(Event { change, zxid, time, session: Some(session), step });
                }
                (_, Some(state)) => {
                    let stat = state.stat;
                    let created =
                        (stat.czxid != Zxid(0)).then(|| from_snapshot(Change::Created, stat.czxid, stat.ctime));
                    let changed =
                        (stat.mzxid != stat.czxid).then(|| from_snapshot(Change::Changed, stat.mzxid, stat.mtime));
                    let new =
                        created.into_iter().chain(changed).filter(|event| told.insert((event.change, event.zxid)));
                    events.extend(new);
                }
                (_, None) => events.extend(existed.then(|| from_snapshot(Change::Deleted, zxid, time))),
            }
            existed = version.state.is_some();
        }
        events.sort_by_key(|event| event.zxid);
        events
    }
}
