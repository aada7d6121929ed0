//! A sorted map for messages in flight. Most runs have a few of them, and an election of 99 servers has 100,000.

use super::Map;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

const MAX_CHUNK_LEN: usize = 128;

/// A sorted map whose copies share chunks. While it is small it is one sorted vector, which needs no allocation per
/// entry. When it is large, a change moves or copies only one chunk.
#[derive(Clone, Debug)]
pub struct ChunkedMap<K, V> {
    /// The chunks, in key order. Only an empty map has an empty chunk.
    chunks: Vec<Arc<Vec<(K, V)>>>,
    /// For each chunk after the first, a lower bound on its keys. A lookup searches these bounds and then reads only
    /// one chunk.
    bounds: Vec<K>,
    /// The simulation asks for the length before every event, so summing the chunks would be too slow.
    len: usize,
}

impl<K, V> Default for ChunkedMap<K, V> {
    fn default() -> Self {
        Self { chunks: vec![Arc::default()], bounds: Vec::new(), len: 0 }
    }
}

impl<K, V> ChunkedMap<K, V> {
    pub fn len(&self) -> usize {
        self.len
    }

    pub(crate) fn first_key(&self) -> Option<&K> {
        self.chunks[0].first().map(|(key, _)| key)
    }

    pub fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        self.chunks.iter().flat_map(|chunk| chunk.iter()).map(|(key, value)| (key, value))
    }

    pub fn keys(&self) -> impl Iterator<Item = &K> {
        self.iter().map(|(key, _)| key)
    }

    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }
}

impl<K: Ord + Clone, V: Clone> ChunkedMap<K, V> {
    /// Returns the index of the key's chunk, and the result of a binary search for the key in that chunk.
    fn locate(&self, key: &K) -> (usize, Result<usize, usize>) {
        let chunk = self.bounds.partition_point(|bound| bound <= key);
        (chunk, self.chunks[chunk].binary_search_by(|(other, _)| other.cmp(key)))
    }

    pub fn contains_key(&self, key: &K) -> bool {
        self.get(key).is_some()
    }

    pub fn get(&self, key: &K) -> Option<&V> {
        let (chunk, index) = self.locate(key);
        index.ok().map(|index| &self.chunks[chunk][index].1)
    }

    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let (chunk, index) = self.locate(key);
        index.ok().map(|index| &mut Arc::make_mut(&mut self.chunks[chunk])[index].1)
    }

    pub(crate) fn get_or_default(&mut self, key: K) -> &mut V
    where
        V: Default,
    {
        if let (chunk, Ok(index)) = self.locate(&key) {
            return &mut Arc::make_mut(&mut self.chunks[chunk])[index].1;
        }
        self.insert(key.clone(), V::default());
        self.get_mut(&key).expect("the key was just inserted")
    }

    pub fn insert(&mut self, key: K, value: V) {
        let (chunk, index) = self.locate(&key);
        let entries = Arc::make_mut(&mut self.chunks[chunk]);
        match index {
            Ok(index) => entries[index].1 = value,
            Err(index) => {
                entries.insert(index, (key, value));
                self.len += 1;
            }
        }
        if entries.len() >= MAX_CHUNK_LEN {
            let upper = entries.split_off(MAX_CHUNK_LEN / 2);
            self.bounds.insert(chunk, upper[0].0.clone());
            self.chunks.insert(chunk + 1, Arc::new(upper));
        }
    }

    pub fn remove(&mut self, key: &K) -> Option<V> {
        let (chunk, index) = self.locate(key);
        let index = index.ok()?;
        let (_, value) = Arc::make_mut(&mut self.chunks[chunk]).remove(index);
        self.len -= 1;
        if self.chunks[chunk].is_empty() && self.chunks.len() > 1 {
            self.chunks.remove(chunk);
            self.bounds.remove(chunk.saturating_sub(1));
        }
        Some(value)
    }

    pub(crate) fn to_flat(&self) -> Map<K, V> {
        self.iter().map(|(key, value)| (key.clone(), value.clone())).collect()
    }
}

impl<K: Ord + Clone, V: Clone> std::ops::Index<&K> for ChunkedMap<K, V> {
    type Output = V;

    fn index(&self, key: &K) -> &V {
        self.get(key).expect("the key is in the map")
    }
}

impl<K: Ord + Clone, V: Clone> FromIterator<(K, V)> for ChunkedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut map = Self::default();
        entries.into_iter().for_each(|(key, value)| map.insert(key, value));
        map
    }
}

/// Compares entries, because equal maps can be split into different chunks.
impl<K: PartialEq, V: PartialEq> PartialEq for ChunkedMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<K: Eq, V: Eq> Eq for ChunkedMap<K, V> {}

impl<K: Hash, V: Hash> Hash for ChunkedMap<K, V> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.len().hash(state);
        self.iter().for_each(|entry| entry.hash(state));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    #[test]
    fn behaves_like_a_btree_while_it_grows_and_drains() {
        let (mut map, mut model) = (ChunkedMap::default(), BTreeMap::new());
        for step in 0..5_000_u32 {
            let key = step * 7_919 % 2_003;
            if step % 3 == 0 {
                assert_eq!(map.remove(&key), model.remove(&key));
            } else {
                map.insert(key, step);
                model.insert(key, step);
            }
            assert_eq!((map.len(), map.get(&(key / 2))), (model.len(), model.get(&(key / 2))));
        }
        let copy = map.clone();
        for (key, value) in &model {
            assert_eq!(map.first_key(), Some(key));
            assert_eq!(map.remove(key), Some(*value));
        }
        assert_eq!((map.len(), map.first_key()), (0, None));
        assert_eq!(copy, model.into_iter().collect());
    }

    #[test]
    fn a_change_copies_one_chunk() {
        let map: ChunkedMap<u32, ()> = (0..10_000).map(|key| (key, ())).collect();
        let mut copy = map.clone();
        copy.remove(&5_000);
        let shared = map.chunks.iter().zip(&copy.chunks).filter(|(one, other)| Arc::ptr_eq(one, other)).count();
        assert!(shared > 10 && shared == map.chunks.len() - 1);
    }
}
