//! Tests of what holds in place of a failed expectation.

use paxos_session::Session;
use paxos_session::scenario::{Scenario, Statement, gallery, parse};

fn played(scenario: Scenario) -> Session {
    let mut session = Session::new(scenario);
    session.play_out();
    session
}

/// Slows the network so that many expectations of the gallery fail.
#[test]
fn the_actual_value_holds_in_place_of_the_failed_expectation() {
    let mut replaced = 0;
    for entry in gallery() {
        let mut scenario = parse(entry.text).expect("a scenario");
        scenario.settings.latency = paxos_engine::sim::Span::new(25, 40).expect("a span");
        let session = played(scenario.clone());
        for failed in session.expectations().iter().filter(|expected| expected.held == Some(false)) {
            let found =
                session.actual_values(failed).pop().unwrap_or_else(|| panic!("{}: {}", entry.name, failed.text));
            let item = scenario.body.iter_mut().find(|item| item.line == failed.line).expect("its line");
            item.what = Statement::Expect(found);
            replaced += 1;
        }
        for expected in played(scenario).expectations() {
            assert_eq!(expected.held, Some(true), "{}: {}", entry.name, expected.text);
        }
    }
    assert!(replaced > 100, "only {replaced} expectations failed");
}
