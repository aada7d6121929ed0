//! Searches and random runs of Raft, and its settings in scenarios.

use crate::common::long::usual_or_long;
use crate::common::raft::{Cluster, mixed_cluster, play, scenario};
use paxos_engine::node::Variant;
use paxos_engine::search::{Bounds, Question, Search, SearchVerdict};
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::{Property, TermSafety};
use paxos_protocols::raft::Raft;
use paxos_session::chaos::{ChaosConfig, ChaosFailure, run};
use paxos_session::scenario::{format, parse};
use paxos_session::{CheckFrom, CheckVerdict, Example, Session};

fn search(session: &Session, from: CheckFrom, max_states: u32) -> CheckVerdict {
    let (questions, allow) = (Question::all_of(ProtocolName::Raft), session.scenario().settings.allow);
    let mut check =
        session.check(from, questions, allow, Bounds { max_states, ..Bounds::default() }).expect("a search");
    while !check.advance(10_000) {}
    let result = check.result().expect("the search has ended");
    println!("{} states, {} steps deep: {:?}", result.covered.distinct, result.covered.depth, result.verdict);
    result.verdict
}

#[test]
fn every_schedule_of_two_servers_is_safe() {
    for lines in [
        "allow crashes 1",
        "pre-vote; check-quorum",
        "lease",
        // A follower that the leader needs for its majority is never far enough behind to get a snapshot.
        "members 1; snapshots 1; propose c1 '+n2'",
        "propose c1 'x=1'",
        "propose c1 '-n1'",
        "read-index; propose c1 'x?'",
        "transfer; propose c1 '>n2'",
    ] {
        // A session would add two commands to the clusters that have none.
        let model = scenario(&format!("nodes 2; manual; {lines}")).model_of::<Raft>().expect("a model of Raft");
        let verdict = Search::new(model, Bounds { max_states: 250_000, ..Bounds::default() }).run().clone();
        assert!(matches!(verdict, SearchVerdict::Holds), "{lines}: {verdict:?}");
    }
}

#[test]
fn the_examples_break_nothing_without_their_mistakes() {
    for example in Variant::ALL.into_iter().filter_map(|mistake| Example::of(ProtocolName::Raft, mistake)) {
        let mut correct = example.scenario();
        correct.settings.variants = correct.settings.variants.without(example.variant());
        let mut session = Session::new(correct);
        for _ in 0..example.session().view().position {
            session.step();
        }
        print!("{:?}: ", example.variant());
        let verdict = search(&session, example.from(), usual_or_long(5_000, 400_000));
        assert!(!matches!(verdict, CheckVerdict::Violated(_)), "{:?}: {verdict:?}", example.variant());
    }
}

/// The commands for all faults but `wipe` and `alter`, which Raft's model excludes.
const TOLERATED_FAULTS: [&str; 14] = [
    "drop",
    "duplicate",
    "hold",
    "deliver",
    "fire",
    "crash",
    "restart",
    "pause",
    "cut",
    "partition",
    "isolate",
    "set loss",
    "set duplication",
    "set latency",
];

#[test]
fn random_runs_with_every_combination_of_settings_are_safe_and_answer() {
    let mut missing = TOLERATED_FAULTS.to_vec();
    for seed in 0..usual_or_long(256, 10_000) {
        let played = run(&mixed_cluster(seed), seed);
        let text = format(&played.script.to_scenario(played.failed));
        assert!(played.failed.is_none() && played.decided, "{text}");
        missing.retain(|fault| !text.contains(&format!(" {fault} ")));
    }
    assert_eq!(missing, [""; 0]);
}

/// Raft assumes that a disk keeps what was written to it (3.8).
#[test]
fn random_runs_with_a_wiped_disk_lose_a_committed_entry() {
    let wiping = ChaosConfig::of(&scenario("allow wipes 1"));
    let lost = ChaosFailure::Broken(Property::Term(TermSafety::LeaderCompleteness));
    assert!((0..500).any(|seed| run(&wiping, seed).failed.is_some_and(|failed| failed.failure == lost)));
}

#[test]
fn a_forged_entry_breaks_log_matching() {
    Cluster::led_by_n1("")
        .request("c1", "x=1")
        .run("alter n1->n2 append 1.n1@1; deliver n1->n2 append 1.n1@1; expect log-matching broken");
}

#[test]
fn settings_and_expectations_survive_formatting() {
    let text = "paxos 1\nprotocol raft\nnodes 4\nseed 1\nmembers 3\nbatch 2\npre-vote\nread-index\n\n\
                expect n1 term 2\nexpect n1 log \"1 1 2\"\nexpect n2 log \"\"\n";
    assert_eq!(format(&parse(text).expect("a scenario")), text);
}

#[test]
fn settings_reach_the_comparison_run() {
    let main = parse("paxos 1\nprotocol zab\npre-vote\nbeside raft").expect("a scenario");
    assert_eq!(main.settings.comparison_settings().and_then(|beside| beside.option("pre-vote")), Some(1));
    assert!(format(&main).contains("\npre-vote\n"));
    for reads in ["read-index", "lease", "variant read-unconfirmed"] {
        play(&format!("{reads}; beside early-read"));
    }
    play("pre-vote; beside vote-twice; isolate n3; run 300; expect n3 term 0; expect beside n3 term 0");
}

#[test]
fn wrong_settings_and_expectations_name_their_cause() {
    for (lines, cause) in [
        ("raft\nmembers 4", "between 1 and 3, not 4"),
        ("raft\nbatch 0", "between 1 and 255, not 0"),
        ("raft\nprevote", "Did you mean “pre-vote”?"),
        ("raft\nmembers 2\nbeside zab", "“members” is not supported by the protocol “zab”"),
        ("raft\nbeside early-read", "has no effect without the setting “read-index”"),
        ("zab\npre-vote", "“pre-vote” is not supported by the protocol “zab”"),
        ("zab\nexpect n1 log \"1\"", "“log” is not supported by the protocol “zab”"),
        ("raft\nexpect n1 log \"1 x\"", "“x” is not a"),
    ] {
        let error = parse(&format!("paxos 1\nprotocol {lines}")).expect_err("an error").to_string();
        assert!(error.contains(cause), "{error}");
    }
}
