//! The welcome screen and the outlines, before and after the WebAssembly has arrived.

use super::person::until_text;
use crate::axe::expect_no_violation;
use crate::browser::Preferences;
use crate::cases;
use crate::page::{Page, starts_with};
use crate::server::Fault;
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};
use std::rc::Rc;

pub const CASES: &[Case] = cases![
    choices_work_before_the_app_arrives,
    choices_work_after_the_app_arrives,
    an_address_shows_its_outline,
    just_play_is_a_live_cluster
];

const SCREEN: &str = "return document.documentElement.dataset.screen";

async fn open(fixture: &Fixture, file: &str) -> Result<Rc<Page>> {
    let page = fixture.blank(&Preferences::default()).await?;
    page.goto(&fixture.site.url(file)).await?;
    Ok(page)
}

async fn choices_work_before_the_app_arrives(fixture: Fixture) -> Result<()> {
    fixture.site.fail("app_bg.wasm", Fault::Held);
    let page = open(&fixture, "index.html").await?;
    page.click("button", "Start the course").await?;
    until_text(&page, "the outline", SCREEN, "lesson").await?;
    page.says("Loading …").await?;
    page.script("history.back()", vec![]).await?;
    page.click("button", "简体中文").await?;
    page.find("heading", "多台计算机如何达成一致？").await?;
    page.click("button", "自由探索").await?;
    until_text(&page, "the outline", SCREEN, "workbench").await?;
    // Some browsers store nothing.
    page.script("localStorage.clear(); sessionStorage.clear()", vec![]).await?;
    fixture.site.clear_faults();
    page.find("button", "提议 blue").await?;
    fixture.expect_no_errors(&page).await
}

async fn choices_work_after_the_app_arrives(fixture: Fixture) -> Result<()> {
    let page = open(&fixture, "index.html").await?;
    page.until("the app has arrived", "return document.querySelector('.app.is-welcome')").await?;
    expect_no_violation(&page, "on the welcome screen").await?;
    for choice in ["Start the course", "Continue the course"] {
        page.click("button", choice).await?;
        until_text(&page, "the address", "return location.hash", "#course/two-answers").await?;
        page.until("the lesson is open", "return document.querySelector('.narrator')").await?;
        page.gone("heading", "How do computers agree?").await?;
        page.back().await?;
    }
    page.click("button", "简体中文").await?;
    page.click("button", "自由探索").await?;
    page.find("button", "提议 blue").await?;
    fixture.expect_no_errors(&page).await
}

async fn just_play_is_a_live_cluster(fixture: Fixture) -> Result<()> {
    let page = open(&fixture, "index.html").await?;
    page.click("button", "Just play").await?;
    page.click("button", "Switch to ZooKeeper").await?;
    page.says("SyncConnected").await?;
    page.fill("textbox", "Next command", "create /a hello").await?;
    page.press("Enter").await?;
    page.says("Created /a").await?;
    page.click("button", "Crash the leader").await?;
    page.find("button", starts_with("Let c1 send")).await?;
    expect_no_violation(&page, "with a live cluster").await?;
    page.click("button", "Guided story").await?;
    page.find("button", "Play").await?;
    fixture.expect_no_errors(&page).await
}

async fn an_address_shows_its_outline(fixture: Fixture) -> Result<()> {
    fixture.site.fail("boot.js", Fault::Missing);
    let page = fixture.blank(&Preferences::default()).await?;
    for (file, outline) in [
        ("index.html#p1.any", "workbench"),
        ("index.html#course/gap", "lesson"),
        ("index.html#plan", "document"),
        ("embed.html", "frame"),
    ] {
        page.goto("about:blank").await?;
        page.goto(&fixture.site.url(file)).await?;
        ensure!(page.text_of(SCREEN).await? == outline, "{file} does not show the outline of a {outline}");
        let text = page.text().await?;
        ensure!(text.contains("Loading …") && !text.contains("Just play"), "{file} says: {text}");
    }
    Ok(())
}
