//! Completes the service worker with the files of this build and their hashes.

use crate::files;
use anyhow::Result;
use serde_json::json;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::path::Path;

/// The worker stores all that a browser shows or runs, except the plain copies of the lessons, which the page has too.
fn is_stored(name: &str) -> bool {
    let extensions = [".html", ".js", ".css", ".wasm", ".svg", ".png", ".json", ".webmanifest"];
    // Only a browser without scripts shows the article's pictures, and it runs no worker.
    let is_fallback = name.starts_with("articles/") && name.ends_with(".svg");
    extensions.iter().any(|extension| name.ends_with(extension)) && !name.starts_with("lessons/") && !is_fallback
}

/// Moves the worker to the top of `site`, from where it can serve the whole site. The files must not change afterwards.
///
/// The worker of a debug build stores nothing. It only replaces the worker of a release that was served here before.
pub fn complete_worker(site: &Path, id: &str, release: bool) -> Result<()> {
    let template = files::read_text(site.join("www/sw.js"))?;
    std::fs::remove_file(site.join("www/sw.js"))?;
    let mut hashes = BTreeMap::new();
    for file in files::walk(site) {
        let name = file.strip_prefix(site)?.to_string_lossy().replace('\\', "/");
        if release && is_stored(&name) {
            let hash = data_encoding::BASE64.encode(&Sha256::digest(files::read(&file)?));
            hashes.insert(name, format!("sha256-{hash}"));
        }
    }
    let build = json!({ "id": id, "hashes": hashes });
    files::write(site.join("sw.js"), template.replace("JSON.parse(\"__FILES__\")", &build.to_string()))
}
