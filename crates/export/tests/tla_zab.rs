//! Tests the text of the Zab TLA+ module, and compares TLC's results with our search. `./dev tla` includes the tests
//! that need TLC.

use crate::common::long::is_long;
use crate::common::tlc::{SearchOutcome, check, exported, parse_tlc_output, schedule, tla_name, tlc};
use paxos_engine::node::Variant;
use paxos_engine::search::Question;
use paxos_protocols::log::KeyValue;
use paxos_protocols::zab::Zab;
use paxos_session::scenario::parse;
use paxos_session::{EventKind, Session};

/// The settings and requests of clusters that are searched exhaustively.
const CLUSTERS: [(&str, &str); 12] = [
    ("nodes 2\nallow ballots 0", "c1 x=1"),
    ("nodes 2\nallow ballots 1", ""),
    ("nodes 2\nallow ballots 1", "c1 x=1"),
    ("nodes 2\nallow ballots 0 breaks 1", "c1 x=1"),
    ("nodes 2\nallow ballots 0 crashes 1", "c1 x=1"),
    ("nodes 2\nallow ballots 0 wipes 1", "c1 x=1"),
    ("nodes 2\nclients 2\nallow ballots 0", "c1 x=1, c2 x?"),
    ("nodes 2\nallow ballots 0", "c1 x=1, c1 x="),
    ("nodes 3\nallow ballots 0", ""),
    ("nodes 3\nobservers 1\nallow ballots 0 breaks 1", ""),
    ("nodes 2\nsnapshots 1\nallow ballots 0 crashes 1", "c1 x=1"),
    ("nodes 2\ndisk 1..5\nallow ballots 0 crashes 1", "c1 x=1"),
];

/// Clusters whose state counts are compared with mistakes enabled. The larger searches need `PAXOS_LONG=1`.
const MISTAKEN: [(&str, &str); 3] = [
    ("nodes 2\nallow ballots 0 crashes 1", "c1 x=1"),
    ("nodes 2\nallow ballots 1", "c1 x=1"),
    ("nodes 2\nallow ballots 1 crashes 1", "c1 x=1"),
];

/// Settings and requests for which a mistake has a short counterexample.
const HARMFUL: [(Variant, &str, &str); 4] = [
    (Variant::CommitWithoutQuorum, "nodes 3\nallow ballots 0", "c1 x=1"),
    (Variant::ApplyTwice, "nodes 2\nallow ballots 0", "c1 x=1"),
    (Variant::ActiveUnsynchronized, "nodes 2\nallow ballots 1", "c1 x=1"),
    (Variant::AckUnwritten, "nodes 2\nallow ballots 0 crashes 1", "c1 x=1"),
];

fn scenario((head, asked): (&str, &str), variants: &[Variant]) -> String {
    let variants: String = variants.iter().map(|variant| format!("variant {}\n", variant.word())).collect();
    let asked = asked.split(", ").filter_map(|asked| asked.split_once(' '));
    let asked: String = asked.map(|(client, what)| format!("at 0 propose {client} \"{what}\"\n")).collect();
    format!("paxos 1\nprotocol zab\n{head}\n{variants}{asked}")
}

/// Counts the states with our search, without checking properties. Returns `None` if there are too many. The only
/// reduction for Zab is to ignore a client's retry count.
fn count_states(scenario: &str) -> Option<SearchOutcome> {
    check::<Zab<KeyValue>>(scenario, true, Vec::new(), if is_long() { 200_000 } else { 12_000 })
}

/// Asserts that TLC gets the same result as our search.
fn agree(scenario: &str, ours: &SearchOutcome) {
    println!("{ours:?} of {}", scenario.replace('\n', "; "));
    let tlc_output = tlc("zab", scenario, |line| (!line.starts_with("INVARIANT")).then(|| line.to_owned()));
    assert_eq!(parse_tlc_output(&tlc_output).as_ref(), Some(ours), "{scenario}\n{tlc_output}");
}

#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_sees_as_many_states() {
    for cluster in CLUSTERS {
        let scenario = scenario(cluster, &[]);
        agree(&scenario, &count_states(&scenario).expect("within the state limit"));
    }
}

/// Tests each mistake on every cluster where it changes the result.
#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_sees_as_many_states_with_mistakes() {
    for (cluster, variant) in MISTAKEN.into_iter().flat_map(|cluster| Variant::ZAB.map(|variant| (cluster, variant))) {
        let mistaken = scenario(cluster, &[variant]);
        // Skip searches that exceed the state limit. A mistake that keeps rebroadcasting a request has infinitely many
        // states.
        let ours = count_states(&mistaken).filter(|ours| count_states(&scenario(cluster, &[])).as_ref() != Some(ours));
        ours.iter().for_each(|ours| agree(&mistaken, ours));
    }
}

/// TLC must find the same violation at the same depth, and its schedule must replay in a session.
#[test]
#[ignore = "needs TLC: ./dev tla"]
fn tlc_finds_what_mistakes_break() {
    for (variant, head, asked) in HARMFUL {
        let scenario = scenario((head, asked), &[variant]);
        let ours = check::<Zab<KeyValue>>(&scenario, true, Question::primary_order(), u32::MAX - 1);
        println!("{ours:?} by {}", scenario.replace('\n', "; "));
        let tlc_output = tlc("zab-mistakes", &scenario, |line| Some(line.to_owned()));
        assert_eq!(parse_tlc_output(&tlc_output), ours, "{scenario}\n{tlc_output}");
        let Some(SearchOutcome::Broken { property, .. }) = ours else { panic!("expected a violation") };
        let broken = broken_by(&scenario, &schedule(&tlc_output));
        assert!(broken.contains(&property), "{broken:?}\n{scenario}\n{tlc_output}");
    }
}

/// Replays the schedule on the scenario's cluster and returns the TLA+ names of the violated properties.
fn broken_by(scenario: &str, schedule: &[String]) -> Vec<String> {
    let head = scenario.lines().filter(|line| !line.starts_with("at "));
    let mut text = head.map(|line| format!("{line}\n")).collect::<String>() + "election oracle\nmanual\n\n";
    for (index, line) in schedule.iter().enumerate() {
        let (name, rest) = line.split_at(line.find(" crashing").unwrap_or(line.len()));
        // A datagram that is delivered more than once must be duplicated before its first delivery.
        let is_copied = [" request ", " reply "].iter().any(|kind| name.contains(kind));
        if is_copied && !schedule[..index].contains(line) {
            let copies = schedule[index + 1..].iter().filter(|other| *other == line).count();
            text += &format!("{}\n", name.replace("deliver", "duplicate")).repeat(copies);
        }
        // Earlier messages may have had the same name, so also try numbered names.
        let numbered = (2..9).map(|number| format!("{name} #{number}{rest}\n"));
        let lines = std::iter::once(format!("{line}\n")).chain(numbered);
        let next = lines.map(|line| text.clone() + &line).find(|text| played(text).is_some());
        text = next.unwrap_or_else(|| panic!("{line} cannot be played\n{text}"));
    }
    played(&text).expect("a playable schedule")
}

/// Returns the violated properties, or `None` if the scenario is invalid or has an impossible command.
fn played(scenario: &str) -> Option<Vec<String>> {
    let mut session = Session::new(parse(scenario).ok()?);
    session.play_out();
    session.seek_position(usize::MAX);
    let events = || session.history().events();
    let is_possible = !events().any(|event| matches!(event.what, EventKind::Impossible(..)));
    let broken = events().flat_map(|event| event.newly_broken.clone());
    is_possible.then(|| broken.map(|property| tla_name(property.word())).collect())
}

#[test]
fn the_configuration_has_the_same_bounds_as_check() {
    let cluster = "nodes 5\nobservers 2\nclients 3\nsnapshots 4\nallow ballots 2 crashes 1 breaks 1";
    let scenario = scenario((cluster, "c1 x=1"), &[]) + "crash n1\nwipe n2\nbreak n1--n2\n";
    let expected = "\\* For Zab.tla, which says what each of these is.
CONSTANTS
  Servers = 5
  Observers = 2
  Clients = 3
  Snapshots = 4
  Looks = 2
  Crashes = 3
  Wipes = 1
  Breaks = 2
SPECIFICATION Spec
VIEW View
INVARIANT AnsweredKept
INVARIANT DeliveryAgreement
INVARIANT TotalOrder
INVARIANT Integrity
INVARIANT LocalPrimaryOrder
INVARIANT GlobalPrimaryOrder
INVARIANT PrimaryIntegrity
INVARIANT OnePrimary
INVARIANT DoneOnce
INVARIANT QuorumLogged
INVARIANT EqualStates
";
    assert_eq!(exported(&scenario, "tla-cfg").as_deref(), Ok(expected));
    let module = exported(&scenario, "tla").expect("a module");
    for name in expected.lines().filter_map(|line| line.strip_prefix("INVARIANT ")) {
        assert!(module.contains(&format!("\n{name} ==")), "{name} is defined");
    }
}

#[test]
fn user_text_is_escaped() {
    let module = exported(&scenario(("nodes 3", "c1 x = 1, c1 蓝?"), &[]), "tla").expect("a module");
    let requests = r#"
Requests == <<
  [client |-> 101, text |-> "x = 1", key |-> "x", value |-> "1", reads |-> FALSE],
  [client |-> 101, text |-> "{84dd}?", key |-> "{84dd}", value |-> "", reads |-> TRUE]  \* 蓝?
>>
"#;
    assert!(module.contains(requests), "{module}");
}

#[test]
fn the_module_contains_only_enabled_mistakes() {
    for settings in ["", "\nobservers 1\nsnapshots 2\ndisk 1..5"] {
        let named = |variants: &[Variant]| {
            let head = format!("nodes 4{settings}");
            let module = exported(&scenario((&head, "c1 x=1"), variants), "tla").expect("a module");
            assert!(!module.contains("\\*:"), "{module}");
            let is_named = |variant: &Variant| module.contains(&format!("MISTAKE {}: ", variant.word()));
            Variant::ZAB.into_iter().filter(is_named).collect::<Vec<_>>()
        };
        assert_eq!(named(&[]), []);
        for variant in Variant::ZAB {
            assert_eq!(named(&[variant]), [variant]);
        }
    }
}
