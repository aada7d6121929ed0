//! `./dev build`.

use crate::files;
use crate::install::rust::Toolchain;
use crate::install::tools;
use crate::process::{Run, command};
use crate::progress::timed;
use crate::site::{self, plan::Plan};
use anyhow::{Result, bail};
use std::path::{Path, PathBuf};

/// The option with which `./dev test` says that it builds the native tests too.
pub const BESIDE_TESTS: &str = "--beside-tests";

pub fn run(options: &[&str]) -> Result<()> {
    let mut plan = Plan::read(Path::new("."))?;
    if options.contains(&"--quick") {
        plan.hurry_workers()?;
    }
    plan.shares_tests = options.contains(&BESIDE_TESTS);
    let name = format!("building the page for release{}", if options.contains(&"--quick") { ", quickly" } else { "" });
    let flags = ["--release", "--quick", BESIDE_TESTS];
    let options: Vec<_> = options.iter().copied().filter(|option| !flags.contains(option)).collect();
    let dist = match options[..] {
        [] => &plan.dist,
        ["--dist", folder] => Path::new(folder),
        ["--debug", ref names @ ..] => return timed(&format!("building {}", options.join(" ")), || debug(names)),
        _ => bail!("usage: ./dev build [--quick] [--dist FOLDER | --debug [PROGRAM…]]"),
    };
    let toolchain = Toolchain::install(true)?;
    // Fetch wasm-opt now, so that a failed download is reported before the long compilation.
    tools::wasm_opt()?;
    site::pages::address()?;
    timed(&name, || site::build(&plan, &plan.programs, &toolchain, dist))
}

/// Builds the named programs, or all of them, without optimization.
fn debug(names: &[&str]) -> Result<()> {
    let mut plan = Plan::read(Path::new("."))?;
    names.iter().try_for_each(|name| plan.program(name).map(drop))?;
    plan.hurry_workers()?;
    plan.programs.retain(|program| names.is_empty() || names.contains(&program.name.as_str()));
    site::build(&plan, &plan.programs, &Toolchain::install(false)?, &plan.dist)?;
    site::pages::write_front(&plan.dist)
}

/// Builds the command line as `cargo install` does, and returns the program.
pub fn command_line() -> Result<PathBuf> {
    timed("building the command line", || command("cargo build --quiet --release").run())?;
    Ok(files::target().join("release/paxos-playground").with_extension(std::env::consts::EXE_EXTENSION))
}

/// Whether `dist/` contains a build.
pub fn exists() -> bool {
    Path::new("dist/index.html").is_file()
}
