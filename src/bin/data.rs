//! The entry point of `data.html`, the viewer of a real server's files. The page and its worker load the same program.

use paxos_playground::viewer;
use wasm_bindgen::prelude::wasm_bindgen;

fn main() {
    paxos_playground::page::report_panics();
    viewer::mount();
}

/// Reads the listed files, or the example if `list` is missing. Returns the reason in each language if that fails.
#[wasm_bindgen]
pub fn open(list: Option<String>) -> Vec<String> {
    viewer::open(list.as_deref())
}

/// Answers a question of the page. Both are JSON.
#[wasm_bindgen]
pub fn answer(question: &str) -> String {
    viewer::answer(question)
}
