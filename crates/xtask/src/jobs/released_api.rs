//! `./dev test api`: checks that a Rust program written against a release still compiles.
//!
//! The scripts in `released-api/` compare rustdoc's description of the crates with the list in `promised.txt`. Unlike
//! cargo-semver-checks, they compare types and `#[doc(hidden)]` items, and follow re-exports from crate to crate.

use crate::install::tools;
use crate::process::Run;
use anyhow::{Context, Result, ensure};
use std::path::Path;

pub const SCRIPTS: &str = "crates/xtask/released-api";

pub fn test(options: &[&str]) -> Result<()> {
    ensure!(
        options.iter().all(|option| matches!(*option, "--offer" | "--hidden")),
        "the options are --offer and --hidden"
    );
    tools::node()?.arg("--test-reporter=spec").arg(Path::new(SCRIPTS).join("breaks.test.mjs")).run()?;
    let checked = tools::node()?.arg(Path::new(SCRIPTS).join("check.mjs")).args(options).run();
    checked.context("the check of the public items failed; CONTRIBUTING.md explains the promise to programs")
}
