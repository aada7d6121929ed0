//! Errors for unsupported and conflicting settings of log protocols.

use super::errors::{check, check_head};
use crate::scenario::parse;

#[test]
fn a_setting_above_the_protocol_line_uses_that_protocol() {
    let line =
        "checked primary-integrity from start allow ballots 1 crashes 0 wipes 0 of 20c8fd91a7d2be23 seen 1773 holds";
    assert_eq!(parse(&format!("paxos 1\n{line}\nprotocol zab")).expect("a scenario").checked.len(), 1);
    assert!(parse(&format!("paxos 1\n{line}\n# protocol zab")).is_err());
}

#[test]
fn leases_and_clocks() {
    check(
        "paxos 1\nprotocol multipaxos\nlease 5",
        "line 3, column 7: “5” is not expected here. Expected the end of the line.",
    );
    check_head("lease", "column 1: “lease” is not supported by the protocol “synod”.");
    check_head("drift", "column 6: the line ends too early. Expected a percentage (12.5%).");
    check_head("drift 101%", "column 7: a percentage must be between 0 and 100, not 101%.");
}

#[test]
fn membership() {
    check_head("alpha 3", "column 1: “alpha” is not supported by the protocol “synod”.");
    let check_log = |setting: &str, message: &str| check(&format!("paxos 1\nprotocol multipaxos\n{setting}"), message);
    check_log("alpha 0", "line 3, column 7: alpha must be between 1 and 255, not 0.");
    check_log("alpha 3 of 2", "line 3, column 9: “of” is not expected here. Expected members or the end of the line.");
    check_log("alpha 3 members 4", "line 3, column 17: the initial number of voters must be between 1 and 3, not 4.");
    let lease = "“lease” and “alpha” cannot be combined: leases need a fixed set of voters. Expected only one of them; remove this line or line 3.";
    check_log("alpha 3\nlease", &format!("line 4, column 1: {lease}"));
    check_log("lease\n  alpha 3 members 2", &format!("line 4, column 3: {lease}"));
    let sizes = |setting: &str| {
        format!(
            "“{setting}” and “alpha” cannot be combined: when the voters can change, quorums are always majorities. Expected only one of them; remove this line or line 3."
        )
    };
    check_log("alpha 3\nquorums 3 1", &format!("line 4, column 1: {}", sizes("quorums")));
    check_log("alpha 3\nvariant half-quorum", &format!("line 4, column 9: {}", sizes("half-quorum")));
    check_log("alpha 3\nbeside half-quorum", &format!("line 4, column 8: {}", sizes("half-quorum")));
    check_log("beside half-quorum\nalpha 3", &format!("line 4, column 1: {}", sizes("half-quorum")));
}

#[test]
fn load_conflicts_with_manual() {
    let message = "“load” and “manual” cannot be combined: in a manual run, clients never send requests on their own. Expected only one of them; remove this line or line 3.";
    check("paxos 1\nprotocol zab\nload 5\nmanual", &format!("line 4, column 1: {message}"));
    check("paxos 1\nprotocol multipaxos\nmanual\n  load 5 pause 2", &format!("line 4, column 3: {message}"));
    check_head("load 5\nmanual", "column 1: “load” is not supported by the protocol “synod”.");
}

/// A mistake such as `long-lease` has no effect without its setting (`lease`), so both runs would be identical.
#[test]
fn a_compared_mistake_requires_its_setting() {
    let check_log =
        |settings: &str, message: &str| check(&format!("paxos 1\nprotocol multipaxos\n{settings}"), message);
    for (variant, setting) in [("long-lease", "lease"), ("wide-window", "alpha 2")] {
        let word = setting.trim_end_matches(" 2");
        let message = format!(
            "“{variant}” has no effect without the setting “{word}”, so both runs would be the same. Did you mean to set “{word}” too?"
        );
        check_log(&format!("seed 1\nbeside {variant}"), &format!("line 4, column 8: {message}"));
        let both = format!("paxos 1\nprotocol multipaxos\nbeside {variant}\n{setting}");
        assert!(parse(&both).is_ok(), "{both}");
    }
}

/// Only one protocol supports `alpha` or `observers`. The other would make every node a voter, so the clusters would
/// differ.
#[test]
fn voter_settings_are_rejected_when_comparing_protocols() {
    let nothing = |word: &str, protocol: &str| format!("“{word}” is not supported by the protocol “{protocol}”.");
    let alpha = nothing("alpha", "zab");
    check("paxos 1\nprotocol multipaxos\nbeside zab\nalpha 2", &format!("line 4, column 1: {alpha}"));
    let observers = nothing("observers", "multipaxos");
    check("paxos 1\nprotocol zab\n observers 1\nbeside multipaxos", &format!("line 3, column 2: {observers}"));
    assert!(parse("paxos 1\nprotocol zab\nobservers 1\nbeside skip-trunc").is_ok());
}

#[test]
fn lines_of_two_protocols_name_neither_timers_nor_connections() {
    let two = "paxos 1\nprotocol zab\nbeside multipaxos\n";
    let nothing = |word: &str| format!("“{word}” is not supported by the protocol “zab”.");
    check(
        &format!("{two}fire n1 ping"),
        "line 4, column 9: “ping” is not expected here. Expected crashing or the end of the line.",
    );
    check(&format!("{two}notice n1 lost n2"), &format!("line 4, column 1: {}", nothing("notice")));
    check(&format!("{two}break n1--n2"), &format!("line 4, column 7: {}", nothing("break")));
    assert!(parse(&format!("{two}fire n1\ncut n1--n2")).is_ok());
}
