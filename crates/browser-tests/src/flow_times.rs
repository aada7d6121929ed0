//! `e2e measure --flow`: times previews, edits and drags in a run of about 2,000 events.

use crate::measure::open;
use crate::page::Page;
use anyhow::{Context, Result};
use serde_json::json;

/// Five servers that commit a few dozen commands.
pub const BUSY: &str = "paxos 1\nprotocol raft\nnodes 5\nclients 2\nload 60 pause 5\nlatency 3..9\ntimeout 100\n";

/// Returns the milliseconds from each input to its next frame, and the number of events. The pointer's events are
/// made in the page, so that the driver's own delay does not count.
const TIME: &str = "
    const [done] = arguments, sheet = document.querySelector('.flow-sheet');
    const drawn = () => new Promise((then) => requestAnimationFrame(() => setTimeout(then)));
    const rest = () => new Promise((then) => setTimeout(then, 150));
    sheet.setPointerCapture = () => {};
    const send = (type, { x, y }) => sheet.dispatchEvent(new PointerEvent(type, { clientX: x, clientY: y, isPrimary: true }));
    const timed = async (act) => { await drawn(); const start = performance.now(); act(); await drawn(); return performance.now() - start };
    const point = (turn) => {
        const arrows = document.querySelector('.flow-past .line-value[stroke-width=\"2\"]:not([opacity])');
        const at = arrows.getPointAtLength(arrows.getTotalLength() * (turn * 0.618 % 1) * 0.3);
        return at.matrixTransform(arrows.getScreenCTM());
    };
    (async () => {
        const times = { preview: [], edit: [], drag: [], marking: [] };
        for (let turn = 1; turn < 200 && times.edit.length < 15; turn += 1) {
            send('pointerleave', {});
            const at = point(turn), preview = await timed(() => send('pointermove', at));
            if (!document.querySelector('.flow-card')?.textContent.includes('Without this message')) continue;
            times.preview.push(preview);
            send('pointerdown', at);
            for (let step = 1; step < 6; step += 1) times.drag.push(await timed(() => send('pointermove', { x: at.x + 20 * step, y: at.y })));
            send('pointercancel', at);
            await rest();
            times.edit.push(await timed(() => { send('pointerdown', at); send('pointerup', at) }));
            document.querySelector('.undo-tool').click();
            await rest();
        }
        document.querySelector('.flow-deciders input').click();
        for (let frame = 0; frame < 100; frame += 1) times.marking.push(await timed(() => {}));
        done(times);
    })();";

pub async fn run(page: &Page, url: &str, slow: f64) -> Result<()> {
    open(page, url, slow).await?;
    page.drop_file(&format!("{BUSY}run to 1950\n")).await?;
    page.until("the flow is drawn", "return document.querySelector('.flow-deciders')").await?;
    let seek = "const slider = document.querySelector('.scrubber input');
        slider.value = slider[arguments[0]];
        slider.dispatchEvent(new Event('input', { bubbles: true }))";
    for end in ["max", "min"] {
        page.script(seek, vec![json!(end)]).await?;
        page.settle().await?;
    }
    println!(
        "  the run              {}",
        page.text_of("return document.querySelector('.scrubber input').ariaValueText").await?
    );
    let times = page.browser.client.execute_async(TIME, vec![]).await?;
    for (key, name) in
        [("preview", "a preview"), ("edit", "an edit"), ("drag", "a step of a drag"), ("marking", "a frame, marking")]
    {
        let mut all: Vec<f64> = serde_json::from_value(times[key].clone())?;
        all.sort_by(f64::total_cmp);
        let at = |share: usize| all.get(all.len() * share / 100).with_context(|| format!("no time for {name}"));
        println!("  {name:<20} {:.0} ms at the median, {:.0} ms at the 90th percentile", at(50)?, at(90)?);
    }
    Ok(())
}
