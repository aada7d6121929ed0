//! The last step of a build: splits the WebAssembly, bundles scripts and styles, and adds the build's id to URLs.

use super::compile::{keeps_names, linker_output, wasm_opt};
use super::plan::Plan;
use super::texts::Texts;
use super::{editor, offline, pages, runtime, www};
use crate::install::rust::Toolchain;
use crate::process::{Run, in_parallel};
use crate::{files, split};
use anyhow::{Context, Result, ensure};
use std::path::Path;

/// The WebAssembly features that rustc uses. wasm-opt needs them as flags, because the split files do not list them.
pub const FEATURES: [&str; 6] =
    ["bulk-memory", "multivalue", "mutable-globals", "nontrapping-float-to-int", "reference-types", "sign-ext"];

/// `./dev stamp`: finishes a build that Trunk has made.
pub fn trunk_hook() -> Result<()> {
    let folder = std::env::var_os("TRUNK_STAGING_DIR").context("TRUNK_STAGING_DIR is not set; Trunk sets it")?;
    let release = std::env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    www::copy(Path::new(&folder))?;
    editor::bundle(Path::new(&folder))?;
    runtime::build(&Toolchain::install(release)?, Path::new(&folder))?;
    finish(Path::new(&folder), release)?;
    // Trunk cannot add the plain pages while it serves, as `./dev serve` does.
    if release { Ok(()) } else { pages::write(Path::new(&folder)) }
}

/// A release build also gets its service worker and its plain pages.
pub fn finish(folder: &Path, release: bool) -> Result<()> {
    if release {
        split_and_optimize(folder)?;
        for script in ["app.js", "www/boot.js", "www/embed.js", "www/blocks.js"] {
            files::edit(&folder.join(script), strip_script)?;
        }
    }
    let id = bundle(folder, release)?;
    if release {
        pages::write(folder)?;
        offline::complete_worker(folder, &id)?;
    }
    Ok(())
}

/// Splits the page's WebAssembly and optimizes the files for size.
fn split_and_optimize(folder: &Path) -> Result<()> {
    split::split(folder, &linker_output(Plan::read(Path::new("."))?.program("app")?, true))?;
    in_parallel([[split::FIRST_FILE, split::SECOND_FILE], split::FRAME_FILES].concat(), |file| {
        let mut command = wasm_opt(&folder.join(file))?;
        command.arg("-Oz").args(FEATURES.map(|feature| format!("--enable-{feature}")));
        // `--converge` repeats the passes. It is slow and saves little, so only the first file uses it.
        command.args((file == split::FIRST_FILE).then_some("--converge")).args(keeps_names().then_some("-g")).run()?;
        // A name section has to stay in the order of its functions.
        match keeps_names() {
            true => Ok(()),
            false => files::write(folder.join(file), split::order::by_similarity(&files::read(folder.join(file))?)?),
        }
    })?;
    Ok(())
}

/// Joins files to save requests, and adds the build's id to every URL so that no cache mixes two builds. Returns
/// that id.
pub fn bundle(folder: &Path, is_split: bool) -> Result<String> {
    let www = folder.join("www");
    files::edit(&www.join("blocks.js"), |blocks| Ok(files::read_text(www.join("embed.js"))? + blocks))?;
    for sheet in ["style.css", "rest.css"] {
        files::edit(&www.join(sheet), |text| inline_imports(text, &www))?;
    }
    let address = pages::address()?.unwrap_or_default();
    let pages = files::find(folder, "html");
    let texts = Texts::read(Path::new("."))?;
    pages.iter().try_for_each(|page| files::edit(page, |text| texts.fill(&text.replace("__SITE__", &address))))?;
    let all = files::walk(folder).into_iter().filter(|path| path.is_file());
    let id = format!("{:08x}", files::fingerprint(&all.map(files::read).collect::<Result<Vec<_>>>()?.concat()));
    for script in files::find(&www, "js") {
        files::edit(&script, |text| Ok(stamp_imports(text, &id)))?;
    }
    pages.iter().try_for_each(|page| files::edit(page, |text| Ok(stamp_page(text, &id, is_split))))?;
    Ok(id)
}

/// Removes indentation and comment lines. Rejects multi-line template literals, because stripping could change their
/// text.
fn strip_script(script: &str) -> Result<String> {
    let lines = script.lines().map(str::trim_start).filter(|line| *line != "//" && !line.starts_with("// "));
    let checked = lines.map(|line| {
        ensure!(line.matches('`').count() % 2 == 0, "write this template literal on one line, with \\n: {line}");
        Ok(format!("{line}\n"))
    });
    checked.collect()
}

fn inline_imports(sheet: &str, folder: &Path) -> Result<String> {
    let inline = |line: &str| match line.strip_prefix("@import \"").and_then(|rest| rest.strip_suffix("\";")) {
        Some(file) => files::read_text(folder.join(file)),
        None => Ok(format!("{line}\n")),
    };
    sheet.lines().map(inline).collect()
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
fn stamp_page(page: &str, id: &str, is_split: bool) -> String {
    let is_comment = |line: &str| line.trim_start().starts_with("<!--") && line.trim_end().ends_with("-->");
    let lines = page.split_inclusive('\n').filter(|line| !line.contains("data-trunk") && !is_comment(line));
    let page = lines.collect::<String>().replace("__BUILD__", id);
    if is_split {
        return page;
    }
    let [frame_first, frame_second] = split::FRAME_FILES;
    let without = |page: String, second| page.replace(&format!(" data-second=\"../{second}\""), "");
    [split::SECOND_FILE, frame_second].into_iter().fold(page, without).replace(frame_first, split::FIRST_FILE)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scripts_lose_comments_unless_that_could_change_a_string() {
        assert_eq!(strip_script("  // a ` comment\n  f(`//`);\n").unwrap(), "f(`//`);\n");
        assert!(strip_script("f(`a\n  b`);\n").is_err());
    }

    #[test]
    fn imports_get_the_build_id() {
        let stamped = stamp_imports("import { a } from \"./a.js\";\nf(\"./a.js\");\n", "7");
        assert_eq!(stamped, "import { a } from \"./a.js?v=7\";\nf(\"./a.js\");\n");
    }

    #[test]
    fn only_a_split_build_names_the_second_file() {
        for page in [include_str!("../../../../index.html"), include_str!("../../../../www/embed.html")] {
            assert!(stamp_page(page, "7", true).contains(" data-second"));
            assert!(["data-second", "frame_bg"].iter().all(|name| !stamp_page(page, "7", false).contains(name)));
        }
    }
}
