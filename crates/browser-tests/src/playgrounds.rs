//! `e2e measure --playgrounds`: measures pages with one, three and ten playgrounds, and with as many Mermaid diagrams.

use crate::browser::{Browser, Browsers, Engine, Preferences};
use crate::measure::{FIVE, FRAMES};
use crate::page::Page;
use crate::server::Site;
use anyhow::{Context, Result};
use serde_json::json;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

const COUNTS: [usize; 3] = [1, 3, 10];
/// Each page is opened in this many new browsers, and the median is reported.
const TURNS: usize = 5;
const PREFIX: &str = "/some/where/";
/// The run [`FIVE`] as a diagram, exported with `paxos-playground export FILE --as mermaid --to 200`.
const DIAGRAM: &str = include_str!("five.mermaid");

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

/// A library to measure. `page` returns a host page with a given number of drawings.
struct Library {
    name: &'static str,
    folder: PathBuf,
    page: fn(&Site, usize) -> String,
}

/// Measures the build in `dist`. Also measures Mermaid if the folder of its npm package is given.
pub async fn run(dist: &Path, mermaid: Option<&Path>, time: Duration) -> Result<()> {
    let ours = Library { name: "playgrounds", folder: dist.to_owned(), page: playgrounds };
    let theirs =
        mermaid.map(|folder| Library { name: "Mermaid diagrams", folder: folder.join("dist"), page: diagrams });
    for library in [Some(ours), theirs].into_iter().flatten() {
        for count in COUNTS {
            measure(&library, count, time).await?;
        }
    }
    Ok(())
}

async fn measure(library: &Library, count: usize, time: Duration) -> Result<()> {
    let browsers = Browsers::new(Path::new("target/e2e"))?;
    let (mut load_times, mut files, mut last) = (Vec::new(), BTreeSet::new(), None);
    for _ in 0..TURNS {
        let (author, host) = (
            Site::start(&library.folder, "/none/", 0, false).await?,
            Site::start(&library.folder, PREFIX, 0, false).await?,
        );
        let page = Page {
            browser: browsers
                .start(Engine::Chromium, &Preferences { size: (1280, 800), ..Preferences::default() })
                .await?,
        };
        page.goto(&author.put("/lesson.html", &(library.page)(&host, count))).await?;
        let when = page.browser.client.execute_async(ALL_READY, vec![json!(count)]).await?;
        load_times.push(when.as_f64().context("the script returned no time")?);
        let names = host
            .requests()
            .into_iter()
            .filter_map(|path| Some(path.split('?').next()?.strip_prefix(PREFIX)?.to_owned()));
        files.extend(names);
        if let Some(page) = last.replace(page) {
            page.browser.close().await;
        }
    }
    load_times.sort_by(f64::total_cmp);
    println!("{count} {}", library.name);
    println!("  all are ready        after {:.0} ms", load_times[TURNS / 2]);
    println!("  downloaded files     {}", weight(&library.folder, &files)?);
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

/// Returns a page with Mermaid diagrams of the same run.
fn diagrams(host: &Site, count: usize) -> String {
    let one = format!("<pre class=mermaid>{DIAGRAM}</pre>");
    let draw = "mermaid.initialize({ startOnLoad: false });
        mermaid.run().then(() => (window.readyAt = [...document.querySelectorAll('pre svg[role]')].map(() => performance.now())))";
    let script = host.url("mermaid.min.js");
    format!(
        "{HEAD}</head><body>{}<script src='{script}'></script><script>{draw}</script></body></html>",
        one.repeat(count)
    )
}

/// Returns the download size of these files.
fn weight(folder: &Path, files: &BTreeSet<String>) -> Result<String> {
    let mut node = Command::new("node");
    let result = node
        .arg("crates/browser-tests/weight.mjs")
        .arg(folder)
        .arg("0")
        .args(files)
        .output()
        .context("node does not start")?;
    anyhow::ensure!(result.status.success(), "{}", String::from_utf8_lossy(&result.stderr));
    Ok(String::from_utf8(result.stdout)?.trim().to_owned())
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
