//! Tests that a session can replay every counterexample.
//!
//! A search can deliver a message repeatedly, but a session needs one copy per delivery. After conversion for a
//! session, a schedule must still violate the same property, and only at its last step.

use crate::common::long::is_long;
use paxos_engine::node::Variant;
use paxos_engine::search::{Bounds, Model, Question, Search, SearchVerdict};
use paxos_engine::world::{PrimaryOrder, Property};
use paxos_protocols::log::KeyValue;
use paxos_protocols::multipaxos::MultiPaxos;
use paxos_protocols::synod::Synod;
use paxos_protocols::zab::Zab;
use paxos_protocols::zookeeper::ZooKeeper;
use paxos_session::scenario::{Expectation, Scenario, ScenarioProtocol, Scheduled, Statement, format, parse};
use paxos_session::{EventKind, Session};

/// Limits each search to keep the test fast.
const MAX_STATES: u32 = 300_000;

/// The minimum number of counterexamples. `MIN_WITH_COPIES` of them must deliver a message twice.
const MIN_FOUND: usize = 19;
const MIN_WITH_COPIES: usize = 2;

fn scenario(lines: &str) -> Scenario {
    parse(&format!("paxos 1\n{lines}\nat 0 propose n1 \"red\"\nat 0 propose n2 \"blue\"\n")).expect("a scenario")
}

/// Returns the shortest counterexample as a scenario, and its number of steps.
fn shortest_counterexample<P: ScenarioProtocol>(scenario: &Scenario, max_states: u32) -> Option<(Scheduled, usize)> {
    let bounds = Bounds { max_states, ..Bounds::default() };
    let model = scenario.model_of::<P>().expect("within the request limit");
    let mut search = Search::new(model.with_questions(Question::states_of(P::NAME)), bounds);
    let SearchVerdict::Violated { property, script, .. } = search.run().clone() else { return None };
    let steps: Vec<_> = script.iter().map(|a_move| search.model().step(*a_move)).collect();
    let property = Property::from_word(search.model().properties()[property].name).expect("a property of the ledger");
    let end = Expectation::Property(property, false);
    let scheduled = scenario.of_schedule(&[], &steps, Some(end)).unwrap_or_else(|error| panic!("{error}: {steps:#?}"));
    Some((scheduled, steps.len()))
}

/// Asserts that every command is possible, only the last event violates a property, and the expectations hold.
fn check_played(scenario: &Scenario) {
    let text = format(scenario);
    let mut session = Session::new(parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}")));
    assert!(session.play_out());
    let history = session.history();
    let events: Vec<_> = history.events().collect();
    let (last, earlier) = events.split_last().expect("something happened");
    assert!(!history.events().any(|event| matches!(event.what, EventKind::Impossible(..))), "{text}");
    assert!(earlier.iter().all(|event| event.newly_broken.is_empty()), "broken earlier\n{text}");
    assert!(!last.newly_broken.is_empty(), "{text}");
    assert!(session.expectations().iter().all(|expected| expected.held == Some(true)), "{text}");
}

#[test]
fn the_schedule_of_every_mistake_plays() {
    let (mut schedules, mut with_copies) = (0, 0);
    let models = ["nodes 3\nallow ballots 1", "nodes 3\nallow ballots 1 crashes 1", "nodes 4\nallow ballots 1"];
    for variant in Variant::SYNOD {
        for model in models {
            let scenario = scenario(&format!("{model}\nvariant {}", variant.word()));
            let Some((Scheduled { scenario, places }, length)) =
                shortest_counterexample::<Synod>(&scenario, MAX_STATES)
            else {
                continue;
            };
            check_played(&scenario);
            assert_eq!(places.len(), length);
            schedules += 1;
            // The body has one line per step and one expectation. Any further line is a `duplicate` command.
            with_copies += usize::from(scenario.body.len() > length + 1);
        }
    }
    assert!(schedules >= MIN_FOUND, "only {schedules}");
    assert!(with_copies >= MIN_WITH_COPIES, "only {with_copies}");
}

#[test]
fn a_wiped_disk_is_played_as_well() {
    let (scheduled, _) = shortest_counterexample::<Synod>(&scenario("nodes 3\nallow wipes 1"), MAX_STATES)
        .expect("a wiped disk breaks a promise");
    check_played(&scheduled.scenario);
}

/// (settings, body, length of the shortest counterexample, violated property)
type LogCase = (&'static str, &'static str, usize, Property);

const DONE_ONCE: Property = Property::Order(PrimaryOrder::DoneOnce);
const ANSWERED_KEPT: Property = Property::Order(PrimaryOrder::AnsweredKept);

const ASKED: &str = "at 0 propose c1 \"x=1\"";

fn check_log<P: ScenarioProtocol>((head, body, length, broken): LogCase) {
    let text = format!("paxos 1\nprotocol {}\n{head}\n\n{body}\n", P::NAME.word());
    let scenario = parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let (scheduled, found) =
        shortest_counterexample::<P>(&scenario, 6_000_000).unwrap_or_else(|| panic!("nothing is found\n{text}"));
    assert_eq!((found, scheduled.places.len()), (length, length), "{text}");
    let end = scheduled.scenario.body.last().map(|line| &line.what);
    let expected = Expectation::Property(broken, false);
    assert!(matches!(end, Some(Statement::Expect(end)) if *end == expected), "{end:?}");
    check_played(&scheduled.scenario);
}

/// Covers a leader that is a quorum by itself, a command applied twice, and disjoint quorums.
#[test]
fn schedules_of_multipaxos_play() {
    for of_log in [
        ("nodes 2\nvariant half-quorum", ASKED, 4, ANSWERED_KEPT),
        ("nodes 3\nvariant apply-twice", ASKED, 10, DONE_ONCE),
        ("nodes 3\nquorums 2 1", ASKED, 8, ANSWERED_KEPT),
    ] {
        check_log::<MultiPaxos<KeyValue>>(of_log);
    }
}

/// These schedules appoint leaders directly, without elections, and name the node that notices each closed connection.
#[test]
fn schedules_of_zab_play() {
    for of_log in [
        (
            "nodes 3\nallow ballots 0\nvariant commit-without-quorum",
            ASKED,
            10,
            Property::Order(PrimaryOrder::QuorumLogged),
        ),
        ("nodes 3\nallow ballots 0\nvariant apply-twice", ASKED, 16, DONE_ONCE),
        ("nodes 3\nvariant active-unsynchronized", ASKED, 13, Property::Order(PrimaryOrder::QuorumLogged)),
    ] {
        check_log::<Zab<KeyValue>>(of_log);
    }
    if is_long() {
        let head = "nodes 3\nclients 2\nallow ballots 0\nvariant forget-late-joiner";
        check_log::<Zab<KeyValue>>((head, FROM_TWO, 28, Property::Order(PrimaryOrder::AnsweredKept)));
    }
}

const FROM_TWO: &str = "at 0 propose c1 \"x=1\"\nat 0 propose c2 \"x=2\"";

/// A ZooKeeper client times out on its server, and both notice that the connection has closed.
#[test]
fn a_schedule_with_a_client_disconnect_plays() {
    let head = "paxos 1\nprotocol zookeeper\nnodes 1\nallow ballots 0\nvariant retry-lost";
    let scenario = parse(&format!("{head}\nat 0 propose c1 \"create /a 1\"\n")).expect("a scenario");
    let (Scheduled { scenario, .. }, _) =
        shortest_counterexample::<ZooKeeper>(&scenario, MAX_STATES).expect("a node is made twice");
    assert!(format(&scenario).contains("fire c1 silence"), "{}", format(&scenario));
    check_played(&scenario);
}
