//! The methods of the page's public types that speak of [`CommandError`].

use crate::page::state::model::CommandValidator;
use paxos_engine::sim::{Command, CommandError, Refusal};

impl CommandValidator {
    pub fn new(validate: impl Fn(&Command) -> Option<CommandError> + 'static) -> Self {
        Self::asking(move |command| validate(command).map(Refusal::from_released))
    }

    /// Returns the reason why the command is impossible, if it is.
    pub fn of(&self, command: &Command) -> Option<CommandError> {
        self.refusal_of(command).map(Refusal::into_released)
    }
}
