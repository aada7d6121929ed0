//! Browser-driven animations must agree with the simulation clock.

use super::check::play_text;
use super::person::{moment, slow_down, tick, until_moment, until_tick};
use crate::cases;
use crate::page::Page;
use crate::suite::{Case, Fixture};
use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::collections::BTreeMap;

pub const CASES: &[Case] = cases![
    a_paused_message_matches_the_clock,
    two_playing_pages_show_the_same_moment_at_the_same_place,
    a_change_of_speed_does_not_make_anything_jump,
];

/// A scenario with one slow message.
const TEXT: &str = "paxos 1\nnodes 2\nproposers n1\nseed 3\nlatency 60\ntimeout 500\nat 0 propose n1 \"blue\"\n";

/// The fraction of its path that the message travels per tick. At speed 1, a tick lasts more than four animation
/// frames.
const TICK: f64 = 1.0 / 60.0;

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

/// Records the message's position at each new tick, for the given duration.
async fn followed(page: &Page, milliseconds: u32) -> Result<BTreeMap<u64, f64>> {
    let script = format!(
        "{PART} const [milliseconds, done] = arguments, found = {{}}, start = performance.now();
        const tick = () => parseInt(document.querySelector('output[aria-live=off]').textContent.slice(4));
        let last = tick();
        requestAnimationFrame(function look() {{
            const now = tick(), at = part();
            if (now !== last && at !== null) found[now] = at;
            last = now;
            if (performance.now() - start < milliseconds) requestAnimationFrame(look); else done(found);
        }});"
    );
    let found = page.browser.client.execute_async(&script, vec![json!(milliseconds)]).await?;
    let entry = |(tick, at): (&String, &Value)| Some((tick.parse().ok()?, at.as_f64()?));
    Ok(found.as_object().context("no positions were recorded")?.iter().filter_map(entry).collect())
}

/// Pausing and seeking give the same position, and distance is proportional to time.
async fn a_paused_message_matches_the_clock(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    play_text(&page, TEXT).await?;
    slow_down(&page).await?;
    page.click("button", "Play").await?;
    until_tick(&page, 12).await?;
    page.click("button", "Pause").await?;
    page.find("button", "Play").await?;
    page.settle().await?;
    let (first, at_first, shown) = (tick(&page).await?, part(&page).await?, moment(&page).await?);
    page.click("button", "Play").await?;
    until_tick(&page, first + 15).await?;
    page.click("button", "Pause").await?;
    page.find("button", "Play").await?;
    page.settle().await?;
    let (second, at_second) = (tick(&page).await?, part(&page).await?);
    // Messages travel from edge to edge, which is shorter than from centre to centre.
    let speed = (at_second - at_first) / (second - first) as f64 / TICK;
    ensure!((0.5..1.0).contains(&speed), "{first}: {at_first}, {second}: {at_second}");
    let scrubber = page.find("slider", "Point in time").await?;
    scrubber.click().await?;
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
    ensure!((again - at_first).abs() < 0.004, "paused at {shown} it was at {at_first}, and now it is at {again}");
    fixture.expect_no_errors(&page).await
}

async fn two_playing_pages_show_the_same_moment_at_the_same_place(fixture: Fixture) -> Result<()> {
    let (one, other) = (fixture.open("index.html").await?, fixture.open("index.html").await?);
    let mut found = Vec::new();
    for page in [&one, &other] {
        play_text(page, TEXT).await?;
        page.click("button", "Play").await?;
        until_tick(page, 5).await?;
        found.push(followed(page, 2_000).await?);
    }
    let both: Vec<_> = found[0].iter().filter_map(|(tick, at)| Some((tick, *at, *found[1].get(tick)?))).collect();
    ensure!(both.len() >= 5, "too few ticks were recorded in both: {found:?}");
    for (tick, here, there) in both {
        // Allow three ticks of difference, because the clock's text can lag on a busy machine.
        ensure!(
            (here - there).abs() < 3.0 * TICK,
            "at tick {tick} the message is at {here} here, and there at {there}"
        );
    }
    fixture.expect_no_errors(&one).await?;
    fixture.expect_no_errors(&other).await
}

async fn a_change_of_speed_does_not_make_anything_jump(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    play_text(&page, TEXT).await?;
    page.click("button", "Play").await?;
    until_tick(&page, 10).await?;
    let before = followed(&page, 600).await?;
    for _ in 0..3 {
        page.press("-").await?;
    }
    let after = followed(&page, 1_500).await?;
    let all: Vec<(u64, f64)> = before.into_iter().chain(after).collect();
    ensure!(all.len() >= 4, "too few ticks were recorded: {all:?}");
    for pair in all.windows(2) {
        let [(tick, at), (next, then)] = [pair[0], pair[1]];
        let expected = (next - tick) as f64 * TICK;
        ensure!(then > at && then - at < expected + TICK, "from tick {tick} to {next} it went from {at} to {then}");
    }
    fixture.expect_no_errors(&page).await
}
