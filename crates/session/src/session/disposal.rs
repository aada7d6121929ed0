//! Frees the memory of a long run piece by piece.
//!
//! Freeing a run of 20,000 events at once would block the page for several frames. Which handle to a run goes last is
//! not known, so the owners of large lists hand them in here when they are dropped. No result depends on this.

use std::cell::{Cell, RefCell};

/// A list with fewer pieces is freed at once.
const MIN_PIECES: usize = 8;

thread_local! {
    static ON_WASTE: Cell<Option<fn()>> = const { Cell::new(None) };
    /// Each iterator frees one piece per step.
    static WASTE: RefCell<Vec<Box<dyn Iterator<Item = ()>>>> = const { RefCell::new(Vec::new()) };
}

/// From now on, keeps large lists for [`free_piece`]. `on_waste` is called whenever there begins to be something.
pub fn defer(on_waste: fn()) {
    ON_WASTE.set(Some(on_waste));
}

/// Returns false if nothing is left.
pub fn free_piece() -> bool {
    let Some(mut pieces) = WASTE.with_borrow_mut(Vec::pop) else { return false };
    if pieces.next().is_some() {
        WASTE.with_borrow_mut(|waste| waste.push(pieces));
    }
    true
}

/// Drops a list now, or in pieces of `piece_length` items.
pub(super) fn discard<T: 'static>(mut list: Vec<T>, piece_length: usize) {
    let Some(on_waste) = ON_WASTE.get().filter(|_| list.len() >= MIN_PIECES * piece_length) else { return };
    let free = move || (!list.is_empty()).then(|| list.truncate(list.len().saturating_sub(piece_length)));
    let is_first = WASTE.with_borrow_mut(|waste| {
        waste.push(Box::new(std::iter::from_fn(free)));
        waste.len() == 1
    });
    if is_first {
        on_waste();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::rc::Rc;

    #[test]
    fn a_long_list_is_freed_in_pieces_only_if_somebody_collects_them() {
        let item = Rc::new(());
        let held = || Rc::strong_count(&item) - 1;
        discard(vec![Rc::clone(&item); 100], 10);
        assert_eq!(held(), 0);
        defer(|| ());
        discard(vec![Rc::clone(&item); 100], 10);
        assert!(free_piece() && held() == 90);
        while free_piece() {}
        assert_eq!(held(), 0);
    }
}
