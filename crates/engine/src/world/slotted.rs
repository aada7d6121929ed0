//! A set of facts indexed by slot.

use crate::node::{PersistentVec, Relabeling, Renamed, Set, Slot};
use std::sync::Arc;

/// A fact about a slot.
pub trait OfSlot {
    fn slot(&self) -> Slot;
}

/// A sorted, grow-only set of facts. Cloning, and access to recent slots, take constant time.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct SlotSet<T> {
    slots: PersistentVec<Arc<Set<T>>>,
    len: usize,
}

impl<T> Default for SlotSet<T> {
    fn default() -> Self {
        Self { slots: PersistentVec::default(), len: 0 }
    }
}

impl<T: OfSlot + Ord + Clone> SlotSet<T> {
    pub fn insert(&mut self, fact: T) {
        let index = index_of(fact.slot());
        while self.slots.len() <= index {
            self.slots.push(Arc::default());
        }
        if let Some(slot) = self.slots.get_mut(index) {
            self.len += usize::from(Arc::make_mut(slot).insert(fact));
        }
    }

    pub fn contains(&self, fact: &T) -> bool {
        self.slots.get(index_of(fact.slot())).is_some_and(|slot| slot.contains(fact))
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns all facts in slot order.
    pub fn iter(&self) -> impl Iterator<Item = &T> {
        self.slots.iter().flat_map(|slot| slot.iter())
    }

    /// Returns the facts of one slot, in order.
    pub fn of(&self, slot: Slot) -> impl Iterator<Item = &T> + Clone {
        self.slots.get(index_of(slot)).into_iter().flat_map(|slot| slot.iter())
    }

    /// Returns one past the highest slot with a fact.
    pub fn end(&self) -> Slot {
        self.slots.len() as Slot
    }

    /// Returns the facts added since `before`, an earlier version of this set, in slot order.
    pub fn since<'a>(&'a self, before: &'a Self) -> impl Iterator<Item = &'a T> {
        let nothing = None;
        let known = before.slots.iter().map(Some).chain(std::iter::repeat(nothing));
        let changed =
            self.slots.iter().zip(known).filter(|(now, before)| before.is_none_or(|before| !Arc::ptr_eq(now, before)));
        changed
            .flat_map(|(now, before)| now.iter().filter(move |fact| before.is_none_or(|before| !before.contains(fact))))
    }
}

fn index_of(slot: Slot) -> usize {
    usize::try_from(slot).unwrap_or(usize::MAX)
}

impl<T: OfSlot + Ord + Clone + Renamed> Renamed for SlotSet<T> {
    fn renamed(&self, renaming: &Relabeling) -> Self {
        let mut renamed = Self::default();
        self.iter().for_each(|fact| renamed.insert(fact.renamed(renaming)));
        renamed
    }
}
