//! ZooKeeper: the trees of all servers, the consoles of clients, and what clients saw.

use super::person::{node_is, open_from_gallery, shared_text, step_to, why_says};
use crate::axe::expect_no_violation;
use crate::browser::Preferences;
use crate::cases;
use crate::page::{Page, containing, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};

pub const CASES: &[Case] = cases![
    a_console_write_reaches_every_tree,
    a_client_runs_a_lock,
    a_stale_read_is_explained,
    a_message_is_forged,
    a_second_client_is_one_click_away
];

/// Step counts that stop shortly before c3 gets the lock, and before c3 completes its read.
const HAS_LOCK: u32 = 165;
const HAS_READ: u32 = 170;

/// Steps `count` times regardless of the focus, and waits for the last animation.
async fn steps(page: &Page, count: u32) -> Result<()> {
    let press = format!(
        "for (let i = 0; i < {count}; i++) document.body.dispatchEvent(new KeyboardEvent('keydown', {{ key: 'ArrowRight', bubbles: true, cancelable: true }}))"
    );
    page.script(&press, Vec::new()).await?;
    page.idle().await
}

/// Waits until the tree's row for `path` shows these values, one per server.
async fn tree_says(page: &Page, path: &str, wanted: &str) -> Result<()> {
    let find = format!(
        "const row = [...document.querySelectorAll('.trees tbody tr')].find((row) => row.cells[0].textContent.startsWith('{path}')); \
         return row !== undefined && [...row.cells].slice(1).map((cell) => cell.textContent).join(' ') === '{wanted}'"
    );
    page.until(&format!("the servers have “{wanted}” at {path}"), &find).await.map(drop)
}

async fn a_console_write_reaches_every_tree(fixture: Fixture) -> Result<()> {
    let page = open_from_gallery(&fixture, "Three clients share a lock").await?;
    steps(&page, 70).await?;
    page.fill("textbox", "Next command", "create /hello world").await?;
    page.press("Enter").await?;
    page.says("create /hello world").await?;
    steps(&page, 90).await?;
    page.says("Created /hello").await?;
    tree_says(&page, "hello", "world world world").await?;
    page.script("document.querySelector('th[title=\"/hello\"]').click()", vec![]).await?;
    page.says("/hello on n").await?;
    expect_no_violation(&page, "with a tree").await?;
    page.click("tab", "ZooKeeper 3.8").await?;
    page.says("The model follows ZooKeeper 3.8.0.").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_client_runs_a_lock(fixture: Fixture) -> Result<()> {
    let page = open_from_gallery(&fixture, "Three clients share a lock").await?;
    steps(&page, HAS_LOCK).await?;
    step_to(&page, "813+1").await?;
    why_says(&page, "c3 is first in the queue and has /lock.").await?;
    node_is(&page, "c3", "holds /lock").await?;
    fixture.expect_no_errors(&page).await
}

/// The page explains why the read is not linearizable, while all of ZooKeeper's guarantees still hold.
async fn a_stale_read_is_explained(fixture: Fixture) -> Result<()> {
    let page = open_from_gallery(&fixture, "A sync that a deposed leader answers").await?;
    steps(&page, HAS_READ).await?;
    step_to(&page, "902+2").await?;
    page.click("tab", "What clients saw").await?;
    page.says("1 read returned old data").await?;
    page.says("c3 sent “get /a”").await?;
    ensure!(page.has("button", containing("All properties hold")).await?, "a property is reported as broken");
    expect_no_violation(&page, "with what clients saw").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_message_is_forged(fixture: Fixture) -> Result<()> {
    let page = open_from_gallery(&fixture, "Forged messages").await?;
    step_to(&page, "62+1").await?;
    why_says(&page, "“forged” is chosen").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_second_client_is_one_click_away(fixture: Fixture) -> Result<()> {
    let page =
        super::flow::just_play(&fixture, &Preferences { reduced_motion: true, ..Preferences::default() }).await?;
    page.click("button", "Switch to ZooKeeper").await?;
    page.click("button", starts_with("Let c1 send")).await?;
    page.click("button", "Add a client").await?;
    page.click("button", "c2").await?;
    page.find("group", "Console of c2").await?;
    let text = shared_text(&page).await?;
    ensure!(text.contains("clients 2") && text.contains("propose c1"), "the run is now:\n{text}");
    fixture.expect_no_errors(&page).await
}
