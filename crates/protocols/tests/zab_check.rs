//! Model-checks Zab. Most searches replace elections with an oracle, which can appoint any leader or make a server
//! abandon its leader at any time. That covers every successful or failed election.

use crate::common::long::is_long;
use crate::common::zab;
use paxos_engine::node::{Quorums, Variant};
use paxos_engine::search::{Bound, Bounds, Cluster, Model, Question, Search, SearchBudget, SearchVerdict};
use paxos_engine::world::{Action, Envelope, NetworkKind, PrimaryOrder, Property, World};
use paxos_protocols::zab::{Config, Election, Message, StoreMessage};
use zab::{Node, ZabHarness, client, node, oracle, value, with_mistake};

/// The faults that a search may inject. `looks` is the number of times each server may abandon its leader.
#[derive(Clone, Copy)]
struct Allowed {
    looks: u8,
    crashes: u8,
    breaks: u8,
}

const NOTHING: Allowed = Allowed { looks: 0, crashes: 0, breaks: 0 };

fn cluster(start: World<Node>, operations: &[(u8, &str)], allowed: Allowed) -> Cluster<Node> {
    let quorums = Quorums::majorities(start.config().voters());
    let request = |(number, operation): &(u8, &str)| (client(*number), value(operation));
    let allowance = SearchBudget { ballots: allowed.looks, crashes: allowed.crashes, wipes: 0, breaks: allowed.breaks };
    let model = Cluster::new(start, operations.iter().map(request).collect(), quorums, allowance);
    model.with_questions(Question::primary_order())
}

fn fresh(config: Config) -> World<Node> {
    World::new(config, NetworkKind::Set)
}

/// Searches up to `max_depth` steps. Returns the verdict and the number of distinct states.
fn search(model: Cluster<Node>, max_depth: u32) -> (SearchVerdict<<Cluster<Node> as Model>::Step>, u64) {
    let mut search = Search::new(model, Bounds { max_depth, ..Bounds::default() });
    let verdict = search.run().clone();
    (verdict, search.covered().distinct)
}

/// Asserts that an exhaustive search visits the expected number of states and finds no violation.
#[track_caller]
fn holds(config: Config, operations: &[(u8, &str)], allowed: Allowed, distinct: u64) {
    let (verdict, seen) = search(cluster(fresh(config), operations, allowed), u32::MAX);
    assert!(matches!(verdict, SearchVerdict::Holds), "{verdict:?}");
    assert_eq!(seen, distinct);
}

#[test]
fn two_servers_that_may_both_lead() {
    holds(oracle(2, 1), &[(1, "x=1")], NOTHING, 190);
    holds(oracle(2, 1), &[(1, "x=1")], Allowed { breaks: 1, ..NOTHING }, 470);
    holds(oracle(2, 1), &[(1, "x=1")], Allowed { crashes: 1, ..NOTHING }, 3_319);
    holds(oracle(2, 1), &[(1, "x=1")], Allowed { looks: 1, ..NOTHING }, 8_471);
    if is_long() {
        holds(oracle(2, 1), &[(1, "x=1")], Allowed { looks: 2, crashes: 1, breaks: 0 }, 2_828_142);
        holds(oracle(2, 1), &[(1, "x=1"), (1, "x=2")], Allowed { looks: 1, crashes: 1, breaks: 1 }, 6_473_238);
    }
}

#[test]
fn three_servers_with_faults() {
    holds(oracle(3, 1), &[(1, "x=1")], NOTHING, 58_758);
    holds(oracle(3, 1), &[(1, "x=1")], Allowed { breaks: 1, ..NOTHING }, 246_582);
    holds(oracle(3, 1), &[], Allowed { looks: 1, ..NOTHING }, 607_414);
    if is_long() {
        holds(oracle(3, 1), &[(1, "x=1"), (1, "x=2")], NOTHING, 2_163_243);
        holds(oracle(3, 1), &[(1, "x=1")], Allowed { crashes: 1, ..NOTHING }, 2_277_992);
    }
}

#[test]
fn two_servers_with_fast_leader_election() {
    let config = Config { election: Election::Fast, ..Config::majorities(2, 1) };
    let (verdict, seen) = search(cluster(fresh(config), &[], NOTHING), 14);
    assert!(matches!(verdict, SearchVerdict::HoldsWithin(Bound::Depth(14))), "{verdict:?}");
    assert!(seen > 500, "only {seen}");
}

/// The starting state, client requests and allowed faults of a search.
struct SearchSetup {
    start: fn(Config) -> ZabHarness,
    operations: &'static [(u8, &'static str)],
    allowed: Allowed,
}

/// Each mistake must be found within this many states.
const MAX_STATES: u64 = 1_100_000;

/// Asserts that the mistake's shortest counterexample has the expected length, and that the correct protocol has no
/// counterexample up to that length.
#[track_caller]
fn assert_found(variant: Variant, property: PrimaryOrder, setup: &SearchSetup, steps: usize) {
    let model = |config: Config| {
        let start = (setup.start)(config).world;
        cluster(start, setup.operations, setup.allowed).with_questions(vec![Question::Holds(Property::Order(property))])
    };
    let (verdict, seen) = search(model(with_mistake(oracle(3, 2), variant)), u32::MAX);
    let SearchVerdict::Violated { script, .. } = verdict else { panic!("{}: {verdict:?}", variant.word()) };
    let (verdict, without) = search(model(oracle(3, 2)), steps as u32);
    eprintln!("{}: {} steps, {seen} states; without it {without}", variant.word(), script.len());
    assert_eq!(script.len(), steps, "{}", variant.word());
    assert!(seen <= MAX_STATES, "{}: {seen} states", variant.word());
    assert!(matches!(verdict, SearchVerdict::Holds | SearchVerdict::HoldsWithin(Bound::Depth(_))), "{verdict:?}");
}

/// n1 leads, n2 follows, and n3 looks for a leader.
fn with_leader(config: Config) -> ZabHarness {
    let mut play = ZabHarness::unchecked(config);
    play.lead(1, &[2]);
    play
}

const LOOKS: Allowed = Allowed { looks: 1, ..NOTHING };

/// The primary answers the client without waiting for a quorum, then loses leadership.
#[test]
fn commit_without_quorum_is_found() {
    let setup = SearchSetup { start: with_leader, operations: &[(1, "x=1")], allowed: LOOKS };
    assert_found(Variant::CommitWithoutQuorum, PrimaryOrder::AnsweredKept, &setup, 11);
}

/// n3 misses a proposal made during its synchronization, then acknowledges the next one.
#[test]
fn forget_late_joiner_is_found() {
    let setup = SearchSetup { start: with_leader, operations: &[(1, "x=1"), (2, "x=2")], allowed: NOTHING };
    assert_found(Variant::ForgetLateJoiner, PrimaryOrder::LocalPrimaryOrder, &setup, 19);
}

#[test]
fn apply_twice_is_found() {
    let setup = SearchSetup { start: with_leader, operations: &[(1, "x=1")], allowed: NOTHING };
    assert_found(Variant::ApplyTwice, PrimaryOrder::DoneOnce, &setup, 7);
}

/// n2 switches from n1 to n3 but still acknowledges a proposal from n1.
#[test]
fn old_epoch_proposal_is_found() {
    let setup = SearchSetup { start: with_leader, operations: &[(1, "x=1")], allowed: LOOKS };
    assert_found(Variant::OldEpochProposal, PrimaryOrder::AnsweredKept, &setup, 13);
}

/// n1 logged a proposal that no follower received, and restarted. n2 leads n3, so n1 must truncate when it joins.
fn with_orphaned_proposal(config: Config) -> ZabHarness {
    let mut play = with_leader(config);
    zab::complete_request(&mut play, 1, "x=0");
    play.ask(1, "x=1");
    play.settle_without(|_, _, message| !matches!(message, Some(Message::Talk(StoreMessage::Request { .. }))));
    play.crash(1);
    play.take(Action::Break(node(1), node(2)));
    play.settle();
    play.restart(1);
    play.lead(2, &[3]);
    play
}

#[test]
fn skip_trunc_is_found() {
    let setup = SearchSetup { start: with_orphaned_proposal, operations: &[(2, "x=2")], allowed: NOTHING };
    assert_found(Variant::SkipTrunc, PrimaryOrder::TotalOrder, &setup, 13);
}

/// n2 receives n1's new epoch, performs one effect and crashes. That effect is normally the disk write, but with the
/// mistake it is the acknowledgement.
fn crashed_in_discovery(config: Config) -> ZabHarness {
    let mut play = ZabHarness::unchecked(config);
    play.name_leader(1, 1);
    play.name_leader(2, 1);
    play.deliver_next(2, 1);
    let envelope = Envelope { from: node(1), to: node(2), message: Message::LeaderInfo { epoch: 1 } };
    play.take_with_crash(Action::Deliver(envelope), Some(1));
    play
}

/// n3 establishes epoch 1 with n2. Then n2 joins n1, and n1 establishes epoch 1 too.
#[test]
fn ack_epoch_unwritten_is_found() {
    let setup = SearchSetup { start: crashed_in_discovery, operations: &[], allowed: LOOKS };
    assert_found(Variant::AckEpochUnwritten, PrimaryOrder::OnePrimary, &setup, 18);
}

/// n1 starts serving before any follower has its history, so it delivers a transaction that no quorum has logged.
#[test]
fn active_unsynchronized_is_found() {
    let setup = SearchSetup { start: with_orphaned_proposal, operations: &[], allowed: LOOKS };
    assert_found(Variant::ActiveUnsynchronized, PrimaryOrder::QuorumLogged, &setup, 8);
}

#[test]
#[ignore = "takes minutes: ./dev test long"]
fn long_searches_find_deep_mistakes_from_the_initial_state() {
    let crash = Allowed { crashes: 1, ..LOOKS };
    let operations: &[(u8, &str)] = &[(1, "x=1"), (1, "x=2")];
    for (variant, property, operations, allowed, steps) in [
        (Variant::OldEpochProposal, PrimaryOrder::AnsweredKept, &operations[..1], LOOKS, 22),
        (Variant::ActiveUnsynchronized, PrimaryOrder::AnsweredKept, operations, LOOKS, 20),
        (Variant::AckEpochUnwritten, PrimaryOrder::OnePrimary, &[], crash, 22),
    ] {
        let model = cluster(fresh(with_mistake(oracle(3, 1), variant)), operations, allowed);
        let (verdict, seen) = search(model.with_questions(vec![Question::Holds(Property::Order(property))]), u32::MAX);
        let SearchVerdict::Violated { script, .. } = verdict else { panic!("{}: {verdict:?}", variant.word()) };
        eprintln!("{}: {} steps, {seen} states", variant.word(), script.len());
        assert_eq!(script.len(), steps, "{}", variant.word());
    }
}
