//! Tests of exporting a run as a link and opening it.

use super::{at, crashes, give, session};
use paxos_engine::sim::Moment;
use paxos_session::scenario::link::{RunLink, decode, encode};
use paxos_session::scenario::{gallery, parse};
use paxos_session::{LinkOptions, Session};

/// Exports a link, opens it and asserts that the replay matches.
fn reopened(session: &Session, options: LinkOptions) -> Session {
    let link = session.link(options).unwrap_or_else(|error| panic!("{error}\n{}", session.text(true)));
    let opened = Session::open(&link).unwrap_or_else(|error| panic!("{error}\n{}", session.text(true)));
    assert!(opened.faithful, "{}", session.text(true));
    assert_eq!(opened.session.end_digest(), session.end_digest());
    opened.session
}

const HERE: LinkOptions = LinkOptions { all_branches: true, here: true };
const FROM_START: LinkOptions = LinkOptions { all_branches: true, here: false };

#[test]
fn an_unplayed_scenario_opens_unplayed() {
    for entry in gallery() {
        let session = Session::new(parse(entry.text).unwrap_or_else(|error| panic!("{}: {error}", entry.name)));
        for options in [HERE, FROM_START] {
            let opened = reopened(&session, options);
            assert_eq!(opened.view(), session.view(), "{}", entry.name);
            assert_eq!(opened.view().event_count, 0, "{}", entry.name);
        }
    }
}

#[test]
fn a_link_to_the_frontier_opens_without_later_events() {
    let mut session = session("at 0 propose n1 \"blue\"\nat 60 crash n2\nrun");
    session.play_to(25);
    let mut opened = reopened(&session, HERE);
    assert_eq!(opened.view(), session.view());
    give(&mut opened, "crash n3");
    assert_eq!(opened.view().branches.len(), 1, "a command at the frontier opened a branch");
    opened.play_out();
    assert_eq!(crashes(&opened), [at(25, 1), at(60, 1)]);
}

#[test]
fn a_link_to_the_start_keeps_the_played_events() {
    let mut session = session("at 0 propose n1 \"blue\"\nat 60 crash n2\nrun");
    session.play_to(25);
    let mut opened = reopened(&session, FROM_START);
    assert_eq!(opened.moment(), Moment::default());
    assert_eq!(opened.history(), session.history());
    give(&mut opened, "crash n3");
    assert_eq!(opened.view().branches.len(), 2, "a command in the past opened no branch");
}

#[test]
fn each_branch_opens_as_far_as_it_was_played() {
    let mut session = session("at 0 propose n1 \"blue\"\nrun");
    session.play_to(40);
    session.seek(at(12, 0));
    give(&mut session, "crash n3");
    session.play_to(20);
    session.show_branch(0);
    let mut opened = reopened(&session, HERE);
    assert_eq!(opened.view(), session.view());
    assert!(opened.show_branch(1) && session.show_branch(1));
    assert_eq!(opened.view(), session.view());
    let alone = reopened(&session, LinkOptions { all_branches: false, here: true });
    assert_eq!(alone.history(), session.history());
}

/// Idle time after the last event is stored as the link's cursor, not as part of the run.
#[test]
fn a_link_to_a_moment_after_the_last_event_opens_there() {
    let mut session = session("at 0 propose n1 \"blue\"");
    session.play_to(5_000);
    assert_eq!(reopened(&session, HERE).view(), session.view());
    let from_start = reopened(&session, FROM_START).view();
    assert_eq!((from_start.moment, from_start.frontier.tick < 500), (Moment::default(), true));
}

#[test]
fn a_link_preserves_which_commands_were_manual() {
    let mut session = session("at 0 propose n1 \"blue\"\nat 30 crash n1");
    session.play_to(20);
    give(&mut session, "crash n2");
    let mut opened = reopened(&session, HERE);
    for session in [&mut session, &mut opened] {
        session.seek(at(9, 0));
        give(session, "crash n3");
        session.play_to(100);
        assert_eq!(crashes(session), [at(9, 1), at(30, 1)]);
    }
}

#[test]
fn a_replay_that_reaches_a_different_state_is_not_faithful() {
    let mut session = session("at 0 propose n1 \"blue\"");
    session.play_to(40);
    let link = session.link(HERE).and_then(|link| decode(&link)).expect("a link");
    let changed = |change: &dyn Fn(&mut RunLink)| {
        let mut link = link.clone();
        change(&mut link);
        encode(&link).and_then(|link| Session::open(&link)).expect("a link").faithful
    };
    assert!(changed(&|_| ()));
    assert!(!changed(&|link| link.digest += 1));
    assert!(!changed(&|link| link.scenario.settings.seed += 1));
    assert!(!changed(&|link| link.frontiers[0] = at(80, 0)), "something else has happened by then");
}

#[test]
fn a_far_frontier_is_played_only_to_the_last_event() {
    let mut link = RunLink::unplayed(parse("paxos 1\nat 0 propose n1 \"blue\"").expect("a scenario"), 0);
    link.frontiers = vec![at(paxos_session::scenario::MAX_TICK, 7)];
    let opened = encode(&link).and_then(|link| Session::open(&link)).expect("a link");
    let view = opened.session.view();
    assert!(!opened.faithful);
    assert!(view.frontier.tick < 500 && view.next_tick.is_some() && view.event_count > 10, "{view:?}");
}
