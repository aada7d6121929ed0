//! `./dev record`: runs the page in Chromium and rewrites the list of functions that the first screen can defer.

use super::e2e;
use crate::files;
use crate::install::rust::Toolchain;
use crate::process::Run;
use crate::progress::{note, timed};
use crate::site::{self, compile, plan::Plan};
use crate::split::{self, coverage, deferred};
use anyhow::{Result, ensure};
use std::path::Path;

pub fn run() -> Result<()> {
    let plan = Plan::read(Path::new("."))?;
    let app = plan.program("app")?;
    let toolchain = Toolchain::install(true)?;
    ensure!(toolchain.small_std, "recording needs the standard library's source; run: rustup component add rust-src");
    let folder = Path::new("target/record");
    // The instrumentation is added after linking, so the next release build reuses this compilation.
    timed("compiling the page", 240, || site::assemble(&plan, std::slice::from_ref(app), &toolchain, folder))?;
    let wasm = files::read(folder.join(split::FIRST_FILE))?;
    files::write(folder.join(split::FIRST_FILE), coverage::instrument(&wasm)?)?;
    site::stamp::bundle(folder, true)?;

    let output = timed("running the first screen", 40, || e2e::harness("chromium")?.arg("record").arg(folder).read())?;
    let called = output.lines().map(str::parse).collect::<Result<_, _>>()?;
    let linked = files::read(compile::linker_output(app, true))?;
    files::write(deferred::FILE, deferred::list(&wasm, &linked, &called)?)?;
    note(&format!("The first screen called {} functions. Commit {}.", called.len(), deferred::FILE));
    Ok(())
}
