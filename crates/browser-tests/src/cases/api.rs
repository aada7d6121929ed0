//! The JavaScript API, loaded from another origin. The cases themselves are in api.js.

use crate::browser::Preferences;
use crate::suite::{Case, Fixture};
use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

/// Defines a case for each name. The case calls the function of that name in api.js.
macro_rules! scripted {
    ($($case:ident),* $(,)?) => {
        pub const CASES: &[Case] = crate::cases![$($case),*];
        $(async fn $case(fixture: Fixture) -> Result<()> { run(&fixture, stringify!($case)).await })*
    };
}

scripted![
    draws_and_digests_are_the_golden_ones,
    the_first_scenario_plays_to_its_decision,
    a_text_that_is_wrong_says_where,
    commands_are_lines_or_objects,
    a_command_that_is_not_possible_says_why,
    of_several_commands_all_are_carried_out_or_none,
    what_is_of_another_type_is_refused_in_words,
    the_module_exports_what_is_declared,
    the_run_beside_is_told,
    questions_and_exercises_are_judged,
    a_run_comes_out_in_a_format,
    a_picture_becomes_a_png,
    time_goes_both_ways_and_branches,
    a_link_brings_the_same_state,
    a_search_comes_to_what_it_comes_to_natively,
    chaos_finds_what_it_finds_natively,
    the_view_includes_the_log,
];

const SCRIPT: &str = include_str!("api.js");
const FIRST: &str = include_str!("../../../session/src/scenario/gallery/synod/first-run.paxos");
const DECLARATIONS: &str = include_str!("../../../../www/api/paxos.d.ts");

/// The file of expected values. The native test `determinism::golden_values_are_handed_to_the_browsers` writes it.
const GOLDEN: &str = "tmp/golden.json";
/// The cases that read that file. The others can run before the native tests are built.
const WITH_GOLDEN_VALUES: [&str; 2] = ["draws_and_digests_are_the_golden_ones", "chaos_finds_what_it_finds_natively"];

const CALL: &str = "
    const [script, name, base, given, done] = arguments;
    Promise.all([import(script), import(`${base}www/paxos.js`)])
        .then(([cases, { load }]) => cases[name]({ ...given, base, load }))
        .then(() => done(null), (error) => done(`${error}\\n${error.stack ?? ''}`))";

fn golden_values() -> Result<Value> {
    let target = std::env::var("CARGO_TARGET_DIR").unwrap_or_else(|_| "target".into());
    let golden = std::fs::read_to_string(format!("{target}/{GOLDEN}"))
        .context("the native values are missing: `cargo test --test all determinism::` writes them")?;
    Ok(serde_json::from_str(&golden)?)
}

async fn run(fixture: &Fixture, name: &str) -> Result<()> {
    let golden = if WITH_GOLDEN_VALUES.contains(&name) { golden_values()? } else { Value::Null };
    let script = fixture.elsewhere.put("/api-cases.js", SCRIPT);
    let host = fixture.elsewhere.put("/api-host.html", "<!doctype html><html lang=en><head><title>host</title></head>");
    let page = fixture.blank(&Preferences::default()).await?;
    page.goto(&host).await?;
    let given = json!({ "first": FIRST, "declarations": DECLARATIONS, "golden": golden });
    let arguments = vec![json!(script), json!(name), json!(fixture.site.url("")), given];
    let told = page.browser.client.execute_async(CALL, arguments).await?;
    ensure!(told.is_null(), "{}", told.as_str().unwrap_or("the case failed without a message"));
    Ok(())
}
