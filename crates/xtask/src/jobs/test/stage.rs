//! The stages of the test commands. Each runs in a child process (`xtask stage NAME`), so that it has its own log and
//! priority.

use super::native::{self, Size};
use super::summary::{Counts, Outcome};
use crate::files;
use crate::install::browsers::{self, ENGINES};
use crate::install::tools;
use crate::jobs::{build, e2e, lint, package, recipes, released_api, trunk};
use crate::process::{Run, command};
use crate::progress::{duration, heading, note};
use anyhow::{Context, Result};
use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Instant;

pub const LOGS: &str = "target/dev-logs";

struct Stage {
    name: &'static str,
    /// The usual time on a new machine with two cores. The time of browser cases depends on their selection.
    seconds: Option<u64>,
    counts: Counts,
    run: fn(&[&str]) -> Result<()>,
}

const fn stage(name: &'static str, seconds: Option<u64>, counts: Counts, run: fn(&[&str]) -> Result<()>) -> Stage {
    Stage { name, seconds, counts, run }
}

const STAGES: &[Stage] = &[
    stage("formatting", Some(5), Counts::OneTest, |_| lint::check_formatting()),
    stage("lints", Some(120), Counts::OneTest, |_| lint::run_linters()),
    stage("released API", Some(240), Counts::OneTest, |_| released_api::test()),
    stage("chromium", Some(60), Counts::Nothing, |_| e2e::built_harness("chromium").map(drop)),
    stage("harness", Some(45), Counts::OneTest, |_| e2e::build_harness()),
    stage("test tools", Some(180), Counts::Nothing, |_| install_test_tools()),
    stage("debug build", Some(150), Counts::OneTest, |_| build::debug(&[], Some(Path::new(super::DEBUG_SITE)))),
    stage("release build", Some(540), Counts::OneTest, build::run),
    stage("native build", Some(240), Counts::OneTest, |_| native::build(Size::Small)),
    stage("native tests", Some(120), Counts::Suite, |_| native::test(Size::Small)),
    stage("long build", Some(1320), Counts::OneTest, |_| native::build(Size::Long)),
    stage("long tests", Some(3600), Counts::Suite, |_| native::test(Size::Long)),
    stage("npm package", Some(30), Counts::Suite, |dist| package::test(dist.first().map(Path::new))),
    stage("weight", Some(45), Counts::OneTest, |_| e2e::limit_weight()),
    stage("trunk", Some(1500), Counts::Suite, trunk::test),
    stage("recipes", Some(300), Counts::Suite, |_| recipes::test()),
    stage("e2e chromium", None, Counts::Suite, |options| e2e::test("chromium", options)),
    stage("e2e firefox", None, Counts::Suite, |options| e2e::test("firefox", options)),
    stage("e2e webkit", None, Counts::Suite, |options| e2e::test("webkit", options)),
];

fn install_test_tools() -> Result<()> {
    browsers::install(&ENGINES)?;
    for name in package::BUILD_TOOLS.into_iter().chain(["node", "axe-core", "oxlint", "@types/node"]) {
        tools::npm_package(name)?;
    }
    browsers::geckodriver().map(drop)
}

fn find(name: &str) -> Result<&'static Stage> {
    STAGES.iter().find(|stage| stage.name == name).with_context(|| format!("no such tests: {name} (see ./dev help)"))
}

/// Runs a stage in this process.
pub fn run_here(name: &str, options: &[&str]) -> Result<()> {
    (find(name)?.run)(options)
}

/// Runs a stage and shows its output as it comes.
pub fn foreground(name: &str, options: &[&str]) -> Result<Outcome> {
    let stage = find(name)?;
    heading(&stage.title());
    let outcome = stage.run_child(options, "0", |line| println!("{line}"))?;
    note(&format!("{name} took {}", duration(outcome.seconds)));
    Ok(outcome)
}

/// Runs a stage at low priority and shows its output at the end.
pub fn background(name: &str) -> Result<Outcome> {
    let stage = find(name)?;
    heading(&format!("in the background: {}", stage.title()));
    let outcome = stage.run_child(&[], "10", |_| ())?;
    print!("\n==> {name} ended after {}\n{}", duration(outcome.seconds), files::read_text(log_file(name)?)?);
    Ok(outcome)
}

impl Stage {
    fn title(&self) -> String {
        let usual = self.seconds.map(|seconds| format!(" (about {})", duration(seconds)));
        format!("{}{}", self.name, usual.unwrap_or_default())
    }

    fn run_child(&self, options: &[&str], niceness: &str, show: impl Fn(&str)) -> Result<Outcome> {
        let (started, path) = (Instant::now(), log_file(self.name)?);
        let mut log = File::create(&path)?;
        let mut child = command("nice -n");
        child.arg(niceness).arg(std::env::current_exe()?).args(["stage", self.name]).args(options);
        let result = child.stream(|line| {
            show(line);
            let _ = writeln!(log, "{line}");
        });
        let seconds = started.elapsed().as_secs();
        Ok(Outcome::of(self.name, seconds, self.counts, result.is_ok(), &files::read_text(path)?))
    }
}

pub fn log_file(name: &str) -> Result<PathBuf> {
    files::create_folder(Path::new(LOGS))?;
    Ok(Path::new(LOGS).join(format!("{}.log", name.replace(' ', "-"))))
}
