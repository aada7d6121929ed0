//! Browser-driven animations must agree with the simulation clock.

use super::input::open_text;
use super::person::{moment, slow_down, tick, until_moment, until_tick};
use crate::cases;
use crate::page::Page;
use crate::suite::{Case, Fixture};
use anyhow::{Context, Result, ensure};
use serde_json::json;

pub const CASES: &[Case] = cases![
    a_paused_message_matches_the_clock,
    two_playing_pages_show_the_same_moment_at_the_same_place,
    a_change_of_speed_does_not_make_anything_jump,
];

/// A scenario with one slow message.
const TEXT: &str = "paxos 1\nnodes 2\nproposers n1\nseed 3\nlatency 60\ntimeout 500\nat 0 propose n1 \"blue\"\n";

/// The tick at which that message arrives.
const LATENCY: u64 = 60;

/// The fraction of its path that the message travels per tick.
const TICK: f64 = 1.0 / LATENCY as f64;

/// The allowed error of a position, as a fraction of the path: about two pixels.
const TOLERANCE: f64 = 0.004;

/// Defines `part()`: the first message's position, from 0 at n1's centre to 1 at n2's.
const PART: &str = "
    const part = () => {
        const middle = (element) => { const box = element.getBoundingClientRect(); return [box.x + box.width / 2, box.y + box.height / 2] };
        const [one, other] = [...document.querySelectorAll('.node-body')].map(middle);
        const shape = document.querySelector('.message .shape');
        if (!shape) return null;
        const at = middle(shape), way = [other[0] - one[0], other[1] - one[1]];
        return ((at[0] - one[0]) * way[0] + (at[1] - one[1]) * way[1]) / (way[0] ** 2 + way[1] ** 2);
    };";

async fn part(page: &Page) -> Result<f64> {
    let found = page.script(&format!("{PART} return part()"), vec![]).await?;
    found.as_f64().context("no message is in flight")
}

/// The message's position as a function of the tick, measured on a paused page.
struct Line {
    start: f64,
    per_tick: f64,
}

impl Line {
    /// Pauses twice, and extends the line through the two positions.
    async fn measure(fixture: &Fixture) -> Result<Self> {
        let page = fixture.open("index.html").await?;
        open_text(&page, TEXT).await?;
        slow_down(&page).await?;
        let (first, at_first) = pause_after(&page, 2).await?;
        let (second, at_second) = pause_after(&page, first + 8).await?;
        let per_tick = (at_second - at_first) / (second - first) as f64;
        Ok(Self { start: at_first - per_tick * first as f64, per_tick })
    }

    fn at(&self, tick: f64) -> f64 {
        self.start + self.per_tick * tick
    }
}

/// Plays to the tick `wanted` and pauses. Returns the tick reached and the message's position.
async fn pause_after(page: &Page, wanted: u64) -> Result<(u64, f64)> {
    page.click("button", "Play").await?;
    until_tick(page, wanted).await?;
    page.click("button", "Pause").await?;
    page.find("button", "Play").await?;
    page.settle().await?;
    Ok((tick(page).await?, part(page).await?))
}

/// Records the message's position whenever the page shows a new tick. A busy machine skips ticks.
///
/// Layout places the message where it was when the frame began, but the page reads its clock later in the frame. Each
/// sample therefore holds two positions: at the start of the frame, and now.
async fn record(page: &Page) -> Result<()> {
    let script = format!(
        "{PART} const samples = window.__probe.samples = [], clock = document.querySelector('output[aria-live=off]');
        const partNow = () => {{
            const late = performance.now() - document.timeline.currentTime;
            const shape = document.querySelector('.message .shape');
            const moves = (animation) => animation.startTime !== null && animation.effect.target.contains(shape);
            const running = document.getAnimations().filter(moves).map((animation) => [animation, animation.startTime]);
            for (const [animation, start] of running) animation.startTime = start - late;
            const at = part();
            for (const [animation, start] of running) animation.startTime = start;
            return at;
        }};
        new MutationObserver(() => {{
            const tick = parseInt(clock.textContent.slice(4)), at = part();
            const isNew = tick > (samples.at(-1)?.[0] ?? 0) && tick < arguments[0];
            if (at !== null && isNew) samples.push([tick, at, partNow()]);
        }}).observe(clock, {{ subtree: true, childList: true, characterData: true }});"
    );
    page.script(&script, vec![json!(LATENCY)]).await.map(drop)
}

/// Checks that the message was within each recorded tick at some time in the frame that showed the tick.
async fn expect_on(line: &Line, page: &Page) -> Result<()> {
    let samples = page.script("return window.__probe.samples", vec![]).await?;
    let samples: Vec<(f64, f64, f64)> = serde_json::from_value(samples)?;
    // A frame advances playback by only a few ticks, however late it is.
    ensure!(samples.len() >= 3, "too few ticks were recorded: {samples:?}");
    for &(tick, earliest, latest) in &samples {
        let (from, to) = (line.at(tick), line.at(tick + 1.0));
        ensure!(
            latest > from - TOLERANCE && earliest < to + TOLERANCE,
            "tick {tick} lies between {from} and {to}, but the message moved from {earliest} to {latest}: {samples:?}"
        );
    }
    Ok(())
}

/// Pausing and seeking give the same position, and distance is proportional to time.
async fn a_paused_message_matches_the_clock(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    open_text(&page, TEXT).await?;
    slow_down(&page).await?;
    let (first, at_first) = pause_after(&page, 12).await?;
    let shown = moment(&page).await?;
    let (second, at_second) = pause_after(&page, first + 15).await?;
    // Messages travel from edge to edge, which is shorter than from centre to centre.
    let speed = (at_second - at_first) / (second - first) as f64 / TICK;
    ensure!((0.5..1.0).contains(&speed), "{first}: {at_first}, {second}: {at_second}");
    let scrubber = page.find("slider", "Point in time").await?;
    scrubber.click().await?;
    page.press("Home").await?;
    for _ in 0..60 {
        page.settle().await?;
        let now = tick(&page).await?;
        if now == first {
            break;
        }
        page.press(if now > first { "ArrowLeft" } else { "ArrowRight" }).await?;
    }
    until_moment(&page, &shown).await?;
    let again = part(&page).await?;
    ensure!((again - at_first).abs() < TOLERANCE, "paused at {shown} it was at {at_first}, and now it is at {again}");
    fixture.expect_no_errors(&page).await
}

async fn two_playing_pages_show_the_same_moment_at_the_same_place(fixture: Fixture) -> Result<()> {
    let line = Line::measure(&fixture).await?;
    for _ in 0..2 {
        let page = fixture.open("index.html").await?;
        open_text(&page, TEXT).await?;
        record(&page).await?;
        page.click("button", "Play").await?;
        until_tick(&page, LATENCY).await?;
        expect_on(&line, &page).await?;
        fixture.expect_no_errors(&page).await?;
    }
    Ok(())
}

async fn a_change_of_speed_does_not_make_anything_jump(fixture: Fixture) -> Result<()> {
    let line = Line::measure(&fixture).await?;
    let page = fixture.open("index.html").await?;
    open_text(&page, TEXT).await?;
    slow_down(&page).await?;
    record(&page).await?;
    page.click("button", "Play").await?;
    until_tick(&page, 4).await?;
    for key in ["+", "-"] {
        for _ in 0..3 {
            page.press(key).await?;
        }
        until_tick(&page, tick(&page).await? + 8).await?;
    }
    expect_on(&line, &page).await?;
    fixture.expect_no_errors(&page).await
}
