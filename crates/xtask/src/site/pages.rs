//! Runs the program in `crates/plain-pages/`, which writes the lessons and the manual as plain pages.

use crate::files;
use crate::jobs::test::native;
use crate::packages::PLAIN_PAGES;
use crate::process::{Run, command};
use crate::progress::step;
use anyhow::{Result, ensure};
use std::path::Path;
use std::process::Command;

/// Returns the address at which the site will be published, with a final slash, if `SITE_URL` gives one.
pub fn address() -> Result<Option<String>> {
    let Some(address) = std::env::var("SITE_URL").ok().filter(|address| !address.is_empty()) else { return Ok(None) };
    let is_plain = address.chars().all(|character| character.is_ascii_graphic() && !"\"<>&?#".contains(character));
    ensure!(
        is_plain && (address.starts_with("https://") || address.starts_with("http://")),
        "SITE_URL must be the address of a folder, such as https://example.org/paxos/, not {address}"
    );
    Ok(Some(format!("{}/", address.trim_end_matches('/'))))
}

/// Builds the program. The native tests' build includes it, but would be far too much work for it alone.
pub fn compile(shares_tests: bool) -> Result<()> {
    step("cargo build for the plain pages", || match shares_tests {
        true => native::compile(native::Size::Small),
        false => command("cargo build --quiet --package").arg(PLAIN_PAGES).run(),
    })
}

pub fn write(site: &Path, shares_tests: bool) -> Result<()> {
    compile(shares_tests)?;
    let mut program = Command::new(files::target().join("debug").join(PLAIN_PAGES));
    step("writing the plain pages", || program.arg(site).args(address()?).run())
}
