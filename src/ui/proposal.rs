//! Turns the text of a field into a proposal, for the console and for a node's panel.

use super::i18n::Lang;
use super::i18n::deeds::DeedWords;
use super::i18n::fill::fill;
use super::i18n::naming::refusal_text;
use super::model::Refusal;
use crate::protocol::{NodeId, ProtocolName, Value, ValueError};
use crate::sim::Command;

/// What it takes to judge a typed value. A submit handler judges the field's own text with it, because the last render may lag behind the keys.
#[derive(Clone)]
pub struct ProposalReader {
    /// The node that proposes.
    pub node: NodeId,
    /// It limits the value's length.
    pub protocol: ProtocolName,
    /// Why a command is not possible.
    pub refusal: Refusal,
    /// The language of refusals.
    pub lang: Lang,
}

impl ProposalReader {
    /// The command, or the sentence that refuses it.
    pub fn read(&self, text: &str) -> Result<Command, String> {
        let words = DeedWords::of(self.lang);
        let value = Value::up_to(self.protocol.longest_value(), text).map_err(|error| match error {
            ValueError::Empty => words.value_empty.to_owned(),
            ValueError::TooLong(most) => {
                let length = fill(words.value_length, &[("count", &text.chars().count())]);
                length + self.lang.pick(" ", "") + &fill(words.value_too_long, &[("count", &most)])
            }
            ValueError::Control(_) => words.value_control.to_owned(),
        })?;
        let command = Command::Propose { node: self.node, value, crash_after: None };
        self.refusal.of(&command).map_or(Ok(command), |error| Err(refusal_text(self.lang, &error)))
    }
}
