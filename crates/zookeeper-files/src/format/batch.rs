//! A few records of a log, parsed together so that the tree can look up their paths at once.

use super::log::Entry;
use super::record::{Operation, Record};
use crate::{Damage, Fault};
use std::ops::Range;

/// About 60 ordinary records.
const BYTES: usize = 8 << 10;
const MAX_RECORDS: usize = 128;

pub(crate) struct Parsed<'a> {
    pub entry: Entry<'a>,
    pub record: Record,
    /// The record's part of [`Batch::operations`].
    pub operations: Range<usize>,
}

#[derive(Default)]
pub(crate) struct Batch<'a> {
    pub records: Vec<Result<Parsed<'a>, Damage>>,
    pub operations: Vec<Operation<'a>>,
}

impl<'a> Batch<'a> {
    /// Replaces the records with the next ones, and returns whether there are any. Only a log's first damage is
    /// reported, so an unreadable record is examined only if no damage precedes it.
    pub fn refill(&mut self, entries: impl Iterator<Item = Result<Entry<'a>, Damage>>, mut is_damaged: bool) -> bool {
        self.records.clear();
        self.operations.clear();
        let (mut bytes, mut own) = (0, Vec::new());
        for entry in entries.take(MAX_RECORDS) {
            let parsed = entry.and_then(|entry| {
                bytes += entry.bytes.len();
                let record = Record::parse(entry.bytes, &mut own).ok_or_else(|| {
                    let is_short = !is_damaged && Record::is_short(entry.bytes);
                    Damage {
                        fault: if is_short { Fault::ShortRecord } else { Fault::Unreadable },
                        offset: entry.offset,
                    }
                })?;
                let first = self.operations.len();
                self.operations.append(&mut own);
                Ok(Parsed { entry, record, operations: first..self.operations.len() })
            });
            is_damaged |= parsed.is_err();
            self.records.push(parsed);
            if bytes >= BYTES {
                break;
            }
        }
        !self.records.is_empty()
    }
}
