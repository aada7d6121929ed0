//! Branches, undo and redo.

use super::person::{FIRST_END, command_node, listen, node_is, step_to, until_announced, until_moment};
use crate::cases;
use crate::menus::{open_branches, reveal};
use crate::page::{Page, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};

pub const CASES: &[Case] = cases![a_command_in_the_past_opens_a_branch, undo_and_redo_take_back_every_command];

/// Checks what the menu says about the branches, and closes it.
async fn branches_are(page: &Page, wanted: &str) -> Result<()> {
    let found = open_branches(page).await?;
    ensure!(found == wanted, "the menu says “{found}”");
    page.press("Escape").await
}

async fn a_command_in_the_past_opens_a_branch(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    listen(&page).await?;
    step_to(&page, FIRST_END).await?;
    node_is(&page, "n3", "knows “value1”").await?;
    page.press("Home").await?;
    until_moment(&page, "0").await?;
    step_to(&page, "41+1").await?;
    command_node(&page, "n2", "Crash").await?;
    until_announced(&page, "You changed the past, which starts a new branch.").await?;
    page.says("You changed the past, which starts a new branch.").await?;
    node_is(&page, "n2", "n2, down").await?;
    page.press("Escape").await?;
    page.press("ArrowRight").await?;
    until_moment(&page, "42+1").await?;

    open_branches(&page).await?;
    page.find("button", starts_with("Branch 2 crash n2")).await?;
    page.click("button", starts_with("Branch 1")).await?;
    branches_are(&page, "1/2").await?;
    node_is(&page, "n2", "n2, has promised").await?;
    page.press("End").await?;
    until_moment(&page, FIRST_END).await?;
    for node in ["n1", "n2", "n3"] {
        node_is(&page, node, "knows “value1”").await?;
    }
    open_branches(&page).await?;
    page.click("button", starts_with("Branch 2")).await?;
    branches_are(&page, "2/2").await?;
    node_is(&page, "n2", "n2, down").await?;

    // Undoing a branch's first command removes the branch; redo restores it.
    page.press("Control+z").await?;
    until_announced(&page, "Undone: crash n2.").await?;
    branches_are(&page, "").await?;
    node_is(&page, "n2", "n2, has promised").await?;
    page.press("Control+Shift+z").await?;
    until_announced(&page, "Redone: crash n2.").await?;
    branches_are(&page, "2/2").await?;
    node_is(&page, "n2", "n2, down").await?;
    fixture.expect_no_errors(&page).await
}

async fn undo_and_redo_take_back_every_command(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    step_to(&page, "20+1").await?;
    command_node(&page, "n3", "Crash").await?;
    command_node(&page, "n3", "Wipe its disk").await?;
    command_node(&page, "n3", "Isolate").await?;
    page.press("Escape").await?;
    node_is(&page, "n3", "isolated").await?;
    page.click("button", "Undo: isolate n3").await?;
    page.find("button", "Link n1 – n3, working").await?;
    page.press("Control+z").await?;
    node_is(&page, "n3", "n3, down").await?;
    page.press("Control+z").await?;
    node_is(&page, "n3", "n3, has promised").await?;
    until_moment(&page, "20+1").await?;
    page.click("button", "Redo: crash n3").await?;
    node_is(&page, "n3", "n3, down").await?;
    page.press("Control+y").await?;
    node_is(&page, "n3", "n3, has promised nothing").await?;
    page.press("Control+Shift+z").await?;
    node_is(&page, "n3", "isolated").await?;
    reveal(&page, &"Redo".into()).await?;
    let redo = page.find("button", "Redo").await?;
    ensure!(!redo.is_enabled().await?, "Redo is still enabled");
    fixture.expect_no_errors(&page).await
}
