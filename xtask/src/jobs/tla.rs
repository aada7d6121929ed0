//! `./dev tla`: runs the tests that compare our search with TLC's search of the exported TLA+ modules.

use crate::install::tools;
use crate::process::{Run, command};
use crate::progress::timed;
use anyhow::Result;

pub fn run() -> Result<()> {
    let mut tests =
        command("cargo test --all-features --test all tla -- --include-ignored --nocapture --test-threads 1");
    tests.env("TLA2TOOLS", tools::tlc_jar()?);
    timed("searching the same clusters with TLC and with our checker", 1200, || tests.run())
}
