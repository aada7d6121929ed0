//! Runs the program in `crates/plain-pages/`, which writes the lessons and the manual as plain pages.

use crate::process::{Run, command};
use anyhow::{Result, ensure};
use std::path::Path;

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

pub fn write(site: &Path) -> Result<()> {
    command("cargo run --quiet -p site --").arg(site).args(address()?).run()
}
