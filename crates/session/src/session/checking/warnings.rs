//! Collects the warnings about a user's code: likely slips that stop no run.

use crate::scenario::Scenario;
use crate::session::Session;
use crate::session::history::viewable::Viewable;
use crate::with_running;
use paxos_engine::node::ContractError;
use std::ops::Range;

/// Reading an event may replay it, and a slip seldom needs more to show.
const MAX_READ_EVENTS: usize = 5_000;

impl Session {
    /// Returns the warnings about the user's code in the current branch so far, at most one for each rule and line.
    pub fn code_warnings(&self) -> Vec<ContractError> {
        self.code_warnings_in(0..usize::MAX)
    }

    /// Plays a scenario, and returns the warnings about its code.
    pub fn code_warnings_of(scenario: &Scenario) -> Vec<ContractError> {
        let mut run = Self::new(scenario.clone());
        while run.history().event_count() < MAX_READ_EVENTS && run.simulate_step() {}
        run.code_warnings()
    }

    /// Looks only at the events with these indexes. The start of the nodes belongs to index 0.
    pub fn code_warnings_in(&self, events: Range<usize>) -> Vec<ContractError> {
        let (settings, history) = (&self.scenario().settings, self.history());
        let events = events.start..events.end.min(history.event_count()).min(MAX_READ_EVENTS);
        let mut found = Vec::<ContractError>::new();
        for warning in with_running!(settings.protocol, P => P::code_warnings(settings, history, events)) {
            if !found.iter().any(|it| (it.rule, it.line) == (warning.rule, warning.line)) {
                found.push(warning);
            }
        }
        found
    }
}
