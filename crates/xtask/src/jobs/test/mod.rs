//! `./dev test`: which stages each test command runs, and which of them overlap.

mod module;
pub mod native;
mod stage;
mod summary;

pub use native::{Size, cargo_test};
pub use stage::{log_file, run_here};
pub use summary::TestsFailed;

use super::build;
use crate::files;
use crate::install::browsers::ENGINES;
use crate::install::rust;
use crate::process::{self, Lane};
use crate::progress::{measure, note};
use anyhow::Result;
use stage::{background, foreground};
use std::path::Path;
use std::sync::OnceLock;
use summary::StageReport;

/// The number of browser cases that run at once. Cases often wait, so it takes three to keep two cores busy.
const AT_A_TIME: [&str; 2] = ["--at-a-time", "3"];

/// What a command does around a release build.
struct Round {
    build_options: &'static [&'static str],
    engines: &'static [&'static str],
    /// The other builds that the browser cases need. They share cargo's lock, so they run one after another.
    builds: &'static [&'static str],
    /// The stages that need no browser.
    checks: &'static [&'static str],
    /// The selection of browser cases.
    cases: &'static str,
    package_options: &'static [&'static str],
}

/// `./dev test release`: what CI adds to `./dev test`.
const RELEASE: Round = Round {
    build_options: &["--quick", build::BESIDE_TESTS],
    engines: &["chromium", "firefox"],
    builds: &["native build", "harness"],
    checks: &["lints", "released API"],
    cases: "release",
    package_options: &["--built", "--no-bundlers"],
};

/// `./dev test full`, apart from Trunk: the long forms of the native tests, and every browser case in every engine.
const FULL: Round = Round {
    build_options: &[],
    engines: &ENGINES,
    builds: &["long build", "harness"],
    checks: &["lints", "more lints", "released API", "long tests"],
    cases: "all",
    package_options: &["--built"],
};

pub fn run(args: &[&str]) -> Result<()> {
    let (reports, total) = measure(|| stages(args));
    match reports? {
        Some(reports) => summary::print(&reports, total),
        None => module::run(args[0], &args[1..]),
    }
}

/// Runs the stages of a command. Returns `None` if the first argument names no command.
fn stages(args: &[&str]) -> Result<Option<Vec<StageReport>>> {
    let mut reports = Vec::new();
    if matches!(args, ["e2e" | "recipes", ..]) && !build::exists() && !args.contains(&"--dir") {
        reports.push(foreground("release build", &[])?);
    }
    reports.extend(match args {
        [] => vec![foreground("native tests", &[])?],
        ["release"] => RELEASE.run()?,
        ["full" | "all"] => FULL.run()?.into_iter().chain([foreground("trunk", &[])?]).collect(),
        ["lint"] => vec![foreground("formatting", &[])?, foreground("lints", &[])?],
        ["api", options @ ..] => vec![foreground("released API", options)?],
        ["trunk", options @ ..] => vec![foreground("trunk", options)?],
        ["long"] => vec![foreground("long tests", &[])?],
        ["build"] => vec![foreground("release build", &[])?],
        ["package"] => vec![foreground("npm package", &[])?],
        ["recipes"] => vec![foreground("recipes", &[])?],
        ["e2e", options @ ..] => chosen_cases(options)?,
        _ => return Ok(None),
    });
    Ok(Some(reports))
}

impl Round {
    /// The foreground has the release build, which is a long chain of single-threaded steps, and then the browser
    /// cases, which often wait. The background fills the gaps of both.
    fn run(&self) -> Result<Vec<StageReport>> {
        let mut reports = vec![foreground("formatting", &[])?];
        // Install the toolchain first, because it must not change while stages use it.
        rust::Toolchain::install(true)?;
        rust::component("clippy", "clippy")?;
        files::remove_folder(Path::new("dist"))?;
        let (built, installed) = (OnceLock::new(), OnceLock::new());
        reports.extend(side_by_side(&[
            &|| {
                let mut reports = vec![foreground("release build", self.build_options)?];
                built.wait();
                installed.wait();
                reports.extend(self.test_release_build()?);
                Ok(reports)
            },
            &|| {
                let builds = in_background(self.builds);
                built.get_or_init(|| ());
                Ok(builds?.into_iter().chain(in_background(self.checks)?).collect())
            },
            &|| {
                let browsers = background("browsers", self.engines);
                installed.get_or_init(|| ());
                Ok(vec![browsers?])
            },
        ])?);
        Ok(reports)
    }

    fn test_release_build(&self) -> Result<Vec<StageReport>> {
        if !build::exists() {
            note("Skipping the npm package, the weight and the browser cases, which need the release build.");
            return Ok(Vec::new());
        }
        let mut reports = vec![foreground("npm package", self.package_options)?, foreground("weight", &[])?];
        let options = [["--cases", self.cases], AT_A_TIME].concat();
        reports.extend(in_browsers(self.engines.iter().copied(), &options)?);
        Ok(reports)
    }
}

/// `./dev test e2e`.
fn chosen_cases(args: &[&str]) -> Result<Vec<StageReport>> {
    let mut reports = vec![foreground("native build", &[])?, foreground("harness", &[])?];
    reports.extend(match args {
        [engines, options @ ..] if !engines.starts_with('-') => in_browsers(engines.split(','), options)?,
        options => in_browsers(ENGINES, options)?,
    });
    Ok(reports)
}

fn in_browsers<'a>(engines: impl IntoIterator<Item = &'a str>, options: &[&str]) -> Result<Vec<StageReport>> {
    engines.into_iter().map(|engine| foreground(&format!("e2e {engine}"), options)).collect()
}

fn in_background(stages: &[&str]) -> Result<Vec<StageReport>> {
    stages.iter().map(|name| background(name, &[])).collect()
}

fn side_by_side(lanes: &[Lane<Vec<StageReport>>]) -> Result<Vec<StageReport>> {
    Ok(process::side_by_side(lanes)?.into_iter().flatten().collect())
}
