//! The TLA+ module of Zab, as `tests/tla.rs` has that of the Synod protocol. `./dev tla` runs all of it.

use crate::common::long::is_long;
use crate::common::tlc::{Came, came, check, exported, in_tla, schedule, tlc};
use paxos_playground::check::Question;
use paxos_playground::protocol::Variant;
use paxos_playground::protocol::clients::KeyValue;
use paxos_playground::protocol::zab::Zab;
use paxos_playground::scenario::parse;
use paxos_playground::session::{Happening, Session};

/// Clusters that are searched whole, with what their clients ask for.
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

/// Where mistakes make a difference, and nothing is broken by them that ends a search; with `PAXOS_LONG=1` there are more.
const MISTAKEN: [(&str, &str); 3] = [
    ("nodes 2\nallow ballots 0 crashes 1", "c1 x=1"),
    ("nodes 2\nallow ballots 1", "c1 x=1"),
    ("nodes 2\nallow ballots 1 crashes 1", "c1 x=1"),
];

/// Where mistakes do harm within few steps.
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

/// What our own search sees of the scenario, whatever is broken there, if there are not too many states. (A client forgets how often it has asked: that is all of the reduction.)
fn seen(scenario: &str) -> Option<Came> {
    check::<Zab<KeyValue>>(scenario, true, Vec::new(), if is_long() { 200_000 } else { 12_000 })
}

/// TLC sees the same.
fn agree(scenario: &str, ours: &Came) {
    println!("{ours:?} of {}", scenario.replace('\n', "; "));
    let said = tlc("zab", scenario, |line| (!line.starts_with("INVARIANT")).then(|| line.to_owned()));
    assert_eq!(came(&said).as_ref(), Some(ours), "{scenario}\n{said}");
}

#[test]
#[ignore = "it needs TLC: ./dev tla"]
fn tlc_sees_as_many_states() {
    for cluster in CLUSTERS {
        let scenario = scenario(cluster, &[]);
        agree(&scenario, &seen(&scenario).expect("not too many"));
    }
}

/// The same with a mistake, where it makes a difference.
#[test]
#[ignore = "it needs TLC: ./dev tla"]
fn tlc_sees_as_many_states_with_mistakes() {
    for (cluster, variant) in MISTAKEN.into_iter().flat_map(|cluster| Variant::ZAB.map(|variant| (cluster, variant))) {
        let mistaken = scenario(cluster, &[variant]);
        // (What is broadcast again and again comes to no end.)
        let ours = seen(&mistaken).filter(|ours| seen(&scenario(cluster, &[])).as_ref() != Some(ours));
        ours.iter().for_each(|ours| agree(&mistaken, ours));
    }
}

/// The same property, after as many steps; and the schedule that TLC tells plays here.
#[test]
#[ignore = "it needs TLC: ./dev tla"]
fn tlc_finds_what_mistakes_break() {
    for (variant, head, asked) in HARMFUL {
        let scenario = scenario((head, asked), &[variant]);
        let ours = check::<Zab<KeyValue>>(&scenario, true, Question::primary_order(), u32::MAX - 1);
        println!("{ours:?} by {}", scenario.replace('\n', "; "));
        let said = tlc("zab-mistakes", &scenario, |line| Some(line.to_owned()));
        assert_eq!(came(&said), ours, "{scenario}\n{said}");
        let Some(Came::Broken { property, .. }) = ours else { panic!("it is broken") };
        let broken = broken_by(&scenario, &schedule(&said));
        assert!(broken.contains(&property), "{broken:?}\n{scenario}\n{said}");
    }
}

/// What breaks when the scenario's cluster goes by this schedule.
fn broken_by(scenario: &str, schedule: &[String]) -> Vec<String> {
    let head = scenario.lines().filter(|line| !line.starts_with("at "));
    let mut text = head.map(|line| format!("{line}\n")).collect::<String>() + "election oracle\nmanual\n\n";
    for (place, line) in schedule.iter().enumerate() {
        let (name, rest) = line.split_at(line.find(" crashing").unwrap_or(line.len()));
        // What arrives again on its own was copied before.
        let is_copied = [" request ", " reply "].iter().any(|kind| name.contains(kind));
        if is_copied && !schedule[..place].contains(line) {
            let copies = schedule[place + 1..].iter().filter(|other| *other == line).count();
            text += &format!("{}\n", name.replace("deliver", "duplicate")).repeat(copies);
        }
        // Others of the same name may have been sent before.
        let numbered = (2..9).map(|number| format!("{name} #{number}{rest}\n"));
        let lines = std::iter::once(format!("{line}\n")).chain(numbered);
        let next = lines.map(|line| text.clone() + &line).find(|text| played(text).is_some());
        text = next.unwrap_or_else(|| panic!("{line} cannot be played\n{text}"));
    }
    played(&text).expect("it can be played")
}

/// What breaks in the scenario, if all of it can be played.
fn played(scenario: &str) -> Option<Vec<String>> {
    let mut session = Session::new(parse(scenario).ok()?);
    session.play_out();
    session.seek_position(usize::MAX);
    let events = || session.history().events();
    let is_possible = !events().any(|event| matches!(event.what, Happening::Impossible(..)));
    let broken = events().flat_map(|event| event.newly_broken.clone());
    is_possible.then(|| broken.map(|property| in_tla(property.word())).collect())
}

#[test]
fn the_configuration_has_the_bounds_that_check_has() {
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
fn what_users_wrote_stays_text() {
    let module = exported(&scenario(("nodes 3", "c1 x = 1, c1 蓝?"), &[]), "tla").expect("a module");
    let requests = r#"
Requests == <<
  [client |-> 101, text |-> "x = 1", key |-> "x", value |-> "1", reads |-> FALSE],
  [client |-> 101, text |-> "{84dd}?", key |-> "{84dd}", value |-> "", reads |-> TRUE]  \* 蓝?
>>
"#;
    assert!(module.contains(requests), "{module}");
}

/// Only the mistakes that are switched on stand in the module.
#[test]
fn a_mistake_stands_where_it_is_made() {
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
