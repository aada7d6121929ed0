//! Tests that symmetry and reduction change no verdict, for every Synod lesson and mistake.
//!
//! The small form takes a sample of the mistakes. `PAXOS_LONG=1` takes all, and compares ten times as many states.
//! With `--nocapture`, the tests print the reduction factors.

use crate::common::harmful;
use crate::common::long::{is_long, usual_or_long};
use harmful::harmful;
use paxos_engine::node::Variant;
use paxos_engine::search::{Bound, Bounds, Cluster, Model, Question, Search, SearchVerdict};
use paxos_engine::specs::ProtocolName;
use paxos_protocols::synod::Synod;
use paxos_session::scenario::{gallery_of, parse};

/// Returns the state limit of the unreduced search. Larger models are compared only up to the depth where it stops.
fn most_states() -> u32 {
    usual_or_long(12_000, 120_000)
}

/// A smaller state limit for the expensive `can-decide` question.
const MOST_STATES_TO_DECIDE: u32 = 4_000;

/// (verdict as text, number of distinct states). The text includes the schedule's length.
type Found = (String, u64);

/// Runs a search. If it hits a bound other than depth, returns the depth reached as the error.
fn search(model: Cluster<Synod>, bounds: Bounds) -> Result<Found, u32> {
    let mut search = Search::new(model, bounds);
    let name = |search: &Search<Cluster<Synod>>, property: usize| search.model().properties()[property].name;
    let found = match search.run().clone() {
        SearchVerdict::Holds if !search.model().properties().is_empty() && search.reached(0) => {
            let length = search.schedule_to(0).map_or(0, |(_, script)| script.len());
            format!("{} after {length}", name(&search, 0))
        }
        SearchVerdict::Violated { property, script, .. } => {
            format!("{} broken after {}", name(&search, property), script.len())
        }
        // Treat finishing and reaching the depth limit as the same verdict, because a reduced search may finish
        // earlier.
        SearchVerdict::Holds | SearchVerdict::Unreachable { .. } | SearchVerdict::HoldsWithin(Bound::Depth(_))
            if bounds.max_depth < u32::MAX =>
        {
            format!("nothing within {} steps", bounds.max_depth)
        }
        SearchVerdict::Holds => "holds".to_owned(),
        SearchVerdict::Unreachable { property } => format!("{} never", name(&search, property)),
        _ => return Err(search.covered().depth),
    };
    Ok((found, search.covered().distinct))
}

/// Asserts the same verdict for all four combinations of symmetry and reduction. Returns whether the searches finished
/// without a depth limit.
fn compare(name: &str, model: &Cluster<Synod>, most_states: u32) -> bool {
    let plainly = model.clone().unreduced().without_symmetry();
    let mut bounds = Bounds { max_states: most_states, ..Bounds::default() };
    let (found, plain) = search(plainly.clone(), bounds).unwrap_or_else(|depth| {
        bounds.max_depth = depth;
        bounds.max_states = u32::MAX - 1;
        search(plainly, bounds).expect("only the depth is bounded")
    });
    let ways = [model.clone().unreduced(), model.clone().without_symmetry(), model.clone()];
    let counts = ways.map(|way| {
        let (other, count) =
            search(way, bounds).unwrap_or_else(|_| panic!("{name}: more states than the unreduced search"));
        assert_eq!(other, found, "{name}");
        count
    });
    let [symmetry, reduction, both] = counts.map(|count| plain as f64 / count as f64);
    let order = model.symmetry_order();
    eprintln!(
        "{name}: {found}; {plain} states; symmetry of {order} {symmetry:.2}, reduction {reduction:.1}, both {both:.1}"
    );
    bounds.max_depth == u32::MAX
}

/// Runs [`compare`] on every scenario. `least` is the minimum number that must finish without a depth limit. If
/// `asked_alone` or `PAXOS_LONG=1` is set, several questions are also compared one at a time.
fn compare_all(scenarios: impl Iterator<Item = (String, String)>, asked_alone: bool, least: usize) {
    let mut to_the_end = 0;
    for (name, text) in scenarios {
        let scenario = parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
        let model = scenario.model().expect("within the request limit");
        to_the_end += usize::from(compare(&name, &model, most_states()));
        if !asked_alone && !is_long() {
            continue;
        }
        let value = scenario.requests().first().map(|(_, value)| Question::CanChoose(value.clone()));
        let alone = [Some(Question::states()[0].clone()), Some(Question::VotingStep), value, Some(Question::CanDecide)];
        for question in alone.into_iter().flatten() {
            let name = format!("{name}, {}", question.word());
            let most_states = if question == Question::CanDecide { MOST_STATES_TO_DECIDE } else { most_states() };
            compare(&name, &model.clone().with_questions(vec![question]), most_states);
        }
    }
    eprintln!("{to_the_end} to the end");
    assert!(to_the_end >= least, "only {to_the_end} were compared to the end");
}

#[test]
fn every_scenario_of_the_gallery_that_is_small_enough() {
    compare_all(
        gallery_of(ProtocolName::Synod).map(|entry| (entry.name.to_owned(), entry.text.to_owned())),
        true,
        usual_or_long(7, 9),
    );
}

#[test]
fn every_mistake() {
    let heads = Variant::SYNOD.into_iter().flat_map(|variant| {
        let word = variant.word();
        ["ballots 1", "ballots 2", "ballots 1 crashes 1"].map(|allow| format!("variant {word}\nallow {allow}"))
    });
    let with = |proposals: &'static str| {
        move |head: String| {
            let text = format!("paxos 1\nnodes 3\n{head}\n{proposals}\n");
            (head.replace('\n', ", "), text)
        }
    };
    let one = heads.clone().map(with("at 0 propose n1 \"v1\""));
    let two = heads.map(with("at 0 propose n1 \"v1\"\nat 0 propose n2 \"v2\""));
    compare_all(one.chain(two).step_by(usual_or_long(4, 1)), false, usual_or_long(12, 60));
}

#[test]
fn every_mistake_where_it_does_harm() {
    let harmful = harmful().into_iter().map(|(text, _)| (text.replace('\n', ", "), text));
    compare_all(harmful.step_by(usual_or_long(3, 1)), true, usual_or_long(3, Variant::SYNOD.len()));
}

#[test]
fn clusters_of_four_and_five_in_which_few_propose() {
    let texts = [
        "nodes 4\nat 0 propose n1 \"v1\"",
        "nodes 5\nat 0 propose n1 \"v1\"",
        "nodes 4\nquorums 2 2\nat 0 propose n1 \"v1\"\nat 0 propose n2 \"v2\"",
        "nodes 5\nvariant ignore-promises\nat 0 propose n1 \"v1\"\nat 0 propose n5 \"v5\"",
        "nodes 3\nallow ballots 2 crashes 1\nat 0 propose n2 \"v2\"",
        "nodes 3\nallow wipes 1\nat 0 propose n2 \"v2\"",
    ];
    let named = texts.map(|text| (text.replace('\n', ", "), format!("paxos 1\n{text}\n")));
    compare_all(named.into_iter(), true, usual_or_long(4, texts.len() - 1));
}
