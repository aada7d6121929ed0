//! Released methods that have a new name. Nothing in this project uses them.

use crate::scenario::Settings;
use crate::session::{CheckFrom, Session};
use paxos_engine::node::NodeId;
use paxos_engine::sim::Command;

#[doc(hidden)]
impl Session {
    #[deprecated = "use `comparison`"]
    pub fn beside(&self) -> Option<&Session> {
        self.comparison()
    }
    #[deprecated = "use `remaining_commands`"]
    pub fn to_come(&self, from: CheckFrom) -> Vec<Command> {
        self.remaining_commands(from)
    }
    #[deprecated = "use `search_digest`"]
    pub fn subject(&self, from: CheckFrom) -> u64 {
        self.search_digest(from)
    }
}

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
