//! `e2e measure --flow`: how long pointing, a preview, a drag, an edit and its undo block the page, in a short and a
//! long run.

use crate::measure::{open, save_profile, start_profile};
use crate::page::Page;
use anyhow::{Context, Result, ensure};
use serde_json::json;
use std::path::Path;
use std::time::Duration;

const CLUSTER: &str = "paxos 1\nprotocol raft\nnodes 5\nclients 2\nlatency 3..9\ntimeout 100\n";
/// Five servers that commit a few dozen commands.
pub const BUSY: &str = "paxos 1\nprotocol raft\nnodes 5\nclients 2\nload 60 pause 5\nlatency 3..9\ntimeout 100\n";

/// The rest of each run's text, and the end of the timeline at which the flow is edited. The first run is the base.
const RUNS: [(&str, &str); 3] = [
    ("load 5 pause 5\n", "min"),
    ("load 900 pause 5\nrun to 19000\n", "min"),
    ("load 900 pause 5\nrun to 19000\n", "max"),
];

/// Moves along a row, then points at an arrow, drags it, drops it and undoes that. For each input, returns the longest
/// task or frame until the page has done all that follows from it, and that whole time. The pointer's events are made
/// in the page, so that the driver's own delay does not count.
const TIME: &str = "
    const [done] = arguments, sheet = document.querySelector('.flow-sheet');
    const drawn = () => new Promise((then) => requestAnimationFrame(() => setTimeout(then)));
    const works = () => document.querySelector('.flow.is-busy') || /Playing the rest|Reading the run/.test(document.querySelector('.app').textContent);
    sheet.setPointerCapture = () => {};
    const send = (type, { x, y }) => sheet.dispatchEvent(new PointerEvent(type, { clientX: x, clientY: y, isPrimary: true }));
    const timed = async (act, waits = true) => {
        await drawn();
        const start = performance.now(), channel = new MessageChannel();
        let last = start, block = 0;
        channel.port1.onmessage = () => {
            block = Math.max(block, performance.now() - last);
            last = performance.now();
            channel.port2.postMessage(0);
        };
        channel.port2.postMessage(0);
        act();
        do await drawn(); while (waits && works());
        const whole = performance.now() - start;
        await drawn();
        channel.port1.close();
        return [block, whole];
    };
    const point = (turn) => {
        const lines = [...document.querySelectorAll(':is(.flow-past, .flow-pale) [class^=line-value]')];
        const requests = lines.filter((it) => it.getAttribute('stroke-width') > 1.5);
        const [arrows] = requests.sort((one, other) => other.getTotalLength() - one.getTotalLength());
        const at = arrows.getPointAtLength(arrows.getTotalLength() * (turn * 0.618 % 1));
        return at.matrixTransform(arrows.getScreenCTM());
    };
    (async () => {
        const times = { row: [], preview: [], edit: [], drag: [], undo: [] };
        const head = [...document.querySelectorAll('.flow-heads text')].find((it) => it.textContent === 'n3').getBoundingClientRect();
        for (let x = 400; x < 900; x += 110) times.row.push(await timed(() => send('pointermove', { x, y: head.y + head.height / 2 }), false));
        for (let turn = 1; turn < 400 && times.edit.length < 1; turn += 1) {
            send('pointerleave', {});
            const at = point(window.turn = (window.turn ?? 0) + 1);
            if (at.x < 280 || at.x > innerWidth - 200) continue;
            const preview = await timed(() => send('pointermove', at));
            if (!document.querySelector('.flow-card')?.textContent.includes('Without this message')) continue;
            times.preview.push(preview);
            send('pointerdown', at);
            for (let step = 1; step < 5; step += 1) times.drag.push(await timed(() => send('pointermove', { x: at.x + 20 * step, y: at.y }), false));
            send('pointercancel', at);
            await timed(() => send('pointermove', at));
            times.edit.push(await timed(() => { send('pointerdown', at); send('pointerup', at) }));
            // The run is saved a little later, which would count towards the next preview.
            await new Promise((then) => setTimeout(then, 500));
            send('pointerleave', {});
            times.undo.push(await timed(() => document.querySelector('.tools button[aria-label^=Undo]').click()));
            await new Promise((then) => setTimeout(then, 500));
        }
        done(times);
    })().catch((error) => done({ error: String(error) }));";

const INPUTS: [(&str, &str); 5] = [
    ("row", "a move on a row"),
    ("preview", "a preview"),
    ("edit", "an edit"),
    ("undo", "its undo"),
    ("drag", "a step of a drag"),
];
/// The runs and the builds take turns, so that a busy machine slows them all alike.
const ROUNDS: usize = 3;
const EDITS_PER_ROUND: usize = 4;

/// The longest block and the whole time of each sample.
type Samples = Vec<[f64; 2]>;

/// What one build has taken for one run.
#[derive(Default)]
struct Times {
    name: String,
    inputs: [Samples; INPUTS.len()],
}

/// Measures the build at `url`, and compares it with the one at `other_url`, or else with its own first run.
pub async fn run(page: &Page, url: &str, other_url: Option<&str>, slow: f64, profile: Option<&Path>) -> Result<()> {
    let mut own: [Times; RUNS.len()] = Default::default();
    let mut other: [Times; RUNS.len()] = Default::default();
    for (index, run) in (0..ROUNDS).flat_map(|_| RUNS.into_iter().enumerate()) {
        open(page, url, slow).await?;
        // The profile is that of the long run, edited near its start.
        own[index].add_round(page, run, profile.filter(|_| index == 1)).await?;
        if let Some(url) = other_url {
            open(page, url, slow).await?;
            other[index].add_round(page, run, None).await?;
        }
    }
    for (times, other) in own.iter().zip(&other) {
        times.print(if other_url.is_some() { other } else { &own[0] })?;
    }
    Ok(())
}

impl Times {
    async fn add_round(&mut self, page: &Page, (text, end): (&str, &str), profile: Option<&Path>) -> Result<()> {
        let events = show(page, text, end).await?;
        self.name = format!("{events} events, edited near the {}", if end == "min" { "start" } else { "end" });
        start_profile(page, profile).await?;
        for _ in 0..EDITS_PER_ROUND {
            let times = page.browser.client.execute_async(TIME, vec![]).await?;
            ensure!(times["error"].is_null(), "the flow could not be edited: {}", times["error"]);
            for (all, (key, _)) in self.inputs.iter_mut().zip(INPUTS) {
                all.extend(serde_json::from_value::<Samples>(times[key].clone())?);
            }
        }
        save_profile(page, profile).await
    }

    fn print(&self, base: &Self) -> Result<()> {
        println!("  {}", self.name);
        for ((all, base), (_, input)) in self.inputs.iter().zip(&base.inputs).zip(INPUTS) {
            let [block, whole] = [median(all, 0).context(input)?, median(all, 1)?];
            let [block_ratio, whole_ratio] = [block / median(base, 0)?, whole / median(base, 1)?];
            println!(
                "    {input:<18} blocks for {block:.0} ms ({block_ratio:.2} times), and takes {whole:.0} ms \
                ({whole_ratio:.2} times)"
            );
        }
        Ok(())
    }
}

/// Plays a run to its end, and goes to one end of it. Returns the number of its events.
async fn show(page: &Page, text: &str, end: &str) -> Result<String> {
    const SEEK: &str = "const slider = document.querySelector('.scrubber input');
        slider.value = slider[arguments[0]];
        slider.dispatchEvent(new Event('input', { bubbles: true }))";
    const EVENTS: &str = "return document.querySelector('.scrubber input').ariaValueText.match(/\\d+$/)[0]";
    page.drop_file(&format!("{CLUSTER}{text}")).await?;
    page.click("button", "Flow").await?;
    page.until("the flow is drawn", "return document.querySelector('.flow > .menu')").await?;
    // These runs have no open round, and so no arrow to edit.
    page.script("document.querySelector('.flow-all[aria-pressed=false]')?.click()", vec![]).await?;
    let seek = async |end: &str| {
        page.script(SEEK, vec![json!(end)]).await?;
        page.settle().await
    };
    seek("max").await?;
    if text.contains("run to") {
        // The timeline of a long run grows once the run has passed its end.
        page.click("button", "Play").await?;
        tokio::time::sleep(Duration::from_secs(1)).await;
        page.click("button", "Pause").await?;
        seek("max").await?;
    }
    seek(end).await?;
    let is_ready =
        "return !document.querySelector('.flow.is-busy') && !document.body.textContent.includes('Reading the run')";
    page.until("the run is read", is_ready).await?;
    page.text_of(EVENTS).await
}

fn median(samples: &Samples, column: usize) -> Result<f64> {
    let mut all: Vec<f64> = samples.iter().map(|sample| sample[column]).collect();
    all.sort_by(f64::total_cmp);
    all.get(all.len() / 2).copied().context("no time was measured")
}
