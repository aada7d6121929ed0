//! Copies the static files to their released addresses.
//!
//! The sources are grouped by subject, but the site has one flat folder: `www/api/paxos.js` is served as
//! `www/paxos.js`. Files directly in `www/` go to the top of the site.

use super::{editor, header, translation};
use crate::files;
use anyhow::{Context, Result, ensure};
use std::path::Path;

pub fn copy(site: &Path) -> Result<()> {
    let (sources, flat) = (Path::new("www"), site.join("www"));
    files::empty_folder(&flat)?;
    for file in files::walk(sources).iter().filter(|path| path.is_file() && !path.starts_with(editor::SOURCES)) {
        let name = file.file_name().context("a file has no name")?;
        // macOS leaves a .DS_Store in each folder.
        if name.to_string_lossy().starts_with('.')
            || [header::TEMPLATE, translation::SCRIPT].map(Path::new).contains(&file.as_path())
        {
            continue;
        }
        ensure!(!flat.join(name).exists(), "two files in www/ are named {}", name.display());
        files::copy_into(file, if file.parent() == Some(sources) { site } else { &flat })?;
    }
    Ok(())
}
