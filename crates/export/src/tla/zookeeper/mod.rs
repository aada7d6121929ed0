//! Fills in the TLA+ template for ZooKeeper.

mod commands;

use crate::tla::{TlaExport, TlaModule, requests};
use paxos_protocols::zookeeper::{BroadcastLayer, ZooKeeper};

impl TlaExport for ZooKeeper {
    const MODULE: Option<&'static TlaModule> = Some(&MODULE);
}

/// Zab's TLA+ module, which supplies the `broadcast` fragments and their constants.
const BASE: &TlaModule = BroadcastLayer::MODULE.expect("the broadcast layer has a TLA+ module");

const MODULE: TlaModule = TlaModule {
    name: "ZooKeeper",
    template: include_str!("zookeeper.tla"),
    holds: |session, word| match word {
        "sessions" => true,
        "programs" => commands::has_programs(&requests::all(session)),
        "rights" => commands::needs_acls(&requests::all(session)),
        "errands" => commands::has_recursive_commands(&requests::all(session)),
        "redo" => commands::has_redo(&requests::all(session)),
        "texts" => commands::needs_name_spelling(&requests::all(session)),
        word => (BASE.holds)(session, word),
    },
    insert: |session, word| match word {
        "requests" => {
            let with_acls = commands::needs_acls(&requests::all(session));
            requests::lines(session, |client, line| {
                let record = commands::record(client, line, with_acls, session.scenario().settings.node_count);
                format!("{}, wish |-> {record}", requests::common_fields(client, line))
            })
        }
        "addresses" => commands::addresses(&requests::all(session), session.scenario().settings.client_count),
        "zookeeper/texts" => include_str!("texts.tla").to_owned(),
        "zookeeper/tree" => include_str!("tree.tla").to_owned(),
        "zookeeper/watches" => include_str!("watches.tla").to_owned(),
        "zookeeper/servers" => include_str!("servers.tla").to_owned(),
        "zookeeper/leader" => include_str!("leader.tla").to_owned(),
        "zookeeper/programs" => include_str!("programs.tla").to_owned(),
        "zookeeper/errands" => include_str!("errands.tla").to_owned(),
        "zookeeper/clients" => include_str!("clients.tla").to_owned(),
        fragment => (BASE.insert)(session, fragment),
    },
    constants: |settings, budget| {
        let mut constants = (BASE.constants)(settings, budget);
        constants.extend([("Steps", STEPS), ("Pings", 0)]);
        constants
    },
};

/// The default search depth. With two servers, opening a session takes 14 steps.
const STEPS: usize = 30;
