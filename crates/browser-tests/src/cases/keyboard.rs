//! Using the page with only the keyboard.

use super::person::{
    listen, moment, node_is, slow_down, step_to, tab_to, until_announced, until_moment, until_tick, why_says,
};
use crate::browser::Preferences;
use crate::cases;
use crate::page::{Page, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::{Result, bail, ensure};

pub const CASES: &[Case] = cases![everything_by_keys, tab_reaches_every_control, focus_returns_from_every_dialog];

async fn focus_is(page: &Page, wanted: &str) -> Result<()> {
    let deadline = std::time::Instant::now() + crate::page::patience();
    loop {
        let focused = page.focused().await?;
        if focused.starts_with(wanted) {
            return Ok(());
        }
        if std::time::Instant::now() > deadline {
            bail!("the focus should be on “{wanted}”, and is on “{focused}”");
        }
        crate::page::poll_delay(deadline).await;
    }
}

async fn everything_by_keys(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    listen(&page).await?;
    // The skip link leads to the stage.
    page.press("Tab").await?;
    focus_is(&page, "link Skip to the stage").await?;
    page.press("Enter").await?;
    page.press("Tab").await?;
    focus_is(&page, "button n1, has promised").await?;
    // Enter opens a node's panel and focuses a button rather than a field, so that letter shortcuts still work.
    page.press("ArrowDown").await?;
    focus_is(&page, "button n2, has promised").await?;
    page.press("ArrowDown").await?;
    focus_is(&page, "button n3, has promised").await?;
    page.press("ArrowUp").await?;
    focus_is(&page, "button n2, has promised").await?;
    page.press("Enter").await?;
    page.find("dialog", "n2").await?;
    focus_is(&page, "button Crash").await?;
    page.press("Escape").await?;
    page.gone("dialog", "n2").await?;
    focus_is(&page, "button n2, has promised").await?;
    // Step forward and back, with the focus still on the stage.
    page.press("ArrowRight").await?;
    until_moment(&page, "0+1").await?;
    page.press("ArrowLeft").await?;
    until_moment(&page, "0").await?;
    page.press("ArrowRight").await?;
    until_moment(&page, "0+1").await?;
    // P focuses n2's value field, and typing replaces the suggestion.
    page.press("p").await?;
    focus_is(&page, "textbox Value to propose").await?;
    page.write("tea").await?;
    page.press("Enter").await?;
    page.gone("dialog", "n2").await?;
    node_is(&page, "n2", "prepares 1.n2 ").await?;
    why_says(&page, "A client wants “tea”.").await?;
    // The focus returns to the stage.
    focus_is(&page, "button n2").await?;
    // Crash and restart the selected node.
    page.press("k").await?;
    node_is(&page, "n2", "n2, down").await?;
    page.press("k").await?;
    node_is(&page, "n2", "n2, has promised").await?;
    page.press("Control+z").await?;
    node_is(&page, "n2", "n2, down").await?;
    page.press("Control+z").await?;
    node_is(&page, "n2", "n2, has promised").await?;
    until_announced(&page, "Undone: crash n2.").await?;
    // The same key isolates and reconnects the node.
    page.press("i").await?;
    page.find("button", starts_with("Undo: isolate n2")).await?;
    page.press("i").await?;
    page.find("button", starts_with("Undo: heal")).await?;
    // Open and close the list of keys.
    page.press("?").await?;
    page.find("dialog", "Keys and gestures").await?;
    page.press("Escape").await?;
    page.gone("dialog", "Keys and gestures").await?;
    focus_is(&page, "button n2").await?;
    // A message's panel focuses Deliver now, and restores the focus when it closes.
    tab_to(&page, "button Prepare").await?;
    let message = page.focused().await?;
    page.press("Enter").await?;
    focus_is(&page, "button Deliver now").await?;
    page.press("Escape").await?;
    focus_is(&page, &message).await?;
    // Play and pause by the button.
    slow_down(&page).await?;
    tab_to(&page, "button Play").await?;
    page.press("Enter").await?;
    page.find("button", "Pause").await?;
    until_tick(&page, 2).await?;
    focus_is(&page, "button Pause").await?;
    page.press("Enter").await?;
    page.find("button", "Play").await?;
    // Home works while the button has the focus.
    page.press("Home").await?;
    until_moment(&page, "0").await?;
    page.press("Tab").await?;
    fixture.expect_no_errors(&page).await
}

async fn tab_reaches_every_control(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    step_to(&page, "20+1").await?;
    let mut seen = Vec::new();
    for _ in 0..60 {
        page.press("Tab").await?;
        let focused = page.focused().await?;
        if seen.len() > 5
            && (focused.starts_with("link Skip to the stage")
                || focused.starts_with("document")
                || focused.contains("Paxos Playground"))
        {
            break;
        }
        seen.push(focused);
    }
    for wanted in [
        "link Skip to the stage",
        "button Choose a scenario",
        "button Agreement holds so far: details",
        "button Undo",
        "button Paxos 3 servers",
        "button Flow",
        "button This step",
        "button Share",
        "button Tools",
        "button n1, has promised",
        "button Prepare 1.n1 from n1 to n3",
        "button Link n1 – n2",
        "application Flow of messages",
        "button One step back",
        "button Play",
        "button One step",
        "slider Point in time",
        "button This step",
        "button Speed",
    ] {
        ensure!(
            seen.iter().any(|name| name.starts_with(wanted)),
            "Tab never reached “{wanted}”; it visited: {}",
            seen.join(" | ")
        );
    }
    let mut before = page.focused().await?;
    for _ in 0..3 {
        page.press("Shift+Tab").await?;
        let now = page.focused().await?;
        ensure!(now != before, "Shift+Tab stays on “{now}”");
        before = now;
    }
    fixture.expect_no_errors(&page).await
}

async fn focus_returns_from_every_dialog(fixture: Fixture) -> Result<()> {
    let page = fixture.open_as(&Preferences { reduced_motion: true, ..Preferences::default() }, "index.html").await?;
    for (button, dialog) in [
        ("button Choose a scenario", "Examples"),
        ("button Agreement holds so far: details", "Is it still correct?"),
        ("button Share", "Share"),
    ] {
        tab_to(&page, button).await?;
        page.press("Enter").await?;
        page.find("dialog", dialog).await?;
        let inside = "return document.querySelector('dialog[open]').contains(document.activeElement)";
        page.until(&format!("the focus is in “{dialog}”"), inside).await?;
        page.press("Tab").await?;
        page.press("Escape").await?;
        page.gone("dialog", dialog).await?;
        focus_is(&page, button).await?;
    }
    // Closing a menu also returns the focus to its button.
    tab_to(&page, "button Tools").await?;
    page.press("Enter").await?;
    page.find("group", "Tools").await?;
    page.press("Tab").await?;
    page.press("Escape").await?;
    page.gone("group", "Tools").await?;
    focus_is(&page, "button Tools").await?;
    ensure!(moment(&page).await? == "0", "time went on to {}", moment(&page).await?);
    fixture.expect_no_errors(&page).await
}
