//! Fills in the TLA+ template for Multi-Paxos.

use crate::tla::{TlaExport, TlaModule, log, requests};
use paxos_engine::node::Protocol;
use paxos_engine::sim::Percentage;
use paxos_protocols::log::KeyValue;
use paxos_protocols::multipaxos::MultiPaxos;
use paxos_session::Session;
use paxos_session::scenario::ScenarioProtocol;

impl TlaExport for MultiPaxos<KeyValue> {
    const MODULE: Option<&'static TlaModule> = Some(&MODULE);
}

const MODULE: TlaModule = TlaModule {
    name: "MultiPaxos",
    template: include_str!("multipaxos.tla"),
    holds: |session, word| {
        let settings = &session.scenario().settings;
        match word {
            "snapshots" => settings.snapshot_every.is_some() || settings.membership.is_some(),
            "snapshot-every" => settings.snapshot_every.is_some(),
            "alpha" => settings.membership.is_some(),
            "lease" => settings.lease,
            "drift" => settings.drift != Percentage::default(),
            _ => false,
        }
    },
    insert: |session, word| match word {
        "multipaxos/leases" => include_str!("leases.tla").to_owned(),
        "multipaxos/leading" => include_str!("leading.tla").to_owned(),
        "multipaxos/properties" => include_str!("properties.tla").to_owned(),
        "multipaxos/voting" => include_str!("voting.tla").to_owned(),
        "requests" => requests_definition(session),
        _ => log::part(word).to_owned(),
    },
    constants: |settings, budget| {
        let quorums = settings.effective_quorums();
        let mut constants = vec![
            ("Servers", usize::from(settings.node_count)),
            ("Clients", usize::from(settings.client_count)),
            ("PromisesNeeded", usize::from(quorums.phase1)),
            ("VotesNeeded", usize::from(quorums.phase2)),
            ("Window", usize::from(settings.window)),
            ("Ballots", usize::from(budget.ballots)),
            ("Crashes", usize::from(budget.crashes)),
            ("Wipes", usize::from(budget.wipes)),
        ];
        constants.extend(settings.snapshot_every.map(|slots| ("SnapshotEvery", slots as usize)));
        if let Some(membership) = settings.membership {
            constants.extend([("Alpha", usize::from(membership.alpha)), ("Members", usize::from(membership.first))]);
        }
        constants
    },
};

/// Defines `Requests`. If membership can change, each request also states its effect on the voters.
fn requests_definition(session: &Session) -> String {
    let may_change = session.scenario().settings.membership.is_some();
    let config = MultiPaxos::<KeyValue>::config(&session.scenario().settings);
    requests::lines(session, |client, command| {
        log::store_fields(client, command, MultiPaxos::<KeyValue>::access(&config, command))
            + &if may_change { log::change_fields(command) } else { String::new() }
    })
}
