//! Model-checks Multi-Paxos.

use crate::common::log;
use crate::common::long::{is_long, usual_or_long};
use crate::common::multipaxos;
use log::{Node, client, value};
use multipaxos::MultiPaxosHarness;
use paxos_engine::node::{Kind, Quorums, Variant};
use paxos_engine::search::{Bound, Bounds, Cluster, Model, Question, Search, SearchBudget, SearchVerdict};
use paxos_engine::world::{PrimaryOrder, Property};
use paxos_protocols::multipaxos::Config;

fn cluster(config: Config, operations: &[(u8, &str)], allowance: SearchBudget) -> Cluster<Node> {
    cluster_from(MultiPaxosHarness::unchecked(config), operations, allowance)
}

/// Builds a model that starts from a manually prepared state.
fn cluster_from(start: MultiPaxosHarness, operations: &[(u8, &str)], allowance: SearchBudget) -> Cluster<Node> {
    let quorums = start.world.config().quorums;
    let request = |(number, operation): &(u8, &str)| (client(*number), value(operation));
    Cluster::new(start.world, operations.iter().map(request).collect(), quorums, allowance)
}

/// Searches up to `max_depth` steps. Returns the verdict and the number of distinct states.
fn run(model: Cluster<Node>, max_depth: u32) -> (SearchVerdict<<Cluster<Node> as Model>::Step>, u64) {
    let mut search = Search::new(model, Bounds { max_depth, ..Bounds::default() });
    (search.run().clone(), search.covered().distinct)
}

const ONE_BALLOT: SearchBudget = SearchBudget { ballots: 1, crashes: 0, wipes: 0, breaks: 0 };

/// Asserts that an exhaustive search visits the expected number of states and finds no violation.
#[track_caller]
fn holds(config: Config, operations: &[(u8, &str)], allowance: SearchBudget, distinct: u64) {
    let (verdict, seen) = run(cluster(config, operations, allowance), u32::MAX);
    assert!(matches!(verdict, SearchVerdict::Holds));
    assert_eq!(seen, distinct);
}

#[test]
fn two_servers_that_may_both_lead() {
    holds(Config::majorities(2, 1), &[(1, "x=1")], SearchBudget { crashes: 1, ..ONE_BALLOT }, 7_399);
    holds(Config::majorities(2, 1), &[(1, "x=1"), (1, "x=2")], ONE_BALLOT, 27_555);
}

#[test]
fn two_servers_and_two_ballots() {
    holds(Config::majorities(2, 1), &[(1, "x=1")], SearchBudget { ballots: 2, ..ONE_BALLOT }, 40_316);
}

/// A command adds a nonexistent server. No schedule may send a message to that server.
#[test]
fn a_nonexistent_server_is_never_contacted() {
    let config = Config { alpha: Some(1), members: 2, ..Config::majorities(2, 1) };
    let operations = usual_or_long(&[(1, "+n3")][..], &[(1, "+n3"), (1, "x=1")]);
    let (verdict, _) = run(cluster(config, operations, ONE_BALLOT), u32::MAX);
    assert!(matches!(verdict, SearchVerdict::Holds), "{verdict:?}");
}

#[test]
fn two_servers_with_a_snapshot_after_every_command() {
    let config = Config { snapshot_every: Some(1), ..Config::majorities(2, 1) };
    holds(config, &[(1, "x=1"), (1, "x=2")], ONE_BALLOT, 39_161);
}

/// Covers all interleavings of three candidates, without client requests.
#[test]
fn three_servers_that_may_all_lead() {
    holds(Config::majorities(3, 1), &[], ONE_BALLOT, 6_413);
}

/// Limits the depth to stay quick. `docs/evidence.md` lists the complete search.
#[test]
fn three_servers_and_a_command_up_to_depth_12() {
    let (verdict, seen) = run(cluster(Config::majorities(3, 1), &[(1, "x=1")], ONE_BALLOT), 12);
    assert!(matches!(verdict, SearchVerdict::HoldsWithin(Bound::Depth(12))));
    assert_eq!(seen, 76_165);
}

/// With quorums of two promises and one vote, two leaders choose different commands for one slot.
#[test]
fn disjoint_quorums_are_found() {
    let config = Config { quorums: Quorums { phase1: 2, phase2: 1 }, ..Config::majorities(3, 1) };
    let model = cluster(config, &[(1, "x=1"), (1, "x=2")], ONE_BALLOT);
    let mut search = Search::new(model.with_questions(vec![Question::Holds(Property::Agreement)]), Bounds::default());
    let SearchVerdict::Violated { script, .. } = search.run() else { panic!("agreement holds") };
    assert_eq!(script.len(), 12);
}

/// The starting state, client requests and budget of a search.
struct SearchSetup {
    config: Config,
    start: fn(Config) -> MultiPaxosHarness,
    operations: &'static [(u8, &'static str)],
    allowance: SearchBudget,
}

/// Each mistake must be found within this many states.
const MAX_STATES: u64 = 2_500_000;

/// Asserts that the mistake's shortest counterexample has the expected length, and that the correct protocol has no
/// counterexample up to that length.
#[track_caller]
fn assert_found(variant: Variant, question: &Question, setup: &SearchSetup, steps: usize) {
    let run = |config: Config, max_depth: u32| {
        let model = cluster_from((setup.start)(config), setup.operations, setup.allowance);
        run(model.with_questions(vec![question.clone()]), max_depth)
    };
    let (verdict, seen) =
        run(Config { variants: setup.config.variants.with(variant), ..setup.config.clone() }, u32::MAX);
    let SearchVerdict::Violated { script, .. } = verdict else { panic!("{}: {verdict:?}", variant.word()) };
    let (verdict, without) = run(setup.config.clone(), steps as u32);
    eprintln!("{}: {} steps, {seen} states; without it {without}", variant.word(), script.len());
    assert_eq!(script.len(), steps, "{}", variant.word());
    assert!(seen <= MAX_STATES, "{}: {seen} states", variant.word());
    assert!(matches!(verdict, SearchVerdict::Holds | SearchVerdict::HoldsWithin(Bound::Depth(_))), "{verdict:?}");
}

fn fresh(config: Config) -> MultiPaxosHarness {
    MultiPaxosHarness::unchecked(config)
}

/// n1 leads n2 and n3.
fn with_leader(config: Config) -> MultiPaxosHarness {
    let mut play = MultiPaxosHarness::unchecked(config);
    play.elect(1, &[2, 3]);
    play
}

/// n1 proposed x and crashed before it received n2's vote.
fn chosen_unknown(config: Config) -> MultiPaxosHarness {
    let mut play = with_leader(config);
    play.ask(1, "x=1");
    play.deliver_from(client(1), 1, Kind::Request);
    play.deliver(1, 2, Kind::Accept);
    play.crash(1);
    play
}

/// The new leader ignores the reported votes and proposes another command in the open slot.
#[test]
fn a_leader_that_ignores_reports_is_found() {
    let question = Question::Holds(Property::VotesSafe);
    let config = Config::majorities(3, 2);
    let setup =
        SearchSetup { config: config.clone(), start: chosen_unknown, operations: &[(2, "x=2")], allowance: ONE_BALLOT };
    assert_found(Variant::IgnorePromises, &question, &setup, 5);
    if is_long() {
        let operations = &[(1, "x=1"), (1, "x=2")];
        assert_found(
            Variant::IgnorePromises,
            &question,
            &SearchSetup { config, start: fresh, operations, allowance: ONE_BALLOT },
            14,
        );
    }
}

/// A retried command gets a second slot and is applied again.
#[test]
fn a_command_applied_twice_is_found() {
    let setup = SearchSetup {
        config: Config::majorities(3, 1),
        start: with_leader,
        operations: &[(1, "x=1")],
        allowance: ONE_BALLOT,
    };
    assert_found(Variant::ApplyTwice, &Question::Holds(Property::Order(PrimaryOrder::DoneOnce)), &setup, 7);
}

/// n1 proposed in slots 0 and 1 and crashed. Only the accept for slot 1 arrived, at n2.
fn gap_left(config: Config) -> MultiPaxosHarness {
    let mut play = with_leader(config);
    play.ask(1, "x=1");
    play.deliver_from(client(1), 1, Kind::Request);
    play.ask(2, "x=2");
    play.deliver_from(client(2), 2, Kind::Request);
    play.deliver(2, 1, Kind::Request);
    play.deliver(1, 2, Kind::Accept);
    play.crash(1);
    play
}

/// n2 becomes leader without n1 and skips slot 0.
#[test]
fn a_skipped_gap_is_found() {
    let setup =
        SearchSetup { config: Config::majorities(3, 2), start: gap_left, operations: &[], allowance: ONE_BALLOT };
    assert_found(Variant::SkipGap, &Question::Holds(Property::NothingSkipped), &setup, 5);
}

/// n1 proposed x in 1.n1, n2 voted for it, and n1 restarted. From here n1 can propose x in 2.n1 and get n3's vote. That
/// makes three voters of four, but no quorum in either ballot.
fn voted_in_two_ballots(config: Config) -> MultiPaxosHarness {
    let mut play = with_leader(config);
    play.ask(1, "x=1");
    play.deliver_from(client(1), 1, Kind::Request);
    play.deliver(1, 2, Kind::Accept);
    play.crash(1);
    play.restart(1);
    play
}

#[test]
fn votes_of_different_ballots_counted_together_are_found() {
    let setup = SearchSetup {
        config: Config::majorities(4, 1),
        start: voted_in_two_ballots,
        operations: &[],
        allowance: ONE_BALLOT,
    };
    assert_found(Variant::VotesAcrossBallots, &Question::Holds(Property::LearnedChosen), &setup, 8);
}

/// Searches from the initial state. If a crash erases a promise or vote, the search reports the first illegal vote that
/// follows.
#[test]
fn mistakes_are_found_from_the_start() {
    let once: &[(u8, &str)] = &[(1, "x=1")];
    let crash = SearchBudget { crashes: 1, ..ONE_BALLOT };
    let changing = Config { alpha: Some(1), members: 3, ..Config::majorities(4, 2) };
    let done_once = Question::Holds(Property::Order(PrimaryOrder::DoneOnce));
    let (skipped, learned) = (Question::Holds(Property::NothingSkipped), Question::Holds(Property::LearnedChosen));
    let two_ballots = SearchBudget { ballots: 2, ..ONE_BALLOT };
    let three = || Config::majorities(3, 1);
    // A phase 1 quorum of one shortens the counterexamples.
    let quorums = |servers: u8, phase1: u8, phase2: u8| Config {
        quorums: Quorums { phase1, phase2 },
        ..Config::majorities(servers, 2)
    };
    // The quick searches come first.
    let cases = [
        (Variant::LosePromise, Question::VotingStep, three(), once, crash, 8),
        (Variant::ApplyTwice, done_once, three(), once, ONE_BALLOT, 10),
        (Variant::SkipGap, skipped, quorums(2, 1, 2), &[(1, "x=1"), (2, "y=1")], ONE_BALLOT, 10),
        (Variant::LoseVote, Question::VotingStep, three(), once, crash, 12),
        (Variant::VotesAcrossBallots, learned, quorums(3, 1, 3), once, two_ballots, 10),
        (Variant::WideWindow, Question::VotingStep, changing, &[(1, "+n4"), (2, "x=1")], ONE_BALLOT, 9),
    ];
    for (variant, question, config, operations, allowance, steps) in
        cases.into_iter().take(usual_or_long(3, usize::MAX))
    {
        assert_found(variant, &question, &SearchSetup { config, start: fresh, operations, allowance }, steps);
    }
}

// ----- leases

fn leasing(servers: u8, clients: u8) -> Config {
    Config { lease: true, ..Config::majorities(servers, clients) }
}

/// n1 leads and holds a lease from n2. c2's write is on its way to n2.
fn leased(config: Config) -> MultiPaxosHarness {
    let mut play = MultiPaxosHarness::unchecked(config);
    play.elect(1, &[2]);
    play.deliver(2, 1, Kind::Granted);
    play.ask(2, "x=1");
    play
}

const READ: &[(u8, &str)] = &[(1, "x?")];

/// n2 promises n3's ballot while n1 still relies on its lease, so n1 serves a stale read.
#[test]
fn a_lease_that_lasts_too_long_is_found() {
    let setup = SearchSetup { config: leasing(3, 2), start: leased, operations: READ, allowance: ONE_BALLOT };
    assert_found(Variant::LongLease, &Question::Holds(Property::FreshReads), &setup, 11);
}

/// With clock drift, n2's grant can expire before n1's lease. The margin prevents that.
#[test]
fn a_lease_without_a_margin_is_broken_by_clocks_that_drift() {
    let drifting = Config { drift: true, ..leasing(3, 2) };
    let unguarded = drifting.variants.with(Variant::NoLeaseMargin);
    let model = |config: Config| {
        cluster_from(leased(config), READ, ONE_BALLOT).with_questions(vec![Question::Holds(Property::FreshReads)])
    };
    let (verdict, _) = run(model(Config { variants: unguarded, ..drifting.clone() }), u32::MAX);
    let SearchVerdict::Violated { script, .. } = verdict else { panic!("{verdict:?}") };
    assert_eq!(script.len(), 10);
    let (verdict, seen) = run(model(drifting), usual_or_long(10, 11));
    eprintln!("with a margin: {verdict:?}, {seen} states");
    assert!(matches!(verdict, SearchVerdict::HoldsWithin(Bound::Depth(_))), "{verdict:?}");
}

/// Exhaustively searches a leader change with leases.
#[test]
fn two_servers_with_leases() {
    holds(leasing(2, 1), &[(1, "x?")], ONE_BALLOT, 15_344);
}

// ----- membership changes

/// n1 leads three voters with n2's promise. It has received two requests: first to add n4, then to write x.
fn about_to_change(config: Config) -> MultiPaxosHarness {
    let mut play = MultiPaxosHarness::unchecked(config);
    play.elect(1, &[2]);
    play.ask(1, "+n4");
    play.deliver_from(client(1), 1, Kind::Request);
    play.ask(2, "x=1");
    play.deliver_from(client(2), 2, Kind::Request);
    play.deliver(2, 1, Kind::Request);
    play
}

/// The leader proposes in slot 1 before it knows that slot 0 adds a voter. It treats two votes of three as a quorum,
/// but needs three of four.
#[test]
fn a_window_wider_than_alpha_is_found() {
    let config = Config { alpha: Some(1), members: 3, ..Config::majorities(4, 2) };
    let setup = SearchSetup { config, start: about_to_change, operations: &[], allowance: ONE_BALLOT };
    assert_found(Variant::WideWindow, &Question::Holds(Property::LearnedChosen), &setup, 4);
}

/// Exhaustively searches the removal of one of two voters. The count includes the states in which the removed
/// server fetches after its last ballot.
#[test]
fn two_servers_with_one_removed() {
    let config = Config { alpha: Some(1), members: 2, ..Config::majorities(2, 1) };
    if is_long() {
        let (verdict, _) = run(cluster(config.clone(), &[(1, "-n2"), (1, "x=1")], ONE_BALLOT), 22);
        assert!(matches!(verdict, SearchVerdict::HoldsWithin(Bound::Depth(22))), "{verdict:?}");
    }
    holds(config, &[(1, "-n2")], ONE_BALLOT, 26_428);
}
