//! Measures the page's memory after a garbage collection.

use crate::measure::metrics;
use crate::page::Page;
use anyhow::{Context, Result, ensure};
use serde_json::json;
use std::fmt;
use std::time::Duration;

/// The name of each figure, and how much it may grow after the warm-up.
const FIGURES: [(&str, f64); 5] = [
    ("KB in use in wasm", 64.0),
    // WebAssembly's memory never shrinks, so it follows the largest run. This limit only catches fragmentation.
    ("KB of wasm memory", 131_072.0),
    // This includes compiled code.
    ("KB of JS heap", 512.0),
    ("DOM nodes", 20.0),
    ("listeners", 5.0),
];

/// Notices and pending saves end within this time.
const REST: Duration = Duration::from_secs(2);

/// Returns the allocated bytes and the size of the app's memory. The size alone would hide a leak below the peak of the
/// largest run, so this walks the chunks of Rust's allocator, dlmalloc. The second word of a chunk has its size, and
/// bit 1 is set if it is in use. The heap starts at the first page from which the chunks lead to the memory's end.
const WASM_MEMORY: &str = "
    const [done] = arguments;
    const app = performance.getEntriesByType('resource').find((entry) => entry.name.includes('/app.js')).name;
    import(app).then(({ initSync }) => {
        const words = new Uint32Array(initSync().memory.buffer), end = words.byteLength;
        const walk = (at) => {
            let used = 0, isLastUsed = true;
            while (at < end) {
                const head = words[at / 4 + 1], size = head - (head & 7);
                if (size < 16 || (head & 1) !== Number(isLastUsed)) return null;
                isLastUsed = (head & 2) !== 0;
                if (isLastUsed) used += size;
                at += size;
            }
            return at === end ? used : null;
        };
        for (let start = 0; start < end; start += 65536) {
            const used = walk(start);
            if (used) return done([used, end]);
        }
        done(null);
    });";

/// The values of [`FIGURES`].
pub struct Memory([f64; 5]);

impl Memory {
    pub async fn measure(page: &Page) -> Result<Self> {
        tokio::time::sleep(REST).await;
        page.browser.devtools("Performance.enable", json!({})).await?;
        // Finalizers run after a collection, and release more objects.
        for _ in 0..3 {
            page.browser.devtools("HeapProfiler.collectGarbage", json!({})).await?;
            page.settle().await?;
        }
        let metrics = metrics(page).await?;
        let metric = |name: &str| metrics.get(name).copied().with_context(|| format!("Chromium reports no {name}"));
        let wasm = page.browser.client.execute_async(WASM_MEMORY, vec![]).await?;
        let (used, size) = wasm[0].as_f64().zip(wasm[1].as_f64()).context("the wasm heap has an unknown layout")?;
        let heap = metric("JSHeapUsedSize")?;
        Ok(Self([used / 1024.0, size / 1024.0, heap / 1024.0, metric("Nodes")?, metric("JSEventListeners")?]))
    }

    pub fn expect_no_growth(&self, baseline: &Self) -> Result<()> {
        let grown: Vec<String> = (FIGURES.iter().zip(self.0).zip(baseline.0))
            .filter(|(((_, allowed), now), before)| now - before > *allowed)
            .map(|(((name, _), now), before)| format!("from {before:.0} to {now:.0} {name}"))
            .collect();
        ensure!(grown.is_empty(), "memory grew {}", grown.join(", "));
        Ok(())
    }
}

impl fmt::Display for Memory {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let figures: Vec<_> =
            FIGURES.iter().zip(self.0).map(|((name, _), value)| format!("{value:.0} {name}")).collect();
        out.write_str(&figures.join(", "))
    }
}
