//! Splits the page's WebAssembly into the code that the first screen needs and the code that can load later.
//!
//! The page's source does not know about the split. A function that moves to the second file leaves a stub behind:
//!
//! ```text
//! if not ready { call load }        `load` is an import that fetches the second file synchronously
//! call_indirect SLOT (parameters)   SLOT is the function's index in the function table
//! ```
//!
//! The second file imports the memory, tables, globals and functions of the first. Instantiating it fills its table
//! slots, writes its data and sets `ready`. A call to a moved function is therefore always correct, and at worst has
//! to wait. Normally `www/page/boot.js` has fetched the file by then.
//!
//! The recorded list in [`deferred`] decides which functions move. Code and data that only they can reach move too.
//! A frame gets its own pair of files, split by the rule in [`frame`], so that its first file can play a run.

mod choice;
pub mod coverage;
mod data;
pub mod deferred;
mod first;
mod frame;
mod glue;
mod linked;
mod module;
pub mod order;
mod report;
mod second;

use crate::files;
use anyhow::{Context, Result};
use choice::Choice;
use glue::Names;
use linked::Linked;
use module::Module;
use std::path::Path;

pub const FIRST_FILE: &str = "app_bg.wasm";
pub const SECOND_FILE: &str = "app_second.wasm";
pub const FRAME_FILES: [&str; 2] = ["frame_bg.wasm", "frame_second.wasm"];
const LOAD_IMPORT: &str = "paxosLoadSecond";

/// Splits wasm-bindgen's output in `folder`. `linker_output` is wasm-bindgen's input, linked with `--emit-relocs`.
pub fn split(folder: &Path, linker_output: &Path) -> Result<()> {
    let (bytes, list) = (files::read(folder.join(FIRST_FILE))?, files::read_text(deferred::FILE)?);
    let mut module = Module::read(&bytes).with_context(|| format!("cannot split {FIRST_FILE}"))?;
    let linked = Linked::read(&files::read(linker_output)?).with_context(|| linker_output.display().to_string())?;
    let names = Names::of(&module);
    let load = module.imported(LOAD_IMPORT)?;
    let pairs = [
        ([FIRST_FILE, SECOND_FILE], deferred::resolve(&module, &list), "split-report.txt"),
        (FRAME_FILES, frame::deferred(&module, &linked), "split-report-frame.txt"),
    ];
    for ([first, second], deferred, report) in pairs {
        let indices: Vec<_> = deferred.iter().flat_map(|index| index.to_le_bytes()).collect();
        module.build = files::fingerprint(bytes.iter().chain(&indices));
        let choice = Choice::new(&module, &deferred);
        let data = data::divide(&module, &choice, &linked);
        write_validated(&folder.join(first), &first::encode(&module, &choice, &data, &names, load)?)?;
        write_validated(&folder.join(second), &second::encode(&module, &choice, &data)?)?;
        files::write(files::target().join(report), report::text(&module, &choice, &data))?;
    }
    files::edit(&folder.join("app.js"), |script| names.shorten(script))
}

fn write_validated(file: &Path, bytes: &[u8]) -> Result<()> {
    wasmparser::Validator::new().validate_all(bytes).with_context(|| format!("{} would be invalid", file.display()))?;
    files::write(file, bytes)
}
