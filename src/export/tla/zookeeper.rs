//! Fills in the TLA+ template for ZooKeeper.

mod wish;

use super::{TlaModule, requests, zab};

pub(super) const MODULE: TlaModule = TlaModule {
    name: "ZooKeeper",
    template: include_str!("zookeeper.tla"),
    holds: |session, word| match word {
        "sessions" => true,
        "programs" => wish::has_programs(&requests::all(session)),
        "rights" => wish::needs_acls(&requests::all(session)),
        "errands" => wish::has_recursive_commands(&requests::all(session)),
        "redo" => wish::has_redo(&requests::all(session)),
        "texts" => wish::needs_name_spelling(&requests::all(session)),
        word => zab::holds(session, word),
    },
    insert: |session, word| match word {
        "requests" => {
            let about_rights = wish::needs_acls(&requests::all(session));
            requests::lines(session, |client, line| {
                let wish = wish::record(client, line, about_rights, session.scenario().settings.node_count);
                format!("{}, wish |-> {wish}", requests::common_fields(client, line))
            })
        }
        "addresses" => wish::addresses(&requests::all(session), session.scenario().settings.client_count),
        "zookeeper/texts" => include_str!("zookeeper/texts.tla").to_owned(),
        "zookeeper/tree" => include_str!("zookeeper/tree.tla").to_owned(),
        "zookeeper/watches" => include_str!("zookeeper/watches.tla").to_owned(),
        "zookeeper/servers" => include_str!("zookeeper/servers.tla").to_owned(),
        "zookeeper/leader" => include_str!("zookeeper/leader.tla").to_owned(),
        "zookeeper/programs" => include_str!("zookeeper/programs.tla").to_owned(),
        "zookeeper/errands" => include_str!("zookeeper/errands.tla").to_owned(),
        "zookeeper/clients" => include_str!("zookeeper/clients.tla").to_owned(),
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
