//! Small sorted collections. Most collections in a cluster state have only a few entries. Sorted vectors are fast to
//! clone, compare and hash, and need a tenth of a tree's code in WebAssembly.

use super::{Canonical, Projection};
use litemap::LiteMap;

/// A map sorted by key. Insertion and removal take linear time.
pub type Map<K, V> = LiteMap<K, V>;

/// A sorted set. Insertion and removal take linear time.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Set<T>(Map<T, ()>);

impl<T> Default for Set<T> {
    fn default() -> Self {
        Self(Map::new_vec())
    }
}

impl<T: Ord> Set<T> {
    /// Returns whether the item was newly inserted.
    pub fn insert(&mut self, item: T) -> bool {
        self.0.insert(item, ()).is_none()
    }

    /// Returns whether the item was present.
    pub fn remove(&mut self, item: &T) -> bool {
        self.0.remove(item).is_some()
    }

    pub fn contains(&self, item: &T) -> bool {
        self.0.contains_key(item)
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn first(&self) -> Option<&T> {
        self.0.first().map(|(item, ())| item)
    }

    pub fn iter(&self) -> SetIter<'_, T> {
        self.0.as_slice().iter().map(|(item, ())| item)
    }
}

/// An iterator over a [`Set`] in ascending order.
pub type SetIter<'a, T> = std::iter::Map<std::slice::Iter<'a, (T, ())>, fn(&'a (T, ())) -> &'a T>;

impl<'a, T: Ord> IntoIterator for &'a Set<T> {
    type Item = &'a T;
    type IntoIter = SetIter<'a, T>;

    fn into_iter(self) -> SetIter<'a, T> {
        self.iter()
    }
}

impl<T: Canonical + Ord> Canonical for Set<T> {
    fn project(&self, out: &mut Projection) {
        out.all(self.iter());
    }
}
