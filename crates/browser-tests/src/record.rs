//! `e2e record FOLDER`: runs the first screen of an instrumented build and prints the index of each function that ran.
//!
//! The first screen includes the welcome screen and the playground behind Just play.
//!
//! Embedded frames, links and restored runs are not recorded. For those, `www/page/boot.js` fetches the second
//! WebAssembly file before it starts the app.

use crate::browser::{Browsers, Engine, Preferences};
use crate::options::Options;
use crate::page::Page;
use crate::server::{Fault, Site};
use anyhow::{Context, Result, ensure};
use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

/// How long to wait for the timers that the page sets when it opens.
const SETTLE: Duration = Duration::from_millis(1500);

/// Stores preferences, so that the next page load acts like a returning user's.
const STORE_PREFERENCES: &str = "Object.assign(localStorage, {
    'paxos-lang': document.documentElement.lang,
    'paxos-theme': innerWidth > 500 ? 'dark' : 'light',
    'paxos-path': 'first-run',
    'paxos-captions': 'pass',
})";

const CALLED_FUNCTIONS: &str = "
    return import(document.querySelector('link[rel=modulepreload]').href).then((app) => {
        const flags = new Uint8Array(app.initSync().coverage.buffer);
        return [...flags.keys()].filter((index) => flags[index]);
    })";

pub async fn run(mut options: Options) -> Result<()> {
    let folder = options.word().context("usage: e2e record FOLDER")?;
    options.done()?;
    let browsers = Browsers::new(Path::new("target/e2e"))?;
    let mut called = BTreeSet::new();
    for (lang, dark) in [("en-US", false), ("zh-CN", true)] {
        let wanted = Preferences { lang: lang.into(), dark, reduced_motion: dark, ..Preferences::default() };
        let page = Page { browser: browsers.start(Engine::Chromium, &wanted).await? };
        for (width, height) in [(1280, 800), (390, 844), (844, 390)] {
            let site = Site::start(Path::new(&folder), "/", 0, true).await?;
            // Stall the second WebAssembly file, so that boot.js queues clicks and keys as it does on a slow network.
            site.fail("app_second.wasm", Fault::Held);
            page.resize(width, height).await?;
            page.goto(&site.url("index.html")).await?;
            called.extend(visit(&page).await?);
            // The first reload skips the welcome screen. The second shows it to a returning learner.
            for script in [STORE_PREFERENCES, "sessionStorage.clear()"] {
                page.resize(width, height).await?;
                page.script(script, vec![]).await?;
                page.reload().await?;
                called.extend(visit(&page).await?);
            }
        }
        page.browser.close().await;
    }
    for index in called {
        println!("{index}");
    }
    Ok(())
}

/// Performs every action that must work before the second file loads. Returns the indices of the functions that ran.
async fn visit(page: &Page) -> Result<Vec<u32>> {
    page.until("the app has started", "return document.querySelector('.app')").await?;
    page.press("Tab").await?;
    page.settle().await?;
    page.mounted().await?;
    page.until("the stage is drawn", "return document.querySelector('.stage-drawing')").await?;
    tokio::time::sleep(SETTLE).await;
    for key in ["Tab", "Tab", "Tab", "+"] {
        page.press(key).await?;
    }
    let play = page.until("Play is there", "return document.querySelector('.play-button')").await?;
    page.element(play)?.click().await?;
    page.resize(1000, 700).await?;
    page.settle().await?;
    page.script("document.dispatchEvent(new Event('visibilitychange')); dispatchEvent(new Event('pagehide'))", vec![])
        .await?;
    let errors = page.errors().await?;
    ensure!(errors.is_empty(), "the page reported errors: {errors:?}");
    Ok(serde_json::from_value(page.script(CALLED_FUNCTIONS, vec![]).await?)?)
}
