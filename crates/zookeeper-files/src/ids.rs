//! Zxids, session ids and times. Ids often exceed 2^53, so JSON holds them as hex strings.

use serde::{Serialize, Serializer};
use std::fmt;
use std::time::{Duration, UNIX_EPOCH};

/// A transaction's id: the leader's epoch in the high half, and a counter in the low half.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Zxid(pub u64);

impl Zxid {
    pub fn new(epoch: u32, counter: u32) -> Self {
        Self(u64::from(epoch) << 32 | u64::from(counter))
    }

    pub fn epoch(self) -> u32 {
        (self.0 >> 32) as u32
    }

    pub fn counter(self) -> u32 {
        self.0 as u32
    }

    /// Parses hex digits, with or without `0x`, as in ZooKeeper's output and file names.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        let digits = text.strip_prefix("0x").or_else(|| text.strip_prefix("0X")).unwrap_or(text);
        u64::from_str_radix(digits, 16).ok().map(Self)
    }

    /// Whether both are of one epoch, and at most a hundred ordinary logs apart.
    pub(crate) fn is_near(self, other: Zxid) -> bool {
        self.epoch() == other.epoch() && self.0.abs_diff(other.0) <= 10_000_000
    }

    /// Whether this is the zxid of a leader that has not proposed anything yet.
    pub(crate) fn starts_an_epoch(self) -> bool {
        self.counter() == 0 && self.epoch() > 0
    }

    /// Returns the zxids that must lie between `self` and a later zxid. The end of an earlier epoch is not among them,
    /// because an epoch can end at any counter.
    pub(crate) fn gap_before(self, next: Zxid) -> Option<ZxidRange> {
        let first = if next.epoch() > self.epoch() { Zxid::new(next.epoch(), 1) } else { Zxid(self.0.checked_add(1)?) };
        (first < next).then(|| ZxidRange(first, Zxid(next.0 - 1)))
    }
}

/// The first and the last zxid of a range.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct ZxidRange(pub Zxid, pub Zxid);

impl ZxidRange {
    pub fn contains(self, zxid: Zxid) -> bool {
        (self.0..=self.1).contains(&zxid)
    }

    pub fn count(self) -> u64 {
        (self.1.0 - self.0.0).saturating_add(1)
    }

    /// Joins ascending zxids into ranges of consecutive ones.
    pub fn join(zxids: impl IntoIterator<Item = Zxid>) -> Vec<ZxidRange> {
        let mut ranges: Vec<ZxidRange> = Vec::new();
        for zxid in zxids {
            match ranges.last_mut() {
                Some(last) if last.1.0.checked_add(1) == Some(zxid.0) => last.1 = zxid,
                _ => ranges.push(ZxidRange(zxid, zxid)),
            }
        }
        ranges
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct SessionId(pub u64);

impl SessionId {
    /// The server itself, which removes empty containers and expired TTL znodes.
    pub const SERVER: Self = Self(0);

    /// Returns the `myid` of the server that opened the session.
    pub fn opened_by(self) -> u8 {
        (self.0 >> 56) as u8
    }
}

/// Milliseconds since 1970, by the leader's clock. Prints as `2026-12-23 10:51:49.199`, in UTC.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Debug, Serialize)]
pub struct Time(pub i64);

impl Time {
    /// The last millisecond of the year 9999.
    const LATEST: i64 = 253_402_300_799_999;

    /// Parses a date in UTC, with or without the time of day.
    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim().trim_end_matches("UTC").trim_end_matches('Z').trim_end().replace(',', ".");
        let midnight = "0000-00-00 00:00:00".get(text.len()..).unwrap_or_default();
        let time = humantime::parse_rfc3339_weak(&(text + midnight)).ok()?;
        i64::try_from(time.duration_since(UNIX_EPOCH).ok()?.as_millis()).ok().map(Self)
    }
}

impl fmt::Display for Time {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !(0..=Self::LATEST).contains(&self.0) {
            return write!(out, "{} ms", self.0);
        }
        let text = humantime::format_rfc3339_millis(UNIX_EPOCH + Duration::from_millis(self.0.unsigned_abs()));
        out.pad(text.to_string().replace('T', " ").trim_end_matches('Z'))
    }
}

macro_rules! as_hex {
    ($($id:ty),*) => {$(
        impl fmt::Display for $id {
            fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
                out.pad(&format!("{:#x}", self.0))
            }
        }

        impl Serialize for $id {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(self)
            }
        }
    )*};
}
as_hex!(Zxid, SessionId);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_epoch_is_no_gap_unless_its_first_transactions_are_missing() {
        let last = Zxid::new(1, 7);
        assert_eq!(last.gap_before(Zxid::new(1, 8)), None);
        assert_eq!(last.gap_before(Zxid::new(3, 1)), None);
        assert_eq!(last.gap_before(Zxid::new(1, 10)), Some(ZxidRange(Zxid::new(1, 8), Zxid::new(1, 9))));
        assert_eq!(last.gap_before(Zxid::new(2, 3)), Some(ZxidRange(Zxid::new(2, 1), Zxid::new(2, 2))));
    }

    #[test]
    fn times_are_read_as_people_paste_them() {
        let time = Time(1_798_023_109_199);
        assert_eq!(time.to_string(), "2026-12-23 10:51:49.199");
        for text in ["2026-12-23 10:51:49.199", " 2026-12-23T10:51:49.199Z", "2026-12-23 10:51:49,199 UTC"] {
            assert_eq!(Time::parse(text), Some(time), "{text}");
        }
        assert_eq!(Time::parse("2026-12-23 10:51"), Some(Time(1_798_023_060_000)));
        assert_eq!(Time::parse("2026-12-23"), Some(Time(1_797_984_000_000)));
        assert_eq!(Time::parse("yesterday"), None);
        assert_eq!(Time(i64::MIN).to_string(), "-9223372036854775808 ms");
    }
}
