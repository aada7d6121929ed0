//! What a server has once it has started, with its files as they are or after a repair.

use super::group::Group;
use super::zxids::ZxidSet;
use crate::disk::{Disk, DiskSnapshot, Origin};
use crate::format::mend::Cure;
use crate::startup::Settings;
use crate::{Server, StepId, Unknown, Zxid, ZxidRange};

#[derive(Clone)]
pub(super) struct State {
    /// The server whose folder this is, and then the folders that its repair may have drawn on.
    pub lineage: Vec<usize>,
    /// The files, after the repair if the settings are lenient.
    pub disk: Disk,
    pub settings: Settings,
    pub zxid: Zxid,
    pub current_epoch: u32,
    pub accepted_epoch: u32,
    /// The transactions whose effects the tree has.
    pub kept: ZxidSet,
    /// Whether ZooKeeper reads files that it takes for others, so that the tree cannot be foreseen.
    pub is_misled: bool,
    /// Whether the tree is not that of `kept`.
    pub is_wrong: bool,
    /// Tells the tree from other trees. It is 0 until [`State::examine`] has run.
    pub fingerprint: u64,
}

impl State {
    /// Returns `None` if the server would not start.
    pub fn new(group: &Group<'_>, lineage: Vec<usize>, disk: Disk, settings: Settings) -> Option<Self> {
        let loaded = disk.load(settings).ok()?;
        let zxid = loaded.zxid();
        let (current_epoch, accepted_epoch) = disk.epochs.check(zxid).ok()?;
        let has_twins = loaded.logs.windows(2).any(|pair| pair[0].listed_zxid() == pair[1].listed_zxid());
        let is_misled = has_twins
            || loaded.logs.iter().any(|log| log.is_stray)
            || loaded.snapshot.is_some_and(|snapshot| !snapshot.is_named_well());
        let applied: ZxidSet = loaded.applied.iter().copied().collect();
        let base = loaded.snapshot.map_or(Zxid(0), |snapshot| snapshot.file.zxid);
        let in_snapshot = ZxidSet::before_and_at(base).without(&group.discarded_before(base));
        let kept = applied.with(&in_snapshot).shared(&group.all);
        let is_wrong = is_misled || !kept.shared(&group.discarded_before(zxid)).is_empty();
        let fingerprint = 0;
        Some(Self {
            lineage,
            disk,
            settings,
            zxid,
            current_epoch,
            accepted_epoch,
            kept,
            is_misled,
            is_wrong,
            fingerprint,
        })
    }

    pub fn as_is(group: &Group<'_>, owner: usize) -> Option<Self> {
        let server = &group.servers[owner];
        let mut state = Self::new(group, vec![owner], server.disk.clone(), Settings::Default)?;
        state.examine(group, server);
        Some(state)
    }

    pub fn owner(&self) -> usize {
        self.lineage[0]
    }

    pub fn snapshot(&self) -> Option<&DiskSnapshot> {
        self.disk.load(self.settings).ok()?.snapshot
    }

    /// Whether ZooKeeper would give a znode another ACL than the record that it replays.
    pub fn spoils_acls(&self) -> bool {
        self.snapshot().is_some_and(|snapshot| snapshot.acl_trouble.spoiled_by_start)
    }

    /// Returns the damaged records in the logs, each with its cure. Those without one are taken as they are.
    fn salvaged(&self) -> impl Iterator<Item = (Zxid, Option<&Cure>)> {
        self.disk.logs.iter().flat_map(|log| log.runs()).filter_map(|run| match &run.origin {
            Origin::Salvaged(cure) => Some((run.zxids.0, cure.as_deref())),
            _ => None,
        })
    }

    fn base(&self) -> Zxid {
        self.snapshot().map_or(Zxid(0), |snapshot| snapshot.file.zxid)
    }

    /// Returns the guesses that take effect.
    pub fn guessed_cures(&self) -> impl Iterator<Item = &Cure> {
        let base = self.base();
        self.salvaged().filter_map(|(_, cure)| cure).filter(move |cure| cure.is_guess && cure.zxid > base)
    }

    /// Returns the records that take effect with their damage.
    pub fn damaged_records(&self) -> impl Iterator<Item = Zxid> {
        let applied = ZxidRange(Zxid(self.base().0.saturating_add(1)), self.zxid);
        self.salvaged().filter(move |(zxid, cure)| cure.is_none() && applied.contains(*zxid)).map(|(zxid, _)| zxid)
    }

    /// Returns the other folder whose snapshot the state starts from, if it does.
    pub fn donor(&self, group: &Group<'_>) -> Option<usize> {
        let member = self.snapshot()?.member;
        let has_it = |folder: &usize| group.servers[*folder].disk.snapshots.iter().any(|it| it.member == member);
        self.lineage.iter().copied().find(has_it).filter(|folder| *folder != self.owner())
    }

    /// Returns the records whose ACLs prove nothing: those that stay damaged, and guesses that the snapshot supersedes.
    pub fn unreliable_records(&self) -> impl Iterator<Item = Zxid> {
        let base = self.base();
        let is_unreliable = move |cure: Option<&Cure>| cure.is_none_or(|cure| cure.is_guess && cure.zxid <= base);
        self.salvaged().filter(move |(_, cure)| is_unreliable(*cure)).map(|(zxid, _)| zxid)
    }

    /// Whether a folder uses some of the state's zxids for other transactions.
    pub fn is_foreign_to(&self, group: &Group<'_>, folder: usize) -> bool {
        self.zxid > Zxid(0) && self.lineage.iter().any(|own| !group.are_kin(*own, folder))
    }

    /// Returns the first transaction that the server skips on the way to its zxid.
    pub fn first_hole(&self, group: &Group<'_>) -> Option<Zxid> {
        let own = ZxidSet::union(group.lineage(self.owner()).into_iter().map(|folder| group.traced(folder)));
        own.up_to(self.zxid).without(&group.discarded).without(&self.kept).first()
    }

    /// Returns the step of a history at which it has the state's tree. A snapshot may hold changes beyond the logs.
    pub fn step_in(&self, history: &Server) -> Option<StepId> {
        history.step_at(self.snapshot().and_then(|snapshot| snapshot.file.holds_to).unwrap_or_default().max(self.zxid))
    }

    /// Checks the tree against the digests in the replayed `history`, and against the other folders' trees. After a
    /// hole the digests must differ, so only those before it count.
    pub fn examine(&mut self, group: &Group<'_>, history: &Server) {
        let Some(step) = self.step_in(history) else { return };
        let end = self.first_hole(group).map_or(self.zxid, |hole| Zxid(hole.0 - 1));
        let misfits = history.step_at(end).and_then(|step| history.unknown_at(step));
        let refutes = |folder: &usize| {
            let other = &group.servers[*folder];
            let trees = || Some((fingerprint(other, end)?, fingerprint(history, end)?));
            !self.is_foreign_to(group, *folder)
                && other.verdict_at(end) == Some(true)
                && trees().is_some_and(|(theirs, ours)| theirs != ours)
        };
        self.is_wrong |= match history.verdict_at(end) {
            Some(matches) => !matches,
            None => matches!(misfits, Some(Unknown::EpochEnd(_))) || group.folders.iter().any(refutes),
        };
        if group.folders.len() > 1 {
            self.fingerprint = history.tree.fingerprint(history.versions_end(step));
        }
    }

    /// Whether a leader in this state may send a follower at `zxid` its logs although they have a gap. ZooKeeper does
    /// not notice that.
    pub fn may_skip_after(&self, zxid: Zxid) -> bool {
        let logged: ZxidSet = self.disk.logs.iter().flat_map(|log| log.runs()).map(|run| run.zxids).collect();
        let needed = self.kept.within(ZxidRange(Zxid(zxid.0.saturating_add(1)), self.zxid));
        logged.first().is_some_and(|first| first <= zxid) && !needed.without(&logged).is_empty()
    }
}

/// Returns the fingerprint of the tree at a zxid, if the files tell that tree.
pub(super) fn fingerprint(server: &Server, zxid: Zxid) -> Option<u64> {
    server.known_step(zxid).ok().map(|step| server.tree.fingerprint(server.versions_end(step)))
}
