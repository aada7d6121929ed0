//! Draws the stills of a printed figure for `www/embed/printer.js`, without touching the run that the frame shows.

use crate::page::browser::loader;
use crate::page::browser::platform::{self, Listener};
use crate::page::state::parts::PartSet;
use crate::page::state::print::{needed_parts, printed_strip};
use js_sys::Reflect;
use paxos_session::part;
use web_sys::{Element, Event};

/// Answers requests for as long as the frame lives.
pub fn listen(root: &Element) {
    let on_request = |event: Event| {
        let detail = Reflect::get(&event, &"detail".into()).ok().and_then(|detail| detail.as_string());
        answer(detail.unwrap_or_default());
    };
    std::mem::forget(Listener::new(root, "paxos-print", on_request));
}

/// The answer is empty if the run cannot be read.
fn answer(request: String) {
    let loaded = loader::loaded();
    let missing = needed_parts(&request, loaded).without(loaded);
    if missing != PartSet::NONE {
        return loader::load(missing, move || answer(request));
    }
    let stills = part::print(|| printed_strip(&request));
    platform::call_boot("paxosPrinted", &stills.unwrap_or_default());
}
