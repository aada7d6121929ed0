//! A snapshot: sessions, ACLs, znodes with parents first, and up to three seals.
//!
//! ZooKeeper writes a snapshot while the tree changes. The file therefore holds all changes up to the zxid in its name,
//! and some of the changes up to [`Contents::holds_to`].

use super::jute::Cursor;
use super::{adler32, record};
use crate::{Fault, SessionId, Stat, Time, Zxid};
use std::ops::Range;

pub(crate) const MAGIC: &[u8] = b"ZKSN";
/// The string `/`. It ends the list of znodes, and each seal.
pub(crate) const END: &[u8] = b"\0\0\0\x01/";
const SEAL_BYTES: usize = 8 + END.len();
/// A zxid, the digest's version and the digest.
const DIGEST_BYTES: usize = 20;

/// What a whole snapshot contains. The ranges refer to the file's unpacked bytes.
pub(crate) struct Contents {
    pub sessions: Vec<(SessionId, i32)>,
    pub acls: Vec<(u64, Range<usize>)>,
    first_node: usize,
    pub node_count: usize,
    pub holds_to: Zxid,
    /// Before 3.6 a snapshot does not say where it ends. `holds_to` is then the highest zxid in its znodes, and the
    /// file may already lack a znode that a later transaction deletes.
    pub states_its_end: bool,
    /// The time of the last create or setData that shows in the znodes.
    pub newest_time: Time,
}

pub(crate) struct StoredNode<'a> {
    pub path: &'a [u8],
    pub data: Option<&'a [u8]>,
    pub acl_number: u64,
    pub stat: Stat,
}

impl Contents {
    /// Checks a snapshot from start to end. `zxid` comes from the file's name.
    pub fn check(bytes: &[u8], zxid: Zxid) -> Result<Self, Fault> {
        if bytes.is_empty() {
            return Err(Fault::Empty);
        }
        if !bytes.starts_with(MAGIC) && !MAGIC.starts_with(bytes) {
            return Err(Fault::WrongHeader);
        }
        Self::parse(bytes, zxid).ok_or_else(|| match bytes.split_last_chunk::<SEAL_BYTES>() {
            Some((sealed, seal)) if seal.ends_with(END) && seal.starts_with(&[0; 4]) => {
                if Cursor(seal).long() == Some(adler32(sealed)) { Fault::Unreadable } else { Fault::WrongChecksum }
            }
            _ => Fault::CutOff,
        })
    }

    fn parse(bytes: &[u8], zxid: Zxid) -> Option<Self> {
        let offset = |rest: &Cursor<'_>| bytes.len() - rest.0.len();
        let mut rest = Cursor(bytes.get(16..)?);
        let sessions = (0..rest.count()?).map(|_| Some((SessionId(rest.long()?), rest.int()?)));
        let sessions = sessions.collect::<Option<_>>()?;
        let acls = (0..rest.count()?).map(|_| {
            let (number, length) = (rest.long()?, record::acl(&mut rest)?.len());
            Some((number, offset(&rest) - length..offset(&rest)))
        });
        let acls = acls.collect::<Option<_>>()?;
        let first_node = offset(&rest);
        let (mut node_count, mut holds_to, mut newest_time) = (0, zxid, Time(0));
        while !rest.0.starts_with(END) {
            let StoredNode { path, stat: Stat { czxid, mzxid, pzxid, mtime, .. }, .. } = node(&mut rest)?;
            // A server sets its configuration without a transaction, and a new leader's has a zxid of the new epoch.
            if path != b"/zookeeper/config" {
                holds_to = holds_to.max(czxid).max(mzxid).max(pzxid);
            }
            newest_time = newest_time.max(mtime);
            node_count += 1;
        }
        let end = trailer(bytes, offset(&rest) + END.len())?;
        let holds_to = holds_to.max(end.unwrap_or_default());
        Some(Self { sessions, acls, first_node, node_count, holds_to, states_its_end: end.is_some(), newest_time })
    }

    pub fn nodes<'a>(&self, bytes: &'a [u8]) -> impl Iterator<Item = StoredNode<'a>> + use<'a> {
        let mut rest = Cursor(&bytes[self.first_node..]);
        (0..self.node_count).map_while(move |_| node(&mut rest))
    }
}

fn node<'a>(rest: &mut Cursor<'a>) -> Option<StoredNode<'a>> {
    let path = rest.string().filter(|path| path.is_empty() || record::is_below_root(path))?;
    Some(StoredNode { path, data: rest.buffer()?, acl_number: rest.long()?, stat: Stat::parse(rest)? })
}

/// Checks the seals after the znodes, and returns the zxid that the server had reached when it wrote them. Settings can
/// turn off the digest (since 3.6) and the last zxid (since 3.9), so the length of the rest says which are present.
fn trailer(bytes: &[u8], start: usize) -> Option<Option<Zxid>> {
    let sections: &[usize] = match (bytes.len() - start).checked_sub(SEAL_BYTES)? {
        0 => &[0],
        rest if rest == 8 + SEAL_BYTES => &[0, 8],
        rest if rest == DIGEST_BYTES + SEAL_BYTES => &[0, DIGEST_BYTES],
        rest if rest == DIGEST_BYTES + 8 + 2 * SEAL_BYTES => &[0, DIGEST_BYTES, 8],
        _ => return None,
    };
    let (mut checksum, mut checked, mut reached) = (simd_adler32::Adler32::new(), 0, None);
    let mut rest = Cursor(&bytes[start..]);
    for length in sections {
        reached = reached.or(Cursor(rest.take(*length)?).long());
        let seal_start = bytes.len() - rest.0.len();
        checksum.write(&bytes[checked..seal_start]);
        checked = seal_start;
        if rest.long()? != u64::from(checksum.finish()) || rest.take(END.len())? != END {
            return None;
        }
    }
    Some(reached.map(Zxid))
}
