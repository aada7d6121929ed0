//! `./dev compare raft`: builds and runs the program in `crates/compare-raft`.

use crate::install::apt;
use crate::process::{Run, command, have};
use crate::progress::timed;
use anyhow::Result;

pub const MANIFEST: &str = "crates/compare-raft/Cargo.toml";

pub fn run(options: &[&str]) -> Result<()> {
    if !have("protoc") {
        apt::install("TiKV's raft crate", &["protobuf-compiler"])?;
    }
    let mut cargo = command("cargo run --quiet --manifest-path");
    cargo.args([MANIFEST, "--"]).args(options);
    cargo.env("CARGO_TARGET_DIR", std::env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()));
    timed(format!("comparing our Raft with TiKV's {}", options.join(" ")).trim_end(), || cargo.run())
}
