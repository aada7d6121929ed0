//! Turns a program into files for the browser, with cargo, wasm-bindgen and wasm-opt.

use super::plan::Program;
use crate::files;
use crate::install::rust::{Toolchain, WASM_TARGET};
use crate::install::tools;
use crate::process::{Run, in_parallel};
use anyhow::{Context, Result};
use std::path::{Path, PathBuf};
use std::process::Command;
use wasm_bindgen_cli_support::Bindgen;

/// Compiles programs into `folder`, and calls `on_done` with the name of each.
///
/// Link-time optimization and wasm-bindgen use only one core, so programs overlap where they can. In a release build,
/// those with the same profile share cargo's lock and take turns.
pub fn all(programs: &[Program], toolchain: &Toolchain, folder: &Path, on_done: impl Fn(&str) + Sync) -> Result<()> {
    if toolchain.release {
        in_parallel(programs.chunk_by(|a, b| a.release_profile == b.release_profile), |group| {
            group
                .iter()
                .try_for_each(|program| for_release(program, toolchain, folder).map(|()| on_done(&program.name)))
        })?;
    } else {
        let mut cargo = toolchain.cargo("build")?;
        programs.iter().for_each(|program| select(&mut cargo, program, &program.debug_features));
        cargo
            .args(programs.iter().all(|program| !program.default_features).then_some("--no-default-features"))
            .run()?;
        in_parallel(programs, |program| bind(program, toolchain, folder).map(|()| on_done(&program.name)))?;
    }
    Ok(())
}

/// Compiles and optimizes a program into `folder`.
pub fn for_release(program: &Program, toolchain: &Toolchain, folder: &Path) -> Result<()> {
    let mut cargo = toolchain.cargo("build")?;
    select(&mut cargo, program, &program.features);
    cargo.args((!program.default_features).then_some("--no-default-features"));
    cargo.args(["--profile", &program.release_profile]).run()?;
    bind(program, toolchain, folder)?;
    if program.optimize != "0" {
        let file = folder.join(format!("{}_bg.wasm", program.name));
        wasm_opt(&file)?.arg(format!("-O{}", program.optimize)).args(&program.optimize_options).run()?;
    }
    Ok(())
}

fn select(cargo: &mut Command, program: &Program, features: &Option<String>) {
    cargo.args(["--bin", &program.name]).args(features.iter().flat_map(|features| ["--features", features]));
}

/// Writes a compiled program and its JavaScript into `folder`.
fn bind(program: &Program, toolchain: &Toolchain, folder: &Path) -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen.input_path(linker_output(program, toolchain.release)).out_name(&program.name);
    // Names are half of a debug build. A release build needs them until it is split.
    let has_names = toolchain.release || keeps_names();
    bindgen.demangle(program.demangles && has_names).remove_name_section(!has_names);
    bindgen.web(true)?.typescript(false).omit_default_module_path(false);
    bindgen.generate(folder).with_context(|| format!("wasm-bindgen failed on {}", program.name))
}

/// With `WASM_NAMES=1`, functions keep their names for stack traces and profiles.
pub fn keeps_names() -> bool {
    std::env::var_os("WASM_NAMES").is_some_and(|value| !value.is_empty())
}

/// Returns the file that cargo writes for a program.
pub fn linker_output(program: &Program, release: bool) -> PathBuf {
    let profile = if release { &program.release_profile } else { "debug" };
    files::target().join(WASM_TARGET).join(profile).join(&program.name).with_extension("wasm")
}

/// Returns a wasm-opt command that rewrites `file` in place.
pub fn wasm_opt(file: &Path) -> Result<Command> {
    let mut command = Command::new(tools::wasm_opt()?);
    command.arg(file).arg("-o").arg(file);
    Ok(command)
}
