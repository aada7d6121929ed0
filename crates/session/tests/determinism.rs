//! Tests that a run is identical on every machine, on every replay, and after a round trip through text or a link.

use crate::common::golden;

#[test]
fn golden_times() {
    golden::check_due();
}

#[test]
fn golden_digests() {
    golden::check_digests();
}

#[test]
fn synod_runs_keep_their_digests_through_text_and_links() {
    golden::check_folded();
}

#[test]
fn log_runs_keep_their_digests_through_text_and_links() {
    golden::check_logs_folded();
}

/// Writes the golden values to a file. The end-to-end tests check the WebAssembly build against that file.
#[test]
fn golden_values_are_handed_to_the_browsers() {
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("golden.json");
    std::fs::write(&file, golden::for_browsers().to_string())
        .unwrap_or_else(|error| panic!("{}: {error}", file.display()));
}

/// Compares every event as well as the final state.
#[test]
fn a_run_played_twice_is_the_same_run() {
    for seed in 0..40 {
        let (first, second) = (golden::run(seed), golden::run(seed));
        assert_eq!(first.transcript(), second.transcript(), "{}", golden::scenario(seed));
        assert_eq!(first.text(true), second.text(true));
    }
}

#[test]
fn the_playback_step_size_does_not_affect_the_run() {
    for seed in 0..40 {
        let text = golden::scenario(seed);
        let mut leaps = golden::session(&text);
        leaps.play_to(900);
        let mut steps = golden::session(&text);
        while steps.view().next_tick.is_some_and(|tick| tick <= 900) && steps.step() {}
        let mut ticks = golden::session(&text);
        for tick in 0..=900 {
            ticks.play_to(tick);
        }
        assert_eq!(leaps.transcript(), ticks.transcript(), "{text}");
        assert_eq!(leaps.transcript(), steps.transcript(), "{text}");
    }
}

#[test]
fn the_seed_matters() {
    let digest = |seed| {
        let text = format!("paxos 1\nprotocol synod\nnodes 3\nseed {seed}\n\nat 0 propose n1 \"a\"\nrun 15\n");
        let mut session = golden::session(&text);
        session.play_out();
        session.end_digest()
    };
    assert_ne!(digest(1), digest(2));
}
