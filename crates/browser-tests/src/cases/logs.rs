//! The logs beside the flow, its handles, and the chains of a log. Native tests cover what they show.

use super::flow::{flow_of, point_on, stroke};
use super::person::shared_link;
use crate::axe::expect_no_violation;
use crate::cases;
use crate::page::{Page, containing, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::{Context, Result};

pub const CASES: &[Case] = cases![
    the_logs_follow_the_pointer_and_a_handle_opens_a_round,
    a_heartbeat_is_dropped_in_two_clicks,
    a_figure_shows_its_steps_and_opens_one,
    a_link_and_its_figure_open_with_the_rounds_of_the_sender,
    a_panel_opens_its_moment,
    a_remedy_ends_a_standstill,
    a_needed_fault_previews_the_run_without_it,
    a_bare_tick_opens_a_figure_on_its_chain
];

/// n1 takes a write that no other server gets, and must discard it later.
const OVERWRITE: &str = "protocol raft\nat 0 fire n1\nat 70 propose c1 \"x=1\"\nat 80 isolate n1\nat 400 heal";

async fn gutter_has(page: &Page, text: &str, expected: bool) -> Result<()> {
    let script = format!("return document.querySelector('.flow-heads').textContent.includes('{text}') === {expected}");
    page.until(&format!("the gutter has {text}: {expected}"), &script).await.map(drop)
}

async fn the_logs_follow_the_pointer_and_a_handle_opens_a_round(fixture: Fixture) -> Result<()> {
    let lines = "protocol zab\nat 200 propose c1 \"x=1\"\nat 300 crash n3\nat 600 propose c1 \"x=2\"\nrun to 900";
    let page = flow_of(&fixture, lines).await?;
    gutter_has(&page, "x=1", true).await?;
    let (x, y) = point_on(&page, ".flow-round", 0.0).await?;
    page.hover(x + 30.0, y - 70.0).await?;
    gutter_has(&page, "x=1", false).await?;
    page.hover(5.0, 5.0).await?;
    gutter_has(&page, "x=1", true).await?;
    let has_votes = "document.querySelector('.flow-sheet').textContent.includes('id 3 > 2')";
    for (is_open, moment) in [(true, "the first election shows its votes"), (false, "it is closed again")] {
        stroke(&page, "mouse", &[(x + 8.0, y + 8.0)]).await?;
        page.until(moment, &format!("return {has_votes} === {is_open}")).await?;
    }
    fixture.expect_no_errors(&page).await
}

async fn a_heartbeat_is_dropped_in_two_clicks(fixture: Fixture) -> Result<()> {
    let page = flow_of(&fixture, "protocol raft\nat 0 fire n1\nrun to 160").await?;
    page.click("button", "All messages").await?;
    page.until(
        "the heartbeats are drawn",
        "return /heartbeat/.test(document.querySelector('.flow-sheet').textContent)",
    )
    .await?;
    let last_reply = "const box = [...document.querySelectorAll('.flow-overlay text')].findLast((it) => it.textContent.includes('appended'))
        .getBoundingClientRect();
        return [box.x + box.width / 2, box.y + box.height / 2]";
    stroke(&page, "mouse", &[serde_json::from_value(page.script(last_reply, vec![]).await?)?]).await?;
    page.until("the message is dropped", "return document.querySelector('.flow-drop')").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_figure_shows_its_steps_and_opens_one(fixture: Fixture) -> Result<()> {
    const HAS_STRIP: &str =
        "return document.querySelector('.is-strip .entry-struck') && !document.querySelector('.flow')";
    let author = flow_of(&fixture, &format!("{OVERWRITE}\nat 600 caption \"Gone.\" why discards")).await?;
    let link = shared_link(&author, true).await?;
    let (_, fragment) = link.split_once('#').context("a link without a run")?;
    let page = fixture.open(&format!("embed.html?moment=600#{fragment}")).await?;
    page.resize(720, 440).await?;
    page.until("the steps show the logs", HAS_STRIP).await?;
    expect_no_violation(&page, "with a strip of steps").await?;
    page.click("button", starts_with("n1 must discard")).await?;
    page.until("the step opens into the flow", "return document.querySelector('.flow-sheet .entry-struck')").await?;
    page.click("button", "All steps").await?;
    page.until("the steps are back", HAS_STRIP).await?;
    fixture.expect_no_errors(&page).await
}

async fn a_link_and_its_figure_open_with_the_rounds_of_the_sender(fixture: Fixture) -> Result<()> {
    const HAS_VOTES: &str =
        "return document.querySelector('.flow.is-over .flow-sheet')?.textContent.includes('RequestVote')";
    let author = flow_of(&fixture, OVERWRITE).await?;
    let (x, y) = point_on(&author, ".flow-round", 0.0).await?;
    stroke(&author, "mouse", &[(x + 8.0, y + 8.0)]).await?;
    author.until("the election is open", HAS_VOTES).await?;
    let link = shared_link(&author, false).await?;
    let (_, fragment) = link.split_once('#').context("a link without a run")?;
    for file in ["index.html", "embed.html"] {
        let reader = fixture.open(&format!("{file}#{fragment}")).await?;
        reader.until(&format!("{file} shows the finished flow with the open election"), HAS_VOTES).await?;
        gutter_has(&reader, "x=1", true).await?;
    }
    Ok(())
}

async fn a_panel_opens_its_moment(fixture: Fixture) -> Result<()> {
    let author = flow_of(&fixture, &format!("{OVERWRITE}\ncaption \"Alone.\"\nat 600 caption \"Gone.\"")).await?;
    let link = shared_link(&author, false).await?;
    let (_, fragment) = link.split_once('#').context("a link without a run")?;
    let page = fixture.open(&format!("embed.html?show=panels#{fragment}")).await?;
    page.until(
        "the second panel marks the change",
        "return document.querySelector('.frame-panels li + li .entry-decides')",
    )
    .await?;
    expect_no_violation(&page, "with panels").await?;
    page.click("button", containing("Gone.")).await?;
    gutter_has(&page, "tick 600", true).await?;
    page.click("button", "All panels").await?;
    page.find("button", containing("Alone.")).await?;
    fixture.expect_no_errors(&page).await
}

async fn a_remedy_ends_a_standstill(fixture: Fixture) -> Result<()> {
    let lines = "protocol raft\nat 0 fire n1\nat 100 crash n2\ncrash n3\npropose c1 \"x=1\"";
    let page = flow_of(&fixture, lines).await?;
    crate::menus::open_outcomes(&page).await?;
    page.click("button", starts_with("c1 is still waiting")).await?;
    page.click("button", "Restart n2").await?;
    crate::menus::open_outcomes(&page).await?;
    page.find("button", "x=1 is committed. c1 hears that only after a retry").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_needed_fault_previews_the_run_without_it(fixture: Fixture) -> Result<()> {
    let lines = "protocol zab\nnodes 5\nlose n5->n4 proposal\nat 200 propose c1 \"x=1\"\nat 240 crash n5\nrun to 600";
    let page = flow_of(&fixture, lines).await?;
    crate::menus::open_outcomes(&page).await?;
    page.click("button", "n3 wins epoch 2").await?;
    page.says("n4 has the higher id, but lacks").await?;
    page.click("button", "the drop of n5’s PROPOSAL to n4").await?;
    page.says("Preview Without it, n4 becomes the leader instead of n3.").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_bare_tick_opens_a_figure_on_its_chain(fixture: Fixture) -> Result<()> {
    let author = flow_of(&fixture, "protocol raft\nat 0 fire n1\nat 900 caption \"Later.\"").await?;
    let link = shared_link(&author, true).await?;
    let (_, fragment) = link.split_once('#').context("a link without a run")?;
    let page = fixture.open(&format!("embed.html?show=chain&moment=300#{fragment}")).await?;
    page.says("Why does n1 win term 1?").await?;
    fixture.expect_no_errors(&page).await
}
