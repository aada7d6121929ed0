//! Checks the log properties on small, handwritten records of a run.

use super::node;
use crate::node::{Ballot, Observation, Quorums, Transaction, Value, Vote};
use crate::world::{LearnedValue, Ledger, PrimaryOrder, Property, Violation};

fn value(text: &str) -> Value {
    Value::new(text).expect("a value")
}

/// Builds a ledger in which `a` and `b` were requested. Each word adds one fact:
///
/// - `v1/0=x`: n1 votes for x in slot 0, in ballot 1.n1. `w1/0=x` uses ballot 2.n2.
/// - `p1`: n1 promises ballot 2.n2.
/// - `l1/0=x`: n1 learns x in slot 0.
/// - `d1/0=x`: n1 executes x in slot 0. `i1/0=x` skips it as a duplicate.
/// - `s1/3`: n1 installs a snapshot of three entries.
/// - `t1=x`: n1 acknowledges x to the client.
/// - `q4=x`: a client requests the read x.
/// - `r1/3=x`: n1 answers the read x after applying three entries.
///
/// A suffix such as `~7` sets the digest of the resulting state, which defaults to 0.
fn ledger(words: &str) -> Ledger {
    let mut ledger = Ledger::default();
    ["a", "b"].into_iter().for_each(|asked| ledger.record_request(value(asked)));
    for word in words.split_whitespace() {
        let (word, state) = word.split_once('~').unwrap_or((word, "0"));
        let state = state.parse().expect("a number");
        let (head, text) = word.split_once('=').unwrap_or((word, ""));
        let (who, count) = head[1..].split_once('/').unwrap_or((&head[1..], "0"));
        let count: u64 = count.parse().expect("a number");
        let who = node(who.parse().expect("a number"));
        let vote = |round, owner| Vote { ballot: Ballot::new(round, node(owner)), value: value(text) };
        let testimony = match &head[..1] {
            "l" => {
                ledger.record_learned(LearnedValue { slot: count, value: value(text), node: who });
                continue;
            }
            "v" => Observation::Voted(count, vote(1, 1)),
            "w" => Observation::Voted(count, vote(2, 2)),
            "p" => Observation::Promised(Ballot::new(2, node(2))),
            "q" => Observation::AskedToRead(value(text)),
            "r" => Observation::Read { value: value(text), place: count },
            "s" => Observation::TookOver { up_to: count, state },
            "t" => Observation::Told(value(text)),
            kind => {
                let transaction = Transaction::in_slot(value(text));
                Observation::Delivered { place: count, transaction, done: kind == "d", state, flaw: None }
            }
        };
        ledger.record(who, testimony);
    }
    ledger
}

fn breach(property: Property, words: &str) -> Option<Violation> {
    property.check(&ledger(words), Quorums::majorities(3), 3)
}

#[test]
fn execution_requires_the_previous_slot_or_a_snapshot() {
    for good in ["", "d1/0=a d1/1=b d2/0=a", "s1/3 d1/3=d", "d1/0=a s1/3 d1/3=d d1/4=e", "d1/0=a i1/1=a d1/2=b"] {
        assert_eq!(breach(Property::NothingSkipped, good), None, "{good}");
    }
    for (bad, slot) in
        [("d1/1=b", 1), ("d1/0=a d1/2=c", 2), ("d1/0=a d2/1=b", 1), ("s1/3 d1/4=e", 4), ("s2/3 d1/3=d", 3)]
    {
        let breach = breach(Property::NothingSkipped, bad);
        assert!(matches!(&breach, Some(Violation::Skipped(done)) if done.place == slot), "{bad}: {breach:?}");
    }
}

#[test]
fn an_acknowledgement_is_recorded_in_the_executed_slot() {
    let answered = |words: &str| {
        let ledger = ledger(words);
        let all = ledger.broadcasts().answered().iter();
        all.map(|told| (told.place, told.transaction.value.to_string(), told.server)).collect::<Vec<_>>()
    };
    assert_eq!(answered("d1/0=a t1=a"), [(0, "a".to_owned(), node(1))]);
    // The server may know the command only from a snapshot. For a duplicated command, the executed slot counts.
    assert_eq!(answered("d1/0=a s2/1 t2=a"), [(0, "a".to_owned(), node(2))]);
    assert_eq!(answered("d1/0=a i1/1=a t1=a"), [(0, "a".to_owned(), node(1))]);
    assert_eq!(answered("t1=a"), [], "no server executed the command");
}

/// Each case lists a run and the properties that it violates.
#[test]
fn each_property_of_a_log_has_a_run_that_breaks_it() {
    const DELIVERED: [Property; 4] = [
        Property::Order(PrimaryOrder::AnsweredKept),
        Property::Order(PrimaryOrder::Agreement),
        Property::Order(PrimaryOrder::TotalOrder),
        Property::Order(PrimaryOrder::DoneOnce),
    ];
    let [answered_kept, same_everywhere, same_order, done_once] = DELIVERED;
    let cases: &[(&str, &[Property])] = &[
        // One command is chosen per slot, and a chosen slot never changes.
        ("v1/3=a v2/3=a p1 w2/3=b w3/3=b", &[Property::Agreement, Property::VotesSafe]),
        ("v1/3=never v2/3=never", &[Property::Validity]),
        ("v1/3=a v2/3=b", &[Property::OneValuePerBallot]),
        ("w1/3=a", &[Property::VotesSafe]),
        // A server applies a prefix of the chosen log.
        ("v1/3=a l1/3=a", &[Property::LearnedChosen]),
        ("d1/0=a d1/2=b", &[Property::NothingSkipped]),
        // All servers execute the same commands in the same slots.
        ("d1/0=a d2/0=b", &[same_everywhere]),
        ("d1/0=a d1/1=b d2/0=b d2/1=a", &[same_order]),
        // An acknowledged command is lost if another server executes a different command in its slot.
        ("d1/0=a t1=a d2/0=b", &[answered_kept, same_everywhere]),
        // A server executes each command at most once.
        ("d1/0=a d1/1=a", &[done_once]),
        ("d1/0=a s2/1 d2/1=a", &[done_once]),
        ("d1/0=a t1=a q4=c r2/0=c", &[Property::FreshReads]),
        // States must match after execution, after a snapshot and after a replay.
        ("d1/0=a~1 d2/0=a~2", &[Property::EqualStates]),
        ("d1/0=a~1 d1/1=b~2 s2/2~3", &[Property::EqualStates]),
        ("d1/0=a~1 d1/0=a~2", &[Property::EqualStates]),
        ("d1/0=a~1 s2/1~2 d1/1=b~3 s3/2~3", &[Property::EqualStates]),
    ];
    for property in Property::LOG {
        assert!(cases.iter().any(|(_, broken)| broken.contains(&property)), "{}", property.word());
    }
    for (words, expected) in cases {
        let failing: Vec<_> = Property::LOG.into_iter().filter(|property| breach(*property, words).is_some()).collect();
        assert_eq!(failing, *expected, "{words}");
    }
}

#[test]
fn slots_are_checked_independently() {
    for good in [
        "v1/0=a v2/0=a v1/1=b v2/1=b l3/0=a l3/1=b d3/0=a d3/1=b t3=a t3=b",
        "v1/1=a v2/1=a w2/2=b p1 w3/2=b l1/1=a l2/2=b",
        "d1/0=a i1/1=a d2/0=a i2/1=a t1=a t2=a",
        "d1/0=a~1 d1/1=b~2 s2/2~2 d2/2=c~3 d1/2=c~3",
    ] {
        for property in Property::LOG {
            assert_eq!(breach(property, good), None, "{}: {good}", property.word());
        }
    }
}

/// A read must reflect all earlier replies, including replies to other reads.
#[test]
fn a_read_is_stale_only_if_it_misses_an_earlier_reply() {
    for good in ["d1/0=a t1=a q4=c r2/1=c", "q4=c d1/0=a t1=a r2/0=c", "d1/0=a q4=c r2/0=c", "q4=c r1/2=c q5=e r2/2=e"]
    {
        assert_eq!(breach(Property::FreshReads, good), None, "{good}");
    }
    for (bad, told) in [("d1/0=a d1/1=b t1=b q4=c r2/1=c", 2), ("q4=c r1/2=c q5=e r2/1=e", 2)] {
        let breach = breach(Property::FreshReads, bad);
        assert!(matches!(&breach, Some(Violation::Stale { told: of, .. }) if *of == told), "{bad}: {breach:?}");
    }
}

/// Later slots in which the states still differ are not reported.
#[test]
fn divergence_is_reported_in_its_first_slot() {
    let parted = |words: &str| {
        let judged =
            |slot: &u64| Property::EqualStates.check_slot(*slot, &ledger(words), Quorums::majorities(3), 3).is_some();
        (0..6).filter(judged).collect::<Vec<_>>()
    };
    assert_eq!(parted("d1/0=a~1 d2/0=a~1 d1/1=b~2 d2/1=b~3 d1/2=c~4 d2/2=c~5 d1/3=d~6 d2/3=d~7"), [1]);
    // States can converge and then diverge again.
    assert_eq!(parted("d1/0=a~1 d2/0=a~2 d1/1=b~3 d2/1=b~3 d1/2=c~4 s2/3~5"), [0, 2]);
    // A divergence discovered in an earlier slot moves the report to that slot.
    assert_eq!(parted("d1/0=a~1 d1/1=b~2 s2/2~3"), [1]);
    assert_eq!(parted("d1/0=a~1 d1/1=b~2 s2/2~3 d3/0=a~4"), [0]);
}
