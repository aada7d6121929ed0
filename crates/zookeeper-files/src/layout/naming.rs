//! Names the servers after their folders.

use super::{Named, ServerFiles};
use crate::names::{is_backup, is_within};
use std::collections::{BTreeMap, BTreeSet};

/// Folder names that say what a folder holds, and so cannot name a server.
const GENERIC_NAMES: &[&str] = &[
    "",
    ".",
    "..",
    "version-2",
    "data",
    "datadir",
    "datalog",
    "datalogdir",
    "log",
    "logs",
    "txlog",
    "txnlog",
    "snapshots",
];
const DEFAULT_NAME: &str = "server";

/// Returns the names in a path that could name a server.
pub(super) fn names(folder: &str) -> impl DoubleEndedIterator<Item = &str> {
    folder.split(['/', '\\']).filter(|name| !GENERIC_NAMES.iter().any(|generic| name.eq_ignore_ascii_case(generic)))
}

/// Names the servers after the inputs if that tells them apart, and otherwise after their whole paths.
pub(super) fn with_names(root: &str, inputs: &[&str], servers: Vec<Named<'_>>) -> Vec<ServerFiles> {
    let long = distinct_names(&servers.iter().map(|(names, _)| &names[..]).collect::<Vec<_>>());
    let short = distinct_names(&servers.iter().map(|server| from_input(server, inputs)).collect::<Vec<_>>());
    let is_short_enough = short.iter().flatten().collect::<BTreeSet<_>>().len() == servers.len();
    let default = names(root).next_back().unwrap_or(DEFAULT_NAME);
    let mut named: BTreeMap<String, ServerFiles> = BTreeMap::new();
    for ((_, files), (long, short)) in servers.into_iter().zip(long.into_iter().zip(short)) {
        // A backup keeps the word that marks it.
        let base = if is_short_enough && !long.as_deref().is_some_and(is_backup) { short } else { long };
        let base = base.unwrap_or_else(|| default.to_owned());
        let mut numbered = (1..).map(|number| if number == 1 { base.clone() } else { format!("{base} ({number})") });
        let name = numbered.find(|name| !named.contains_key(name)).unwrap_or_default();
        named.insert(name.clone(), ServerFiles { name, ..files });
    }
    named.into_values().collect()
}

/// Leaves out the names of the folders above the input that holds the server.
fn from_input<'a>((all, files): &'a Named<'a>, inputs: &[&str]) -> &'a [&'a str] {
    let holds = |input: &&&str| is_within(&files.folder, input);
    let mut above = names(inputs.iter().filter(holds).min().copied().unwrap_or_default());
    let count = all.iter().take_while(|name| above.any(|other| other == **name)).count();
    &all[count.saturating_sub(1)..]
}

/// Names each path after the first folder that the others do not share.
fn distinct_names(paths: &[&[&str]]) -> Vec<Option<String>> {
    let is_common = |depth: &usize| {
        let names: BTreeSet<_> = paths.iter().map(|names| names.get(*depth)).collect();
        paths.len() > 1 && names.len() == 1 && !names.contains(&None)
    };
    let depth = (0..).take_while(is_common).count();
    let name = |names: &&[&str]| {
        let first = names.get(depth)?;
        let is_unique = paths.iter().filter(|other| other.get(depth) == Some(first)).count() == 1;
        Some(if is_unique { (*first).to_owned() } else { names[depth..].join("/") })
    };
    paths.iter().map(name).collect()
}
