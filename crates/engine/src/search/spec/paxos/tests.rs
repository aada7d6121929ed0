use super::*;
use crate::long::is_long;
use crate::search::{Bounds, Coverage, Search, SearchVerdict};

fn majorities(acceptors: u8, values: u8, highest_ballot: u8) -> Constants {
    Constants { acceptors, values, highest_ballot, quorums: Quorums::majorities(acceptors) }
}

fn search(
    constants: Constants,
    mutation: Option<SpecMistake>,
    question: SpecQuestion,
    symmetry: bool,
) -> (SearchVerdict<SpecStep>, Coverage) {
    let model = Paxos::new(constants, mutation, question, symmetry).expect("valid constants");
    let mut search = Search::new(model, Bounds::default());
    let verdict = search.run().clone();
    (verdict, search.covered())
}

/// Asserts that agreement holds, with this number of states and this depth. Like TLC, the depth counts states.
fn counts(constants: Constants, symmetry: bool, distinct: u64, depth: u32) {
    let (verdict, covered) = search(constants, None, SpecQuestion::Agreement, symmetry);
    let found = (verdict, covered.distinct, covered.depth + 1);
    assert_eq!(found, (SearchVerdict::Holds, distinct, depth), "{constants:?}, symmetry {symmetry}");
}

/// For each mistake, with three acceptors and two values: the highest ballot to search, and the length of the shortest
/// counterexample to agreement, if any. Where the highest ballot is above 1, a search with fewer ballots finds no
/// counterexample.
const FOUND: [(SpecMistake, u8, Option<usize>); 19] = [
    // Lengths that TLC found.
    (SpecMistake::SkipPhase1, 1, Some(6)),
    (SpecMistake::BallotReuse, 1, Some(9)),
    (SpecMistake::DuplicateVote, 1, Some(10)),
    (SpecMistake::IgnorePromises, 1, Some(12)),
    (SpecMistake::AcceptUnchecked, 1, Some(12)),
    (SpecMistake::LoseBoth, 1, Some(13)),
    (SpecMistake::AnyValue, 2, Some(17)),
    (SpecMistake::VotesAcrossBallots, 3, Some(20)),
    // Lengths that this checker found.
    (SpecMistake::StalePromises, 1, Some(9)),
    (SpecMistake::DuplicatePromise, 1, Some(10)),
    (SpecMistake::HideVote, 1, Some(12)),
    (SpecMistake::PromiseUnchecked, 1, Some(12)),
    (SpecMistake::LosePromise, 1, Some(13)),
    (SpecMistake::LoseVote, 1, Some(13)),
    (SpecMistake::LowestBallotValue, 2, Some(17)),
    (SpecMistake::GreatestValue, 2, Some(17)),
    (SpecMistake::NoRaise, 2, Some(17)),
    (SpecMistake::RePromise, 2, None),
    (SpecMistake::AcceptStrict, 2, None),
];

/// Returns the length of the shortest counterexample to agreement.
fn shortest(mutation: SpecMistake, highest_ballot: u8, symmetry: bool) -> Option<usize> {
    let (verdict, _) = search(majorities(3, 2, highest_ballot), Some(mutation), SpecQuestion::Agreement, symmetry);
    match verdict {
        SearchVerdict::Violated { script, .. } => Some(script.len()),
        other => {
            assert_eq!(other, SearchVerdict::Holds, "{}", mutation.name());
            None
        }
    }
}

#[test]
fn state_counts_and_depths_match_tlc() {
    counts(majorities(3, 1, 1), false, 1_681, 17);
    counts(majorities(3, 2, 1), false, 3_921, 17);
    counts(majorities(3, 2, 1), true, 443, 17);
    counts(majorities(3, 1, 2), false, 68_921, 25);
    counts(majorities(3, 1, 2), true, 12_627, 25);
    counts(majorities(4, 1, 1), false, 9_409, 21);
    counts(majorities(5, 1, 1), false, 297_025, 25);
}

#[test]
fn choosing_takes_six_steps_with_three_acceptors_and_eight_with_five() {
    for (acceptors, steps) in [(1, 4), (3, 6), (5, 8)] {
        let (verdict, _) = search(majorities(acceptors, 1, 1), None, SpecQuestion::NeverChosen, true);
        let SearchVerdict::Violated { script, .. } = verdict else { panic!("{acceptors}: {verdict:?}") };
        assert_eq!(script.len(), steps, "{acceptors} acceptors");
    }
}

#[test]
fn only_accept_strict_prevents_a_decision() {
    let can_decide = |mutation| search(majorities(3, 2, 0), mutation, SpecQuestion::CanDecide, true).0;
    assert_eq!(search(majorities(3, 2, 1), None, SpecQuestion::CanDecide, true).0, SearchVerdict::Holds);
    let stuck: Vec<SpecMistake> =
        SpecMistake::ALL.into_iter().filter(|mutation| can_decide(Some(*mutation)) != SearchVerdict::Holds).collect();
    assert_eq!(stuck, [SpecMistake::AcceptStrict]);
    let from_the_start = SearchVerdict::Violated { property: 0, initial: 0, script: vec![] };
    assert_eq!(can_decide(Some(SpecMistake::AcceptStrict)), from_the_start);
}

#[test]
fn two_of_four_acceptors_are_not_a_safe_quorum() {
    let halves = Constants { quorums: Quorums { phase1: 2, phase2: 2 }, ..majorities(4, 2, 1) };
    assert!(!halves.quorums.intersect(4));
    let (verdict, _) = search(halves, None, SpecQuestion::Agreement, true);
    let SearchVerdict::Violated { script, .. } = verdict else { panic!("{verdict:?}") };
    assert_eq!(script.len(), 12);
}

#[test]
fn quorums_of_different_sizes_are_safe_if_they_intersect() {
    let meet = Constants { quorums: Quorums { phase1: 3, phase2: 2 }, ..majorities(4, 2, 1) };
    assert!(meet.quorums.intersect(4));
    assert_eq!(search(meet, None, SpecQuestion::Agreement, true).0, SearchVerdict::Holds);
    let grid = Constants { quorums: Quorums { phase1: 1, phase2: 3 }, ..majorities(3, 2, 1) };
    assert_eq!(search(grid, None, SpecQuestion::Agreement, true).0, SearchVerdict::Holds);
}

#[test]
fn counterexamples_have_the_expected_lengths() {
    let mut listed: Vec<&str> = FOUND.iter().map(|(mutation, ..)| mutation.name()).collect();
    listed.sort_unstable();
    let mut all = SpecMistake::ALL.map(SpecMistake::name);
    all.sort_unstable();
    assert_eq!(listed, all);
    for (mutation, highest_ballot, length) in FOUND.into_iter().filter(|(_, ballot, _)| is_long() || *ballot < 3) {
        let found = shortest(mutation, highest_ballot, true);
        assert_eq!(found, length, "{} with ballots 0..{highest_ballot}", mutation.name());
        if highest_ballot == 1 {
            assert_eq!(shortest(mutation, 1, false), length, "{} without symmetry", mutation.name());
        } else {
            let fewer = shortest(mutation, highest_ballot - 1, true);
            assert_eq!(fewer, None, "{} with ballots 0..{}", mutation.name(), highest_ballot - 1);
        }
    }
}

#[test]
fn a_counterexample_replays_to_the_violation() {
    for mutation in [SpecMistake::SkipPhase1, SpecMistake::LoseBoth] {
        let mut model =
            Paxos::new(majorities(3, 2, 1), Some(mutation), SpecQuestion::Agreement, true).expect("valid constants");
        let mut search = Search::new(model.clone(), Bounds::default());
        let SearchVerdict::Violated { script, .. } = search.run().clone() else { panic!("no counterexample") };
        let mut state = model.initial_states().remove(0);
        for step in &script {
            assert!(model.holds(0, &state), "violated before {step}");
            let mut enabled = Vec::new();
            model.steps(&state, &mut enabled);
            assert!(enabled.contains(step), "{step} cannot be taken");
            state = model.next(&state, step).expect("the step changes the state");
        }
        assert!(!model.holds(0, &state));
    }
}

#[test]
fn constants_that_cannot_be_searched_are_refused() {
    let refused = |constants| Paxos::new(constants, None, SpecQuestion::Agreement, false).err();
    let fits = majorities(3, 2, 1);
    assert_eq!(refused(fits), None);
    assert_eq!(refused(Constants { acceptors: 0, ..fits }), Some(ConstantsError::Acceptors(0)));
    assert_eq!(refused(Constants { acceptors: 16, ..fits }), Some(ConstantsError::Acceptors(16)));
    assert_eq!(refused(Constants { values: 0, ..fits }), Some(ConstantsError::NoValue));
    assert_eq!(
        refused(Constants { quorums: Quorums { phase2: 0, ..fits.quorums }, ..fits }),
        Some(ConstantsError::Quorum(0))
    );
    assert_eq!(
        refused(Constants { quorums: Quorums { phase1: 4, ..fits.quorums }, ..fits }),
        Some(ConstantsError::Quorum(4))
    );
    let eight = Constants { values: 8, ..fits };
    assert_eq!(refused(eight), None);
    assert_eq!(Paxos::new(eight, None, SpecQuestion::Agreement, true).err(), Some(ConstantsError::TooManyOrders));
    assert_eq!(refused(Constants { highest_ballot: 7, ..fits }), Some(ConstantsError::TooManyMessages));
    assert_eq!(refused(Constants { highest_ballot: 255, ..fits }), Some(ConstantsError::TooManyMessages));
}

#[test]
fn mistake_names_round_trip() {
    for mutation in SpecMistake::ALL {
        assert_eq!(SpecMistake::from_name(mutation.name()), Some(mutation));
    }
    assert_eq!(SpecMistake::from_name("no-such"), None);
}
