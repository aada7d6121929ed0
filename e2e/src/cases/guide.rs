//! Led by the hand: captions that wait, the end of a run, the path, what a term means, and the ways about a phone.

use super::person::{heard, listen, moment, open_dialog, press_on, stands_at, step_to, until_tick};
use crate::axe::expect_no_violation;
use crate::browser::Want;
use crate::cases;
use crate::page::{Page, containing};
use crate::suite::{Case, Lab};
use anyhow::{Result, ensure};
use std::rc::Rc;
use std::time::Duration;

pub const CASES: &[Case] = cases![
    captions_wait_for_their_reader,
    whoever_does_not_want_to_wait_is_not_stopped,
    the_path_leads_on_and_is_remembered,
    what_only_sets_the_stage_passes_quickly,
    terms_say_what_they_mean,
    a_mistake_without_harm_leads_to_check,
    a_notice_covers_nothing,
    a_phone_leads_to_everything,
    a_phone_shows_that_there_are_two_runs,
];

/// Opens a scenario of the gallery.
async fn opened(lab: &Lab, want: &Want, title: &str) -> Result<Rc<Page>> {
    let page = lab.open_as(want, "index.html").await?;
    open_dialog(&page, containing("Choose a scenario"), "Scenarios").await?;
    page.click("button", containing(title)).await?;
    page.gone("dialog", "Scenarios").await?;
    Ok(page)
}

/// The page opens with the problem; playing stops at each caption until somebody goes on, by the button or with Space; and at the end it says so.
async fn captions_wait_for_their_reader(lab: Lab) -> Result<()> {
    let page = lab.open("index.html").await?;
    listen(&page).await?;
    page.says("Paxos lets them agree on one value all the same, and never on two.").await?;
    page.press("Space").await?;
    page.find("button", "Go on").await?;
    page.says("Phase 1, prepare: n1 begins ballot 1.n1").await?;
    let waits_at = moment(&page).await?;
    tokio::time::sleep(Duration::from_millis(600)).await;
    ensure!(moment(&page).await? == waits_at, "it does not wait for its reader");
    expect_no_violation(&page, "at a caption").await?;
    page.press("Space").await?;
    page.says("Promise: n2 takes part in no lower ballot any more.").await?;
    page.click("button", "Go on").await?;
    page.says("Phase 2, accept").await?;
    // By hand nothing stops, and nothing is to go on from.
    press_on(&page, "ArrowRight").await?;
    page.gone("button", "Go on").await?;
    page.press("Space").await?;
    until_tick(&page, 110).await?;
    heard(&page, "This run is over.").await?;
    page.find("button", "Play it again").await?;
    expect_no_violation(&page, "at the end").await?;
    lab.calm(&page).await
}

async fn whoever_does_not_want_to_wait_is_not_stopped(lab: Lab) -> Result<()> {
    let page = lab.open("index.html").await?;
    page.click("button", "Settings").await?;
    page.click("checkbox", "Pause at captions").await?;
    page.press("Escape").await?;
    page.reload().await?;
    page.mounted().await?;
    for _ in 0..4 {
        page.press("+").await?;
    }
    page.press("Space").await?;
    page.until(
        "it plays to the end",
        "return document.body.innerText.includes('This run is over.') || document.querySelector('.go-on')",
    )
    .await?;
    stands_at(&page, super::person::FIRST_END).await?;
    lab.calm(&page).await
}

/// Next leads from step to step; the gallery ticks off what was played to its end, over a reload too, whatever else is kept there.
async fn the_path_leads_on_and_is_remembered(lab: Lab) -> Result<()> {
    let page = lab.open("index.html").await?;
    page.script("localStorage.setItem('paxos-path', '{\"odd\": 1} duel')", vec![]).await?;
    step_to(&page, super::person::FIRST_END).await?;
    page.says("This run is over.").await?;
    page.click("button", "Next: Two clients, two answers").await?;
    page.find("button", "Choose a scenario. Now open: Two clients, two answers").await?;
    stands_at(&page, "0").await?;
    page.reload().await?;
    page.mounted().await?;
    open_dialog(&page, containing("Choose a scenario"), "Scenarios").await?;
    page.says("You have finished 2 of 14.").await?;
    page.find("button", containing("Three nodes agree finished")).await?;
    expect_no_violation(&page, "with the path").await?;
    lab.calm(&page).await
}

/// A reader who goes on at once soon sees commands in the logs. (How soon is held natively, by the tests of the tempo.)
async fn what_only_sets_the_stage_passes_quickly(lab: Lab) -> Result<()> {
    let page = opened(&lab, &Want::default(), "Side by side: b without a").await?;
    page.press("Space").await?;
    let filled = "document.querySelector('.go-on')?.click(); return [...document.querySelectorAll('.log td')].some((cell) => cell.textContent.includes('a=1'))";
    page.until("a command stands in a log", filled).await?;
    lab.calm(&page).await
}

/// A term says what it means to whoever points at it or comes to it by Tab; Escape closes that, and it never lies over the text it stands in.
async fn terms_say_what_they_mean(lab: Lab) -> Result<()> {
    const APART: &str = "
        const [tip, text] = ['.term-tip', '.caption p'].map((one) => document.querySelector(one).getBoundingClientRect());
        return tip.width > 50 && (tip.top >= text.bottom || tip.bottom <= text.top || tip.left >= text.right || tip.right <= text.left)";
    let page = lab.open("index.html").await?;
    step_to(&page, "0+1").await?;
    page.script("document.querySelector('.caption .term[data-term=\"0\"]').focus()", vec![]).await?;
    page.says("One numbered attempt to get a value chosen.").await?;
    page.until("it stands beside the text", APART).await?;
    expect_no_violation(&page, "with a term explained").await?;
    page.press("Escape").await?;
    let hidden = "return document.querySelector('.term-tip').hidden";
    page.until("Escape closes it", hidden).await?;
    let place = "const box = document.querySelector('.caption .term').getBoundingClientRect(); return [box.x + box.width / 2, box.y + box.height / 2]";
    let at = page.script(place, vec![]).await?;
    let [x, y] = [0, 1].map(|axis| at[axis].as_f64().unwrap_or_default());
    page.hover(x, y).await?;
    page.until("pointing opens it", "return !document.querySelector('.term-tip').hidden").await?;
    page.hover(600.0, 400.0).await?;
    page.until("leaving closes it", hidden).await?;
    lab.calm(&page).await
}

/// With a mistake switched on a caption that was written without it says so; where the run ends well, the page offers to look for one that does not.
async fn a_mistake_without_harm_leads_to_check(lab: Lab) -> Result<()> {
    let page = lab.open("index.html").await?;
    open_dialog(&page, "Bug lab", "Bug lab").await?;
    page.click("checkbox", "votes counted twice").await?;
    page.click("button", "Run with this mistake").await?;
    page.gone("dialog", "Bug lab").await?;
    step_to(&page, "0+1").await?;
    page.says("Written for a run without this mistake:").await?;
    step_to(&page, super::person::FIRST_END).await?;
    page.says("The mistake broke nothing this time.").await?;
    page.script("document.querySelector('.over .primary').click()", vec![]).await?;
    page.find("dialog", "Can it ever go wrong?").await?;
    lab.calm(&page).await
}

async fn a_notice_covers_nothing(lab: Lab) -> Result<()> {
    const COVERED: &str = "
        const box = (one) => document.querySelector(one).getBoundingClientRect();
        const notice = box('.notice');
        const apart = (other) => [notice.top - other.bottom, other.top - notice.bottom, notice.left - other.right, other.left - notice.right]
            .some((gap) => Math.round(gap) >= 0);
        return notice.width > 100 && ['.diagram', '#stage', '#why', '.caption', '.announcer'].map(box).every(apart)";
    for want in [Want::default(), phone()] {
        let page = opened(&lab, &want, "A duel, and how it ends").await?;
        page.find("button", "Back to the run before").await?;
        page.until("the notice covers nothing that one looks at", COVERED).await?;
        press_on(&page, "ArrowRight").await?;
        ensure!(!page.has("button", "Back to the run before").await?, "the notice outlasts the first step");
        page.click("button", "Settings").await?;
        page.click("button", "Back to the run before").await?;
        page.find("button", "Choose a scenario. Now open: Three nodes agree").await?;
        lab.calm(&page).await?;
    }
    Ok(())
}

pub fn phone() -> Want {
    Want { size: (390, 844), reduced_motion: true, ..Want::default() }
}

/// From the line about the last step one tap leads to the panel and the diagram, and to Check and the bug lab.
async fn a_phone_leads_to_everything(lab: Lab) -> Result<()> {
    let page = lab.open_as(&phone(), "index.html").await?;
    step_to(&page, "0+1").await?;
    for (name, part) in [("Why", "#why"), ("Diagram", "#diagram"), ("Stage", "#stage")] {
        page.tap("button", name).await?;
        let seen = format!(
            "const box = document.querySelector('{part}').getBoundingClientRect(); return box.top >= 0 && box.top < innerHeight - 200"
        );
        page.until(&format!("{name} is in sight"), &seen).await?;
    }
    for (name, dialog) in [("Check", "Can it ever go wrong?"), ("Bug lab", "Bug lab")] {
        page.tap("button", name).await?;
        page.find("dialog", dialog).await?;
        page.press("Escape").await?;
        page.gone("dialog", dialog).await?;
    }
    lab.calm(&page).await
}

/// The names of both runs stand side by side, and each brings up its own stage.
async fn a_phone_shows_that_there_are_two_runs(lab: Lab) -> Result<()> {
    const SEEN: &str =
        "return [...document.querySelectorAll('.stages .stage-box')].map((one) => one.checkVisibility()).join()";
    let page = opened(&lab, &phone(), "Side by side: b without a").await?;
    page.find("button", "Multi-Paxos").await?;
    ensure!(page.text_of(SEEN).await? == "true,false", "the first run is to be seen, alone");
    page.tap("button", "Zab").await?;
    page.until("the second run is to be seen", &format!("return (() => {{ {SEEN} }})() === 'false,true'")).await?;
    expect_no_violation(&page, "with two runs on a phone").await?;
    lab.calm(&page).await
}
