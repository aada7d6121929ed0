//! A frame's four rows, its options and its downloads, and the lesson pages that embed one.

use super::person::{until_moment, until_text};
use crate::browser::Preferences;
use crate::cases;
use crate::page::{Page, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};
use serde_json::json;
use std::rc::Rc;

pub const CASES: &[Case] = cases![
    nothing_is_cut_off_while_a_question_is_open,
    a_code_block_sets_the_options,
    an_automatic_height_suits_a_page,
    a_frame_that_plays_loads_only_the_player,
    a_lesson_page_reads_and_plays,
];

const PROTOCOLS: [&str; 5] = ["synod", "multipaxos", "raft", "zab", "zookeeper"];

/// Returns a run with five servers and, where the protocol has any, three clients. It asks a question at tick 380.
fn question(protocol: &str) -> String {
    let requests = match protocol {
        "synod" => "at 330 propose n1 \"blue\"\nat 360 propose n2 \"green\"",
        "zookeeper" => {
            "clients 3\nat 300 propose c1 \"create /a x\"\npropose c2 \"create /b y\"\npropose c3 \"get /a\""
        }
        _ => "clients 3\nat 300 propose c1 \"x=1\"\nat 330 propose c2 \"y=2\"\nat 340 propose c3 \"z=3\"",
    };
    let answers: String = (1..=5).map(|node| format!("at 500 answer n{node} expect n{node} down\n")).collect();
    format!(
        "paxos 1\ntitle \"Three of five are enough\"\nprotocol {protocol}\nnodes 5\n{requests}\n\
         at 380 ask \"One of the five servers is about to crash. Which one will be down at the end?\"\ncrash n3\n{answers}"
    )
}

/// Opens a page on the playground's own origin, so that its scripts can look into the frames.
async fn host(fixture: &Fixture, body: &str) -> Result<Rc<Page>> {
    let page = fixture.blank(&Preferences::default()).await?;
    let html = format!(
        "<!doctype html><html lang=en><head><meta charset=utf-8><title>An article</title>\
         <script defer src='{}'></script></head><body>{body}</body></html>",
        fixture.site.url("www/blocks.js")
    );
    page.goto(&fixture.site.put("/article.html", &html)).await?;
    Ok(page)
}

/// Directs commands to the frame of the page's only playground.
async fn enter(page: &Page) -> Result<()> {
    let find = "return document.querySelector('paxos-playground')?.shadowRoot?.querySelector('iframe')";
    page.element(page.until("the frame is there", find).await?)?.enter_frame().await?;
    page.until("the frame has started", "return document.querySelector('.frame')").await.map(drop)
}

/// Replaces the run of the page's only playground.
async fn load(page: &Page, text: &str, moment: &str) -> Result<()> {
    let set = "const it = document.querySelector('paxos-playground');
        return customElements.whenDefined(it.localName).then(() => it.load(arguments[0])).then(() => it.seek(arguments[1])).then(() => true)";
    page.script(set, vec![json!(text), json!(moment)]).await.map(drop)
}

async fn nothing_is_cut_off_while_a_question_is_open(fixture: Fixture) -> Result<()> {
    for protocol in PROTOCOLS {
        let text = question(protocol);
        let page =
            host(&fixture, &format!("<paxos-playground height=400 moment=380><pre>{text}</pre></paxos-playground>"))
                .await?;
        for width in [320, 390, 700] {
            page.script(&format!("document.querySelector('paxos-playground').style.width = '{width}px'"), vec![])
                .await?;
            enter(&page).await?;
            page.until(
                "the frame has its size",
                &format!("return Math.abs(innerWidth - {width}) <= 2 && innerHeight <= 400"),
            )
            .await?;
            page.settle().await?;
            let nodes = if protocol == "synod" { 5 } else { 8 };
            let defects = format!("{}return frameDefects({nodes})", include_str!("frame.js"));
            until_text(&page, &format!("the defects of {protocol} at {width} pixels"), &defects, "[]").await?;
            fixture.expect_no_errors(&page).await?;
            page.leave_frame().await?;
        }
    }
    Ok(())
}

async fn a_code_block_sets_the_options(fixture: Fixture) -> Result<()> {
    let text =
        "paxos 1\n# embed: show=diagram moment=5 end=30 speed=fast colour=red\nat 0 propose n1 \"blue\"\nrun 200";
    let page = host(&fixture, &format!("<pre><code class=language-paxos>{text}</code></pre>")).await?;
    page.until("the unknown option is named", "return __probe.errors.join().includes('colour is ignored')").await?;
    enter(&page).await?;
    page.until(
        "the diagram is shown",
        "return document.querySelector('.diagram svg') && !document.querySelector('.stage-drawing')",
    )
    .await?;
    until_moment(&page, "5").await?;
    page.click_guessed("button", "Play").await?;
    page.find_guessed("button", "Again").await?;
    until_moment(&page, "30+2").await?;
    let warnings = page.errors().await?;
    ensure!(warnings.len() == 1 && warnings[0].contains("speed=\"fast\" is ignored"), "the frame logged {warnings:?}");
    Ok(())
}

async fn an_automatic_height_suits_a_page(fixture: Fixture) -> Result<()> {
    let text = question("raft");
    let page = host(&fixture, &format!("<paxos-playground height=auto><pre>{text}</pre></paxos-playground>")).await?;
    for width in [700, 360] {
        page.script(&format!("document.querySelector('paxos-playground').style.width = '{width}px'"), vec![]).await?;
        enter(&page).await?;
        page.says("Three of five are enough").await?;
        page.idle().await?;
        let height = page.script("return innerHeight", vec![]).await?.as_u64().unwrap_or_default();
        ensure!((400..=640).contains(&height), "the frame is {height} pixels high at a width of {width}");
        page.leave_frame().await?;
    }
    fixture.expect_no_errors(&page).await
}

async fn a_frame_that_plays_loads_only_the_player(fixture: Fixture) -> Result<()> {
    fixture.needs_split_build()?;
    fixture.site.allow_service_worker();
    let page = host(&fixture, "<paxos-playground speed=20></paxos-playground>").await?;
    for protocol in PROTOCOLS {
        load(&page, &question(protocol), "380").await?;
        enter(&page).await?;
        let answer = page.until("the question is open", "return document.querySelector('.answer')").await?;
        page.element(answer)?.click().await?;
        page.until("the answer is marked", "return document.querySelector('.marking')").await?;
        page.leave_frame().await?;
    }
    let requests = fixture.site.requests();
    let unwanted = ["part-pa", "part-editor", "part-tools", "runtime", "editor.js", "sw.js", "manifest", "checker"];
    let loaded: Vec<_> = requests.iter().filter(|path| unwanted.iter().any(|part| path.contains(part))).collect();
    ensure!(loaded.is_empty(), "a frame that only plays loads {loaded:?}");
    enter(&page).await?;
    page.click_guessed("button", "Flow").await?;
    page.until("the diagram is shown", "return document.querySelector('.diagram svg')").await?;
    ensure!(!page.has_blocked().await?, "the frame stood still while it loaded the rest");
    page.click_guessed("button", "More").await?;
    page.click_guessed("button", "Check").await?;
    page.says("Can it ever go wrong?").await?;
    ensure!(!fixture.site.requests().iter().any(|path| path.contains("part-tools")), "Check loads every part");
    fixture.expect_no_errors(&page).await
}

async fn a_lesson_page_reads_and_plays(fixture: Fixture) -> Result<()> {
    if !fixture.dist.join("lessons").is_dir() {
        fixture.needs_split_build()?;
    }
    let page = fixture.blank(&Preferences::default()).await?;
    page.goto(&fixture.site.url("lessons/")).await?;
    page.click("link", starts_with("Deciding together")).await?;
    let first = "Paxos is a set of rules for agreeing on a value.";
    page.says(first).await?;
    page.until("the picture is there", "document.images[0].scrollIntoView(); return document.images[0].naturalWidth")
        .await?;
    page.script("scrollTo(0, 0)", vec![]).await?;
    enter(&page).await?;
    page.says(first).await?;
    page.leave_frame().await?;
    page.click("link", "中文").await?;
    page.says("逐步回顾").await?;
    enter(&page).await?;
    page.find_guessed("button", "播放").await?;
    page.leave_frame().await?;
    fixture.expect_no_errors(&page).await
}
