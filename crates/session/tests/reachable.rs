//! Tests the search for values that can still be chosen from the middle of a run.

use paxos_engine::node::{NodeId, Value};
use paxos_engine::search::{Bounds, Cluster, Model, Question, Search, SearchVerdict};
use paxos_engine::world::{Action, NetworkKind, Step, World, chosen};
use paxos_protocols::synod::{Message, Synod};
use paxos_session::scenario::{Scenario, parse};

const BOTH: &str = "paxos 1\nnodes 3\nat 0 propose n1 \"blue\"\nat 0 propose n3 \"green\"\n";

fn value(text: &str) -> Value {
    Value::new(text).expect("a value")
}

/// Searches from the given state for the shortest schedule that chooses the value. Verifies the schedule by replay and
/// returns its length.
fn steps_to_choose(scenario: &Scenario, world: &World<Synod>, text: &str) -> Option<usize> {
    let model = Cluster::new(world.clone(), scenario.requests(), world.config().quorums, scenario.allowance());
    let mut search = Search::new(model.with_questions(vec![Question::CanChoose(value(text))]), Bounds::default());
    match search.run().clone() {
        SearchVerdict::Unreachable { property: 0 } => None,
        SearchVerdict::Holds => {
            let (_, script) = search.schedule_to(0).expect("the goal was reached");
            assert_eq!(search.model().properties()[0].name, "can-choose");
            let mut played = world.clone();
            for step in &script {
                played.apply(&search.model().step(*step)).expect("the world allows the step");
            }
            let is_chosen = |world: &World<Synod>| {
                let all = chosen(world.ledger(), world.config().quorums);
                all.iter().any(|chosen| chosen.vote.value == value(text))
            };
            assert!(is_chosen(&played));
            Some(script.len())
        }
        other => panic!("{other:?}"),
    }
}

/// n1 runs both phases with n2 only. “green” stays possible until “blue” is chosen.
#[test]
fn other_values_become_unreachable_once_one_is_chosen() {
    let scenario = parse(BOTH).expect("a scenario");
    let mut world = World::new(scenario.settings.config(), NetworkKind::Bag);
    assert_eq!(
        (steps_to_choose(&scenario, &world, "blue"), steps_to_choose(&scenario, &world, "green")),
        (Some(4), Some(4))
    );
    assert_eq!(steps_to_choose(&scenario, &world, "red"), None, "no node proposes red");
    let [n1, n2] = [1, 2].map(|number| NodeId::new(number).expect("a node"));
    let take = |world: &mut World<Synod>, action| {
        world.apply(&Step { action, crash_after: None }).expect("an enabled step");
    };
    take(&mut world, Action::Request(n1, value("blue")));
    for answer in [false, true, false] {
        let between = if answer { (n2, n1) } else { (n1, n2) };
        let is_next = |message: &Message| !matches!(message, Message::Refuse { .. });
        let mut sent = world.network().distinct();
        let next = sent.find(|sent| (sent.from, sent.to) == between && is_next(&sent.message)).cloned();
        drop(sent);
        assert!(steps_to_choose(&scenario, &world, "green").is_some(), "green is possible until a value is chosen");
        take(&mut world, Action::Deliver(next.expect("a message in flight")));
    }
    assert_eq!(
        (steps_to_choose(&scenario, &world, "blue"), steps_to_choose(&scenario, &world, "green")),
        (Some(0), None)
    );
}
