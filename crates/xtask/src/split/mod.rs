//! Splits the page's WebAssembly into a core and parts that load later.
//!
//! The source marks each entrance to a part with a gate, such as `part::editor(|| …)`; see the session's `part.rs`.
//! Three rules decide where a function or a static goes:
//!
//! 1. The core has everything that the program can reach without passing a gate.
//! 2. The core also has what all protocols need, because every run needs one.
//! 3. A part has everything that its gates can reach, except for what the core and the part's [`bases`] have.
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
use anyhow::{Context, Result};
use linked::Linked;
use module::Module;
use std::path::Path;

const CORE: &str = "core";

/// Returns the parts that load before this one, and that it may call. The page never needs the part without them.
fn bases<'a>(part: &str, all: &[&'a str]) -> Vec<&'a str> {
    match part {
        CORE => vec![],
        "check" => vec![CORE, "panels"],
        "course" => vec![CORE, "questions"],
        "puzzles" => vec![CORE, "questions", "course", "flow", "panels"],
        "practice" => vec![CORE, "questions", "course", "synod", "raft"],
        "contents" | "editor" => vec![CORE, "page", "gallery", "questions", "course"],
        "tools" => all.iter().copied().filter(|other| ![part, "gif"].contains(other)).collect(),
        _ => vec![CORE],
    }
}

/// A file of the program, as the loader sees it.
pub struct PartFile {
    pub name: String,
    pub file: String,
    pub bases: Vec<String>,
}

impl PartFile {
    pub fn core() -> Self {
        Self::new(CORE, &[])
    }

    fn new(name: &str, bases: &[&str]) -> Self {
        let file = if name == CORE { "app_bg.wasm".to_owned() } else { format!("part-{name}.wasm") };
        Self { name: name.to_owned(), file, bases: bases.iter().map(|base| (*base).to_owned()).collect() }
    }
}

/// Splits wasm-bindgen's output in `folder`. `linker_output` is wasm-bindgen's input, linked with `--emit-relocs`.
pub fn split(folder: &Path, linker_output: &Path) -> Result<Vec<PartFile>> {
    let bytes = files::read(folder.join(PartFile::core().file))?;
    let mut module = Module::read(&bytes).context("cannot split the page")?;
    let linked = Linked::read(&files::read(linker_output)?).with_context(|| linker_output.display().to_string())?;
    let gates = divide::cut_at_gates(&mut module);
    let graph = divide::Graph { module: &module, linked: &linked };
    let parts = graph.divide(&gates);
    files::write(files::target().join("split-report.txt"), graph.report(&parts))?;
    let encoder = encode::Encoder::new(graph, &parts, files::fingerprint(&bytes));
    let write = |part: &divide::Part<'_>| {
        let (listed, bytes) = (PartFile::new(part.name, &part.bases), encoder.encode(part)?);
        wasmparser::Validator::new().validate_all(&bytes).with_context(|| format!("{} is invalid", listed.file))?;
        files::write(folder.join(&listed.file), bytes).map(|()| listed)
    };
    parts.iter().map(write).collect()
}
