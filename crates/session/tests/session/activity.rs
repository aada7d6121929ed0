//! Tests of lulls.

use paxos_session::Session;
use paxos_session::scenario::{first_scenario, parse};

#[test]
fn a_lull_reaches_across_heartbeats_to_the_next_command() {
    let text = "paxos 1\nprotocol raft\ntimeout 120\nat 1 fire n1\nat 3000 crash n1";
    let mut session = Session::new(parse(text).expect("a scenario"));
    session.play_to(1_000);
    let lull = session.lull().expect("a lull");
    assert!(lull.start < 200 && lull.end == 3_000, "{lull:?}");
    session.play_to(3_500);
    session.play_to(1_000);
    assert_eq!(session.lull(), Some(lull));
}

#[test]
fn entries_that_are_resent_to_a_crashed_follower_do_not_end_a_lull() {
    let text = "paxos 1\nprotocol raft\ntimeout 120\ncrash n2\nat 1 fire n1\nat 3000 crash n1";
    let mut session = Session::new(parse(text).expect("a scenario"));
    session.play_to(1_000);
    assert!(session.lull().is_some_and(|lull| lull.start < 200 && lull.end == 3_000), "{:?}", session.lull());
}

#[test]
fn a_caption_passes_with_the_next_activity_unless_it_is_the_last() {
    let mut session = Session::new(first_scenario());
    let passed = [19, 20, 40, 41, 110].map(|tick| {
        session.play_to(tick);
        session.passed_caption_tick()
    });
    assert_eq!(passed, [None, None, Some(20), None, None]);
}
