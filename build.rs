//! Writes out the levels' texts, and prepares the page's WebAssembly for its split.

#[path = "src/course/levels/edits.rs"]
mod edits;

use std::path::PathBuf;
use std::{env, fs, io};

const LEVELS: &str = "src/course/levels";

fn main() -> io::Result<()> {
    keep_relocations();
    write_levels()
}

/// `crates/xtask/src/split` uses the relocations to follow pointers when it divides the page into parts.
fn keep_relocations() {
    let is = |name: &str, value: &str| env::var(name).is_ok_and(|found| found == value);
    if is("CARGO_CFG_TARGET_ARCH", "wasm32") && is("PROFILE", "release") && env::var_os("CARGO_FEATURE_PAGE").is_some()
    {
        println!("cargo::rustc-link-arg-bin=app=--emit-relocs");
    }
}

fn write_levels() -> io::Result<()> {
    println!("cargo::rerun-if-changed={LEVELS}");
    let output = PathBuf::from(env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR"));
    for file in fs::read_dir(LEVELS)? {
        let name = file?.file_name().to_string_lossy().replace(".edits", "");
        if name.starts_with("level-") && name.ends_with(".paxos") {
            let text = edits::read(&PathBuf::from(LEVELS).join(&name)).unwrap_or_else(|error| panic!("{error}"));
            fs::write(output.join(name), text)?;
        }
    }
    Ok(())
}
