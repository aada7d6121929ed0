//! The set of visited states. It stores each state's fingerprint, parent and step index, but not the state itself.

use super::Fingerprint;
use hashbrown::HashTable;

/// The parent of an initial state.
const NO_PARENT: u32 = u32::MAX;
/// The number of origins in a chunk. Chunks let the set grow without copying origins or wasting much capacity.
const CHUNK_LEN: usize = 1 << 15;
/// Threads can fill different shards at once. Shards also grow one at a time, so growing needs little extra memory.
pub(super) const SHARDS: usize = 64;

/// Returns the shard that stores this fingerprint. The hash tables don't use these bits, natively or in WebAssembly.
#[inline]
pub(super) fn shard_of(fingerprint: Fingerprint) -> usize {
    (fingerprint >> 40) as usize % SHARDS
}

/// The step by which the search first reached a state.
#[derive(Clone, Copy)]
pub(super) struct Origin {
    parent: u32,
    choice: u32,
}

impl Origin {
    /// `choice` is the index of the step or, without a parent, of the initial state.
    pub fn new(parent: Option<u32>, choice: u32) -> Self {
        Self { parent: parent.unwrap_or(NO_PARENT), choice }
    }
}

/// The set has run out of memory or state numbers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Full;

/// A part of the fingerprints. The alignment keeps two threads from writing to the same cache line.
#[derive(Default)]
#[repr(align(128))]
pub(super) struct Shard(HashTable<Fingerprint>);

impl Shard {
    fn contains(&self, fingerprint: Fingerprint) -> bool {
        self.0.find(fingerprint, |known| *known == fingerprint).is_some()
    }

    /// Adds a fingerprint, and returns whether it is new.
    pub fn insert(&mut self, fingerprint: Fingerprint) -> Result<bool, Full> {
        if self.contains(fingerprint) {
            return Ok(false);
        }
        self.0.try_reserve(1, |known| *known).map_err(|_| Full)?;
        self.0.insert_unique(fingerprint, fingerprint, |known| *known);
        Ok(true)
    }
}

/// The visited states, numbered in order of discovery. Holds at most `u32::MAX - 1` states.
pub(super) struct VisitedSet {
    shards: Box<[Shard; SHARDS]>,
    shard_bytes: usize,
    origins: Vec<Vec<Origin>>,
    len: u32,
}

impl Default for VisitedSet {
    fn default() -> Self {
        Self { shards: Box::new([(); SHARDS].map(|()| Shard::default())), shard_bytes: 0, origins: Vec::new(), len: 0 }
    }
}

impl VisitedSet {
    pub fn len(&self) -> usize {
        self.len as usize
    }

    pub fn contains(&self, fingerprint: Fingerprint) -> bool {
        self.shards[shard_of(fingerprint)].contains(fingerprint)
    }

    /// Records a state and returns its number, or `None` if it was already visited.
    pub fn insert(&mut self, fingerprint: Fingerprint, origin: Origin) -> Result<Option<u32>, Full> {
        let shard = &mut self.shards[shard_of(fingerprint)];
        let bytes_before = shard.0.allocation_size();
        if !shard.insert(fingerprint)? {
            return Ok(None);
        }
        self.shard_bytes += shard.0.allocation_size() - bytes_before;
        self.number(origin).map(Some)
    }

    /// Lets the callback add fingerprints. The caller must then call [`VisitedSet::number`] once for each new one.
    #[cfg(feature = "threads")]
    pub fn fill_shards<T>(&mut self, fill: impl FnOnce(&mut [Shard]) -> T) -> T {
        let result = fill(&mut *self.shards);
        self.shard_bytes = self.shards.iter().map(|shard| shard.0.allocation_size()).sum();
        result
    }

    /// Gives the next number to a state whose fingerprint is already in its shard.
    pub fn number(&mut self, origin: Origin) -> Result<u32, Full> {
        let number = self.len;
        if number == NO_PARENT {
            return Err(Full);
        }
        if self.len().is_multiple_of(CHUNK_LEN) {
            let mut chunk = Vec::new();
            chunk.try_reserve_exact(CHUNK_LEN).map_err(|_| Full)?;
            self.origins.push(chunk);
        }
        self.origins[number as usize / CHUNK_LEN].push(origin);
        self.len += 1;
        Ok(number)
    }

    /// Returns the path to a state: the index of the initial state, then the index of each step.
    pub fn choices(&self, number: u32) -> Vec<u32> {
        let origin = |number: u32| self.origins[number as usize / CHUNK_LEN][number as usize % CHUNK_LEN];
        let parent = |child: &Origin| (child.parent != NO_PARENT).then(|| origin(child.parent));
        let path = std::iter::successors(Some(origin(number)), parent);
        let mut choices: Vec<u32> = path.map(|origin| origin.choice).collect();
        choices.reverse();
        choices
    }

    /// Returns the extra bytes that a shard needs to take more fingerprints, or 0 if it has room. The old table and the
    /// doubled one briefly coexist.
    #[inline]
    pub fn growth(&self, shard: usize, more: usize) -> usize {
        let table = &self.shards[shard].0;
        if table.len() + more > table.capacity() { 2 * table.allocation_size() } else { 0 }
    }

    /// Returns about the size of the next table that a shard allocates.
    pub fn largest_growth(&self) -> usize {
        2 * self.shard_bytes / SHARDS
    }

    /// Returns the memory use in bytes.
    pub fn bytes(&self) -> usize {
        self.origins.len() * CHUNK_LEN * size_of::<Origin>() + self.shard_bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::search::mix;

    #[test]
    fn records_each_state_once_with_its_path() {
        let mut seen = VisitedSet::default();
        assert_eq!(seen.insert(10, Origin::new(None, 3)), Ok(Some(0)));
        assert_eq!(seen.insert(20, Origin::new(Some(0), 5)), Ok(Some(1)));
        assert_eq!(seen.insert(10, Origin::new(Some(1), 9)), Ok(None));
        assert_eq!(seen.insert(30, Origin::new(Some(1), 7)), Ok(Some(2)));
        assert_eq!(seen.choices(2), [3, 5, 7]);
        assert_eq!(seen.choices(0), [3]);
        assert_eq!(seen.len(), 3);
    }

    #[test]
    fn a_state_takes_at_most_32_bytes_once_there_are_many() {
        let mut seen = VisitedSet::default();
        for number in 0..2_000_000_u32 {
            let fingerprint = mix(u64::from(number));
            let peak = seen.bytes() + seen.growth(shard_of(fingerprint), 1);
            assert_eq!(seen.insert(fingerprint, Origin::new(number.checked_sub(1), 0)), Ok(Some(number)));
            let (bytes, states) = (peak.max(seen.bytes()), seen.len());
            assert!(states < 100_000 || bytes <= 32 * states, "{bytes} bytes for {states} states");
        }
    }
}
