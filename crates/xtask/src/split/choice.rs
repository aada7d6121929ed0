//! Decides which functions move to the second file, and what each file needs from the other.

use super::module::Module;
use std::collections::{BTreeMap, BTreeSet};
use wasmparser::ExternalKind;

pub struct Choice {
    pub moved: BTreeSet<u32>,
    /// The moved functions that leave a stub, each with the table slot that the stub calls.
    pub stubs: BTreeMap<u32, u32>,
    /// The functions that stay in the first file and are called from the second.
    pub shared: BTreeSet<u32>,
    /// The required size of table 0, the function table.
    pub table_size: u64,
}

impl Choice {
    /// Moves the `deferred` functions, and every function that is reachable only through them.
    pub fn new(module: &Module<'_>, deferred: &BTreeSet<u32>) -> Self {
        let reached = reachable(module, deferred);
        let moved: BTreeSet<_> =
            module.own().filter(|index| deferred.contains(index) || !reached.contains(index)).collect();
        let slots: BTreeMap<_, _> = module.slots.iter().map(|(slot, function)| (*function, *slot)).collect();
        let mut table_size = module.tables.first().map_or(0, |table| table.initial);
        let mut new_slot = || {
            table_size += 1;
            table_size as u32 - 1
        };
        let with_slot = |index: &u32| (*index, slots.get(index).copied().unwrap_or_else(&mut new_slot));
        let stubs = reached.intersection(deferred).map(with_slot).collect();
        let calls = moved.iter().filter_map(|index| module.function(*index)).flat_map(|function| &function.calls);
        let shared = calls.copied().filter(|index| !moved.contains(index)).collect();
        Self { moved, stubs, shared, table_size }
    }
}

/// Returns the functions that are reachable from the exports and the function table. Includes the `deferred` functions
/// that it reaches, but does not follow their calls.
fn reachable(module: &Module<'_>, deferred: &BTreeSet<u32>) -> BTreeSet<u32> {
    let exported = module.exports.iter().filter(|export| export.kind == ExternalKind::Func).map(|export| export.index);
    let mut pending: Vec<_> = exported.chain(module.slots.values().copied()).collect();
    let mut reached = BTreeSet::new();
    while let Some(index) = pending.pop() {
        if reached.insert(index)
            && !deferred.contains(&index)
            && let Some(function) = module.function(index)
        {
            pending.extend(&function.calls);
        }
    }
    reached
}
