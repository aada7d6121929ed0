//! Recognizes code whose last run never ended.
//!
//! A tab marks code in local storage before running it, and removes the mark shortly afterwards. A frozen tab cannot
//! remove its mark, so the mark grows old.

use super::{Area, Storage, fingerprint};
use paxos_session::scenario::{Scenario, link};

/// The code's fingerprint follows. The value is the time of marking.
const KEY: &str = "paxos-running-1/";
/// How long a tab leaves a mark. This covers the editor's pauses between a key and the review of the whole run.
pub const MARK_MILLISECONDS: u16 = 1_500;
/// A younger mark may belong to a healthy tab, whose timers are up to a second late in the background.
const STUCK_AFTER_MILLISECONDS: u64 = 3_000;
const MAX_MARKS: usize = 100;

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Mark(u64);

impl Mark {
    pub fn of(code: &str) -> Self {
        Self(fingerprint(code.trim_end()))
    }

    fn key(self) -> String {
        format!("{KEY}{}", self.0)
    }

    pub fn set(self, storage: &dyn Storage) {
        let marks = all(storage);
        if let Some((oldest, _)) = marks.iter().min_by_key(|(_, at)| *at).filter(|_| marks.len() >= MAX_MARKS) {
            oldest.remove(storage);
        }
        let _ = storage.set(Area::Local, &self.key(), &storage.unix_milliseconds().to_string());
    }

    pub fn set_at(self, storage: &dyn Storage) -> Option<u64> {
        storage.get(Area::Local, &self.key())?.parse().ok()
    }

    pub fn remove(self, storage: &dyn Storage) {
        storage.remove(Area::Local, &self.key());
    }
}

fn all(storage: &dyn Storage) -> Vec<(Mark, u64)> {
    let read = |key: String| {
        let mark = Mark(key.strip_prefix(KEY)?.parse().ok()?);
        Some((mark, mark.set_at(storage)?))
    };
    storage.keys(Area::Local).into_iter().filter_map(read).collect()
}

/// All code whose last run never ended.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct StuckCode(Vec<Mark>);

impl StuckCode {
    pub(super) fn read(storage: &dyn Storage) -> Self {
        let now = storage.unix_milliseconds();
        let old = all(storage).into_iter().filter(|(_, at)| now.abs_diff(*at) >= STUCK_AFTER_MILLISECONDS);
        Self(old.map(|(mark, _)| mark).collect())
    }

    pub fn contains(&self, code: &str) -> bool {
        !code.is_empty() && self.0.contains(&Mark::of(code))
    }

    pub fn remove(&mut self, mark: Mark) {
        self.0.retain(|other| *other != mark);
    }

    /// Returns the link's scenario if its code is stuck.
    pub fn in_link(&self, fragment: &str) -> Option<Scenario> {
        if self.0.is_empty() {
            return None;
        }
        Some(link::decode(fragment).ok()?.scenario).filter(|scenario| self.contains(scenario.settings.code()))
    }
}
