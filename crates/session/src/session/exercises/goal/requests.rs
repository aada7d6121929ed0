//! Picks the requests that a search makes in an exercise, where a learner could type anything.

use crate::scenario::{Expectation, Scenario, ScenarioProtocol, SlotContent};
use paxos_engine::node::{NodeId, Value};
use paxos_protocols::with_protocol;

/// Two values are enough to disagree. In a single decision, further values that no goal names behave like these.
const MIN_VALUES: usize = 2;

/// Offers every proposer or client the values that the goals name. If those are too few, adds values from the scenario,
/// and then the values that the page suggests.
pub(super) fn for_exercise(scenario: &Scenario, goals: &[Expectation]) -> Vec<(NodeId, Value)> {
    let protocol = scenario.settings.protocol;
    let suggested = if protocol.keeps_log() { ["x=1", "x=2"] } else { ["blue", "green"] };
    let spare = scenario.requests().into_iter().map(|(_, value)| value).chain(suggested.map(Value::new_unchecked));
    let named = goals.iter().filter_map(named_value).map(|value| (value.clone(), true));
    let mut values = Vec::new();
    for (value, is_named) in named.chain(spare.map(|value| (value, false))) {
        let is_valid = with_protocol!(protocol, P => P::validate_request(&value).is_ok());
        if is_valid && !values.contains(&value) && (is_named || values.len() < MIN_VALUES) {
            values.push(value);
        }
    }
    values.sort();
    // Each node starts with a different value, so that solutions use different values where any would do.
    let targets = scenario.settings.request_targets().into_iter().enumerate();
    let values_of =
        |(index, node)| values.iter().cycle().skip(index).take(values.len()).map(move |v| (node, v.clone()));
    targets.flat_map(values_of).collect()
}

fn named_value(goal: &Expectation) -> Option<&Value> {
    match goal {
        Expectation::Chosen(value)
        | Expectation::Learned(_, Some(value))
        | Expectation::Accepted(_, Some((_, value)))
        | Expectation::VotedFor(_, value)
        | Expectation::Slot(_, SlotContent::Operation(value))
        | Expectation::Store(_, value) => Some(value),
        Expectation::Beside(inner) | Expectation::Quantified(_, inner) => named_value(inner),
        _ => None,
    }
}
