//! Writes jute.

use crate::format::{adler32, snapshot};
use crate::{SessionId, Stat, Time};

#[derive(Default)]
pub(crate) struct Bytes(pub Vec<u8>);

impl Bytes {
    pub fn raw(mut self, bytes: &[u8]) -> Self {
        self.0.extend_from_slice(bytes);
        self
    }

    pub fn int(self, number: i32) -> Self {
        self.raw(&number.to_be_bytes())
    }

    pub fn long(self, number: u64) -> Self {
        self.raw(&number.to_be_bytes())
    }

    pub fn time(self, time: Time) -> Self {
        self.raw(&time.0.to_be_bytes())
    }

    pub fn count(self, count: usize) -> Self {
        self.int(count as i32)
    }

    pub fn buffer(self, bytes: &[u8]) -> Self {
        self.count(bytes.len()).raw(bytes)
    }

    /// Begins a snapshot with the sessions and their timeouts.
    pub fn snapshot_header(sessions: impl ExactSizeIterator<Item = (SessionId, i32)>) -> Self {
        let header = Self::default().raw(snapshot::MAGIC).int(2).long(u64::MAX).count(sessions.len());
        sessions.fold(header, |bytes, (id, timeout)| bytes.long(id.0).int(timeout))
    }

    pub fn znode(self, path: &[u8], data: Option<&[u8]>, acl_number: u64, stat: &Stat) -> Self {
        let bytes = match data {
            Some(data) => self.buffer(path).buffer(data),
            None => self.buffer(path).int(-1),
        };
        let bytes = bytes.long(acl_number).long(stat.czxid.0).long(stat.mzxid.0).time(stat.ctime).time(stat.mtime);
        bytes.int(stat.version).int(stat.cversion).int(stat.aversion).long(stat.owner).long(stat.pzxid.0)
    }

    /// Appends the checksum of a snapshot so far.
    pub fn seal(self) -> Self {
        let checksum = adler32(&self.0);
        self.long(checksum).raw(snapshot::END)
    }
}
