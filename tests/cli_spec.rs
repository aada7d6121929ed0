//! Black-box tests of `spec paxos`.
#![cfg(feature = "cli")]

use serde_json::Value;
use std::process::Command;

/// Runs `spec` and returns its exit status, stdout and stderr.
fn spec(arguments: &str) -> (Option<i32>, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_paxos-playground"));
    let output = command.arg("spec").args(arguments.split_whitespace()).output().expect("the program starts");
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

/// Runs `spec --json` and returns the exit status and the parsed output.
#[track_caller]
fn object(arguments: &str) -> (Option<i32>, Value) {
    let (status, stdout, stderr) = spec(&format!("{arguments} --json"));
    assert_eq!(stderr, "");
    assert!(stdout.ends_with("}\n") && stdout.matches('\n').count() == 1, "{stdout:?}");
    (status, serde_json::from_str(&stdout).unwrap_or_else(|error| panic!("{error}: {stdout:?}")))
}

/// Asserts that the arguments are rejected with exactly this message.
#[track_caller]
fn refused(arguments: &str, expected: &str) {
    assert_eq!(spec(arguments), (Some(2), String::new(), format!("paxos-playground spec: {expected}\n")));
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
    refused("", "The specification (paxos) is missing. See paxos-playground spec --help.");
    refused("zab", "there is no specification “zab”. Expected paxos.");
    refused("paxos --values 2", "--acceptors N is missing. See paxos-playground spec --help.");
    refused("paxos --acceptors", "The value of --acceptors is missing. See paxos-playground spec --help.");
    refused("paxos --acceptors many", "--acceptors needs a whole number within its range, not “many”.");
    refused("paxos --acceptors 300", "--acceptors needs a whole number within its range, not “300”.");
    refused("paxos --max-states 0", "--max-states must be at least 1.");
    refused("paxos --max-memory 0", "--max-memory must be at least 1.");
    refused("paxos --acceptrs 3", "there is no option --acceptrs. Did you mean --acceptors?");
    refused(&format!("{SMALL} --mutation any"), "there is no mutation “any”. Did you mean “any-value”?");
    refused(
        &format!("{SMALL} --property best"),
        "there is no property “best”. Expected one of: agreement, never-chosen, can-decide.",
    );
    refused(&format!("{SMALL} --quorum 4"), "a quorum must be between 1 and the number of acceptors, not 4.");
    for half in ["--q1 3", "--q2 2", "--quorum 2 --q1 2 --q2 2"] {
        refused(&format!("{SMALL} {half}"), "use either --quorum Q, or both --q1 N and --q2 N.");
    }
    refused("paxos --acceptors 16 --values 1 --ballots 1", "--acceptors must be between 1 and 15, not 16.");
}

#[cfg(unix)]
#[test]
fn ctrl_c_prints_the_partial_result() {
    use std::io::{BufRead, BufReader, Read};
    use std::process::Stdio;
    let mut running = Command::new(env!("CARGO_BIN_EXE_paxos-playground"))
        .args("spec paxos --acceptors 5 --values 3 --ballots 4 --json".split(' '))
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    let mut progress = String::new();
    let mut stderr = BufReader::new(running.stderr.take().expect("piped"));
    stderr.read_line(&mut progress).expect("UTF-8");
    assert!(progress.contains(" states per second"), "{progress}");
    let pid = running.id().to_string();
    assert!(Command::new("kill").args(["-INT", &pid]).status().expect("kill starts").success());
    assert_eq!(running.wait().expect("the program exits").code(), Some(130));
    let mut stdout = String::new();
    running.stdout.take().expect("piped").read_to_string(&mut stdout).expect("UTF-8");
    let found: Value = serde_json::from_str(&stdout).unwrap_or_else(|error| panic!("{error}: {stdout:?}"));
    assert_eq!(found["verdict"], "stopped");
    assert!(found["distinct"].as_u64() > Some(10_000) && found["script"].is_null(), "{stdout}");
}
