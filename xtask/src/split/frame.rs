//! The functions that a frame leaves to its second file, because playing a run does not need them.
//!
//! A frame calls a stub correctly too, but then has to wait for that file. A browser case fails if playing does.

use super::deferred::is_worth_deferring;
use super::linked::Linked;
use super::module::Module;
use std::collections::BTreeSet;

/// The modules that only the whole page or a dialog uses.
const UNNEEDED: [&str; 27] = [
    "authoring::",
    "chaos::",
    "course::",
    "engine::search::",
    "export::",
    "i18n::syntax::",
    "page::effects::checker::",
    "page::screens::app::",
    "page::screens::course::",
    "page::screens::dialogs::",
    "page::screens::dock::",
    "page::screens::editor::",
    "page::screens::header::",
    "page::screens::lecture::",
    "page::screens::protocol_switch::",
    "page::screens::settings::",
    "page::state::editor::",
    "page::state::import::",
    "page::state::run::status::original_of",
    "page::state::storage::progress::",
    "scenario::assist::",
    "scenario::gallery::",
    "session::check::",
    "session::example::",
    "session::omission::",
    "session::proposals::",
    "session::shortfall::",
];

pub(super) fn deferred(module: &Module<'_>, linked: &Linked) -> BTreeSet<u32> {
    let is_unneeded = |index: &u32| {
        let mut paths = module.function(*index).into_iter().flat_map(|it| it.name.split("paxos_playground::").skip(1));
        paths.any(|path| UNNEEDED.iter().any(|prefix| path.starts_with(prefix)))
    };
    let unneeded: BTreeSet<_> = module.own().filter(is_unneeded).collect();
    unneeded.iter().copied().filter(|index| is_worth_deferring(*index, module, linked, &unneeded)).collect()
}
