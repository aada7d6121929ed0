//! The framing of a log: a header, then records of a checksum, a length, an entry and the byte `B`, then zeros.

use super::adler32;
use super::jute::Cursor;
use crate::{Damage, Fault};

pub(crate) const MAGIC: &[u8] = b"ZKLG";
pub(crate) const END_MARK: u8 = b'B';
/// The magic number, the format's version and an id that ZooKeeper ignores.
pub(crate) const HEADER: [u8; HEADER_BYTES] = *b"ZKLG\0\0\0\x02\0\0\0\0\0\0\0\0";
pub(crate) const HEADER_BYTES: usize = 16;
/// The checksum and the length before an entry.
pub(crate) const PREFIX_BYTES: usize = 12;
/// The longest entry that ZooKeeper 3.8 reads by default: twice `jute.maxbuffer`.
pub(crate) const MAX_DEFAULT_ENTRY_BYTES: usize = 2 * 0xfffff;

/// An entry whose checksum is right.
pub(crate) struct Entry<'a> {
    pub offset: usize,
    pub bytes: &'a [u8],
}

impl Entry<'_> {
    /// Returns the offset at which the record ends.
    pub fn end(&self) -> usize {
        self.offset + PREFIX_BYTES + self.bytes.len() + 1
    }
}

/// Yields a log's entries and its damage in order. Unlike ZooKeeper, it goes on after damage.
pub(crate) struct Entries<'a> {
    bytes: &'a [u8],
    /// The offset of `bytes` in the file. The other fields count from there.
    start: usize,
    /// Where the zeros at the end of the file begin.
    content_end: usize,
    position: usize,
    readable_bytes: usize,
    /// How many more bytes the search for the next record may checksum. This keeps a crafted file from taking hours.
    search_budget: usize,
}

impl<'a> Entries<'a> {
    /// `bytes` lie at offset `start` of the file, where the header or a record begins. It checks the header too.
    pub fn new(bytes: &'a [u8], start: usize) -> (Self, Option<Damage>) {
        let fault = match bytes.len() {
            _ if start > 0 => None,
            0 => Some(Fault::Empty),
            _ if !bytes.starts_with(MAGIC) && !MAGIC.starts_with(bytes) => Some(Fault::WrongHeader),
            1..HEADER_BYTES => Some(Fault::CutOff),
            _ => None,
        };
        let (content_end, position) = (content_end(bytes), HEADER_BYTES.saturating_sub(start).min(bytes.len()));
        let search_budget = start + bytes.len();
        let entries = Self { bytes, start, content_end, position, readable_bytes: position, search_budget };
        (entries, fault.map(|fault| Damage { fault, offset: 0 }))
    }

    /// Returns the offset in the file at which the zeros at its end begin.
    pub fn content_end(&self) -> usize {
        self.start + self.content_end.max(self.readable_bytes)
    }

    /// Returns the offset in the file at which the last record with whole framing ends.
    pub fn readable_end(&self) -> usize {
        self.start + self.readable_bytes
    }

    /// Returns the next record, but only if it is whole and its checksum is right. Unlike `next`, this method does not
    /// need the end of the file.
    pub fn next_sound(&mut self) -> Option<Entry<'a>> {
        let offset = self.position;
        let (_, bytes) = self.framed(offset).filter(|(checksum, bytes)| adler32(bytes) == *checksum)?;
        self.position += PREFIX_BYTES + bytes.len() + 1;
        self.readable_bytes = self.position;
        Some(Entry { offset: self.start + offset, bytes })
    }

    /// Skips what `next_sound` has refused, and says what is wrong with it.
    fn next_fault(&mut self) -> Option<Fault> {
        let offset = self.position;
        if offset >= self.content_end {
            // A checksum begins with four zeros. Padding is always longer than that.
            let is_torn = offset == self.readable_bytes && (1..=4).contains(&(self.bytes.len() - offset));
            self.position = self.bytes.len();
            return is_torn.then_some(Fault::Torn);
        }
        let Some((_, bytes)) = self.framed(offset) else { return Some(self.skip(offset)) };
        self.position += PREFIX_BYTES + bytes.len() + 1;
        if self.position < self.content_end {
            // A wrong length can lead to a `B` by chance, and would then hide the records in between.
            self.search_budget = self.search_budget.saturating_sub(bytes.len());
            self.position = self.search(offset + 1, self.position).unwrap_or(self.position);
        }
        self.readable_bytes = self.position;
        Some(Fault::WrongChecksum)
    }

    /// Returns the checksum and the entry of a record whose length leads to an end mark.
    fn framed(&self, offset: usize) -> Option<(u64, &'a [u8])> {
        let mut bytes = Cursor(&self.bytes[offset..]);
        let (checksum, entry) = (bytes.long()?, bytes.buffer()??);
        (!entry.is_empty() && bytes.0.first() == Some(&END_MARK)).then_some((checksum, entry))
    }

    /// Finds the next record whose checksum is right.
    fn search(&mut self, from: usize, to: usize) -> Option<usize> {
        for offset in from..to {
            let Some((checksum, entry)) = self.framed(offset) else { continue };
            if checksum >> 32 == 0 && entry.len() >= super::record::HEADER_BYTES {
                self.search_budget = self.search_budget.checked_sub(entry.len())?;
                if adler32(entry) == checksum {
                    self.search_budget += entry.len();
                    return Some(offset);
                }
            }
        }
        None
    }

    /// Skips a record whose framing is broken, and says how it is broken.
    fn skip(&mut self, offset: usize) -> Fault {
        let next = self.search(offset + 1, self.content_end);
        self.position = next.unwrap_or(self.content_end);
        let length = self.bytes.get(offset + 8..).and_then(|rest| Cursor(rest).int()).unwrap_or(0);
        if usize::try_from(length).is_ok_and(|length| length <= MAX_DEFAULT_ENTRY_BYTES) {
            if next.is_some() { Fault::BrokenRecord } else { Fault::Torn }
        } else {
            Fault::UnreasonableLength(length)
        }
    }
}

impl<'a> Iterator for Entries<'a> {
    type Item = Result<Entry<'a>, Damage>;

    fn next(&mut self) -> Option<Self::Item> {
        let offset = self.start + self.position;
        self.next_sound().map(Ok).or_else(|| Some(Err(Damage { fault: self.next_fault()?, offset })))
    }
}

fn content_end(bytes: &[u8]) -> usize {
    static ZEROS: [u8; 1024] = [0; 1024];
    let padding = bytes.rchunks_exact(ZEROS.len()).take_while(|block| **block == ZEROS).count() * ZEROS.len();
    bytes[..bytes.len() - padding].iter().rposition(|byte| *byte != 0).map_or(0, |last| last + 1)
}
