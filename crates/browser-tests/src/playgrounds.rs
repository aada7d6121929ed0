//! `e2e measure --playgrounds`: measures pages with one, three and ten playgrounds.

use crate::browser::{Browser, Browsers, Engine, Preferences};
use crate::measure::{FIVE, FRAMES};
use crate::page::Page;
use crate::server::Site;
use anyhow::{Context, Result};
use serde_json::json;
use std::path::Path;
use std::time::Duration;

const COUNTS: [usize; 3] = [1, 3, 10];
/// Each page is opened in this many new browsers, and the median is reported.
const TURNS: usize = 5;
const PREFIX: &str = "/some/where/";

/// The head of a host page. Its styles fit all drawings on the screen without scrolling.
const HEAD: &str =
    "<!doctype html><html lang=en><head><meta charset=utf-8><title>A lesson</title><link rel=icon href='data:,'>
<style>body { display: grid; grid-template-columns: repeat(5, 1fr); gap: 8px; margin: 8px }
paxos-playground, pre { height: 380px; margin: 0; overflow: hidden }</style>";

/// Returns the milliseconds from navigation until all drawings are ready.
const ALL_READY: &str = "
    const [count, done] = arguments;
    const look = () => (window.readyAt?.length >= count ? done(Math.max(...window.readyAt)) : setTimeout(look, 20));
    look();";

pub async fn run(dist: &Path, time: Duration) -> Result<()> {
    for count in COUNTS {
        measure(dist, count, time).await?;
    }
    Ok(())
}

async fn measure(dist: &Path, count: usize, time: Duration) -> Result<()> {
    let browsers = Browsers::new(Path::new("target/e2e"))?;
    let (mut load_times, mut last) = (Vec::new(), None);
    for _ in 0..TURNS {
        let (author, host) = (Site::start(dist, "/none/", 0, false).await?, Site::start(dist, PREFIX, 0, false).await?);
        let page = Page {
            browser: browsers
                .start(Engine::Chromium, &Preferences { size: (1280, 800), ..Preferences::default() })
                .await?,
        };
        page.goto(&author.put("/lesson.html", &playgrounds(&host, count))).await?;
        let when = page.browser.client.execute_async(ALL_READY, vec![json!(count)]).await?;
        load_times.push(when.as_f64().context("the script returned no time")?);
        if let Some(page) = last.replace(page) {
            page.browser.close().await;
        }
    }
    load_times.sort_by(f64::total_cmp);
    println!("{count} playgrounds");
    println!("  all are ready        after {:.0} ms", load_times[TURNS / 2]);
    let page = last.context("no turn")?;
    println!("  frames               {}", frames(&page.browser, time).await?);
    println!("  the tab              {:.0} MB at most", page.browser.tab_bytes()? as f64 / f64::from(1 << 20));
    page.browser.close().await;
    Ok(())
}

/// Returns a page with playgrounds that play automatically.
fn playgrounds(host: &Site, count: usize) -> String {
    let one = format!("<paxos-playground controls=min autoplay><pre>{FIVE}</pre></paxos-playground>");
    let listen = "window.readyAt = []; addEventListener('ready', () => readyAt.push(performance.now()), true)";
    let script = host.url("www/embed.js");
    format!(
        "{HEAD}<script>{listen}</script><script defer src='{script}'></script></head><body>{}</body></html>",
        one.repeat(count)
    )
}

/// Measures the frame rate.
async fn frames(browser: &Browser, time: Duration) -> Result<String> {
    let result = browser.client.execute_async(FRAMES, vec![json!(time.as_millis())]).await?;
    let number = |name: &str| result[name].as_f64().unwrap_or_default();
    Ok(format!(
        "{:.1} a second; longest gap {:.1} ms; {} gaps above 34 ms",
        number("rate"),
        number("longest"),
        number("late")
    ))
}
