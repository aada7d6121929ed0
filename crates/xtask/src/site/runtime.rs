//! Builds `crates/script-runtime/` as a WebAssembly file of its own. Only a run with `protocol script` loads it.

use super::compile::wasm_opt;
use crate::files;
use crate::install::rust::{Toolchain, WASM_TARGET};
use crate::install::tools;
use crate::process::Run;
use crate::progress::step;
use crate::split::order::by_similarity;
use anyhow::Result;
use std::path::Path;

/// The file, relative to the site.
pub const FILE: &str = "runtime.wasm";

/// The WebAssembly features that rustc uses. wasm-opt needs them as flags, because the file does not list them.
const FEATURES: [&str; 6] =
    ["bulk-memory", "multivalue", "mutable-globals", "nontrapping-float-to-int", "reference-types", "sign-ext"];

pub fn build(toolchain: &Toolchain, site: &Path) -> Result<()> {
    step("the script runtime", || compile_and_optimize(toolchain, site))
}

fn compile_and_optimize(toolchain: &Toolchain, site: &Path) -> Result<()> {
    let (profile, folder) = if toolchain.release { ("fast", "fast") } else { ("dev", "debug") };
    let mut cargo = toolchain.cargo("rustc");
    cargo.args(["--package", "paxos-script-runtime", "--lib", "--crate-type", "cdylib", "--profile", profile]);
    cargo.envs(tools::c_for_wasm()?).run()?;
    let file = site.join(FILE);
    files::copy(&files::target().join(WASM_TARGET).join(folder).join("paxos_script_runtime.wasm"), &file)?;
    if toolchain.release {
        wasm_opt(&file)?.arg("-O2").args(FEATURES.map(|feature| format!("--enable-{feature}"))).run()?;
        files::write(&file, by_similarity(&files::read(&file)?)?)?;
    }
    Ok(())
}
