//! Black-box tests of `zookeeper FILE`.
#![cfg(feature = "cli")]

use crate::common::program::{CliOutput, run_cli_with};

/// Builds a case in which c2 watches a node that c1 creates. `reads` is the expected output of c2's `get`, and `taken`
/// is the expected number of transactions for c1's `create`.
fn case(name: &str, reads: &str, taken: u32) -> String {
    format!(
        r#"{{"name": "{name}", "steps": [
            {{"client": "c1", "do": "create -e /a x", "prints": "Created /a", "zxid_delta": {taken}}},
            {{"client": "c2", "do": "get -s -w /a", "prints": "{reads}", "stat": {{"cZxid": 1, "ephemeralOwner": "c1", "dataLength": 1}}}},
            {{"client": "c1", "do": "close", "prints": "", "events": ["c1 Closed", "c2 NodeDeleted /a"], "zxid_delta": 1}}]}}"#
    )
    .replace('\n', " ")
}

fn played(text: &str) -> CliOutput {
    run_cli_with(&["zookeeper", "-"], text.as_bytes())
}

#[test]
fn the_first_difference_of_each_case_is_reported() {
    let alike = played(&format!("\u{feff}{}\r\n\r\n", case("one", "x", 1)));
    assert_eq!((alike.status, alike.stdout.as_str()), (Some(0), "1 of 1 cases match\n"));
    let text = [case("one", "x", 1), case("two", "y", 1), case("three", "y", 2)].join("\n");
    let differ = played(&text);
    let expected = "two: step 2, c2 get -s -w /a: prints \"y\" in the recording, but \"x\" in the playground\n\
                    three: step 1, c1 create -e /a x: it took 2 transactions in the recording, but 1 in the playground\n1 of 3 cases match\n";
    assert_eq!((differ.status, differ.stdout.as_str()), (Some(1), expected));
}

#[test]
fn malformed_cases_and_unsupported_commands_are_reported() {
    for (text, expected) in [
        ("", "stdin: the file has no cases."),
        ("{\"name\": \"one\"}", "stdin:1: invalid case: missing field `steps`"),
        ("\n{\"name\": 1, \"steps\": []}", "stdin:2: invalid case: invalid type: integer `1`, expected a string"),
    ] {
        let ran = played(text);
        assert_eq!((ran.status, ran.stdout.as_str()), (Some(2), ""));
        assert!(ran.stderr.starts_with(expected), "{}", ran.stderr);
    }
    let ran = played("{\"name\": \"one\", \"steps\": [{\"client\": \"c1\", \"do\": \"reconfig -add 4\"}]}");
    let expected =
        "one: step 1, c1 reconfig -add 4: “reconfig” is a zkCli command that the playground does not support\n";
    assert!(ran.status == Some(1) && ran.stdout.starts_with(expected), "{}", ran.stdout);
}
