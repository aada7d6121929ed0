//! Compares searches of logs with and without each reduction.

use crate::common::long::usual_or_long;
use paxos_engine::node::{NodeId, Relabeling, Renamed, Variant};
use paxos_engine::search::{Bounds, Cluster, Fingerprint, Model, Question, Saturated, Search, SearchVerdict};
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::{Ledger, NetworkKind, Step, World};
use paxos_protocols::raft::Raft;
use paxos_protocols::with_protocol;
use paxos_session::scenario::{Scenario, ScenarioProtocol, allowance_of, parse, requests_of};
use paxos_session::{CheckFrom, Example};
use std::collections::{BTreeSet, HashMap, HashSet};

/// Returns the state at which the example's search starts, and its model.
fn model_of<P: ScenarioProtocol>(example: &Example) -> (World<P>, Cluster<P>) {
    let session = example.session();
    let config = P::config(&session.scenario().settings);
    let quorums = P::quorums(&config);
    let here = paxos_session::probe::state::<P>(&session).expect("the example's protocol");
    let start = match example.from() {
        CheckFrom::Start => World::new(config, NetworkKind::Set),
        CheckFrom::Here => here.world().clone(),
    };
    let commands = session.remaining_commands(example.from());
    let allowance = allowance_of(session.scenario().settings.allow, &commands);
    let model = Cluster::new(start.clone(), requests_of(&commands), quorums, allowance);
    (start, model.with_questions(vec![Question::Holds(example.property())]))
}

/// Returns the model and its counterexample.
fn counterexample<M: Model>(model: M) -> (M, Vec<M::Step>) {
    let mut search = Search::new(model, Bounds { max_states: 3_000_000, ..Bounds::default() });
    let SearchVerdict::Violated { script, .. } = search.run().clone() else { panic!("no violation was found") };
    (search.into_model(), script)
}

fn compare_reductions<P: ScenarioProtocol>(example: &Example) {
    let (start, model) = model_of::<P>(example);
    let shortest = counterexample(model.clone().unreduced()).1.len();
    assert_eq!(counterexample(model.clone()).1.len(), shortest, "{example:?}");

    let (mut saturated, script) = counterexample(Saturated::new(model).expect("a protocol without connections"));
    let steps: Vec<Step<P>> = saturated.steps_of(&script);
    assert!(script.len() <= shortest && shortest <= steps.len(), "{example:?}");
    let mut world = World::from_parts(
        start.config().clone(),
        start.ids().filter_map(|id| start.host(id).cloned()).collect(),
        &start.network().distinct().cloned().collect::<Vec<_>>(),
        start.ledger().clone(),
    );
    for step in &steps {
        world.apply(step).unwrap_or_else(|error| panic!("{example:?}: {step:?} is impossible: {error:?}"));
    }
    let (quorums, acceptors) = (P::quorums(world.config()), world.acceptor_count());
    assert!(example.property().check(world.ledger(), quorums, acceptors).is_some(), "{example:?}");
}

fn compare_every_mistake(protocol: ProtocolName) {
    let examples: Vec<_> = Variant::ALL.into_iter().filter_map(|mistake| Example::of(protocol, mistake)).collect();
    assert!(examples.len() >= 7);
    for example in examples.into_iter().step_by(usual_or_long(3, 1)) {
        with_protocol!(protocol, P => compare_reductions::<P>(example));
    }
}

#[test]
fn no_reduction_hides_a_mistake_of_multipaxos() {
    compare_every_mistake(ProtocolName::MultiPaxos);
}

#[test]
fn no_reduction_hides_a_mistake_of_raft() {
    compare_every_mistake(ProtocolName::Raft);
}

/// A search stops after the depth at which it has this many states.
const MAX_STATES: usize = 30_000;

/// Returns each reachable ledger with the fewest steps that lead to it, and the number of states.
fn ledgers<M: Model>(mut model: M, ledger_of: impl Fn(&M, &M::State) -> Ledger) -> (HashMap<Ledger, u32>, usize) {
    let (mut found, mut seen, mut steps) = (HashMap::new(), HashSet::new(), Vec::new());
    let mut level = model.initial_states();
    for depth in 0.. {
        let mut next_level = Vec::new();
        for state in &level {
            found.entry(ledger_of(&model, state)).or_insert(depth);
            steps.clear();
            model.steps(state, &mut steps);
            let successors: Vec<_> = steps.iter().filter_map(|step| model.next(state, step)).collect();
            next_level.extend(successors.into_iter().filter(|next| seen.insert(model.fingerprint(next))));
        }
        level = next_level;
        if level.is_empty() || seen.len() > MAX_STATES {
            break;
        }
    }
    (found, seen.len())
}

fn compare_ledgers<P: ScenarioProtocol>(name: &str, model: Cluster<P>) {
    let ledger_of = |model: &Cluster<P>, state: &_| model.world(state).ledger().clone();
    let (all, all_states) = ledgers(model.clone().unreduced(), ledger_of);
    let (reduced, reduced_states) = ledgers(model.clone(), ledger_of);
    assert!(reduced_states <= MAX_STATES, "{name}");
    let depth = all.values().copied().max().filter(|_| all_states > MAX_STATES).unwrap_or(u32::MAX);
    let reduced_to_depth: HashMap<_, _> = reduced.clone().into_iter().filter(|(_, steps)| *steps <= depth).collect();
    assert!(reduced_to_depth == all, "{name}: {} ledgers instead of {}", reduced_to_depth.len(), all.len());

    let saturated = Saturated::new(model).expect("a protocol without connections").without_abstraction();
    let (saturated, saturated_states) = ledgers(saturated, |model, state| ledger_of(model.cluster(), state));
    assert!(saturated.len() == reduced.len() && saturated.keys().all(|ledger| reduced.contains_key(ledger)), "{name}");
    assert!(saturated_states <= reduced_states && reduced_states < all_states, "{name}");
}

fn scenario(lines: &str) -> Scenario {
    parse(&format!("paxos 1; manual; {lines}").replace("; ", "\n").replace('\'', "\"")).expect("a scenario")
}

/// The properties read only the ledger, so this covers every property at once.
#[test]
fn the_reductions_of_a_log_reach_the_same_ledgers() {
    for (protocol, lines) in [
        ("multipaxos", "propose c1 'x=1'"),
        ("multipaxos", "allow crashes 1"),
        ("multipaxos", "allow ballots 2"),
        ("multipaxos", "snapshots 1; propose c1 'x=1'"),
        ("multipaxos", "lease"),
        ("multipaxos", "allow crashes 1; propose c1 'x=1'"),
        ("multipaxos", "nodes 3"),
        ("raft", "propose c1 'x=1'"),
        ("raft", "allow crashes 1"),
        ("raft", "pre-vote"),
        ("raft", "lease"),
    ] {
        let nodes = if lines.contains("nodes") { "" } else { "nodes 2; " };
        let text = format!("protocol {protocol}; {nodes}{lines}");
        let scenario = scenario(&text);
        with_protocol!(scenario.settings.protocol, P => compare_ledgers(&text, scenario.model_of::<P>().expect("a model")));
    }
}

#[test]
fn a_search_without_reductions_ends_although_clients_retry() {
    for protocol in ["multipaxos", "multipaxos; lease", "raft", "raft; read-index", "zab"] {
        let scenario = scenario(&format!("protocol {protocol}; nodes 1; propose c1 'x=1'; propose c1 'x?'"));
        let (_, states) = with_protocol!(scenario.settings.protocol, P => {
            ledgers(scenario.model_of::<P>().expect("a model").unreduced(), |_, _| Ledger::default())
        });
        assert!(states < MAX_STATES, "{protocol}");
    }
}

fn saturated_raft(lines: &str) -> Saturated<Raft> {
    let model = scenario(&format!("protocol raft; {lines}")).model_of::<Raft>().expect("a model");
    Saturated::new(model).expect("a protocol without connections")
}

#[test]
fn abstraction_is_only_for_basic_raft() {
    assert_eq!(saturated_raft("batch 1; allow crashes 1; propose c1 'x=1'").symmetry_order(), 6);
    for lines in ["allow wipes 1", "members 2", "propose c1 '-n1'", "lease", "snapshots 1", "variant vote-any-log"] {
        assert_eq!(saturated_raft(lines).symmetry_order(), 1, "{lines}");
    }
    let model = saturated_raft("nodes 3").cluster().clone();
    for model in [model.clone().without_symmetry(), model.unreduced()] {
        assert_eq!(Saturated::new(model).map(|model| model.symmetry_order()), Some(1));
    }
}

#[test]
fn abstraction_reaches_the_same_ledgers_up_to_the_ids_of_the_servers() {
    let swapped = Relabeling::of_nodes([2, 1].into_iter().filter_map(NodeId::new).collect());
    let ledger_of = |model: &Saturated<Raft>, state: &_| model.cluster().world(state).ledger().clone();
    for lines in [
        "allow crashes 1; propose c1 'x=1'",
        "allow crashes 2",
        "batch 1; allow ballots 2",
        "propose c1 'x=1'; propose c1 'x?'",
    ] {
        let model = saturated_raft(&format!("nodes 2; {lines}"));
        let (all, all_states) = ledgers(model.clone().without_abstraction(), ledger_of);
        let (found, states) = ledgers(model, ledger_of);
        assert!(states < all_states && all_states <= MAX_STATES, "{lines}: {states} of {all_states}");
        let found: HashSet<_> = found.into_keys().flat_map(|ledger| [ledger.renamed(&swapped), ledger]).collect();
        assert!(found == all.into_keys().collect(), "{lines}");
    }
}

/// Returns the successors that have another fingerprint than the state.
fn successors<M: Model>(model: &mut M, state: &M::State) -> Vec<M::State> {
    let mut steps = Vec::new();
    model.steps(state, &mut steps);
    let mut all: Vec<_> = steps.iter().filter_map(|step| model.next(state, step)).collect();
    all.retain(|next| model.fingerprint(next) != model.fingerprint(state));
    all
}

/// Three servers have too many states to compare whole searches. This test goes depth first, to reach late states.
#[test]
fn states_that_abstraction_merges_have_the_same_successors() {
    for lines in [
        "propose c1 'x=1'",
        "batch 1; allow ballots 2; propose c1 'x=1'",
        "allow crashes 2; propose c1 'x=1'; propose c1 'x=2'",
    ] {
        let mut model = saturated_raft(lines);
        let (mut waiting, mut merged) = (model.initial_states(), 0);
        let mut seen: HashMap<Fingerprint, (Fingerprint, BTreeSet<Fingerprint>)> = HashMap::new();
        while let Some(state) = waiting.pop().filter(|_| seen.len() < usual_or_long(600, 3_000)) {
            let next = successors(&mut model, &state);
            let fingerprints = next.iter().map(|next| model.fingerprint(next)).collect();
            let plain = model.cluster().fingerprint(&state);
            if let Some((first, expected)) = seen.get(&model.fingerprint(&state)) {
                assert!(*expected == fingerprints, "{lines}: {:?}", model.cluster().world(&state));
                merged += usize::from(*first != plain);
            } else {
                seen.insert(model.fingerprint(&state), (plain, fingerprints));
                waiting.extend(next);
            }
        }
        assert!(merged > usual_or_long(10, 100), "{lines}: {merged}");
    }
}

fn checked(text: &str, max_states: u32) -> (paxos_session::CheckResult, bool) {
    let scenario = paxos_session::scenario::parse(text).expect("a scenario");
    let (questions, allow) = (Question::states_of(scenario.settings.protocol), scenario.settings.allow);
    let bounds = Bounds { max_states, ..Bounds::default() };
    let check = paxos_session::Session::new(scenario).check(paxos_session::CheckFrom::Start, questions, allow, bounds);
    let mut check = check.expect("a search");
    while !check.advance(1_000) {}
    (check.result().expect("the search has ended"), check.is_shortest())
}

#[test]
fn the_page_searches_a_log_as_the_command_line_does() {
    let text = "paxos 1\nprotocol raft\nnodes 2\npropose c1 \"x=1\"";
    let scenario = paxos_session::scenario::parse(text).expect("a scenario");
    let model = scenario.model_of::<paxos_protocols::raft::Raft>().expect("a model");
    let mut search =
        Search::new(paxos_session::saturated(&model, Bounds::default()).expect("a log"), Bounds::default());
    search.run();
    let (result, _) = checked(text, u32::MAX - 1);
    assert_eq!(result.covered.distinct, search.covered().distinct);
    assert!(!result.sample.is_empty() && result.sample.iter().all(|run| run.scheduled.is_ok()));
}

#[test]
fn a_counterexample_is_not_called_the_shortest_unless_that_search_ends() {
    let text = "paxos 1\nprotocol multipaxos\nnodes 3\nquorums 1 1\npropose c1 \"x=1\"\npropose c1 \"x=2\"";
    let (full, is_shortest) = checked(text, u32::MAX - 1);
    assert!(is_shortest && full.kept.is_some());
    let (cut, is_shortest) = checked(text, full.covered.distinct as u32 - 1);
    assert!(matches!(cut.verdict, paxos_session::CheckVerdict::Violated(_)) && !is_shortest && cut.kept.is_none());
}
