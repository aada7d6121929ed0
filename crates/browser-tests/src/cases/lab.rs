//! The bug lab: mistakes are switched on, shown, searched for, played, and switched off.

use super::person::{
    close_dialog, listen, open_dialog, open_run, shared_link, shared_text, step_to, tab_to, unfold_check,
    until_announced, until_moment,
};
use crate::browser::Preferences;
use crate::cases;
use crate::page::{Page, containing, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};

pub const CASES: &[Case] = cases![
    a_mistake_is_switched_on_found_played_and_switched_off,
    a_mistake_presets_bounds_that_expose_it,
    quorum_sizes_are_validated,
    switching_on_a_mistake_keeps_commands,
    the_lab_by_keys,
    only_editable_frames_with_full_controls_have_the_lab,
];

const LAB: &str = "Bug lab";
const CHECK: &str = "Can it ever go wrong?";
const OWN_VALUE: &str = "ignores reported votes";
const CHIP: &str = "With a mistake: ignores reported votes";

async fn is_checked(page: &Page, name: &str) -> Result<bool> {
    Ok(page.find("checkbox", name).await?.is_selected().await?)
}

async fn enabled(page: &Page, button: &str) -> Result<bool> {
    Ok(page.find("button", button).await?.is_enabled().await?)
}

async fn a_mistake_is_switched_on_found_played_and_switched_off(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    listen(&page).await?;
    open_dialog(&page, "Bug lab", LAB).await?;
    ensure!(!is_checked(&page, OWN_VALUE).await?, "a mistake is on by default");
    page.click("checkbox", OWN_VALUE).await?;
    // Breaking agreement needs a second value.
    page.click("checkbox", "Also, at the start: n2 proposes “value2”").await?;
    open_run(&page, LAB, "Run with this mistake").await?;
    until_announced(&page, "Opened “Three servers agree”. Mistakes switched on: 1.").await?;
    until_moment(&page, "0").await?;
    let text = shared_text(&page).await?;
    ensure!(text.contains("\nvariant ignore-promises\n") && text.contains("seed 42"), "the text is {text}");
    ensure!(text.contains("at 0 propose n2 \"value2\"\n"), "the text is {text}");

    // The button that names the mistake reopens the lab. If nothing is changed there, the search uses the current run.
    open_dialog(&page, CHIP, LAB).await?;
    ensure!(is_checked(&page, OWN_VALUE).await?, "the mistake is on, and the dialog says it is off");
    page.click("button", "Check…").await?;
    page.gone("dialog", LAB).await?;
    page.find("dialog", CHECK).await?;
    page.click("radio", "Yes, it can").await?;
    page.click("button", "Start the check").await?;
    page.says("“Agreement” can be broken. The shortest way takes").await?;
    page.says("You guessed right.").await?;
    let in_view = "const bottom = (selector) => document.querySelector(selector).getBoundingClientRect().bottom;
        return bottom('.check-entry .primary') <= bottom('.modal-body')";
    page.until("the dialog scrolls to the result's button", in_view).await?;
    page.click("button", "Play it").await?;
    page.gone("dialog", CHECK).await?;
    crate::menus::open_outcomes(&page).await?;
    page.find("button", starts_with("Agreement is broken")).await?;
    page.press("Escape").await?;

    open_dialog(&page, CHIP, LAB).await?;
    page.click("button", "Switch all off").await?;
    ensure!(!is_checked(&page, OWN_VALUE).await?, "the mistake is still on");
    open_run(&page, LAB, "Run without mistakes").await?;
    page.gone("button", CHIP).await?;
    let text = shared_text(&page).await?;
    ensure!(!text.contains("variant"), "the text is {text}");
    page.click("button", "Back to the previous run").await?;
    page.find("button", CHIP).await?;
    fixture.expect_no_errors(&page).await
}

/// The run proposes only one value, so the search uses the mistake's example scenario. If the user adds a second
/// proposal, the search uses the run itself.
async fn a_mistake_presets_bounds_that_expose_it(fixture: Fixture) -> Result<()> {
    for with_rival in [false, true] {
        let page = fixture.open("index.html").await?;
        super::input::open_text(&page, "paxos 1\nat 0 propose n1 \"value1\"\n").await?;
        open_dialog(&page, "Bug lab", LAB).await?;
        page.click("checkbox", "the lowest ballot’s value").await?;
        if with_rival {
            page.click("checkbox", "Also, at the start: n2 proposes “value2”").await?;
        }
        page.click("button", "Check…").await?;
        page.find("dialog", CHECK).await?;
        page.says(if with_rival { "Each of these is proposed once" } else { "The example has 3 servers." }).await?;
        page.click("radio", "No, it can’t").await?;
        page.click("button", "Start the check").await?;
        page.says("“Agreement” can be broken. The shortest way takes 11 steps.").await?;
        page.fill("textbox", "Ballots per server", "1").await?;
        page.click("button", "Start the check").await?;
        page.says("Found nothing within these bounds; not searched: the case in which the mistake “the lowest ballot’s value” shows, with 2 ballots per server.").await?;
        page.says("This doesn’t settle your guess.").await?;
        fixture.expect_no_errors(&page).await?;
    }
    Ok(())
}

/// The dialog reports whether quorums intersect, and rejects invalid sizes.
async fn quorum_sizes_are_validated(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    open_dialog(&page, "Bug lab", LAB).await?;
    page.says("2 + 2 is more than 3, so").await?;
    let (promises, votes) = ("Promises needed (Q1)", "Votes needed (Q2)");
    page.fill("textbox", promises, "1").await?;
    page.says("1 + 2 is no more than 3, so").await?;
    page.fill("textbox", votes, "4").await?;
    page.says("Enter a whole number from 1 to 3.").await?;
    ensure!(!enabled(&page, "Run with these quorums").await?, "a run with 4 votes of 3 nodes can be opened");
    page.fill("textbox", votes, "3").await?;
    page.says("1 + 3 is more than 3, so").await?;
    page.click("checkbox", "half is a quorum").await?;
    page.says("“half is a quorum” already sets the quorum sizes. Leave 2 in both fields").await?;
    ensure!(!enabled(&page, "Run with this mistake").await?, "conflicting quorum settings are accepted");
    page.click("checkbox", "half is a quorum").await?;
    open_run(&page, LAB, "Run with these quorums").await?;
    page.find("button", "Quorums 1 and 3").await?;
    let text = shared_text(&page).await?;
    ensure!(text.contains("\nquorums 1 3\n"), "the text is {text}");
    fixture.expect_no_errors(&page).await
}

/// *Check* restarts the run with the mistakes and keeps the manual commands.
async fn switching_on_a_mistake_keeps_commands(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    step_to(&page, "20+1").await?;
    page.press("2").await?;
    page.press("k").await?;
    page.find("button", "Undo: crash n2").await?;
    page.press("Escape").await?;
    open_dialog(&page, "Check", CHECK).await?;
    unfold_check(&page).await?;
    page.click("button", "Switch on a mistake…").await?;
    page.gone("dialog", CHECK).await?;
    page.find("dialog", LAB).await?;
    page.click("checkbox", "votes not on disk").await?;
    page.click("checkbox", "promises not on disk").await?;
    page.click("button", "Check…").await?;
    page.find("dialog", CHECK).await?;
    close_dialog(&page, CHECK).await?;
    page.find("button", "With 2 mistakes: promises not on disk, votes not on disk").await?;
    until_moment(&page, "0").await?;
    let text = shared_text(&page).await?;
    let lines =
        ["\nvariant lose-promise\nvariant lose-vote\n", "\nat 0 propose n1 \"value1\"\n", "\nat 20+1 crash n2\n"];
    ensure!(lines.iter().all(|line| text.contains(line)), "the text is {text}");
    fixture.expect_no_errors(&page).await
}

/// B opens the lab, Escape closes it, Space toggles a mistake, and Enter starts the run.
async fn the_lab_by_keys(fixture: Fixture) -> Result<()> {
    let page = fixture.open_as(&Preferences { reduced_motion: true, ..Preferences::default() }, "index.html").await?;
    tab_to(&page, "button Tools").await?;
    page.press("Enter").await?;
    tab_to(&page, "button Bug lab").await?;
    page.press("Enter").await?;
    page.find("dialog", LAB).await?;
    page.press("Escape").await?;
    page.gone("dialog", LAB).await?;
    tab_to(&page, "button Tools").await?;
    page.press("b").await?;
    page.find("dialog", LAB).await?;
    tab_to(&page, "checkbox a ballot used twice").await?;
    // The focused control and the dialog's buttons are both visible.
    let seen = "const box = document.activeElement.getBoundingClientRect(), body = document.querySelector('.modal-body').getBoundingClientRect();
        return box.top >= body.top && box.bottom <= body.bottom && document.querySelector('.modal-foot').getBoundingClientRect().bottom <= innerHeight";
    page.until("the checkbox is visible", seen).await?;
    page.press("Space").await?;
    tab_to(&page, "button Run with this mistake").await?;
    page.press("Enter").await?;
    page.gone("dialog", LAB).await?;
    page.find("button", "With a mistake: a ballot used twice").await?;
    // The stage gets the focus, so playback keys work.
    page.until("the stage has the focus", "return document.activeElement.id === 'stage'").await?;
    page.press("ArrowRight").await?;
    until_moment(&page, "0+1").await?;
    fixture.expect_no_errors(&page).await
}

/// Read-only frames and frames with minimal controls name the mistake, but cannot open the lab.
async fn only_editable_frames_with_full_controls_have_the_lab(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    open_dialog(&page, "Bug lab", LAB).await?;
    page.click("checkbox", OWN_VALUE).await?;
    open_run(&page, LAB, "Run with this mistake").await?;
    let link = shared_link(&page, false).await?;
    fixture.expect_no_errors(&page).await?;
    let hash = link.split_once('#').map_or("", |(_, hash)| hash);
    for asked in ["controls=min", "readonly=1"] {
        let frame = fixture.open(&format!("embed.html?{asked}#{hash}")).await?;
        frame.find("note", containing(CHIP)).await?;
        frame.press("b").await?;
        ensure!(!frame.has("dialog", LAB).await? && !frame.has("button", CHIP).await?, "with {asked} the lab opens");
        fixture.expect_no_errors(&frame).await?;
    }
    let frame = fixture.open(&format!("embed.html#{hash}")).await?;
    open_dialog(&frame, CHIP, LAB).await?;
    close_dialog(&frame, LAB).await?;
    frame.press("b").await?;
    frame.find("dialog", LAB).await?;
    fixture.expect_no_errors(&frame).await
}
