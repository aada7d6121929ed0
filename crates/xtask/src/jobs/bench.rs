//! `./dev bench` compares the checker's speed with stateright and TLC, natively and in Chromium. `./dev bench features`
//! times everything else.

use super::{build, e2e, test};
use crate::files;
use crate::install::tools;
use crate::process::{Run, command};
use crate::progress::note;
use anyhow::{Context, Result};

pub fn run(options: &[&str]) -> Result<()> {
    let mut browser = e2e::harness("chromium")?;
    browser.arg("bench");
    if !build::exists() {
        build::run(&[])?;
    }
    if !options.is_empty() {
        return browser.args(options).run();
    }
    let jar = tools::tlc_jar().inspect_err(|error| note(&format!("Skipping TLC: {error:#}"))).unwrap_or_default();
    let mut log = String::new();
    // With the default features, cargo would also build the command line.
    let mut bench = command("cargo bench --quiet --no-default-features --features threads --bench checker");
    bench.env("TLA2TOOLS", jar).stream(|line| {
        println!("{line}");
        log.extend([line, "\n"]);
    })?;
    files::write(test::log_file("bench")?, &log)?;
    let speed = log.lines().find_map(|line| line.trim_start().strip_prefix("stateright ")?.split_whitespace().next());
    let heading = log.lines().take_while(|line| !line.trim_start().starts_with("stateright "));
    let states = heading.filter_map(|line| line.strip_suffix(" states")?.rsplit(' ').next()).last();
    browser.args(["--stateright", speed.context("the benchmark printed no speed for stateright")?]);
    let native = log.lines().filter_map(|line| line.trim_start().strip_prefix("native ")?.split_whitespace().nth(1));
    browser.args(["--native", &native.collect::<Vec<_>>().join(",")]);
    browser.args(["--states", states.context("the benchmark printed no number of states")?]).run()
}

pub fn features(options: &[&str]) -> Result<()> {
    let mut harness = e2e::harness("chromium")?;
    if !build::exists() {
        build::run(&[])?;
    }
    harness.args(["features", "--program"]).arg(build::command_line()?).args(options).run()
}
