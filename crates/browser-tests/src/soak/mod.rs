//! `e2e soak`: plays run after run in one Chromium tab, and looks for errors, memory leaks and wrong digests.

mod controls;
mod memory;
mod player;
mod replay;

use crate::browser::{Browsers, Engine, Preferences};
use crate::options::Options;
use crate::page::Page;
use crate::server::Site;
use anyhow::{Context, Result, ensure};
use controls::Controls;
use memory::Memory;
use player::Player;
use replay::CommandLine;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

const USAGE: &str = "\
e2e soak [options]   plays runs with faults, branches and seeks in one Chromium tab

It fails on an error in the page, on memory that grows from run to run, and on an exported run whose digest differs on
the command line. After a failure, target/soak/ has a screenshot and the last exported run.

  --minutes N          how long it plays (60)
  --seed N             determines its choices, but not the moments at which playback stops (1)
  --pause N            waits N milliseconds after each action, to leave processor time to other programs (0)
  --native FILE        the command line that replays the runs (target/release/paxos-playground)
  --dir DIR            the folder that is served (dist)
";

const OUT: &str = "target/soak";
/// Just wide enough for all buttons of the header. A larger page only takes longer to draw.
const SIZE: (u32, u32) = (1060, 680);
const RUNS_PER_SAMPLE: u32 = 5;
/// A soak of this length must have injected every kind of fault.
const THOROUGH: Duration = Duration::from_secs(30 * 60);

/// `e2e soak`.
pub async fn run(mut options: Options) -> Result<()> {
    if options.flag("--help") {
        print!("{USAGE}");
        return Ok(());
    }
    let time = Duration::from_secs(60 * u64::from(options.parsed("--minutes", 60_u32)?));
    let seed = options.parsed("--seed", 1)?;
    let pause = Duration::from_millis(options.parsed("--pause", 0)?);
    let native = CommandLine(options.parsed("--native", PathBuf::from("target/release/paxos-playground"))?);
    let folder = options.parsed("--dir", PathBuf::from("dist"))?;
    options.done()?;
    ensure!(folder.join("index.html").is_file(), "there is no build in {}: ./dev build first", folder.display());

    let site = Site::start(&folder, "/some/where/", 0, true).await?;
    let wanted = Preferences { size: SIZE, ..Preferences::default() };
    let page = Page { browser: Browsers::new(Path::new(OUT))?.start(Engine::Chromium, &wanted).await? };
    page.goto(&site.url("index.html")).await?;
    page.mounted().await?;
    page.until("all code is loaded", "return performance.getEntriesByName('paxos-complete').length").await?;
    page.script("window.__soaking = true", vec![]).await?;

    let mut player = Player::new(Controls(&page), seed, pause);
    let outcome = soak(&page, &mut player, &native, time).await;
    print!("{}", player.counts);
    if outcome.is_err() {
        page.screenshot(&Path::new(OUT).join("failure.png")).await?;
        // An error in the page explains a failed action better than the action does.
        expect_no_errors(&page).await?;
    }
    page.browser.close().await;
    outcome
}

async fn soak(page: &Page, player: &mut Player<'_>, native: &CommandLine, time: Duration) -> Result<()> {
    let started = Instant::now();
    let (mut runs, mut baseline) = (0, None);
    loop {
        for _ in 0..RUNS_PER_SAMPLE {
            runs += 1;
            player.play_run(runs, native).await.with_context(|| format!("in run {runs}"))?;
            expect_no_errors(page).await?;
        }
        player.open_reference_run().await?;
        let memory = Memory::measure(page).await?;
        expect_no_errors(page).await?;
        let elapsed = started.elapsed();
        println!("{:5.1} min, {runs:4} runs: {memory}", elapsed.as_secs_f64() / 60.0);
        match &baseline {
            Some(baseline) if elapsed >= time => {
                println!("after the warm-up:    {baseline}\nat the end:           {memory}");
                memory.expect_no_growth(baseline)?;
                return if time < THOROUGH { Ok(()) } else { player.counts.expect_every_fault() };
            }
            // In the first quarter, the browser still compiles code and fills its caches.
            Some(_) if elapsed > time / 4 => {}
            _ => baseline = Some(memory),
        }
    }
}

/// A panic counts too, because it ends in a trap.
async fn expect_no_errors(page: &Page) -> Result<()> {
    let mut errors = page.errors().await?;
    errors.extend(page.console().await?);
    ensure!(errors.is_empty(), "the page reported errors:\n    {}", errors.join("\n    "));
    ensure!(page.script("return window.__soaking", vec![]).await? == true, "the page has reloaded");
    Ok(())
}
