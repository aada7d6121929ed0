//! Writes a snapshot, at once or while the tree goes on changing.

use super::bytes::Bytes;
use super::{Node, Release, Writer, parent_path};
use crate::Zxid;
use crate::format::record::DIGEST_VERSION;
use crate::format::{compression, snapshot};
use crate::tree::OPEN_ACL_NUMBER;
use std::collections::BTreeSet;
use std::io::Write;
use std::ops::Bound;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Compression {
    None,
    Gzip,
    Snappy,
}

pub struct SnapshotWriter {
    zxid: Zxid,
    bytes: Bytes,
    last_path: Option<String>,
    written: BTreeSet<String>,
}

impl Writer {
    pub fn snapshot(&mut self, compression: Compression) {
        self.begin_snapshot().finish(self, compression);
    }

    pub fn begin_snapshot(&mut self) -> SnapshotWriter {
        self.roll_log();
        let sessions = Bytes::snapshot_header(self.sessions.iter().map(|(id, timeout)| (*id, *timeout)));
        let acls = (1..).zip(&self.acls);
        let bytes = acls.fold(sessions.count(self.acls.len()), |bytes, (number, acl)| bytes.long(number).raw(acl));
        SnapshotWriter { zxid: self.zxid, bytes, last_path: None, written: BTreeSet::new() }
    }
}

impl SnapshotWriter {
    /// Writes the next `count` znodes as they are now.
    pub fn write_nodes(&mut self, writer: &Writer, count: usize) {
        let start = self.last_path.clone().map_or(Bound::Unbounded, Bound::Excluded);
        for (path, Node { data, stat, acl, .. }) in writer.nodes.range((start, Bound::Unbounded)).take(count) {
            self.last_path = Some(path.clone());
            if path.is_empty() || self.written.contains(parent_path(path)) {
                self.written.insert(path.clone());
                let acl = acl.map_or(OPEN_ACL_NUMBER, |index| index as u64 + 1);
                self.bytes = std::mem::take(&mut self.bytes).znode(path.as_bytes(), Some(data), acl, stat);
            }
        }
    }

    /// Writes the remaining znodes and the seals, and adds the file to the writer.
    pub fn finish(mut self, writer: &mut Writer, compression: Compression) {
        self.write_nodes(writer, usize::MAX);
        let mut bytes = self.bytes.raw(snapshot::END).seal();
        if writer.release >= Release::V3_8 {
            bytes = bytes.long(writer.zxid.0).int(DIGEST_VERSION).long(writer.digest).seal();
        }
        if writer.release >= Release::V3_9 {
            bytes = bytes.long(writer.zxid.0).seal();
        }
        let (suffix, bytes) = match compression {
            Compression::None => ("", bytes.0),
            Compression::Gzip => (".gz", gzip(&bytes.0)),
            Compression::Snappy => (".snappy", snappy(&bytes.0)),
        };
        writer.files.push((format!("snapshot.{:x}{suffix}", self.zxid.0), bytes));
    }
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("writing to memory does not fail")
}

fn snappy(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = snap::raw::Encoder::new();
    let block = |stream: Bytes, block| stream.buffer(&encoder.compress_vec(block).expect("a block is small enough"));
    bytes.chunks(32 * 1024).fold(Bytes::default().raw(compression::SNAPPY).int(1).int(1), block).0
}
