//! The connection to `www/page/loader.js`, which downloads the parts of the program.

use crate::page::state::parts::PartSet;
use wasm_bindgen::prelude::{Closure, JsValue, wasm_bindgen};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = paxosLoader, js_name = missing)]
    fn missing_names() -> String;

    #[wasm_bindgen(js_name = paxosLoad)]
    fn load_names(names: &str, then: &JsValue);
}

/// Returns the parts that have arrived.
pub fn loaded() -> PartSet {
    PartSet::ALL.without(PartSet::named(missing_names().split(' ')))
}

/// Downloads the parts, and tries again after a failure. The callback runs later even if they are all there.
pub fn load(parts: PartSet, then: impl FnOnce() + 'static) {
    load_names(&parts.names().join(" "), &Closure::once_into_js(then));
}
