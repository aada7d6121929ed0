//! Runs the tests that reach a mutant, fastest first, until one fails.

use super::sample::Mutant;
use super::workspace::{TestProgram, Workspace};
use crate::files;
use crate::process::{Run, in_parallel};
use crate::progress::note;
use anyhow::{Result, ensure};
use std::fmt;
use std::num::NonZero;
use std::path::PathBuf;
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};

/// These tests read the sources, so they would object to the switches.
const SOURCE_TESTS: &str = "architecture::";
/// These limits end a mutant's endless loop. A test gets this many times its usual seconds, rounded up.
const CPU_SECONDS_FACTOR: u64 = 10;
const MEMORY_KB: u64 = 8_000_000;

pub struct Suite {
    /// Sorted by duration.
    tests: Vec<Test>,
}

struct Test {
    program: TestProgram,
    name: String,
    duration: Duration,
    /// The numbers of the mutants whose function the test calls.
    reached: Vec<usize>,
}

pub enum Verdict {
    Caught { test: String },
    Survived { tests: usize },
}

impl Suite {
    /// Runs each test once without a mutant.
    pub fn record(workspace: &Workspace, programs: &[TestProgram]) -> Result<Self> {
        let mut listed = Vec::new();
        for program in programs {
            let list = Command::new(&program.file).args(["--list", "--skip", SOURCE_TESTS]).read()?;
            let names = list.lines().filter_map(|line| line.strip_suffix(": test"));
            listed.extend(names.map(|name| (program, name.to_owned())));
        }
        let mut tests = on_all_cores(&listed, |index, (program, name)| {
            let folder = workspace.scratch().join(index.to_string());
            files::empty_folder(&folder)?;
            let started = Instant::now();
            let (passed, printed) = limited(program, name, "unlimited").env("REACHED", &folder).attempt()?;
            ensure!(passed, "{name} fails without a mutant:\n{printed}");
            let number = |file: &PathBuf| file.strip_prefix(&folder).ok()?.to_str()?.parse().ok();
            let reached = files::walk(&folder).iter().filter_map(number).collect();
            Ok(Test { program: (*program).clone(), name: name.clone(), duration: started.elapsed(), reached })
        })?;
        tests.sort_by_key(|test| test.duration);
        Ok(Self { tests })
    }

    pub fn try_all(&self, mutants: &[&Mutant]) -> Result<Vec<Verdict>> {
        on_all_cores(mutants, |_, mutant| self.try_one(mutant).inspect(|verdict| note(&format!("{mutant}: {verdict}"))))
    }

    fn try_one(&self, mutant: &Mutant) -> Result<Verdict> {
        let tests: Vec<_> = self.tests.iter().filter(|test| test.reached.contains(&mutant.number)).collect();
        for test in &tests {
            let cpu_seconds = CPU_SECONDS_FACTOR * (test.duration.as_secs() + 1);
            let mut run = limited(&test.program, &test.name, &cpu_seconds.to_string());
            if !run.env("MUTANT", mutant.number.to_string()).attempt()?.0 {
                return Ok(Verdict::Caught { test: test.name.clone() });
            }
        }
        Ok(Verdict::Survived { tests: tests.len() })
    }
}

impl Verdict {
    pub fn survives(&self) -> bool {
        matches!(self, Self::Survived { .. })
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Caught { test } => write!(f, "caught by {test}"),
            Self::Survived { tests } => write!(f, "SURVIVED the {tests} tests that reach it"),
        }
    }
}

/// Returns a command that runs one test. The programs that the test starts inherit its limits.
fn limited(program: &TestProgram, test: &str, cpu_seconds: &str) -> Command {
    let mut shell = Command::new("sh");
    shell.arg("-c").arg(format!(r#"ulimit -t {cpu_seconds}; ulimit -v {MEMORY_KB}; exec "$0" --exact "$1""#));
    shell.arg(&program.file).arg(test).current_dir(&program.folder);
    shell
}

/// Runs `work` on each item and its index with one thread per core, and returns the results in order.
fn on_all_cores<T: Sync, R: Send>(items: &[T], work: impl Fn(usize, &T) -> Result<R> + Sync) -> Result<Vec<R>> {
    let next = AtomicUsize::new(0);
    let take = || items.iter().enumerate().nth(next.fetch_add(1, Ordering::Relaxed));
    let cores = std::thread::available_parallelism().map_or(1, NonZero::get);
    let per_thread = in_parallel(0..cores, |_| {
        std::iter::from_fn(take).map(|(index, item)| Ok((index, work(index, item)?))).collect::<Result<Vec<_>>>()
    })?;
    let mut results: Vec<_> = per_thread.into_iter().flatten().collect();
    results.sort_by_key(|(index, _)| *index);
    Ok(results.into_iter().map(|(_, result)| result).collect())
}
