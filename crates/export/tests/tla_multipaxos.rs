//! Tests the text of the Multi-Paxos TLA+ module, and compares TLC's results with our search. `./dev tla` includes the
//! tests that need TLC.

use crate::common::around::{
    Walk, agree_around, agree_around_walks, assert_tlc_finds_violation, model, states_around, walk,
};
use crate::common::log::Node;
use crate::common::long::usual_or_long;
use crate::common::tlc::{SearchOutcome, check, exported, outcome, parse_tlc_output, replay_schedule, schedule, tlc};
use paxos_engine::node::Variant;
use paxos_engine::search::Question;
use paxos_engine::specs::ProtocolName;

/// Mistakes that change the module under any settings. `half-quorum` is omitted, because it changes only a constant in
/// the configuration.
const IN_MODULE: [Variant; 6] = [
    Variant::LosePromise,
    Variant::LoseVote,
    Variant::IgnorePromises,
    Variant::VotesAcrossBallots,
    Variant::ApplyTwice,
    Variant::SkipGap,
];

/// The settings and requests of clusters that cover the basic protocol.
const CLUSTERS: [(&str, &[&str]); 8] = [
    ("nodes 2\nallow ballots 1 crashes 1", &[]),
    ("nodes 2", &["c1 \"x=1\""]),
    ("nodes 1\nallow ballots 2 crashes 2", &["c1 \"x=1\"", "c1 \"x?\""]),
    ("nodes 1\nallow ballots 2 wipes 1", &["c1 \"x=1\""]),
    ("nodes 1\nclients 2\nwindow 1", &["c1 \"x=1\"", "c2 \"x=\""]),
    ("nodes 1\nallow ballots 2 crashes 1\nsnapshots 1", &["c1 \"x=1\"", "c1 \"x=2\""]),
    ("nodes 2\nsnapshots 1", &["c1 \"x=1\""]),
    ("nodes 1\nallow ballots 2 crashes 1", &["c1 \"x=1\"", "c1 \"y=2\""]),
];

/// Mistakes, each with settings and requests that give a short counterexample. `votes-across-ballots` is omitted
/// because it needs 700,000 states.
const HARMFUL: [(Variant, &str, &[&str]); 6] = [
    (Variant::HalfQuorum, "nodes 2", &["c1 \"x=1\""]),
    (Variant::LosePromise, "nodes 2\nquorums 1 2\nallow crashes 1", &["c1 \"x=1\""]),
    (Variant::LoseVote, "nodes 1\nallow ballots 2 crashes 1", &["c1 \"x=1\""]),
    (Variant::IgnorePromises, "nodes 2\nquorums 1 2\nclients 2", &["c1 \"x=1\"", "c2 \"x=2\""]),
    (Variant::ApplyTwice, "nodes 1", &["c1 \"x=1\""]),
    (Variant::SkipGap, "nodes 2\nquorums 2 1", &["c1 \"x=1\"", "c1 \"x=2\""]),
];

/// Like [`CLUSTERS`], with leases or membership changes.
const EXTENDED_CLUSTERS: [(&str, &[&str]); 8] = [
    ("nodes 2\nlease", &[]),
    ("nodes 1\nlease\nallow ballots 2 crashes 1", &["c1 \"x=1\"", "c1 \"x?\""]),
    ("nodes 2\nlease\nquorums 2 1", &["c1 \"x?\""]),
    ("nodes 1\nlease\nvariant long-lease\nallow ballots 3", &["c1 \"x?\""]),
    ("nodes 2\nlease\ndrift 10%\nvariant no-lease-margin\nquorums 2 1", &["c1 \"x?\""]),
    ("nodes 2\nalpha 1 members 1", &["c1 \"+n2\""]),
    ("nodes 2\nalpha 2 members 2", &["c1 \"-n1\""]),
    ("nodes 1\nalpha 1 members 1\nsnapshots 1\nallow ballots 2 crashes 1", &["c1 \"+n2\""]),
];

/// Larger clusters, for random walks.
const WALKED: [(&str, &[&str]); 6] = [
    ("nodes 3\nlease\nallow ballots 4 crashes 1", &["c1 \"x=1\"", "c1 \"x?\"", "c1 \"x=2\""]),
    ("nodes 3\nclients 2\nlease\nallow ballots 6", &["c1 \"x=1\"", "c2 \"x?\"", "c2 \"x? \""]),
    ("nodes 4\nalpha 2 members 3\nallow ballots 2 crashes 1", &["c1 \"+n4\"", "c1 \"-n1\"", "c1 \"x=1\""]),
    (
        "nodes 3\nclients 2\nalpha 1 members 3\nsnapshots 2\nallow ballots 2",
        &["c1 \"-n3\"", "c2 \"x=1\"", "c2 \"+n3\""],
    ),
    ("nodes 3\nclients 2\nalpha 3 members 1\nallow ballots 2", &["c1 \"+n2\"", "c2 \"+n3\"", "c2 \"-n1\""]),
    ("nodes 3\nclients 2\nsnapshots 2\nallow ballots 2 wipes 1", &["c1 \"x=1\"", "c2 \"x=2\"", "c2 \"y=2\""]),
];

fn scenario(head: &str, asked: &[&str], variants: &[Variant]) -> String {
    let variants: String = variants.iter().map(|variant| format!("variant {}\n", variant.word())).collect();
    let asked: String = asked.iter().map(|what| format!("at 0 propose {what}\n")).collect();
    format!("paxos 1\nprotocol multipaxos\n{head}\n{variants}{asked}")
}

/// Counts the states that the module's view `Everything` tells apart. Returns `None` if there are too many.
fn count_states(scenario: &str) -> Option<SearchOutcome> {
    outcome(model::<Node>(scenario, Vec::new()).only_normalizing_nodes(), &[], 50_000)
}

/// Asserts that TLC gets the same result as our search.
fn agree(scenario: &str, ours: &SearchOutcome) {
    println!("{ours:?} of {}", scenario.replace('\n', "; "));
    let tlc_output = tlc("multipaxos", scenario, |line| match line.split_once(' ') {
        Some(("VIEW", _)) => Some("VIEW Everything".to_owned()),
        Some(("INVARIANT" | "PROPERTY", _)) => None,
        _ => Some(line.to_owned()),
    });
    assert_eq!(parse_tlc_output(&tlc_output).as_ref(), Some(ours), "{scenario}\n{tlc_output}");
}

#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_sees_as_many_states() {
    for (head, asked) in CLUSTERS.into_iter().chain(EXTENDED_CLUSTERS) {
        let scenario = scenario(head, asked, &[]);
        agree(&scenario, &count_states(&scenario).expect("few states"));
    }
}

/// Covers states far from the initial state.
#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_sees_as_many_states_along_schedules() {
    let scenarios = WALKED.map(|(head, asked)| scenario(head, asked, &[]));
    agree_around_walks::<Node>(&scenarios, usual_or_long(2, 20), 60);
}

/// For each mistake, finds a walk that it affects. If the walk violates a property, TLC must report the same violation.
/// If not, TLC must count the same number of nearby states.
#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_agrees_on_lease_and_membership_mistakes() {
    for (variant, places) in [(Variant::LongLease, 0..2), (Variant::NoLeaseMargin, 0..2), (Variant::WideWindow, 2..5)] {
        let all = (0..200).flat_map(|seed| WALKED[places.clone()].iter().map(move |what| (seed, *what)));
        let mut all = all.map(|(seed, (head, asked))| {
            let head = format!("{head}{}", if variant == Variant::NoLeaseMargin { "\ndrift 10%" } else { "" });
            let (right, wrong) = (scenario(&head, asked, &[]), scenario(&head, asked, &[variant]));
            (walk::<Node>(&wrong, seed, 60), right, wrong)
        });
        let differs = |(walk, right, wrong): &(Walk<Node>, String, String)| {
            walk.broken.is_some() || states_around(wrong, walk, 1) != states_around(right, walk, 1)
        };
        let (walk, _, scenario) = all.find(differs).expect("the mistake affects some walk");
        match walk.broken {
            Some(_) => assert_tlc_finds_violation(&scenario, &walk),
            None => agree_around(&scenario, &walk, 1),
        }
    }
}

/// Tests each mistake on every cluster where it changes the result.
#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_sees_as_many_states_with_mistakes() {
    for (variant, (head, asked)) in IN_MODULE.into_iter().flat_map(|variant| CLUSTERS.map(|cluster| (variant, cluster)))
    {
        let mistaken = scenario(head, asked, &[variant]);
        let ours =
            count_states(&mistaken).filter(|ours| count_states(&scenario(head, asked, &[])).as_ref() != Some(ours));
        ours.iter().for_each(|ours| agree(&mistaken, ours));
    }
}

/// TLC must find the same violation at the same depth, and its schedule must replay in a session.
#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_finds_what_mistakes_break() {
    for (variant, head, asked) in HARMFUL {
        let scenario = scenario(head, asked, &[variant]);
        let questions = Question::all_of(ProtocolName::MultiPaxos);
        let ours = check::<Node>(&scenario, true, questions, u32::MAX - 1).expect("expected a violation");
        println!("{ours:?} by {}", scenario.replace('\n', "; "));
        let tlc_output = tlc("multipaxos-mistakes", &scenario, |line| Some(line.to_owned()));
        assert_eq!(parse_tlc_output(&tlc_output).as_ref(), Some(&ours), "{scenario}\n{tlc_output}");
        let SearchOutcome::Broken { property, .. } = ours else { panic!("expected a violation") };
        let broken = replay_schedule(&scenario, &schedule(&tlc_output));
        assert!(property == "VotingStep" || broken.contains(&property), "{broken:?}\n{scenario}\n{tlc_output}");
    }
}

const CLUSTER: &str =
    "paxos 1\nprotocol multipaxos\ntitle \"Blue *)\"\nnodes 5\nclients 2\nquorums 4 2\nwindow 3\nsnapshots 7
allow ballots 2 crashes 1\n
propose c1 \"x = 1\"\npropose c2 \"蓝?\"\npropose c2 \"x=\"\ncrash n1\n";

#[test]
fn the_configuration_has_the_same_bounds_as_check() {
    let expected = "\\* For MultiPaxos.tla, which says what each of these is.
CONSTANTS
  Servers = 5
  Clients = 2
  PromisesNeeded = 4
  VotesNeeded = 2
  Window = 3
  Ballots = 2
  Crashes = 2
  Wipes = 0
  SnapshotEvery = 7
SPECIFICATION Spec
VIEW View
";
    let configuration = exported(CLUSTER, "tla-cfg").expect("a configuration");
    let asked = configuration.strip_prefix(expected).expect("the configuration starts with the constants");
    let names: Vec<&str> = asked.lines().filter_map(|line| line.split_once(' ')).map(|(_, name)| name).collect();
    assert_eq!(names.len(), Question::all_of(ProtocolName::MultiPaxos).len());
    let module = exported(CLUSTER, "tla").expect("a module");
    for name in names {
        assert!(module.contains(&format!("\n{name} ==")), "{name} is defined");
    }
}

#[test]
fn requests_are_parsed_and_escaped() {
    let module = exported(CLUSTER, "tla").expect("a module");
    let requests = r#"
Requests == <<
  [client |-> 101, text |-> "x = 1", kind |-> "key", key |-> "x", reads |-> FALSE, value |-> "1"],
  [client |-> 102, text |-> "{84dd}?", kind |-> "key", key |-> "{84dd}", reads |-> TRUE, value |-> ""],  \* 蓝?
  [client |-> 102, text |-> "x=", kind |-> "key", key |-> "x", reads |-> FALSE, value |-> ""]
>>
"#;
    assert!(module.contains(requests) && module.contains("\n\\* Blue *)\n"), "{module}");
}

#[test]
fn the_module_contains_only_enabled_mistakes_and_features() {
    let module = |head: &str, variants: &[Variant]| {
        let module = exported(&scenario(head, &[], variants), "tla").expect("a module");
        assert!(!module.contains("\\*:"), "{module}");
        module
    };
    let named = |variants: &[Variant]| {
        let module = module("nodes 3", variants);
        let is_named = |variant: &Variant| module.contains(&format!("MISTAKE {}: ", variant.word()));
        Variant::ALL.into_iter().filter(is_named).collect::<Vec<_>>()
    };
    assert_eq!(named(&[]), []);
    for variant in IN_MODULE {
        assert_eq!(named(&[variant]), [variant]);
    }
    for (variant, head) in [
        (Variant::LongLease, "nodes 3\nlease"),
        (Variant::NoLeaseMargin, "nodes 3\nlease\ndrift 10%"),
        (Variant::WideWindow, "nodes 4\nalpha 2 members 3"),
    ] {
        assert!(module(head, &[variant]).contains(&format!("MISTAKE {}: ", variant.word())), "{}", variant.word());
        assert!(!module(head, &[]).contains("MISTAKE"), "{head}");
    }
    let has_snapshots = |head: &str| module(head, &[]).to_lowercase().contains("snapshot");
    assert!(has_snapshots("snapshots 3") && !has_snapshots("nodes 3"));
}
