//! Tests that `--threads` changes nothing but the time.
#![cfg(feature = "cli")]

use crate::common::long::usual_or_long;
use crate::common::program::{check_usage_error, one_object, run_cli, run_cli_with};
use serde_json::Value;

/// Runs the command with one thread and with several. Returns its JSON, which must be the same each time.
#[track_caller]
fn same_on_all_threads(command: &str, scenario: &str) -> Value {
    let text = format!("paxos 1; {scenario}").replace("; ", "\n").replace('\'', "\"");
    let run = |threads| {
        let arguments: Vec<_> = command.split(' ').chain(["--json", "--threads", threads]).collect();
        let ran = run_cli_with(&arguments, text.as_bytes());
        let mut found = one_object(&ran.stdout);
        found["seconds"].take();
        (ran.status, found)
    };
    let one = run("1");
    for &threads in usual_or_long(&["5"][..], &["2", "5"]) {
        assert_eq!(run(threads), one, "{command} on {threads} threads: {scenario}");
    }
    one.1
}

const RIVALS: &str = "propose n1 'blue'; propose n2 'green'";

#[test]
fn a_complete_search_has_the_same_counts() {
    for scenario in [
        &format!("nodes 3; allow crashes 1; {RIVALS}"),
        "nodes 6; allow crashes 1; propose n1 'blue'",
        "protocol multipaxos; nodes 2; propose c1 'x=1'; propose c1 'x=2'",
        "protocol raft; nodes 2; allow crashes 2; propose c1 'x=1'",
        "protocol zab; nodes 3; allow ballots 0; propose c1 'x=1'",
    ] {
        let found = same_on_all_threads("check -", scenario);
        // One value leaves agreement untested.
        let verdict = if scenario.starts_with("nodes 6") { "holds-within" } else { "holds" };
        assert!(found["verdict"] == verdict && found["distinct"].as_u64() > Some(2_000), "{scenario}: {found}");
    }
}

#[test]
fn a_search_finds_the_same_schedule() {
    for (options, scenario) in [
        ("--property agreement", format!("variant lowest-ballot-value; allow ballots 2; {RIVALS}")),
        ("--property voting-step", format!("variant any-value; allow ballots 2; {RIVALS}")),
        ("--can-choose green", format!("nodes 7; {RIVALS}")),
        ("--property election-safety", "protocol raft; variant vote-unwritten; allow crashes 1".to_owned()),
        ("--max-timeouts 2 --no-late-messages", "protocol raft; variant vote-unwritten; allow crashes 1".to_owned()),
    ] {
        let found = same_on_all_threads(&format!("check - {options}"), &scenario);
        assert!(found["script"].is_array() && found["distinct"].as_u64() > Some(2_000), "{scenario}: {found}");
    }
}

#[test]
fn a_search_stops_at_the_same_bound() {
    let synod = format!("allow ballots 2; {RIVALS}");
    assert_eq!(same_on_all_threads("check - --max-states 30000", &synod)["distinct"], 30_000);
    assert_eq!(same_on_all_threads("check - --max-depth 8", &synod)["verdict"], "holds-within");
    assert_eq!(same_on_all_threads("check - --property can-decide --max-states 9000", &synod)["distinct"], 9_000);
    // ZooKeeper keeps sending new messages, and only one thread at a time may add a message to the model.
    let zookeeper = "protocol zookeeper; propose c1 'create /a'";
    assert_eq!(same_on_all_threads("check - --max-states 20000", zookeeper)["distinct"], 20_000);
}

#[test]
fn the_specification_has_the_same_states_and_counterexample() {
    let spec = "spec paxos --acceptors 3 --values 2 --ballots 2";
    assert_eq!(same_on_all_threads(&format!("{spec} --symmetry"), "")["verdict"], "holds");
    assert_eq!(same_on_all_threads(&format!("{spec} --mutation any-value"), "")["length"], 17);
}

#[test]
fn chaos_finds_the_same_first_seed() {
    let safe = same_on_all_threads("chaos - --seeds 1100", RIVALS);
    assert_eq!((&safe["runs"], &safe["found"]), (&1100.into(), &Value::Null));
    for mistake in usual_or_long(&["any-value"][..], &["any-value", "no-raise"]) {
        let found = same_on_all_threads("chaos - --seeds 100000", &format!("variant {mistake}; {RIVALS}"));
        assert!(found["found"]["seed"].as_u64() > Some(1) && found["runs"] == found["found"]["seed"], "{found}");
    }
}

#[test]
fn the_number_of_threads_has_limits() {
    check_usage_error(&run_cli(&["check", "-", "--threads", "0"]), &["'--threads <N>': it must be at least 1"]);
    check_usage_error(&run_cli(&["chaos", "-", "--threads", "5000"]), &["'--threads <N>': it must be at most 1024"]);
}
