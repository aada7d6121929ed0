//! Lists what is wrong with a server's files.

use crate::{LogFile, Server, SnapshotFile, Zxid, ZxidRange};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Finding<'a> {
    DamagedLog(&'a LogFile),
    DamagedSnapshot(&'a SnapshotFile),
    /// The logs skip these transactions. `is_covered` if a later snapshot holds their effects, and the digests agree.
    Missing {
        range: ZxidRange,
        is_covered: bool,
    },
    DigestDiffers(Zxid),
    NeverCommitted(ZxidRange),
}

impl Server {
    pub fn findings(&self) -> Vec<Finding<'_>> {
        let whole = || self.snapshots.iter().filter(|snapshot| snapshot.fault.is_none());
        let lost_end = self.lost_end().filter(|gap| !self.logs.is_empty() && !self.missing.contains(gap));
        let missing = |range: &ZxidRange| Finding::Missing {
            range: *range,
            is_covered: whole().any(|snapshot| snapshot.zxid >= range.1) && self.digest_differs_from.is_none(),
        };
        (self.logs.iter().filter(|log| log.damage.is_some()).map(Finding::DamagedLog))
            .chain(self.snapshots.iter().filter(|snapshot| snapshot.fault.is_some()).map(Finding::DamagedSnapshot))
            .chain(self.missing.iter().map(missing))
            .chain(lost_end.map(|range| Finding::Missing { range, is_covered: false }))
            .chain(self.digest_differs_from.map(Finding::DigestDiffers))
            .chain(self.never_committed.iter().copied().map(Finding::NeverCommitted))
            .collect()
    }
}
