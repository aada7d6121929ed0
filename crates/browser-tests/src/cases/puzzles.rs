//! Puzzles, by mouse, touch and keyboard. Native tests prove their budgets, and cover their rules.

use super::flow::{decider, duel, just_play, point_on, stroke};
use super::person::{copied_by, follow, open_dialog, tab_to};
use crate::axe::expect_no_violation;
use crate::browser::{Engine, Preferences};
use crate::cases;
use crate::page::{Page, starts_with};
use crate::suite::{Case, Fixture, Ignored};
use anyhow::{Context, Result, bail, ensure};
use std::rc::Rc;

pub const CASES: &[Case] = cases![
    an_edit_plays_forward_until_a_tap_skips_it,
    a_claim_needs_two_tries_and_the_right_reason,
    an_ending_leads_to_a_puzzle_of_ones_own,
    a_failed_try_is_explained_and_taken_back,
    a_drag_sets_the_length_of_a_delay,
    a_run_is_sent_on_as_a_puzzle_and_its_solution_comes_back,
    an_author_tries_a_puzzle_without_changing_its_text,
    an_impossible_puzzle_with_markup_is_answered_by_link,
    a_frame_plays_a_puzzle,
    each_puzzle_is_solved_by_touch,
    each_puzzle_is_solved_by_keys,
];

/// The puzzles that are played in the flow. The first four have a picture whose arrows are plain buttons.
const IN_FLOW: &str = "overturn blank-disk green-wins change-of-mind lone-vote two-of-three broken-promise split-vote \
    two-leaders only-copy left-behind longest-log figure-8 one-message one-term stale-read higher-number back-in-time \
    same-error two-holders newest-history";
const CATCH_COPY: &str = "navigator.clipboard.writeText = async (text) => { window.copied = text }";
const REFUSE_COPY: &str =
    "navigator.clipboard.writeText = () => Promise.reject(new Error()); document.execCommand = () => false";
const IS_WON: &str = "return document.querySelector('#paxos-app .board-cheer')";
const STATUS: &str = "document.querySelector('#puzzle-words')";

async fn open(fixture: &Fixture, wanted: &Preferences, address: &str) -> Result<Rc<Page>> {
    let page = fixture.blank(wanted).await?;
    page.goto(&fixture.site.url(address)).await?;
    Ok(page)
}

fn without_motion() -> Preferences {
    Preferences { reduced_motion: true, ..Preferences::default() }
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

async fn an_edit_plays_forward_until_a_tap_skips_it(fixture: Fixture) -> Result<()> {
    // The test sees the sweep however slow the machine is.
    const TAP_DURING_SWEEP: &str = "return new Promise((done) => {
        new MutationObserver(() => {
            const cover = document.querySelector('.board-skip');
            if (!cover || !document.querySelector('#paxos-app .sweep')) return;
            done(!document.querySelector('#paxos-app .board-cheer'));
            cover.click();
        }).observe(document.body, { subtree: true, childList: true });
        document.querySelector('#paxos-app .large-target[aria-label*=\"n3 to n2\"]').dispatchEvent(new MouseEvent('click', { bubbles: true }));
    })";
    let page = open(&fixture, &Preferences::default(), "index.html#course/puzzle-too-late").await?;
    page.until("the arrows are drawn", "return document.querySelector('#paxos-app .large-target')").await?;
    ensure!(page.script(TAP_DURING_SWEEP, vec![]).await? == true, "the verdict did not wait for the edit to play");
    page.find("link", starts_with("Next: The higher number")).await?;
    page.says("You dropped n3’s “any vote?” to n2").await?;
    expect_no_violation(&page, "with a solved puzzle").await?;
    fixture.expect_no_errors(&page).await
}

async fn a_failed_try_is_explained_and_taken_back(fixture: Fixture) -> Result<()> {
    let page = open(&fixture, &Preferences::default(), "index.html#course/puzzle-green-wins/n2-n3-promise").await?;
    page.says("Not yet. You dropped n2’s promise to n3. Blue wins").await?;
    ensure!(page.script("return document.querySelector('.dock li')", vec![]).await?.is_null(), "the miss has steps");
    page.until("Try again has the focus", "return document.activeElement.textContent === 'Try again'").await?;
    expect_no_violation(&page, "with a failed try").await?;
    page.click("button", "Try again").await?;
    page.says("1 drop left").await?;
    page.click("button", "Hint").await?;
    page.says("Look at what n2 receives.").await?;
    ensure!(
        page.text_of("return String(document.querySelector('.flow-marker'))").await? == "null",
        "a mark comes too early"
    );
    fixture.expect_no_errors(&page).await
}

/// Makes different tries by keys until the puzzle takes a claim. Each drops or delays one message, or crashes a server.
async fn fail_until_a_claim_is_offered(page: &Page, tries: &mut usize) -> Result<()> {
    const MAX_TRIES: usize = 24;
    while !page.has("button", "It can’t be done").await? {
        *tries += 1;
        ensure!(*tries <= MAX_TRIES, "no try leads to the claim: {}", hint(page).await?);
        // WebKit's test window never has the focus, so the flow would not remember the place of the keys.
        page.script("const flow = document.querySelector('.flow-scroll'); flow.blur(); flow.focus()", vec![]).await?;
        for step in 1..=*tries {
            page.press(if step.is_multiple_of(4) { "ArrowDown" } else { "ArrowRight" }).await?;
        }
        page.press("Enter").await?;
        page.settle().await?;
        page.script("document.querySelector('.flow-card button')?.click()", vec![]).await?;
        page.settle().await?;
        page.script("document.querySelector('button#puzzle-on')?.click()", vec![]).await?;
        page.settle().await?;
    }
    Ok(())
}

/// Gives each reason in turn. Returns the number of those that were wrong.
async fn claim(page: &Page) -> Result<usize> {
    let mut tries = 0;
    for reason in 0..3 {
        fail_until_a_claim_is_offered(page, &mut tries).await?;
        page.click("button", "It can’t be done").await?;
        let button = format!("return document.querySelector('#puzzle-reason-{reason}')");
        page.element(page.until("the reasons show", &button).await?)?.click().await?;
        if !hint(page).await?.contains("That does not stop you here.") {
            return Ok(reason);
        }
        ensure!(page.has("button", "It can’t be done").await?, "a wrong reason strands the player");
    }
    bail!("no reason is right")
}

async fn a_claim_needs_two_tries_and_the_right_reason(fixture: Fixture) -> Result<()> {
    let page = open(&fixture, &without_motion(), "index.html#course/puzzle-overturn").await?;
    page.find("button", "Hint").await?;
    ensure!(!page.has("button", "It can’t be done").await?, "the claim needs no try");
    ensure!(claim(&page).await? == 1, "the second reason is not the right one");
    page.says("Right, it can’t be done.").await?;
    page.says("tries, and none meets the goal.").await?;
    page.click("link", starts_with("Next: A forgotten vote")).await?;
    page.says("1 wipe left").await?;
    click_the_mark(&page).await?;
    page.script("document.querySelector('.flow-card button')?.click()", vec![]).await?;
    page.says("You broke Paxos: blue and green are both chosen").await?;
    page.click("link", starts_with("Lesson: ")).await?;
    page.until("the lesson knows its puzzle", "return location.hash.endsWith('/puzzle-blank-disk')").await?;
    fixture.expect_no_errors(&page).await
}

async fn an_ending_leads_to_a_puzzle_of_ones_own(fixture: Fixture) -> Result<()> {
    let page = open(&fixture, &without_motion(), "index.html#course/puzzles-1").await?;
    page.find("button", "Make a puzzle").await?;
    expect_no_violation(&page, "in an ending").await?;
    page.script(CATCH_COPY, vec![]).await?;
    page.click("button", "Share “Overturn it”").await?;
    let link = page.until("the link is copied", "return window.copied").await?;
    let friend = follow(&fixture, link.as_str().unwrap_or_default()).await?;
    friend.says("Someone sent you a puzzle.").await?;
    friend.click("link", "New to this? Start small").await?;
    friend.says("Puzzle 1 of 6").await?;
    page.click("button", "Make a puzzle").await?;
    stroke(&page, "mouse", &[decider(&page).await?]).await?;
    open_dialog(&page, "Share", "Share").await?;
    page.click("tab", "Puzzle").await?;
    page.find("button", "Copy the puzzle’s link").await?;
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
    page.until("the puzzle is solved", IS_WON).await?;
    fixture.expect_no_errors(&page).await
}

async fn a_run_is_sent_on_as_a_puzzle_and_its_solution_comes_back(fixture: Fixture) -> Result<()> {
    let sender = just_play(&fixture, &Preferences::default()).await?;
    duel(&sender).await?;
    stroke(&sender, "mouse", &[decider(&sender).await?]).await?;
    open_dialog(&sender, "Share", "Share").await?;
    sender.click("tab", "Puzzle").await?;
    let solver = follow(&fixture, &copied_by(&sender, "Copy the puzzle’s link").await?).await?;
    solver.says("blue is chosen. Change the run so that green is chosen.").await?;
    click_the_mark(&solver).await?;
    solver.says("Like the sender, you needed one edit.").await?;
    solver.script(CATCH_COPY, vec![]).await?;
    solver.click("button", "Send your solution").await?;
    let link = solver.until("the link is copied", "return window.copied").await?;
    follow(&fixture, link.as_str().unwrap_or_default()).await?.until("the puzzle is solved", IS_WON).await?;
    for (width, height) in [(1280, 800), (390, 720)] {
        solver.resize(width, height).await?;
        for (clipboard, message) in [(CATCH_COPY, "The link is copied."), (REFUSE_COPY, "Copy this link")] {
            solver.script(clipboard, vec![]).await?;
            solver.click("button", "Send your solution").await?;
            solver.says_in_view(message).await.with_context(|| format!("at {width} × {height}"))?;
        }
    }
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
        "return document.querySelector('#puzzle-goal b') && document.querySelector('.board-rule b') && true",
    )
    .await?;
    page.click("button", starts_with("It can")).await?;
    page.until("the puzzle is won", IS_WON).await?;
    page.reload().await?;
    page.until("the win has outlasted a reload", IS_WON).await?;
    page.script(CATCH_COPY, vec![]).await?;
    page.click("button", "Send your answer").await?;
    let link = page.until("the link is copied", "return window.copied").await?;
    follow(&fixture, link.as_str().unwrap_or_default()).await?.until("the teacher sees the win", IS_WON).await?;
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
    page.until("the puzzle is solved", IS_WON).await?;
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
    let link = copied_by(&author, "Copy link for a class").await?;
    let wanted = Preferences { size: (720, 480), ..Preferences::default() };
    let frame =
        open(&fixture, &wanted, &format!("embed.html#{}", link.split('#').next_back().unwrap_or_default())).await?;
    click_the_mark(&frame).await?;
    frame.click("button", "Crash here").await?;
    frame.until("the puzzle is solved", IS_WON).await?;
    expect_no_violation(&frame, "with a puzzle in a frame").await?;
    fixture.expect_no_errors(&frame).await
}

/// Follows the hints through all puzzles. `hold_mark` opens the card of what a hint marks, and `press` uses a button.
async fn climb(
    page: &Page,
    hold_mark: impl AsyncFn(&Page) -> Result<()>,
    press: impl AsyncFn(&Page, &str) -> Result<()>,
) -> Result<()> {
    for id in IN_FLOW.split_whitespace() {
        page.script(&format!("location.hash = '#course/puzzle-{id}'"), vec![]).await?;
        let is_open = format!("return document.querySelector('[aria-current=step][href$=\"puzzle-{id}\"]')");
        page.until(&format!("{id} is open"), &is_open).await?;
        let mut words = take_both_hints(page).await?;
        while words.contains("mark") {
            hold_mark(page).await?;
            page.settle().await?;
            // A tap drops at once if the budget allows nothing else.
            let name = page.script("return document.querySelector('.flow-card button')?.textContent", vec![]).await?;
            if let Some(name) = name.as_str() {
                press(page, name).await?;
            }
            words = hint(page).await?;
        }
        if page.script(IS_WON, vec![]).await?.is_null() {
            claim(page).await.with_context(|| format!("{id} ends with: {words}"))?;
        }
        page.until("the puzzle is won", IS_WON).await?;
    }
    page.script("location.hash = '#course/puzzles'", vec![]).await?;
    page.find("heading", "All puzzles").await?;
    let solved = page.text_of("return String(document.querySelectorAll('.place-mark.is-done').length)").await?;
    ensure!(solved == IN_FLOW.split_whitespace().count().to_string(), "the list has {solved} solved puzzles");
    Ok(())
}

async fn each_puzzle_is_solved_by_touch(fixture: Fixture) -> Result<()> {
    ensure!(fixture.engine == Engine::Chromium, Ignored("only Chromium emulates a touch screen"));
    const REVEAL: &str = "document.querySelector('.flow-marker').scrollIntoView({ block: 'center', inline: 'center' })";
    const BUDGET: &str = "return document.querySelector('#paxos-app .board-budget').textContent";
    // Where several things lie under the finger, the hint says which one is meant.
    const CHOOSE: &str = r"const hint = document.querySelector('#puzzle-words').textContent;
        const meant = /from \w+ to \w+/.exec(hint)?.[0] ?? 'at this moment';
        [...document.querySelectorAll('.flow-card .menu-item')].find((it) => it.textContent.includes(meant))?.click()";
    let phone = Preferences { size: (360, 640), touch: true, ..without_motion() };
    let page = open(&fixture, &phone, "index.html#course/puzzle-overturn").await?;
    let tap_mark = async |page: &Page| {
        page.script(REVEAL, vec![]).await?;
        let budget = page.text_of(BUDGET).await?;
        // Where arrows cross, a finger may find another one first.
        for share in [0.5, 0.75, 0.25, 0.85, 0.15] {
            stroke(page, "touch", &[point_on(page, ".flow-marker", share).await?]).await?;
            page.script(CHOOSE, vec![]).await?;
            page.settle().await?;
            let has_dropped = page.text_of(BUDGET).await? != budget;
            if has_dropped && !hint(page).await?.contains("Try again") && !hint(page).await?.contains("Not yet")
                || is_at_mark(page).await?.1
            {
                return Ok(());
            }
            page.press("Escape").await?;
            if has_dropped {
                page.press("Control+z").await?;
                take_both_hints(page).await?;
            }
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
    let page = open(&fixture, &without_motion(), "index.html#course/puzzle-overturn").await?;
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
