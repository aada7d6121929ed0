//! Compares our checker with stateright's breadth-first search on the same Synod cluster. Both search exhaustively,
//! without reduction or symmetry.

use super::adapter::StaterightModel;
use super::{Speed, TURNS, for_thread_counts, search, time};
use paxos_session::scenario::parse;
use stateright::{Checker, Model};

/// The browser benchmark searches the same scenario.
const SCENARIO: &str = include_str!("synod.paxos");

pub fn compare() {
    let model = StaterightModel::of(&parse(SCENARIO).expect("a scenario"));
    let (states, _) = search(model.cluster(), 1);
    println!("Synod, three nodes, two proposers of one ballot, one crash, no reduction or symmetry: {states} states");
    for_thread_counts(|threads| {
        let (mut ours, mut theirs) = (Speed::of(states), Speed::of(states));
        for _ in 0..TURNS {
            ours.add(time(|| search(model.cluster(), threads)).0);
            let checker = model.clone().checker().threads(threads);
            let (seconds, unique) = time(|| checker.spawn_bfs().join().unique_state_count());
            assert_eq!(unique as u64, states, "both see the same states");
            theirs.add(seconds);
        }
        ours.print("ours");
        theirs.print("stateright");
        ours.print_ratio(&theirs);
        ours
    });
}
