//! An interner, which stores each distinct value once and identifies it by a number.

use super::hash;
use hashbrown::HashTable;
use std::hash::Hash;

/// Distinct values, numbered in insertion order.
#[derive(Clone, Debug)]
pub(super) struct Interner<T> {
    values: Vec<(u64, T)>,
    numbers: HashTable<u32>,
}

impl<T> Default for Interner<T> {
    fn default() -> Self {
        Self { values: Vec::new(), numbers: HashTable::new() }
    }
}

impl<T: Eq + Hash> Interner<T> {
    /// Returns the value's id, inserting the value if it is new.
    pub fn intern(&mut self, value: T) -> u32 {
        let sum = hash(&value);
        let values = &self.values;
        let same = |number: &u32| values[*number as usize].1 == value;
        if let Some(number) = self.numbers.find(sum, same) {
            return *number;
        }
        let number = u32::try_from(self.values.len()).expect("the limit on states keeps ids within u32");
        self.numbers.insert_unique(sum, number, |number| values[*number as usize].0);
        self.values.push((sum, value));
        number
    }

    /// Returns the value with this id.
    pub fn get(&self, number: u32) -> &T {
        &self.values[number as usize].1
    }

    /// Returns the hash of the value with this id. The hash does not depend on the id.
    pub fn hash(&self, number: u32) -> u64 {
        self.values[number as usize].0
    }

    pub fn len(&self) -> usize {
        self.values.len()
    }
}
