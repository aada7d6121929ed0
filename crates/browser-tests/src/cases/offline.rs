//! The service worker: the page without a network, and the step from one build to the next.

use super::editor;
use super::input::open_text;
use super::person::{open_dialog, step_to, until_text};
use crate::cases;
use crate::page::Page;
use crate::server::Fault;
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};
use sha2::{Digest, Sha256};
use std::rc::Rc;

pub const CASES: &[Case] = cases![everything_works_without_a_network, a_new_build_is_offered_and_never_mixed_in];

/// The folder that [`Fixture::site`] serves. The probe lies outside it.
const FOLDER: &str = "/some/where/";
const BUILD: &str = "return document.querySelector('link[rel=modulepreload]').href.split('?v=')[1]";

/// Opens the page, and waits until the service worker has stored it.
async fn visit(fixture: &Fixture) -> Result<Rc<Page>> {
    fixture.needs_split_build()?;
    fixture.site.allow_service_worker();
    let page = fixture.open("").await?;
    page.until("the service worker has taken over", "return !!navigator.serviceWorker.controller").await?;
    Ok(page)
}

/// Firefox's driver forces its reloads, and those bypass the service worker.
async fn reload(page: &Page) -> Result<()> {
    page.script("window.__probe.isOld = true; setTimeout(() => location.reload())", vec![]).await?;
    page.until("the page has reloaded", "return window.__probe && !window.__probe.isOld").await.map(drop)
}

async fn everything_works_without_a_network(fixture: Fixture) -> Result<()> {
    let page = visit(&fixture).await?;
    let manifest = "return fetch(document.querySelector('link[rel=manifest]').href).then((it) => it.json()).then((it) => it.display)";
    ensure!(page.text_of(manifest).await? == "standalone", "the page cannot be installed");
    fixture.site.fail(FOLDER, Fault::Cut);
    reload(&page).await?;
    page.mounted().await?;
    step_to(&page, "20+1").await?;
    open_dialog(&page, "Check", "Can it ever go wrong?").await?;
    page.click("button", "Start the check").await?;
    page.says("Searched ").await?;
    page.goto(&fixture.site.url("index.html#course/two-of-three")).await?;
    page.says("Paxos is a set of rules for agreeing on a value.").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_new_build_is_offered_and_never_mixed_in(fixture: Fixture) -> Result<()> {
    let page = visit(&fixture).await?;
    open_text(&page, "paxos 1\ntitle \"My run\"").await?;
    let old = page.text_of(BUILD).await?;
    deploy_next_build(&fixture, &old)?;
    reload(&page).await?;
    page.says("A new version of the playground is ready.").await?;
    until_text(&page, "the build before the update", BUILD, &old).await?;
    // The worker has not stored the editor, and the host now has only that of the next build.
    page.click("button", "Scenario").await?;
    page.says("The editor could not be loaded.").await?;
    page.click("button", "Reload").await?;
    until_text(&page, "the build after the update", BUILD, "next").await?;
    page.says("My run").await?;
    editor::open(&page).await?;
    ensure!(!page.text().await?.contains("A new version"), "the newest build is offered again");
    fixture.expect_no_errors(&page).await
}

/// Serves the same files under the id `next`. Only the editor differs.
fn deploy_next_build(fixture: &Fixture, old: &str) -> Result<()> {
    let read = |file: &str| std::fs::read_to_string(fixture.dist.join(file));
    let editor = read("www/editor.js")?;
    let next_editor = format!("{editor}// The next build.\n");
    let worker = read("sw.js")?.replace(old, "next").replace(&hash(&editor), &hash(&next_editor));
    let page = read("index.html")?.replace(old, "next");
    for (file, text) in [("index.html", &page), ("sw.js", &worker), ("www/editor.js", &next_editor)] {
        fixture.site.put(&format!("{FOLDER}{file}"), text);
    }
    Ok(())
}

fn hash(text: &str) -> String {
    data_encoding::BASE64.encode(&Sha256::digest(text))
}
