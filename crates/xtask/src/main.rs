//! The program behind `./dev`. That script provides a native Rust toolchain and starts this program in the repository's
//! root.
//!
//! Each file in [`jobs`] implements a command. [`install`] provides the tools, [`site`] builds and serves the page, and
//! [`split`] divides the page's WebAssembly into parts.

mod archive;
mod files;
mod install;
mod packages;
#[allow(dead_code, reason = "only the page passes the gates")]
#[path = "../../session/src/part.rs"]
mod part;
mod process;
mod progress;
mod site;
mod split;
mod jobs {
    pub mod bench;
    pub mod bench_files;
    pub mod build;
    pub mod compare;
    pub mod compare_advice;
    pub mod compare_export;
    pub mod compare_raft;
    pub mod compare_sites;
    pub mod e2e;
    pub mod formats;
    pub mod fuzz;
    pub mod lint;
    pub mod mutants;
    pub mod notices;
    pub mod package;
    pub mod recipes;
    pub mod release;
    pub mod test;
    pub mod tla;
    pub mod trunk;
}

use anyhow::{Result, bail};
use std::process::ExitCode;

const USAGE: &str = include_str!("usage.txt");

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<_> = args.iter().map(String::as_str).collect();
    let (result, time) = progress::measure(|| run(&args));
    // The tests print their own total, and the commands that we call ourselves are part of another one.
    let without_total = ["test", "lint", "stage", "bindgen", "help", "-h", "--help"];
    if result.is_ok() && args.first().is_some_and(|command| !without_total.contains(command)) {
        progress::heading(&progress::total(time));
    }
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            // Print nothing for failed tests, so that their count remains the last line of output.
            if !error.is::<jobs::test::TestsFailed>() {
                eprintln!("\n./dev: {error:#}");
            }
            ExitCode::FAILURE
        }
    }
}

fn run(args: &[&str]) -> Result<()> {
    match args {
        ["serve", options @ ..] => site::serve::run(options),
        ["test", options @ ..] => jobs::test::run(options),
        ["build", options @ ..] => jobs::build::run(options),
        ["notices"] => jobs::notices::run(),
        ["weight", options @ ..] => jobs::e2e::weigh(options),
        ["package"] => jobs::package::pack(None).map(drop),
        ["package", "--built"] => jobs::package::pack(Some(std::path::Path::new("dist"))).map(drop),
        ["release", parts @ ..] => jobs::release::run(parts),
        ["lint"] => jobs::test::run(args),
        ["fmt"] => jobs::lint::format(&[]),
        ["shot" | "screens" | "measure", ..] => jobs::e2e::tool(args),
        ["bench", "files"] => jobs::bench_files::run(),
        ["bench", "features", options @ ..] => jobs::bench::features(options),
        ["bench", options @ ..] => jobs::bench::run(options),
        ["tla"] => jobs::tla::run(""),
        ["tla", filter] => jobs::tla::run(filter),
        ["compare", "export", options @ ..] => jobs::compare_export::run(options),
        ["compare", "raft", options @ ..] => jobs::compare_raft::run(options),
        ["compare", "sites"] => jobs::compare_sites::run(),
        ["compare", "advice", options @ ..] => jobs::compare_advice::run(options),
        ["compare", options @ ..] => jobs::compare::run(options),
        ["formats"] => jobs::formats::run(),
        ["fuzz", options @ ..] => jobs::fuzz::run(options),
        ["mutants", options @ ..] => jobs::mutants::run(options),
        ["soak", options @ ..] => jobs::e2e::soak(options),
        // Trunk calls `stamp`, a build calls `bindgen`, and `./dev test` calls `stage`.
        ["bindgen", options @ ..] => site::bindgen::run_here(options),
        ["stamp"] => site::stamp::trunk_hook(),
        ["stage", name, options @ ..] => jobs::test::run_here(name, options),
        [] | ["help" | "-h" | "--help", ..] => {
            print!("{USAGE}");
            Ok(())
        }
        _ => {
            eprint!("{USAGE}");
            bail!("no such command: {}", args.join(" "))
        }
    }
}
