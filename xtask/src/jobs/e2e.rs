//! Starts the browser harness in `e2e/`.

use super::build;
use crate::files;
use crate::install::{browsers, tools};
use crate::process::{Run, command};
use crate::progress::timed;
use anyhow::Result;
use std::process::Command;

/// Installs a browser engine, and returns a command that builds and runs the harness.
pub fn harness(engine: &str) -> Result<Command> {
    browsers::install(&[engine])?;
    let mut harness = command("cargo run --quiet -p e2e --example e2e --");
    harness.env("E2E_AXE", tools::npm_package("axe-core")?.join("axe.min.js"));
    if engine == "firefox" {
        harness.env("E2E_GECKODRIVER", browsers::geckodriver()?);
    }
    Ok(harness)
}

/// `./dev shot` and `./dev measure`.
pub fn tool(args: &[&str]) -> Result<()> {
    let engine = args.windows(2).find(|pair| pair[0] == "--engine").map_or("chromium", |pair| pair[1]);
    harness(engine)?.args(args).run()
}

/// `./dev soak`. Builds the page and the command line, unless the options name other builds.
pub fn soak(options: &[&str]) -> Result<()> {
    let mut harness = harness("chromium")?;
    harness.arg("soak").args(options);
    let needs = |option: &str| !options.contains(&option) && !options.contains(&"--help");
    if needs("--dir") {
        build::run(&[])?;
    }
    if needs("--native") {
        timed("building the command line", 300, || command("cargo build --quiet --release").run())?;
        harness.arg("--native").arg(files::target().join("release/paxos-playground"));
    }
    harness.run()
}

pub fn test(engine: &str, options: &[&str]) -> Result<()> {
    let mut harness = harness(engine)?;
    // This native test writes the expected values for the browser cases.
    command("cargo test --quiet --all-features --test all determinism::golden_values").run()?;
    harness.args(["test", "--engine", engine]).args(options).run()
}
