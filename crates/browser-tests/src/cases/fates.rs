//! Staging what becomes of a write, and following it. Native tests cover the fates themselves.

use super::flow::{Point, flow_of, just_play, stroke};
use super::person::{follow, shared_link, shared_text};
use crate::browser::Preferences;
use crate::cases;
use crate::page::{Page, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};

pub const CASES: &[Case] = cases![
    a_leader_crashes_after_one_copy_and_a_timeout_saves_the_write,
    a_link_opens_with_the_headline_of_its_sender,
    a_click_on_an_entry_follows_its_write,
    a_live_client_asks_the_leader_and_can_give_up,
];

/// Returns the middle of each box on a server's ribbon that holds x=1, from the top row down.
async fn copies(page: &Page) -> Result<Vec<Point>> {
    page.settle().await?;
    let script = "const texts = [...document.querySelectorAll('.flow-past text')].filter((it) => it.textContent === 'x=1');
        const boxes = texts.map((it) => it.getBoundingClientRect()).sort((one, other) => one.y - other.y || one.x - other.x);
        return boxes.length > 2 && boxes.slice(1).map((box) => [box.x + box.width / 2, box.y])";
    Ok(serde_json::from_value(page.until("the write has copies", script).await?)?)
}

async fn a_leader_crashes_after_one_copy_and_a_timeout_saves_the_write(fixture: Fixture) -> Result<()> {
    let lines = "protocol raft\nnodes 5\nat 0 fire n1\nat 100 propose c1 \"x=1\" to n1\nrun to 600";
    let page = flow_of(&fixture, lines).await?;
    page.press("End").await?;
    let [leader, follower, ..] = copies(&page).await?[..] else { unreachable!("there are two") };
    stroke(&page, "touch", &[((leader.0 + follower.0) / 2.0, (leader.1 + follower.1) / 2.0)]).await?;
    page.click("button", "Crash the sender after only this message").await?;
    page.says("x=1 is lost: overwritten in term 4. A retry commits later.").await?;
    let follower = copies(&page).await?[1];
    stroke(&page, "mouse", &[(follower.0 + 40.0, follower.1)]).await?;
    page.click("button", "Time out here").await?;
    page.says("x=1 survives: the new leader, n2, commits it.").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_link_opens_with_the_headline_of_its_sender(fixture: Fixture) -> Result<()> {
    const FATE: &str = "x=1 is lost: overwritten in term 4. A retry commits later.";
    let lines = "protocol raft\nnodes 5\nat 0 fire n1\nat 100 propose c1 \"x=1\" to n1\nrun to 600";
    let sender = flow_of(&fixture, lines).await?;
    let [leader, follower, ..] = copies(&sender).await?[..] else { unreachable!("there are two") };
    stroke(&sender, "touch", &[((leader.0 + follower.0) / 2.0, (leader.1 + follower.1) / 2.0)]).await?;
    sender.click("button", "Crash the sender after only this message").await?;
    sender.says(FATE).await?;
    let reader = follow(&fixture, &shared_link(&sender, false).await?).await?;
    reader.says(&format!("After the link’s sender crashed n1, {FATE}")).await?;
    reader.resize(390, 720).await?;
    let is_large = "return document.querySelector('.flow').getBoundingClientRect().height >= 0.6 * innerHeight";
    reader.until("the picture has most of a phone's height", is_large).await?;
    fixture.expect_no_errors(&reader).await
}

async fn a_click_on_an_entry_follows_its_write(fixture: Fixture) -> Result<()> {
    let lines = "protocol raft\nat 0 fire n1\nat 70 propose c1 \"x=1\" to n1\nat 72 cut n1->n2\ncut n1->n3\nrun to 600";
    let page = flow_of(&fixture, lines).await?;
    page.press("End").await?;
    stroke(&page, "mouse", &[copies(&page).await?[0]]).await?;
    page.says("A retry commits later. Why?").await?;
    page.says("The retry of x=1 is committed").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_live_client_asks_the_leader_and_can_give_up(fixture: Fixture) -> Result<()> {
    let page = just_play(&fixture, &Preferences::default()).await?;
    page.click("button", "Switch to Raft").await?;
    page.click("button", "Clients give up, and do not retry").await?;
    page.click("button", starts_with("Let c1 send")).await?;
    let text = shared_text(&page).await?;
    ensure!(text.lines().any(|line| line.contains("\"x=1\" to n") && line.ends_with(" once")), "{text}");
    fixture.expect_no_errors(&page).await
}
