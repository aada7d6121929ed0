//! Faults: dropped messages, duelling proposers, crashes and cut network links.

use super::person::{
    command_node, expect_all_properties_hold, listen, node_is, open_dialog, open_node, open_run, play_past,
    press_and_advance, propose, shared_text, state, step_to, until_announced, until_moment, until_tick, why_says,
};
use crate::cases;
use crate::page::{containing, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};

pub const CASES: &[Case] = cases![
    dropped_requests_choose_nothing,
    total_message_loss_chooses_nothing,
    a_duel_is_refused_and_backs_off,
    a_crashed_node_comes_back_with_its_disk,
    a_wiped_disk_breaks_agreement,
    a_cut_link_loses_messages,
    a_tool_acts_with_one_tap,
    a_held_message_waits,
];

/// Drops one Accept message with the button in its panel, and the other with the keyboard.
async fn dropped_requests_choose_nothing(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    listen(&page).await?;
    step_to(&page, "42+1").await?;
    // The new messages move apart, so that each can be clicked.
    play_past(&page, 46).await?;
    page.click("button", starts_with("Accept 1.n1 “value1” from n1 to n2")).await?;
    page.find("dialog", "Accept 1.n1 “value1”").await?;
    page.find("button", "Deliver now").await?;
    page.click("button", "Drop").await?;
    page.gone("button", starts_with("Accept 1.n1 “value1” from n1 to n2")).await?;
    page.gone("dialog", "Accept 1.n1 “value1”").await?;
    until_announced(&page, "n1’s Accept 1.n1 “value1” to n2 is dropped.").await?;
    page.find("button", "Undo: drop Accept 1.n1 from n1 to n2").await?;
    page.click("button", starts_with("Accept 1.n1 “value1” from n1 to n3")).await?;
    page.find("dialog", "Accept 1.n1 “value1”").await?;
    page.press("x").await?;
    page.gone("button", starts_with("Accept 1.n1")).await?;
    page.find("button", "Undo: drop Accept 1.n1 from n1 to n3").await?;
    expect_all_properties_hold(&page, "Nothing is chosen yet.").await?;
    // No message is in flight, so the next event is n1's timeout.
    page.press("ArrowRight").await?;
    until_announced(&page, "n1 starts ballot 2.n1.").await?;
    why_says(&page, "It proposed a value in 1.n1, but timed out waiting for a decision.").await?;
    node_is(&page, "n2", "has accepted nothing").await?;
    node_is(&page, "n3", "has accepted nothing").await?;
    expect_all_properties_hold(&page, "Nothing is chosen yet.").await?;
    // The scenario text records both drops.
    let text = shared_text(&page).await?;
    ensure!(
        text.contains("drop n1->n2 accept 1.n1") && text.contains("drop n1->n3 accept 1.n1"),
        "the text is:\n{text}"
    );
    fixture.expect_no_errors(&page).await
}

async fn total_message_loss_chooses_nothing(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    listen(&page).await?;
    open_dialog(&page, "Faults", "Faults").await?;
    let loss = page.find("slider", "Loss").await?;
    loss.click().await?;
    page.press("End").await?;
    page.press("Escape").await?;
    page.find("button", "Undo: set loss 100%").await?;
    for _ in 0..8 {
        page.press("+").await?;
    }
    page.press("Space").await?;
    until_tick(&page, 30).await?;
    until_announced(&page, "is lost").await?;
    until_tick(&page, 400).await?;
    page.press("Space").await?;
    page.find("button", "Play").await?;
    let n1 = state(&page, "n1").await?;
    ensure!(n1.contains("prepares") && !n1.contains("prepares 1.n1"), "n1 should be in a later ballot: “{n1}”");
    node_is(&page, "n2", "has promised nothing").await?;
    expect_all_properties_hold(&page, "Nothing is chosen yet.").await?;
    fixture.expect_no_errors(&page).await
}

/// n3 preempts n1, which backs off. Firing n1's timer makes it preempt n3. Both end up with the same value.
async fn a_duel_is_refused_and_backs_off(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    listen(&page).await?;
    step_to(&page, "21+1").await?;
    propose(&page, "n3", "green").await?;
    node_is(&page, "n3", "prepares 2.n3 with 1 of 2 promises").await?;
    until_announced(&page, "n3 starts ballot 2.n3.").await?;
    // Step until n1 is refused.
    for _ in 0..30 {
        if state(&page, "n1").await?.contains("backs off") {
            break;
        }
        press_and_advance(&page, "ArrowRight").await?;
    }
    until_announced(&page, "refuses to vote in 1.n1.").await?;
    until_announced(&page, "n1 gives up 1.n1.").await?;
    why_says(&page, "waits a random time before retrying").await?;
    node_is(&page, "n1", "backs off because 2.n3 outbid 1.n1").await?;
    node_is(&page, "n1", "tries again in").await?;
    // Skip the back-off, so that n1 preempts n3.
    command_node(&page, "n1", "Fire its timer").await?;
    node_is(&page, "n1", "prepares 3.n1").await?;
    until_announced(&page, "n1 starts ballot 3.n1.").await?;
    page.press("Escape").await?;
    for _ in 0..40 {
        let (n1, n3) = (state(&page, "n1").await?, state(&page, "n3").await?);
        if n1.contains("knows") && n3.contains("knows") {
            break;
        }
        press_and_advance(&page, "ArrowRight").await?;
    }
    let (n1, n3) = (state(&page, "n1").await?, state(&page, "n3").await?);
    let known = |state: &str| state.split("knows ").nth(1).and_then(|rest| rest.split('”').next()).map(str::to_owned);
    ensure!(known(&n1).is_some() && known(&n1) == known(&n3), "the duel should end with one value: “{n1}”; “{n3}”");
    expect_all_properties_hold(&page, "by n").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_crashed_node_comes_back_with_its_disk(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    listen(&page).await?;
    step_to(&page, "63+1").await?;
    node_is(&page, "n2", "n2, has promised 1.n1, has accepted 1.n1 “value1”").await?;
    command_node(&page, "n2", "Crash").await?;
    node_is(&page, "n2", "n2, down, has promised 1.n1, has accepted 1.n1 “value1”").await?;
    until_announced(&page, "n2 crashes.").await?;
    why_says(&page, "Its disk keeps the promise 1.n1 and the vote 1.n1 “value1”.").await?;
    why_says(&page, "Down: its memory is lost.").await?;
    let disk = page.find("table", containing("On disk")).await?.text().await?;
    ensure!(disk.contains("1.n1 “value1”"), "the disk holds: {disk}");
    // The menu has closed, and now offers only what a crashed node can do.
    page.gone("dialog", "n2").await?;
    // The pointer may rest on a term, whose definition would cover the server.
    page.hover(1.0, 1.0).await?;
    open_node(&page, "n2").await?;
    ensure!(!page.has("button", "Fire its timer").await?, "the timer of a node that is down can be fired");
    command_node(&page, "n2", "Restart").await?;
    node_is(&page, "n2", "n2, has promised 1.n1, has accepted 1.n1 “value1”").await?;
    until_announced(&page, "n2 restarts and reads its disk.").await?;
    why_says(&page, "Only a copy of what is on disk.").await?;
    // Repeat with the keyboard.
    page.press("Escape").await?;
    page.gone("dialog", "n2").await?;
    page.press("2").await?;
    page.press("k").await?;
    node_is(&page, "n2", "n2, down").await?;
    page.press("k").await?;
    node_is(&page, "n2", "n2, has promised 1.n1, has accepted 1.n1 “value1”").await?;
    // The crash does not undo the decision.
    expect_all_properties_hold(&page, "1.n1 “value1”, by n1 and n2").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_wiped_disk_breaks_agreement(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    page.find("button", "Agreement holds so far: details").await?;
    open_dialog(&page, starts_with("Choose a scenario"), "Examples").await?;
    page.fill("searchbox", "Search the examples", "wiped-disk").await?;
    page.find("button", containing("wipe")).await?;
    let entry = page.names("button").await?.into_iter().find(|name| name.contains("disk") && name.contains("wipe"));
    let title = entry.clone().unwrap_or_default();
    ensure!(entry.is_some(), "no scenario of a wiped disk in the gallery: {:?}", page.names("button").await?);
    open_run(&page, "Examples", &title).await?;
    // Raise the speed until playback no longer pauses at captions.
    for _ in 0..10 {
        page.press("+").await?;
    }
    page.press("Space").await?;
    page.find("button", starts_with("Agreement is broken")).await?;
    page.click("button", "Agreement is broken: details").await?;
    let text = page.find("dialog", "Is it still correct?").await?.text().await?;
    ensure!(text.contains("fails") && text.contains("Two values are chosen:"), "the dialog says: {text}");
    fixture.expect_no_errors(&page).await
}

async fn a_cut_link_loses_messages(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    listen(&page).await?;
    page.press("ArrowRight").await?;
    until_moment(&page, "0+1").await?;
    page.click("button", "Link n2 – n3, working").await?;
    page.find("dialog", "Link n2 – n3").await?;
    page.click("button", "Cut n2 → n3").await?;
    page.gone("dialog", "Link n2 – n3").await?;
    page.click("button", "Link n2 – n3, cut from n2 to n3").await?;
    page.click("button", "Heal n2 → n3").await?;
    page.find("button", "Link n2 – n3, working").await?;
    page.press("Escape").await?;
    page.gone("dialog", "Link n2 – n3").await?;
    command_node(&page, "n1", "Isolate").await?;
    node_is(&page, "n1", "isolated").await?;
    page.find("button", "Link n1 – n2, cut both ways").await?;
    page.press("Escape").await?;
    page.find("button", containing("from n1 to n2, due in 20, will be lost if the link stays cut")).await?;
    step_to(&page, "21+1").await?;
    until_announced(&page, "is lost on a cut link.").await?;
    open_dialog(&page, "Faults", "Faults").await?;
    page.says("4 directed links are cut.").await?;
    page.click("button", "Heal all links").await?;
    page.says("No link is cut.").await?;
    page.press("Escape").await?;
    page.find("button", "Link n1 – n2, working").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_tool_acts_with_one_tap(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    step_to(&page, "0+1").await?;
    for (tool, target, undo) in [
        ("Drop", "Prepare 1.n1 from n1 to n2", "Undo: drop Prepare 1.n1 from n1 to n2"),
        ("Cut", "Link n2 – n3", "Undo: cut "),
        ("Propose", "n3, ", "Undo: "),
        ("Crash", "n2, ", "Undo: crash n2"),
    ] {
        let tools = page.find("group", "Actions").await?;
        page.click_in(Some(&tools), "button", starts_with(tool)).await?;
        page.click("button", starts_with(target)).await?;
        page.find("button", starts_with(undo)).await?;
    }
    node_is(&page, "n3", "prepares 1.n3").await?;
    ensure!(page.names("dialog").await?.is_empty(), "a menu has opened");
    fixture.expect_no_errors(&page).await
}

async fn a_held_message_waits(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    listen(&page).await?;
    step_to(&page, "0+1").await?;
    play_past(&page, 4).await?;
    page.click("button", starts_with("Prepare 1.n1 from n1 to n2")).await?;
    page.click("button", "Hold").await?;
    page.find("button", "Prepare 1.n1 from n1 to n2, held").await?;
    page.press("Escape").await?;
    step_to(&page, "21+1").await?;
    node_is(&page, "n2", "has promised nothing").await?;
    node_is(&page, "n3", "has promised 1.n1").await?;
    open_node(&page, "n3").await?;
    page.press("Escape").await?;
    page.click("button", "Prepare 1.n1 from n1 to n2, held").await?;
    page.click("button", "Duplicate").await?;
    page.click("button", containing("a copy")).await?;
    page.click("button", "Deliver now").await?;
    until_announced(&page, "n2 promises 1.n1.").await?;
    fixture.expect_no_errors(&page).await
}
