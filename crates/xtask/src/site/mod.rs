//! Builds and serves the page. Reimplements the parts of the Trunk bundler that the project needs, and compiles much
//! faster than Trunk.
//!
//! `Trunk.toml` and the `<link data-trunk>` elements in `index.html` describe the build, so Trunk itself works too.

pub mod compile;
mod content_type;
pub mod editor;
mod offline;
pub mod pages;
pub mod plan;
pub mod runtime;
pub mod serve;
pub mod stamp;
mod texts;
mod www;

use crate::files;
use crate::install::rust::Toolchain;
use anyhow::Result;
use plan::{Plan, Program};
use std::path::Path;

/// Builds the pages and `programs` into `dist`. The previous build stays in place until the new one is complete.
pub fn build(plan: &Plan, programs: &[Program], toolchain: &Toolchain, dist: &Path) -> Result<()> {
    build_with(plan, programs, toolchain, dist, |site| {
        editor::bundle(site).and_then(|()| runtime::build(toolchain, site))
    })
}

/// Like [`build`], but `add` decides what joins the programs and the static files.
fn build_with(
    plan: &Plan,
    programs: &[Program],
    toolchain: &Toolchain,
    dist: &Path,
    add: impl Fn(&Path) -> Result<()>,
) -> Result<()> {
    let (staging, old) = (files::with_suffix(dist, ".part"), files::with_suffix(dist, ".old"));
    assemble(plan, programs, toolchain, &staging)?;
    add(&staging)?;
    stamp::finish(&staging, toolchain.release)?;
    files::remove_folder(&old)?;
    if dist.exists() {
        files::rename(dist, &old)?;
    }
    files::rename(&staging, dist)?;
    files::remove_folder(&old)
}

/// Fills `folder` with the compiled programs and the static files.
pub fn assemble(plan: &Plan, programs: &[Program], toolchain: &Toolchain, folder: &Path) -> Result<()> {
    files::empty_folder(folder)?;
    compile::all(programs, toolchain, folder, |_| ())?;
    files::copy_into(&plan.page, folder)?;
    www::copy(folder)
}
