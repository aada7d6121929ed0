//! `./dev test`: schedules the stages, logs their output and counts the results.
//!
//! Each stage runs in a child process (`xtask stage NAME`), so it has its own output and priority.

use super::{build, e2e, lint, module_tests, package, recipes};
use crate::files;
use crate::install::browsers::{self, ENGINES};
use crate::install::{rust, tools};
use crate::process::{Run, command, in_parallel};
use crate::progress::{duration, heading, note};
use anyhow::{Context, Result, ensure};
use std::fmt;
use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::time::Instant;

const LOGS: &str = "target/dev-logs";
/// The number of browser cases that run at once. Cases often wait, so it takes three to keep two cores busy.
const CASES_AT_A_TIME: &str = "3";
/// The summary repeats at most this many lines about failed tests.
const MAX_REPEATED_LINES: usize = 60;
/// The other packages with native tests. They are fast enough without optimization.
const SMALL_PACKAGES: [&str; 3] = ["xtask", "paxos-playground-data", "paxos-playground-derive"];

struct Stage {
    name: &'static str,
    /// The usual time on a new machine with two cores.
    seconds: u64,
    counts: Counts,
    run: fn(&[&str]) -> Result<()>,
}

/// How a stage adds to the number of passed and failed tests.
#[derive(Clone, Copy)]
enum Counts {
    /// The stage only prepares for later stages and is not counted. If it fails, a later stage repeats the work.
    Nothing,
    OneTest,
    /// The stage prints `test result:` lines.
    Suite,
}

const STAGES: &[Stage] = &[
    Stage { name: "formatting", seconds: 5, counts: Counts::OneTest, run: |_| lint::check_formatting() },
    Stage { name: "lints", seconds: 120, counts: Counts::OneTest, run: |_| lint::run_linters() },
    Stage { name: "test tools", seconds: 180, counts: Counts::Nothing, run: |_| install_test_tools() },
    Stage { name: "release build", seconds: 540, counts: Counts::OneTest, run: build::run },
    Stage { name: "native build", seconds: 300, counts: Counts::OneTest, run: |_| native_build() },
    Stage { name: "native tests", seconds: 150, counts: Counts::Suite, run: |_| cargo_test("--no-fail-fast") },
    Stage {
        name: "npm package",
        seconds: 30,
        counts: Counts::Suite,
        run: |dist| package::test(dist.first().map(Path::new)),
    },
    Stage { name: "recipes", seconds: 300, counts: Counts::Suite, run: |_| recipes::test() },
    Stage { name: "e2e chromium", seconds: 330, counts: Counts::Suite, run: |options| e2e::test("chromium", options) },
    Stage { name: "e2e firefox", seconds: 400, counts: Counts::Suite, run: |options| e2e::test("firefox", options) },
    Stage { name: "e2e webkit", seconds: 480, counts: Counts::Suite, run: |options| e2e::test("webkit", options) },
];

struct Outcome {
    name: &'static str,
    seconds: u64,
    passed: usize,
    failed: usize,
    /// The lines of the log that name failed tests and their causes.
    failures: Vec<String>,
}

/// The error for failed tests. The failures have already been printed.
#[derive(Debug)]
pub struct TestsFailed;

impl fmt::Display for TestsFailed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("tests failed")
    }
}

pub fn run(args: &[&str]) -> Result<()> {
    let started = Instant::now();
    let mut outcomes = Vec::new();
    if matches!(args, ["e2e" | "recipes", ..]) && !build::exists() {
        outcomes.push(foreground("release build", &[])?);
    }
    outcomes.extend(match args {
        [] | ["all", ..] => all()?,
        ["lint", ..] => vec![foreground("formatting", &[])?, foreground("lints", &[])?],
        ["native", ..] => vec![foreground("native tests", &[])?],
        ["build", ..] => vec![foreground("release build", &[])?],
        ["package", ..] => vec![foreground("npm package", &[])?],
        ["recipes", ..] => vec![foreground("recipes", &[])?],
        ["e2e", engines, options @ ..] if !engines.starts_with('-') => in_browsers(engines.split(','), options)?,
        ["e2e", options @ ..] => in_browsers(ENGINES, options)?,
        [module, options @ ..] => return module_tests::run(module, options),
    });
    summarize(&outcomes, started.elapsed().as_secs())
}

fn all() -> Result<Vec<Outcome>> {
    let mut outcomes = vec![foreground("formatting", &[])?];
    // Install the toolchain first, because it must not change while stages use it.
    rust::Toolchain::install(true)?;
    rust::component("clippy", "clippy")?;
    files::remove_folder(Path::new("dist"))?;
    // Run three groups of stages in parallel. The release build gets priority, because it is a long chain of
    // single-threaded steps.
    let lanes: [fn() -> Result<Vec<Outcome>>; 3] = [
        || Ok(vec![foreground("release build", &[])?]),
        || Ok(vec![background("native build")?, background("lints")?]),
        || Ok(vec![background("test tools")?]),
    ];
    outcomes.extend(in_parallel(lanes, |lane| lane())?.into_iter().flatten());
    // The remaining stages have timeouts, so each gets the machine to itself.
    outcomes.push(foreground("native tests", &[])?);
    if build::exists() {
        outcomes.push(foreground("npm package", &["dist"])?);
        outcomes.extend(in_browsers(ENGINES, &["--at-a-time", CASES_AT_A_TIME])?);
    } else {
        note("Skipping the npm package and the browser tests, which need the release build.");
    }
    Ok(outcomes)
}

fn in_browsers<'a>(engines: impl IntoIterator<Item = &'a str>, options: &[&str]) -> Result<Vec<Outcome>> {
    engines.into_iter().map(|engine| foreground(&format!("e2e {engine}"), options)).collect()
}

fn install_test_tools() -> Result<()> {
    browsers::install(&ENGINES)?;
    for name in package::BUILD_TOOLS.into_iter().chain(["node", "axe-core", "oxlint", "@types/node"]) {
        tools::npm_package(name)?;
    }
    browsers::geckodriver().map(drop)
}

fn native_build() -> Result<()> {
    cargo_test("--no-run")?;
    command("cargo build -p e2e --example e2e").run()
}

fn cargo_test(option: &str) -> Result<()> {
    let product = command("cargo test --all-features").arg(option).run();
    // The dev profile reuses the dependencies that were compiled for this program. Each package gets its own command,
    // because cargo would merge their features and compile those dependencies again.
    let test = |package| command("cargo test --profile dev -p").args([package, option]).run();
    std::iter::once(product).chain(SMALL_PACKAGES.map(test)).collect()
}

fn stage(name: &str) -> Result<&'static Stage> {
    STAGES.iter().find(|stage| stage.name == name).with_context(|| format!("no such tests: {name} (see ./dev help)"))
}

/// Runs a stage in this process.
pub fn run_stage(name: &str, options: &[&str]) -> Result<()> {
    (stage(name)?.run)(options)
}

/// Runs a stage and shows its output as it comes.
fn foreground(name: &str, options: &[&str]) -> Result<Outcome> {
    let stage = stage(name)?;
    heading(&format!("{name} (about {})", duration(stage.seconds)));
    let outcome = stage.run_child(options, "0", |line| println!("{line}"))?;
    note(&format!("{name} took {}", duration(outcome.seconds)));
    Ok(outcome)
}

/// Runs a stage at low priority and shows its output at the end.
fn background(name: &str) -> Result<Outcome> {
    heading(&format!("in the background: {name}"));
    let outcome = stage(name)?.run_child(&[], "10", |_| ())?;
    print!("\n==> {name} ended after {}\n{}", duration(outcome.seconds), files::read_text(log_file(name)?)?);
    Ok(outcome)
}

impl Stage {
    fn run_child(&self, options: &[&str], niceness: &str, show: impl Fn(&str)) -> Result<Outcome> {
        let (started, path) = (Instant::now(), log_file(self.name)?);
        let mut log = File::create(&path)?;
        let mut child = command("nice -n");
        child.arg(niceness).arg(std::env::current_exe()?).args(["stage", self.name]).args(options);
        let result = child.stream(|line| {
            show(line);
            let _ = writeln!(log, "{line}");
        });
        let log = files::read_text(path)?;
        let (passed, failed) = count(self.counts, result.is_ok(), &log);
        Ok(Outcome { name: self.name, seconds: started.elapsed().as_secs(), passed, failed, failures: failures(&log) })
    }
}

pub fn log_file(name: &str) -> Result<PathBuf> {
    files::create_folder(Path::new(LOGS))?;
    Ok(Path::new(LOGS).join(format!("{}.log", name.replace(' ', "-"))))
}

/// Returns the numbers of passed and failed tests. A suite that crashes or runs no test counts as one failure.
fn count(counts: Counts, succeeded: bool, log: &str) -> (usize, usize) {
    let sum = |label: &str| -> usize {
        let fields = log.lines().filter(|line| line.contains("test result: ")).flat_map(|line| line.split(';'));
        fields.filter_map(|field| field.strip_suffix(label)?.rsplit(' ').next()?.parse::<usize>().ok()).sum()
    };
    match counts {
        Counts::Nothing => (0, 0),
        Counts::OneTest => (usize::from(succeeded), usize::from(!succeeded)),
        Counts::Suite => {
            let passed = sum(" passed");
            (passed, sum(" failed").max(usize::from(!succeeded || passed == 0)))
        }
    }
}

/// Returns the line of each failed test, with the indented lines below it.
fn failures(log: &str) -> Vec<String> {
    let mut is_failure = false;
    let lines = log.lines().filter(|line| {
        is_failure = line.contains(" ... FAILED") || (is_failure && line.starts_with(' '));
        is_failure
    });
    lines.map(str::to_owned).collect()
}

fn summarize(outcomes: &[Outcome], total_seconds: u64) -> Result<()> {
    println!("\ntime per stage (background stages overlap the release build):");
    let times = outcomes.iter().map(|outcome| (outcome.name, outcome.seconds));
    for (name, seconds) in times.chain([("total", total_seconds)]) {
        println!("    {name:<16}{:>3}:{:02}", seconds / 60, seconds % 60);
    }
    let broken: Vec<_> = outcomes.iter().filter(|outcome| outcome.failed > 0).map(|outcome| outcome.name).collect();
    if !broken.is_empty() {
        println!("\nfailed: {}   (the logs are in {LOGS}/)", broken.join(", "));
    }
    // CI often shows only the end of a long output.
    for line in outcomes.iter().flat_map(|outcome| &outcome.failures).take(MAX_REPEATED_LINES) {
        println!("    {line}");
    }
    let passed: usize = outcomes.iter().map(|outcome| outcome.passed).sum();
    let failed: usize = outcomes.iter().map(|outcome| outcome.failed).sum();
    println!("\n{passed} passed, {failed} failed");
    ensure!(failed == 0, TestsFailed);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{Counts, count, failures};

    #[test]
    fn the_result_lines_of_a_suite_are_added() {
        let log = "test result: ok. 5 passed; 0 failed; 1 ignored\nwebkit test result: FAILED. 7 passed; 2 failed\n";
        assert_eq!(count(Counts::Suite, false, log), (12, 2));
    }

    #[test]
    fn a_failure_is_repeated_with_its_cause() {
        let log = "test a ... FAILED (3.0 s)\n    webkit: timed out\ntest b ... ok\n    a note\ntest c ... FAILED\n";
        assert_eq!(failures(log), ["test a ... FAILED (3.0 s)", "    webkit: timed out", "test c ... FAILED"]);
    }

    #[test]
    fn a_suite_that_crashes_or_runs_nothing_fails() {
        assert_eq!(count(Counts::Suite, false, "test result: ok. 5 passed; 0 failed"), (5, 1));
        assert_eq!(count(Counts::Suite, true, ""), (0, 1));
    }
}
