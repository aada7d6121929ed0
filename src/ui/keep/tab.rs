//! Saves this tab's runs, so that they survive a reload and a discarded or reopened tab.
//!
//! Each history entry with a saved run has a number in `history.state`. Session storage holds the run under that
//! number, so Back also restores it. If session storage is unavailable, `history.state` holds the run itself.

use crate::ui::platform::{self, KeepError};
use std::cell::RefCell;

/// The key prefix, followed by the number of a history entry. `boot.js` also looks for these keys.
const KEY: &str = "paxos-run-";
/// The separator between timestamp and link records whether the run was changed or only viewed.
const CHANGED: char = '+';
const SEEN: char = '-';

/// An entry in the tab's history.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Place {
    /// The value of `history.state`: the entry's number or, as a fallback, the run itself.
    number: Option<String>,
    /// The link in the entry's URL.
    pub link: Option<String>,
}

/// A run saved with a history entry.
#[derive(Clone, PartialEq, Debug)]
pub struct Left {
    /// The timestamp of its copy in local storage, or 0 if there is none.
    pub at: u64,
    /// Whether the user changed the run.
    pub changed: bool,
    pub link: String,
}

thread_local! {
    /// The history entry of the displayed run.
    static SHOWN: RefCell<Place> = RefCell::default();
}

impl Place {
    /// Returns the browser's current entry.
    pub fn now() -> Self {
        Self { number: platform::place(), link: platform::address_hash() }
    }

    /// Returns the entry of the displayed run.
    pub fn shown() -> Self {
        SHOWN.with_borrow(Self::clone)
    }

    /// Makes this the entry of the displayed run.
    pub fn settle(self) {
        SHOWN.set(self);
    }

    /// Whether both entries refer to the same run.
    pub fn is(&self, other: &Self) -> bool {
        if self.number.is_some() { self.number == other.number } else { self == other }
    }

    pub fn left(&self) -> Option<Left> {
        let number = self.number.as_ref()?;
        Left::read(number).or_else(|| Left::read(&platform::kept_in_tab(&key(number))?))
    }

    /// Saves a run with this entry. Fails if the entry has no number and the browser has already navigated away.
    pub fn leave(&mut self, left: &Left) -> Result<(), KeepError> {
        let here = Self::now() == *self;
        let number = self.number.clone().filter(|number| Left::read(number).is_none());
        let number = number.or_else(|| here.then(|| platform::now_whole().to_string())).ok_or(KeepError::NoStorage)?;
        let kept = keep_under(&key(&number), &left.text());
        if kept.is_err() {
            platform::forget_in_tab(&key(&number));
        }
        if here {
            // `history.state` has its own quota, so it can take the run if session storage fails.
            self.stand_as(if kept.is_ok() { number } else { left.text() })
        } else {
            kept
        }
    }

    fn stand_as(&mut self, number: String) -> Result<(), KeepError> {
        if self.number.as_ref() != Some(&number) {
            self.number = Some(number);
            self.stand();
        }
        if platform::place() == self.number { Ok(()) } else { Err(KeepError::Full) }
    }

    /// Removes this entry's run from session storage.
    pub fn clear(&self) {
        if let Some(number) = &self.number {
            platform::forget_in_tab(&key(number));
        }
    }

    /// Overwrites the browser's current history entry with this one.
    pub fn stand(&self) {
        platform::stand_at(self.number.as_deref(), self.link.as_deref());
    }
}

fn key(number: &str) -> String {
    format!("{KEY}{number}")
}

/// Writes to session storage, evicting the oldest runs if it is full.
fn keep_under(key: &str, text: &str) -> Result<(), KeepError> {
    loop {
        let kept = platform::keep_in_tab(key, text);
        if kept != Err(KeepError::Full) {
            return kept;
        }
        let others = platform::keys_in_tab().into_iter().filter(|other| other.starts_with(KEY) && other != key);
        platform::forget_in_tab(&others.min().ok_or(KeepError::Full)?);
    }
}

impl Left {
    fn text(&self) -> String {
        format!("{}{}{}", self.at, if self.changed { CHANGED } else { SEEN }, self.link)
    }

    fn read(text: &str) -> Option<Self> {
        let (at, link) = text.split_once([CHANGED, SEEN])?;
        let changed = text[at.len()..].starts_with(CHANGED);
        Some(Self { at: at.parse().ok()?, changed, link: link.to_owned() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn saved_runs_round_trip() {
        for changed in [true, false] {
            let left = Left { at: 1_765_000_000_123, changed, link: "p1.a-b_c+".into() };
            assert_eq!(Left::read(&left.text()), Some(left));
        }
    }

    #[test]
    fn an_entry_number_does_not_parse_as_a_run() {
        assert_eq!(Left::read("1765000000123"), None);
        assert_eq!(Left::read("yesterday-p1.a"), None);
    }

    #[test]
    fn entries_are_identified_by_number_or_else_by_link() {
        let place = |number: Option<&str>, link: Option<&str>| Place {
            number: number.map(str::to_owned),
            link: link.map(str::to_owned),
        };
        assert!(place(Some("1"), Some("p1.a")).is(&place(Some("1"), None)));
        assert!(!place(Some("1"), None).is(&place(Some("2"), None)));
        assert!(!place(None, None).is(&place(None, Some("p1.a"))));
        assert!(place(None, Some("p1.a")).is(&place(None, Some("p1.a"))));
    }
}
