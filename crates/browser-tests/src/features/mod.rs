//! `e2e features`: times each feature through each interface that has it, at a usual size and at ten times that.

mod browser;
mod command_line;
mod inputs;
mod list;

pub use command_line::print_usage;

use crate::options::Options;
use anyhow::{Context, Result};
use browser::Build;
use inputs::Inputs;
use list::{FEATURES, Way};
use std::path::PathBuf;

const USAGE: &str = "\
e2e features --program FILE [options]   times each feature on the command line, in the JavaScript API and in the page

  --program FILE       the command line
  --seed N             the seed of the inputs (1)
  --only TEXT,…        only the rows whose FEATURE: INTERFACE contains a TEXT
  --profile FILE       saves a CPU profile of the last use in a browser (build with WASM_NAMES=1 for function names)
  --dir DIR            the folder that is served (dist)
";

const SCALES: [u32; 2] = [1, 10];

/// What one use of a feature takes.
struct Cost {
    processor_seconds: f64,
    peak_bytes: u64,
    /// Only the page has tasks. Chromium reports those over 50 ms, so this is 0 if all are shorter.
    longest_task_milliseconds: Option<f64>,
}

/// Returns whether every feature has worked.
pub async fn run(mut options: Options) -> Result<bool> {
    if options.flag("--help") {
        print!("{USAGE}");
        return Ok(true);
    }
    let program = std::path::absolute(options.value("--program")?.context("--program is missing")?)?;
    let dist = PathBuf::from(options.value("--dir")?.unwrap_or_else(|| "dist".into()));
    let seed = options.parsed("--seed", 1)?;
    let only = options.value("--only")?.unwrap_or_default();
    let profile = options.value("--profile")?.map(PathBuf::from);
    options.done()?;
    let build = Build { dist: &dist, profile: profile.as_deref() };
    let mut sizes = Vec::new();
    for scale in SCALES {
        let mut inputs = Inputs::write(&program, seed, scale)?;
        inputs.links = browser::links_to_ends(build, &inputs).await?;
        sizes.push(inputs);
    }
    println!("Seed {seed}. The runs have {} and {} events.\n", sizes[0].event_count, sizes[1].event_count);
    println!("| feature | through | processor seconds | at ten times | growth | peak MB | longest task, ms |");
    println!("| --- | --- | --- | --- | --- | --- | --- |");
    let mut has_failed = false;
    for (name, way) in FEATURES.iter().flat_map(|(name, ways)| ways.iter().map(move |way| (name, way))) {
        let row = format!("{name}: {}", way.interface());
        if !only.split(',').any(|text| row.contains(text)) {
            continue;
        }
        let mut costs = Vec::new();
        for inputs in &sizes {
            let cost = match way {
                Way::Command(line) => command_line::measure(inputs, line),
                Way::Api(call) => browser::measure_api(build, inputs, call).await,
                Way::Page(visit) => browser::measure_page(build, inputs, visit).await,
                Way::Viewer(folder) => browser::measure_viewer(build, inputs, folder).await,
            };
            costs.push(cost);
        }
        let cells = match &costs[..] {
            [Ok(usual), Ok(large)] => cells(usual, large).join(" | "),
            _ => {
                has_failed = true;
                costs.iter().filter_map(|cost| Some(format!("FAILED: {:#}", cost.as_ref().err()?))).take(1).collect()
            }
        };
        println!("| {name} | {} | {cells} |", way.interface());
    }
    Ok(!has_failed)
}

fn cells(usual: &Cost, large: &Cost) -> [String; 5] {
    let task = |cost: &Cost| match cost.longest_task_milliseconds? {
        0.0 => Some("≤ 50".to_owned()),
        milliseconds => Some(format!("{milliseconds:.0}")),
    };
    [
        format!("{:.2}", usual.processor_seconds),
        format!("{:.2}", large.processor_seconds),
        // A shorter time is within the clock's error.
        format!("{:.1}", large.processor_seconds / usual.processor_seconds.max(0.01)),
        format!("{}, {}", usual.peak_bytes >> 20, large.peak_bytes >> 20),
        task(usual).zip(task(large)).map_or_default(|(usual, large)| format!("{usual}, {large}")),
    ]
}
