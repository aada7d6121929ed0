//! Turns a program into files for the browser, with cargo, wasm-bindgen and wasm-opt.

use super::bindgen;
use super::plan::Program;
use crate::install::rust::{Toolchain, WASM_TARGET};
use crate::install::tools;
use crate::process::{Run, in_parallel};
use crate::progress::step;
use crate::{files, packages};
use anyhow::Result;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The page's dependencies turn on features of crates that the library's lower crates use too. Another program has to
/// select them as well, or cargo would compile those lower crates again. The program does not link them.
const PAGE_DEPENDENCIES: [&str; 4] = ["--package", packages::READER, "--features", "yew/csr,web-sys/Window"];

/// Compiles programs into `folder`.
///
/// Link-time optimization, wasm-bindgen and wasm-opt mostly use one core, so programs overlap where they can. Builds
/// with the same profile share cargo's lock and take turns.
pub fn all(programs: &[Program], toolchain: &Toolchain, folder: &Path) -> Result<()> {
    let is_one_build = |a: &Program, b: &Program| {
        (&a.features, a.default_features, &a.release_profile) == (&b.features, b.default_features, &b.release_profile)
    };
    let build = |group: &[Program]| {
        link(group, toolchain)?;
        in_parallel(group, |program| finish(program, toolchain.release, folder))
    };
    in_parallel(programs.chunk_by(is_one_build), build).map(drop)
}

/// Builds programs that have the same features and profile.
fn link(group: &[Program], toolchain: &Toolchain) -> Result<()> {
    let (first, bins) = (&group[0], BTreeSet::from_iter(group.iter().map(|program| program.bin.as_str())));
    let mut cargo = toolchain.cargo("build");
    cargo.args(["--package", packages::ROOT]);
    cargo.args(PAGE_DEPENDENCIES.iter().filter(|_| first.has_profile_of_page));
    cargo.args(bins.iter().flat_map(|bin| ["--bin", bin]));
    cargo.args(first.features.iter().flat_map(|features| ["--features", features]));
    cargo.args((!first.default_features).then_some("--no-default-features"));
    cargo.args(["--profile", if toolchain.release { &first.release_profile } else { "dev" }]);
    step(&format!("cargo build {}", Vec::from_iter(bins).join(", ")), || cargo.run())
}

fn finish(program: &Program, release: bool, folder: &Path) -> Result<()> {
    step(&format!("wasm-bindgen {}", program.name), || bindgen::write(program, release, folder))?;
    if !release || program.optimize == "0" {
        return Ok(());
    }
    let mut optimize = wasm_opt(&folder.join(format!("{}_bg.wasm", program.name)))?;
    optimize.arg(format!("-O{}", program.optimize)).args(&program.optimize_options);
    step(&format!("wasm-opt {}", program.name), || optimize.run())
}

/// With `WASM_NAMES=1`, functions keep their names for stack traces and profiles.
pub fn keeps_names() -> bool {
    std::env::var_os("WASM_NAMES").is_some_and(|value| !value.is_empty())
}

/// Returns the file that cargo writes for a program.
pub fn linker_output(program: &Program, release: bool) -> PathBuf {
    let profile = if release { &program.release_profile } else { "debug" };
    files::target().join(WASM_TARGET).join(profile).join(&program.bin).with_extension("wasm")
}

/// Returns a wasm-opt command that rewrites `file` in place.
pub fn wasm_opt(file: &Path) -> Result<Command> {
    let mut command = Command::new(tools::wasm_opt()?);
    command.arg(file).arg("-o").arg(file);
    Ok(command)
}
