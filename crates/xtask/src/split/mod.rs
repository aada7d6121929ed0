//! Splits the page's WebAssembly into a core and parts that load later.
//!
//! The source marks each entrance to a part with a gate, such as `part::editor(|| …)`; see the session's `part.rs`.
//! Four rules decide where a function or a static goes:
//!
//! 1. The core has everything that the program can reach without passing a gate.
//! 2. The core also has what all protocols need, because every run needs one.
//! 3. A few pairs of parts have a shared file for what both need. It is a base of both.
//! 4. A part has everything that its gates can reach, except for what the core and the part's bases have.
//!
//! Two parts may therefore each carry a copy of a function or a constant. Only a gate can ever call missing code.
//!
//! A gate becomes an indirect call through an empty slot of the function table. A part imports the core's memory and
//! tables, so instantiating it fills its slots and writes its data.

mod divide;
mod encode;
mod linked;
mod module;
pub mod order;

use crate::files;
use crate::part::Part;
use anyhow::{Context, Result};
use linked::Linked;
use module::Module;
use std::path::Path;

const CORE: &str = "core";

/// A file of the program, as the loader sees it.
pub struct PartFile {
    pub name: &'static str,
    pub file: String,
    pub bases: Vec<&'static str>,
    pub style_sheets: Vec<&'static str>,
}

impl PartFile {
    fn core() -> Self {
        Self { name: CORE, file: "app_bg.wasm".to_owned(), bases: Vec::new(), style_sheets: Vec::new() }
    }

    /// The program of a build that is not split.
    pub fn whole() -> Self {
        Self { style_sheets: style_sheets().collect(), ..Self::core() }
    }

    fn of(piece: &divide::Piece) -> Self {
        if piece.name == CORE {
            return Self::core();
        }
        Self {
            name: piece.name,
            file: format!("part-{}.wasm", piece.name),
            bases: piece.bases.clone(),
            style_sheets: Vec::from_iter(Part::named(piece.name).and_then(Part::style_sheet)),
        }
    }
}

/// Returns the style sheets of all parts.
pub fn style_sheets() -> impl Iterator<Item = &'static str> {
    Part::ALL.iter().filter_map(|part| part.style_sheet())
}

/// Splits wasm-bindgen's output in `folder`. `linker_output` is wasm-bindgen's input, linked with `--emit-relocs`.
pub fn split(folder: &Path, linker_output: &Path, keeps_names: bool) -> Result<Vec<PartFile>> {
    let bytes = files::read(folder.join(PartFile::core().file))?;
    let mut module = Module::read(&bytes).context("cannot split the page")?;
    let linked = Linked::read(&files::read(linker_output)?).with_context(|| linker_output.display().to_string())?;
    let gates = divide::cut_at_gates(&mut module);
    let graph = divide::Graph { module: &module, linked: &linked };
    let parts = graph.divide(&gates);
    files::write(files::target().join("split-report.txt"), graph.report(&parts))?;
    let encoder = encode::Encoder::new(graph, &parts, files::fingerprint(&bytes));
    files::edit(&folder.join("app.js"), |glue| encoder.with_short_imports(glue))?;
    let write = |part: &divide::Piece| {
        let listed = PartFile::of(part);
        let bytes = encoder.encode(part, keeps_names)?;
        wasmparser::Validator::new().validate_all(&bytes).with_context(|| format!("{} is invalid", listed.file))?;
        Ok(files::write(folder.join(&listed.file), bytes).map(|()| listed)?)
    };
    parts.iter().map(write).collect()
}
