//! Fills in the TLA+ template for ZooKeeper.

mod commands;

pub(crate) use crate::export::tla::{TlaModule, requests};
use crate::protocols::zab::tla as zab;

pub(crate) const MODULE: TlaModule = TlaModule {
    name: "ZooKeeper",
    template: include_str!("zookeeper.tla"),
    holds: |session, word| match word {
        "sessions" => true,
        "programs" => commands::has_programs(&requests::all(session)),
        "rights" => commands::needs_acls(&requests::all(session)),
        "errands" => commands::has_recursive_commands(&requests::all(session)),
        "redo" => commands::has_redo(&requests::all(session)),
        "texts" => commands::needs_name_spelling(&requests::all(session)),
        word => zab::holds(session, word),
    },
    insert: |session, word| match word {
        "requests" => {
            let about_rights = commands::needs_acls(&requests::all(session));
            requests::lines(session, |client, line| {
                let wish = commands::record(client, line, about_rights, session.scenario().settings.node_count);
                format!("{}, wish |-> {wish}", requests::common_fields(client, line))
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
        piece => zab::broadcast(piece),
    },
    constants: |settings, allowance| {
        let mut constants = zab::constants(settings, allowance);
        constants.extend([("Steps", STEPS), ("Pings", 0)]);
        constants
    },
};

/// The default search depth. With two servers, opening a session takes 14 steps.
const STEPS: usize = 30;
