//! Tests the text of the Raft TLA+ module, and compares TLC's results with our search. `./dev tla raft` includes the
//! tests that need TLC.

use crate::common::around::{Walk, agree_around, agree_around_walks, assert_tlc_finds_violation, follow};
use crate::common::long::usual_or_long;
use crate::common::tlc::{SearchOutcome, check, exported, parse_tlc_output, replay_schedule, schedule, tla_name, tlc};
use paxos_engine::node::Variant;
use paxos_engine::search::Question;
use paxos_engine::specs::ProtocolName;
use paxos_protocols::raft::Raft;
use paxos_session::Example;

const MAX_STATES: u32 = 30_000;

/// Correct clusters that use every setting between them.
const CLUSTERS: [&str; 11] = [
    "nodes 2; allow crashes 1",
    "nodes 2; pre-vote",
    "nodes 2; check-quorum",
    "nodes 2; lease; drift 10%; allow crashes 1",
    "nodes 1; lease; snapshots 1; allow ballots 2 crashes 1; c1 x=1; c1 x?",
    "nodes 1; clients 2; c1 x=1; c2 x=; c2 -n1",
    "nodes 2; members 1; read-index; c1 x?",
    "nodes 2; members 1; snapshots 1; batch 1; c1 x=1",
    "nodes 2; members 1; c1 +n2",
    "nodes 2; c1 -n1",
    "nodes 2; transfer; c1 >n2",
];

/// Clusters in which a mistake or a wipe changes the number of states.
const FAULTY_CLUSTERS: [&str; 7] = [
    "nodes 1; allow ballots 2 wipes 1; c1 x=1",
    "nodes 2; variant vote-twice; allow crashes 1",
    "nodes 2; variant vote-unwritten; allow crashes 1",
    "nodes 2; variant term-unwritten; allow crashes 1",
    "nodes 2; variant vote-any-log",
    "nodes 2; members 1; variant truncate-always; c1 x=1",
    "nodes 2; lease; drift 10%; variant no-lease-margin",
];

/// Clusters with a short counterexample.
const UNSAFE_CLUSTERS: [&str; 3] = [
    "nodes 1; allow wipes 1; c1 x=1",
    "nodes 1; variant apply-twice; c1 x=1",
    "nodes 2; variant stale-votes; allow ballots 2",
];

/// Larger clusters, for random walks.
const WALKED: [&str; 4] = [
    "clients 2; pre-vote; check-quorum; read-index; allow ballots 4 crashes 1; c1 x=1; c2 x?",
    "clients 3; lease; transfer; allow ballots 6; c1 x=1; c2 x?; c3 >n2",
    "nodes 4; members 3; clients 3; snapshots 2; allow ballots 3 crashes 1; c1 +n4; c2 -n1; c3 x=1",
    "clients 2; batch 1; allow ballots 3 crashes 2; c1 x=1; c2 x=2",
];

/// Builds a scenario from settings and from requests such as `c1 x=1`.
fn scenario(cluster: &str) -> String {
    let line = |line: &str| match line.split_once(' ') {
        Some((client @ ("c1" | "c2" | "c3"), request)) => format!("at 0 propose {client} \"{request}\"\n"),
        _ => format!("{line}\n"),
    };
    format!("paxos 1\nprotocol raft\n{}", cluster.split("; ").map(line).collect::<String>())
}

fn mistakes() -> impl Iterator<Item = Variant> {
    Variant::ALL.into_iter().filter(|mistake| Example::of(ProtocolName::Raft, *mistake).is_some())
}

/// Returns the scenarios and walks of `tla_raft.txt`.
fn written_schedules() -> Vec<(String, Walk<Raft>)> {
    let text = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/tla_raft.txt")).expect("a file");
    let parse = |paragraph: &str| {
        let mut lines = paragraph.lines().filter(|line| !line.starts_with('#'));
        let scenario = scenario(lines.next()?);
        let walk = follow(&scenario, &lines.flat_map(|line| line.split("; ")).collect::<Vec<_>>());
        Some((scenario, walk))
    };
    text.split("\n\n").filter_map(parse).collect()
}

/// Asserts that TLC gets the same result as our search. Returns that result and TLC's output.
fn agree(cluster: &str, checks_properties: bool) -> (SearchOutcome, String) {
    let scenario = scenario(cluster);
    let questions = if checks_properties { Question::all_of(ProtocolName::Raft) } else { Vec::new() };
    let ours = check::<Raft>(&scenario, true, questions, MAX_STATES).expect("few states");
    println!("{ours:?} of {cluster}");
    let output =
        tlc("raft", &scenario, |line| (checks_properties || !line.starts_with("INVARIANT")).then(|| line.to_owned()));
    assert_eq!(parse_tlc_output(&output).as_ref(), Some(&ours), "{scenario}\n{output}");
    (ours, output)
}

#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_sees_as_many_states_with_every_setting() {
    for cluster in CLUSTERS {
        assert!(matches!(agree(cluster, true).0, SearchOutcome::Complete { .. }), "{cluster}");
    }
}

#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_sees_as_many_states_with_mistakes() {
    for cluster in FAULTY_CLUSTERS {
        agree(cluster, false);
    }
}

#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_finds_counterexamples_that_replay() {
    for cluster in UNSAFE_CLUSTERS {
        let (SearchOutcome::Broken { property, .. }, output) = agree(cluster, true) else { panic!("{cluster} holds") };
        assert!(replay_schedule(&scenario(cluster), &schedule(&output)).contains(&property), "{cluster}\n{output}");
    }
}

#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_agrees_along_random_schedules() {
    agree_around_walks::<Raft>(&WALKED.map(scenario), usual_or_long(2, 20), 80);
}

#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_agrees_along_written_schedules() {
    for (scenario, walk) in written_schedules() {
        agree_around(&scenario, &walk, 1);
        if walk.broken.is_some() {
            assert_tlc_finds_violation(&scenario, &walk);
        }
    }
}

#[test]
fn every_mistake_has_a_written_schedule_that_breaks_a_property() {
    let schedules = written_schedules();
    for (scenario, walk) in &schedules {
        assert_eq!(walk.broken.is_some(), scenario.contains("variant"), "{scenario}{:#?}", walk.lines);
    }
    for mistake in mistakes() {
        assert!(schedules.iter().any(|(scenario, _)| scenario.contains(mistake.word())), "{mistake:?}");
    }
}

#[test]
fn the_export_has_the_settings_requests_and_properties() {
    let scenario = scenario("nodes 5; members 4; batch 3; snapshots 7; transfer; allow ballots 2 wipes 1; c1 >n2");
    let configuration = exported(&scenario, "tla-cfg").expect("a configuration").replace("\n  ", " ");
    let constants = "Servers = 5 Clients = 1 Members = 4 Batch = 3 SnapshotEvery = 7 Ballots = 2 Crashes = 1 Wipes = 1";
    assert!(configuration.contains(constants), "{configuration}");
    for question in Question::all_of(ProtocolName::Raft) {
        assert!(configuration.contains(&format!("INVARIANT {}\n", tla_name(question.word()))), "{configuration}");
    }
    let module = exported(&scenario, "tla").expect("a module");
    for text in ["\nPreVote == FALSE\n", "\nTransfer == TRUE\n", "adds |-> 0, removes |-> 0, target |-> 2]"] {
        assert!(module.contains(text), "{text}");
    }
    assert!(!module.contains("MISTAKE") && !module.contains("\\*:"), "{module}");
}

#[test]
fn the_module_marks_only_the_enabled_mistake() {
    for word in mistakes().map(|mistake| mistake.word()) {
        let module = exported(&scenario(&format!("lease; drift 10%; variant {word}")), "tla").expect("a module");
        assert!(module.contains(&format!("MISTAKE {word}: ")) && module.matches("MISTAKE").count() == 1, "{word}");
    }
}
