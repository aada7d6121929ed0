//! Runs wasm-bindgen, unless it has already seen that build of the program.

use super::compile::{keeps_names, linker_output};
use super::plan::Program;
use super::translation;
use crate::files;
use crate::install::lock;
use crate::process::{Run, this_program};
use anyhow::{Context, Result};
use std::mem::ManuallyDrop;
use std::path::Path;
use wasm_bindgen_cli_support::Bindgen;

/// Writes a linked program and its JavaScript into `folder`.
pub fn write(program: &Program, release: bool, folder: &Path) -> Result<()> {
    let input = linker_output(program, release);
    let name = format!("{}-{}", program.name, if release { "release" } else { "debug" });
    let output = files::target().join("bindgen").join(&name);
    // Names are half of a program, and Chromium compiles at most 8 MB synchronously. The page needs them to be split.
    let has_names = release && program.name == "app" || keeps_names();
    // In a process of its own, the time of all its threads counts for this step.
    let mut bindgen = this_program()?;
    bindgen.arg("bindgen").arg(&input).arg(&output).arg(&program.name);
    bindgen.args(has_names.then_some("--names")).args((program.demangles && has_names).then_some("--demangle"));

    // `./dev serve` and `./dev test` may build at the same time.
    let _lock = lock(&format!("bindgen-{name}"))?;
    let (stamp, wanted) = (output.with_extension("txt"), format!("{bindgen:?} {:?}", input.metadata()?.modified()?));
    if !output.is_dir() || !files::read_text(&stamp).is_ok_and(|made| made == wanted) {
        files::empty_folder(&output)?;
        files::write(&stamp, "")?;
        bindgen.run()?;
        files::write(&stamp, wanted)?;
    }
    files::copy(&output, folder)?;
    if translation::PROGRAMS.contains(&program.name.as_str()) {
        translation::connect(folder, &program.name)?;
    }
    Ok(())
}

/// `xtask bindgen INPUT FOLDER NAME [--names] [--demangle]`.
pub fn run_here(args: &[&str]) -> Result<()> {
    let ([input, folder, name], flags) = args.split_first_chunk().context("bindgen needs INPUT FOLDER NAME")?;
    let mut bindgen = Bindgen::new();
    bindgen.input_path(input).out_name(name);
    bindgen.demangle(flags.contains(&"--demangle")).remove_name_section(!flags.contains(&"--names"));
    bindgen.web(true)?.typescript(false).omit_default_module_path(false);
    let output = bindgen.generate_output().with_context(|| format!("wasm-bindgen failed on {name}"))?;
    // The process ends here, so freeing millions of instructions would only cost time.
    ManuallyDrop::new(output).emit(folder)
}
