//! The fake browser's storage, history and clock, all in memory.

use crate::page::state::storage::tab::TabEntry;
use crate::page::state::storage::{Area, Storage, StorageError};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

const UNIX_START_MILLISECONDS: u64 = 1_765_000_000_000;

/// Local storage or session storage.
#[derive(Default)]
struct Shelf {
    items: BTreeMap<String, String>,
    /// The maximum length of all keys and texts together.
    quota: Option<usize>,
    is_blocked: bool,
}

impl Shelf {
    fn size(&self) -> usize {
        self.items.iter().map(|(key, text)| key.len() + text.len()).sum()
    }
}

struct History {
    entries: Vec<TabEntry>,
    current: usize,
}

impl Default for History {
    fn default() -> Self {
        Self { entries: vec![TabEntry::default()], current: 0 }
    }
}

/// What a tab keeps across reloads. Clones share all of it.
#[derive(Clone, Default)]
pub struct MemoryStorage {
    local: Rc<RefCell<Shelf>>,
    session: Rc<RefCell<Shelf>>,
    history: Rc<RefCell<History>>,
    pub was_reloaded: Rc<Cell<bool>>,
    /// The page time in milliseconds.
    pub clock: Rc<Cell<f64>>,
}

impl MemoryStorage {
    /// Returns the storage of another tab in the same browser.
    pub fn for_new_tab(&self) -> Self {
        Self { local: self.local.clone(), clock: self.clock.clone(), ..Self::default() }
    }

    /// Makes both areas unavailable, as a sandbox does.
    pub fn block(&self) {
        for area in [Area::Local, Area::Tab] {
            self.shelf(area).replace(Shelf { is_blocked: true, ..Shelf::default() });
        }
    }

    /// Leaves room for only this many more characters.
    pub fn leave_room(&self, area: Area, room: usize) {
        let mut shelf = self.shelf(area).borrow_mut();
        shelf.quota = Some(shelf.size() + room);
    }

    /// Adds a history entry in place of those that Forward would reach.
    pub fn push(&self, entry: TabEntry) {
        let history = &mut *self.history.borrow_mut();
        history.current += 1;
        history.entries.truncate(history.current);
        history.entries.push(entry);
    }

    pub fn entry_count(&self) -> usize {
        self.history.borrow().entries.len()
    }

    pub fn travel(&self, steps: isize) {
        let history = &mut *self.history.borrow_mut();
        let target = history.current.checked_add_signed(steps).filter(|target| *target < history.entries.len());
        history.current = target.expect("the history has such an entry");
    }

    fn shelf(&self, area: Area) -> &RefCell<Shelf> {
        match area {
            Area::Local => &self.local,
            Area::Tab => &self.session,
        }
    }
}

impl Storage for MemoryStorage {
    fn get(&self, area: Area, key: &str) -> Option<String> {
        self.shelf(area).borrow().items.get(key).cloned()
    }

    fn set(&self, area: Area, key: &str, text: &str) -> Result<(), StorageError> {
        let mut shelf = self.shelf(area).borrow_mut();
        if shelf.is_blocked {
            return Err(StorageError::NoStorage);
        }
        let freed = shelf.items.get(key).map_or(0, |old| key.len() + old.len());
        if shelf.quota.is_some_and(|quota| shelf.size() - freed + key.len() + text.len() > quota) {
            return Err(StorageError::Full);
        }
        shelf.items.insert(key.to_owned(), text.to_owned());
        Ok(())
    }

    fn remove(&self, area: Area, key: &str) {
        self.shelf(area).borrow_mut().items.remove(key);
    }

    fn keys(&self, area: Area) -> Vec<String> {
        self.shelf(area).borrow().items.keys().cloned().collect()
    }

    fn entry(&self) -> TabEntry {
        let history = self.history.borrow();
        history.entries[history.current].clone()
    }

    fn replace_entry(&self, entry: &TabEntry) {
        let history = &mut *self.history.borrow_mut();
        history.entries[history.current] = entry.clone();
    }

    fn push_entry(&self) {
        self.push(TabEntry::default());
    }

    fn was_reloaded(&self) -> bool {
        self.was_reloaded.get()
    }

    fn unix_milliseconds(&self) -> u64 {
        UNIX_START_MILLISECONDS + self.clock.get() as u64
    }
}
