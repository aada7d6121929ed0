//! `e2e measure --znodes N`: measures scrolling through a ZooKeeper tree with N nodes.

use crate::measure::{open, play};
use crate::menus::set_speed;
use crate::page::Page;
use anyhow::{Context, Result};
use serde_json::json;
use std::time::Duration;

/// The scrolling speed, which is about ten rows per animation frame.
const ROWS_A_SECOND: u64 = 600;

/// Scrolls from top to bottom and returns statistics about the frames.
const SCROLL: &str = "
    const [milliseconds, done] = arguments, trees = document.querySelector('.trees');
    const start = performance.now(), whole = trees.scrollHeight - trees.clientHeight;
    let frames = 0, longest = 0, late = 0, blank = 0, last = start;
    requestAnimationFrame(function frame(now) {
        frames += 1;
        longest = Math.max(longest, now - last);
        if (now - last > 34) late += 1;
        last = now;
        const { left, top, height } = trees.getBoundingClientRect();
        if (document.elementFromPoint(left + 20, top + height / 2)?.closest('.trees-spacer')) blank += 1;
        trees.scrollTop = whole * (now - start) / milliseconds;
        if (now - start < milliseconds) requestAnimationFrame(frame);
        else done([frames * 1000 / (now - start), longest, late, blank]);
    });";

pub async fn run(page: &Page, url: &str, count: u32, slow: f64) -> Result<()> {
    println!("a tree of {count} nodes");
    open(page, url, slow).await?;
    // The client sends two requests per znode: one to create it and one to set its data.
    let text = format!(
        "paxos 1\nprotocol zookeeper\nnodes 3\nclients 1\nlatency 1..3\ntimeout 200\nload {} keys {count} pause 1\n",
        2 * count
    );
    page.drop_file(&text).await?;
    page.script(&set_speed("speed.max"), vec![]).await?;
    play(page).await?;
    let rows = format!("return document.querySelector('.trees').scrollHeight / 24 > {count}");
    page.until("all nodes exist", &rows).await?;
    play(page).await?;
    // Wait for the rest of the diagram, which the page draws after it pauses.
    tokio::time::sleep(Duration::from_secs(1)).await;
    let milliseconds = u64::from(count) * 1000 / ROWS_A_SECOND;
    let result = page.browser.client.execute_async(SCROLL, vec![json!(milliseconds)]).await?;
    let number = |place: usize| result[place].as_f64().context("the script returned no number");
    let (rate, longest, late, blank) = (number(0)?, number(1)?, number(2)?, number(3)?);
    println!(
        "  scrolled             {rate:.1} frames a second; longest gap {longest:.1} ms; {late} gaps above 34 ms; {blank} blank frames"
    );
    Ok(())
}
