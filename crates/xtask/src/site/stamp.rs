//! The last step of a build: splits the WebAssembly, bundles scripts and styles, and adds the build's id to URLs.

use super::compile::{keeps_names, linker_output};
use super::plan::Plan;
use super::texts::Texts;
use super::{editor, header, offline, pack, pages, runtime, translation, www};
use crate::files;
use crate::install::rust::Toolchain;
use crate::part::Part;
use crate::process::in_parallel;
use crate::progress::step;
use crate::split::{self, PartFile};
use anyhow::{Context, Result};
use serde_json::json;
use std::path::{Path, PathBuf};

/// The files in `www/` that a first visit waits for, besides the style sheets of the parts.
const MINIFIED: &str =
    "../app.js frame.css boot.css boot.js frame.js front.js header.css header.js loader.js rest.css shell.js style.css";

/// The modules that only `embed.js`, `blocks.js`, `unpack.js` and `unpacking.js` import.
const BUNDLED_MODULES: &str =
    "content convert cover element figure kept links options pin print shelf streams surroundings wrapper";

/// The modules that a tab may load long after it opened, when the host has another build. Each one refuses to run
/// under another build's id. Those of the JavaScript API are left out, because other people's pages cannot reload.
const LOADED_LATE: [&str; 10] = [
    "checker.js",
    "data.js",
    "www/chaos-pool.js",
    "www/chaos-worker.js",
    "www/checker.js",
    "www/checking.js",
    "www/data-worker.js",
    "www/editor.js",
    "www/printer.js",
    "www/saving.js",
];

/// `./dev stamp`: finishes a build that Trunk has made.
pub fn trunk_hook() -> Result<()> {
    let folder = std::env::var_os("TRUNK_STAGING_DIR").context("TRUNK_STAGING_DIR is not set; Trunk sets it")?;
    let release = std::env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    www::copy(Path::new(&folder))?;
    translation::PROGRAMS.iter().try_for_each(|program| translation::connect(Path::new(&folder), program))?;
    editor::bundle(Path::new(&folder))?;
    runtime::build(&Toolchain::install(release)?, Path::new(&folder))?;
    finish(&Plan::read(Path::new("."))?, Path::new(&folder), release)?;
    // Trunk cannot add the plain pages while it serves, as `./dev serve` does.
    if release { Ok(()) } else { pages::write_or_reuse(Path::new(&folder)) }
}

/// A release build also gets its plain pages.
pub fn finish(plan: &Plan, folder: &Path, release: bool) -> Result<()> {
    let parts = if release { split_and_order(plan, folder)? } else { vec![PartFile::whole()] };
    let ending =
        if release { step("packing the WebAssembly", || pack::all(folder).map(|()| pack::ENDING))? } else { "" };
    list_parts(folder, parts, ending)?;
    let id = step("scripts and styles", || {
        let id = bundle(folder)?;
        if release {
            for name in MINIFIED.split(' ').chain(split::style_sheets()) {
                let file = folder.join("www").join(name);
                files::write(&file, editor::minified(&file, &[])?)?;
            }
        }
        Ok(id)
    })?;
    if release {
        pages::write(folder, plan.shares_tests)?;
    }
    list_posters(folder)?;
    offline::complete_worker(folder, &id, release)
}

/// Splits the page's WebAssembly. wasm-opt would shorten the files, but they pack no smaller afterwards.
fn split_and_order(plan: &Plan, folder: &Path) -> Result<Vec<PartFile>> {
    let linked = linker_output(plan.program("app")?, true);
    let parts = step("splitting the page", || split::split(folder, &linked, keeps_names()))?;
    // A name section has to stay in the order of its functions.
    if !keeps_names() {
        let reorder = |file: PathBuf| Ok(files::write(&file, split::order::by_similarity(&files::read(&file)?)?)?);
        let others = plan.programs.iter().filter(|program| program.name != "app");
        let others = others.map(|program| folder.join(format!("{}_bg.wasm", program.name)));
        step("ordering the functions", || {
            in_parallel(others.chain(parts.iter().map(|part| folder.join(&part.file))), reorder)
        })?;
    }
    Ok(parts)
}

/// Tells the loader which files there are.
fn list_parts(folder: &Path, parts: Vec<PartFile>, ending: &str) -> Result<()> {
    for file in ["www/download.js", "data.html"] {
        files::edit(&folder.join(file), |text| Ok(text.replace("__PACKED__", ending)))?;
    }
    let runtime = PartFile {
        name: Part::Runtime.name(),
        file: runtime::FILE.to_owned(),
        bases: Vec::new(),
        style_sheets: Vec::new(),
    };
    let entries = parts.into_iter().chain([runtime]).map(|PartFile { name, file, bases, style_sheets }| {
        let file = file + ending;
        // `./dev serve` builds the runtime later.
        let bytes = folder.join(&file).metadata().map_or(0, |file| file.len());
        (name.to_owned(), json!({ "file": file, "bytes": bytes, "bases": bases, "styles": style_sheets }))
    });
    let list = serde_json::Value::Object(entries.collect()).to_string();
    let names: Vec<_> = Part::ALL.iter().map(|part| part.name()).chain(["core"]).collect();
    files::edit(&folder.join("www/loader.js"), |script| {
        Ok(script.replace("JSON.parse(\"__PARTS__\")", &list).replace("__PART_NAMES__", &names.join(" ")))
    })
}

/// Tells the first script which addresses have a poster, so that it asks for no other.
fn list_posters(folder: &Path) -> Result<()> {
    let posters = folder.join("posters");
    let name = |file: &Path| Some(file.strip_prefix(&posters).ok()?.with_extension("").to_str()?.replace('\\', "/"));
    let mut names: Vec<_> = files::find(&posters, "svg").iter().filter_map(|file| name(file)).collect();
    names.retain(|name| !name.starts_with("zh/"));
    files::edit(&folder.join("www/shell.js"), |script| {
        Ok(script.replace("__POSTERS__", &format!(" {} ", names.join(" "))))
    })
}

/// Joins files to save requests, and adds the build's id to every URL so that no cache mixes two builds. Returns
/// that id.
fn bundle(folder: &Path) -> Result<String> {
    let www = folder.join("www");
    // blocks.js imports embed.js, so it comes first.
    for (entry, format) in [("blocks.js", "iife"), ("embed.js", "iife"), ("unpack.js", "esm"), ("unpacking.js", "esm")]
    {
        let file = www.join(entry);
        files::write(&file, editor::minified(&file, &["--bundle", &format!("--format={format}")])?)?;
    }
    BUNDLED_MODULES.split(' ').try_for_each(|module| std::fs::remove_file(www.join(format!("{module}.js"))))?;
    inline_imports(&www)?;
    header::add_to_pages(folder)?;
    let pages = files::find(folder, "html");
    let texts = Texts::read(Path::new("."))?;
    pages.iter().try_for_each(|page| files::edit(page, |text| texts.fill(text)))?;
    let all = files::walk(folder).into_iter().filter(|path| path.is_file());
    let id = format!("{:08x}", files::fingerprint(&all.map(files::read).collect::<Result<Vec<_>, _>>()?.concat()));
    for script in files::find(&www, "js") {
        files::edit(&script, |text| Ok(stamp_imports(text, &id)))?;
    }
    // `./dev serve` builds some of them later.
    for module in LOADED_LATE.map(|name| folder.join(name)).iter().filter(|module| module.exists()) {
        files::edit(module, |text| Ok(format!("{}\n{text}", refuse_other_builds(&id))))?;
    }
    pages.iter().try_for_each(|page| files::edit(page, |text| Ok(stamp_page(text, &id))))?;
    Ok(id)
}

/// Moves each imported style sheet into those that import it.
fn inline_imports(folder: &Path) -> Result<()> {
    let mut imported = std::collections::BTreeSet::new();
    for name in ["style.css", "rest.css", "data.css", "answers.css"].into_iter().chain(split::style_sheets()) {
        let sheet = folder.join(name);
        let mut inlined = String::new();
        for line in files::read_text(&sheet)?.lines() {
            let file =
                line.strip_prefix("@import \"").and_then(|rest| rest.strip_suffix("\";")).map(|it| folder.join(it));
            inlined += &file.as_ref().map_or_else(|| Ok(format!("{line}\n")), files::read_text)?;
            imported.extend(file);
        }
        files::write(&sheet, inlined)?;
    }
    Ok(imported.iter().try_for_each(std::fs::remove_file)?)
}

fn refuse_other_builds(id: &str) -> String {
    format!(r#"if (/[?&]v=(?!{id})/.test(import.meta.url)) throw new Error("the site has been updated");"#)
}

fn stamp_imports(script: &str, id: &str) -> String {
    let stamp = |line: &str| {
        let imports_sibling = line.starts_with("import ") && line.contains(" from \"./");
        if imports_sibling { line.replacen(".js\"", &format!(".js?v={id}\""), 1) } else { line.to_owned() }
    };
    script.split_inclusive('\n').map(stamp).collect()
}

/// Inserts the build's id into a page, and removes comments and Trunk's `<link>` elements. Keeps empty lines, because
/// they may be part of a scenario.
fn stamp_page(page: &str, id: &str) -> String {
    let is_comment = |line: &str| line.trim_start().starts_with("<!--") && line.trim_end().ends_with("-->");
    let lines = page.split_inclusive('\n').filter(|line| !line.contains("data-trunk") && !is_comment(line));
    lines.collect::<String>().replace("__BUILD__", id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn imports_get_the_build_id() {
        let stamped = stamp_imports("import { a } from \"./a.js\";\nf(\"./a.js\");\n", "7");
        assert_eq!(stamped, "import { a } from \"./a.js?v=7\";\nf(\"./a.js\");\n");
    }
}
