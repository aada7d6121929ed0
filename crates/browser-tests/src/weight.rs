//! `e2e weight`: measures the bytes and seconds of a first visit in Chromium, and limits the bytes. It also
//! compares the processor time of a second visit with that of the first.

use crate::browser::{Browsers, Engine, Preferences};
use crate::options::Options;
use crate::page::Page;
use crate::server::Site;
use anyhow::{Context, Result, ensure};
use serde_json::json;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

const USAGE: &str = "\
e2e weight [options]   the bytes and seconds of a first visit, with gzip at 1.6 Mbit/s and 150 ms.
                       The phone has 20 Mbit/s, 40 ms and a fourfold slower processor

  --bytes              only checks the bytes against their limits
  --only WORD          only measures the rows whose name contains WORD
  --files              lists the files of each visit
  --mermaid FOLDER     also measures a Mermaid diagram, using the npm package in FOLDER
  --dir DIR            the folder that is served (dist)
";

/// The line and the processor of a visitor.
#[derive(Clone, Copy)]
struct Device {
    bytes_per_second: u32,
    latency_milliseconds: u32,
    slowdown: u32,
}

const SLOW_LINE: Device = Device { bytes_per_second: 200_000, latency_milliseconds: 150, slowdown: 1 };
const PHONE: Device = Device { bytes_per_second: 2_500_000, latency_milliseconds: 40, slowdown: 4 };
const PAIRS_OF_VISITS: usize = 5;

/// The link of `protocol raft`, `nodes 5`, `clients 1` and `load 3 pause 20`.
const RAFT: &str = "#p1.ACcwDAA3iAFhZINZBrekCFijwe3IyQe2UYAJKRGcRQ2gc0JcAOjsrD0";
/// The link of the walk-through in README.md.
const WALK_THROUGH: &str = "#p1.AIEBqsR-kqmbjOPD3OgD8RW0sVFakgM-vgq6sAhsIYaLEFNaEQqRClFILnPMy1NwAtY4kLkkLviqZJA41AEgpq4dWCe8tEEWhBgOLWWB4nAznJDGZUFsoHqg5XBDTBAxEol9yQ9IE8osdBJk8CItP7m0GOxsqLFgX8GSIb4dCQAphaq1";
/// [`FIVE`](crate::measure::FIVE), exported with `paxos-playground export FILE --as mermaid --to 200`.
const DIAGRAM: &str = include_str!("five.mermaid");

const PLAYABLE: &str = concat!(include_str!("weight.js"), "return untilPlayable()");
const DRAWN: &str = concat!(include_str!("weight.js"), "return untilDrawn()");
const ANSWERED: &str = concat!(include_str!("weight.js"), "return untilAnswered()");

const MARKED: &str = concat!(include_str!("weight.js"), "return timeOf('paxos-playable')");
const POSTER: &str = concat!(include_str!("weight.js"), "return untilPoster()");
const STORED: &str = concat!(include_str!("weight.js"), "return allStored()");

/// The ways into the site: name, file, fragment, measuring script, and the limit in units of 1,000 bytes.
const WAYS: [(&str, &str, &str, &str, u64); 10] = [
    ("the article's first picture", "articles/zookeeper.html", "", POSTER, 40),
    ("a gallery link's first picture", "index.html", "#raft-election", POSTER, 40),
    ("the front page answers its first tap", "index.html", "", ANSWERED, 40),
    ("a frame with five Raft servers plays", "embed.html", RAFT, PLAYABLE, 720),
    ("the same run is drawn as a link", "index.html", RAFT, DRAWN, 960),
    ("a walk-through is drawn as a link", "index.html", WALK_THROUGH, DRAWN, 990),
    ("lesson 1.1 plays", "index.html", "#course/two-answers", PLAYABLE, 970),
    ("the article's first figure plays", "articles/zookeeper.html", "", PLAYABLE, 900),
    ("level 1 plays", "index.html", "#course/level-01-majority", PLAYABLE, 1_620),
    ("all that is stored for offline use", "manual/", "", STORED, 5_500),
];

/// `e2e weight`. Returns whether every way is within its limit.
pub async fn run(mut options: Options) -> Result<bool> {
    if options.flag("--help") {
        print!("{USAGE}");
        return Ok(true);
    }
    let folder = PathBuf::from(options.value("--dir")?.unwrap_or_else(|| "dist".into()));
    let mermaid = options.value("--mermaid")?.map(PathBuf::from);
    let (has_seconds, lists_files) = (!options.flag("--bytes"), options.flag("--files"));
    let only = options.value("--only")?.unwrap_or_default();
    options.done()?;
    ensure!(folder.join("index.html").is_file(), "there is no build in {}: ./dev build first", folder.display());
    let table = Table { browsers: Browsers::new(Path::new("target/e2e"))?, has_seconds, lists_files };
    println!("| | KB | limit | seconds | on a phone | on a fast line |\n| --- | --- | --- | --- | --- | --- |");
    let site = serve(&folder).await?;
    let mut is_within_limits = true;
    for (name, file, fragment, script, limit) in WAYS.into_iter().filter(|(name, ..)| name.contains(&only)) {
        is_within_limits &= table.print_row(name, &site.url(&[file, fragment].concat()), script, Some(limit)).await?;
    }
    if has_seconds {
        println!(
            "\n| processor time until it plays | first visit | second visit | ratio | ratio of the whole browser |"
        );
        println!("| --- | --- | --- | --- | --- |");
        for (name, file, fragment, ..) in
            WAYS.into_iter().filter(|way| [PLAYABLE, DRAWN].contains(&way.3) && way.0.contains(&only))
        {
            table.print_second_visit(name, &site.url(&[file, fragment].concat())).await?;
        }
        println!();
    }
    if let Some(package) = mermaid {
        let site = serve(&package.join("dist")).await?;
        let url = site.put("/diagram.html", &diagram_page());
        table.print_row("a Mermaid diagram is drawn", &url, PLAYABLE, None).await?;
    }
    Ok(is_within_limits)
}

async fn serve(folder: &Path) -> Result<Site> {
    let site = Site::start(folder, "/", 0, false).await?;
    site.compress();
    Ok(site)
}

/// Uses Mermaid's lightest form, the module that loads only the kind of diagram that it draws.
fn diagram_page() -> String {
    format!(
        "<!doctype html><meta charset=utf-8><link rel=icon href='data:,'><pre class=mermaid>{DIAGRAM}</pre>
        <script type=module>import mermaid from './mermaid.esm.min.mjs';
        mermaid.initialize({{ startOnLoad: false }}); await mermaid.run(); performance.mark('paxos-playable')</script>"
    )
}

/// Returns what a visit costs the tab and the whole browser until it can be played. It then stays for a while.
async fn processor_seconds(page: &Page, url: &str) -> Result<[f64; 2]> {
    // A page of the same origin keeps the tab's process, whose time would otherwise be lost.
    let origin = url.match_indices('/').nth(2).map_or(url, |(end, _)| &url[..end]);
    page.goto(&format!("{origin}/www/icon.svg")).await?;
    tokio::time::sleep(Duration::from_secs(2)).await;
    let before = page.browser.processor_seconds();
    page.goto(url).await?;
    page.script(MARKED, vec![]).await?;
    let after = page.browser.processor_seconds();
    tokio::time::sleep(Duration::from_secs(4)).await;
    Ok([after[0] - before[0], after[1] - before[1]])
}

struct Table {
    browsers: Browsers,
    has_seconds: bool,
    lists_files: bool,
}

struct Visit {
    seconds: f64,
    /// The compressed size of each file.
    files: BTreeMap<String, u64>,
}

impl Table {
    /// Returns whether the bytes are within the limit.
    async fn print_row(&self, name: &str, url: &str, script: &str, limit: Option<u64>) -> Result<bool> {
        // The server compresses the files during this visit, so only a second one can be timed.
        let files = self.visit(url, script, None).await?.files;
        let mut seconds: [String; 3] = Default::default();
        let devices = [Some(SLOW_LINE), Some(PHONE), None];
        for (text, device) in seconds.iter_mut().zip(devices).filter(|_| self.has_seconds && script != STORED) {
            *text = format!("{:.2}", self.visit(url, script, device).await?.seconds);
        }
        let seconds = seconds.join(" | ");
        let kilobytes = files.values().sum::<u64>().div_ceil(1_000);
        let is_over = limit.is_some_and(|limit| kilobytes > limit);
        let limit = limit.map_or_default(|limit| limit.to_string());
        println!("| {name} | {kilobytes} | {limit}{} | {seconds} |", if is_over { ", EXCEEDED" } else { "" });
        if is_over || self.lists_files {
            files.iter().for_each(|(file, bytes)| println!("{bytes:>12}  {file}"));
        }
        Ok(!is_over)
    }

    /// Prints the tab's processor time in two visits. Each figure is the median of several browsers.
    async fn print_second_visit(&self, name: &str, url: &str) -> Result<()> {
        let mut columns: [Vec<f64>; 4] = Default::default();
        for _ in 0..PAIRS_OF_VISITS {
            let page = Page { browser: self.browsers.start(Engine::Chromium, &Preferences::default()).await? };
            let first = processor_seconds(&page, url).await?;
            let second = processor_seconds(&page, url).await?;
            page.browser.close().await;
            let row = [first[0], second[0], second[0] / first[0], second[1] / first[1]];
            columns.iter_mut().zip(row).for_each(|(column, figure)| column.push(figure));
        }
        let medians = columns.map(|mut column| {
            column.sort_by(f64::total_cmp);
            format!("{:.2}", column[column.len() / 2])
        });
        println!("| {name} | {} |", medians.join(" | "));
        Ok(())
    }

    /// Opens `url` in a new browser.
    async fn visit(&self, url: &str, script: &str, device: Option<Device>) -> Result<Visit> {
        let page = Page { browser: self.browsers.start(Engine::Chromium, &Preferences::default()).await? };
        if let Some(Device { bytes_per_second, latency_milliseconds, slowdown }) = device {
            let network = json!({ "offline": false, "latency": latency_milliseconds,
                "downloadThroughput": bytes_per_second, "uploadThroughput": bytes_per_second });
            page.browser.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": slowdown })).await?;
            page.browser.devtools("Network.enable", json!({})).await?;
            page.browser.devtools("Network.emulateNetworkConditions", network).await?;
        }
        page.goto(url).await?;
        let mut found = page.script(script, vec![]).await.with_context(|| format!("measuring {url}"))?;
        page.browser.close().await;
        let seconds = found["milliseconds"].as_f64().context("the script returned no time")? / 1e3;
        Ok(Visit { seconds, files: serde_json::from_value(found["files"].take())? })
    }
}
