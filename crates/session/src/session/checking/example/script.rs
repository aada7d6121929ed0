//! The bug lab has no mistakes for a user's code.

use crate::session::checking::example::{Example, MistakeExamples};
use paxos_protocols::script::ScriptNode;

impl MistakeExamples for ScriptNode {
    fn examples() -> impl Iterator<Item = &'static Example> {
        std::iter::empty()
    }
}
