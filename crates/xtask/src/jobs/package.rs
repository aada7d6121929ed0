//! `./dev package` and `./dev test package`: the npm package of the JavaScript API.

use crate::install::{browsers, rust::Toolchain, tools};
use crate::process::{Run, command};
use crate::progress::{heading, timed};
use crate::site::{compile, plan::Plan, runtime};
use crate::{files, processor};
use anyhow::{Context, Result};
use std::path::{Path, PathBuf};

const BUNDLERS: [&str; 3] = ["vite", "webpack", "esbuild"];

/// Packs the API from the build in `dist`, or from a new build. Returns the archive.
pub fn pack(dist: Option<&Path>) -> Result<PathBuf> {
    let folder = Path::new("target/package");
    let build = dist.map_or_else(|| folder.join("build"), Path::to_owned);
    let mut node = tools::node()?;
    if dist.is_none() {
        let (plan, toolchain) = (Plan::read(Path::new("."))?, Toolchain::install(true)?);
        files::create_folder(&build)?;
        timed("building the API for release", || {
            compile::all(std::slice::from_ref(plan.program("api")?), &toolchain, &build)?;
            runtime::build(&toolchain, &build)
        })?;
    }
    node.arg("npm/pack.js").arg(build).arg(folder.join("content")).run()?;
    let output = command("npm pack --loglevel=error ./content").current_dir(folder).read()?;
    let archive = folder.join(output.lines().last().context("npm pack printed no file name")?);
    heading(&format!("the npm package is {} ({} KB)", archive.display(), archive.metadata()?.len() / 1000));
    Ok(archive)
}

/// Installs the package into sample projects and runs them. `--built` packs the build in `dist/`.
pub fn test(options: &[&str]) -> Result<()> {
    let archive = pack(options.contains(&"--built").then_some(Path::new("dist")))?;
    let bundlers = if options.contains(&"--no-bundlers") { &[][..] } else { &BUNDLERS };
    processor::adopt_orphans();
    browsers::install(&["chromium"])?;
    let mut node = tools::node()?;
    for tool in ["typescript"].iter().chain(bundlers) {
        node.env(tool.to_uppercase(), tools::npm_package(tool)?);
    }
    node.env("OLDEST_NODE", tools::npm_package("node")?.join("bin/node"));
    node.env("CHROMIUM", browsers::chromium().context("Chromium is not in PATH")?);
    node.arg("npm/test.js").arg(archive).arg("target/package/projects").run()
}
