//! Tests that ZooKeeper keeps its guarantees to clients, and that each mistake violates the corresponding guarantee.

use crate::common::long::{usual_long_or_documented, usual_or_long};
use paxos_engine::node::{NodeId, Transaction, Value, Variant};
use paxos_engine::world::{Delivered, SessionViolation};
use paxos_protocols::zookeeper::tree::{WatchMode, WatchTable, Watches};
use paxos_session::chaos::{ChaosSearch, ChaosVerdict};
use paxos_session::scenario::{Scenario, gallery, parse};
use paxos_session::views::zookeeper_operations::{OperationOutcome, client_operations};
use paxos_session::{Session, View};

fn scenario(text: &str) -> Scenario {
    parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Plays the scenario up to `tick` and returns the view.
fn played(text: &str, tick: u64) -> View {
    let mut session = Session::new(scenario(text));
    session.play_to(tick);
    session.view()
}

fn broken(view: &View) -> Vec<&'static str> {
    let broken = view.properties.iter().filter(|judged| judged.breach.is_some());
    broken.map(|judged| judged.property.word()).collect()
}

/// The servers elect n3 immediately, and both clients connect soon after.
const STEADY: &str =
    "seed 42\ntimeout 600\nsession 1800\n\nat 10 fire n1\nfire n2\nfire n3\nat 290 fire c1\nat 300 fire c2\n";

/// The isolated n3 does not know yet that n2 has replaced it as leader. c1 reads a newer value and then moves to n3.
const MOVED: &str = "at 440 propose c2 \"create /a old\"
at 800 partition n3 | n1 n2 c1 c2
at 1120 propose c2 \"set /a new\"
at 1180 propose c1 \"get /a\"
at 1220 partition n3 c1 | n1 n2 c2
break c1--n1
at 1300 propose c1 \"get /a\"";

/// c2 moves away from the isolated n2. n2 keeps waiting for c2's pings.
const LEFT: &str = "at 440 propose c2 \"create -e /a\"
at 620 partition n2 | n1 n3 c1 c2
at 2600 propose c1 \"create /b\"
at 2680 heal
at 3600 propose c1 \"create /c\"";

/// (mistake, scenario body, violated properties)
const HARM: [(Variant, &str, &[&str]); 6] = [
    (Variant::AdmitBehind, MOVED, &["never-older"]),
    (
        Variant::LateEvent,
        "at 440 propose c1 \"create /a\"\nat 540 propose c1 \"get -w /a\"\nat 640 propose c1 \"set /a 1\"",
        &["event-first"],
    ),
    (Variant::ExpireAnywhere, LEFT, &["equal-states"]),
    (Variant::RetryLost, "at 440 propose c1 \"create -s /n-\"\nat 460 break c1--n1", &["session-order"]),
    (Variant::TornMulti, "at 440 propose c1 \"multi create /a ; create /a\"", &["multi-whole"]),
    (Variant::CloseApplied, "at 440 propose c1 \"create -e /a\"\npropose c1 \"close\"", &["nothing-outlives"]),
];

#[test]
fn each_mistake_violates_its_guarantee() {
    for (variant, body, promises) in HARM {
        let text =
            |mistake: &str| format!("paxos 1\nprotocol zookeeper\nnodes 3\nclients 2\n{mistake}{STEADY}{body}\n");
        let wrong = played(&text(&format!("variant {}\n", variant.word())), 4_000);
        assert_eq!(broken(&wrong), promises, "{}", variant.word());
        assert_eq!(broken(&played(&text(""), 4_000)), [""; 0], "without {}", variant.word());
    }
}

const CLUSTERS: [&str; 3] = [
    "nodes 3\nclients 3",
    "nodes 5\nclients 3\nlatency 5..40\ntimeout 150\nsession 400",
    "nodes 5\nclients 4\nobservers 1\nsnapshots 3\ndisk 1..30",
];

/// Covers crashes, pauses, cut and lossy network links, slow disks, and sessions that end and begin.
#[test]
fn every_property_holds_under_random_faults() {
    for head in CLUSTERS {
        let scenario = scenario(&format!("paxos 1\nprotocol zookeeper\n{head}"));
        let mut chaos = ChaosSearch::new(&scenario, 1, usual_long_or_documented(60, 1_500, 10_000));
        while !chaos.advance(1_000) {}
        if let Some(ChaosVerdict::Found(finding)) = chaos.verdict() {
            panic!("{head}: {finding:?}");
        }
        assert_eq!(chaos.progress().cut_short, 0);
    }
}

fn holders(view: &View) -> usize {
    let holds = |program: &paxos_session::ZooKeeperClientView| program.runs.as_ref().is_some_and(|runs| runs.holds);
    view.nodes.iter().filter_map(|node| node.client.as_ref()?.program.as_ref()).filter(|program| holds(program)).count()
}

/// Four clients compete for a lock. It is acquired four times and never has two holders.
#[test]
fn a_lock_has_one_holder_at_a_time() {
    for mistake in ["", "variant herd\n"] {
        let runs = (1..=4).map(|client| format!("at 600 propose c{client} \"run lock /lock 40 /data\"\n"));
        let runs = runs.collect::<String>();
        let text = format!("paxos 1\nprotocol zookeeper\nnodes 3\nclients 4\nsession 600\n{mistake}\n{runs}");
        let mut session = Session::new(scenario(&text));
        session.play_to(600);
        let (mut most, mut turns, mut held) = (0, 0, 0);
        while session.view().moment.tick < 3_000 {
            assert!(session.step(), "another event is pending");
            let now = holders(&session.view());
            turns += usize::from(now > held);
            held = now;
            most = most.max(now);
        }
        assert_eq!((most, turns, held), (1, 4, 0), "{mistake}");
        assert_eq!(broken(&session.view()), [""; 0]);
    }
}

/// A paused client resumes and writes after another client has taken the lock. Only fencing rejects that write.
#[test]
fn fencing_rejects_the_write_of_a_paused_holder() {
    let data = |mistake: &str| {
        let text = format!(
            "paxos 1\nprotocol zookeeper\nnodes 3\nclients 2\nseed 42\nlatency 8..12\ntimeout 100\nsession 300\n{mistake}
at 500 propose c1 \"run lock /lock 60 /data\"
at 560 propose c2 \"run lock /lock 600 /data\"
at 740 pause c1 600
at 1800 run 1"
        );
        let mut session = Session::new(scenario(&text));
        session.play_to(1_800);
        let told = |view: &View, what: &str| {
            let lines = view.nodes.iter().filter_map(|node| node.client.as_ref()?.program.as_ref());
            lines.flat_map(|program| &program.lines).any(|line| format!("{line:?}").contains(what))
        };
        let view = session.view();
        (told(&view, "may not write"), told(&view, "has written to /data"))
    };
    assert!(data("").0, "fencing must reject the write");
    assert_eq!(data("variant no-fencing\n"), (false, true));
}

/// Plays the commands with short session timeouts. c1 loses its connection, and the leader pauses while c1 reconnects.
/// `later` is the number of ticks from the first command to the disconnect.
fn interrupted(head: &str, body: &str, later: u64) -> View {
    let at = 420 + later;
    let faults = format!("at {at} break c1--n1\nbreak c1--n2\nbreak c1--n3\nat {} pause n3 100", at + 4);
    played(&format!("paxos 1\nprotocol zookeeper\nclients 2\nsession 120\n{head}\nat 420 {body}\n{faults}\n"), 5_000)
}

/// Returns the paths of all descendants of `path`.
fn below(view: &View, path: &str) -> Vec<String> {
    let tree = view.nodes.iter().find_map(|node| node.server.as_ref()?.tree.as_ref()).expect("a server that is up");
    let all = tree.tree.iter().map(|(path, _)| path.to_string());
    all.filter(|below| below.starts_with(&format!("{path}/"))).collect()
}

#[test]
fn a_lock_is_released_despite_a_disconnect_at_any_time() {
    for later in (0..usual_or_long(360, 3_600)).step_by(10) {
        let (later, seed) = (later % 360, later / 360);
        let body = "propose c1 \"run lock /lock 20 /data\"\npropose c2 \"run lock /lock 20 /data\"";
        let view = interrupted(&format!("seed {seed}"), body, later);
        assert_eq!(below(&view, "/lock"), [""; 0], "{later} ticks later, with the seed {seed}");
        assert!(broken(&view).is_empty());
    }
}

/// With `load`, a client creates one tree node per key, provided that it sends at least two commands per key.
#[test]
fn a_load_creates_the_configured_number_of_nodes() {
    for (load, count) in [("400", 10), ("400 keys 7", 7), ("400 keys 200 pause 1", 200), ("30 keys 20", 16)] {
        let text = format!("paxos 1\nprotocol zookeeper\nnodes 3\nclients 1\nseed 1\nload {load}\n");
        let nodes = below(&played(&text, 50_000), "");
        assert_eq!(nodes.iter().filter(|path| path.contains("c1-")).count(), count, "{load}");
    }
}

/// The client must report the item that it took from the queue, even if it loses its connection meanwhile.
#[test]
fn a_dequeued_item_is_reported_exactly_once() {
    for later in (100..460).step_by(10) {
        let body = "propose c2 \"create /q\"\npropose c2 \"create -s /q/j- job\"\nat 520 propose c1 \"run queue /q\"";
        let view = interrupted("seed 1", body, later);
        let client = view.nodes.iter().find_map(|node| node.client.as_ref()?.program.as_ref()).expect("c1");
        let told = client.lines.iter().filter(|line| format!("{line:?}").contains("taken job")).count();
        assert_eq!((below(&view, "/q"), told), (Vec::new(), 1), "{later} ticks later");
    }
}

/// Plays a lesson up to `tick` and returns its non-linearizable reads as (client, request, missed transaction).
fn out_of_order(name: &str, tick: u64) -> Vec<(String, String, String)> {
    let entry = gallery().iter().find(|entry| entry.name == name).expect("a scenario of the gallery");
    let mut session = Session::new(scenario(entry.text));
    session.play_to(tick);
    let all = client_operations(session.history(), session.view().position);
    assert!(!all.is_empty());
    let old = all.iter().filter_map(|asked| match asked.end {
        OperationOutcome::Old(old) => {
            Some((asked.client.to_string(), asked.request.to_string(), old.missed.to_string()))
        }
        _ => None,
    });
    old.collect()
}

/// A stale read violates linearizability only if it starts after a client has seen the newer write.
#[test]
fn non_linearizable_reads_are_found() {
    let one = |client: &str, request: &str, missed: &str| vec![(client.into(), request.into(), missed.into())];
    assert_eq!(out_of_order("zk-sync-deposed", 1_000), one("c3", "get /a", "2:1"));
    for name in ["zk-write", "zk-lock", "zk-versions", "zk-multi", "zk-session-moves"] {
        assert_eq!(out_of_order(name, 3_000), [], "{name}");
    }
}

/// Without signatures, these protocols cannot detect a forged message. With them, a forgery acts like a lost message.
#[test]
fn a_forgery_violates_a_property_unless_messages_are_signed() {
    let runs = [
        (
            "synod\nproposers n1\nlatency 10\ntimeout 200\n",
            "at 0 propose n1 \"blue\"\nat 25 alter n1->n2 accept 1.n1",
            "one-value-per-ballot",
        ),
        (
            "zookeeper\nclients 2\n",
            "at 10 fire n1\nfire n2\nfire n3\nat 290 fire c1\nat 440 propose c1 \"create /a blue\"\nat 460 alter n3->n1 proposal 1.n3@3",
            "equal-states",
        ),
    ];
    for (head, body, property) in runs {
        let text = |signed: &str| format!("paxos 1\nprotocol {head}nodes 3\nseed 42\n{signed}\n{body}\n");
        assert!(broken(&played(&text(""), 2_000)).contains(&property), "{property}");
        assert_eq!(broken(&played(&text("signed\n"), 2_000)), [""; 0], "{property}");
    }
}

#[test]
fn a_violation_of_session_order_tells_a_repeated_write_from_a_reordered_one() {
    let delivered = |counter: u32, sequence: u32| {
        let value = Value::new(&format!("create /a #c1.{sequence}")).expect("a value");
        let transaction = Transaction { epoch: 1, counter, value };
        Delivered { place: counter.into(), transaction, server: NodeId::FIRST, done: true, state: 0, flaw: None }
    };
    for (sequence, ending) in [(3, "although it was requested only once"), (2, "which was requested earlier")] {
        let text = SessionViolation::OutOfOrder(delivered(1, 3), delivered(2, sequence)).to_string();
        assert!(text.ends_with(ending), "{text}");
    }
}

#[test]
fn watches_are_empty_until_one_is_added_and_after_its_connection_closes() {
    let mut watches = Watches::default();
    assert!(watches.is_empty());
    watches.add(1, WatchTable::Data, &"/a".into(), WatchMode::Recursive);
    assert!(!watches.is_empty());
    watches.forget(1);
    assert!(watches.is_empty());
}
