//! Completes the service worker with the files of this build and their hashes.

use crate::files;
use anyhow::{Result, ensure};
use serde_json::json;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::path::Path;

/// What the page, the course and Check need. The worker stores any other file when it is first used.
const STORED: [&str; 19] = [
    "app.js",
    "app_bg.wasm",
    "app_second.wasm",
    "checker.js",
    "checker_bg.wasm",
    "www/boot.css",
    "www/boot.js",
    "www/chaos-pool.js",
    "www/chaos-worker.js",
    "www/checker.js",
    "www/checking.js",
    "www/icon.svg",
    "www/manifest.webmanifest",
    "www/offline.js",
    "www/panic.css",
    "www/picture.js",
    "www/rescue.js",
    "www/rest.css",
    "www/style.css",
];

/// Moves the worker to the top of `site`, from where it can serve the whole site. The files must not change afterwards.
pub fn complete_worker(site: &Path, id: &str) -> Result<()> {
    let template = files::read_text(site.join("www/sw.js"))?;
    std::fs::remove_file(site.join("www/sw.js"))?;
    let mut hashes = BTreeMap::new();
    for file in
        ["js", "css", "wasm", "svg", "webmanifest"].into_iter().flat_map(|extension| files::find(site, extension))
    {
        let name = file.strip_prefix(site)?.to_string_lossy().replace('\\', "/");
        hashes.insert(name, format!("sha256-{}", data_encoding::BASE64.encode(&Sha256::digest(files::read(&file)?))));
    }
    for file in STORED {
        ensure!(hashes.contains_key(file), "the service worker should store {file}, which the build lacks");
    }
    let stored = [&["index.html"][..], &STORED].concat();
    let build = json!({ "id": id, "stored": stored, "hashes": hashes });
    files::write(site.join("sw.js"), template.replace("JSON.parse(\"__FILES__\")", &build.to_string()))
}
