//! Tests the six properties of primary order atomic broadcast, and the invariants behind their proofs, from F.
//! Junqueira, B. Reed, M. Serafini, *Zab: High-performance broadcast for primary-backup systems* (DSN 2011), section
//! III.
//!
//! Each claim is restated here in the paper's terms, independently of the engine's property checks, and tested on
//! random walks. The last two tests show that each check can fail.
//!
//! In the paper, ⟨v, z⟩ is a transaction with value v and zxid z, and f.p is the last epoch a follower acknowledged.

use crate::common::dice::Dice;
use crate::common::long::usual_or_long;
use crate::common::zab;
use crate::common::zab_walk;
use paxos_engine::node::{Effect, NodeId, Transaction, Variant, majority};
use paxos_engine::world::{Action, NetworkKind, Step, StepOutcome, World};
use paxos_protocols::zab::{Config, KeyValue, Reason, SnapPayload, Write, Zxid};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use zab::{Cluster, Node, node, oracle, value, with_mistake};
use zab_walk::random_step;

/// A transaction that a primary broadcast.
struct Broadcast {
    transaction: Transaction,
    primary: NodeId,
    /// The transactions that the primary had delivered before this broadcast.
    had: BTreeSet<Transaction>,
    /// Whether the sender was the established primary of the epoch.
    established: bool,
}

/// An action of a follower.
enum FollowerAction {
    /// Stored its acknowledgement of NEWEPOCH for this epoch.
    Acknowledges(u32),
    /// Accepted a proposal in phase 3. The second field is the last epoch that the follower had acknowledged (f.p).
    Accepts(Zxid, u32),
}

/// The observations from one walk.
#[derive(Default)]
struct Record {
    broadcast: Vec<Broadcast>,
    /// Each server's delivered transactions, by slot. After a crash, a server must deliver the same sequence again.
    delivered: BTreeMap<NodeId, Vec<Transaction>>,
    /// The servers that delivered two different transactions in one slot.
    inconsistent_servers: BTreeSet<NodeId>,
    /// Each server's delivered transactions since its last start.
    since_start: BTreeMap<NodeId, Vec<Transaction>>,
    /// Transactions that were delivered before a quorum had logged them, each with its number of logged copies.
    delivered_too_early: Vec<(Transaction, usize)>,
    logged: BTreeMap<Transaction, BTreeSet<NodeId>>,
    /// Each established epoch, with its primary and its initial history.
    established: Vec<(u32, NodeId, Vec<Zxid>)>,
    committed: BTreeSet<Zxid>,
    follower_actions: BTreeMap<NodeId, Vec<FollowerAction>>,
    crashes: usize,
}

impl Record {
    fn note(&mut self, before: &Cluster, step: &Step<Node>, outcome: &StepOutcome<Node>, world: &Cluster) {
        let server = step.action.node();
        let f_p = before.host(server).map_or(0, |place| place.disk.accepted_epoch);
        let performed = outcome.performed.iter().map(|performed| &performed.effect);
        performed.for_each(|effect| self.note_effect(server, f_p, effect, world));
        let installed = outcome.performed.iter().find_map(|performed| match &performed.effect {
            Effect::Persist(Write::Installed(history)) => Some(history),
            _ => None,
        });
        if let (Some(history), Action::Deliver(envelope)) = (installed, &step.action) {
            self.install_snapshot(envelope.from, server, history);
        }
        if matches!(step.action, Action::Crash(_)) || outcome.crashed_after.is_some() {
            self.crashes += 1;
            // Transactions in the stored snapshot count as delivered after the restart.
            let kept = world.host(server).map_or(0, |place| place.disk.snapshot().count as usize);
            let ever = self.delivered.get(&server).into_iter().flatten();
            self.since_start.insert(server, ever.take(kept).cloned().collect());
        }
    }

    /// Records an installed snapshot. The receiver is treated as having delivered all the transactions in it.
    fn install_snapshot(&mut self, from: NodeId, server: NodeId, history: &SnapPayload<KeyValue>) {
        for txn in &history.log {
            self.logged.entry(txn.transaction()).or_default().insert(server);
        }
        let count = history.snapshot.count as usize;
        let theirs = self.delivered.get(&from).map_or(Vec::new(), |theirs| theirs[..count].to_vec());
        let ever = self.delivered.entry(server).or_default();
        let both = count.min(ever.len());
        if theirs[..both] != ever[..both] {
            self.inconsistent_servers.insert(server);
        }
        ever.extend_from_slice(&theirs[both..]);
        let since_start = self.since_start.entry(server).or_default();
        if since_start.len() < count {
            *since_start = theirs;
        }
    }

    fn note_effect(&mut self, server: NodeId, f_p: u32, effect: &Effect<Node>, world: &Cluster) {
        match effect {
            Effect::Persist(Write::AcceptedEpoch(epoch)) => {
                self.follower_actions.entry(server).or_default().push(FollowerAction::Acknowledges(*epoch));
            }
            Effect::Persist(Write::Logged(txn)) => {
                self.logged.entry(txn.transaction()).or_default().insert(server);
            }
            Effect::Explain(Reason::Logs { txn }) => {
                self.follower_actions.entry(server).or_default().push(FollowerAction::Accepts(txn.zxid, f_p));
            }
            Effect::Explain(Reason::Proposes { txn, .. }) => {
                let transaction = txn.transaction();
                let mut primaries = self.established.iter();
                let established = primaries.any(|(epoch, by, _)| (*epoch, *by) == (transaction.epoch, server));
                let had = self.since_start.get(&server).into_iter().flatten().cloned().collect();
                self.broadcast.push(Broadcast { transaction, primary: server, had, established });
            }
            Effect::Explain(Reason::Commits { zxid, .. }) => {
                self.committed.insert(*zxid);
            }
            Effect::Explain(Reason::Established { epoch, .. }) => {
                let disk = &world.host(server).expect("the node exists").disk;
                let before = self.delivered.get(&server).into_iter().flatten().take(disk.first() as usize);
                let before = before.map(|txn| Zxid::new(txn.epoch, txn.counter));
                let history = before.chain(disk.log().map(|txn| txn.zxid)).collect();
                self.established.push((*epoch, server, history));
            }
            Effect::Explain(Reason::Delivered { place, txn, .. }) => {
                self.deliver(server, *place as usize, txn.transaction(), world.config().voters());
            }
            _ => {}
        }
    }

    fn deliver(&mut self, server: NodeId, place: usize, transaction: Transaction, voters: u8) {
        let backed = self.logged.get(&transaction).map_or(0, BTreeSet::len);
        if backed < usize::from(majority(voters)) {
            self.delivered_too_early.push((transaction.clone(), backed));
        }
        let since_start = self.since_start.entry(server).or_default();
        since_start.truncate(place);
        since_start.push(transaction.clone());
        let ever = self.delivered.entry(server).or_default();
        match ever.get(place) {
            Some(other) if *other != transaction => drop(self.inconsistent_servers.insert(server)),
            Some(_) => {}
            None => ever.push(transaction),
        }
    }

    fn orders(&self) -> impl Iterator<Item = &Vec<Transaction>> + Clone {
        self.delivered.values()
    }
}

type Claim = fn(&Record) -> bool;

/// Whether the second transaction appears in the sequence without the first one before it.
fn lacks_before(order: &[Transaction], first: &Transaction, second: &Transaction) -> bool {
    let at = |one: &Transaction| order.iter().position(|other| other == one);
    at(second).is_some_and(|second| at(first).is_none_or(|first| first > second))
}

/// "If some process delivers ⟨v, z⟩, then some process has broadcast ⟨v, z⟩."
fn integrity(record: &Record) -> bool {
    let broadcast: BTreeSet<_> = record.broadcast.iter().map(|broadcast| &broadcast.transaction).collect();
    record.orders().flatten().all(|transaction| broadcast.contains(transaction))
}

/// "If some process delivers ⟨v, z⟩ before ⟨v', z'⟩, then any process that delivers ⟨v', z'⟩ must also deliver ⟨v, z⟩
/// and deliver ⟨v, z⟩ before ⟨v', z'⟩." By transitivity, checking adjacent pairs is enough.
fn total_order(record: &Record) -> bool {
    let mut pairs = record.orders().flat_map(|order| order.windows(2));
    let kept = pairs.all(|pair| !record.orders().any(|order| lacks_before(order, &pair[0], &pair[1])));
    kept && record.inconsistent_servers.is_empty()
}

/// "If some process p delivers ⟨v, z⟩ and some process q delivers ⟨v', z'⟩, then either p delivers ⟨v', z'⟩ or q
/// delivers ⟨v, z⟩."
fn agreement(record: &Record) -> bool {
    let sets: Vec<BTreeSet<_>> = record.orders().map(|order| order.iter().collect()).collect();
    sets.iter().all(|p| sets.iter().all(|q| p.is_subset(q) || q.is_subset(p)))
}

/// "If a primary broadcasts ⟨v, z⟩ before it broadcasts ⟨v', z'⟩, then a process that delivers ⟨v', z'⟩ must also
/// deliver ⟨v, z⟩ before ⟨v', z'⟩."
fn local_primary_order(record: &Record) -> bool {
    let mut by_primary = BTreeMap::<_, Vec<_>>::new();
    for broadcast in &record.broadcast {
        by_primary.entry((broadcast.transaction.epoch, broadcast.primary)).or_default().push(&broadcast.transaction);
    }
    let mut pairs = by_primary.values().flat_map(|all| all.windows(2));
    pairs.all(|pair| !record.orders().any(|order| lacks_before(order, pair[0], pair[1])))
}

/// "A primary ρ broadcasts ⟨v, z⟩, and a primary ρ' after ρ broadcasts ⟨v', z'⟩. If a process delivers both, then it
/// must deliver ⟨v, z⟩ before ⟨v', z'⟩."
fn global_primary_order(record: &Record) -> bool {
    record.orders().all(|order| order.windows(2).all(|pair| pair[0].epoch <= pair[1].epoch))
}

/// "If a primary ρ of epoch e broadcasts ⟨v, z⟩, and some process delivers ⟨v', z'⟩ such that ⟨v', z'⟩ has been
/// broadcast by a primary of epoch e' < e, then ρ must deliver ⟨v', z'⟩ before it broadcasts ⟨v, z⟩."
fn primary_integrity(record: &Record) -> bool {
    let delivered: BTreeSet<_> = record.orders().flatten().collect();
    record.broadcast.iter().all(|Broadcast { transaction, had, .. }| {
        delivered.iter().all(|earlier| earlier.epoch >= transaction.epoch || had.contains(*earlier))
    })
}

/// An initial history has every transaction that was ever committed in an earlier epoch.
fn initial_history_has_what_was_committed(record: &Record) -> bool {
    record.established.iter().all(|(epoch, _, history)| {
        let mut earlier = record.committed.iter().filter(|zxid| zxid.epoch < *epoch);
        earlier.all(|zxid| history.contains(zxid))
    })
}

fn one_primary_of_an_epoch(record: &Record) -> bool {
    let mut primaries = BTreeMap::new();
    record.established.iter().all(|(epoch, primary, _)| *primaries.entry(epoch).or_insert(primary) == primary)
}

/// A follower acknowledges strictly increasing epochs. In phase 3 it accepts only proposals of the last epoch that it
/// acknowledged (f.p).
fn accepted_only_in_the_acknowledged_epoch(record: &Record) -> bool {
    record.follower_actions.values().all(|deeds| {
        let mut acknowledged = 0;
        deeds.iter().all(|deed| match deed {
            FollowerAction::Acknowledges(epoch) => {
                let is_later = *epoch > acknowledged;
                acknowledged = *epoch;
                is_later
            }
            FollowerAction::Accepts(zxid, f_p) => zxid.epoch == *f_p && *f_p == acknowledged,
        })
    })
}

fn delivered_only_with_a_quorum(record: &Record) -> bool {
    record.delivered_too_early.is_empty()
}

/// Only an established primary broadcasts, and it numbers the transactions of its epoch consecutively from 1.
fn broadcast_only_once_established_and_in_order(record: &Record) -> bool {
    let mut counters = BTreeMap::<_, u32>::new();
    record.broadcast.iter().all(|Broadcast { transaction, primary, established, .. }| {
        let counter = counters.entry((transaction.epoch, *primary)).or_default();
        *counter += 1;
        *established && transaction.counter == *counter
    })
}

fn walk(config: &Config, seed: u64, steps: usize) -> Record {
    let mut world: Cluster = World::new(config.clone(), NetworkKind::Bag);
    let (mut dice, mut record) = (Dice(seed), Record::default());
    for _ in 0..steps {
        let Some(step) = random_step(&world, &mut dice, 150) else { break };
        let before = world.clone();
        let outcome = world.apply(&step).unwrap_or_else(|error| panic!("{error:?}: {step:?}"));
        record.note(&before, &step, &outcome, &world);
    }
    record
}

const STEPS: usize = 2_000;

/// Returns the shared walks. They include loss, duplication, reordering, broken connections and crashes during a step.
fn walks() -> &'static [Record] {
    static WALKS: OnceLock<Vec<Record>> = OnceLock::new();
    WALKS.get_or_init(|| {
        let seeds = usual_or_long(30, 300);
        let configs = [Config::majorities(3, 2), oracle(3, 2), Config::majorities(5, 3), oracle(5, 3)];
        let walks = configs.iter().flat_map(|config| (0..seeds).map(move |seed| walk(config, seed, STEPS)));
        walks.collect()
    })
}

#[track_caller]
fn check(property: Claim) {
    for (number, record) in walks().iter().enumerate() {
        assert!(property(record), "walk {number}");
    }
}

#[test]
fn the_walks_include_lost_transactions_leader_changes_and_crashes() {
    let walks = walks();
    let sum = |count: fn(&Record) -> usize| walks.iter().map(count).sum::<usize>();
    let lost = |record: &Record| {
        let delivered: BTreeSet<_> = record.orders().flatten().collect();
        record.broadcast.iter().filter(|broadcast| !delivered.contains(&broadcast.transaction)).count()
    };
    let (broadcast, established) = (sum(|record| record.broadcast.len()), sum(|record| record.established.len()));
    let (lost, crashes) = (sum(lost), sum(|record| record.crashes));
    let furthest = sum(|record| record.orders().map(Vec::len).max().unwrap_or_default());
    eprintln!(
        "{broadcast} broadcast, {lost} of them lost, {furthest} delivered, {established} primaries, {crashes} crashes"
    );
    assert!(broadcast > 10 * walks.len() && lost > walks.len(), "{broadcast}, {lost}");
    assert!(established > 3 * walks.len() && crashes > walks.len(), "{established}, {crashes}");
}

// ----- III: primary order atomic broadcast

#[test]
fn s3_integrity() {
    check(integrity);
}

#[test]
fn s3_total_order() {
    check(total_order);
}

#[test]
fn s3_agreement() {
    check(agreement);
}

#[test]
fn s3_local_primary_order() {
    check(local_primary_order);
}

#[test]
fn s3_global_primary_order() {
    check(global_primary_order);
}

#[test]
fn s3_primary_integrity() {
    check(primary_integrity);
}

// ----- invariants from the paper's analysis

#[test]
fn analysis_the_initial_history_of_an_epoch_has_all_that_was_committed_before_it() {
    check(initial_history_has_what_was_committed);
}

#[test]
fn analysis_an_epoch_has_one_primary() {
    check(one_primary_of_an_epoch);
}

#[test]
fn analysis_a_follower_accepts_only_in_the_epoch_that_it_acknowledged() {
    check(accepted_only_in_the_acknowledged_epoch);
}

#[test]
fn analysis_a_transaction_is_delivered_only_when_a_quorum_has_accepted_it() {
    check(delivered_only_with_a_quorum);
}

#[test]
fn analysis_a_primary_broadcasts_only_once_it_is_established_and_in_the_order_of_zxids() {
    check(broadcast_only_once_established_and_in_order);
}

// ----- each check can fail

/// Pairs each claim with a mistake that violates it on some walk.
const BROKEN_BY: [(Claim, Variant); 7] = [
    (total_order, Variant::SkipTrunc),
    (agreement, Variant::SkipTrunc),
    (local_primary_order, Variant::ForgetLateJoiner),
    (primary_integrity, Variant::SkipTrunc),
    (initial_history_has_what_was_committed, Variant::ForgetLateJoiner),
    (accepted_only_in_the_acknowledged_epoch, Variant::OldEpochProposal),
    (delivered_only_with_a_quorum, Variant::CommitWithoutQuorum),
];

#[test]
fn mistakes_violate_the_expected_claims() {
    for (property, variant) in BROKEN_BY {
        let config = with_mistake(oracle(3, 2), variant);
        let mut records = (0..60).map(|seed| walk(&config, seed, STEPS));
        assert!(records.any(|record| !property(&record)), "{}", variant.word());
    }
}

/// Uses constructed records for the claims that are missing from [`BROKEN_BY`].
#[test]
fn the_remaining_claims_can_also_fail() {
    let transaction = |epoch, counter| Transaction { epoch, counter, value: value("x") };
    let delivers = |all: &[(u32, u32)]| Record {
        delivered: BTreeMap::from([(
            node(1),
            all.iter().map(|(epoch, counter)| transaction(*epoch, *counter)).collect(),
        )]),
        ..Record::default()
    };
    let broadcasts = |all: &[(u32, u32, bool)]| {
        let broadcast = |(epoch, counter, established): &(u32, u32, bool)| Broadcast {
            transaction: transaction(*epoch, *counter),
            primary: node(1),
            had: BTreeSet::new(),
            established: *established,
        };
        Record { broadcast: all.iter().map(broadcast).collect(), ..Record::default() }
    };
    let established = |all: &[(u32, u8)]| Record {
        established: all.iter().map(|(epoch, primary)| (*epoch, node(*primary), Vec::new())).collect(),
        ..Record::default()
    };
    assert!(integrity(&Record { broadcast: broadcasts(&[(1, 1, true)]).broadcast, ..delivers(&[(1, 1)]) }));
    assert!(!integrity(&delivers(&[(1, 1)])));
    assert!(global_primary_order(&delivers(&[(1, 1), (2, 1)])));
    assert!(!global_primary_order(&delivers(&[(2, 1), (1, 1)])));
    assert!(one_primary_of_an_epoch(&established(&[(1, 1), (2, 2)])));
    assert!(!one_primary_of_an_epoch(&established(&[(1, 1), (1, 2)])));
    let in_order = broadcast_only_once_established_and_in_order;
    assert!(in_order(&broadcasts(&[(1, 1, true), (1, 2, true), (2, 1, true)])));
    assert!(!in_order(&broadcasts(&[(1, 1, false)])) && !in_order(&broadcasts(&[(1, 2, true), (1, 1, true)])));
}
