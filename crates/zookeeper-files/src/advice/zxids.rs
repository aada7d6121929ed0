//! Sets of zxids, and which transactions the files show a trace of.

use crate::disk::{DiskLog, Piece};
use crate::format::record;
use crate::{Fault, Server, Zxid, ZxidRange};
use std::collections::BTreeMap;

/// Ranges of zxids that neither touch nor overlap, in order.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) struct ZxidSet(Vec<ZxidRange>);

impl FromIterator<ZxidRange> for ZxidSet {
    fn from_iter<T: IntoIterator<Item = ZxidRange>>(ranges: T) -> Self {
        let mut ranges: Vec<ZxidRange> = ranges.into_iter().filter(|range| range.0 <= range.1).collect();
        ranges.sort_unstable_by_key(|range| range.0);
        ranges.dedup_by(|next, before| {
            let touches = next.0.0 <= before.1.0.saturating_add(1);
            before.1 = if touches { before.1.max(next.1) } else { before.1 };
            touches
        });
        Self(ranges)
    }
}

impl ZxidSet {
    pub fn before_and_at(zxid: Zxid) -> Self {
        Self(vec![ZxidRange(Zxid(0), zxid)])
    }

    /// Returns the transactions that a server's files show a trace of. An epoch counts from 1, so each zxid proves the
    /// earlier ones of its epoch.
    pub fn traced(server: &Server) -> Self {
        traces(server).into_iter().map(|last| ZxidRange(Zxid::new(last.epoch(), 1), last)).collect()
    }

    pub fn union<'a>(sets: impl IntoIterator<Item = &'a Self>) -> Self {
        sets.into_iter().flat_map(|set| set.0.iter().copied()).collect()
    }

    pub fn ranges(&self) -> &[ZxidRange] {
        &self.0
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn count(&self) -> u64 {
        self.0.iter().map(|range| range.count()).fold(0, u64::saturating_add)
    }

    pub fn first(&self) -> Option<Zxid> {
        self.0.first().map(|range| range.0)
    }

    pub fn last(&self) -> Zxid {
        self.0.last().map_or(Zxid(0), |range| range.1)
    }

    pub fn contains(&self, zxid: Zxid) -> bool {
        self.0.get(self.0.partition_point(|range| range.1 < zxid)).is_some_and(|range| range.contains(zxid))
    }

    pub fn within(&self, bounds: ZxidRange) -> Self {
        let from = &self.0[self.0.partition_point(|range| range.1 < bounds.0)..];
        let inside = from.iter().take_while(|range| range.0 <= bounds.1);
        inside.map(|range| ZxidRange(range.0.max(bounds.0), range.1.min(bounds.1))).collect()
    }

    pub fn up_to(&self, last: Zxid) -> Self {
        self.within(ZxidRange(Zxid(0), last))
    }

    pub fn with(&self, other: &Self) -> Self {
        self.0.iter().chain(&other.0).copied().collect()
    }

    pub fn shared(&self, other: &Self) -> Self {
        self.without(&self.without(other))
    }

    pub fn without(&self, other: &Self) -> Self {
        let starts = [Some(0)].into_iter().chain(other.0.iter().map(|range| range.1.0.checked_add(1)));
        let ends = other.0.iter().map(|range| range.0.0.checked_sub(1)).chain([Some(u64::MAX)]);
        let between = starts.zip(ends).filter_map(|(start, end)| Some(ZxidRange(Zxid(start?), Zxid(end?))));
        between.flat_map(|bounds| self.within(bounds).0).collect()
    }
}

pub(super) fn epoch_end(zxid: Zxid) -> Zxid {
    Zxid::new(zxid.epoch(), u32::MAX)
}

/// Returns zxids that the server must have used. The name of a damaged file counts only near other zxids.
fn traces(server: &Server) -> Vec<Zxid> {
    let logs = || server.disk.logs.iter().filter(|log| !log.is_stray);
    let mut sure: Vec<Zxid> = logs().flat_map(DiskLog::runs).map(|run| run.zxids.1).collect();
    sure.extend(server.snapshots.iter().filter_map(|snapshot| snapshot.holds_to));
    let before_logs = logs().filter_map(|log| log.head.first.0.checked_sub(1).map(Zxid));
    let named = before_logs.chain(server.snapshots.iter().map(|snapshot| snapshot.zxid));
    let mut last: BTreeMap<u32, Zxid> = BTreeMap::new();
    sure.sort_unstable();
    last.extend(sure.iter().map(|zxid| (zxid.epoch(), *zxid)));
    let is_near = |zxid: &Zxid| zxid.is_near(last.get(&zxid.epoch()).copied().unwrap_or(Zxid::new(zxid.epoch(), 0)));
    let is_in_history = |zxid: &Zxid| is_near(zxid) && (zxid.epoch() > 0 || last.contains_key(&0));
    let doubtful: Vec<Zxid> = named.chain(logs().filter_map(damaged_end)).filter(is_in_history).collect();
    last.into_values().chain(doubtful).collect()
}

/// Returns the zxid of a log's last record, if that was once whole. A torn record was never acknowledged.
fn damaged_end(log: &DiskLog) -> Option<Zxid> {
    let flaw = log.pieces.last()?.flaw().filter(|flaw| flaw.bytes.start > 0)?;
    let next = log.file.last.map_or(log.head.first, |last| Zxid(last.0.saturating_add(1)));
    let is_record = flaw.fault != Fault::Torn && flaw.bytes.len() > record::HEADER_BYTES;
    let is_abandoned = log.pieces.iter().filter_map(Piece::run).any(|run| run.is_abandoned);
    flaw.diagnosis.cure.as_ref().map(|cure| cure.zxid).or(is_record.then_some(next)).filter(|_| !is_abandoned)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sets_of_zxids_agree_with_sets_of_bits() {
        let set = |bits: u32| -> ZxidSet {
            (0..7).filter(|bit| bits >> bit & 1 == 1).map(|bit| ZxidRange(Zxid(bit), Zxid(bit))).collect()
        };
        for (one, other) in (0..128).flat_map(|one| (0..128).map(move |other| (one, other))) {
            assert_eq!(set(one).without(&set(other)), set(one & !other));
            assert_eq!(set(one).with(&set(other)), set(one | other));
            assert_eq!(set(one).shared(&set(other)), set(one & other));
            assert_eq!(set(one).count(), u64::from(one.count_ones()));
        }
    }
}
