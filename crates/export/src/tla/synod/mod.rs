//! Fills in the TLA+ template for the Synod protocol.

use crate::tla::{TlaExport, TlaModule, requests, text};
use paxos_engine::node::{NodeId, Value};
use paxos_protocols::synod::{Learning, Synod};

impl TlaExport for Synod {
    const MODULE: Option<&'static TlaModule> = Some(&MODULE);
}

const MODULE: TlaModule = TlaModule {
    name: "Synod",
    template: include_str!("synod.tla"),
    holds: |session, word| word == "learning-votes" && session.scenario().settings.learning == Learning::Votes,
    insert: |session, word| {
        let fields = |node: NodeId, value: &Value| {
            format!("node |-> {}, value |-> {}", node.number(), text::string(value.as_str()))
        };
        if word == "requests" { requests::lines(session, fields) } else { values_line(&requests::all(session)) }
    },
    constants: |settings, budget| {
        let quorums = settings.effective_quorums();
        vec![
            ("Nodes", usize::from(settings.node_count)),
            ("PromisesNeeded", usize::from(quorums.phase1)),
            ("VotesNeeded", usize::from(quorums.phase2)),
            ("Ballots", usize::from(budget.ballots)),
            ("Crashes", usize::from(budget.crashes)),
            ("Wipes", usize::from(budget.wipes)),
        ]
    },
};

/// Defines `ValuesInOrder`, the sorted sequence of values. The model needs it because TLA+ has no order on strings.
fn values_line(requests: &[(NodeId, Value)]) -> String {
    let mut values: Vec<&Value> = requests.iter().map(|(_, value)| value).collect();
    values.sort_unstable();
    values.dedup();
    let values: Vec<String> = values.into_iter().map(|value| text::string(value.as_str())).collect();
    format!("ValuesInOrder == <<{}>>\n", values.join(", "))
}
