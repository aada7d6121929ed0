//! The connection to `www/page/loader.js`, which downloads the parts of the program.

use crate::page::state::parts::PartSet;
use paxos_session::part::Part;
use std::cell::Cell;
use wasm_bindgen::prelude::{Closure, JsValue, wasm_bindgen};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = paxosLoader, js_name = watch)]
    fn watch_missing(listener: &JsValue);

    #[wasm_bindgen(js_name = paxosLoad)]
    fn load_names(names: &str, then: &JsValue);

    #[wasm_bindgen(js_namespace = paxosLoader, js_name = afterArrival)]
    fn after_arrival(name: &str, then: &JsValue);
}

thread_local! {
    static LOADED: Cell<PartSet> = const { Cell::new(PartSet::NONE) };
}

/// Keeps [`loaded`] up to date from now on.
pub fn watch() {
    let listener = |missing: String| {
        // The names also include the core, which is no part.
        let missing = PartSet::of(missing.split(' ').filter_map(Part::named));
        LOADED.set(PartSet::ALL.without(missing));
    };
    watch_missing(&Closure::<dyn Fn(String)>::new(listener).into_js_value());
}

/// Returns the parts that have arrived.
pub fn loaded() -> PartSet {
    LOADED.get()
}

/// Calls back once a part has arrived. boot.js starts its download when the page can be played.
pub fn load_later(part: Part, then: impl FnOnce() + 'static) {
    after_arrival(part.name(), &Closure::once_into_js(then));
}

/// Downloads the parts, and tries again after a failure. The callback runs later even if they are all there.
pub fn load(parts: PartSet, then: impl FnOnce() + 'static) {
    load_names(&parts.names().join(" "), &Closure::once_into_js(then));
}
