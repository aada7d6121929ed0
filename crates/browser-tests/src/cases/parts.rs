//! The program loads in parts, over a network that stalls and fails.

use super::person::{step_to, until_moment};
use crate::browser::Preferences;
use crate::cases;
use crate::page::Page;
use crate::server::{Fault, Site};
use crate::suite::{Case, Fixture};
use anyhow::{Context, Result, ensure};
use serde_json::json;

pub const CASES: &[Case] = cases![
    the_rest_arrives_once_and_by_itself,
    an_early_click_waits_while_the_run_goes_on,
    every_part_survives_a_stall_and_a_cut,
    a_missing_runtime_is_no_verdict,
    a_frame_offers_to_retry_its_diagram,
    an_element_recovers_and_keeps_its_run,
    a_new_version_is_distinguished_from_a_failure,
    the_course_draws_with_only_its_own_parts,
    the_gallery_draws_with_only_its_own_parts,
];

const PROTOCOLS: [&str; 6] = ["synod", "multipaxos", "zab", "zookeeper", "raft", "script"];
const SHOWS_PROGRESS: &str = "return document.getElementById('paxos-progress').getClientRects().length";

/// The page also retries by itself, so its button may be gone by the time of the click.
pub async fn retry(site: &Site, page: &Page) -> Result<()> {
    page.find("button", "Try again").await?;
    site.clear_faults();
    page.script("document.querySelector('[name=retry]').click()", vec![]).await.map(drop)
}

async fn the_rest_arrives_once_and_by_itself(fixture: Fixture) -> Result<()> {
    fixture.needs_split_build()?;
    let page = fixture.open("index.html").await?;
    page.until("all parts have loaded", "return performance.getEntriesByName('paxos-complete').length").await?;
    let mut files: Vec<_> = fixture.site.requests().into_iter().filter(|path| path.contains(".wasm")).collect();
    files.sort();
    ensure!(files.windows(2).all(|pair| pair[0] != pair[1]), "a file was requested twice: {files:?}");
    fixture.site.fail(".wasm", Fault::Cut);
    page.click("button", "Share").await?;
    page.find("dialog", "Share").await?;
    ensure!(!page.has_blocked().await?, "the page made a synchronous request");
    fixture.expect_no_errors(&page).await
}

async fn an_early_click_waits_while_the_run_goes_on(fixture: Fixture) -> Result<()> {
    fixture.needs_split_build()?;
    fixture.site.fail("part-raft.wasm", Fault::Held);
    let page = fixture.open("index.html").await?;
    page.click("button", "Switch to Raft").await?;
    page.until("a progress bar appears", SHOWS_PROGRESS).await?;
    step_to(&page, "20+1").await?;
    fixture.site.clear_faults();
    page.until("Raft is open", "return document.querySelector('.protocol-button b').textContent === 'Raft'").await?;
    page.until("the progress bar is gone", &format!("{SHOWS_PROGRESS} === 0")).await?;
    fixture.expect_no_errors(&page).await
}

/// *Plan a cluster* needs every part but the GIF's encoder.
async fn every_part_survives_a_stall_and_a_cut(fixture: Fixture) -> Result<()> {
    fixture.needs_split_build()?;
    let names = std::fs::read_dir(&fixture.dist)?.flatten().map(|file| file.file_name().display().to_string());
    let parts = names.filter(|name| name.starts_with("part-") && name.ends_with(".wasm") && name != "part-gif.wasm");
    let page = fixture.blank(&Preferences::default()).await?;
    for file in parts.chain(["app_bg.wasm", "runtime.wasm", "app.js", "rest.css"].map(String::from)) {
        // A stalled style sheet would delay the `load` event, for which the driver waits.
        for is_cut in [true, false].into_iter().filter(|is_cut| *is_cut || file.ends_with(".wasm")) {
            let site = Site::start(&fixture.dist, "/", 0, true).await?;
            site.fail(&file, if is_cut { Fault::Cut } else { Fault::Held });
            page.goto(&site.url("index.html#plan")).await?;
            if is_cut {
                retry(&site, &page).await.with_context(|| file.clone())?;
            } else {
                // The parts follow the core, so the bar stays empty while the core stalls.
                let expected = if file == "app_bg.wasm" { "=== 0" } else { "> 0" };
                let script =
                    format!("const bar = window['paxos-progress']; return bar.offsetWidth && bar.value {expected}");
                page.until("the bar shows the progress", &script).await?;
                page.settle().await?;
                site.clear_faults();
            }
            page.find("heading", "Plan a cluster").await.with_context(|| file.clone())?;
        }
    }
    Ok(())
}

async fn a_missing_runtime_is_no_verdict(fixture: Fixture) -> Result<()> {
    fixture.site.fail("runtime.wasm", Fault::Cut);
    let page = fixture.open("index.html").await?;
    step_to(&page, "20+1").await?;
    page.click("button", "Code").await?;
    page.says("could not be downloaded").await?;
    page.click("button", "Hide").await?;
    page.gone("button", "Try again").await?;
    page.script("location.hash = 'course/level-01-majority'", vec![]).await?;
    until_moment(&page, "20+1").await?;
    retry(&fixture.site, &page).await?;
    page.until("the level is open", "return document.querySelector('.in-level')").await?;
    super::code::until_editor(&page).await?;
    ensure!(!page.text().await?.contains("refused"), "the code is refused");
    Ok(())
}

async fn a_frame_offers_to_retry_its_diagram(fixture: Fixture) -> Result<()> {
    fixture.needs_split_build()?;
    fixture.site.fail("part-flow.wasm", Fault::Cut);
    let page = fixture.open("embed.html").await?;
    page.click("button", "Flow").await?;
    retry(&fixture.site, &page).await?;
    page.until("the diagram is shown", "return document.querySelector('.diagram svg')").await.map(drop)
}

async fn an_element_recovers_and_keeps_its_run(fixture: Fixture) -> Result<()> {
    const LOAD_ZAB: &str = "return run.load('paxos 1\\nprotocol zab').then(() => 'loaded', (error) => error.reason)";
    const IS_SHOWN: &str = "return !run.shadowRoot.querySelector('iframe').inert";
    fixture.needs_split_build()?;
    let (page, site) = (fixture.blank(&Preferences::default()).await?, &fixture.site);
    let (script, file) = (site.url("www/embed.js"), site.put("/raft.paxos", "paxos 1\nprotocol raft"));
    let host = format!("<!doctype html><script src={script}></script><paxos-playground id=run src={file}>");
    site.fail("part-raft.wasm", Fault::Cut);
    page.goto(&site.put("/cut.html", &host)).await?;
    page.until("the element offers to retry", "return !!run.shadowRoot.querySelector('button')").await?;
    site.clear_faults();
    page.until("the element recovers by itself", IS_SHOWN).await?;
    site.fail("part-zab.wasm", Fault::Cut);
    ensure!(page.text_of(LOAD_ZAB).await? == "load", "the host hears of no failure");
    page.until("the run takes commands", "return run.seek(50).then((state) => state.tick === 50)").await?;
    page.until("the run is still shown", IS_SHOWN).await.map(drop)
}

/// After a deployment, a part belongs to another build or is gone.
async fn a_new_version_is_distinguished_from_a_failure(fixture: Fixture) -> Result<()> {
    fixture.needs_split_build()?;
    let mut other = std::fs::read(fixture.dist.join("part-tools.wasm"))?;
    let build = other.windows(10).position(|bytes| bytes == b"memory of ").context("the part names no build")? + 10;
    other[build] = b'x';
    let index = std::fs::read_to_string(fixture.dist.join("index.html"))?.replace("?v=", "?v=new");
    for fault in [Fault::Other(other), Fault::Missing] {
        let is_gone = matches!(fault, Fault::Missing);
        fixture.site.fail("part-tools.wasm", fault);
        let page = fixture.open("index.html").await?;
        page.click("button", "Share").await?;
        if is_gone {
            page.find("button", "Try again").await?;
            fixture.site.fail("index.html", Fault::Other(index.clone().into_bytes()));
        }
        page.click("button", "Reload").await?;
        page.gone("button", "Reload").await?;
        fixture.site.clear_faults();
    }
    Ok(())
}

async fn the_course_draws_with_only_its_own_parts(fixture: Fixture) -> Result<()> {
    fixture.needs_split_build()?;
    // A page that saves data loads nothing ahead.
    let boot = std::fs::read_to_string(fixture.dist.join("www/boot.js"))?;
    let saving = format!("Object.defineProperty(navigator, 'connection', {{ value: {{ saveData: true }} }});{boot}");
    fixture.site.fail("boot.js", Fault::Other(saving.into_bytes()));
    let page = fixture.open("index.html#course").await?;
    let links = "return [...document.querySelectorAll('.app a[href^=\"#course/\"]')].map((link) => link.hash)";
    let mut places = std::collections::BTreeSet::<String>::new();
    for chapter in 1..=7 {
        page.click("link", crate::page::starts_with(&format!("{chapter}. "))).await?;
        page.find("heading", crate::page::starts_with(&format!("{chapter}. "))).await?;
        places.extend(serde_json::from_value::<Vec<String>>(page.script(links, vec![]).await?)?);
    }
    ensure!(places.len() > 50, "the contents list only {places:?}");
    for (index, place) in places.iter().enumerate() {
        page.goto(&fixture.site.url(&format!("index.html?{index}{place}"))).await?;
        page.mounted().await.with_context(|| place.clone())?;
        for key in ["ArrowRight", "End", "a"] {
            page.press(key).await?;
        }
        fixture.expect_no_errors(&page).await.with_context(|| place.clone())?;
    }
    ensure!(!fixture.site.requests().iter().any(|path| path.contains("part-tools")), "the page loaded ahead");
    Ok(())
}

async fn the_gallery_draws_with_only_its_own_parts(fixture: Fixture) -> Result<()> {
    const PLAY: &str = "const element = document.createElement('paxos-playground');
        element.textContent = arguments[0];
        document.body.replaceChildren(element);
        return (async () => {
            for (const tick of [30, 100, 300, 1000]) await element.seek(tick);
            return element.shadowRoot.querySelector('iframe').contentWindow.__probe.errors;
        })()";
    fixture.needs_split_build()?;
    let page = fixture.blank(&Preferences::default()).await?;
    let script = fixture.site.url("www/embed.js");
    page.goto(
        &fixture.site.put("/gallery.html", &format!("<!doctype html><head><script src={script}></script></head>")),
    )
    .await?;
    for protocol in PROTOCOLS {
        let files = std::fs::read_dir(format!("crates/session/src/scenario/gallery/{protocol}"))?
            .flatten()
            .map(|file| file.path());
        for file in files.filter(|file| file.extension().is_some_and(|extension| extension == "paxos")) {
            let errors = page.script(PLAY, vec![json!(std::fs::read_to_string(&file)?)]).await?;
            ensure!(errors == json!([]), "{}: {errors}", file.display());
        }
    }
    Ok(())
}
