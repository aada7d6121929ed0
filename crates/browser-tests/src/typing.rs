//! `e2e measure --typing`: measures how long the stage takes to follow a key in the editor.
//!
//! Each scenario of the gallery stands at its end, so every key replays the whole run.

use crate::page::Page;
use anyhow::{Context, Result};
use std::path::PathBuf;

const KEYS: usize = 5;

/// Types a space after the first line. Returns the milliseconds until the page has the text and has drawn a frame.
const TYPE: &str = "const [done] = arguments;
    const { setItem } = Storage.prototype, start = performance.now();
    Storage.prototype.setItem = function (key, value) {
        setItem.call(this, key, value);
        if (key !== 'paxos-draft') return;
        Storage.prototype.setItem = setItem;
        requestAnimationFrame(() => setTimeout(() => done(performance.now() - start)));
    };
    document.execCommand('insertText', false, ' ')";

pub async fn run(page: &Page, url: &str) -> Result<()> {
    page.goto(url).await?;
    page.mounted().await?;
    page.script("document.querySelector('.text-button').click()", vec![]).await?;
    let mut all = Vec::new();
    for file in gallery()? {
        page.drop_file(&std::fs::read_to_string(&file)?).await?;
        all.push((median_of_keys(page).await.with_context(|| file.display().to_string())?, file));
    }
    all.sort_by(|one, other| one.0.total_cmp(&other.0));
    println!("{} scenarios: the median takes {:.0} ms from a key to the stage", all.len(), all[all.len() / 2].0);
    for (milliseconds, file) in all.iter().rev().take(8) {
        println!("  {milliseconds:4.0} ms  {}", file.display());
    }
    Ok(())
}

fn gallery() -> Result<Vec<PathBuf>> {
    let folders = std::fs::read_dir("crates/session/src/scenario/gallery")?.flatten();
    let files = folders.filter_map(|folder| std::fs::read_dir(folder.path()).ok()).flatten().flatten();
    Ok(files.map(|file| file.path()).filter(|file| file.extension().is_some_and(|it| it == "paxos")).collect())
}

async fn median_of_keys(page: &Page) -> Result<f64> {
    let text = "document.querySelector('.code-editor')?.shadowRoot?.querySelector('.cm-content')";
    page.until("the editor is there", &format!("return !!{text}")).await?;
    page.script("document.querySelector('.scrubber input').focus()", vec![]).await?;
    page.press("End").await?;
    page.script(&format!("{text}.focus()"), vec![]).await?;
    page.press("Control+Home").await?;
    page.press("End").await?;
    let mut times = Vec::new();
    for _ in 0..KEYS {
        page.settle().await?;
        times.push(page.browser.client.execute_async(TYPE, vec![]).await?.as_f64().context("the script gave no time")?);
    }
    times.sort_by(f64::total_cmp);
    Ok(times[KEYS / 2])
}
