//! Tests of history replay and of generated client load.

use super::*;
use crate::common::long::usual_or_long;
use paxos_engine::node::NodeId;
use paxos_engine::sim::{Command, DrawLog, KEYFRAME_EVENTS, Moment, ScriptAction, ScriptEntry, Timeline};
use paxos_protocols::raft::Raft;
use paxos_session::scenario::{ScenarioProtocol, gallery, parse};
use paxos_session::{EventView, LinkOptions, NodeView, TraceView, probe};
use std::rc::Rc;

fn all_views(session: &Session) -> (Vec<Rc<EventView>>, Vec<Rc<TraceView>>) {
    (session.history().events().collect(), session.history().messages().collect())
}

/// Asserts that replay rebuilds exactly the views that were cached while playing.
fn assert_replay_matches(session: &Session) {
    assert!(session.history().event_count() <= 64 * KEYFRAME_EVENTS, "the whole run fits in the cache");
    let cached = all_views(session);
    probe::forget_cached_views(session);
    let (events, messages) = all_views(session);
    for (index, (again, cached)) in events.iter().zip(&cached.0).enumerate() {
        assert_eq!(again, cached, "event {index}");
    }
    for (id, (again, cached)) in messages.iter().zip(&cached.1).enumerate() {
        assert_eq!(again, cached, "message {id}");
    }
    assert_eq!((events.len(), messages.len()), (cached.0.len(), cached.1.len()));
}

/// Asserts that the last event and the messages in flight are correct after each seek with an empty cache.
fn assert_seeks_match(session: &mut Session) {
    let (events, messages) = all_views(session);
    // Evict the first step from the replay cache. The loop skips the last position, whose state needs no replay.
    session.seek_position(3);
    for position in if events.len() > 3 { 1..events.len() } else { 0..0 } {
        probe::forget_cached_views(session);
        session.seek_position(position);
        let (history, event) = (session.history(), &events[position - 1]);
        // The seek replayed and cached the events since the last keyframe (a saved state).
        let passed = position - position.saturating_sub(1) % KEYFRAME_EVENTS - 1..position;
        let again: Vec<_> = passed.clone().filter_map(|index| history.event(index)).collect();
        assert!(again == events[passed.clone()], "events {passed:?}");
        let sent = history.sent_before(passed.start)..history.sent_before(passed.end);
        let again: Vec<_> = sent.clone().filter_map(|id| history.message(id as u32)).collect();
        assert!(again == messages[sent], "messages of events {passed:?}");
        // The last event is available even without that cache.
        probe::forget_cached_views(session);
        assert_eq!(history.event(position - 1).as_ref(), Some(event), "event {}", position - 1);
        // Comparing two runs reads their histories, which fills the cache.
        let compared = session.scenario().settings.beside.is_some();
        assert!(compared || probe::has_no_cached_views(session), "event {}", position - 1);
        let in_flight = session.view().messages.into_iter().map(|message| message.id);
        let ended = match event.what {
            EventKind::Delivered(id) => Some(id),
            _ => None,
        };
        for id in in_flight.chain(ended) {
            assert_eq!(
                history.message(id).as_ref(),
                Some(&messages[id as usize]),
                "message {id} after {position} events"
            );
        }
    }
}

#[test]
fn replay_rebuilds_the_history_of_every_gallery_scenario() {
    for entry in gallery().iter().step_by(usual_or_long(3, 1)) {
        let mut session = Session::new(parse(entry.text).expect("a scenario"));
        session.play_out();
        assert_replay_matches(&session);
        assert_seeks_match(&mut session);
    }
}

/// Also covers duplicates, releases and a truncated history.
#[test]
fn replay_rebuilds_lost_and_held_messages() {
    let head = "clients 2\nload 60\nseed 3\nloss 5%\nduplication 5%";
    let mut session = session_under("multipaxos", head, "at 200 crash n2\nat 300 restart n2");
    session.play_to(150);
    let in_flight = |session: &Session| session.view().messages.last().map(|message| message.name);
    while in_flight(&session).is_none() {
        assert!(session.step());
    }
    let name = in_flight(&session).expect("a message in flight");
    give(&mut session, &format!("hold {name}"));
    session.play_to(240);
    assert_replay_matches(&session);
    give(&mut session, &format!("release {name}"));
    session.play_to(1_500);
    let counts = (session.history().event_count(), session.history().noted().len());
    assert!(counts.0 > 4 * paxos_engine::sim::KEYFRAME_EVENTS && counts.1 > 20, "{counts:?}");
    assert_replay_matches(&session);
    assert_seeks_match(&mut session);
    session.seek(Moment::after_tick(1_500));
    session.undo();
    assert_replay_matches(&session);
    session.seek(Moment::after_tick(90));
    give(&mut session, "crash n1");
    assert_replay_matches(&session);
    session.play_to(1_500);
    assert_replay_matches(&session);
}

/// Some blocks have no keyframe (saved state) if the messages in flight outnumber the events of a block.
#[test]
fn replay_rebuilds_blocks_without_keyframes() {
    let mut session = session_under("zab", "nodes 30\nseed 1\ntimeout 400", "");
    let in_flight = (1..50).map(|tens| {
        session.play_to(10 * tens);
        session.view().messages.len()
    });
    assert!(in_flight.max() > Some(4 * KEYFRAME_EVENTS), "too few messages in flight");
    session.play_to(500);
    assert_replay_matches(&session);
    let events = all_views(&session).0;
    for position in [1, 700, 701, events.len() / 2, 300] {
        probe::forget_cached_views(&session);
        session.seek_position(position);
        assert_eq!(session.history().event(position - 1).as_ref(), Some(&events[position - 1]), "event {position}");
    }
    session.seek(Moment::after_tick(70));
    give(&mut session, "crash n1");
    session.play_to(500);
    assert_replay_matches(&session);
}

#[test]
fn an_old_view_is_unchanged_after_cache_eviction() {
    let mut session = session_under("multipaxos", "clients 2\nload 2000 pause 1\nlatency 1..3\ntimeout 100", "");
    session.play_to(1_500);
    let (early, event) = (session.view(), session.history().last_event());
    let position = early.position;
    session.play_to(20_000);
    assert!(session.history().event_count() > 100 * paxos_engine::sim::KEYFRAME_EVENTS);
    session.seek_position(position);
    let late = session.view();
    assert_eq!((late.nodes, late.messages, late.log), (early.nodes, early.messages, early.log));
    assert_eq!(session.history().event(position - 1), event);
}

#[test]
fn clients_send_their_whole_load() {
    for protocol in ["multipaxos", "zab", "raft"] {
        let body = "at 300 crash c1\nat 400 restart c1";
        let mut session = session_under(protocol, "clients 2\nload 25 pause 3\nseed 2", body);
        session.play_to(450);
        let is_idle = |session: &Session| {
            let client = session.view().nodes.last().and_then(|node| node.client.clone());
            client.is_some_and(|client| client.waits_for.is_none())
        };
        while !is_idle(&session) {
            assert!(session.step());
        }
        // Interleave a manual request with the generated ones.
        give(&mut session, "propose c2 \"own=1\"");
        session.play_to(5_000);
        let asks = |client: &str, commanded: bool| {
            let of_client = |event: &Rc<EventView>| event.node.is_some_and(|node| node.to_string() == client);
            let asks = |event: &Rc<EventView>| matches!(event.what, EventKind::Proposed(_));
            let events = session.history().events().filter(|event| event.commanded == commanded);
            events.filter(|event| of_client(event) && asks(event)).count()
        };
        assert_eq!((asks("c1", false), asks("c2", false), asks("c2", true)), (25, 25, 1), "{protocol}");
        let view = session.view();
        let waiting = |node: &NodeView| node.client.as_ref().is_some_and(|client| client.waits_for.is_some());
        assert!(!view.nodes.iter().any(waiting), "{protocol}");
        let store = view.nodes[0].server.as_ref().map_or_default(|server| server.store.clone());
        let pairs: Vec<_> = store.iter().map(|(key, value)| format!("{key}={value}")).collect();
        assert_eq!(pairs, ["k0=19", "k1=25", "own=1"], "{protocol}");
        // A link reproduces the generated requests.
        let link = session.link(LinkOptions { all_branches: true, here: true }).expect("a link");
        let opened = Session::open(&link).expect("a valid link");
        assert!(opened.faithful);
        assert_eq!(opened.session.digest(), session.digest());
    }
}

#[test]
fn a_run_with_pinned_draws_replays_as_it_was_played() {
    let settings = parse("paxos 1\nprotocol raft\nnodes 5\nload 50 pause 5").expect("a scenario").settings;
    let mut timeline = Timeline::<Raft>::new(Raft::config(&settings), settings.setup(), Vec::new());
    let fork = Moment::after_tick(400);
    let end = Moment::after_tick(1_200);
    while timeline.advance(end) {}
    let blocks = |timeline: &Timeline<Raft>| 0..timeline.moments().len().div_ceil(KEYFRAME_EVENTS);
    let draws = blocks(&timeline).fold(DrawLog::default(), |log, block| timeline.record_draws(block, log));
    let crash = ScriptAction::Command(Command::Crash(NodeId::FIRST));
    let entries = vec![ScriptEntry { at: Some(Moment::at_tick(401)), act: crash }];
    timeline.rewrite(timeline.position_at(fork), fork, 0, entries);
    timeline.pin_draws(draws.into());
    while timeline.advance(end) {}
    let mut replayed = Vec::new();
    blocks(&timeline).for_each(|block| timeline.replay_block(block, |event, _| replayed.push(event.moment)));
    assert!(replayed == timeline.moments());
}
