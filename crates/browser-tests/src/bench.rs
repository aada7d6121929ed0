//! `e2e bench`: measures the speed of the page's checker in Chromium, and the largest searches that fit in a tab.

use crate::browser::{Browsers, Engine, Preferences};
use crate::options::Options;
use crate::page::Page;
use crate::search::{self, SearchRequest};
use crate::server::Site;
use anyhow::{Result, ensure};
use std::path::{Path, PathBuf};
use std::time::Duration;

const USAGE: &str = "\
e2e bench [options]     measures the states per second of the page's checker in Chromium

  --stateright N       stateright's native states per second on the same cluster; prints the ratio
  --states N           the expected number of states
  --turns N            the number of measurements (3)
  --native S,S         the native processor seconds for Raft and Synod; prints the tab's share of that speed
  --searches           measures only the searches of Raft and Synod, and the memory at a limit
  --megabytes N        that limit (340, a phone's)
  --largest            measures the largest clusters that a tab can search completely (slow)
  --only TEXT          with --largest: only clusters whose name contains TEXT
  --chaos              measures chaos on one worker and on two
  --dir DIR            the folder that is served (dist)
";

/// The cluster that both our checker and the stateright crate search in the benchmark.
const COMPARED: &str = include_str!("../../../benches/checker/synod.paxos");

/// Three-node clusters as (proposers, ballots per proposer, total crashes). The last is too large to finish; it shows a
/// tab's size at the memory limit.
const LARGEST: [(u8, u8, u8); 8] =
    [(2, 1, 1), (3, 1, 0), (2, 2, 0), (3, 1, 1), (3, 1, 2), (2, 2, 1), (3, 1, 3), (2, 2, 2)];

const SEARCHES: [(&str, &str); 2] = [
    ("Raft", include_str!("../../../benches/checker/raft-one-request.paxos")),
    ("Synod", include_str!("../../../benches/checker/synod-three-proposers.paxos")),
];
const TOO_LARGE: &str = include_str!("../../../benches/checker/large-search.paxos");
/// The page loads its other parts meanwhile, and the browser frees an ended worker.
const SETTLING_TIME: Duration = Duration::from_secs(8);

const SAMPLING_INTERVAL: Duration = Duration::from_millis(100);

const CHAOS_SEEDS: u32 = 40_000;

/// `e2e bench`.
pub async fn run(mut options: Options) -> Result<()> {
    if options.flag("--help") {
        print!("{USAGE}");
        return Ok(());
    }
    let folder = PathBuf::from(options.value("--dir")?.unwrap_or_else(|| "dist".into()));
    let theirs: f64 = options.parsed("--stateright", 0.0)?;
    let states: f64 = options.parsed("--states", 0.0)?;
    let turns: usize = options.parsed("--turns", 3)?;
    let native = options.value("--native")?.unwrap_or_default();
    let native: Vec<f64> = native.split(',').filter_map(|seconds| seconds.parse().ok()).collect();
    let megabytes: u32 = options.parsed("--megabytes", 340)?;
    let only_searches = options.flag("--searches");
    let largest = options.flag("--largest");
    let chaos = options.flag("--chaos");
    let only = options.value("--only")?.unwrap_or_default();
    options.done()?;
    ensure!(folder.join("index.html").is_file(), "there is no build in {}: ./dev build first", folder.display());
    let site = Site::start(&folder, "/some/where/", 0, false).await?;
    let browsers = Browsers::new(Path::new("target/e2e"))?;
    if largest {
        search_largest(&browsers, &site, &only).await
    } else if chaos {
        measure_chaos(&browsers, &site, turns).await
    } else {
        if !only_searches {
            measure_speed(&browsers, &site, turns, states, theirs).await?;
        }
        measure_searches(&browsers, &site, &native).await?;
        measure_memory(&browsers, &site, megabytes).await
    }
}

/// Measures the whole tab. A small search starts the worker first, so that unpacking the program does not count.
async fn measure_searches(browsers: &Browsers, site: &Site, native: &[f64]) -> Result<()> {
    println!("Searches with all reductions, in Chromium");
    let page = open(browsers, site).await?;
    tokio::time::sleep(SETTLING_TIME).await;
    for (index, (name, text)) in SEARCHES.into_iter().enumerate() {
        search::run(&page, &SearchRequest { text: cluster(1, 1, 0), plain: false }).await?;
        tokio::time::sleep(Duration::from_secs(1)).await;
        let asked = SearchRequest { text: text.to_owned(), plain: false };
        let [before, _] = page.browser.processor_seconds();
        let found = search::run(&page, &asked).await?;
        let seconds = page.browser.processor_seconds()[0] - before;
        ensure!(found.verdict.starts_with("holds"), "the checker says {}", found.verdict);
        let share = native.get(index).map(|native| format!("; {:.2} of the native speed", native / seconds));
        println!("  {name}: {seconds:.2} processor seconds for {} states{}", found.distinct, share.unwrap_or_default());
    }
    page.browser.close().await;
    Ok(())
}

/// Searches a cluster that is too large for the limit, and compares the tab's memory before, at the peak and after.
async fn measure_memory(browsers: &Browsers, site: &Site, limit: u32) -> Result<()> {
    let page = open(browsers, site).await?;
    let megabytes = |bytes: u64| bytes as f64 / f64::from(1 << 20);
    tokio::time::sleep(SETTLING_TIME).await;
    let before = megabytes(page.browser.present_tab_bytes()?);
    let asked = SearchRequest { text: TOO_LARGE.to_owned(), plain: false };
    let mut search = std::pin::pin!(search::run_within(&page, &asked, limit));
    // Chromium resets the system's record of its peak.
    let mut peak = 0;
    let found = loop {
        peak = peak.max(page.browser.present_tab_bytes()?);
        if let Ok(found) = tokio::time::timeout(SAMPLING_INTERVAL, &mut search).await {
            break found?;
        }
    };
    tokio::time::sleep(SETTLING_TIME).await;
    let growth = megabytes(peak) - before;
    let after = megabytes(page.browser.present_tab_bytes()?);
    println!("A search of {} states, up to a limit of {limit} MB: {}", found.distinct, found.verdict);
    println!("  the tab grows by {growth:.0} MB, {:.2} times the limit", growth / f64::from(limit));
    println!("  afterwards it has {after:.0} MB, {:.2} times its earlier memory", after / before);
    Ok(())
}

async fn open(browsers: &Browsers, site: &Site) -> Result<Page> {
    let page = Page { browser: browsers.start(Engine::Chromium, &Preferences::default()).await? };
    page.goto(&site.url("index.html")).await?;
    page.mounted().await?;
    Ok(page)
}

/// Searches the same cluster as `benches/checker`. The first search includes compilation, so it is reported separately.
async fn measure_speed(browsers: &Browsers, site: &Site, turns: usize, states: f64, theirs: f64) -> Result<()> {
    let page = open(browsers, site).await?;
    println!("Synod, three nodes, two proposers of one ballot, one crash, no reduction or symmetry, in Chromium");
    let asked = SearchRequest { text: COMPARED.to_owned(), plain: true };
    let (mut best, mut worst) = (0.0_f64, f64::MAX);
    for turn in 0..=turns.max(1) {
        let found = search::run(&page, &asked).await?;
        ensure!(found.verdict == "holds", "the checker says {}", found.verdict);
        ensure!(states == 0.0 || found.distinct == states, "{} states, expected {states}", found.distinct);
        let rate = found.distinct / found.wall;
        println!(
            "  {:<12}{rate:>10.0} states a second ({} states in {:.2} s)",
            if turn == 0 { "first" } else { "wasm" },
            found.distinct,
            found.wall
        );
        if turn > 0 {
            (best, worst) = (best.max(rate), worst.min(rate));
        }
    }
    if theirs > 0.0 {
        println!("  stateright  {theirs:>10.0} states a second, native");
        println!("  ratio       {:>10.1} times; {:.1} at worst", best / theirs, worst / theirs);
    }
    page.browser.close().await;
    Ok(())
}

/// Plays the same seeds on one worker and on two in turn. The times include starting the workers.
async fn measure_chaos(browsers: &Browsers, site: &Site, turns: usize) -> Result<()> {
    let page = open(browsers, site).await?;
    println!("chaos with {CHAOS_SEEDS} seeds: Synod, three nodes, two proposers, in Chromium");
    let mut best = [f64::MAX; 2];
    for _ in 0..turns.max(1) {
        for (workers, best) in (1..).zip(&mut best) {
            let found = search::chaos(&page, COMPARED, CHAOS_SEEDS, workers).await?;
            ensure!(found.verdict == "found-nothing", "the checker says {}", found.verdict);
            println!("  workers: {workers}  {:.2} s", found.wall);
            *best = best.min(found.wall);
        }
    }
    println!("  speedup     {:.2} times", best[0] / best[1]);
    page.browser.close().await;
    Ok(())
}

/// Searches each cluster in a new browser, so that the peak memory belongs to that search.
async fn search_largest(browsers: &Browsers, site: &Site, only: &str) -> Result<()> {
    println!("three nodes, all state properties, in Chromium");
    for (proposers, ballots, crashes) in LARGEST {
        let name = format!("{proposers} proposers, {ballots} ballots each, {crashes} crashes");
        if !name.contains(only) {
            continue;
        }
        let page = open(browsers, site).await?;
        let found =
            search::run(&page, &SearchRequest { text: cluster(proposers, ballots, crashes), plain: false }).await?;
        let megabytes = |bytes: f64| bytes / f64::from(1 << 20);
        println!(
            "  {name}: {}, {} states, {:.1} s; {:.0} MB counted, {:.0} MB the whole tab at most",
            found.verdict,
            found.distinct,
            found.wall,
            megabytes(found.bytes),
            megabytes(page.browser.tab_bytes()? as f64)
        );
        page.browser.close().await;
    }
    Ok(())
}

fn cluster(proposers: u8, ballots: u8, crashes: u8) -> String {
    let proposals: String = (1..=proposers).map(|node| format!("at 0 propose n{node} \"v{node}\"\n")).collect();
    format!("paxos 1\nnodes 3\nallow ballots {ballots} crashes {crashes}\n\n{proposals}")
}
