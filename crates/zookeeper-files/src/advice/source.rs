//! Finds the state that loses least, and the histories that compete with it.

use super::group::Group;
use super::guess::guesses;
use super::loss::{Lack, lack, lacking, logged};
use super::rehearsal::rehearse;
use super::repair::repairs;
use super::state::State;
use super::zxids::ZxidSet;
use super::{Doubt, Loss, Outcome};
use crate::format::log::MAX_DEFAULT_ENTRY_BYTES;
use crate::reading::Reader;
use crate::startup::Settings;
use crate::{Change, NodeId, ReadError, RepairedFolder, Server, StepId, Zxid, ZxidRange};
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::sync::Arc;

/// How many states are replayed for one history, the most promising first.
const MAX_REHEARSALS: usize = 8;
/// An estimate of what a znode's path and stat take in a snapshot.
const BYTES_PER_ZNODE: u64 = 200;

/// A state that all servers could be brought to.
pub(super) struct Source {
    pub state: State,
    pub outcome: Outcome,
    /// For each of the group's folders.
    pub lacks: Vec<Lack>,
    pub repaired: Option<Arc<RepairedFolder>>,
}

impl Source {
    fn new(group: &Group<'_>, mut state: State, reader: &mut Reader<'_>) -> Result<Self, ReadError> {
        let own = &group.servers[state.owner()];
        let is_plain = state.settings == Settings::Default && own.known_step(state.zxid).is_ok();
        let mut replayed = if is_plain { None } else { rehearse(&state, reader)? };
        if let Some(replayed) = &mut replayed {
            settle_acls(group, &state, replayed);
        }
        let history = replayed.as_ref().unwrap_or(own);
        state.examine(group, history);
        state.kept = state.kept.with(&held_early(group, &state, history));
        let lacks: Vec<Lack> = group.folders.iter().map(|folder| lack(group, &state, history, *folder)).collect();
        let step = state.step_in(history).unwrap_or(0);
        let doubt = match state.is_wrong {
            _ if !is_plain && replayed.is_none() => Some(Doubt::NotReplayed),
            is_wrong => is_wrong.then_some(Doubt::WrongDigests),
        };
        let (tree, loss) = (history.tree_at(step), Loss::new(group, &lacks, &state, history));
        let (size, memory) = (tree.weight(NodeId::ROOT), reader.memory_left() as u64);
        let fits = doubt != Some(Doubt::NotReplayed) && size.bytes + size.nodes * BYTES_PER_ZNODE <= memory;
        let repaired = fits.then(|| RepairedFolder::new(history, step, &tree, group.next_epoch())).flatten();
        let longest = tree.nodes().filter_map(|node| Some(tree.get(node)?.data?.len())).max().unwrap_or(0);
        // Clients can read a znode only if it fits into the buffer once.
        let max_buffer = (longest > MAX_DEFAULT_ENTRY_BYTES).then(|| (longest + 1024).next_multiple_of(1 << 20));
        let guesses = guesses(&state, history, step, &tree);
        let outcome = Outcome {
            source: own.name.clone(),
            zxid: state.zxid,
            znodes: size.nodes,
            loss,
            doubt,
            guesses,
            max_buffer,
            snapshot_of: state.donor(group).map(|donor| group.servers[donor].name.clone()),
        };
        Ok(Self { state, outcome, lacks, repaired: repaired.map(Arc::new) })
    }

    fn lack_of(&self, folder: usize) -> &Lack {
        self.lacks.iter().find(|lack| lack.folder == folder).expect("a source is compared with every folder")
    }
}

/// A replay begins at one snapshot, so the older logs and the other folders may know its ACLs better.
fn settle_acls(group: &Group<'_>, state: &State, replayed: &mut Server) {
    let witnesses = Vec::from_iter(group.lineage(state.owner()).into_iter().map(|folder| &group.servers[folder].tree));
    let damaged = state.unreliable_records().filter_map(|zxid| replayed.step_at(zxid));
    let versions = damaged.flat_map(|step| replayed.steps[step].first_version..replayed.versions_end(step));
    replayed.tree.distrust_acls(&Vec::from_iter(versions), &witnesses);
    if replayed.tree.has_doubtful_acls() || witnesses.iter().any(|tree| tree.has_doubtful_acls()) {
        let corrections = replayed.tree.acl_corrections(&witnesses);
        replayed.tree.correct_acls(corrections);
    }
}

/// Returns the transactions that the logs lack, but whose changes reached the snapshot while it was being written.
fn held_early(group: &Group<'_>, state: &State, history: &Server) -> ZxidSet {
    let end = state.snapshot().and_then(|snapshot| snapshot.file.holds_to).unwrap_or_default();
    let unapplied = group.all.up_to(end).without(&state.kept);
    let Some(tree) = state.step_in(history).filter(|_| !unapplied.is_empty()).map(|step| history.tree_at(step)) else {
        return ZxidSet::default();
    };
    let is_held = |server: &Server, step: StepId| {
        let shows = |(change, node)| {
            let znode = tree.paths().find(&server.paths().path(node)).and_then(|node| tree.get(node));
            matches!(change, Change::Created | Change::Changed)
                && znode.is_some_and(|znode| {
                    znode.stat.mtime == server.steps[step].time && znode.stat.mzxid == server.steps[step].zxid
                })
        };
        server.changes(step).next().is_some() && server.changes(step).all(shows)
    };
    let steps = group.folders.iter().map(|folder| &group.servers[*folder]).flat_map(|server| {
        logged(server, &unapplied).filter(|step| is_held(server, *step)).map(|step| server.steps[step].zxid)
    });
    steps.map(|zxid| ZxidRange(zxid, zxid)).collect()
}

/// Returns the states that some folders have, as they are or after a repair.
fn states(
    group: &Group<'_>,
    owners: &[usize],
    (as_is, goes_on): (&[State], bool),
    reader: &mut Reader<'_>,
) -> Result<Vec<State>, ReadError> {
    let has_files = |state: &&State| !state.is_misled && !state.disk.snapshots.is_empty();
    let mut states =
        Vec::from_iter(as_is.iter().filter(has_files).filter(|one| owners.contains(&one.owner())).cloned());
    for owner in owners.iter().filter(|owner| !group.servers[**owner].is_blank()) {
        states.extend(repairs(group, *owner, goes_on, reader)?);
    }
    // An empty tree rescues nothing.
    states.retain(|state| state.zxid > Zxid(0) || group.all.is_empty());
    Ok(states)
}

/// Returns the best source among the `owners`, and after it one for each history that may be the right one instead.
pub(super) fn sources(
    group: &Group<'_>,
    owners: &[usize],
    as_is: &[State],
    reader: &mut Reader<'_>,
) -> Result<Vec<Source>, ReadError> {
    let states = states(group, owners, (as_is, true), reader)?;
    let Some(best) = best_for(group, &group.folders, states.iter().collect(), reader)? else { return Ok(Vec::new()) };
    let mut sources = vec![best];
    for owner in owners.iter().copied() {
        if !sources.iter().all(|source| source.state.owner() != owner && is_contested(group, source.lack_of(owner))) {
            continue;
        }
        let epoch = group.traced(owner).last().epoch();
        let own = states.iter().filter(|state| state.owner() == owner && state.zxid.epoch() <= epoch).collect();
        let rival = best_for(group, &[owner], own, reader)?;
        sources.extend(rival.filter(|rival| sources.iter().all(|source| competes(group, rival, source))));
    }
    Ok(sources)
}

/// Returns the source that has one folder's history, and nothing later.
pub(super) fn own_source(
    group: &Group<'_>,
    owner: usize,
    as_is: &[State],
    reader: &mut Reader<'_>,
) -> Result<Option<Source>, ReadError> {
    let states = states(group, &[owner], (as_is, false), reader)?;
    let Some(best) = best_for(group, &[owner], states.iter().collect(), reader)? else { return Ok(None) };
    if best.lack_of(owner).znodes.is_empty() {
        return Ok(Some(best));
    }
    // The operator has asked for this folder's znodes, even if the digests contradict the only tree that has them.
    let contradicted = best_for(group, &[owner], states.iter().filter(|state| state.is_wrong).collect(), reader)?;
    let has_all = |source: &Source| {
        let lack = source.lack_of(owner);
        lack.znodes.is_empty() && lack.zxids.count() <= best.lack_of(owner).zxids.count()
    };
    Ok(Some(contradicted.filter(has_all).unwrap_or(best)))
}

/// Returns the sound state that lacks least of some folders. The history of the latest leader comes first.
fn best_for(
    group: &Group<'_>,
    folders: &[usize],
    mut states: Vec<&State>,
    reader: &mut Reader<'_>,
) -> Result<Option<Source>, ReadError> {
    let count = |lost: ZxidSet| (lost.without(&group.discarded).count(), lost.count());
    let expected =
        |state: &State| count(ZxidSet::union(&Vec::from_iter(folders.iter().map(|one| lacking(group, state, *one)))));
    states.sort_by_cached_key(|state| {
        let end = group.traced(state.owner()).last();
        let is_worse = (!group.votes(state.owner()), Reverse(end), state.settings, state.disk.snapshots.is_empty());
        (state.is_wrong, expected(state), state.guessed_cures().count(), is_worse, Reverse(state.zxid))
    });
    let mut best: Option<(_, Source)> = None;
    for state in states.into_iter().take(MAX_REHEARSALS) {
        let source = Source::new(group, state.clone(), reader)?;
        let lacks = || source.lacks.iter().filter(|lack| folders.contains(&lack.folder));
        let znodes: usize = lacks().map(|lack| lack.znodes.len()).sum();
        let rank = (source.outcome.doubt.is_some(), count(ZxidSet::union(lacks().map(|lack| &lack.zxids))), znodes);
        if rank == (false, expected(state), 0) && best.as_ref().is_none_or(|(best, _)| rank < *best) {
            return Ok(Some(source));
        }
        best = best.into_iter().chain([(rank, source)]).min_by_key(|(rank, _)| *rank);
    }
    Ok(best.map(|(_, source)| source))
}

/// Whether a source lacks the end of a folder's history, and clients may have relied on that.
fn is_contested(group: &Group<'_>, Lack { folder, zxids, znodes }: &Lack) -> bool {
    match zxids.contains(group.traced(*folder).last()) {
        true => !is_unanswered(group, *folder, zxids),
        false => !znodes.is_empty(),
    }
}

/// Whether transactions look like the last proposals of a deposed leader: no snapshot and no second server has them,
/// and no client went on to another request.
pub(super) fn is_unanswered(group: &Group<'_>, folder: usize, zxids: &ZxidSet) -> bool {
    let (server, mut sessions) = (&group.servers[folder], BTreeSet::new());
    let tail = zxids.without(&group.discarded_before(zxids.last()));
    let peers = if group.is_live(folder) { &group.live } else { &group.folders };
    let is_shown_by = |other: &usize| *other != folder && !group.traced(*other).shared(&tail).is_empty();
    tail.without(&group.discarded).is_empty()
        && !peers.iter().any(is_shown_by)
        && !server.snapshots.iter().any(|snapshot| tail.contains(snapshot.holds_to.unwrap_or(snapshot.zxid)))
        && logged(server, &tail).all(|step| sessions.insert(server.steps[step].session))
}

/// Whether a rival saves more of its server's history than a source does. A wrong tree must also lose less in all.
fn competes(group: &Group<'_>, rival: &Source, source: &Source) -> bool {
    let (one, other) = (&rival.state, &source.state);
    let lack = |source: &Source| (source.lack_of(one.owner()).zxids.count(), source.lack_of(one.owner()).znodes.len());
    let is_same = (&one.kept, one.fingerprint, one.is_wrong) == (&other.kept, other.fingerprint, other.is_wrong);
    (!is_same || one.is_foreign_to(group, other.owner()))
        && lack(rival) < lack(source)
        && (rival.outcome.doubt.is_none() || rival.outcome.loss.size() < source.outcome.loss.size())
}
