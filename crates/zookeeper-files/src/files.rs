//! What the reader found out about each file.

use crate::Zxid;

/// What is wrong at one place of a file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fault {
    Empty,
    /// The file does not start as a log or a snapshot does.
    WrongHeader,
    /// A snapshot lacks its end, or a log lacks part of its header.
    CutOff,
    /// The log ends inside its last record, as after `kill -9`.
    Torn,
    WrongChecksum,
    /// A record's length does not lead to its end mark, and whole records follow.
    BrokenRecord,
    /// A record claims a negative length, or one that ZooKeeper rejects and that leads to no end mark.
    UnreasonableLength(i32),
    /// The checksum is right, but a length within the record reaches beyond its end.
    ShortRecord,
    /// The checksum is right, but the content has an unknown type or contradicts its own lengths.
    Unreadable,
}

impl Fault {
    /// Returns the file's `state` in JSON.
    pub fn state(fault: Option<Self>) -> &'static str {
        match fault {
            None => "whole",
            Some(Self::Empty) => "empty file",
            Some(Self::WrongHeader) => "wrong header",
            Some(Self::CutOff) => "cut off",
            Some(Self::Torn) => "ends inside a record",
            Some(Self::WrongChecksum) => "wrong checksum",
            Some(Self::BrokenRecord | Self::ShortRecord | Self::UnreasonableLength(_)) => "wrong length",
            Some(Self::Unreadable) => "unreadable",
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Damage {
    pub fault: Fault,
    /// The offset of the damaged record in the log.
    pub offset: usize,
}

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct LogFile {
    pub name: String,
    /// The zxid in the name.
    pub zxid: Zxid,
    pub size: u64,
    /// The number of readable records with a right checksum.
    pub transactions: usize,
    pub first: Option<Zxid>,
    pub last: Option<Zxid>,
    /// The end of the last record whose framing is whole.
    pub readable_bytes: usize,
    /// The first damage. ZooKeeper reads no further in this file.
    pub damage: Option<Damage>,
    pub last_before_damage: Option<Zxid>,
    pub transactions_after_damage: usize,
    /// The size of the longest entry before any damage.
    pub longest_entry: usize,
}

impl LogFile {
    pub fn fault(&self) -> Option<Fault> {
        self.damage.map(|damage| damage.fault)
    }

    pub(crate) fn count(&mut self, zxid: Zxid, entry_bytes: usize) {
        self.transactions += 1;
        self.first = self.first.or(Some(zxid));
        self.last = Some(zxid);
        if self.damage.is_some() {
            self.transactions_after_damage += 1;
        } else {
            self.last_before_damage = self.last_before_damage.max(Some(zxid));
            self.longest_entry = self.longest_entry.max(entry_bytes);
        }
    }
}

#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct SnapshotFile {
    pub name: String,
    /// The zxid in the name: the last one applied when writing began.
    pub zxid: Zxid,
    pub size: u64,
    pub fault: Option<Fault>,
    /// The last zxid whose changes may be in the file. This and the counts are known only for a whole file.
    pub holds_to: Option<Zxid>,
    pub nodes: Option<usize>,
    pub sessions: Option<usize>,
}
