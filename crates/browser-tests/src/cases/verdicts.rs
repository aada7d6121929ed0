//! Failed expectations, broken properties, and captions that no longer fit.

use super::input::open_text;
use super::person::{command_node, press_and_advance, step_to, until_moment, verdict, why_says};
use crate::axe::expect_no_violation;
use crate::cases;
use crate::page::{containing, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};

pub const CASES: &[Case] = cases![
    a_failing_expectation_is_reported_before_playing,
    a_flawed_question_is_reported,
    captions_and_expectations_step_aside_in_a_changed_run,
    an_unmet_goal_shows_its_no_break_space,
    a_broken_property_stays_broken,
    a_broken_agreement_is_the_headline_at_every_width,
];

/// n1 proposes "blue", and the scenario expects "green" at tick 100.
const EXPECTS_GREEN: &str = "#p1.ACDbkBlgJaqdcoNZhmM0CjIJhFM3KFRAtS320VIAYlBNtw";

/// n1 learns a value at tick 90, but the value is not chosen until tick 100.
const LEARNED_TOO_EARLY: &str = include_str!("../../../../tests/common/learned-too-early.paxos");

async fn a_failing_expectation_is_reported_before_playing(fixture: Fixture) -> Result<()> {
    let page = fixture.blank(&Default::default()).await?;
    for file in ["index.html", "embed.html", "embed.html?controls=min"] {
        page.goto(&fixture.site.url(&format!("{file}{EXPECTS_GREEN}"))).await?;
        page.says("This scenario does not play as written: 1 expectation fails.").await?;
        until_moment(&page, "0").await?;
        page.click("button", containing("1 expectation fails.")).await?;
        page.says("expect chosen \"green\"").await?;
        page.says("Found: chosen \"blue\"").await?;
        page.click("button", "Go to t = 100").await?;
        until_moment(&page, "100").await?;
    }
    expect_no_violation(&page, "with a failed expectation").await?;
    fixture.expect_no_errors(&page).await
}

async fn an_unmet_goal_shows_its_no_break_space(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    open_text(&page, "paxos 1\npropose n1 \"a\u{a0}b\"\nrun until chosen \"a b\"").await?;
    page.click("button", containing("1 expectation fails.")).await?;
    page.says("run until chosen \"a b\"").await?;
    page.says("Found: chosen \"a<U+00A0 no-break space>b\"").await?;
    page.says("“run until” gave up, because nothing more was scheduled.").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_flawed_question_is_reported(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    open_text(&page, "paxos 1\npropose n1 \"blue\"\nask \"What is chosen?\"\nanswer \"blue\"\nrun 50").await?;
    page.click("button", containing("1 flaw.")).await?;
    page.says("Line 3: a question needs at least two").await?;
    expect_no_violation(&page, "with a flaw").await?;
    page.press("Escape").await?;
    open_text(&page, "paxos 1").await?;
    page.until("another run has no flaw", "return !document.querySelector('.alert')").await?;
    fixture.expect_no_errors(&page).await
}

async fn captions_and_expectations_step_aside_in_a_changed_run(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    step_to(&page, "0+1").await?;
    command_node(&page, "n2", "Crash").await?;
    page.press("Escape").await?;
    step_to(&page, "20+1").await?;
    let is_quiet = "return document.querySelector('.caption').textContent.includes('n2') && !document.querySelector('.is-outdated, .alert, .tally')";
    page.until("the crash is described without a warning", is_quiet).await?;
    ensure!(!page.text().await?.contains("n2 will refuse"), "the author’s caption is shown");
    expect_no_violation(&page, "in a changed run").await?;
    page.press("Control+z").await?;
    page.says("Phase 1, prepare").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_broken_property_stays_broken(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    open_text(&page, LEARNED_TOO_EARLY).await?;
    step_to(&page, "100+1").await?;
    super::person::why_says(&page, "Expectations: 2 met").await?;
    page.find("button", "Learned, but not chosen: details").await?;
    why_says(&page, "The run broke this at t = 90+1.").await?;
    let details = verdict(&page).await?;
    ensure!(details.contains("The run broke this at t = 90+1."), "the dialog says {details}");
    press_and_advance(&page, "ArrowLeft").await?;
    press_and_advance(&page, "ArrowLeft").await?;
    page.find("button", starts_with("Agreement holds so far")).await?;
    fixture.expect_no_errors(&page).await
}

async fn a_broken_agreement_is_the_headline_at_every_width(fixture: Fixture) -> Result<()> {
    const WHOLE: &str = "return [...document.querySelectorAll('.headline-title span')].filter((one) =>
        one.textContent === 'Agreement is broken' && one.clientWidth > 0 && one.scrollWidth <= one.clientWidth
        && one.getBoundingClientRect().right <= innerWidth).length === 1";
    let page = fixture.open("index.html").await?;
    let title = "A very long title. ".repeat(6);
    let text = format!("paxos 1\ntitle \"{title}\"\nquorums 1 1\nat 0 propose n1 \"a\"\nat 1 propose n2 \"b\"");
    open_text(&page, &text).await?;
    step_to(&page, "1+1").await?;
    for width in [1280, 900, 720, 390] {
        page.resize(width, 800).await?;
        page.until(&format!("the verdict is whole at {width} pixels"), WHOLE).await?;
    }
    page.says("What led to it:").await?;
    expect_no_violation(&page, "with a headline").await?;
    page.click("button", "Share this run").await?;
    page.until("Share opens", "return document.querySelector('dialog[open]')").await?;
    page.press("Escape").await?;
    page.script("new MutationObserver(() => window.wasWhole ||= !document.querySelector('.headline')).observe(document.body, { childList: true, subtree: true })", vec![]).await?;
    page.click("button", "Watch again").await?;
    page.until("the run breaks again", "return window.wasWhole && document.querySelector('.headline')").await?;
    fixture.expect_no_errors(&page).await
}
