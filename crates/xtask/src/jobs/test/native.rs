//! Builds and runs the native tests.

use crate::install::apt;
use crate::packages;
use crate::process::{Run, command, have};
use anyhow::Result;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The reader's test of recorded folders looks here, unless `ZOOKEEPER_FILES` names another place.
const RECORDED_FOLDERS: &str = "../shared/zookeeper-files";

/// Makes each test program print the time of each test. That option is unstable, but only the program is told to accept
/// it, so nothing is compiled differently.
const TIMING_RUNNER: &str = r#"target."cfg(unix)".runner = [
    "sh", "-c", 'RUSTC_BOOTSTRAP=1 exec "$0" "$@" -Zunstable-options --report-time'
]"#;

/// Which form the tests that search or play random runs take. See `tests/common/long.rs`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Size {
    Small,
    Long,
}

/// Returns a cargo command for all packages of the product. These commands compile each crate once between them.
/// Don't add `--test NAME`: cargo would then build the macros differently, and compile everything above them again.
fn cargo(verb: &str, size: Size) -> Command {
    let mut cargo = command("cargo");
    cargo.args([verb, "--all-features", "--profile", if size == Size::Long { "long" } else { "test" }]);
    cargo.args(packages::product());
    cargo
}

pub fn cargo_test(size: Size) -> Command {
    cargo("test", size)
}

/// Builds the tests, and the program that writes the plain pages.
pub fn compile(size: Size) -> Result<()> {
    cargo("build", size).args(["--tests", "--bin", packages::PLAIN_PAGES]).run()
}

/// Builds the tests, and writes the values that the browser cases expect.
pub fn build(size: Size) -> Result<()> {
    compile(size)?;
    cargo_test(size).args(["--quiet", "determinism::golden_values"]).read().map(drop)
}

/// The command line refuses to draw a PNG without a font.
fn install_font() -> Result<()> {
    let lacks_fonts = have("dpkg-query") && !Path::new("/usr/share/fonts").exists();
    if lacks_fonts { apt::install("the tests of pictures", &["fonts-dejavu-core"]) } else { Ok(()) }
}

pub fn test(size: Size) -> Result<()> {
    install_font()?;
    let mut product = cargo_test(size);
    product.args(["--no-fail-fast", "--config", TIMING_RUNNER]);
    let mut results = Vec::new();
    if size == Size::Long {
        product.env("PAXOS_LONG", "1");
        // Tests without a small form are ignored, and their names start with `long_`. Other ignored tests need TLC.
        results.push(cargo_test(size).args(["--", "--ignored", "::long_"]).env("PAXOS_LONG", "1").run());
    }
    results.push(product.run());
    if recorded_folders().is_some() {
        results.push(cargo_test(size).args(["--", "--ignored", "recorded::"]).run());
    }
    // On its own, and in this profile, it reuses what `./dev` has built.
    results.push(command("cargo test --profile dev --package xtask").run());
    results.into_iter().collect()
}

pub fn recorded_folders() -> Option<PathBuf> {
    let beside = || Some(PathBuf::from(RECORDED_FOLDERS)).filter(|folder| folder.is_dir());
    std::env::var_os("ZOOKEEPER_FILES").map(PathBuf::from).or_else(beside)
}
