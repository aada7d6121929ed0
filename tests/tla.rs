//! The TLA+ module of the Synod protocol: its text, and, where TLC is there, what TLC comes to, held against our own search. `./dev tla` runs all of it.

use crate::common::harmful::harmful;
use crate::common::long::is_long;
use crate::common::tlc::{Came, came, check, exported, played, schedule, tlc};
use paxos_playground::check::Question;
use paxos_playground::protocol::Variant;
use paxos_playground::protocol::synod::Synod;
use paxos_playground::scenario::gallery;
use paxos_playground::world::Property;

/// A cluster in which most mistakes make a difference, and who is asked.
const CRASHING: (&str, &[u8]) = ("nodes 2\nallow ballots 2 crashes 1", &[1]);

/// Clusters in which mistakes make a difference, and who is asked.
const CLUSTERS: [(&str, &[u8]); 10] = [
    CRASHING,
    ("nodes 3", &[1, 2]),
    ("nodes 3\nallow ballots 2", &[1]),
    ("nodes 3\nallow crashes 1", &[1]),
    ("nodes 4", &[1]),
    ("nodes 2\nallow ballots 2", &[1, 2]),
    ("nodes 2\nallow ballots 2 crashes 1", &[1, 1]),
    ("nodes 2\nallow wipes 1", &[1, 2]),
    ("nodes 2\nlearning votes", &[1, 2]),
    ("nodes 2\nallow ballots 2 crashes 1\nlearning votes", &[1]),
];

fn scenario((head, asked): (&str, &[u8]), variants: &[Variant]) -> String {
    let variants: String = variants.iter().map(|variant| format!("variant {}\n", variant.word())).collect();
    let asked = asked.iter().zip(1..).map(|(node, number)| format!("at 0 propose n{node} \"v{number}\"\n"));
    format!("paxos 1\n{head}\n{variants}{}", asked.collect::<String>())
}

/// What our own search sees of the scenario, whatever else is broken there, if there are not too many states. (Where nothing is asked about learning, the reduction
/// leaves out more than the module does.)
fn seen(scenario: &str, reduced: bool) -> Option<Came> {
    let asked = if reduced { vec![Question::Holds(Property::LearnedChosen)] } else { Vec::new() };
    check::<Synod>(scenario, reduced, asked, 2_000)
}

/// TLC sees the same.
fn agree(scenario: &str, reduced: bool, ours: &Came) {
    println!("{ours:?} of {}", scenario.replace('\n', "; "));
    let said = tlc("states", scenario, |line| match line.split_once(' ') {
        Some(("VIEW", _)) if !reduced => Some("VIEW Everything".to_owned()),
        Some(("INVARIANT" | "PROPERTY", property)) if !reduced || property != "LearnedChosen" => None,
        _ => Some(line.to_owned()),
    });
    assert_eq!(came(&said).as_ref(), Some(ours), "{scenario}\n{said}");
}

#[test]
#[ignore = "it needs TLC: ./dev tla"]
fn tlc_sees_as_many_states() {
    for cluster in CLUSTERS {
        let scenario = scenario(cluster, &[]);
        for reduced in [true, false] {
            seen(&scenario, reduced).into_iter().for_each(|ours| agree(&scenario, reduced, &ours));
        }
    }
}

/// The same with a mistake, where it makes a difference; and with `PAXOS_LONG=1` with any two of them.
#[test]
#[ignore = "it needs TLC: ./dev tla"]
fn tlc_sees_as_many_states_with_mistakes() {
    for variant in Variant::SYNOD {
        for (cluster, reduced) in CLUSTERS.into_iter().flat_map(|cluster| [(cluster, true), (cluster, false)]) {
            let mistaken = scenario(cluster, &[variant]);
            let ours =
                seen(&mistaken, reduced).filter(|ours| seen(&scenario(cluster, &[]), reduced).as_ref() != Some(ours));
            ours.iter().for_each(|ours| agree(&mistaken, reduced, ours));
        }
    }
    let others = |one: Variant| Variant::SYNOD.into_iter().filter(move |other| is_long() && one < *other);
    for pair in Variant::SYNOD.into_iter().flat_map(|one| others(one).map(move |other| [one, other])) {
        let mistaken = scenario(CRASHING, &pair);
        seen(&mistaken, false).iter().for_each(|ours| agree(&mistaken, false, ours));
    }
}

/// The same property, after as many steps; and the schedule that TLC tells plays here.
#[test]
#[ignore = "it needs TLC: ./dev tla"]
fn tlc_finds_what_each_mistake_breaks() {
    for (scenario, _) in harmful() {
        let ours = check::<Synod>(&scenario, true, Question::all(), u32::MAX - 1).expect("it is broken");
        println!("{ours:?} by {}", scenario.replace('\n', "; "));
        let said = tlc("mistakes", &scenario, |line| Some(line.to_owned()));
        assert_eq!(came(&said).as_ref(), Some(&ours), "{scenario}\n{said}");
        let Came::Broken { property, .. } = ours else { panic!("it is broken") };
        let broken = played(&scenario, &schedule(&said));
        assert!(property == "VotingStep" || broken.contains(&property), "{broken:?}\n{scenario}\n{said}");
    }
}

const CLUSTER: &str = "paxos 1\ntitle \"Blue *)\"\nnodes 5\nquorums 4 2\nallow ballots 2 crashes 1\nvariant no-raise\n
propose n1 \"blue\"\npropose n5 \"\\\"蓝\\\"\"\ncrash n1\n";

#[test]
fn the_configuration_has_the_bounds_that_check_has() {
    let expected = "\\* For Synod.tla, which says what each of these is.
CONSTANTS
  Nodes = 5
  PromisesNeeded = 4
  VotesNeeded = 2
  Ballots = 2
  Crashes = 2
  Wipes = 0
SPECIFICATION Spec
VIEW View
INVARIANT Agreement
INVARIANT Validity
INVARIANT OneValuePerBallot
INVARIANT VotesSafe
INVARIANT LearnedChosen
PROPERTY VotingStep
";
    assert_eq!(exported(CLUSTER, "tla-cfg").as_deref(), Ok(expected));
    let module = exported(CLUSTER, "tla").expect("a module");
    for name in expected.lines().filter_map(|line| line.strip_prefix("INVARIANT ").or(line.strip_prefix("PROPERTY "))) {
        assert!(module.contains(&format!("\n{name} ==")), "{name} is defined");
    }
}

/// Of every protocol, with all that the lessons use.
#[test]
fn every_lesson_can_be_written() {
    for lesson in gallery() {
        for word in ["tla", "tla-cfg"] {
            exported(lesson.text, word).unwrap_or_else(|why| panic!("{}: {why}", lesson.name));
        }
    }
}

#[test]
fn what_users_wrote_stays_text() {
    let module = exported(CLUSTER, "tla").expect("a module");
    let requests = r#"
Requests == <<
  [node |-> 1, value |-> "blue"],
  [node |-> 5, value |-> "{22}{84dd}{22}"]  \* "蓝"
>>
"#;
    assert!(module.contains(requests) && module.contains("\n\\* Blue *)\n"), "{module}");
}

/// Only the mistakes that are switched on stand in the module. (That half of the nodes are enough is a number of the configuration.)
#[test]
fn a_mistake_stands_where_it_is_made() {
    let named = |variants: &[Variant]| {
        let module = exported(&scenario(("nodes 3", &[1]), variants), "tla").expect("a module");
        assert!(!module.contains("\\*:"), "{module}");
        let is_named = |variant: &Variant| module.contains(&format!("MISTAKE {}: ", variant.word()));
        Variant::SYNOD.into_iter().filter(is_named).collect::<Vec<_>>()
    };
    assert_eq!(named(&[]), []);
    for variant in Variant::SYNOD.into_iter().filter(|variant| *variant != Variant::HalfQuorum) {
        assert_eq!(named(&[variant]), [variant]);
    }
}
