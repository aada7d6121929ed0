//! The gallery's scenarios that run a user's code.

use crate::scenario::{Lessons, lessons};
use paxos_protocols::script::ScriptNode;

impl Lessons for ScriptNode {
    const LESSONS: &[(&str, &str)] =
        lessons!["own-paxos", "own-election", "article-as-written", "article-as-meant", "stale-votes"];
}
