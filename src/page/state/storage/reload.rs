//! Finds a history entry's number again after a reload has lost it.
//!
//! Chromium reloads the address that the entry had when the reload began. If the page saves its run after that, the
//! new page can start with the old address and without `history.state`.

use super::tab::TabEntry;
use super::{Area, Storage, fingerprint};

/// Holds the current entry's number, and the fingerprints of its latest links. `rescue.js` removes it with the runs.
const KEY: &str = "paxos-run:entry";
/// The user can go on working during a slow reload, and each save changes the link.
const MAX_LINKS: usize = 16;

fn link_word(entry: &TabEntry) -> String {
    fingerprint(entry.link.as_deref().unwrap_or_default()).to_string()
}

/// Notes that the current entry's run is saved under this number.
pub(super) fn remember(storage: &dyn Storage, entry: &TabEntry, number: &str) {
    let (old, link) = (storage.get(Area::Tab, KEY).unwrap_or_default(), link_word(entry));
    let earlier = old.strip_prefix(number).unwrap_or_default().split_whitespace();
    let words: Vec<&str> = [number, link.as_str()].into_iter().chain(earlier.take(MAX_LINKS - 1)).collect();
    let _ = storage.set(Area::Tab, KEY, &words.join(" "));
}

/// Call this when the browser arrives at an entry, which may have the same link as the one before.
pub(super) fn forget(storage: &dyn Storage) {
    storage.remove(Area::Tab, KEY);
}

pub(super) fn restore_number(storage: &dyn Storage) {
    let (entry, note) = (storage.entry(), storage.get(Area::Tab, KEY).unwrap_or_default());
    let (Some((number, links)), link) = (note.split_once(' '), link_word(&entry)) else { return };
    if entry.number.is_none() && links.split(' ').any(|known| known == link) && storage.was_reloaded() {
        storage.replace_entry(&TabEntry { number: Some(number.to_owned()), ..entry });
    }
}
