//! Rebuilds a server's history from one whole snapshot and the logs after it, which may come from several folders.

use super::group::Group;
use super::logs::LogRepair;
use super::state::State;
use super::zxids::{ZxidSet, epoch_end};
use crate::disk::{Disk, DiskSnapshot};
use crate::reading::Reader;
use crate::startup::Settings;
use crate::{ReadError, Server, Zxid};
use std::cmp::Reverse;

/// How many snapshots of other folders are tried, newest first.
const FOREIGN_SNAPSHOTS: usize = 6;

/// What a repair aims at.
struct Goal {
    owner: usize,
    /// The folders that it may take files and records from. The first is the owner.
    lineage: Vec<usize>,
    wanted: ZxidSet,
}

/// Returns the states that a folder can be repaired to, the simplest first. They continue the folder's own epoch, or
/// follow the others into a later one. Without `goes_on`, they end where the folder does.
pub(super) fn repairs(
    group: &Group<'_>,
    owner: usize,
    goes_on: bool,
    reader: &mut Reader<'_>,
) -> Result<Vec<State>, ReadError> {
    let (server, lineage) = (&group.servers[owner], group.lineage(owner));
    let traced = ZxidSet::union(lineage.iter().map(|folder| group.traced(*folder)));
    let end = if goes_on { epoch_end(group.traced(owner).last()) } else { group.traced(owner).last() };
    let own_branch = traced.up_to(end).without(&group.discarded_before(end));
    let latest = traced.without(&group.discarded);
    // Later transactions of the others do not fit on top of discarded ones.
    let can_follow = goes_on && latest != own_branch && !group.ends_discarded(owner);
    let mut states = Vec::new();
    for wanted in [Some(own_branch), can_follow.then_some(latest)].into_iter().flatten() {
        let goal = Goal { owner, lineage: lineage.clone(), wanted };
        for snapshot in snapshots(group, &goal).into_iter().map(Some).chain(server.has_first_log.then_some(None)) {
            states.extend(repair(group, &goal, snapshot, reader)?);
        }
    }
    Ok(states)
}

/// A whole snapshot, and whether the digests contradict it.
type Base<'a> = (&'a DiskSnapshot, bool);

/// Returns the owner's newest snapshot, its newest sound one, and the sound ones of other folders after that.
fn snapshots<'a>(group: &Group<'a>, goal: &Goal) -> Vec<Base<'a>> {
    let whole = |server: &'a Server| {
        let is_wrong = |snapshot: &DiskSnapshot| Some(server.verdict_at(snapshot.file.holds_to?) == Some(false));
        server.disk.snapshots.iter().filter_map(move |snapshot| Some((snapshot, is_wrong(snapshot)?)))
    };
    let own = || whole(&group.servers[goal.owner]);
    let age = |(snapshot, _): &Base<'_>| (snapshot.file.zxid, snapshot.is_named_well());
    let (newest, sound) = (own().max_by_key(age), own().filter(|(_, is_wrong)| !is_wrong).max_by_key(age));
    let fits = |(snapshot, is_wrong): &Base<'_>| {
        let zxid = snapshot.file.zxid;
        let is_wanted = goal.wanted.contains(zxid) || (zxid.counter() == 0 && zxid <= goal.wanted.last());
        !is_wrong && is_wanted && sound.is_none_or(|(own, _)| zxid > own.file.zxid)
    };
    let foreign = goal.lineage[1..].iter().flat_map(|donor| whole(&group.servers[*donor]));
    let mut foreign: Vec<Base<'_>> = foreign.filter(fits).collect();
    foreign.sort_by_key(|(snapshot, _)| Reverse(snapshot.file.zxid));
    foreign.truncate(FOREIGN_SNAPSHOTS);
    sound.into_iter().chain(foreign).chain(newest.filter(|(_, is_wrong)| *is_wrong)).collect()
}

/// Without a snapshot, the server starts from an empty tree.
fn repair(
    group: &Group<'_>,
    goal: &Goal,
    start: Option<Base<'_>>,
    reader: &mut Reader<'_>,
) -> Result<Option<State>, ReadError> {
    let snapshot = start.map(|(snapshot, _)| DiskSnapshot { path: snapshot.proper_name(), ..snapshot.clone() });
    let base = snapshot.as_ref().map_or(Zxid(0), |snapshot| snapshot.file.zxid);
    let foreign = goal.lineage[1..].iter().flat_map(|donor| &group.servers[*donor].disk.logs);
    let (logs, altered) = LogRepair::new(&group.servers[goal.owner].disk, foreign, base, &goal.wanted, reader).run()?;
    let disk = Disk { logs, snapshots: Vec::from_iter(snapshot), ..Disk::default() };
    let state = State::new(group, goal.lineage.clone(), disk, Settings::Lenient).filter(|state| !state.is_misled);
    let is_wrong = start.is_some_and(|(_, is_wrong)| is_wrong);
    Ok(state.map(|state| State { kept: state.kept.without(&altered), is_wrong: is_wrong || state.is_wrong, ..state }))
}
