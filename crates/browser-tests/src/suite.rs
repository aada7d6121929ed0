//! Runs the cases in each engine and counts the results.

use crate::browser::{Browser, Browsers, Engine, Preferences};
use crate::cases::Selection;
use crate::options::Options;
use crate::page::Page;
use crate::server::Site;
use anyhow::{Result, bail, ensure};
use std::cell::RefCell;
use std::fmt;
use std::path::{Path, PathBuf};
use std::pin::Pin;
use std::rc::Rc;
use std::time::{Duration, Instant};
use tokio::task::{JoinSet, LocalSet};

/// Only ends a case that hangs. On a busy machine, WebKit needs more than a quarter of an hour for the course.
const CASE_LIMIT: Duration = Duration::from_secs(3600);

const RESET_LIMIT: Duration = Duration::from_secs(10);

/// Part of the name of the longest cases. They start first, so that they overlap with other cases.
const LONGEST: &str = "every_lesson";
/// The name prefix of the cases that sample animations. They run last, when the processor is least busy.
const FRAME_TIMING: &str = "motion::";

pub type Running = Pin<Box<dyn Future<Output = Result<()>>>>;

pub struct Case {
    pub name: &'static str,
    pub run: fn(Fixture) -> Running,
}

impl Case {
    /// Returns the name as `module::function`.
    pub fn short_name(&self) -> &'static str {
        self.name.trim_start_matches("e2e::cases::")
    }
}

/// The error of a case that cannot run in this engine or on this build. It holds the reason.
#[derive(Debug)]
pub struct Ignored(pub &'static str);

impl fmt::Display for Ignored {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.0)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Verdict {
    Passed,
    Failed,
    Ignored,
}

/// Builds the table of a module's cases from a list of functions. Each case is named `module::function`.
#[macro_export]
macro_rules! cases {
    ($($case:ident),* $(,)?) => {
        &[$($crate::suite::Case { name: concat!(module_path!(), "::", stringify!($case)), run: |fixture| Box::pin($case(fixture)) }),*]
    };
}

/// The servers and browsers of one case. Cloning is cheap.
#[derive(Clone)]
pub struct Fixture {
    pub engine: Engine,
    /// `dist/` under a subpath.
    pub site: Rc<Site>,
    /// `dist/` on a second origin.
    pub elsewhere: Rc<Site>,
    /// The folder that the sites serve.
    pub dist: PathBuf,
    runner: Rc<Runner>,
    pages: Rc<RefCell<Vec<Rc<Page>>>>,
}

impl Fixture {
    /// Opens a file of the site in a browser with empty storage, and waits for the app.
    pub async fn open(&self, file: &str) -> Result<Rc<Page>> {
        self.open_as(&Preferences::default(), file).await
    }

    pub async fn open_as(&self, wanted: &Preferences, file: &str) -> Result<Rc<Page>> {
        let page = self.blank(wanted).await?;
        page.goto(&self.site.url(file)).await?;
        page.mounted().await?;
        // Otherwise a later action could overtake one that waits for its part.
        if file.starts_with("index.html") && !self.site.has_faults() {
            page.until("all parts have loaded", "return !paxosLoader.missing()").await?;
        }
        Ok(page)
    }

    /// Returns an empty tab in a separate browser.
    pub async fn blank(&self, wanted: &Preferences) -> Result<Rc<Page>> {
        let page = Rc::new(Page { browser: self.runner.browser(wanted).await? });
        self.pages.borrow_mut().push(page.clone());
        Ok(page)
    }

    /// Ends the case as ignored unless the build is split.
    pub fn needs_split_build(&self) -> Result<()> {
        ensure!(self.dist.join("part-page.wasm").exists(), Ignored("only a release build is split into parts"));
        Ok(())
    }

    /// Fails if the page violated its security policy, logged an error or warning, or sent a request to another origin.
    pub async fn expect_no_errors(&self, page: &Page) -> Result<()> {
        let mut errors = page.errors().await?;
        let origin = page.text_of("return new URL(document.baseURI).origin").await?;
        errors.extend(
            page.requests()
                .await?
                .into_iter()
                .filter(|url| !url.starts_with(&origin) && !url.starts_with("blob:") && !url.starts_with("data:"))
                .map(|url| format!("request to another origin: {url}")),
        );
        if errors.is_empty() { Ok(()) } else { bail!("the page reported errors:\n    {}", errors.join("\n    ")) }
    }
}

/// One of several equal parts of the cases, written `2/3`.
struct Share {
    number: usize,
    of: usize,
}

impl Share {
    const WHOLE: Self = Self { number: 1, of: 1 };
}

impl std::str::FromStr for Share {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let (number, of) = text.split_once('/').ok_or(())?;
        let share = Self { number: number.parse().map_err(drop)?, of: of.parse().map_err(drop)? };
        (1..=share.of).contains(&share.number).then_some(share).ok_or(())
    }
}

/// `e2e test`. Returns whether no case failed.
pub async fn run(mut options: Options) -> Result<bool> {
    let engines = match options.value("--engine")?.as_deref() {
        None | Some("all") => Engine::ALL.to_vec(),
        Some(list) => list
            .split(',')
            .map(|name| name.parse().map_err(|()| anyhow::anyhow!("no such engine: {name}")))
            .collect::<Result<_>>()?,
    };
    let filter = options.value("--filter")?.unwrap_or_default();
    let selection = options.parsed("--cases", Selection::All)?;
    let dist = PathBuf::from(options.value("--dir")?.unwrap_or_else(|| "dist".into()));
    let out = PathBuf::from(options.value("--out")?.unwrap_or_else(|| "target/e2e".into()));
    let at_a_time: usize = options.parsed("--at-a-time", 1)?;
    let share = options.parsed("--share", Share::WHOLE)?;
    options.done()?;
    if !dist.join("index.html").is_file() {
        bail!("{} holds no built page; ./dev build makes it", dist.display());
    }
    let mut passed = true;
    for engine in engines {
        let mut cases = selection.cases(engine)?;
        cases.retain(|case| filter.split(',').any(|part| case.short_name().contains(part)));
        ensure!(!cases.is_empty(), "no case has “{filter}” in its name");
        cases.sort_by_key(|case| (!case.name.contains(LONGEST), case.short_name().starts_with(FRAME_TIMING)));
        let cases: Vec<_> = cases.into_iter().skip(share.number - 1).step_by(share.of).collect();
        let browsers = Browsers::new(&out)?;
        let runner = Runner { engine, dist: dist.clone(), out: out.clone(), browsers, idle: RefCell::default() };
        passed &= Rc::new(runner).run_all(&cases, at_a_time).await;
    }
    Ok(passed)
}

/// Runs the cases of one engine, and reuses browsers between them.
struct Runner {
    engine: Engine,
    dist: PathBuf,
    out: PathBuf,
    browsers: Browsers,
    idle: RefCell<Vec<Browser>>,
}

impl Runner {
    /// Returns whether no case failed.
    async fn run_all(self: Rc<Self>, cases: &[&'static Case], at_a_time: usize) -> bool {
        println!("\n{}", self.engine);
        let (workers, mut running) = (LocalSet::new(), JoinSet::new());
        let mut queue = cases.iter();
        let mut verdicts = Vec::new();
        loop {
            for case in queue.by_ref().take(at_a_time.max(1) - running.len()) {
                running.spawn_local_on(self.clone().run_case(case), &workers);
            }
            match workers.run_until(running.join_next()).await {
                Some(Ok(Ok(verdict))) => verdicts.push(verdict),
                Some(Ok(Err(error))) => println!("a case could not start: {error:#}"),
                Some(Err(panic)) => println!("a case panicked: {panic}"),
                None => break,
            }
        }
        for browser in self.idle.take() {
            browser.close().await;
        }
        let count = |wanted| verdicts.iter().filter(|verdict| **verdict == wanted).count();
        let (passed, ignored) = (count(Verdict::Passed), count(Verdict::Ignored));
        let failed = cases.len() - passed - ignored;
        let result = if failed == 0 { "ok" } else { "FAILED" };
        println!("{} test result: {result}. {passed} passed; {failed} failed; {ignored} ignored", self.engine);
        failed == 0
    }

    /// Runs a case on origins of its own and prints the result.
    async fn run_case(self: Rc<Self>, case: &Case) -> Result<Verdict> {
        let name = case.short_name();
        let fixture = Fixture {
            engine: self.engine,
            site: Rc::new(Site::start(&self.dist, "/some/where/", 0, true).await?),
            elsewhere: Rc::new(Site::start(&self.dist, "/else/where/", 0, true).await?),
            dist: self.dist.clone(),
            runner: self.clone(),
            pages: Rc::default(),
        };
        let started = Instant::now();
        let outcome = tokio::time::timeout(CASE_LIMIT, (case.run)(fixture.clone())).await;
        let outcome = outcome.unwrap_or_else(|_| bail!("timed out after {CASE_LIMIT:?}"));
        let pages = fixture.pages.take();
        let seconds = started.elapsed().as_secs_f64();
        let verdict = match outcome {
            Ok(()) => {
                println!("test {name} ... ok ({seconds:.1} s)");
                Verdict::Passed
            }
            Err(reason) if reason.is::<Ignored>() => {
                println!("test {name} ... ignored, {reason}");
                Verdict::Ignored
            }
            Err(error) => {
                println!("test {name} ... FAILED ({seconds:.1} s)\n    {}: {error:#}", self.engine);
                report(&pages, &self.out.join(format!("{}-{}", self.engine, name.replace("::", "-")))).await;
                Verdict::Failed
            }
        };
        for Page { browser } in pages.into_iter().filter_map(Rc::into_inner) {
            // Reuse a browser only if the case passed. A failed case may leave it in any state.
            let is_reusable = verdict == Verdict::Passed && !browser.is_spoiled.get();
            if is_reusable && matches!(tokio::time::timeout(RESET_LIMIT, browser.reset()).await, Ok(Ok(()))) {
                self.idle.borrow_mut().push(browser);
            } else {
                browser.close().await;
            }
        }
        Ok(verdict)
    }

    /// Returns an idle browser if one fits, or else a new one.
    async fn browser(&self, wanted: &Preferences) -> Result<Browser> {
        let index = self.idle.borrow().iter().rposition(|browser| browser.can_apply(wanted));
        let idle = index.map(|index| self.idle.borrow_mut().remove(index));
        match idle {
            Some(browser) if browser.prepare(wanted).await.is_ok() => Ok(browser),
            _ => self.browsers.start(self.engine, wanted).await,
        }
    }
}

/// Saves screenshots and prints the console output of a failed case.
async fn report(pages: &[Rc<Page>], stem: &Path) {
    for (number, page) in pages.iter().enumerate() {
        let file = format!("{}-{number}.png", stem.display());
        let looking = async {
            match page.screenshot(Path::new(&file)).await {
                Ok(()) => println!("    screenshot: {file}"),
                Err(error) => println!("    no screenshot: {error:#}"),
            }
            for line in page.errors().await.unwrap_or_default() {
                println!("    page: {line}");
            }
            for line in page.console().await.unwrap_or_default() {
                println!("    console: {line}");
            }
        };
        if tokio::time::timeout(Duration::from_secs(10), looking).await.is_err() {
            println!("    the browser no longer answers");
        }
    }
}
