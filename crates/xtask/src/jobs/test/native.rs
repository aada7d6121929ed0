//! Builds and runs the native tests.

use crate::process::{Run, command};
use anyhow::Result;
use std::path::PathBuf;
use std::process::Command;

/// The reader of ZooKeeper's files.
pub const READER: &str = "paxos-playground-data";
/// The reader's test of recorded folders looks here, unless `ZOOKEEPER_FILES` names another place.
const RECORDED_FOLDERS: &str = "../shared/zookeeper-files";

/// Which form the tests that search or play random runs take. See `tests/common/long.rs`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Size {
    Small,
    Long,
}

/// Returns a `cargo test` command for the main crate, with the profile that suits this size.
pub fn cargo_test(size: Size) -> Command {
    command(match size {
        Size::Small => "cargo test --all-features",
        Size::Long => "cargo test --all-features --profile long",
    })
}

/// Builds the tests, and writes the values that the browser cases expect.
pub fn build(size: Size) -> Result<()> {
    cargo_test(size).arg("--no-run").run()?;
    small_packages("--no-run")?;
    cargo_test(size).args(["--quiet", "--test", "all", "determinism::golden_values"]).read().map(drop)
}

pub fn test(size: Size) -> Result<()> {
    let mut product = cargo_test(size);
    product.arg("--no-fail-fast");
    let mut results = Vec::new();
    if size == Size::Long {
        product.env("PAXOS_LONG", "1");
        // Tests without a small form are ignored, and their names start with `long_`. Other ignored tests need TLC.
        results.push(cargo_test(size).args(["--", "--ignored", "::long_"]).env("PAXOS_LONG", "1").run());
    }
    results.extend([product.run(), small_packages("--no-fail-fast")]);
    results.into_iter().collect()
}

pub fn recorded_folders() -> Option<PathBuf> {
    let beside = || Some(PathBuf::from(RECORDED_FOLDERS)).filter(|folder| folder.is_dir());
    std::env::var_os("ZOOKEEPER_FILES").map(PathBuf::from).or_else(beside)
}

/// Tests the other packages, which are fast enough without optimization.
///
/// Each package gets its own command, because cargo would merge their features and compile the dependencies again.
fn small_packages(option: &str) -> Result<()> {
    let has_recordings = recorded_folders().is_some();
    let test = |package| {
        let mut cargo = command("cargo test --profile dev -p");
        cargo.args([package, option, "--"]).args((package == READER && has_recordings).then_some("--include-ignored"));
        cargo.run()
    };
    ["xtask", READER, "paxos-playground-derive", "paxos-playground-runtime"].map(test).into_iter().collect()
}
