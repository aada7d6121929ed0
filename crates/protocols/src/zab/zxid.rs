//! Transaction ids.

use paxos_engine::node::{Canonical, Renamed};
use std::fmt;

/// A transaction id, ordered by epoch and then by counter (Zab, section IV). Displayed as `2:1`.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Canonical, Renamed)]
pub struct Zxid {
    /// The epoch of the primary that proposed the transaction.
    pub epoch: u32,
    /// The position within the epoch, starting at 1. Zero marks the start of the epoch and names no transaction.
    pub counter: u32,
}

impl Zxid {
    /// The zxid below every transaction.
    pub const ZERO: Zxid = Zxid { epoch: 0, counter: 0 };

    pub fn new(epoch: u32, counter: u32) -> Self {
        Self { epoch, counter }
    }
}

/// ZooKeeper's 64-bit encoding.
impl From<Zxid> for u64 {
    fn from(zxid: Zxid) -> u64 {
        u64::from(zxid.epoch) << 32 | u64::from(zxid.counter)
    }
}

impl From<u64> for Zxid {
    fn from(number: u64) -> Self {
        Self { epoch: (number >> 32) as u32, counter: number as u32 }
    }
}

impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.epoch, self.counter)
    }
}
