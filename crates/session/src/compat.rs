//! Released methods that have a new name. Nothing in this project uses them.

use crate::scenario::Settings;
use paxos_engine::node::NodeId;

#[doc(hidden)]
impl Settings {
    #[deprecated = "use `comparison_settings`"]
    pub fn of_beside(&self) -> Option<Settings> {
        self.comparison_settings()
    }
    #[deprecated = "use `request_targets`"]
    pub fn asked(&self) -> Vec<NodeId> {
        self.request_targets()
    }
    #[deprecated = "use `compares_protocols`"]
    pub fn is_of_two_protocols(&self) -> bool {
        self.compares_protocols()
    }
}
