//! Tests of error recovery: each error is reported once, and valid lines are not reported.

use crate::scenario::{MAX_ERRORS, MAX_ITEMS, parse_all};

/// Asserts the line number and message prefix of every error.
#[track_caller]
fn check(text: &str, expected: &[(u32, &str)]) {
    let errors = parse_all(text).expect_err("an invalid text");
    let found: Vec<_> = errors.iter().map(|error| (error.line, error.problem.to_string())).collect();
    assert_eq!(found.len(), expected.len(), "{found:#?}");
    for ((line, message), (expected_line, start)) in found.iter().zip(expected) {
        assert!(line == expected_line && message.starts_with(start), "{line}: {message}\n{expected_line}: {start}");
    }
}

#[test]
fn each_error_is_reported_once() {
    check(
        "paxos 1\nnodes 3\nat 0 propse n1 \"a\"\nrun 30\ncrash n4\nexpect choosen \"a\"\nexpect n1 up",
        &[(3, "“propse” is not expected here. Did you mean “propose”?"), (5, "there is no node n4"), (6, "“choosen”")],
    );
    // If the cluster size is invalid, no node is reported as missing.
    check("paxos 1\nnodes five\ncrash n5", &[(2, "“five” is not a number")]);
    check("paxos 1\nndoes 5\ncrash n5\ncrash x5", &[(2, "“ndoes”"), (4, "“x5”")]);
    check("paxos 1\nprotocol multipaxo\npropose c1 \"x=1\"\nexpect slot 0 chosen \"x=1\"", &[(2, "“multipaxo”")]);
    check("paxos one\nnodes 3\nrun", &[(1, "“one” is not expected here")]);
    check("paxos 1\nquorums 9 9\nrun\ncrash n1 n2", &[(2, ""), (4, "“n2” is not expected here")]);
}

#[test]
fn a_mistyped_time_causes_only_one_error() {
    check("paxos 1\nat 500 crash n1\nat 60 crash n2\nat 70 crash n3", &[(3, "")]);
    check("paxos 1\nat 50 crash n1\nbranch from 1 at x\nat 5 crash n2\nat 6 crash n3", &[(3, "“x”")]);
}

#[test]
fn the_number_of_errors_is_limited() {
    let errors = |line: &str, count: usize| parse_all(&format!("paxos 1\n{}", line.repeat(count))).expect_err("wrong");
    assert_eq!(errors("chrash n1\n", 1_000).len(), MAX_ERRORS);
    assert_eq!(errors("crash n1\n", MAX_ITEMS + 10).len(), 1);
}
