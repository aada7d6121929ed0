//! Gives the dialogs access to the run's settings, its saved checks and the draft of its text.

use super::{RefreshCause, RunController};
use crate::chaos::ChaosConfig;
use crate::engine::node::{NodeId, Value};
use crate::engine::search::{Question, SearchBudget};
use crate::engine::sim::Command;
use crate::protocols::ProtocolName;
use crate::scenario::Checked;
use crate::session::CheckFrom;

impl RunController {
    pub fn keeps_log(&self) -> bool {
        self.protocol().keeps_log()
    }

    pub fn protocol(&self) -> ProtocolName {
        self.session(|session| session.scenario().settings.protocol)
    }

    /// Returns the ballots and faults that a search may add to the scenario's commands.
    pub fn allowance(&self) -> SearchBudget {
        self.session(|session| session.scenario().settings.allow)
    }

    /// Returns the commands after the start or after the cursor.
    pub fn upcoming_commands(&self, from: CheckFrom) -> Vec<Command> {
        self.session(|session| session.remaining_commands(from))
    }

    /// Returns the requests that a search of these questions may make.
    pub fn searched_requests(&self, from: CheckFrom, questions: &[Question]) -> Vec<(NodeId, Value)> {
        self.session(|session| session.searched_requests(from, questions))
    }

    /// Returns the chaos configuration of the run. The form may override its number of wipes.
    pub fn chaos_config(&self) -> ChaosConfig {
        self.session(|session| ChaosConfig::of(&session.to_scenario(false)))
    }

    /// Returns the digest of the model that a search would explore from this starting point.
    pub fn model_digest(&self, from: CheckFrom) -> u64 {
        self.session(|session| session.search_digest(from))
    }

    /// Returns the check results saved with the scenario.
    pub fn saved_checks(&self) -> Vec<Checked> {
        self.session(|session| session.scenario().checked.clone())
    }

    pub fn save_check(&self, checked: Checked) {
        match self.session(|session| session.keep_check(checked)) {
            Ok(()) => self.metadata_changed(),
            Err(error) => self.refuse(error),
        }
    }

    pub fn forget_check(&self, checked: &Checked) {
        self.session(|session| session.forget_check(checked));
        self.metadata_changed();
    }

    /// Refreshes after a change to the scenario that does not affect the simulation.
    fn metadata_changed(&self) {
        self.mark_changed();
        self.refresh(RefreshCause::Moved);
    }

    pub fn next_check_id(&self) -> u32 {
        self.0.last_check_id.set(self.0.last_check_id.get() + 1);
        self.0.last_check_id.get()
    }

    /// Returns the scenario text that the user has typed but not yet played.
    pub fn draft(&self) -> Option<String> {
        self.0.draft.borrow().clone()
    }

    pub fn set_draft(&self, text: Option<String>) {
        self.0.draft.replace(text);
    }
}
