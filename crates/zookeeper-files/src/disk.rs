//! A server's files as ZooKeeper finds them: their names, and where each log has which records. That is enough to tell
//! how it would start, before and after a repair.

use crate::acl_cache::AclTrouble;
use crate::format::compression::Packing;
use crate::format::mend::{Cure, Diagnosis};
use crate::intake::LogHead;
use crate::names::{self, listed_zxid};
use crate::{Fault, LogFile, SnapshotFile, Zxid, ZxidRange};
use std::ops::Range;

#[derive(Clone, Default)]
pub(crate) struct Disk {
    /// In the order of `Server::logs`.
    pub logs: Vec<DiskLog>,
    /// In the order of `Server::snapshots`.
    pub snapshots: Vec<DiskSnapshot>,
    pub epochs: Epochs,
    pub log_folder: String,
    pub snapshot_folder: String,
}

/// The number in an epoch file: `None` without the file, and `Some(None)` without a number.
pub(crate) type EpochFile = Option<Option<u32>>;

#[derive(Clone, Copy, Default)]
pub(crate) struct Epochs {
    pub current: EpochFile,
    pub next: EpochFile,
    pub accepted: EpochFile,
}

impl Epochs {
    /// Only the members of an ensemble write these files.
    pub fn exist(self) -> bool {
        self.current.or(self.accepted).is_some()
    }
}

#[derive(Clone, Default)]
pub(crate) struct DiskLog {
    pub file: LogFile,
    pub path: String,
    /// The index among the intake's members.
    pub member: usize,
    pub head: LogHead,
    /// Whether the log belongs to another history than the files around it.
    pub is_stray: bool,
    /// In the order of the file.
    pub pieces: Vec<Piece>,
}

#[derive(Clone)]
pub(crate) enum Piece {
    Records(Run),
    Flaw(Flaw),
}

/// Whole records with consecutive zxids.
#[derive(Clone)]
pub(crate) struct Run {
    pub zxids: ZxidRange,
    pub bytes: Range<usize>,
    pub longest_entry: usize,
    /// Whether the server went on in another log without these records.
    pub is_abandoned: bool,
    pub origin: Origin,
}

/// Where the bytes of a run in a repaired log come from.
#[derive(Clone)]
pub(crate) enum Origin {
    Own,
    /// A damaged record that gets a right checksum, after this cure if there is one.
    Salvaged(Option<Box<Cure>>),
    /// Another member of the intake.
    Foreign(usize),
}

#[derive(Clone)]
pub(crate) struct Flaw {
    pub fault: Fault,
    /// Up to the next piece, or to the end of the content.
    pub bytes: Range<usize>,
    pub diagnosis: Diagnosis,
}

impl Piece {
    pub fn bytes(&self) -> &Range<usize> {
        let (Self::Records(Run { bytes, .. }) | Self::Flaw(Flaw { bytes, .. })) = self;
        bytes
    }

    pub fn run(&self) -> Option<&Run> {
        if let Self::Records(run) = self { Some(run) } else { None }
    }

    pub fn flaw(&self) -> Option<&Flaw> {
        if let Self::Flaw(flaw) = self { Some(flaw) } else { None }
    }
}

impl DiskLog {
    pub fn listed_zxid(&self) -> Option<Zxid> {
        listed_zxid(&self.path, names::LOG)
    }

    /// Returns the runs that belong to the server's history.
    pub fn runs(&self) -> impl DoubleEndedIterator<Item = &Run> {
        self.pieces.iter().filter_map(Piece::run).filter(|run| !run.is_abandoned && !self.is_stray)
    }

    /// Ranks the copies of a log. Between equal ones, that with ZooKeeper's own name wins.
    pub fn worth(&self) -> impl Ord + use<> {
        (self.file.transactions, self.file.damage.is_none(), self.file.name == log_name(self.head.first))
    }

    pub fn add_run(&mut self, next: Run) {
        match self.pieces.last_mut() {
            Some(Piece::Records(run))
                if run.zxids.1.0.checked_add(1) == Some(next.zxids.0.0) && run.is_abandoned == next.is_abandoned =>
            {
                (run.zxids.1, run.bytes.end) = (next.zxids.1, next.bytes.end);
                run.longest_entry = run.longest_entry.max(next.longest_entry);
            }
            _ => self.add(Piece::Records(next)),
        }
    }

    /// A flaw is empty until the next piece tells its end.
    pub fn add_flaw(&mut self, fault: Fault, offset: usize) {
        self.add(Piece::Flaw(Flaw { fault, bytes: offset..offset, diagnosis: Diagnosis::default() }));
    }

    fn add(&mut self, piece: Piece) {
        self.end_flaw(piece.bytes().start);
        self.pieces.push(piece);
    }

    pub fn end_flaw(&mut self, end: usize) {
        if let Some(Piece::Flaw(flaw)) = self.pieces.last_mut() {
            flaw.bytes.end = end.max(flaw.bytes.start);
        }
    }
}

#[derive(Clone)]
pub(crate) struct DiskSnapshot {
    pub file: SnapshotFile,
    pub path: String,
    pub member: usize,
    pub packing: Packing,
    /// Whether the file passes ZooKeeper's first look, at the start of a packed file or at the end of a plain one.
    pub is_tried: bool,
    pub longest_data: usize,
    pub acl_trouble: AclTrouble,
}

impl DiskSnapshot {
    pub fn listed_zxid(&self) -> Option<Zxid> {
        listed_zxid(&self.path, names::SNAPSHOT)
    }

    /// Whether ZooKeeper would find the file, unpack it, and take it for the right zxid.
    pub fn is_named_well(&self) -> bool {
        self.listed_zxid() == Some(self.file.zxid) && self.packing == Packing::by_name(&self.path)
    }

    pub fn proper_name(&self) -> String {
        format!("{}.{:x}{}", names::SNAPSHOT, self.file.zxid.0, self.packing.extension())
    }
}

pub(crate) fn log_name(first: Zxid) -> String {
    format!("{}.{:x}", names::LOG, first.0)
}
