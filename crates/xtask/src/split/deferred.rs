//! The recorded list of functions that the first screen could call but does not.
//!
//! The list names the functions that move to the second file, and unlisted functions stay by default. This covers
//! functions that are new, renamed, or merged with an identical function. Keeping them costs bytes but never blocks the
//! page. Two checks notice a stale list: the size limit, and a browser test that fails if the first screen calls a
//! stub.

use super::choice::Choice;
use super::linked::Linked;
use super::module::{Function, Module};
use crate::progress::note;
use anyhow::Result;
use std::collections::BTreeSet;

pub const FILE: &str = "crates/xtask/deferred.txt";
const HEADER: &str = "# Functions that load after the first screen. Do not edit: `./dev record` writes this file.\n";

/// A function is deferred only if that saves more than this many bytes. Stubs take space too. Small helpers are also
/// the most likely to be needed in another browser or after a small edit.
const MIN_SAVED_BYTES: usize = 200;

/// Returns the text of the list, given the indices of the functions that the first screen called.
pub fn list(wasm: &[u8], linker_output: &[u8], called: &BTreeSet<u32>) -> Result<String> {
    let (module, linked) = (Module::read(wasm)?, Linked::read(linker_output)?);
    let name_of = |index: &u32| module.function(*index).map(|function| stable_name(&function.name));
    let needed: BTreeSet<_> = called.iter().filter_map(name_of).collect();
    let unused = module.own().filter(|index| name_of(index).is_some_and(|name| !needed.contains(&name))).collect();
    let deferred = module.own().filter(|index| is_worth_deferring(*index, &module, &linked, &unused)).collect();
    let names: BTreeSet<_> = Choice::new(&module, &deferred).stubs.keys().filter_map(name_of).collect();
    Ok(names.iter().fold(HEADER.to_owned(), |text, name| text + name + "\n"))
}

/// Returns the functions that `list` names. Warns if many of its names no longer exist.
pub(super) fn resolve(module: &Module<'_>, list: &str) -> BTreeSet<u32> {
    let listed: BTreeSet<_> = list.lines().filter(|line| !line.starts_with('#')).collect();
    let entry = |(index, function): (u32, &Function<'_>)| Some((index, *listed.get(&*stable_name(&function.name))?));
    let (deferred, found): (_, BTreeSet<_>) = module.own().zip(&module.functions).filter_map(entry).unzip();
    let (missing, total) = (listed.len() - found.len(), listed.len());
    if missing * 10 > total {
        note(&format!("{FILE} is stale: {missing} of its {total} functions are not in this build. Run ./dev record."));
    }
    deferred
}

/// Whether deferring an unused function saves more than [`MIN_SAVED_BYTES`]. Counts the function, the unused functions
/// that it can reach, and their data.
pub(super) fn is_worth_deferring(index: u32, module: &Module<'_>, linked: &Linked, unused: &BTreeSet<u32>) -> bool {
    let (mut functions, mut statics) = (vec![index], Vec::<usize>::new());
    let (mut seen_functions, mut seen_statics) = (BTreeSet::new(), BTreeSet::new());
    let mut bytes = 0;
    while bytes <= MIN_SAVED_BYTES {
        if let Some(index) = statics.pop() {
            if seen_statics.insert(index) {
                bytes += linked.statics[index].addresses.len();
                statics.extend(&linked.statics[index].points_at);
            }
            continue;
        }
        let Some(index) = functions.pop() else { return false };
        if unused.contains(&index)
            && seen_functions.insert(index)
            && let Some(function) = module.function(index)
        {
            bytes += function.size;
            functions.extend(&function.calls);
            statics.extend(linked.used_by.get(function.symbol).into_iter().flatten());
        }
    }
    true
}

/// Shortens a demangled name, so that unrelated edits do not change it. Keeps the last two segments of each path.
/// Removes closure numbers and the number that LLVM appends to a duplicate name.
fn stable_name(name: &str) -> String {
    let name = name.split('.').next().unwrap_or(name);
    let mut stable = String::new();
    for piece in name.split_inclusive(|c: char| !c.is_alphanumeric() && c != '_' && c != ':') {
        let path = piece.trim_end_matches(|c: char| !c.is_alphanumeric() && c != '_');
        // A piece that starts with `::` continues a path, as in `<Type as Trait>::method`.
        let cut = path.rmatch_indices("::").nth(1).filter(|_| !path.starts_with("::"));
        if stable.ends_with('#') {
            stable += "}";
            continue;
        }
        stable += &piece[cut.map_or(0, |(at, _)| at + 2)..];
    }
    stable
}

#[cfg(test)]
mod tests {
    use super::stable_name;

    #[test]
    fn names_survive_moved_folders_and_renumbering() {
        assert_eq!(stable_name("<app::ui::menu::Menu as core::fmt::Debug>::fmt.15"), "<menu::Menu as fmt::Debug>::fmt");
        assert_eq!(stable_name("core::ptr::drop_in_place::<[a::b::C; 4]>"), "ptr::drop_in_place::<[b::C; 4]>");
        assert_eq!(stable_name("<a::b::C>::run::inner::{closure#1}"), "<b::C>::run::inner::{closure#}");
    }
}
