//! The bug lab has no mistakes for a user's code.

use super::ScriptNode;
use crate::session::checking::example::{Example, MistakeExamples};

impl MistakeExamples for ScriptNode {
    fn examples() -> impl Iterator<Item = &'static Example> {
        std::iter::empty()
    }
}
