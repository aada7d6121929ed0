//! Black-box tests of `check FILE`.
#![cfg(feature = "cli")]

use crate::common::long::usual_or_long;
use paxos_playground::scenario::parse;
use paxos_playground::session::Session;
use serde_json::Value;
use std::io::Write;
use std::process::{Command, Stdio};

/// Runs `check` and returns its exit status, stdout and stderr.
fn check(arguments: &[&str], stdin: &str) -> (Option<i32>, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_paxos-playground"));
    command.current_dir(env!("CARGO_MANIFEST_DIR")).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.arg("check").args(arguments).spawn().expect("the program starts");
    // The program may exit without reading its input.
    let _ = child.stdin.take().expect("a pipe").write_all(stdin.as_bytes());
    let output = child.wait_with_output().expect("the program ends");
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

/// Runs `check --json` and returns the exit status and the parsed output.
#[track_caller]
fn object(arguments: &[&str], stdin: &str) -> (Option<i32>, Value) {
    let (status, stdout, stderr) = check(&[arguments, &["--json"]].concat(), stdin);
    assert!(stdout.ends_with("}\n") && stdout.matches('\n').count() == 1, "{stdout:?} {stderr}");
    (status, serde_json::from_str(&stdout).unwrap_or_else(|error| panic!("{error}: {stdout:?}")))
}

const WIPED: &str = "src/protocols/synod/lessons/wiped-disk.paxos";
const DUEL: &str = "src/protocols/synod/lessons/duel.paxos";

#[test]
fn a_safe_scenario_holds_and_reports_its_allowance() {
    let (status, stdout, _) = check(&[DUEL], "");
    assert_eq!(status, Some(0));
    assert!(
        stdout.starts_with("Found nothing within these bounds; not searched: the run’s ballots beyond 1 per node.\n"),
        "{stdout}"
    );
    assert!(stdout.contains("ballots per node: 1; crashes: 1; wiped disks: 0;"), "{stdout}");
    let (_, found) = object(&[DUEL], "");
    assert_eq!(found["verdict"], "holds");
    assert!(found["property"].is_null() && found["length"].is_null() && found["script"].is_null());
}

#[test]
fn disabling_reduction_gives_more_states_and_the_same_verdict() {
    let text = "paxos 1\nnodes 3\nat 0 propose n1 \"blue\"\nat 0 propose n2 \"green\"\n";
    let (_, reduced) = object(&["-"], text);
    let (_, plain) = object(&["-", "--no-reduction"], text);
    assert_eq!((&reduced["verdict"], &plain["verdict"]), (&"holds".into(), &"holds".into()));
    assert_eq!((reduced["distinct"].as_u64(), plain["distinct"].as_u64()), (Some(1_773), Some(53_883)));
}

#[test]
fn disabling_symmetry_gives_more_states_and_the_same_verdict() {
    let text = "paxos 1\nnodes 5\nat 0 propose n1 \"blue\"\n";
    let (_, stdout, _) = check(&["-"], text);
    assert!(
        stdout.contains("\nSymmetry merged states across 24 orders of the nodes that receive no requests"),
        "{stdout}"
    );
    let (_, stdout, _) = check(&["-", "--no-symmetry"], text);
    assert!(!stdout.contains("orders of the nodes"), "{stdout}");
    let (_, found) = object(&["-"], text);
    let (_, plain) = object(&["-", "--no-symmetry"], text);
    assert_eq!(
        (&found["verdict"], &plain["verdict"], &found["depth"]),
        (&"holds".into(), &"holds".into(), &plain["depth"])
    );
    let (found, plain) = (found["distinct"].as_u64().unwrap_or(0), plain["distinct"].as_u64().unwrap_or(0));
    assert!(found < plain && plain <= 24 * found, "{found} of {plain}");
}

#[test]
fn a_wiped_disk_is_found_with_its_schedule() {
    let (status, found) = object(&[WIPED, "--property", "votes-safe"], "");
    assert_eq!((status, &found["verdict"], &found["property"]), (Some(1), &"violated".into(), &"votes-safe".into()));
    assert_eq!((&found["length"], &found["depth"]), (&7.into(), &8.into()));
    assert_eq!(found["script"].as_array().map(Vec::len), Some(7));
    assert_eq!(found["script"][0], "propose n1 \"blue\"");
}

/// A wiped disk leads first to an illegal vote, then to an unsafe vote, and finally to two chosen values.
#[test]
fn only_the_selected_properties_are_checked() {
    let told = |arguments: &[&str]| {
        let (status, found) = object(&[&[WIPED], arguments].concat(), "");
        (status, found["property"].as_str().map(str::to_owned), found["length"].as_u64())
    };
    let broken = |word: &str, length| (Some(1), Some(word.to_owned()), Some(length));
    assert_eq!(told(&[]), broken("voting-step", 6));
    assert_eq!(told(&["--property", "agreement"]), broken("agreement", 9));
    assert_eq!(told(&["--property", "agreement", "--property", "votes-safe"]), broken("votes-safe", 7));
    assert_eq!(told(&["--property", "learned-chosen"]), (Some(0), None, None));
}

#[test]
fn can_choose_reports_the_shortest_schedule() {
    let (status, found) = object(&[DUEL, "--can-choose", "blue"], "");
    assert_eq!((status, &found["verdict"], &found["property"]), (Some(0), &"holds".into(), &"can-choose".into()));
    // The steps are the request, a prepare, a promise and an accept. The proposer votes as it handles the promise.
    assert_eq!((&found["length"], &found["depth"]), (&4.into(), &5.into()));
    assert_eq!(found["script"].as_array().map(Vec::len), Some(4));
    let (_, stdout, _) = check(&[DUEL, "--can-choose", "blue"], "");
    assert!(
        stdout.starts_with("can-choose: it is reached, after 4 steps (the shortest schedule):\n   1  propose n1"),
        "{stdout}"
    );
}

#[test]
fn can_choose_distinguishes_unreachable_from_beyond_the_bound() {
    let (status, found) = object(&[DUEL, "--can-choose", "red"], "");
    assert_eq!((status, &found["verdict"], &found["property"]), (Some(1), &"violated".into(), &"can-choose".into()));
    assert!(found["length"].is_null() && found["script"].is_null());
    let (_, stdout, _) = check(&[DUEL, "--can-choose", "red"], "");
    assert!(
        stdout.starts_with(
            "can-choose: it cannot be reached within these bounds; not searched: the run’s ballots beyond 1 per node.\n"
        ),
        "{stdout}"
    );
    let (status, found) = object(&[DUEL, "--can-choose", "blue", "--max-depth", "3"], "");
    assert_eq!((status, &found["verdict"]), (Some(0), &"stopped".into()));
    let (_, stdout, _) = check(&[DUEL, "--can-choose", "blue", "--max-depth", "3"], "");
    assert!(stdout.starts_with("can-choose: it was not reached within 3 steps; the search is incomplete; not searched: the run’s ballots beyond 1 per node.\n"), "{stdout}");
}

#[test]
fn a_decision_is_reachable_from_every_state_of_a_duel() {
    let (status, found) = object(&[DUEL, "--property", "can-decide"], "");
    assert_eq!((status, &found["verdict"]), (Some(0), &"holds".into()));
}

/// The schedule is valid scenario text. Replaying it chooses no value.
#[test]
fn a_duel_is_a_schedule_that_ends_in_a_cycle() {
    let (status, found) = object(&[DUEL, "--duel"], "");
    assert_eq!(
        (status, &found["verdict"], &found["property"]),
        (Some(1), &"violated".into(), &"always-decides".into())
    );
    let lines: Vec<&str> = found["script"].as_array().expect("a list").iter().filter_map(Value::as_str).collect();
    let cycle = found["cycle"].as_u64().expect("a number") as usize;
    assert!(0 < cycle && cycle < lines.len());
    let begun = lines[lines.len() - cycle..].iter().filter(|line| line.starts_with("fire ")).count();
    assert_eq!(begun, 2, "both proposers start a ballot in the cycle");
    let text = format!(
        "paxos 1\nnodes 3\nmanual\n\n{}\nexpect nothing chosen\nexpect n1 learned nothing\nexpect n2 learned nothing\n",
        lines.join("\n")
    );
    let mut session = Session::new(parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}")));
    session.play_out();
    let held: Vec<_> = session.expectations().iter().map(|expected| expected.held).collect();
    assert_eq!(held, [Some(true); 3], "{}", session.transcript());
    let alone = "paxos 1\nnodes 3\nat 0 propose n1 \"blue\"\n";
    let refusal = "paxos-playground check: a duel needs two nodes that propose a value.\n";
    assert_eq!(check(&["-", "--duel"], alone), (Some(2), String::new(), refusal.to_owned()));
}

/// Two proposers with one ballot each can block each other forever.
#[test]
fn dead_ends_are_counted() {
    let (_, stdout, _) = check(&[DUEL], "");
    let line = stdout.lines().find(|line| line.starts_with("From ")).unwrap_or_else(|| panic!("{stdout}"));
    assert!(line.ends_with(" of them no step is possible; 33 of those are dead ends with nothing chosen."), "{line}");
}

#[test]
fn mistakes_are_found_within_the_allowance() {
    let with = |lines: &str| {
        let text = format!("paxos 1\nnodes 3\n{lines}\nat 0 propose n1 \"blue\"\nat 0 propose n2 \"green\"\n");
        object(&["-"], &text).1
    };
    assert_eq!(with("")["verdict"], "holds");
    assert_eq!(with("variant ignore-promises")["verdict"], "violated");
    assert_eq!(with("variant duplicate-vote")["property"], "learned-chosen");
    assert_eq!(with("variant lose-promise")["verdict"], "holds", "nobody crashes");
    assert_eq!(with("variant lose-promise\nallow crashes 1")["verdict"], "violated");
    assert_eq!(with("quorums 1 2")["verdict"], "violated");
    assert_eq!(with("quorums 3 1")["verdict"], "holds");
}

/// `voting-step` is a property of steps, which `expect` cannot express. The counterexample uses a caption instead.
#[test]
fn a_voting_step_counterexample_ends_with_a_caption() {
    let text = "paxos 1\nnodes 3\nvariant ignore-promises\nat 0 propose n1 \"blue\"\nat 0 propose n2 \"green\"\n";
    let (status, found) = object(&["-", "--property", "voting-step"], text);
    assert_eq!((status, &found["property"]), (Some(1), &"voting-step".into()));
    let mut session = Session::new(parse(found["scenario"].as_str().expect("a text")).expect("a valid scenario"));
    assert!(session.play_out());
    session.seek_position(usize::MAX);
    let caption = session.view().caption.expect("a caption").words;
    assert!(caption.en.contains("voting-step") && caption.zh.contains("voting-step"), "{caption:?}");
}

#[test]
fn reached_bounds_are_reported() {
    let (status, stdout, _) = check(&[DUEL, "--max-states", "100"], "");
    assert_eq!(status, Some(0));
    assert!(stdout.starts_with("Found nothing within 100 states; the search is incomplete; not searched: the run’s ballots beyond 1 per node.\n"), "{stdout}");
    assert_eq!(object(&[DUEL, "--max-depth", "3"], "").1["verdict"], "holds-within");
}

#[test]
fn bad_input_prints_only_one_error() {
    let refused = |arguments: &[&str], stdin: &str, expected: &str| {
        assert_eq!(check(arguments, stdin), (Some(2), String::new(), format!("{expected}\n")));
    };
    refused(&[], "", "paxos-playground check: FILE is missing. See paxos-playground check --help.");
    let many = (1..=33).map(|number| format!("at 0 propose n1 \"v{number}\"\n")).collect::<String>();
    refused(&["-"], &format!("paxos 1\nnodes 3\n{many}"), "stdin: more than 32 values are proposed.");
    let two =
        "```paxos\npaxos 1\nnodes 3\nat 0 propose n1 \"a\"\nat 0 propose n2 \"b\"\n```\n\n```paxos\npaxos 1\n```\n";
    let alone = "paxos-playground check: a duel needs two nodes that propose a value.";
    refused(&["-", "--duel"], two, alone);
    refused(
        &[DUEL, "--property", "agrement"],
        "",
        "paxos-playground check: there is no property “agrement”. Did you mean “agreement”?",
    );
    refused(
        &[DUEL, "--property", "agreement", "--can-choose", "blue"],
        "",
        "paxos-playground check: --can-choose and --property cannot be combined.",
    );
    refused(
        &[DUEL, "--duel", "--can-choose", "blue"],
        "",
        "paxos-playground check: --duel cannot be combined with --property or --can-choose.",
    );
    refused(
        &[DUEL, "--can-choose", ""],
        "",
        "paxos-playground check: “” is not a valid value: it must have 1 to 40 characters.",
    );
    refused(
        &[DUEL, "--max-states", "lots"],
        "",
        "paxos-playground check: --max-states needs a whole number within its range, not “lots”.",
    );
}

/// Each result includes the line number of its block. A violation in any block gives exit status 1.
#[test]
fn every_marked_block_of_markdown_is_checked() {
    let block =
        |head: &str| format!("text\n\n```paxos\npaxos 1\n{head}at 0 propose n1 \"a\"\nat 0 propose n2 \"b\"\n```\n");
    let both = format!("{}{}", block("nodes 3\n"), block("nodes 4\nvariant half-quorum\n"));
    let (status, stdout, _) = check(&["-", "--property", "agreement", "--json"], &both);
    let report: serde_json::Value = serde_json::from_str(&stdout).expect("one object");
    let told = |place: usize, key: &str| report["scenarios"][place][key].clone();
    assert_eq!((status, report["scenarios"].as_array().map(Vec::len)), (Some(1), Some(2)));
    assert_eq!((told(0, "line"), told(0, "verdict")), (3.into(), "holds".into()));
    assert_eq!((told(1, "line"), told(1, "verdict"), told(1, "length")), (11.into(), "violated".into(), 8.into()));

    let (status, stdout, _) = check(&["-", "--property", "agreement"], &both);
    assert_eq!(status, Some(1));
    assert!(stdout.starts_with("stdin:3:\n") && stdout.contains("\nstdin:11:\nagreement is violated"), "{stdout}");
    assert_eq!(check(&["-"], &block("nodes 3\n")).0, Some(0));
}

const LOG: &str = "paxos 1\nprotocol multipaxos\nnodes 2\nallow crashes 1\nat 0 propose c1 \"x=1\"\n";
const CONNECTED: &str = "paxos 1\nprotocol zab\nnodes 3\nallow ballots 0 breaks 1\n";

#[test]
fn logs_are_searched_and_report_their_allowance() {
    let (status, found) = object(&["-"], LOG);
    assert_eq!((status, &found["verdict"], found["distinct"].as_u64()), (Some(0), &"holds".into(), Some(2_006)));
    let (status, stdout, _) = check(&["-"], &format!("{CONNECTED}at 0 propose c1 \"x=1\"\n"));
    assert_eq!(status, Some(0));
    assert!(stdout.contains("\n246582 distinct states seen"), "{stdout}");
    assert!(stdout.contains("new elections per server: 0;"), "{stdout}");
    assert!(stdout.contains("connection breaks: 1;") && stdout.contains("\nAn oracle picks the leader:"), "{stdout}");
}

#[test]
fn a_zab_counterexample_is_a_playable_scenario() {
    let text = format!("{CONNECTED}variant commit-without-quorum\nat 0 propose c1 \"x=1\"\n");
    let (status, found) = object(&["-", "--property", "quorum-logged"], &text);
    assert_eq!((status, &found["property"], found["length"].as_u64()), (Some(1), &"quorum-logged".into(), Some(10)));
    let text = found["scenario"].as_str().expect("a text");
    assert!(text.contains("\nelection oracle\n") && text.contains("\nfire n1 naming n1\n"), "{text}");
    let mut session = Session::new(parse(text).expect("a scenario"));
    session.play_out();
    assert!(session.expectations().iter().all(|expected| expected.held == Some(true)), "{}", session.transcript());
}

#[test]
fn a_question_for_another_protocol_is_an_error() {
    let refused = |arguments: &[&str], stdin: &str, expected: &str| {
        assert_eq!(check(arguments, stdin), (Some(2), String::new(), format!("{expected}\n")));
    };
    refused(
        &["-", "--can-choose", "x=1"],
        LOG,
        "stdin: --can-choose applies only to single decisions, but this scenario uses “multipaxos”.",
    );
    refused(
        &["-", "--duel"],
        CONNECTED,
        "stdin: --duel applies only to single decisions, but this scenario uses “zab”.",
    );
    refused(
        &["-", "--property", "agreement"],
        CONNECTED,
        "stdin: “agreement” is not a property of the protocol “zab”. Expected one of: answered-kept, delivery-agreement, total-order, integrity, \
         local-primary-order, global-primary-order, primary-integrity, one-primary, done-once, quorum-logged, equal-states.",
    );
}

/// Splits a Markdown table row.
fn cells(line: &str) -> Vec<&str> {
    line.trim_matches('|').split('|').map(str::trim).collect()
}

/// Converts a table row of docs/checking.md to its scenario, state count and depth.
fn parse_row(row: &str, protocol: &str) -> (String, u64, Option<u64>) {
    let cells = cells(row);
    let number = |cell: &str| cell.replace(',', "").parse::<u64>().unwrap_or_else(|_| panic!("{cell} in {row}"));
    let (settings, asked, states, depth) = match cells.as_slice() {
        [proposers, ballots, crashes, states] => {
            let asked =
                (1..=number(proposers)).map(|node| format!("at 0 propose n{node} \"v{node}\"\n")).collect::<String>();
            (format!("nodes 3\nallow ballots {ballots} crashes {crashes}\n"), asked, *states, None)
        }
        [first, servers, commands, ballots, crashes, breaks, states, depth] => {
            let snapshots = if first.contains("snapshot") { "snapshots 1\n" } else { "" };
            let breaks = if *breaks == "-" { String::new() } else { format!(" breaks {breaks}") };
            let head = format!(
                "protocol {protocol}\nnodes {servers}\n{snapshots}allow ballots {ballots} crashes {crashes}{breaks}\n"
            );
            let asked = (1..=number(commands)).map(|command| format!("at 0 propose c1 \"x={command}\"\n")).collect();
            (head, asked, *states, Some(number(depth)))
        }
        other => panic!("no such row: {other:?}"),
    };
    (format!("paxos 1\n{settings}{asked}"), number(states), depth)
}

/// Repeats the small searches listed in docs/checking.md. `PAXOS_LONG=1` repeats all of them, in about 20 minutes.
#[test]
fn the_table_of_what_was_searched_is_true() {
    let page = include_str!("../docs/checking.md");
    let section = page.split("### Searched exhaustively").nth(1).and_then(|rest| rest.split("\n### ").next());
    let rows = section.expect("the section").lines().filter(|line| line.starts_with('|') && line.contains(','));
    let (mut protocol, mut count, mut searches) = ("", 0, 0);
    for row in rows {
        protocol = match cells(row)[0] {
            "Multi-Paxos" => "multipaxos",
            "Raft" => "raft",
            "Zab" => "zab",
            _ => protocol,
        };
        let (text, states, depth) = parse_row(row, protocol);
        count += 1;
        if states > usual_or_long(40_000, u64::MAX) {
            continue;
        }
        searches += 1;
        let (status, found) = object(&["-"], &text);
        assert_eq!((status, &found["verdict"]), (Some(0), &"holds".into()), "{text}");
        assert_eq!(found["distinct"].as_u64(), Some(states), "{text}");
        assert!(depth.is_none_or(|depth| found["depth"].as_u64() == Some(depth + 1)), "{text}{found}");
    }
    assert_eq!((count, searches), (25, usual_or_long(8, 25)));
}
