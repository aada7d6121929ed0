//! The entry point of `data.html`, the viewer of a real server's files. The page and its worker load the same program.

use paxos_playground::viewer;
use wasm_bindgen::prelude::wasm_bindgen;

fn main() {
    paxos_playground::page::report_panics();
    viewer::mount();
}

/// Takes a request of the page, and returns the reply. Both are JSON.
#[wasm_bindgen]
pub fn receive(request: &str) -> String {
    viewer::receive(request)
}
