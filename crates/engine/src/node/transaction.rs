//! Transactions in the form that the property checks use.

use super::{Renamed, Value};
use std::fmt;

/// A transaction of a primary-backup protocol. Its identity includes the value as well as the epoch and counter.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Renamed)]
pub struct Transaction {
    /// The epoch of the primary that broadcast it.
    pub epoch: u32,
    /// The sequence number within the epoch, starting at 1.
    pub counter: u32,
    /// The command.
    pub value: Value,
}

impl Transaction {
    /// Wraps a log entry of a protocol without primaries. The epoch and counter are 0.
    pub fn in_slot(value: Value) -> Self {
        Self { epoch: 0, counter: 0, value }
    }
}

impl fmt::Display for Transaction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.epoch == 0 {
            return self.value.fmt(f);
        }
        write!(f, "{}:{} {}", self.epoch, self.counter, self.value)
    }
}
