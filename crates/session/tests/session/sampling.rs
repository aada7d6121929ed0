//! Tests of runs that are too large to show whole.

use paxos_session::Session;
use paxos_session::scenario::parse;

#[test]
fn the_recent_past_of_a_large_run_is_replayed_exactly() {
    let mut run = Session::new(parse("paxos 1\nprotocol zab\nnodes 50").expect("a scenario"));
    let mut seen = Vec::new();
    while !run.play_towards(32, 7_000) {
        seen.push((run.moment(), run.digest()));
    }
    assert!(seen.len() > 3);
    for (moment, digest) in seen {
        run.seek(moment);
        assert_eq!(run.digest(), digest, "at {moment}");
    }
}

#[test]
fn a_large_run_is_played_in_slices_and_shown_as_a_sample() {
    let mut sliced = Session::new(parse("paxos 1\nprotocol zab\nnodes 20").expect("a scenario"));
    let mut whole = sliced.clone();
    whole.play_to(30);
    let slices = (0..1_000).take_while(|_| !sliced.play_towards(30, 50)).count();
    // The last event of a slice sends at most 19 messages.
    let work = whole.history().event_count() + whole.history().message_count();
    assert!((work / 70..=work / 50).contains(&slices));
    assert_eq!((sliced.moment(), sliced.digest()), (whole.moment(), whole.digest()));

    let all = whole.view();
    assert!(all.messages.len() > 400);
    assert_eq!(whole.history().under_way(all.position), all.messages.len());
    assert!((45..=105).contains(&whole.sampled_view(None, 100).messages.len()));
    assert_eq!(whole.sampled_view(None, all.messages.len()), all);
}
