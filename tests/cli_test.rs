//! `test`, and the other verbs on a user's code.

use crate::common::program::{BAD_INPUT, EXPECTATION_FAILED, SUCCESS, file, one_object, run_cli_with};
use crate::common::scripts::read;

const FIRST_WINS: &str = include_str!("scripts/first-value-wins.paxos");

#[test]
fn a_failing_run_is_printed_as_a_scenario_and_a_link_that_both_play() {
    let output = run_cli_with(&["test", "-", "--json"], read("tests/scripts/paxos-any-value.paxos").as_bytes());
    let report = one_object(&output.stdout);
    assert!(output.status == Some(EXPECTATION_FAILED) && report["found"]["property"] == "agreement", "{report}");
    let [text, link] = ["scenario", "link"].map(|field| report["found"][field].as_str().expect(field));
    let played = [run_cli_with(&["run", "-", "--json"], text.as_bytes()), run_cli_with(&["run", link, "--json"], b"")];
    assert!(played.iter().all(|it| it.status == Some(SUCCESS)));
    assert_eq!(one_object(&played[0].stdout)["digest"], one_object(&played[1].stdout)["digest"]);
}

#[test]
fn code_from_a_file_replaces_that_of_the_scenario_and_a_pass_claims_no_proof() {
    let level = run_cli_with(&["examples", "level-09-one-vote"], b"").stdout;
    let solution = file("one-vote.js", read("crates/course/src/levels/level-09-one-vote.js"));
    let output = run_cli_with(&["test", "-", "--code", &solution], level.as_bytes());
    assert_eq!(output.status, Some(SUCCESS), "{}", output.stdout);
    assert!(output.stdout.contains("That is no proof") && !output.stdout.contains("correct"), "{}", output.stdout);
}

#[test]
fn refused_code_is_named_with_its_line() {
    let text = "paxos 1\nprotocol script\npropose n1 \"blue\"\ncode\nfunction onRequest() {\n  Math.random();\n}";
    let output = run_cli_with(&["test", "-"], text.as_bytes());
    assert_eq!(output.status, Some(BAD_INPUT));
    assert!(output.stderr.contains("line 2 of the code") && output.stderr.contains("Math.random"), "{}", output.stderr);
    let played = run_cli_with(&["run", "-"], text.as_bytes());
    assert!(played.status == Some(EXPECTATION_FAILED) && played.stdout.contains("Math.random"), "{}", played.stdout);
}

#[test]
fn a_syntax_error_comes_without_a_run_to_watch() {
    let output = run_cli_with(&["test", &file("unclosed.js", "function onRequest() {"), "--task", "value"], b"");
    assert_eq!(output.status, Some(BAD_INPUT));
    assert!(output.stdout.contains("the code is refused") && !output.stdout.contains("#p1."), "{}", output.stdout);
}

#[test]
fn check_and_chaos_find_a_disagreement() {
    for verb in ["check", "chaos"] {
        let output = run_cli_with(&[verb, "-"], FIRST_WINS.as_bytes());
        assert!(
            output.status == Some(EXPECTATION_FAILED) && output.stdout.contains("expect agreement broken"),
            "{}",
            output.stdout
        );
    }
}

#[test]
fn a_file_of_code_needs_only_its_task_and_the_failing_run_passes() {
    let code = "function onRequest(node, value, request) { node.decide(null, 1); node.reply(request, \"never\"); }";
    let output = run_cli_with(&["test", &file("liar.js", code), "--task", "store", "--json"], b"");
    let found = one_object(&output.stdout)["found"].take();
    assert_eq!(found["property"], "linearizable", "{found}");
    let played = run_cli_with(&["run", "-", "--transcript"], found["scenario"].as_str().expect("a text").as_bytes());
    assert_eq!(played.status, Some(SUCCESS), "{}", played.stderr);
    assert!(played.stdout.contains("null is decided") && !played.stdout.contains('‹'), "{}", played.stdout);
}
