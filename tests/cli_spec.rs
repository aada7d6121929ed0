//! Black-box tests of `spec paxos`.
#![cfg(feature = "cli")]

use crate::common::program::{CliOutput, check_usage_error, run_cli};
use serde_json::Value;

fn run_spec(arguments: &str) -> CliOutput {
    run_cli(&["spec"].into_iter().chain(arguments.split_whitespace()).collect::<Vec<_>>())
}

/// Runs `spec` and returns its exit status, stdout and stderr.
fn spec(arguments: &str) -> (Option<i32>, String, String) {
    let ran = run_spec(arguments);
    (ran.status, ran.stdout, ran.stderr)
}

/// Runs `spec --json` and returns the exit status and the parsed output.
#[track_caller]
fn object(arguments: &str) -> (Option<i32>, Value) {
    let (status, stdout, stderr) = spec(&format!("{arguments} --json"));
    assert_eq!(stderr, "");
    assert!(stdout.ends_with("}\n") && stdout.matches('\n').count() == 1, "{stdout:?}");
    (status, serde_json::from_str(&stdout).unwrap_or_else(|error| panic!("{error}: {stdout:?}")))
}

#[track_caller]
fn refused(arguments: &str, expected: &str) {
    check_usage_error(&run_spec(arguments), &[expected]);
}

const SMALL: &str = "paxos --acceptors 3 --values 2 --ballots 1";

#[test]
fn a_complete_search_holds_and_reports_its_counts() {
    for (arguments, distinct, depth) in [("", 3921, 17), ("--symmetry", 443, 17)] {
        let (status, found) = object(&format!("{SMALL} {arguments}"));
        assert_eq!((status, &found["verdict"]), (Some(0), &"holds".into()), "{arguments}");
        assert_eq!((&found["distinct"], &found["depth"]), (&distinct.into(), &depth.into()), "{arguments}");
        assert!(found["property"].is_null() && found["length"].is_null() && found["script"].is_null());
        assert!(found["seconds"].is_number() && found["generated"].as_u64() > found["distinct"].as_u64());
    }
}

#[test]
fn a_violation_comes_with_its_schedule_and_exit_status_1() {
    let (status, found) = object(&format!("{SMALL} --mutation skip-phase-1"));
    assert_eq!((status, &found["verdict"], &found["property"]), (Some(1), &"violated".into(), &"agreement".into()));
    assert_eq!((&found["length"], &found["depth"]), (&6.into(), &7.into()));
    let script = found["script"].as_array().expect("a list");
    assert_eq!((script.len(), &script[0]), (6, &"2a(0,v1)".into()));
    let (status, stdout, _) = spec(&format!("{SMALL} --property never-chosen"));
    assert_eq!(status, Some(1));
    assert!(
        stdout.starts_with("never-chosen is violated, after 6 steps (the shortest schedule):\n   1  1a(0)\n"),
        "{stdout}"
    );
}

#[test]
fn accept_strict_makes_a_decision_unreachable() {
    assert_eq!(object(&format!("{SMALL} --property can-decide")).1["verdict"], "holds");
    let (status, found) = object(&format!("{SMALL} --property can-decide --mutation accept-strict"));
    assert_eq!((status, &found["verdict"], &found["length"]), (Some(1), &"violated".into(), &0.into()));
}

#[test]
fn reached_bounds_are_reported() {
    let bounds = [
        ("--max-states 100", "100 states"),
        ("--max-states 1", "1 state"),
        ("--max-depth 5", "5 steps"),
        ("--max-depth 1", "1 step"),
        ("--max-memory 1 --acceptors 4 --ballots 2", "1 MB of memory"),
    ];
    for (bound, told) in bounds {
        let (status, stdout, _) = spec(&format!("{SMALL} {bound}"));
        assert_eq!(status, Some(0));
        assert!(stdout.starts_with(&format!("Found nothing within {told}; the search is incomplete.\n")), "{stdout}");
        assert_eq!(object(&format!("{SMALL} {bound}")).1["verdict"], "holds-within");
    }
}

#[test]
fn bad_arguments_print_only_one_error() {
    refused("", "  <SPECIFICATION>\n");
    refused("zab", "[possible values: paxos]");
    refused("paxos --values 2", "not provided:\n  --acceptors <N>");
    refused("paxos --acceptors", "a value is required for '--acceptors <N>'");
    refused("paxos --acceptors many", "'many' for '--acceptors <N>': expected a whole number");
    refused("paxos --acceptors 300", "'300' for '--acceptors <N>': it must be at most 255");
    refused("paxos --max-states 0", "'--max-states <N>': it must be at least 1");
    refused("paxos --max-memory 0", "'--max-memory <MB>': it must be at least 1");
    refused("paxos --acceptrs 3", "exists: '--acceptors'");
    refused(&format!("{SMALL} --mutation any"), "a similar value exists: 'any-value'");
    refused(&format!("{SMALL} --property best"), "[possible values: agreement, never-chosen, can-decide]");
    refused(&format!("{SMALL} --quorum 4"), "a quorum must be between 1 and the number of acceptors, not 4.");
    refused(&format!("{SMALL} --q1 3"), "not provided:\n  --q2 <N>");
    refused(&format!("{SMALL} --q2 2"), "not provided:\n  --q1 <N>");
    refused(&format!("{SMALL} --quorum 2 --q1 2 --q2 2"), "'--quorum <Q>' cannot be used with");
    refused("paxos --acceptors 16 --values 1 --ballots 1", "--acceptors must be between 1 and 15, not 16.");
}

#[cfg(unix)]
#[test]
fn ctrl_c_prints_the_partial_result() {
    use std::io::{BufRead, BufReader, Read};
    use std::process::{Command, Stdio};
    let mut running = Command::new(env!("CARGO_BIN_EXE_paxos-playground"))
        .args("spec paxos --acceptors 5 --values 3 --ballots 4 --json".split(' '))
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    let mut progress = String::new();
    let mut stderr = BufReader::new(running.stderr.take().expect("piped"));
    stderr.read_line(&mut progress).expect("UTF-8");
    assert!(progress.starts_with("progress: ") && progress.contains(" a second), depth "), "{progress}");
    assert!(!progress.trim_end().contains(char::is_control), "{progress:?}");
    let pid = running.id().to_string();
    assert!(Command::new("kill").args(["-INT", &pid]).status().expect("kill starts").success());
    assert_eq!(running.wait().expect("the program exits").code(), Some(130));
    let mut stdout = String::new();
    running.stdout.take().expect("piped").read_to_string(&mut stdout).expect("UTF-8");
    let found: Value = serde_json::from_str(&stdout).unwrap_or_else(|error| panic!("{error}: {stdout:?}"));
    assert_eq!(found["verdict"], "stopped");
    assert!(found["distinct"].as_u64() > Some(10_000) && found["script"].is_null(), "{stdout}");
}
