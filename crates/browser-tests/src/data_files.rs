//! `e2e files FOLDER`: measures how long `data.html` takes to open a folder in Chromium, and how much memory it needs.

use crate::browser::{Browsers, Engine, Preferences};
use crate::options::Options;
use crate::page::Page;
use crate::server::Site;
use anyhow::{Context, Result};
use serde_json::json;
use std::path::{Path, PathBuf};

/// Resolves to the seconds from the drop until the tree shows, and the longest pause of the page meanwhile.
const WATCH: &str = "window.opened = new Promise((resolve) => addEventListener('drop', () => {
        const start = performance.now();
        let [last, longest] = [start, 0];
        const timer = setInterval(() => {
            const now = performance.now();
            [last, longest] = [now, Math.max(longest, now - last)];
            if (!document.querySelector('.files-tree li, [role=alert]')) return;
            clearInterval(timer);
            resolve([(now - start) / 1000, longest, document.querySelector('.files-now > .dim, [role=alert]')?.textContent]);
        }, 10);
    }))";

/// Drops a folder on the page, as a file manager would. Only Chromium can do this.
pub async fn drop_from_disk(page: &Page, folder: &Path) -> Result<()> {
    let data = json!({ "items": [], "files": [std::path::absolute(folder)?], "dragOperationsMask": 1 });
    for kind in ["dragEnter", "dragOver", "drop"] {
        let event = json!({ "type": kind, "x": 200, "y": 300, "data": data });
        page.browser.devtools("Input.dispatchDragEvent", event).await?;
    }
    Ok(())
}

pub async fn run(mut options: Options) -> Result<()> {
    let dist = PathBuf::from(options.value("--dir")?.unwrap_or_else(|| "dist".into()));
    let folder = PathBuf::from(options.word().context("usage: e2e files FOLDER [--dir dist]")?);
    options.done()?;
    let site = Site::start(&dist, "/some/where/", 0, false).await?;
    let page = Page {
        browser: Browsers::new(Path::new("target/e2e"))?.start(Engine::Chromium, &Preferences::default()).await?,
    };
    page.goto(&site.url("data.html")).await?;
    page.find("button", "Open a folder").await?;
    page.script(WATCH, vec![]).await?;
    drop_from_disk(&page, &folder).await?;
    let result = page.browser.client.execute_async("window.opened.then(arguments[0])", vec![]).await?;
    let number = |index: usize| result[index].as_f64().unwrap_or_default();
    println!("In Chromium, the page shows the tree after {:.1} s: {}", number(0), result[2]);
    println!(
        "Its longest pause was {:.0} ms, and the tab's peak was {} MB.",
        number(1),
        page.browser.tab_bytes()? / 1_000_000
    );
    Ok(())
}
