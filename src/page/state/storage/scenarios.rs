//! The layout of *My scenarios* in local storage. Each scenario has its own key, so two tabs never rewrite one list.

use super::{Area, Storage, StorageError};
use std::rc::Rc;

/// The scenario's id follows. The value is a line with the time and the name, and then the text.
const KEY: &str = "paxos-scenario-1/";
/// The longest text that is kept. It leaves room for a text that is too long to be played.
pub const MAX_KEPT_BYTES: usize = 200_000;
/// What browsers grant a site in local storage. Runs and levels' code count too.
pub const STORAGE_BYTES: usize = 5 << 20;

#[derive(Clone, PartialEq, Debug)]
pub struct OwnScenario {
    pub id: u64,
    /// The time of the last change to the text, in Unix milliseconds.
    pub at: u64,
    /// One line. It is empty until the user renames the scenario.
    pub name: String,
    /// The text as typed, which may have errors.
    pub text: Rc<str>,
}

fn key(id: u64) -> String {
    format!("{KEY}{id}")
}

pub fn ids(storage: &dyn Storage) -> Vec<u64> {
    storage.keys(Area::Local).iter().filter_map(|key| key.strip_prefix(KEY)?.parse().ok()).collect()
}

pub fn all(storage: &dyn Storage) -> Vec<OwnScenario> {
    ids(storage).into_iter().filter_map(|id| read(storage, id)).collect()
}

pub fn read(storage: &dyn Storage, id: u64) -> Option<OwnScenario> {
    let stored = storage.get(Area::Local, &key(id))?;
    let (head, text) = stored.split_once('\n')?;
    let (at, name) = head.split_once(' ')?;
    Some(OwnScenario { id, at: at.parse().ok()?, name: name.to_owned(), text: text.into() })
}

pub fn write(storage: &dyn Storage, OwnScenario { id, at, name, text }: &OwnScenario) -> Result<(), StorageError> {
    storage.set(Area::Local, &key(*id), &format!("{at} {name}\n{text}"))
}

pub fn remove(storage: &dyn Storage, id: u64) {
    storage.remove(Area::Local, &key(id));
}
