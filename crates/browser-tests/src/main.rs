//! # Browser tests and measuring tools for the built page
//!
//! One WebDriver suite runs in Chromium, Firefox and WebKit. `./dev test e2e` installs the browsers and tests `dist/`.
//! `./dev test e2e chromium --filter smoke` runs a part. `cases/selection.rs` lists the cases that CI runs.
//!
//! ## Adding a case
//!
//! A case is an `async fn` that takes a [`Fixture`](suite::Fixture) and uses the page by role and name, as a user
//! would:
//!
//! ```ignore
//! pub const CASES: &[Case] = cases![space_plays_to_the_first_caption];
//!
//! async fn space_plays_to_the_first_caption(fixture: Fixture) -> Result<()> {
//!     let page = fixture.open("index.html").await?;
//!     page.press("Space").await?;
//!     page.find("button", "Go on").await?;
//!     fixture.expect_no_errors(&page).await
//! }
//! ```
//!
//! List a new module in `cases/mod.rs`, and follow these rules:
//!
//! - Find elements with `find`, `click` and `fill`. Use a class or an id only for an element without a name.
//! - Wait for a state, never for a duration. Every query waits for up to [`page::patience`], and
//!   [`Page::idle`](page::Page::idle) waits for the page's own timers. Pause the page before clicking a moving element.
//! - Do not race the page. Call `slow_down` before playing a run that the case must pause, and use `Fault::Held` for
//!   a slow network. A case must still pass if each of its commands arrives half a second late.
//! - Each `fixture.open` returns a separate browser with empty storage, so two calls act as two users.
//! - If a case cannot run in an engine or on a debug build, end it with the error [`Ignored`](suite::Ignored).
//!
//! A failed case prints its console output and leaves screenshots in `target/e2e/`.
//!
//! ## Modules
//!
//! `suite` runs the cases, `page` drives a page, `browser` starts the engines, `process` stops them, `server` serves
//! the files and `axe` checks accessibility. `shot`, `screens`, `measure`, `bench`, `features`, `soak`,
//! `data_files` and `weight` are the other commands.

mod axe;
mod bench;
mod browser;
mod cases;
// The tests serve files with the same content types as `./dev serve`.
mod data_files;
mod features;
mod film;
mod flow_times;
mod keys;
mod measure;
mod menus;
mod options;
mod page;
mod plan_times;
mod playgrounds;
mod process;
mod screens;
mod scripts;
mod search;
mod server;
mod shot;
mod soak;
mod suite;
mod verdict_times;
mod weight;
mod znodes;

use anyhow::{Result, bail};
use options::Options;
use std::process::ExitCode;

const USAGE: &str = "\
e2e test    [--engine chromium|firefox|webkit] [--cases release|all] [--filter TEXT,…]
            [--share K/N] [--at-a-time N] [--dir dist] [--out target/e2e]
e2e shot    [FILE][#LINK] [--actions '…'] [--out shot.png] …   takes a screenshot (`e2e shot --help`)
e2e screens [TEXT,…] [--dir dist]                              takes the fixed set of screenshots
e2e measure [FILE][#LINK] [--seconds N] …                      main-thread time and frame rate (`e2e measure --help`)
e2e weight  [--bytes] [--files] …                              bytes and seconds of a first visit (`e2e weight --help`)
e2e bench   [--stateright N] [--largest] …                     the checker's speed in the page (`e2e bench --help`)
e2e features --program FILE …                                 times each feature (`e2e features --help`)
e2e soak    [--minutes N] [--seed N] …                         plays for an hour in one tab (`e2e soak --help`)
e2e files   FOLDER [--dir dist]                                time and memory of opening ZooKeeper's files
e2e serve   [--dir dist] [--prefix /some/where/] [--port N]    serves files as the tests do

Browsers come from PATH, or from E2E_CHROMIUM, E2E_CHROMEDRIVER, E2E_FIREFOX, E2E_GECKODRIVER,
E2E_MINIBROWSER, E2E_WEBKITDRIVER; axe.min.js from E2E_AXE.
";

fn main() -> ExitCode {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    let outcome = match runtime {
        Ok(runtime) => runtime.block_on(async {
            // An interrupt drops the future, which stops every process that it started.
            tokio::select! {
                outcome = run() => outcome,
                () = process::interrupted() => bail!("interrupted"),
            }
        }),
        Err(error) => Err(error.into()),
    };
    match outcome {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("e2e: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Returns whether the command succeeded.
async fn run() -> Result<bool> {
    let mut options = Options::from_args();
    match options.word().as_deref() {
        Some("test") => suite::run(options).await,
        Some("shot") => shot::run(options).await.map(|()| true),
        Some("screens") => screens::run(options).await.map(|()| true),
        Some("measure") => measure::run(options).await.map(|()| true),
        Some("weight") => weight::run(options).await,
        Some("bench") => bench::run(options).await.map(|()| true),
        Some("features") => features::run(options).await,
        Some("usage") => features::print_usage().map(|()| true),
        Some("soak") => soak::run(options).await.map(|()| true),
        Some("files") => data_files::run(options).await.map(|()| true),
        Some("serve") => server::run(options).await.map(|()| true),
        _ => {
            print!("{USAGE}");
            Ok(false)
        }
    }
}
