//! Looks for the smallest change that makes a damaged record's checksum right again.

use super::adler32;
use super::jute::{Cursor, text};
use super::log::{END_MARK, PREFIX_BYTES};
use super::record::{Operation, Record};
use crate::Zxid;
use crate::tree::OPEN_ACL;

/// Adler-32 adds modulo this prime.
const MODULUS: i64 = 65_521;

/// Bytes to write over a part of a file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Patch {
    pub offset: usize,
    pub bytes: Vec<u8>,
}

/// A change that makes a damaged record's checksum right again.
#[derive(Clone, Debug)]
pub(crate) struct Cure {
    pub patch: Patch,
    pub zxid: Zxid,
    /// Whether it changes the content or the checksum. Adler-32 is weak, so other damage can look the same.
    pub is_guess: bool,
    /// Whether the record's digest can confirm it. A digest covers no ACL, but no wrong mend yields the open one.
    pub is_checkable: bool,
}

/// What a damaged record still tells.
#[derive(Clone, Default, Debug)]
pub(crate) struct Diagnosis {
    pub cure: Option<Cure>,
    /// The record's zxid, if its framing is whole and it parses as it is. `zkTxnLogToolkit -r` needs both.
    pub parsed: Option<Zxid>,
    /// The paths in the record as it is. They may be damaged too.
    pub paths: Vec<String>,
    /// The offset after the record's end mark. The damage may reach further.
    pub end: usize,
}

/// `rest` is the log from the damaged record on. `extent` is the distance to the next record, if that is known.
pub(crate) fn diagnose(rest: &[u8], offset: usize, extent: Option<usize>) -> Diagnosis {
    let mut prefix = Cursor(rest);
    let Some((checksum, stated)) = prefix.long().zip(prefix.int()) else { return Diagnosis::default() };
    let stated = usize::try_from(stated).ok();
    let length = extent.map_or(stated, |extent| extent.checked_sub(PREFIX_BYTES + 1));
    let Some((entry, [mark, ..])) = length.and_then(|length| prefix.0.split_at_checked(length)) else {
        return Diagnosis::default();
    };
    let mut operations = Vec::new();
    let record = Record::parse(entry, &mut operations);
    let patch = |at: usize, bytes: &[u8]| Patch { offset: offset + at, bytes: bytes.to_vec() };
    let (actual, has_length, has_mark) = (adler32(entry), stated == length, *mark == END_MARK);
    let mut has_own_acl = sets_own_acl(&operations);
    let cure = match (actual == checksum, has_length, has_mark) {
        (true, false, true) => Some(patch(8, &(entry.len() as u32).to_be_bytes())).zip(record),
        (true, true, false) => Some(patch(PREFIX_BYTES + entry.len(), &[END_MARK])).zip(record),
        // A wrong byte in the entry changes both halves of the checksum.
        (false, true, true) if differs_in_one_byte(actual, checksum) => {
            Some(patch(0, &actual.to_be_bytes())).zip(record)
        }
        (false, true, true) => flipped_bit(entry, checksum).and_then(|(index, byte)| {
            let mended = [&entry[..index], &[byte], &entry[index + 1..]].concat();
            let mut operations = Vec::new();
            let record = Record::parse(&mended, &mut operations)?;
            has_own_acl = sets_own_acl(&operations);
            Some((patch(PREFIX_BYTES + index, &[byte]), record))
        }),
        _ => None,
    };
    let paths = operations.iter().map(|operation| text(operation.path()).into_owned()).collect();
    Diagnosis {
        cure: cure.map(|(patch, Record { zxid, digest, .. })| Cure {
            patch,
            zxid,
            is_guess: actual != checksum,
            is_checkable: digest.is_some() && !has_own_acl,
        }),
        parsed: record.map(|record| record.zxid).filter(|_| has_length && has_mark),
        paths,
        end: offset + PREFIX_BYTES + entry.len() + 1,
    }
}

fn sets_own_acl(operations: &[Operation<'_>]) -> bool {
    use Operation::{Create, SetAcl};
    operations.iter().any(|operation| matches!(operation, Create { acl, .. } | SetAcl { acl, .. } if *acl != OPEN_ACL))
}

fn differs_in_one_byte(one: u64, other: u64) -> bool {
    (one ^ other).to_be_bytes().iter().filter(|byte| **byte != 0).count() == 1
}

/// Returns the index and the right value of a byte with a flipped bit, if exactly one explains the checksum.
///
/// Adding `d` to the byte that is `n` from the end adds `d` to the low half of Adler-32, and `n * d` to the high half.
fn flipped_bit(entry: &[u8], checksum: u64) -> Option<(usize, u8)> {
    let halves = |checksum: u64| Some((i64::from(checksum as u16), i64::from(u16::try_from(checksum >> 16).ok()?)));
    let ((low, high), (wrong_low, wrong_high)) = (halves(checksum)?, halves(adler32(entry))?);
    let bits = (0..8).flat_map(|bit| [1_i64 << bit, -(1 << bit)]);
    let gain = bits.into_iter().find(|gain| (wrong_low + gain - low) % MODULUS == 0)?;
    let mut places = entry.iter().enumerate().filter_map(|(index, byte)| {
        let right = u8::try_from(i64::from(*byte) + gain).ok().filter(|right| (right ^ byte).is_power_of_two())?;
        ((wrong_high + gain * (entry.len() - index) as i64 - high) % MODULUS == 0).then_some((index, right))
    });
    places.next().filter(|_| places.next().is_none())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::format::log::HEADER_BYTES;
    use crate::writer::{Release, Request, Writer};
    use crate::{SessionId, Time};

    #[test]
    fn every_flipped_bit_of_a_record_is_found() {
        let mut writer = Writer::new(Release::V3_8, Time(1_000));
        writer.request(SessionId(7), Request::Create("/a", b"some data"));
        let record = &writer.files[1].1[HEADER_BYTES..];
        for bit in 0..record.len() * 8 {
            let mut damaged = record.to_vec();
            damaged[bit / 8] ^= 1 << (bit % 8);
            let Cure { patch: Patch { offset, bytes }, zxid, .. } =
                diagnose(&damaged, 0, Some(record.len())).cure.expect("a cure");
            damaged[offset..][..bytes.len()].copy_from_slice(&bytes);
            assert_eq!((&damaged[..], zxid), (record, Zxid(1)), "bit {bit}");
        }
    }
}
