//! Plays scenarios.

use paxos_session::Session;
use paxos_session::scenario::parse;

/// Opens a scenario without playing it.
pub fn open_scenario(text: &str) -> Session {
    Session::new(parse(text).unwrap_or_else(|error| panic!("{error}\n{text}")))
}

/// Plays the scenario to its end and asserts that all its expectations hold.
#[track_caller]
pub fn assert_expectations(text: &str) {
    let mut session = open_scenario(text);
    assert!(session.play_out());
    let failed: Vec<_> = session.expectations().into_iter().filter(|expected| expected.held != Some(true)).collect();
    assert!(failed.is_empty(), "{failed:?}\n{text}");
}
