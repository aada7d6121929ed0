//! The labels of messages on the stage.

use super::log;
use crate::engine::node::Kind;
use crate::i18n::Lang;
use crate::i18n::naming::shortened;
use crate::protocols::zab::words as zab;
use crate::session::MessageView;

/// Returns the text of a message's label.
pub fn label(message: &MessageView, lang: Lang) -> String {
    if message.name.label.kind == Kind::Ping {
        return String::new();
    }
    if let Some(slot) = message.name.label.slot {
        return log::message_label(slot, &message.content);
    }
    // An election vote only has space for its candidate. The message's name has the details.
    if message.name.label.kind == Kind::Notification {
        return message.name.label.ballot.node.to_string();
    }
    if let Some(place) = zab::subject_text(lang, &message.name.label) {
        return place;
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
