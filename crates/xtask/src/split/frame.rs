//! The functions that a frame leaves to its second file, because playing a run does not need them.
//!
//! A frame calls a stub correctly too, but then has to wait for that file. A browser case fails if playing does.

use super::deferred::is_worth_deferring;
use super::linked::Linked;
use super::module::Module;
use std::collections::BTreeSet;

/// The paths that only the whole page, a dialog, a node's menu or another view than the stage uses.
const UNNEEDED: &[&str] = &[
    "authoring::",
    "chaos::",
    "course::",
    "drawing::diagram::",
    "engine::search::",
    "explain::code::",
    "export::",
    "i18n::syntax::",
    "i18n::testing::",
    "page::controls::test_card::",
    "page::effects::checker::",
    "page::panels::inspector::",
    "page::panels::spacetime::",
    "page::panels::stage::actions::",
    "page::panels::stage::popover::",
    "page::panels::zookeeper::ZooKeeperPanel",
    "page::panels::zookeeper::console::",
    "page::panels::zookeeper::request_chart::",
    "page::panels::zookeeper::transcript::",
    "page::panels::zookeeper::tree::",
    "page::panels::zookeeper::znode::",
    "page::screens::app::",
    "page::screens::course::",
    "page::screens::dialogs::",
    "page::screens::dock::",
    "page::screens::editor::",
    "page::screens::exercise::hints::",
    "page::screens::header::",
    "page::screens::lecture::",
    "page::screens::protocol_switch::",
    "page::screens::settings::",
    "page::state::editor::",
    "page::state::import::",
    "page::state::route::place::",
    "page::state::run::status::original_of",
    "page::state::storage::progress::",
    "scenario::assist::",
    "scenario::gallery::",
    "session::checking::check::",
    "session::checking::example::",
    "session::checking::omission::",
    "session::exercises::proposals::",
    "session::checking::shortfall::",
];

pub(super) fn deferred(module: &Module<'_>, linked: &Linked) -> BTreeSet<u32> {
    let is_listed = |index: &u32| module.function(*index).is_some_and(|function| is_unneeded(&function.name));
    let unneeded: BTreeSet<_> = module.own().filter(is_listed).collect();
    unneeded.iter().copied().filter(|index| is_worth_deferring(*index, module, linked, &unneeded)).collect()
}

/// Drop glue and the methods of `Option` stay, because the player also runs them on absent values.
fn is_unneeded(name: &str) -> bool {
    let stays = ["core::ptr::drop_in_place", "<core::option::Option"].iter().any(|start| name.starts_with(start));
    let is_listed = |path: &str| {
        let is_tla = path.starts_with("protocols::") && path.split("::").nth(2) == Some("tla");
        is_tla || UNNEEDED.iter().any(|prefix| path.starts_with(prefix))
    };
    !stays && name.split("paxos_playground::").skip(1).any(is_listed)
}

#[cfg(test)]
mod tests {
    use super::is_unneeded;

    #[test]
    fn a_listed_path_is_deferred_without_its_drop_glue() {
        assert!(is_unneeded("<paxos_playground::protocols::zab::tla::MODULE::{closure#0} as FnOnce>::call_once"));
        assert!(is_unneeded("<yew::html::CreateRunner<paxos_playground::page::screens::app::App> as Runnable>::run"));
        assert!(!is_unneeded("core::ptr::drop_in_place::<Option<paxos_playground::page::state::editor::Editor>>"));
    }
}
