//! `./dev test api`: checks that a Rust program written against the last release still compiles.
//!
//! The scripts in `released-api/` compare rustdoc's descriptions of both versions. Unlike cargo-semver-checks, they
//! also compare types, and `#[doc(hidden)]` items such as our forwards.

use super::release::CRATES;
use crate::files;
use crate::install::{pinned, tools};
use crate::process::{Run, command};
use anyhow::{Context, Result};
use std::path::{Path, PathBuf};

pub const SCRIPTS: &str = "crates/xtask/released-api";
/// An item that moves behind a feature breaks only the programs without that feature.
const FEATURES: [(&str, Option<&str>); 3] =
    [("all", Some("--all-features")), ("default", None), ("no", Some("--no-default-features"))];

pub fn test() -> Result<()> {
    tools::node()?.arg("--test-reporter=spec").arg(Path::new(SCRIPTS).join("breaks.test.mjs")).run()?;
    let folder = files::target().join("released-api");
    let (released, current) = (describe_release(&folder)?, folder.join("current"));
    describe(Path::new("."), &current)?;
    let mut check = tools::node()?;
    check.arg(Path::new(SCRIPTS).join("check.mjs")).args([released, current]);
    check.run().context("this change would break Rust programs; src/extending.md says how the library can grow")
}

/// Describes the released commit once for each version of rustdoc, and returns the folder.
fn describe_release(folder: &Path) -> Result<PathBuf> {
    let commit = pinned("RELEASED")?;
    let rustdoc = files::fingerprint(command("rustdoc --version").read()?.as_bytes());
    let described = folder.join(format!("{commit}-{rustdoc:08x}"));
    if described.is_dir() {
        return Ok(described);
    }
    if command("git cat-file -e").arg(&commit).probe().is_none() {
        command("git fetch origin").arg(&commit).run().context("this clone lacks the released commit")?;
    }
    let (sources, partial) = (folder.join("sources"), files::with_suffix(&described, ".part"));
    files::empty_folder(&sources)?;
    command("git archive --output").arg(sources.join("all.tar")).arg(&commit).run()?;
    command("tar -xf all.tar").current_dir(&sources).run()?;
    describe(&sources, &partial)?;
    files::remove_folder(&sources)?;
    files::rename(&partial, &described)?;
    Ok(described)
}

/// Writes rustdoc's JSON for the published crates of a workspace into `folder`.
fn describe(workspace: &Path, folder: &Path) -> Result<()> {
    let target = std::path::absolute(files::target())?;
    files::empty_folder(folder)?;
    for (index, (features, option)) in FEATURES.into_iter().enumerate() {
        // Only the last crate has features.
        let crates = if index == 0 { &CRATES[..] } else { &CRATES[CRATES.len() - 1..] };
        // Without its HTML pages, cargo never takes an earlier run for this one.
        files::remove_folder(&target.join("doc"))?;
        let mut cargo = command("cargo doc --quiet --locked --no-deps --lib");
        cargo.args(option).args(crates.iter().flat_map(|name| ["--package", name])).current_dir(workspace);
        cargo.env("RUSTDOC", std::path::absolute(SCRIPTS)?.join("rustdoc")).env("CARGO_TARGET_DIR", &target).run()?;
        for name in crates {
            let json = target.join(format!("doc/{}.json", name.replace('-', "_")));
            files::rename(&json, &folder.join(format!("{name} with {features} features.json")))?;
        }
    }
    Ok(())
}
