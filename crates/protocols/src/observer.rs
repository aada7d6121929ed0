//! Tells the page when a user's code is about to run, because that call may never return. It cannot affect a run.

use std::cell::Cell;

type Observer = fn(&'static str);

thread_local! {
    static OBSERVER: Cell<Option<Observer>> = const { Cell::new(None) };
}

pub fn observe_code(observer: Observer) {
    OBSERVER.set(Some(observer));
}

pub(super) fn announce_code(code: &'static str) {
    if let Some(observer) = OBSERVER.get() {
        observer(code);
    }
}
