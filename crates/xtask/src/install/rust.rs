//! The Rust toolchain for WebAssembly, and rustup components.
//!
//! Usually rustup provides the standard library for WebAssembly. On a machine that reaches only package registries,
//! Debian's compiler builds it from source.

use super::{apt, cache, installed_version, parse_version};
use crate::files;
use crate::process::{Run, command, have, path_with};
use crate::progress::{heading, note};
use anyhow::{Context, Result, ensure};
use std::path::{Path, PathBuf};
use std::process::Command;

pub const WASM_TARGET: &str = "wasm32-unknown-unknown";
const OLDEST_RUST: &str = env!("CARGO_PKG_RUST_VERSION");
const DEBIAN_PACKAGES: [&str; 4] = ["rustc-web", "cargo-web", "rust-web-src", "rust-web-llvm"];
const DEBIAN_RUSTC: &str = "/usr/bin/rustc";
/// A symbolic link into the package `lld-N`, where N is the compiler's LLVM version.
const DEBIAN_LINKER: &str = "/usr/bin/rust-lld";
/// LLVM inlines almost every function that has one caller. The splitter moves only whole functions, so the first screen
/// would then load code that it never runs. No option lowers the bonus for having one caller, so these options multiply
/// the other costs and the threshold by 50. The bonus then applies only to functions of up to 60 instructions.
const LIMIT_INLINING: &str = "profile.small.package.paxos-playground.rustflags = [
    '-Cllvm-args=-inline-instr-cost=250', '-Cllvm-args=-inline-call-penalty=1250', '-Cllvm-args=-inline-threshold=250'
]";

/// A toolchain that can compile to WebAssembly.
pub struct Toolchain {
    pub release: bool,
    /// Whether the standard library is rebuilt for size. This makes the output a fifth smaller, but panics lose their
    /// messages.
    pub small_std: bool,
    /// A folder with links to Debian's cargo and rustc, if those are used.
    debian: Option<PathBuf>,
}

impl Toolchain {
    pub fn install(release: bool) -> Result<Self> {
        let uses_default =
            has_wasm_std() || (!has_debian_rust() && rustup_add("target", WASM_TARGET) && has_wasm_std());
        let debian = if uses_default { None } else { Some(install_debian_rust()?) };
        let small_std = release
            && (debian.is_some() || has_std_source() || (rustup_add("component", "rust-src") && has_std_source()));
        if release && !small_std {
            note("The standard library's source is missing. The page will be larger, and may exceed its size limit.");
        }
        Ok(Self { release, small_std, debian })
    }

    /// Returns the variables that select the compiler and its standard library.
    pub fn variables(&self) -> Vec<(&'static str, &'static str)> {
        let mut variables = Vec::from_iter(self.debian.is_some().then_some(("RUSTC", DEBIAN_RUSTC)));
        if self.debian.is_some() || self.small_std {
            variables.extend([("RUSTC_BOOTSTRAP", "1"), ("CARGO_UNSTABLE_BUILD_STD", "std,panic_abort")]);
        }
        variables
    }

    /// Returns a cargo command, such as `build`, for WebAssembly.
    pub fn cargo(&self, verb: &str) -> Result<Command> {
        let mut cargo = command("cargo");
        cargo.args([verb, "--target", WASM_TARGET]).env("RUST_BACKTRACE", "0").envs(self.variables());
        if let Some(folder) = &self.debian {
            cargo.env("PATH", path_with([folder.as_path()])?);
        }
        if self.small_std {
            cargo.env("CARGO_UNSTABLE_BUILD_STD_FEATURES", "optimize_for_size");
            cargo.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", "-Zunstable-options -Cpanic=immediate-abort");
            cargo.env("CARGO_UNSTABLE_PROFILE_RUSTFLAGS", "true").args(["--config", LIMIT_INLINING]);
        }
        Ok(cargo)
    }
}

/// Installs the rustup component `name` unless `cargo SUBCOMMAND` already works.
pub fn component(subcommand: &str, name: &str) -> Result<()> {
    let works = command("cargo").args([subcommand, "--version"]).probe().is_some();
    ensure!(works || rustup_add("component", name), "cargo {subcommand} is missing; run: rustup component add {name}");
    Ok(())
}

fn rustup_add(kind: &str, name: &str) -> bool {
    if !have("rustup") {
        return false;
    }
    heading(&format!("adding the Rust {kind} {name}"));
    command("rustup").args([kind, "add", name]).run().is_ok()
}

fn has_wasm_std() -> bool {
    let folder = command("rustc --print target-libdir --target").arg(WASM_TARGET).probe();
    let is_std = |file: &PathBuf| file.file_name().is_some_and(|name| name.to_string_lossy().starts_with("libstd-"));
    folder.is_some_and(|folder| files::find(folder, "rlib").iter().any(is_std))
}

fn has_std_source() -> bool {
    let sysroot = command("rustc --print sysroot").probe();
    sysroot.is_some_and(|sysroot| Path::new(&sysroot).join("lib/rustlib/src/rust/library/Cargo.lock").is_file())
}

fn has_debian_rust() -> bool {
    DEBIAN_PACKAGES.into_iter().all(apt::is_installed)
        && Path::new(DEBIAN_LINKER).exists()
        && installed_version(DEBIAN_RUSTC).is_some_and(|version| version >= parse_version(OLDEST_RUST))
}

/// Installs Debian's Rust, and returns a folder with links to its programs. The folder must precede rustup's in PATH.
fn install_debian_rust() -> Result<PathBuf> {
    if !has_debian_rust() {
        ensure!(
            have("apt-get")
                && parse_version(&apt::candidate("rustc-web").unwrap_or_default()) >= parse_version(OLDEST_RUST),
            "neither rustup nor Debian provides Rust {OLDEST_RUST} for WebAssembly here.\n\
             Install rustup (see rustup.rs) and run: rustup target add {WASM_TARGET}"
        );
        apt::install("compiling to WebAssembly", &DEBIAN_PACKAGES)?;
        let about = Command::new(DEBIAN_RUSTC).arg("-vV").read()?;
        let llvm = about.lines().find_map(|line| line.strip_prefix("LLVM version: ")?.split('.').next());
        let linker = format!("lld-{}", llvm.context("Debian's rustc reports no LLVM version")?);
        if !Path::new(DEBIAN_LINKER).exists() {
            apt::install("linking WebAssembly", &[&linker])?;
        }
        let packages = DEBIAN_PACKAGES.join(" ");
        ensure!(has_debian_rust(), "Debian's Rust is incomplete; run: apt-get install --reinstall {packages} {linker}");
    }
    let folder = cache()?.join("debian-rust");
    files::create_folder(&folder)?;
    command("ln -sf /usr/bin/cargo /usr/bin/rustc /usr/bin/rustdoc").arg(&folder).run()?;
    Ok(folder)
}
