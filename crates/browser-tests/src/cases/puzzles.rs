//! Puzzles, by mouse, touch and keyboard. Native tests prove their budgets, and cover their rules.

use super::flow::{Point, decider, duel, just_play, point_on, stroke};
use super::person::{copied_by, follow, open_dialog, tab_to};
use crate::axe::expect_no_violation;
use crate::browser::{Engine, Preferences};
use crate::cases;
use crate::page::{Page, starts_with};
use crate::server::Fault;
use crate::suite::{Case, Fixture, Ignored};
use anyhow::{Result, bail, ensure};
use std::rc::Rc;

pub const CASES: &[Case] = cases![
    the_welcome_screen_takes_a_drop_before_the_app_arrives,
    a_failed_try_is_explained_and_taken_back,
    a_drag_sets_the_length_of_a_delay,
    a_run_is_sent_on_as_a_puzzle_and_its_solution_comes_back,
    an_author_tries_a_puzzle_without_changing_its_text,
    an_impossible_puzzle_with_markup_is_answered_by_link,
    a_frame_plays_a_puzzle,
    each_puzzle_is_solved_by_touch,
    each_puzzle_is_solved_by_keys,
];

const PUZZLE_COUNT: usize = 19;
const STATUS: &str = "document.querySelector('#puzzle-words')";

async fn open(fixture: &Fixture, wanted: &Preferences, address: &str) -> Result<Rc<Page>> {
    let page = fixture.blank(wanted).await?;
    page.goto(&fixture.site.url(address)).await?;
    Ok(page)
}

/// Returns a point on the welcome screen's arrow whose address ends like this.
pub async fn teaser_arrow(page: &Page, name: &str) -> Result<Point> {
    let script = format!(
        "const line = document.querySelector('.teaser a[href$={name}] line');
         const at = line?.getPointAtLength(line.getTotalLength() * 0.4).matrixTransform(line.getScreenCTM());
         return at && [Math.round(at.x), Math.round(at.y)]"
    );
    Ok(serde_json::from_value(page.until("the first puzzle is drawn", &script).await?)?)
}

/// Waits until the search behind a hint has an answer, and returns it.
async fn hint(page: &Page) -> Result<String> {
    page.settle().await?;
    let text =
        page.until("the search ends", &format!("return {STATUS}.ariaBusy === 'false' && {STATUS}.textContent")).await?;
    Ok(text.as_str().unwrap_or_default().to_owned())
}

async fn take_both_hints(page: &Page) -> Result<String> {
    page.click("button", "Hint").await?;
    page.click("button", "Hint").await?;
    hint(page).await
}

async fn click_the_mark(page: &Page) -> Result<()> {
    take_both_hints(page).await?;
    stroke(page, "mouse", &[point_on(page, ".flow-marker", 0.6).await?]).await
}

async fn the_welcome_screen_takes_a_drop_before_the_app_arrives(fixture: Fixture) -> Result<()> {
    fixture.site.fail("app_bg.wasm", Fault::Held);
    let page = open(&fixture, &Preferences::default(), "index.html").await?;
    stroke(&page, "mouse", &[teaser_arrow(&page, "n1-n2-accept").await?]).await?;
    page.until(
        "the arrow has its cross",
        "return document.querySelector('.teaser-cross').getBoundingClientRect().width",
    )
    .await?;
    fixture.site.clear_faults();
    page.says("Solved. One vote of three decides nothing.").await?;
    page.says("n3 hears of no vote").await?;
    expect_no_violation(&page, "with a solved puzzle").await?;
    page.click("link", "Next").await?;
    page.says("2 drops left").await?;
    page.reload().await?;
    page.find("link", "1. Green wins (solved)").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_failed_try_is_explained_and_taken_back(fixture: Fixture) -> Result<()> {
    let page = open(&fixture, &Preferences::default(), "index.html#course/puzzle-green-wins/n2-n3-promise").await?;
    page.says("Not yet. blue is chosen.").await?;
    page.says("n1 and n2 vote for blue").await?;
    expect_no_violation(&page, "with a failed try").await?;
    ensure!(page.focused().await?.contains("Try again"), "the focus is on {}", page.focused().await?);
    page.click("button", "Try again").await?;
    page.says("1 drop left").await?;
    page.click("button", "It can’t be done").await?;
    page.says("It can be done").await?;
    page.click("button", "Hint").await?;
    page.says("Look at what n2 receives.").await?;
    ensure!(
        page.text_of("return String(document.querySelector('.flow-marker'))").await? == "null",
        "a mark comes too early"
    );
    fixture.expect_no_errors(&page).await
}

async fn a_drag_sets_the_length_of_a_delay(fixture: Fixture) -> Result<()> {
    let page = open(&fixture, &Preferences::default(), "index.html#course/puzzle-split-vote").await?;
    take_both_hints(&page).await?;
    let (x, y) = point_on(&page, ".flow-marker", 0.6).await?;
    stroke(&page, "mouse", &[(x, y), (x + 8.0, y)]).await?;
    page.says("Not yet.").await?;
    page.click("button", "Try again").await?;
    hint(&page).await?;
    stroke(&page, "mouse", &[(x, y), (x + 20.0, y), (1_270.0, y)]).await?;
    page.says("Solved.").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_run_is_sent_on_as_a_puzzle_and_its_solution_comes_back(fixture: Fixture) -> Result<()> {
    let sender = just_play(&fixture, &Preferences::default()).await?;
    duel(&sender).await?;
    stroke(&sender, "mouse", &[decider(&sender).await?]).await?;
    open_dialog(&sender, "Share", "Share").await?;
    let solver = follow(&fixture, &copied_by(&sender, "Copy puzzle").await?).await?;
    solver.says("blue is chosen. Change the run so that green is chosen.").await?;
    click_the_mark(&solver).await?;
    solver.says("This solution takes 1 edit, as many as the puzzle allows.").await?;
    solver.script("navigator.clipboard.writeText = async (text) => { window.copied = text }", vec![]).await?;
    solver.click("button", "Send your solution").await?;
    let link = solver.until("the link is copied", "return window.copied").await?;
    follow(&fixture, link.as_str().unwrap_or_default()).await?.says("Solved.").await?;
    fixture.expect_no_errors(&solver).await?;
    fixture.expect_no_errors(&sender).await
}

async fn an_impossible_puzzle_with_markup_is_answered_by_link(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    let text = "paxos 1\nabout \"A **rule**.\"\nask \"Choose **green**.\" drops 1 impossible\npropose n1 \"blue\"\n\
        at 200 expect chosen \"green\"\n";
    super::input::open_text(&page, text).await?;
    page.until(
        "the goal and the rules have bold parts",
        "return document.querySelector('#puzzle-goal b') && document.querySelector('.puzzle-rules p b') && true",
    )
    .await?;
    page.click("button", starts_with("It can")).await?;
    page.script("navigator.clipboard.writeText = async (text) => { window.copied = text }", vec![]).await?;
    page.click("button", "Send your answer").await?;
    page.until("the link is copied", "return window.copied?.includes('#p1.')").await?;
    fixture.expect_no_errors(&page).await
}

const WRITTEN: &str =
    "paxos 1\nlatency 20\n\nask \"Stop it.\" crashes 1\npropose n1 \"blue\"\nat 100 expect nothing chosen\n";

async fn an_author_tries_a_puzzle_without_changing_its_text(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    super::editor::open(&page).await?;
    super::editor::paste(&page, WRITTEN).await?;
    page.says("1 crash left").await?;
    click_the_mark(&page).await?;
    page.click("button", "Crash here").await?;
    page.says("Solved.").await?;
    let text =
        page.text_of(&format!("{} return lines.map((line) => line.textContent).join()", super::editor::ROOT)).await?;
    ensure!(text.contains("crashes 1") && !text.contains("crash n"), "the text is now: {text}");
    fixture.expect_no_errors(&page).await
}

async fn a_frame_plays_a_puzzle(fixture: Fixture) -> Result<()> {
    let author = fixture.open("index.html").await?;
    author.drop_file(WRITTEN).await?;
    author.says("1 crash left").await?;
    open_dialog(&author, "Share", "Share").await?;
    let link = copied_by(&author, "Copy link for students").await?;
    let wanted = Preferences { size: (720, 480), ..Preferences::default() };
    let frame =
        open(&fixture, &wanted, &format!("embed.html#{}", link.split('#').next_back().unwrap_or_default())).await?;
    click_the_mark(&frame).await?;
    frame.click("button", "Crash here").await?;
    frame.says("Solved.").await?;
    expect_no_violation(&frame, "with a puzzle in a frame").await?;
    fixture.expect_no_errors(&frame).await
}

/// Follows the hints through all puzzles. `hold_mark` opens the card of what a hint marks, and `press` uses a button.
async fn climb(
    page: &Page,
    hold_mark: impl AsyncFn(&Page) -> Result<()>,
    press: impl AsyncFn(&Page, &str) -> Result<()>,
) -> Result<()> {
    for number in 1..=PUZZLE_COUNT {
        page.says(&format!("Puzzle {number}")).await?;
        let mut words = take_both_hints(page).await?;
        while words.contains("mark") {
            hold_mark(page).await?;
            let name = page
                .until("the card has a button", "return document.querySelector('.flow-card button')?.textContent")
                .await?;
            press(page, name.as_str().unwrap_or_default()).await?;
            words = hint(page).await?;
        }
        if words.contains("Perhaps there is none") {
            page.click("button", "It can’t be done").await?;
            page.says("Right, it can’t be done.").await?;
        } else {
            ensure!(words.starts_with("Solved."), "puzzle {number} ends with: {words}");
        }
        page.script("document.querySelector('#puzzle-on').click()", vec![]).await?;
    }
    page.find("heading", starts_with("Puzzles")).await?;
    let solved = page.text_of("return String(document.querySelectorAll('.place-mark.is-done').length)").await?;
    ensure!(solved == PUZZLE_COUNT.to_string(), "the list has {solved} solved puzzles");
    Ok(())
}

async fn each_puzzle_is_solved_by_touch(fixture: Fixture) -> Result<()> {
    ensure!(fixture.engine == Engine::Chromium, Ignored("only Chromium emulates a touch screen"));
    const REVEAL: &str = "document.querySelector('.flow-marker').scrollIntoView({ block: 'center', inline: 'center' })";
    let phone = Preferences { size: (360, 640), touch: true, ..Preferences::default() };
    let page = open(&fixture, &phone, "index.html#course/puzzle-green-wins").await?;
    let tap_mark = async |page: &Page| {
        page.script(REVEAL, vec![]).await?;
        // Where arrows cross, a finger may find another one first.
        for share in [0.5, 0.75, 0.25, 0.85, 0.15] {
            stroke(page, "touch", &[point_on(page, ".flow-marker", share).await?]).await?;
            if is_at_mark(page).await?.1 {
                return Ok(());
            }
            page.press("Escape").await?;
        }
        bail!("no tap reaches the mark: {}", hint(page).await?)
    };
    climb(&page, tap_mark, async |page, name| page.tap("button", name).await).await?;
    fixture.expect_no_errors(&page).await
}

async fn is_at_mark(page: &Page) -> Result<(String, bool)> {
    Ok(serde_json::from_value(page.script(concat!(include_str!("puzzles.js"), "return isAtMark()"), vec![]).await?)?)
}

async fn each_puzzle_is_solved_by_keys(fixture: Fixture) -> Result<()> {
    ensure!(fixture.engine != Engine::Webkit, Ignored("without a window manager, nothing in WebKit matches :focus"));
    let page = open(&fixture, &Preferences::default(), "index.html#course/puzzle-green-wins").await?;
    climb(&page, walk_to_mark, async |page, _| page.press("Enter").await).await?;
    fixture.expect_no_errors(&page).await
}

/// Goes through each lane from its start, by what a screen reader hears.
async fn walk_to_mark(page: &Page) -> Result<()> {
    const MAX_LANES: usize = 6;
    let walk = async |key: &str, stops_at_mark: bool| -> Result<bool> {
        loop {
            let (before, is_there) = is_at_mark(page).await?;
            if is_there && stops_at_mark {
                return Ok(true);
            }
            page.press(key).await?;
            if is_at_mark(page).await?.0 == before {
                return Ok(false);
            }
        }
    };
    tab_to(page, "application Flow of messages").await?;
    walk("ArrowUp", false).await?;
    for _ in 0..MAX_LANES {
        walk("ArrowLeft", false).await?;
        if walk("ArrowRight", true).await? {
            return page.press("Enter").await;
        }
        page.press("ArrowDown").await?;
    }
    bail!("no key reaches the mark: {}", hint(page).await?)
}
