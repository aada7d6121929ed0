//! Checks the properties of votes on small, handwritten records of a run.

use super::{IllegalVote, LearnedValue, Ledger, Property, Violation, misvote, node, value};
use crate::node::{Ballot, Observation, Quorums, Vote};

/// An acceptor, a ballot, and the value of the acceptor's vote. The value is `None` for a promise.
type AcceptorAction = (u8, (u32, u8), Option<&'static str>);

/// Builds a ledger from the actions, with "blue" and "red" as the requested values.
fn ledger(actions: &[AcceptorAction]) -> Ledger {
    let mut ledger = Ledger::default();
    for asked in ["blue", "red"] {
        ledger.record_request(value(asked));
    }
    for (acceptor, (round, owner), voted) in actions {
        let ballot = Ballot::new(*round, node(*owner));
        let testimony = match voted {
            None => Observation::Promised(ballot),
            Some(text) => Observation::Voted(0, Vote { ballot, value: value(text) }),
        };
        ledger.record(node(*acceptor), testimony);
    }
    ledger
}

/// Asserts that exactly the `broken` properties fail in a cluster of three.
fn check(actions: &[AcceptorAction], broken: &[Property]) {
    let ledger = ledger(actions);
    let fails = |property: &Property| property.check(&ledger, Quorums::majorities(3), 3).is_some();
    let found: Vec<Property> = Property::VOTES.into_iter().filter(fails).collect();
    assert_eq!(found, broken, "{actions:?}");
}

const FIRST: (u32, u8) = (1, 1);
const SECOND: (u32, u8) = (1, 2);

#[test]
fn an_empty_ledger_violates_nothing() {
    check(&[], &[]);
}

#[test]
fn a_vote_in_the_lowest_ballot_of_all_is_safe() {
    check(&[(1, FIRST, Some("blue"))], &[]);
}

#[test]
fn a_vote_is_safe_once_a_quorum_can_vote_in_no_lower_ballot() {
    check(&[(1, SECOND, None), (2, SECOND, Some("blue"))], &[]);
}

/// An acceptor can still vote in a ballot until it promises a strictly higher one.
#[test]
fn a_vote_is_unsafe_while_others_may_still_vote_below() {
    check(&[(2, SECOND, Some("blue"))], &[Property::VotesSafe]);
    check(&[(1, FIRST, None), (2, SECOND, Some("blue"))], &[Property::VotesSafe]);
    check(&[(1, FIRST, None), (2, FIRST, Some("blue")), (3, SECOND, Some("red"))], &[Property::VotesSafe]);
}

/// For safety, an earlier vote for the same value counts like a promise not to vote.
#[test]
fn votes_for_the_same_value_below_do_no_harm() {
    check(&[(1, FIRST, Some("blue")), (2, SECOND, Some("blue"))], &[]);
    check(&[(1, FIRST, Some("blue")), (2, SECOND, Some("red"))], &[Property::VotesSafe]);
}

/// A later promise does not cancel an earlier vote.
#[test]
fn earlier_votes_still_count_after_a_higher_promise() {
    let both_moved_on = [(1, FIRST, Some("blue")), (1, (3, 1), None), (2, (3, 1), None), (3, SECOND, Some("red"))];
    check(&both_moved_on, &[]);
    let both_voted = [(1, FIRST, Some("blue")), (1, (3, 1), None), (2, FIRST, Some("blue")), (3, SECOND, Some("red"))];
    check(&both_voted, &[Property::VotesSafe]);
}

#[test]
fn two_values_in_one_ballot_are_a_violation() {
    check(&[(1, FIRST, Some("blue")), (2, FIRST, Some("red"))], &[Property::OneValuePerBallot]);
    check(&[(1, FIRST, Some("blue")), (1, FIRST, Some("red"))], &[Property::OneValuePerBallot]);
}

#[test]
fn two_chosen_values_break_agreement_and_the_same_value_twice_does_not() {
    let twice = |second| {
        [(1, FIRST, Some("blue")), (2, FIRST, Some("blue")), (2, SECOND, Some(second)), (3, SECOND, Some(second))]
    };
    check(&twice("blue"), &[]);
    check(&twice("red"), &[Property::Agreement, Property::VotesSafe]);
}

#[test]
fn a_chosen_value_that_nobody_asked_for_breaks_validity() {
    check(&[(1, FIRST, Some("green"))], &[]);
    check(&[(1, FIRST, Some("green")), (2, FIRST, Some("green"))], &[Property::Validity]);
}

#[test]
fn votes_in_different_ballots_choose_nothing() {
    check(&[(1, FIRST, Some("green")), (2, (1, 1), None), (2, SECOND, Some("green"))], &[]);
}

#[test]
fn a_learned_value_must_be_chosen() {
    let mut ledger = ledger(&[(1, FIRST, Some("blue")), (2, SECOND, Some("blue"))]);
    let judge = |ledger: &Ledger| Property::LearnedChosen.check(ledger, Quorums::majorities(3), 3);
    assert_eq!(judge(&ledger), None);
    ledger.record_learned(LearnedValue { slot: 0, value: value("blue"), node: node(3) });
    let Some(Violation::NotChosen { learned, votes }) = judge(&ledger) else { panic!("two votes of two ballots") };
    assert_eq!((learned.node, votes.len()), (node(3), 2));
    let third = Vote { ballot: Ballot::new(1, node(1)), value: value("blue") };
    ledger.record(node(3), Observation::Voted(0, third));
    assert_eq!(judge(&ledger), None, "now it is chosen");
}

#[test]
fn an_unsafe_vote_reports_conflicting_and_undecided_acceptors() {
    let ledger = ledger(&[(1, FIRST, None), (2, FIRST, Some("blue")), (3, SECOND, Some("red"))]);
    let breach = Property::VotesSafe.check(&ledger, Quorums::majorities(3), 3);
    let Some(Violation::Unsafe { vote, below, others, undecided }) = breach else { panic!("{breach:?}") };
    assert_eq!((vote.acceptor, below), (node(3), Ballot::new(1, node(1))));
    assert_eq!(others.iter().map(|cast| cast.acceptor).collect::<Vec<_>>(), [node(2)]);
    assert_eq!(undecided, [node(1)]);
}

/// Checks the last action, which must be a vote, against the Voting specification.
#[track_caller]
fn check_vote(actions: &[AcceptorAction], expected: fn(&Option<IllegalVote>) -> bool) {
    let (before, after) = (ledger(&actions[..actions.len() - 1]), ledger(actions));
    let found = misvote(&before, &after, Quorums::majorities(3), 3);
    assert!(expected(&found), "{actions:?}: {found:?}");
}

#[test]
fn a_vote_is_a_step_of_voting_if_a_quorum_shows_that_it_is_safe() {
    check_vote(&[(1, SECOND, None), (2, SECOND, Some("blue"))], Option::is_none);
    check_vote(&[(2, SECOND, None), (2, SECOND, Some("blue"))], |found| {
        matches!(found, Some(IllegalVote::NotShownSafe { .. }))
    });
    let heard = |text| [(1, FIRST, Some("blue")), (1, SECOND, None), (2, SECOND, Some(text))];
    check_vote(&heard("blue"), Option::is_none);
    check_vote(&heard("red"), |found| matches!(found, Some(IllegalVote::NotShownSafe { .. })));
    // n2 and n3 form a quorum without earlier votes, so the proposer may ignore n1's vote.
    check_vote(&[(1, FIRST, Some("blue")), (3, SECOND, None), (2, SECOND, Some("red"))], Option::is_none);
}

#[test]
fn voting_forbids_a_vote_below_a_promise_even_for_a_safe_value() {
    let actions = [(1, FIRST, Some("blue")), (2, SECOND, None), (2, FIRST, Some("blue"))];
    check_vote(&actions, |found| matches!(found, Some(IllegalVote::BelowPromise { .. })));
    check(&actions, &[]);
}

#[test]
fn voting_forbids_a_second_value_in_a_ballot() {
    check_vote(
        &[(1, FIRST, None), (1, FIRST, Some("blue")), (2, FIRST, Some("red"))],
        |found| matches!(found, Some(IllegalVote::OtherValue { other, .. }) if other.acceptor == node(1)),
    );
}

#[test]
fn promising_and_learning_never_violate_voting() {
    let before = ledger(&[(1, FIRST, Some("blue"))]);
    let mut after = before.clone();
    after.record(node(2), Observation::Promised(Ballot::new(7, node(3))));
    after.record_learned(LearnedValue { slot: 0, value: value("blue"), node: node(3) });
    assert_eq!(misvote(&before, &after, Quorums::majorities(3), 3), None);
}
