//! Chaos testing of a session's cluster.

use crate::chaos::ChaosSearch;
use crate::scenario::Scenario;
use crate::session::Session;

impl Session {
    /// Prepares `runs` random fault runs, with consecutive seeds from `first_seed`.
    ///
    /// Every run starts from the initial state and requests the values of the current branch, including those proposed
    /// manually. `wipes` replaces the scenario's `allow wipes`, and each `wipe` command in the branch allows one more.
    pub fn chaos(&self, wipes: u8, first_seed: u64, runs: u64) -> ChaosSearch {
        ChaosSearch::new(&self.chaos_scenario(wipes), first_seed, runs)
    }

    pub(crate) fn chaos_scenario(&self, wipes: u8) -> Scenario {
        let mut scenario = self.to_scenario(false);
        scenario.settings.allow.wipes = wipes;
        scenario
    }
}
