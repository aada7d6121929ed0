//! A snapshot: sessions, ACLs, znodes with parents first, and up to three seals.
//!
//! ZooKeeper writes a snapshot while the tree changes. The file therefore holds all changes up to the zxid in its name,
//! and some of the changes up to [`Contents::holds_to`].

use super::jute::Cursor;
use super::{adler32, record};
use crate::names::{SNAPSHOT, listed_zxid, mentioned_zxid};
use crate::tree::OPEN_ACL_NUMBER;
use crate::{Fault, SessionId, Stat, Time, Zxid};
use std::cmp::Ordering;
use std::collections::BTreeSet;
use std::ops::Range;

pub(crate) const MAGIC: &[u8] = b"ZKSN";
/// The string `/`. It ends the list of znodes, and each seal.
pub(crate) const END: &[u8] = b"\0\0\0\x01/";
const SEAL_BYTES: usize = 8 + END.len();
/// A zxid, the digest's version and the digest.
const DIGEST_BYTES: usize = 20;
/// No server takes this many milliseconds to write a snapshot.
const LONGEST_WRITING: i64 = 3_600_000;
/// No ensemble holds this many elections without a transaction.
pub(crate) const MAX_EMPTY_EPOCHS: u32 = 10_000;

/// The zxid in a snapshot's name. It may be a date or a word that looks like hex.
#[derive(Clone, Copy)]
pub(crate) struct NamedZxid {
    pub zxid: Zxid,
    /// Whether the name has ZooKeeper's form.
    is_listed: bool,
}

impl NamedZxid {
    pub fn of(path: &str) -> Option<Self> {
        let listed = listed_zxid(path, SNAPSHOT);
        listed.or(mentioned_zxid(path, SNAPSHOT)).map(|zxid| Self { zxid, is_listed: listed.is_some() })
    }

    /// Whether a server at this zxid could have begun a snapshot whose content reaches `last`. The changes after this
    /// zxid span `writing` milliseconds.
    fn fits(self, last: Zxid, is_end_stated: bool, writing: i64) -> bool {
        let Self { zxid, is_listed } = self;
        match zxid.epoch().cmp(&last.epoch()) {
            _ if writing > LONGEST_WRITING => false,
            Ordering::Less => zxid.epoch() > 0,
            // Only a standalone server is sure to state an end that is up to date.
            Ordering::Equal
                if zxid.0 > last.0.saturating_add(1) && is_end_stated && (last.epoch() == 0 || !is_listed) =>
            {
                false
            }
            Ordering::Equal => zxid.is_near(last),
            Ordering::Greater => {
                zxid.epoch() - last.epoch() < MAX_EMPTY_EPOCHS && zxid.is_near(Zxid::new(zxid.epoch(), 0))
            }
        }
    }
}

/// What a whole snapshot contains. The ranges refer to the file's unpacked bytes.
pub(crate) struct Contents {
    /// The last zxid applied when writing began. Without a name that fits, this is the last zxid in the content.
    pub zxid: Zxid,
    pub sessions: Vec<(SessionId, i32)>,
    pub acls: Vec<(u64, Range<usize>)>,
    /// Whether a znode has a number that `acls` lacks.
    pub lacks_acls: bool,
    first_node: usize,
    pub node_count: usize,
    pub longest_data: usize,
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
    /// Checks a snapshot from start to end.
    pub fn check(bytes: &[u8], named: Option<NamedZxid>) -> Result<Self, Fault> {
        if bytes.is_empty() {
            return Err(Fault::Empty);
        }
        if !bytes.starts_with(MAGIC) && !MAGIC.starts_with(bytes) {
            return Err(Fault::WrongHeader);
        }
        Self::parse(bytes, named).ok_or_else(|| match bytes.split_last_chunk::<SEAL_BYTES>() {
            Some((sealed, seal)) if seal.ends_with(END) && seal.starts_with(&[0; 4]) => {
                if Cursor(seal).long() == Some(adler32(sealed)) { Fault::Unreadable } else { Fault::WrongChecksum }
            }
            _ => Fault::CutOff,
        })
    }

    fn parse(bytes: &[u8], named: Option<NamedZxid>) -> Option<Self> {
        let offset = |rest: &Cursor<'_>| bytes.len() - rest.0.len();
        let mut rest = Cursor(bytes.get(16..)?);
        let sessions = (0..rest.count()?).map(|_| Some((SessionId(rest.long()?), rest.int()?)));
        let sessions = sessions.collect::<Option<_>>()?;
        let acls = (0..rest.count()?).map(|_| {
            let (number, length) = (rest.long()?, record::acl(&mut rest)?.len());
            Some((number, offset(&rest) - length..offset(&rest)))
        });
        let acls: Vec<_> = acls.collect::<Option<_>>()?;
        let numbers = BTreeSet::from_iter(acls.iter().map(|(number, _)| *number).chain([OPEN_ACL_NUMBER]));
        let mut lacks_acls = false;
        let first_node = offset(&rest);
        let (mut node_count, mut longest_data, mut last) = (0, 0, Zxid(0));
        let (mut first_after_name, mut newest_time) = (Time(i64::MAX), Time(0));
        while !rest.0.starts_with(END) {
            let StoredNode { path, data, acl_number, stat: Stat { czxid, mzxid, pzxid, mtime, .. } } = node(&mut rest)?;
            lacks_acls |= !numbers.contains(&acl_number);
            // A server sets its configuration without a transaction, and a new leader's has a zxid of the new epoch.
            if path != b"/zookeeper/config" {
                last = last.max(czxid).max(mzxid).max(pzxid);
                if named.is_some_and(|named| named.zxid < mzxid) {
                    first_after_name = first_after_name.min(mtime);
                }
            }
            longest_data = longest_data.max(data.map_or(0, <[u8]>::len));
            newest_time = newest_time.max(mtime);
            node_count += 1;
        }
        let end = trailer(bytes, offset(&rest) + END.len())?;
        let (last, writing) = (last.max(end.unwrap_or_default()), newest_time.0.saturating_sub(first_after_name.0));
        let zxid =
            named.filter(|named| named.fits(last, end > Some(Zxid(0)), writing)).map_or(last, |named| named.zxid);
        let (holds_to, states_its_end) = (last.max(zxid), end.is_some());
        Some(Self {
            zxid,
            sessions,
            acls,
            lacks_acls,
            first_node,
            node_count,
            longest_data,
            holds_to,
            states_its_end,
            newest_time,
        })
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
