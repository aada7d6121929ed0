//! Saves a change of the editor's text. A tab overwrites only the version that it has seen.

use super::{KeepError, add, check_length, save};
use crate::course::Level;
use crate::page::state::storage::scenarios::{self, OwnScenario};
use crate::page::state::storage::{Area, CODE_KEY, Storage};
use crate::scenario::{code_section, with_code};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A text as this tab saved it last, or as it was before the first change.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Version {
    /// Its id in *My scenarios*, if known.
    pub id: Option<u64>,
    pub text: Rc<str>,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Edit {
    pub level: Option<&'static Level>,
    pub old: Version,
    pub text: Rc<str>,
}

impl Edit {
    pub fn keep(self, storage: &dyn Storage) -> Result<Version, KeepError> {
        let id = match self.level {
            Some(level) => self.keep_code(storage, level).map(|()| None)?,
            // An emptied editor or a pasted link is no scenario.
            None if self.text.split_whitespace().nth(1).is_none() => None,
            None => Some(self.keep_scenario(storage)?),
        };
        Ok(Version { id, text: self.text })
    }

    fn keep_scenario(&self, storage: &dyn Storage) -> Result<u64, KeepError> {
        let (old, at) = (&self.old, storage.unix_milliseconds());
        let has_text = |scenario: &OwnScenario, text: &str| scenario.text.trim_end() == text.trim_end();
        // Of two equal texts, the later one is a copy, which must stay as it is.
        let find =
            |text: &str| scenarios::all(storage).into_iter().filter(|it| has_text(it, text)).min_by_key(|it| it.id);
        let edited = old.id.map_or_else(|| find(&old.text), |id| scenarios::read(storage, id));
        let edited = edited.filter(|it| has_text(it, &old.text) && !replaces_most(&old.text, &self.text));
        match edited.or_else(|| find(&self.text)) {
            Some(stored) if stored.text == self.text => Ok(stored.id),
            Some(stored) => save(storage, &OwnScenario { at, text: self.text.clone(), ..stored }),
            None => add(storage, "", &self.text, at),
        }
    }

    fn keep_code(&self, storage: &dyn Storage, level: &Level) -> Result<(), KeepError> {
        let (key, old, new) = ([CODE_KEY, level.id].concat(), code_of(&self.old.text), code_of(&self.text));
        let is_unchanged = |code| level.language_of_unchanged(code).is_some();
        if old == new || (is_unchanged(old) && is_unchanged(new)) {
            return Ok(());
        }
        check_length(new)?;
        // Another tab has written this code, and a level has room for only one.
        if let Some(other) = storage.get(Area::Local, &key).filter(|code| ![old, new].contains(&code.trim_end())) {
            add(storage, "", &with_code(level.text, &other), storage.unix_milliseconds())?;
        }
        if is_unchanged(new) {
            storage.remove(Area::Local, &key);
            return Ok(());
        }
        storage.set(Area::Local, &key, new).map_err(KeepError::Browser)
    }
}

fn code_of(text: &str) -> &str {
    code_section(text).map_or("", |section| section.code.trim_end())
}

/// Whether one change removes at least half of the lines, as pasting another scenario does. A key changes at most two.
fn replaces_most(old: &str, new: &str) -> bool {
    let [old, new] = [old, new].map(|text| text.lines().map(str::trim).collect::<BTreeSet<_>>());
    let removed = old.difference(&new).count();
    removed > 2 && 2 * removed >= old.len()
}
