//! Runs Zab in virtual time under random faults, then heals the cluster. Every property must hold, every acknowledged
//! command must survive, and recovery must finish in time. `PAXOS_LONG=1` plays 3,000 seeds.

use crate::common::faults;
use crate::common::long::usual_long_or_documented;
use crate::common::zab;
use faults::{Faults, applied_counts};
use paxos_engine::node::{Effect, NodeId, Quorums};
use paxos_engine::sim::{Event, SimEventKind, Simulation};
use paxos_engine::world::Property;
use paxos_protocols::zab::{Config, KeyValue, LeaderPhase, Message, Reason, Server, StoreMessage, ZabRole};
use std::collections::BTreeSet;
use zab::{Node, broken};

const SERVERS: u8 = 5;
const CLIENTS: u8 = 3;

/// The time limit after healing for all clients to get answers and all servers to catch up.
const PROGRESS_WITHIN_TICKS: u64 = 1_000;

const FAULTS: Faults = Faults {
    servers: SERVERS,
    clients: CLIENTS,
    pace_ticks: 60,
    weights: [24, 1, 1, 4, 1, 1, 1, 4, 1],
    loss_percent: (10, 15),
    reads: false,
    disk_ticks: 0,
};

fn servers(state: &Simulation<Node>) -> impl Iterator<Item = (NodeId, &Server<KeyValue>)> {
    let running = |id| state.world().host(id).and_then(|place| place.running.as_ref());
    NodeId::all(state.world().config().servers).filter_map(move |id| Some((id, running(id)?.node.server()?)))
}

/// Returns the servers that have accepted a higher epoch than the primary's. As in ZooKeeper, they refuse to follow it.
fn shut_out(state: &Simulation<Node>) -> Vec<NodeId> {
    let epoch_as_primary = |server: &Server<KeyValue>| match server.role() {
        ZabRole::Leading(leading) if leading.stage == LeaderPhase::Broadcast => leading.epoch,
        _ => None,
    };
    let Some(epoch) = servers(state).filter_map(|(_, server)| epoch_as_primary(server)).max() else { return vec![] };
    servers(state).filter(|(_, server)| server.disk().accepted_epoch > epoch).map(|(id, _)| id).collect()
}

/// The observations from one run.
#[derive(Default)]
struct Run {
    acknowledged: BTreeSet<(NodeId, u32)>,
    established: u64,
    broken_connections: u64,
}

impl Run {
    fn note(&mut self, event: &Event<Node>) {
        self.broken_connections += u64::from(matches!(event.what, SimEventKind::Noticed(_)));
        for performed in &event.performed {
            match &performed.effect {
                Effect::Send { to, message: Message::Talk(StoreMessage::Reply { sequence, .. }) } => {
                    self.acknowledged.insert((*to, *sequence));
                }
                Effect::Explain(Reason::Established { .. }) => self.established += 1,
                _ => {}
            }
        }
    }
}

fn check_state(state: &Simulation<Node>, run: &Run) {
    assert_eq!(broken(state.world()), None);
    let world = state.world();
    let quorums = Quorums::majorities(world.config().voters());
    assert_eq!(Property::EqualStates.check(world.ledger(), quorums, world.acceptor_count()), None);
    let shut_out = shut_out(state);
    for (client, sequence) in &run.acknowledged {
        for (_, server) in servers(state).filter(|(id, _)| !shut_out.contains(id)) {
            let answered = server.applied().answered(*client);
            assert!(answered.is_some_and(|answered| answered.sequence >= *sequence), "{client}.{sequence} is lost");
        }
    }
}

/// Plays one seed. Returns the recovery time in ticks, the observations and the number of applied transactions.
fn play(faults: &Faults, seed: u64, config: &Config) -> (u64, Run, u64) {
    let mut run = Run::default();
    let (state, ticks) = faults.play::<Node>(seed, config, PROGRESS_WITHIN_TICKS, shut_out, |event| run.note(event));
    check_state(&state, &run);
    (ticks, run, applied_counts(&state).max().unwrap_or_default())
}

#[test]
fn the_cluster_is_safe_under_faults_and_recovers_in_time() {
    let seeds = usual_long_or_documented(100, 3_000, 10_000);
    let plain = Config::majorities(SERVERS, CLIENTS);
    let small = Config { committed_log: 3, snapshot_every: Some(5), ..plain.clone() };
    let observed = Config { observers: 2, ..small.clone() };
    let (mut latest, mut count, mut established, mut noticed) = (0, 0, 0, 0);
    for seed in 0..seeds {
        let config = [&plain, &small, &observed][seed as usize % 3];
        let (ticks, run, transactions) = play(&FAULTS, seed, config);
        latest = latest.max(ticks);
        count += transactions;
        established += run.established;
        noticed += run.broken_connections;
    }
    eprintln!(
        "{seeds} seeds, {count} transactions, {established} primaries, {noticed} close notifications; recovered within {latest} ticks \
         after healing"
    );
    assert!(count > 5 * seeds && established > 2 * seeds, "only {count} transactions, {established} primaries");
}

/// Disk writes can be slower than messages, and pauses can exceed the timeout.
#[test]
fn the_cluster_is_safe_with_slow_disks_and_pauses() {
    let seeds = usual_long_or_documented(60, 3_000, 10_000);
    let faults = Faults { disk_ticks: 100, weights: [24, 1, 3, 4, 1, 1, 1, 4, 1], ..FAULTS };
    let plain = Config { late_disks: true, ..Config::majorities(SERVERS, CLIENTS) };
    let small = Config { committed_log: 3, snapshot_every: Some(5), observers: 1, ..plain.clone() };
    let mut count = 0;
    for seed in 0..seeds {
        let (_, _, transactions) = play(&faults, seed, if seed % 2 == 0 { &plain } else { &small });
        count += transactions;
    }
    assert!(count > 4 * seeds, "only {count} transactions");
}

/// In this run, n2 and n4 accept epoch 8 without a quorum. Then n1 and n3 establish epoch 6 and answer every client.
#[test]
fn a_server_that_accepted_a_higher_epoch_cannot_follow_the_primary() {
    let config =
        Config { committed_log: 3, snapshot_every: Some(5), observers: 2, ..Config::majorities(SERVERS, CLIENTS) };
    let (state, _) = FAULTS.play::<Node>(596, &config, PROGRESS_WITHIN_TICKS, shut_out, |_| {});
    assert_eq!(shut_out(&state).into_iter().map(NodeId::number).collect::<Vec<_>>(), [2, 4]);
    assert_eq!(applied_counts(&state).collect::<Vec<_>>(), [15, 10, 15, 11, 15]);
}
