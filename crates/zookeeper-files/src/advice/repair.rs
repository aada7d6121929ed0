//! Plans to repair a server's own folder: one whole snapshot, the logs after it, and epochs that fit.

use super::Plan;
use super::logs::LogRepair;
use super::loss::ZxidSet;
use super::script::Script;
use crate::disk::{Disk, DiskLog, DiskSnapshot, Epochs};
use crate::format::log::MAX_DEFAULT_ENTRY_BYTES;
use crate::names::{self, ACCEPTED_EPOCH, CURRENT_EPOCH};
use crate::reading::Reader;
use crate::startup::Settings;
use crate::{ReadError, Server, Zxid};

/// How many snapshots of other folders are tried, newest first.
const FOREIGN_SNAPSHOTS: usize = 6;

/// Returns a plan for each way to start, the simplest first. The plans may take files and records from `donors`.
pub(super) fn plans(
    server: &Server,
    donors: &[&Server],
    wanted: &ZxidSet,
    reader: &mut Reader<'_>,
) -> Result<Vec<Plan>, ReadError> {
    let own = whole_snapshots(server).max_by_key(|snapshot| (snapshot.file.zxid, snapshot.is_named_well()));
    let base = own.map(|snapshot| snapshot.file.zxid);
    // Later transactions of the others do not fit on top of discarded ones.
    let donors = if server.discarded().iter().any(|range| Some(range.1) > base) { &[] } else { donors };
    let sound = donors.iter().filter(|donor| donor.digest_differs_from.is_none() && donor.discarded().is_empty());
    let mut foreign: Vec<&DiskSnapshot> = sound.flat_map(|donor| whole_snapshots(donor)).collect();
    foreign.retain(|snapshot| Some(snapshot.file.zxid) > base);
    foreign.sort_by_key(|snapshot| std::cmp::Reverse(snapshot.file.zxid));
    let starts = own.into_iter().chain(foreign.into_iter().take(FOREIGN_SNAPSHOTS)).map(Some);
    let starts = starts.chain(server.has_first_log.then_some(None));
    starts.filter_map(|snapshot| plan(server, snapshot, donors, wanted, reader).transpose()).collect()
}

fn whole_snapshots(server: &Server) -> impl Iterator<Item = &DiskSnapshot> {
    server.disk.snapshots.iter().filter(|snapshot| snapshot.file.fault.is_none())
}

/// Without a snapshot, the server starts from an empty tree.
fn plan(
    server: &Server,
    snapshot: Option<&DiskSnapshot>,
    donors: &[&Server],
    wanted: &ZxidSet,
    reader: &mut Reader<'_>,
) -> Result<Option<Plan>, ReadError> {
    let (mut script, old) = (Script::new(server), &server.disk);
    let base = snapshot.map_or(Zxid(0), |snapshot| snapshot.file.zxid);
    let snapshots = Vec::from_iter(put_in_place(old, snapshot, &mut script));
    let foreign = donors.iter().flat_map(|donor| &donor.disk.logs);
    let repair = LogRepair::new(old, foreign, base, wanted, &mut script, reader);
    let (logs, altered) = repair.run()?;
    let entries = logs.iter().flat_map(DiskLog::runs).map(|run| run.longest_entry);
    let longest = entries.chain(snapshot.map(|snapshot| snapshot.longest_data)).max().unwrap_or(0);
    // Clients can read a znode only if it fits into the buffer once.
    let max_buffer = (longest > MAX_DEFAULT_ENTRY_BYTES).then(|| (longest + 1024).next_multiple_of(1 << 20));
    let settings = Settings { max_buffer, trusts_empty: snapshot.is_none() };
    let mut disk = Disk { logs, snapshots, ..old.clone() };
    let Ok(zxid) = disk.load(settings).map(|loaded| loaded.zxid()) else { return Ok(None) };
    disk.epochs = fit_epochs(&disk, zxid, &mut script);
    script.set(settings);
    Ok(Plan::new(script, disk, settings, &altered))
}

/// Makes a snapshot the newest one that ZooKeeper finds.
fn put_in_place(disk: &Disk, chosen: Option<&DiskSnapshot>, script: &mut Script) -> Option<DiskSnapshot> {
    let is_chosen = |snapshot: &DiskSnapshot| chosen.is_some_and(|chosen| chosen.member == snapshot.member);
    let base = chosen.map_or(Zxid(0), |snapshot| snapshot.file.zxid);
    for rival in disk.snapshots.iter().filter(|snapshot| snapshot.listed_zxid() >= Some(base) && !is_chosen(snapshot)) {
        script.move_aside(&rival.path);
    }
    let chosen = chosen?;
    let path = names::join(&disk.snapshot_folder, &chosen.proper_name());
    match disk.snapshots.iter().any(is_chosen) {
        true if chosen.is_named_well() => return Some(chosen.clone()),
        true => script.rename(&chosen.path, &path),
        false => script.copy(&chosen.path, chosen.member, &path),
    }
    Some(DiskSnapshot { path, ..chosen.clone() })
}

/// Raises the epochs as far as ZooKeeper demands.
fn fit_epochs(disk: &Disk, zxid: Zxid, script: &mut Script) -> Epochs {
    let mut epochs = disk.epochs;
    if epochs.check(zxid).is_ok() {
        return epochs;
    }
    let mut needed = zxid.epoch();
    for (name, file) in [(CURRENT_EPOCH, &mut epochs.current), (ACCEPTED_EPOCH, &mut epochs.accepted)] {
        needed = needed.max(file.flatten().unwrap_or(0));
        if file.replace(Some(needed)) != Some(Some(needed)) {
            script.write_epoch(&disk.snapshot_folder, name, needed);
        }
    }
    epochs
}
