//! The labels of messages on the stage.

use super::log;
use crate::i18n::Lang;
use crate::i18n::naming::shortened;
use crate::i18n::protocol::{kind_style, short_subject};
use crate::session::MessageView;

/// Returns the text of a message's label.
pub fn label(message: &MessageView, lang: Lang) -> String {
    if !kind_style(message.name.label.kind).has_ballot {
        return String::new();
    }
    if let Some(slot) = message.name.label.slot {
        return log::message_label(slot, &message.content);
    }
    if let Some(subject) = short_subject(&message.name.label, lang) {
        return subject;
    }
    let ballot = message.name.label.ballot;
    let content = &message.content;
    match (&content.reported, content.higher, &content.value) {
        (Some(vote), _, _) => format!("{ballot} · {} “{}”", vote.ballot, shortened(vote.value.as_str(), 10)),
        (None, Some(higher), _) => format!("{ballot} < {higher}"),
        (None, None, Some(value)) => format!("{ballot} “{}”", shortened(value.as_str(), 10)),
        (None, None, None) => ballot.to_string(),
    }
}
