//! `./dev tla`: runs the tests that compare our search with TLC's search of the exported TLA+ modules.

use super::test::{Size, cargo_test};
use crate::install::tools;
use crate::process::Run;
use crate::progress::timed;
use anyhow::{Result, ensure};
use std::process::Command;

fn all_tests() -> Command {
    let mut cargo = cargo_test(Size::Long);
    cargo.args(["--test", "all", "--", "--include-ignored"]);
    cargo
}

/// Runs the TLA+ tests whose names contain `filter`.
pub fn run(filter: &str) -> Result<()> {
    // The test program would run the union of two filters, so intersect them here.
    let list = all_tests().args(["--list", "tla"]).read()?;
    let names = list.lines().filter_map(|line| line.strip_suffix(": test"));
    let names: Vec<_> = names.filter(|name| name.contains(filter)).collect();
    ensure!(!names.is_empty(), "no TLA+ test has “{filter}” in its name");
    let mut tests = all_tests();
    tests.args(["--nocapture", "--test-threads", "1", "--exact"]).args(&names).env("TLA2TOOLS", tools::tlc_jar()?);
    timed(&format!("comparing our checker with TLC in {} tests", names.len()), || tests.run())
}
