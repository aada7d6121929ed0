//! Runs Multi-Paxos in virtual time under random faults, then heals the cluster. Every property must hold, every
//! acknowledged command must survive, and recovery must finish in time. `PAXOS_LONG=1` plays 3,000 seeds.

use crate::common::faults;
use crate::common::log;
use crate::common::long::usual_long_or_documented;
use faults::{Faults, applied_counts};
use log::{Node, acknowledged};
use paxos_engine::node::Quorums;
use paxos_engine::sim::Simulation;
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::{self, Property};
use paxos_protocols::multipaxos::Config;
use std::collections::BTreeSet;

const SERVERS: u8 = 5;
const CLIENTS: u8 = 3;

/// The time limit after healing for all clients to get answers and all servers to catch up.
const PROGRESS_WITHIN_TICKS: u64 = 1_000;

/// The time limit with leases. It is longer because candidates must retry until the grants expire.
const PROGRESS_WITH_LEASES_TICKS: u64 = 2_000;

const FAULTS: Faults = Faults {
    servers: SERVERS,
    clients: CLIENTS,
    pace_ticks: 40,
    weights: [20, 1, 2, 4, 1, 1, 1, 3, 1],
    loss_percent: (20, 40),
    reads: true,
    disk_ticks: 0,
};

fn check_state(state: &Simulation<Node>, acknowledged: &BTreeSet<String>) {
    let (world, ledger) = (state.world(), state.world().ledger());
    let quorums = world.config().quorums;
    for property in Property::of(ProtocolName::MultiPaxos) {
        assert_eq!(property.check(ledger, quorums, SERVERS), None, "{property:?}");
    }
    let chosen = world::chosen(ledger, quorums);
    let read = |command: &String| ledger.reads().answered().iter().any(|read| read.value.as_str().ends_with(command));
    for command in acknowledged.iter().filter(|command| !read(command)) {
        assert!(chosen.iter().any(|chosen| chosen.vote.value.as_str().ends_with(command)), "{command} is lost");
    }
}

/// Plays one seed. Returns the recovery time in ticks and the number of applied slots.
fn play(seed: u64, config: &Config) -> (u64, u64) {
    let patience = if config.lease { PROGRESS_WITH_LEASES_TICKS } else { PROGRESS_WITHIN_TICKS };
    let mut told = BTreeSet::new();
    let (state, ticks) = FAULTS.play::<Node>(
        seed,
        config,
        patience,
        |_| Vec::new(),
        |event| told.extend(acknowledged(&event.performed)),
    );
    check_state(&state, &told);
    (ticks, applied_counts(&state).max().unwrap_or_default())
}

#[test]
fn the_cluster_is_safe_under_faults_and_recovers_in_time() {
    let seeds = usual_long_or_documented(100, 3_000, 10_000);
    let plain = Config::majorities(SERVERS, CLIENTS);
    let small = Config { window: 2, snapshot_every: Some(5), ..plain.clone() };
    let leased = Config { lease: true, ..plain.clone() };
    let flexible = Config { quorums: Quorums { phase1: 4, phase2: 2 }, ..plain.clone() };
    let (mut latest, mut slots) = (0, 0);
    for seed in 0..seeds {
        let (ticks, count) = play(seed, [&plain, &small, &leased, &flexible][(seed % 4) as usize]);
        latest = latest.max(ticks);
        slots += count;
    }
    eprintln!("{seeds} seeds, {slots} slots; recovered within {latest} ticks after healing");
    assert!(slots > 10 * seeds, "only {slots}");
}
