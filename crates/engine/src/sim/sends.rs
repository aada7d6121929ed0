//! Send counters, which determine the occurrence number and the random draws of each message.

use crate::node::{Ballot, BlockMap, Canonical, ChunkedMap, Kind, Label, NodeId, Projection, Slot};
use rpds::RedBlackTreeMapSync;

/// The sender, receiver and label of a message.
pub(super) type Description = (NodeId, NodeId, Label);

/// The number of consecutive slots or rounds in a block of counters.
const BLOCK: usize = 32;

/// Messages without a slot get individual counters if their round is below this limit. An election of `n` servers
/// starts up to `n³` [`MessageSeries`] that end after a few rounds. A block of counters for each would take most of the
/// run's time and memory.
const EARLY_ROUNDS: u32 = 4;

/// The sender, kind, ballot and receiver. The receiver comes last, so that a broadcast changes adjacent entries.
type EarlyKey = (NodeId, Kind, Ballot, NodeId);

/// The counters of one description.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
struct Count {
    sends: u32,
    /// The number of original sends plus duplicates.
    all: u32,
}

/// Identifies a series of messages that differ only in their slot. Messages without a slot form a series if they differ
/// only in their round.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
struct MessageSeries {
    from: NodeId,
    to: NodeId,
    kind: Kind,
    ballot: Ballot,
    of_slots: bool,
}

/// The counters for every [`Description`]. The cost of cloning, and of counting a send near the latest slot, is
/// independent of the log's length. Each slot needs only a few bytes.
#[derive(Clone, Debug)]
pub(super) struct SendCounters {
    early: ChunkedMap<EarlyKey, Count>,
    counts: BlockMap<MessageSeries, [Count; BLOCK]>,
    /// The number of duplicates, by description and send number. Sends without duplicates are omitted.
    copies: RedBlackTreeMapSync<(Description, u32), u32>,
}

impl Default for SendCounters {
    fn default() -> Self {
        Self { early: ChunkedMap::default(), counts: BlockMap::default(), copies: RedBlackTreeMapSync::new_sync() }
    }
}

impl SendCounters {
    /// Counts an original send and returns its send number, starting at 1.
    pub fn send(&mut self, description: Description) -> u32 {
        self.change(description, |count| {
            count.sends += 1;
            count.sends
        })
    }

    /// Counts a duplicate of a send and returns its copy number, starting at 1.
    pub fn copy(&mut self, description: Description, send: u32) -> u32 {
        let copy = self.copies.get(&(description, send)).map_or(1, |copies| copies + 1);
        self.copies.insert_mut((description, send), copy);
        copy
    }

    /// Counts an original or a duplicate and returns its occurrence number, starting at 1.
    pub fn next_occurrence(&mut self, description: Description) -> u32 {
        self.change(description, |count| {
            count.all += 1;
            count.all
        })
    }

    /// Returns the number of messages sent with this description, including duplicates.
    pub fn occurrences(&self, description: Description) -> u32 {
        if let Some(key) = early_key(description) {
            return self.early.get(&key).map_or(0, |count| count.all);
        }
        let (series, number, index) = locate(description);
        self.counts.get(series, number).map_or(0, |block| block[index].all)
    }

    fn change(&mut self, description: Description, change: impl FnOnce(&mut Count) -> u32) -> u32 {
        if let Some(key) = early_key(description) {
            return change(self.early.get_or_default(key));
        }
        let (series, number, index) = locate(description);
        self.counts.change(series, number, |block| change(&mut block[index]))
    }

    /// Every description that was sent, in order.
    fn sorted(&self) -> Vec<(Description, Count)> {
        let of_block = |(series, number, block): (MessageSeries, u64, &[Count; BLOCK])| {
            let sent = (0..BLOCK).zip(*block).filter(|(_, count)| *count != Count::default());
            sent.map(move |(index, count)| (description(series, number, index), count)).collect::<Vec<_>>()
        };
        let mut all: Vec<_> = self.counts.iter().flat_map(of_block).collect();
        for (&(from, kind, ballot, to), count) in self.early.iter() {
            all.push(((from, to, Label::of_ballot(kind, ballot)), *count));
        }
        all.sort_unstable_by_key(|(description, _)| *description);
        all
    }
}

fn early_key((from, to, label): Description) -> Option<EarlyKey> {
    (label.slot.is_none() && label.ballot.round < EARLY_ROUNDS).then_some((from, label.kind, label.ballot, to))
}

/// Returns the series, block number and index of a description's counters.
fn locate((from, to, label): Description) -> (MessageSeries, u64, usize) {
    let Label { kind, ballot, slot } = label;
    let (ballot, number) = match slot {
        Some(slot) => (ballot, slot),
        None => (Ballot::new(0, ballot.node), ballot.round.into()),
    };
    let (block, index) = (number / BLOCK as Slot, number % BLOCK as Slot);
    (MessageSeries { from, to, kind, ballot, of_slots: slot.is_some() }, block, index as usize)
}

/// The inverse of `locate`.
fn description(series: MessageSeries, block: u64, index: usize) -> Description {
    let MessageSeries { from, to, kind, ballot, of_slots } = series;
    let number = block * BLOCK as Slot + index as Slot;
    let label = match of_slots {
        true => Label { kind, ballot, slot: Some(number) },
        false => Label::of_ballot(kind, Ballot::new(u32::try_from(number).unwrap_or(u32::MAX), ballot.node)),
    };
    (from, to, label)
}

/// Compares the counts and ignores how they are stored.
impl PartialEq for SendCounters {
    fn eq(&self, other: &Self) -> bool {
        self.copies == other.copies && self.sorted() == other.sorted()
    }
}

impl Eq for SendCounters {}

impl Canonical for SendCounters {
    /// Encodes the counters of each description in order. The copy counts are included because they affect future
    /// draws.
    fn project(&self, out: &mut Projection) {
        let all = self.sorted();
        out.u32(u32::try_from(all.len()).unwrap_or(u32::MAX));
        for (description, count) in all {
            let (from, to, label) = description;
            from.project(out);
            to.project(out);
            label.project(out);
            out.u32(count.all);
            out.u32(count.sends);
            (1..=count.sends).for_each(|send| out.u32(self.copies.get(&(description, send)).copied().unwrap_or(0)));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn descriptions_are_counted_separately() {
        let (one, other) = (NodeId::FIRST, NodeId::new(2).expect("a node"));
        let label = |kind, round, node, slot| Label { kind, ballot: Ballot::new(round, node), slot };
        let mut descriptions = Vec::new();
        for (from, to) in [(one, other), (other, one)] {
            for kind in [Kind::Accept, Kind::Accepted, Kind::Request] {
                for round in [1, 2, 40] {
                    for slot in [None, Some(0), Some(15), Some(16), Some(70_000)] {
                        descriptions.push((from, to, label(kind, round, one, slot)));
                        descriptions.push((from, to, label(kind, round, other, slot)));
                    }
                }
            }
        }
        let mut sends = SendCounters::default();
        for (index, description) in descriptions.iter().enumerate() {
            for send in 1..=index as u32 % 3 + 1 {
                assert_eq!((sends.send(*description), sends.next_occurrence(*description)), (send, send));
            }
        }
        descriptions.iter().enumerate().for_each(|(index, description)| {
            assert_eq!(sends.occurrences(*description), index as u32 % 3 + 1);
        });
        assert_eq!(
            (sends.copy(descriptions[1], 2), sends.copy(descriptions[1], 2), sends.copy(descriptions[1], 1)),
            (1, 2, 1)
        );
        let listed: Vec<_> = sends.sorted().into_iter().map(|(description, _)| description).collect();
        descriptions.sort_unstable();
        assert_eq!(listed, descriptions);
    }
}
