//! The page's opening scenario.

use super::gallery::Lessons;
use super::{Scenario, parse};
use paxos_engine::specs::ProtocolName;
use paxos_protocols::with_protocol;

/// Returns the scenario "Three servers agree", the first of the gallery.
pub fn first_scenario() -> Scenario {
    // As a constant, this text comes without the rest of the gallery.
    const TEXT: &str = with_protocol!(ProtocolName::ALL[0], P => P::LESSONS[0].1);
    parse(TEXT).expect("the gallery's texts are valid").without_lines()
}
