//! The Rust toolchain for WebAssembly, and rustup components.
//!
//! Usually rustup provides the standard library for WebAssembly. On a machine that reaches only package registries,
//! conda-forge provides the same binaries. The last resort is Debian's compiler, which is much slower and has to build
//! the library from source.

use super::{apt, cache, install_from_conda, installed_version, lock, parse_version, pinned};
use crate::files;
use crate::process::{Run, command, have, path_with};
use crate::progress::{heading, note};
use anyhow::{Context, Result, ensure};
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

pub const WASM_TARGET: &str = "wasm32-unknown-unknown";
const OLDEST_RUST: &str = env!("CARGO_PKG_RUST_VERSION");
const DEBIAN_PACKAGES: [&str; 4] = ["rustc-web", "cargo-web", "rust-web-src", "rust-web-llvm"];
const DEBIAN_RUSTC: &str = "/usr/bin/rustc";
/// A symbolic link into the package `lld-N`, where N is the compiler's LLVM version.
const DEBIAN_LINKER: &str = "/usr/bin/rust-lld";

/// A toolchain that can compile to WebAssembly.
pub struct Toolchain {
    pub release: bool,
    /// Whether the standard library is rebuilt for size. This makes the output a fifth smaller, but panics lose their
    /// messages.
    pub small_std: bool,
    has_wasm_std: bool,
    /// The folder with cargo and rustc, unless those in PATH are used.
    folder: Option<PathBuf>,
}

impl Toolchain {
    pub fn install(release: bool) -> Result<Self> {
        let has_substitute = || conda_prefix().is_ok_and(|prefix| prefix.exists()) || has_debian_rust();
        let default = Path::new("rustc");
        let uses_default =
            has_wasm_std(default) || (!has_substitute() && rustup_add("target", WASM_TARGET) && has_wasm_std(default));
        let folder =
            if uses_default { None } else { Some(install_conda_rust()?.map_or_else(install_debian_rust, Ok)?) };
        let has_wasm_std = folder.as_ref().is_none_or(|folder| has_wasm_std(&folder.join("rustc")));
        let small_std = release
            && (folder.is_some() || has_std_source() || (rustup_add("component", "rust-src") && has_std_source()));
        if release && !small_std {
            note("The standard library's source is missing. The page will be larger, and may exceed its size limit.");
        }
        Ok(Self { release, small_std, has_wasm_std, folder })
    }

    /// Returns the variables that select the compiler and its standard library.
    pub fn variables(&self) -> Vec<(&'static str, OsString)> {
        let mut variables = Vec::from_iter(self.folder.as_ref().map(|folder| ("RUSTC", folder.join("rustc").into())));
        if !self.has_wasm_std || self.small_std {
            variables.extend([("RUSTC_BOOTSTRAP", "1".into()), ("CARGO_UNSTABLE_BUILD_STD", "std,panic_abort".into())]);
        }
        variables
    }

    /// Returns a cargo command, such as `build`, for WebAssembly.
    pub fn cargo(&self, verb: &str) -> Result<Command> {
        let mut cargo = command("cargo");
        cargo.args([verb, "--target", WASM_TARGET]).env("RUST_BACKTRACE", "0").envs(self.variables());
        if let Some(folder) = &self.folder {
            cargo.env("PATH", path_with([folder.as_path()])?);
        }
        if self.small_std {
            cargo.env("CARGO_UNSTABLE_BUILD_STD_FEATURES", "optimize_for_size");
            cargo.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", "-Zunstable-options -Cpanic=immediate-abort");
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

fn has_wasm_std(rustc: &Path) -> bool {
    let folder = Command::new(rustc).args(["--print", "target-libdir", "--target", WASM_TARGET]).probe();
    let is_std = |file: &PathBuf| file.file_name().is_some_and(|name| name.to_string_lossy().starts_with("libstd-"));
    folder.is_some_and(|folder| files::find(folder, "rlib").iter().any(is_std))
}

fn has_std_source() -> bool {
    let sysroot = command("rustc --print sysroot").probe();
    sysroot.is_some_and(|sysroot| Path::new(&sysroot).join("lib/rustlib/src/rust/library/Cargo.lock").is_file())
}

fn conda_prefix() -> Result<PathBuf> {
    Ok(cache()?.join(format!("rust-{}", pinned("rust")?)))
}

/// Installs conda-forge's Rust if micromamba can, and returns the folder of its programs.
fn install_conda_rust() -> Result<Option<PathBuf>> {
    let (prefix, version) = (conda_prefix()?, pinned("rust")?);
    let _lock = lock("conda")?;
    let is_installed = || has_wasm_std(&prefix.join("bin/rustc"));
    if !is_installed() && have("micromamba") {
        heading(&format!("installing Rust {version} for WebAssembly into {}", prefix.display()));
        let host = command("rustc --print host-tuple").read()?;
        let packages = ["rust", "rust-src", &format!("rust-std-{}", host.trim()), &format!("rust-std-{WASM_TARGET}")];
        if install_from_conda(&prefix, &packages.map(|name| format!("{name}={version}"))).is_err() {
            note("micromamba could not install it. Trying Debian's Rust instead.");
            files::remove_folder(&prefix)?;
        }
    }
    Ok(is_installed().then(|| prefix.join("bin")))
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
