//! The set of visited states. It stores each state's fingerprint, parent and step index, but not the state itself.

use super::Fingerprint;
use hashbrown::HashTable;
use hashbrown::hash_table::Entry;

/// The parent of an initial state.
const NO_PARENT: u32 = u32::MAX;
/// The number of entries in a chunk. Chunks let the set grow without copying entries or wasting much capacity.
const CHUNK_LEN: usize = 1 << 15;

/// A state's entry: 16 bytes.
#[derive(Clone, Copy)]
struct VisitedEntry {
    fingerprint: Fingerprint,
    parent: u32,
    choice: u32,
}

/// The set has run out of memory or state numbers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Full;

/// The visited states, numbered in order of discovery. Holds at most `u32::MAX - 1` states.
#[derive(Default)]
pub(super) struct VisitedSet {
    entries: Vec<Vec<VisitedEntry>>,
    table: HashTable<u32>,
}

impl VisitedSet {
    pub fn len(&self) -> usize {
        self.table.len()
    }

    pub fn contains(&self, fingerprint: Fingerprint) -> bool {
        self.table.find(fingerprint, |index| entry(&self.entries, *index).fingerprint == fingerprint).is_some()
    }

    /// Records a state and returns its number, or `None` if it was already visited.
    ///
    /// # Errors
    /// Memory or state numbers are exhausted. The set is unchanged.
    pub fn insert(&mut self, fingerprint: Fingerprint, parent: Option<u32>, choice: u32) -> Result<Option<u32>, Full> {
        // Avoid growing a full table for a state that it already contains.
        if self.table.len() == self.table.capacity() && self.contains(fingerprint) {
            return Ok(None);
        }
        let entries = &self.entries;
        let fingerprint_of = |index: &u32| entry(entries, *index).fingerprint;
        self.table.try_reserve(1, fingerprint_of).map_err(|_| Full)?;
        let number = u32::try_from(self.table.len()).ok().filter(|index| *index != NO_PARENT);
        let same = |index: &u32| fingerprint_of(index) == fingerprint;
        let Entry::Vacant(slot) = self.table.entry(fingerprint, same, fingerprint_of) else { return Ok(None) };
        let index = number.ok_or(Full)?;
        if self.entries.last().is_none_or(|chunk| chunk.len() == CHUNK_LEN) {
            let mut chunk = Vec::new();
            chunk.try_reserve_exact(CHUNK_LEN).map_err(|_| Full)?;
            self.entries.push(chunk);
        }
        if let Some(chunk) = self.entries.last_mut() {
            chunk.push(VisitedEntry { fingerprint, parent: parent.unwrap_or(NO_PARENT), choice });
        }
        slot.insert(index);
        Ok(Some(index))
    }

    /// Returns the path to a state: the index of the initial state, then the index of each step.
    pub fn choices(&self, index: u32) -> Vec<u32> {
        let mut choices = Vec::new();
        let mut at = index;
        loop {
            let VisitedEntry { parent, choice, .. } = *entry(&self.entries, at);
            choices.push(choice);
            if parent == NO_PARENT {
                break;
            }
            at = parent;
        }
        choices.reverse();
        choices
    }

    /// Returns the extra bytes needed to grow the table for the next state, or 0 if it has capacity. The old table and
    /// the doubled one briefly coexist.
    pub fn growth(&self) -> usize {
        if self.table.len() == self.table.capacity() { 2 * self.table.allocation_size() } else { 0 }
    }

    /// Returns the memory use in bytes.
    pub fn bytes(&self) -> usize {
        self.entries.len() * CHUNK_LEN * size_of::<VisitedEntry>() + self.table.allocation_size()
    }
}

fn entry(entries: &[Vec<VisitedEntry>], index: u32) -> &VisitedEntry {
    let index = index as usize;
    &entries[index / CHUNK_LEN][index % CHUNK_LEN]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::search::mix;

    #[test]
    fn records_each_state_once_with_its_path() {
        let mut seen = VisitedSet::default();
        assert_eq!(seen.insert(10, None, 3), Ok(Some(0)));
        assert_eq!(seen.insert(20, Some(0), 5), Ok(Some(1)));
        assert_eq!(seen.insert(10, Some(1), 9), Ok(None));
        assert_eq!(seen.insert(30, Some(1), 7), Ok(Some(2)));
        assert_eq!(seen.choices(2), [3, 5, 7]);
        assert_eq!(seen.choices(0), [3]);
        assert_eq!(seen.len(), 3);
    }

    #[test]
    fn a_state_takes_at_most_40_bytes_once_there_are_many() {
        let mut seen = VisitedSet::default();
        for number in 0..2_000_000_u32 {
            let table = seen.table.allocation_size();
            assert_eq!(seen.insert(mix(u64::from(number)), number.checked_sub(1), 0), Ok(Some(number)));
            // The old and new tables coexist during a resize.
            let more = if seen.table.allocation_size() > table { table } else { 0 };
            let (bytes, states) = (seen.bytes() + more, seen.len());
            assert!(states < 100_000 || bytes <= 40 * states, "{bytes} bytes for {states} states");
        }
    }
}
