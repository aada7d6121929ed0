//! Writes client requests as a TLA+ sequence.

use super::text;
use paxos_engine::node::{NodeId, Value};
use paxos_engine::search::Question;
use paxos_session::{CheckFrom, Session};
use std::fmt::Write;

/// Returns the scenario's requests, or those that the built-in search supplies if it has none.
pub(crate) fn all(session: &Session) -> Vec<(NodeId, Value)> {
    session.searched_requests(CheckFrom::Start, &Question::all_of(session.scenario().settings.protocol))
}

/// Defines `Requests` as a sequence of records. `fields` writes the contents of each record.
pub(crate) fn lines(session: &Session, fields: impl Fn(NodeId, &Value) -> String) -> String {
    let requests = all(session);
    let mut lines = String::from("Requests == <<");
    for (index, (node, value)) in requests.iter().enumerate() {
        let comma = if index + 1 < requests.len() { "," } else { "" };
        let _ = write!(lines, "\n  [{}]{comma}", fields(*node, value));
        if text::string(value.as_str()) != format!("\"{value}\"") {
            lines = lines + "  " + &text::comment(value.as_str());
        }
    }
    lines + "\n>>\n"
}

/// Returns the `client` and `text` fields of a request.
pub(crate) fn common_fields(client: NodeId, value: &Value) -> String {
    format!("client |-> {}, text |-> {}", 100 + u32::from(client.number()), text::string(value.as_str()))
}

/// Parses a store operation into its key and, for a write, the new value. An empty value deletes the key.
pub(crate) fn operation(text: &str) -> (&str, Option<&str>) {
    let text = text.trim();
    match text.split_once('=').map(|(key, value)| (key.trim(), value.trim())) {
        Some((key, value)) if !key.is_empty() => (key, Some(value)),
        _ => (text.strip_suffix('?').map(str::trim).filter(|key| !key.is_empty()).unwrap_or(text), None),
    }
}

#[cfg(test)]
mod tests {
    use super::operation;
    use paxos_engine::node::Value;
    use paxos_protocols::log::{KeyValue, StateMachine};

    #[test]
    fn parses_operations_like_the_store() {
        let value = |text: &str| Value::new(text).expect("a value");
        for text in ["x=1", " x = 1 ", "x=", "x?", "x", "x ?", "x?=1", "a=b=c", "=", "=1", "?", "x??", "incr x"] {
            let (key, set) = operation(text);
            let mut store = KeyValue::default();
            store.apply(&value(&format!("{key}=before")));
            let held = store.get(&value(key)).cloned();
            assert_eq!(store.apply(&value(text)), held, "“{text}” returns the old value of “{key}”");
            assert_eq!(KeyValue::only_reads(&value(text)), set.is_none(), "“{text}”");
            let after = set.map_or(held, |set| Value::new(set).ok());
            assert_eq!(store.get(&value(key)), after.as_ref(), "the value of “{key}” after “{text}”");
        }
    }
}
