//! What the course shows at its start, at the end of a lesson and at the end of a chapter.

use super::person::{command_node, until_text};
use crate::browser::Preferences;
use crate::cases;
use crate::page::{Page, containing, starts_with};
use crate::suite::{Case, Fixture};
use anyhow::{Result, ensure};
use std::rc::Rc;

pub const CASES: &[Case] = cases![
    the_first_lesson_is_bare_and_ends_with_its_sentence,
    every_lesson_is_open_and_brings_its_panels,
    a_search_leads_to_its_hits_and_back,
    a_short_path_outlasts_a_reload,
    a_summary_leads_to_exercises_and_remembers_them,
    a_phone_shows_the_console_and_the_stage,
    the_consoles_of_a_wrong_answer_stay_above_the_transport,
    the_diagram_of_a_lesson_keeps_its_start_and_its_cursor_in_view,
    a_console_keeps_its_command_in_view_and_marks_errors,
    an_answer_in_a_table_has_one_frame,
    a_phone_has_a_legend_for_two_runs,
    an_exercise_marks_the_line_that_its_mistake_breaks,
];

const TO_THE_END: &str = "return document.querySelector('.takeaway')
    ?? (document.querySelector('.skip-question') ?? document.querySelector('#go-on')).click()";

async fn visit(fixture: &Fixture, fragment: &str) -> Result<Rc<Page>> {
    let page = fixture.blank(&Preferences { reduced_motion: true, ..Preferences::default() }).await?;
    page.goto(&fixture.site.url(&format!("index.html{fragment}"))).await?;
    Ok(page)
}

async fn the_first_lesson_is_bare_and_ends_with_its_sentence(fixture: Fixture) -> Result<()> {
    const CONTROLS: &str = "return [...document.querySelectorAll('button, a, input, select')]
        .filter((it) => it.offsetHeight > 0 && !it.closest('.site-header, .stage-area, #narration'))
        .map((it) => it.textContent).join()";
    const AFTER_GO_ON: &str = "document.querySelector('#go-on').click();
        return new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
            .then(() => document.querySelector('#narration').textContent)";
    let page = visit(&fixture, "").await?;
    super::course::open_first_lesson(&page).await?;
    page.find("button", "Go on").await?;
    let controls = page.text_of(CONTROLS).await?;
    ensure!(controls == "Back,Go on", "the first lesson shows {controls}");
    // Nothing moves before the second caption, so it appears without playback.
    let next = page.text_of(AFTER_GO_ON).await?;
    ensure!(next.contains("are called clients"), "two frames after Go on, the caption is: {next}");
    page.until("the lesson ends", TO_THE_END).await?;
    page.says("If a server decides alone, two clients can get different answers").await?;
    page.click("button", "Next").await?;
    page.says("Lesson 1.2").await?;
    fixture.expect_no_errors(&page).await
}

async fn every_lesson_is_open_and_brings_its_panels(fixture: Fixture) -> Result<()> {
    let page = visit(&fixture, "#course").await?;
    for (lesson, label, panels) in [
        ("job-queue", "Lesson 6.5", ".transport,.trees"),
        ("leader-crash", "Lesson 2.3", ".transport"),
        ("two-proposers", "Lesson 2.1", ".diagram"),
        ("after-a-crash", "Lesson 1.9", ""),
    ] {
        let chapter = &label["Lesson ".len()..][..1];
        page.click("link", starts_with(&format!("{chapter}. "))).await?;
        let link = format!("return document.querySelector('a[href$={lesson}]')");
        page.element(page.until("the contents list the lesson", &link).await?)?.click().await?;
        page.says(label).await?;
        let shown = "['.transport', '.diagram', '.trees'].filter((it) => document.querySelector(it)).join()";
        page.until(&format!("{label} shows “{panels}”"), &format!("return {shown} === '{panels}'")).await?;
        crate::menus::go_to_place(&page, "Learn").await?;
    }
    fixture.expect_no_errors(&page).await
}

async fn a_search_leads_to_its_hits_and_back(fixture: Fixture) -> Result<()> {
    let page = visit(&fixture, "#course").await?;
    page.find("heading", "1. One decision").await?;
    page.fill("searchbox", starts_with("Search"), "脑裂").await?;
    page.says("Two parts of a cluster lose touch").await?;
    page.press("Enter").await?;
    page.says("Two of three servers were enough").await?;
    page.back().await?;
    page.says("Two parts of a cluster lose touch").await?;
    page.click("button", containing("The old primary in the minority")).await?;
    page.find("button", "Tools").await?;
    page.back().await?;
    page.says("Two parts of a cluster lose touch").await?;
    page.press("Escape").await?;
    page.find("heading", "1. One decision").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_short_path_outlasts_a_reload(fixture: Fixture) -> Result<()> {
    let page = visit(&fixture, "#course").await?;
    page.click("link", "Paxos in 20 minutes").await?;
    page.says("Lesson 1.1").await?;
    page.reload().await?;
    page.says("Lesson 1.1").await?;
    page.until("the lesson ends", TO_THE_END).await?;
    page.click("button", "Next").await?;
    page.says("Lesson 1.5").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_summary_leads_to_exercises_and_remembers_them(fixture: Fixture) -> Result<()> {
    let page = visit(&fixture, "#course/chapter-2").await?;
    page.says("A leader collects promises once, and then each command takes one round trip.").await?;
    page.find("heading", "Exercises").await?;
    page.find("link", containing("Keep the log going")).await?;
    page.click("link", "Try the exercises").await?;
    page.find("button", "Hint").await?;
    page.click("button", "Stage").await?;
    command_node(&page, "n2", "Fire its timer").await?;
    page.press("Escape").await?;
    page.click("button", "Skip to the result").await?;
    page.says("Solved in 1 move.").await?;
    page.click("link", starts_with("Next")).await?;
    page.says("Exercise 2.2").await?;
    crate::menus::go_to_place(&page, "Learn").await?;
    page.reload().await?;
    page.says("1 of 2 solved").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_phone_shows_the_console_and_the_stage(fixture: Fixture) -> Result<()> {
    const SHOWS_RESULT: &str = "const line = document.querySelector('.console-lines p:last-child');
        const { x, y, height } = line.getBoundingClientRect();
        return line.textContent === 'new' && document.elementFromPoint(x + 5, y + height / 2) === line";
    const STAGE_IS_HIGH: &str =
        "return document.querySelector('#stage').getBoundingClientRect().top < innerHeight * 0.35";
    let page = visit(&fixture, "#course/read-after-write").await?;
    page.resize(390, 844).await?;
    page.until("the lesson ends", TO_THE_END).await?;
    page.until("the console shows the result", SHOWS_RESULT).await?;
    page.goto(&fixture.site.url("index.html#course/ex-two-holders")).await?;
    page.find("button", "Hint").await?;
    page.until("the task leaves room for the stage", STAGE_IS_HIGH).await?;
    fixture.expect_no_errors(&page).await
}

async fn the_consoles_of_a_wrong_answer_stay_above_the_transport(fixture: Fixture) -> Result<()> {
    const TO_BOTH_RUNS: &str = "if (document.querySelector('.stages .realm')) return true;
        (document.querySelector('.skip-question') ? document.querySelector('.answer') : document.querySelector('#go-on')).click();
        return false";
    const STAY_ABOVE: &str = "const box = (name) => document.querySelector(name).getBoundingClientRect();
        return box('.stages .realm').bottom <= box('.transport').top + 1";
    let page = visit(&fixture, "#course/transfer").await?;
    page.resize(1280, 800).await?;
    page.until("both runs are shown", TO_BOTH_RUNS).await?;
    page.until("the consoles end above the transport", STAY_ABOVE).await?;
    fixture.expect_no_errors(&page).await
}

async fn the_diagram_of_a_lesson_keeps_its_start_and_its_cursor_in_view(fixture: Fixture) -> Result<()> {
    const SHOWS_START: &str = "return document.querySelector('.flow-scroll').scrollLeft === 0";
    const SHOWS_CURSOR: &str = "const box = (name) => document.querySelector(name).getBoundingClientRect();
        const [start, end] = document.querySelector('.flow.is-vertical') ? ['top', 'bottom'] : ['left', 'right'];
        const cursor = box('.flow-ahead')[start];
        return cursor > box('.flow-heads')[end] && cursor < box('.flow-scroll')[end]";
    let page = visit(&fixture, "#course/many-commands").await?;
    page.resize(1280, 800).await?;
    page.click("button", "Flow").await?;
    page.until("the lesson ends", TO_THE_END).await?;
    page.until("the cursor is in view", SHOWS_CURSOR).await?;
    page.until("the diagram still shows phase 1", SHOWS_START).await?;
    page.resize(390, 844).await?;
    page.settle().await?;
    page.until("the cursor is in view again", SHOWS_CURSOR).await?;
    fixture.expect_no_errors(&page).await
}

/// Returns a script that walks through the lesson until an element matches `selector`.
fn walk_to(selector: &str) -> String {
    format!("if (document.querySelector('{selector}')) return true; {TO_THE_END}")
}

async fn a_console_keeps_its_command_in_view_and_marks_errors(fixture: Fixture) -> Result<()> {
    const SHOWS_GET: &str = "const line = [...document.querySelectorAll('.console-lines .is-typed')].pop();
        const { x, y, height } = line.getBoundingClientRect();
        return line.textContent === 'get -s /count' && document.elementFromPoint(x + 5, y + height / 2) === line";
    const ERRORS: &str = "return [...document.querySelectorAll('.console-lines p:has([aria-label=Error] svg)')]
        .map((it) => it.textContent).join()";
    let page = visit(&fixture, "#course/counter").await?;
    page.says("dataVersion = 0").await?;
    for (width, height) in [(1280, 800), (390, 844)] {
        page.resize(width, height).await?;
        page.until("the console shows the get", SHOWS_GET).await?;
    }
    page.until("the lesson ends", TO_THE_END).await?;
    until_text(&page, "the errors", ERRORS, "version No is not valid : /count").await?;
    fixture.expect_no_errors(&page).await
}

async fn an_answer_in_a_table_has_one_frame(fixture: Fixture) -> Result<()> {
    const RINGS: &str = "return String([...document.querySelectorAll('.is-ringed rect')]
        .filter((it) => getComputedStyle(it).stroke !== 'none').length)";
    // The answers are znodes, log cells, servers, and values that have no frame of their own.
    let lessons = [("read-after-write", "0"), ("two-leaders", "0"), ("next-leader", "0"), ("two-reports", "2")];
    for (lesson, expected) in lessons {
        let page = visit(&fixture, &format!("#course/{lesson}")).await?;
        page.until("the lesson asks", &walk_to(".skip-question")).await?;
        page.until("the answers are marked", "return document.querySelector('.candidates.is-marked')").await?;
        let rings = page.text_of(RINGS).await?;
        ensure!(rings == expected, "{lesson} draws {rings} rings");
        fixture.expect_no_errors(&page).await?;
    }
    Ok(())
}

async fn a_phone_has_a_legend_for_two_runs(fixture: Fixture) -> Result<()> {
    const LEGEND: &str =
        "const items = [...document.querySelectorAll('.log-signs li')].filter((it) => it.offsetHeight);
        return items.length === 3 && items[0].offsetTop === items[2].offsetTop";
    let page = visit(&fixture, "#course/deaf-leader").await?;
    page.resize(390, 844).await?;
    page.until("Raft’s three signs share a line", LEGEND).await?;
    fixture.expect_no_errors(&page).await
}

async fn an_exercise_marks_the_line_that_its_mistake_breaks(fixture: Fixture) -> Result<()> {
    let page = visit(&fixture, "#course/ex-one-wish").await?;
    page.click("button", "Explain each step").await?;
    page.says("Broken by the mistake").await?;
    let line = page.text_of("return document.querySelector('.rule s').textContent").await?;
    ensure!(line.contains("fail pending requests"), "the marked line is {line}");
    fixture.expect_no_errors(&page).await
}
