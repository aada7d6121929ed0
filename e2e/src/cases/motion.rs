//! Browser-driven animations must agree with the simulation clock.

use super::check::play_text;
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

/// The message's position at each tick that the page showed, in order. A busy machine skips ticks.
#[derive(Debug)]
struct Track(Vec<(f64, f64)>);

impl Track {
    /// Starts recording. The page records each position as it shows a new tick, so a late frame cannot distort it.
    async fn record(page: &Page) -> Result<()> {
        let script = format!(
            "{PART} const track = window.__probe.track = [], clock = document.querySelector('output[aria-live=off]');
            new MutationObserver(() => {{
                const tick = parseInt(clock.textContent.slice(4)), at = part();
                if (at !== null && tick > (track.at(-1)?.[0] ?? 0) && tick < arguments[0]) track.push([tick, at]);
            }}).observe(clock, {{ subtree: true, childList: true, characterData: true }});"
        );
        page.script(&script, vec![json!(LATENCY)]).await.map(drop)
    }

    async fn recorded(page: &Page) -> Result<Self> {
        let track = Self(serde_json::from_value(page.script("return window.__probe.track", vec![]).await?)?);
        // A frame advances playback by at most four ticks, however late it is.
        ensure!(track.0.len() >= 4, "too few ticks were recorded: {track:?}");
        ensure!(track.0.is_sorted_by(|one, next| one.1 < next.1), "the message did not keep moving: {track:?}");
        Ok(track)
    }

    /// Checks that the message moved at a constant rate, and returns its position as a function of the tick.
    fn line(&self) -> Result<impl Fn(f64) -> f64> {
        let ((first, start), (last, end)) = (self.0[0], self.0[self.0.len() - 1]);
        let line = move |tick| start + (end - start) * (tick - first) / (last - first);
        self.expect_on(line)?;
        Ok(line)
    }

    /// Allows one tick of difference, because the clock shows only whole ticks.
    fn expect_on(&self, line: impl Fn(f64) -> f64) -> Result<()> {
        for &(tick, at) in &self.0 {
            let expected = line(tick);
            ensure!((at - expected).abs() < TICK, "at tick {tick} the message is at {at}, not {expected}: {self:?}");
        }
        Ok(())
    }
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
    let mut tracks = Vec::new();
    for _ in 0..2 {
        let page = fixture.open("index.html").await?;
        play_text(&page, TEXT).await?;
        Track::record(&page).await?;
        page.click("button", "Play").await?;
        until_tick(&page, LATENCY).await?;
        tracks.push(Track::recorded(&page).await?);
        fixture.expect_no_errors(&page).await?;
    }
    tracks[1].expect_on(tracks[0].line()?)
}

async fn a_change_of_speed_does_not_make_anything_jump(fixture: Fixture) -> Result<()> {
    let page = fixture.open("index.html").await?;
    play_text(&page, TEXT).await?;
    slow_down(&page).await?;
    Track::record(&page).await?;
    page.click("button", "Play").await?;
    until_tick(&page, 4).await?;
    for key in ["+", "-"] {
        for _ in 0..3 {
            page.press(key).await?;
        }
        until_tick(&page, tick(&page).await? + 8).await?;
    }
    Track::recorded(&page).await?.line().map(drop)?;
    fixture.expect_no_errors(&page).await
}
