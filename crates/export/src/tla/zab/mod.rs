//! Fills in the TLA+ template for Zab. ZooKeeper's template shares the `broadcast` fragments.

use crate::tla::{TlaExport, TlaModule, requests, text};
use paxos_engine::node::Value;
use paxos_engine::search::SearchBudget;
use paxos_protocols::log::KeyValue;
use paxos_protocols::zab::Zab;
use paxos_session::Session;
use paxos_session::scenario::Settings;

impl TlaExport for Zab<KeyValue> {
    const MODULE: Option<&'static TlaModule> = Some(&MODULE);
}

const MODULE: TlaModule = TlaModule {
    name: "Zab",
    template: include_str!("zab.tla"),
    holds,
    insert: |session, word| match word {
        "requests" => {
            requests::lines(session, |client, value| requests::common_fields(client, value) + ", " + &fields(value))
        }
        fragment => broadcast(fragment),
    },
    constants,
};

/// Returns the template fragment with this name.
fn broadcast(fragment: &str) -> String {
    let text = match fragment {
        "broadcast/ground" => include_str!("broadcast/ground.tla"),
        "broadcast/histories" => include_str!("broadcast/histories.tla"),
        "broadcast/phases" => include_str!("broadcast/phases.tla"),
        "broadcast/steps" => include_str!("broadcast/steps.tla"),
        "broadcast/order" => include_str!("broadcast/order.tla"),
        _ => "",
    };
    text.to_owned()
}

/// Evaluates a template condition used in the `broadcast` fragments.
fn holds(session: &Session, word: &str) -> bool {
    let settings = &session.scenario().settings;
    match word {
        "observers" => settings.observer_count > 0,
        "snapshots" => settings.snapshot_every.is_some(),
        "disk" => settings.disk.is_some(),
        _ => false,
    }
}

fn constants(settings: &Settings, budget: SearchBudget) -> Vec<(&'static str, usize)> {
    let mut constants = vec![
        ("Servers", usize::from(settings.node_count)),
        ("Observers", usize::from(settings.observer_count)),
        ("Clients", usize::from(settings.client_count)),
    ];
    constants.extend(settings.snapshot_every.map(|count| ("Snapshots", count as usize)));
    constants.extend([
        ("Looks", usize::from(budget.ballots)),
        ("Crashes", usize::from(budget.crashes)),
        ("Wipes", usize::from(budget.wipes)),
        ("Breaks", usize::from(budget.breaks)),
    ]);
    constants
}

/// Returns the record fields for an operation on the key-value store.
fn fields(operation: &Value) -> String {
    let (key, set) = requests::operation(operation.as_str());
    let reads = if set.is_none() { "TRUE" } else { "FALSE" };
    format!("key |-> {}, value |-> {}, reads |-> {reads}", text::string(key), text::string(set.unwrap_or_default()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use paxos_protocols::log::StateMachine;

    #[test]
    fn record_fields_match_the_behaviour_of_the_store() {
        let value = |text: &str| Value::new(text).expect("a value");
        for operation in ["x", "x?", "x ?", "?", "=", "=1", "x=1", "x = 1", "x=", "x?=1", "x=1=2", "x??"] {
            let fields = fields(&value(operation));
            assert_eq!(fields.ends_with("TRUE"), KeyValue::only_reads(&value(operation)), "{operation}: {fields}");
            // An operation touches only its key, so a store with just that key shows the whole effect.
            let key = fields.split('"').nth(1).expect("a key");
            let mut store = KeyValue::default();
            store.apply(&value(&format!("{key}=0")));
            let Some(held) = store.get(&value(key)).cloned() else { continue };
            assert_eq!(store.apply(&value(operation)), Some(held), "{operation}: {fields}");
            let holds = store.get(&value(key)).map_or("", Value::as_str);
            let expected = if fields.ends_with("TRUE") { "0" } else { fields.split('"').nth(3).expect("a value") };
            assert_eq!(holds, expected, "{operation}: {fields}");
        }
    }
}
