//! Rebuilds the logs after a snapshot, as lists of the pieces to take from the files.
//!
//! A damaged record comes from another file if one has it whole. Otherwise it is mended if its checksum tells how, or
//! it is accepted as it is, as `zkTxnLogToolkit -r` would, or it is left out. No whole record is ever given up.

use super::zxids::ZxidSet;
use crate::disk::{Disk, DiskLog, Flaw, Origin, Piece, Run, log_name};
use crate::format::log::Entries;
use crate::format::record::Record;
use crate::intake::LogHead;
use crate::reading::Reader;
use crate::{Fault, ReadError, Zxid, ZxidRange};
use std::ops::Range;

/// A repair takes at most this many pieces from other files, because each needs a pass over its file.
const MAX_BORROWED: usize = 20;

pub(super) struct LogRepair<'a, 'b, 'c> {
    /// The best copy of each log that the server needs, in order.
    needed: Vec<&'a DiskLog>,
    /// The other logs, of this server and of others.
    spare: Vec<&'a DiskLog>,
    /// The wanted transactions after the snapshot that no repaired log has yet.
    lacking: ZxidSet,
    base: Zxid,
    borrowed: usize,
    /// The damaged records that are accepted as they are.
    accepted: Vec<Zxid>,
    reader: &'b mut Reader<'c>,
}

fn is_usable(flaw: &Flaw) -> bool {
    flaw.diagnosis.cure.is_some() || flaw.diagnosis.parsed.is_some()
}

fn has_content(log: &DiskLog) -> bool {
    !log.is_stray && log.pieces.iter().any(|piece| piece.flaw().is_none_or(is_usable))
}

impl<'a, 'b, 'c> LogRepair<'a, 'b, 'c> {
    pub fn new(
        disk: &'a Disk,
        foreign: impl Iterator<Item = &'a DiskLog>,
        base: Zxid,
        wanted: &ZxidSet,
        reader: &'b mut Reader<'c>,
    ) -> Self {
        let mut needed: Vec<&DiskLog> = disk.logs.iter().filter(|log| has_content(log)).collect();
        needed.sort_by(|one, other| one.head.first.cmp(&other.head.first).then(other.worth().cmp(&one.worth())));
        needed.dedup_by_key(|log| log.head.first);
        needed.drain(..needed.partition_point(|log| log.head.first <= base).saturating_sub(1));
        let is_spare = |log: &&DiskLog| needed.iter().all(|other| other.member != log.member);
        let spare = disk.logs.iter().filter(is_spare).chain(foreign).collect();
        let whole: ZxidSet = needed.iter().flat_map(|log| log.runs()).map(|run| run.zxids).collect();
        let lacking = wanted.without(&ZxidSet::before_and_at(base)).without(&whole);
        Self { needed, spare, lacking, base, borrowed: 0, accepted: Vec::new(), reader }
    }

    /// Returns the repaired logs, and the transactions that they hold with wrong content.
    pub fn run(mut self) -> Result<(Vec<DiskLog>, ZxidSet), ReadError> {
        let mut logs = Vec::new();
        for index in 0..self.needed.len() {
            let (log, next) = (self.needed[index], self.needed.get(index + 1).map(|next| next.head.first));
            let runs = self.runs_of(log, next)?;
            logs.extend((!runs.is_empty()).then(|| repaired(log.member, log.head.first, runs)));
        }
        for hole in self.lacking.clone().ranges() {
            logs.extend(self.borrow(*hole)?.into_iter().map(|run| repaired(usize::MAX, run.zxids.0, vec![run])));
        }
        let altered = self.accepted.iter().filter(|zxid| **zxid > self.base);
        Ok((logs, altered.map(|zxid| ZxidRange(*zxid, *zxid)).collect()))
    }

    /// Decides what becomes of each piece. `next_log` is the zxid at which the next log begins.
    fn runs_of(&mut self, log: &DiskLog, next_log: Option<Zxid>) -> Result<Vec<Run>, ReadError> {
        let mut runs: Vec<Run> = Vec::new();
        for (index, piece) in log.pieces.iter().enumerate() {
            let next = || log.pieces[index..].iter().find_map(Piece::run).filter(|run| !run.is_abandoned);
            let last = runs.last().map(|run| run.zxids.1);
            let run = match piece {
                Piece::Records(run) if run.is_abandoned => break,
                Piece::Records(run) => run.clone(),
                Piece::Flaw(flaw) if flaw.fault == Fault::WrongHeader || !is_usable(flaw) => continue,
                Piece::Flaw(flaw) => {
                    let first = last.map_or(log.head.first, |last| Zxid(last.0.saturating_add(1)));
                    let next = next().map(|run| run.zxids.0).or(next_log);
                    let Some(run) = self.salvage(flaw, first, next) else { continue };
                    run
                }
            };
            for hole in self.lacking.within(ZxidRange(last.unwrap_or(log.head.first), run.zxids.0)).ranges() {
                runs.extend(self.borrow(*hole)?);
            }
            runs.push(run);
        }
        Ok(runs)
    }

    /// Keeps a damaged record if only its framing is wrong, or if no other file has it and it can be mended or parsed.
    /// Its zxid must be the `first` that can follow, or come directly before the `next` whole record.
    fn salvage(&mut self, flaw: &Flaw, first: Zxid, next: Option<Zxid>) -> Option<Run> {
        let is_free = |zxid: Zxid| zxid >= first && next.is_none_or(|next| zxid < next);
        let fits = |zxid: &Zxid| is_free(*zxid) && (*zxid == first || next == zxid.0.checked_add(1).map(Zxid));
        let has_copy = |zxid: Zxid| self.spare.iter().flat_map(|log| log.runs()).any(|run| run.zxids.contains(zxid));
        let can_borrow = |zxid: Zxid| self.borrowed < MAX_BORROWED && self.lacking.contains(zxid) && has_copy(zxid);
        let (zxid, cure) = match flaw.diagnosis.cure.as_ref().filter(|cure| is_free(cure.zxid)) {
            Some(cure) if cure.is_guess && can_borrow(cure.zxid) => return None,
            Some(cure) => (cure.zxid, Some(Box::new(cure.clone()))),
            None => {
                let zxid =
                    flaw.diagnosis.parsed.filter(|zxid| fits(zxid) && (*zxid <= self.base || !has_copy(*zxid)))?;
                self.accepted.push(zxid);
                (zxid, None)
            }
        };
        let (zxids, bytes) = (ZxidRange(zxid, zxid), flaw.bytes.start..flaw.diagnosis.end);
        self.lacking = self.lacking.without(&ZxidSet::from_iter([zxids]));
        Some(Run { zxids, longest_entry: bytes.len(), bytes, is_abandoned: false, origin: Origin::Salvaged(cure) })
    }

    /// Returns as much of a hole as the other files have.
    fn borrow(&mut self, mut hole: ZxidRange) -> Result<Vec<Run>, ReadError> {
        let mut borrowed = Vec::new();
        while hole.0 <= hole.1 && self.borrowed < MAX_BORROWED {
            let runs = self.spare.iter().flat_map(|log| log.runs().map(move |run| (*log, run)));
            let shared = |run: &Run| ZxidRange(run.zxids.0.max(hole.0), run.zxids.1.min(hole.1));
            let offers = runs.map(|(log, run)| (log, run, shared(run))).filter(|(_, _, zxids)| zxids.0 <= zxids.1);
            let Some((log, run, zxids)) = offers.min_by_key(|(_, _, zxids)| (zxids.0, std::cmp::Reverse(zxids.1)))
            else {
                break;
            };
            let bytes = if zxids == run.zxids { run.bytes.clone() } else { self.locate(log, run, zxids)? };
            borrowed.push(Run { zxids, bytes, origin: Origin::Foreign(log.member), ..run.clone() });
            self.lacking = self.lacking.without(&ZxidSet::from_iter([zxids]));
            self.borrowed += 1;
            let Some(next) = zxids.1.0.checked_add(1) else { break };
            hole.0 = Zxid(next);
        }
        Ok(borrowed)
    }

    /// Returns where some of a run's records are.
    fn locate(&mut self, log: &DiskLog, run: &Run, zxids: ZxidRange) -> Result<Range<usize>, ReadError> {
        let content = self.reader.log_content(log.member)?;
        let (mut entries, _) = Entries::new(content.get(run.bytes.clone()).unwrap_or_default(), run.bytes.start);
        let wanted = std::iter::from_fn(|| entries.next_sound()).filter(|entry| {
            Record::parse(entry.bytes, &mut Vec::new()).is_some_and(|record| zxids.contains(record.zxid))
        });
        let bytes = wanted.map(|entry| entry.offset..entry.end()).reduce(|first, last| first.start..last.end);
        bytes.ok_or_else(|| ReadError::Unreadable { path: log.path.clone(), message: "it has changed".to_owned() })
    }
}

/// `member` is the log that the runs of [`Origin::Own`] come from, if there are any.
fn repaired(member: usize, first: Zxid, runs: Vec<Run>) -> DiskLog {
    let (path, head) = (log_name(first), LogHead { first, ..LogHead::default() });
    DiskLog { path, member, head, pieces: runs.into_iter().map(Piece::Records).collect(), ..DiskLog::default() }
}
