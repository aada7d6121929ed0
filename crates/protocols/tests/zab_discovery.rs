//! Manually driven tests of ZooKeeper's handshake and of fast leader election, which the Zab paper leaves open.

use crate::common::zab;
use paxos_protocols::zab::{Config, FollowerPhase, NotCounted, PeerState, Reason, Timer};
use zab::{ZabHarness, complete_request, node, oracle, reasons, three};

// ----- handshake and election

#[test]
fn the_handshake_messages_arrive_in_order() {
    let mut play = three();
    play.name_leader(1, 1);
    play.name_leader(2, 1);
    play.settle();
    let expected = [
        "n2->n1 FOLLOWERINFO(0)",
        "n1->n2 LEADERINFO(1)",
        "n2->n1 ACKEPOCH(0, 0:0)",
        "n1->n2 DIFF(0:0)",
        "n1->n2 NEWLEADER(1:0)",
        "n2->n1 ACK(1:0)",
        "n1->n2 UPTODATE(0:0)",
    ];
    assert_eq!(play.arrived, expected);
}

#[test]
fn elections_compare_epoch_then_zxid_then_server_id() {
    let mut play = ZabHarness::new(Config::majorities(3, 1));
    play.elect();
    assert_eq!(play.server(3).state(), PeerState::Leading, "the highest ID wins");
    // n1 and n2 continue without n3. n3 returns with an older history and loses despite its higher ID.
    play.crash(3);
    play.settle();
    play.elect();
    assert_eq!(play.leading(2).epoch, Some(2));
    complete_request(&mut play, 1, "x=1");
    play.crash(1);
    play.crash(2);
    [1, 3].into_iter().for_each(|number| play.restart(number));
    play.elect();
    assert_eq!(play.leading(1).epoch, Some(3), "n1 has x and n3 does not");
}

/// Two candidates get two votes each. Once the halves can communicate, the higher vote wins.
#[test]
fn a_split_vote_is_settled_by_the_order_of_votes() {
    let mut play = ZabHarness::new(Config::majorities(4, 1));
    // Partition n1 and n2 from n3 and n4, so that neither half has a quorum.
    let apart = |from: u8, to: u8| (from <= 2) != (to <= 2);
    (1..=4).for_each(|number| drop(play.fire(number, Timer::Notify)));
    play.settle_without(|from, to, _| apart(from.number(), to.number()));
    for (number, vote) in [(1, 2), (2, 2), (3, 4), (4, 4)] {
        assert_eq!((play.server(number).vote().leader, play.is_looking(number)), (node(vote), true));
    }
    play.elect();
    assert_eq!(play.leading(4).history_acks.len(), 4);
}

#[test]
fn a_late_server_adopts_the_established_leader_and_round() {
    let mut play = ZabHarness::new(Config::majorities(3, 1));
    play.crash(3);
    play.elect();
    let round = play.server(2).round();
    play.restart(3);
    play.fire(3, Timer::Notify);
    play.settle();
    assert_eq!(play.following(3).leader, node(2));
    assert_eq!(play.server(3).round(), round);
}

#[test]
fn a_quorum_that_agrees_waits_a_little_for_a_better_vote() {
    let mut play = ZabHarness::new(Config::majorities(3, 1));
    let from_3 = |from, to| from == node(3) || to == node(3);
    [1, 2].into_iter().for_each(|number| drop(play.fire(number, Timer::Notify)));
    play.settle_without(|from, to, _| from_3(from, to));
    assert!(play.is_looking(1), "n1 waits for a better vote");
    play.fire(3, Timer::Notify);
    play.settle();
    play.elect();
    assert_eq!(play.following(1).leader, node(3));
}

// ----- discovery

#[test]
fn a_leader_continues_when_a_follower_has_accepted_a_higher_epoch() {
    let mut play = three();
    // n3 accepts epochs 1 and 2 without establishing either.
    for _ in 0..2 {
        play.name_leader(3, 3);
        play.name_leader(2, 3);
        play.deliver_next(2, 3);
        play.crash(2);
        play.restart(2);
        play.fire(3, Timer::Quorum);
        play.settle();
    }
    assert_eq!((play.server(3).disk().accepted_epoch, play.server(2).disk().accepted_epoch), (2, 0));
    play.lead(1, &[2]);
    assert_eq!(play.leading(1).epoch, Some(1));
    play.name_leader(3, 1);
    play.settle();
    assert!(play.is_looking(3), "n3 refuses epoch 1");
    assert_eq!((play.leading(1).epoch, play.following(2).stage), (Some(1), FollowerPhase::UpToDate));
    play.fire(1, Timer::Quorum);
    play.settle();
    play.lead(1, &[3]);
    assert_eq!(play.leading(1).epoch, Some(3), "the next election goes above what n3 has accepted");
    assert_eq!(play.following(3).stage, FollowerPhase::UpToDate);
}

#[test]
fn the_leader_tells_a_late_voter_from_an_observer_when_it_counts_neither() {
    let mut play = ZabHarness::new(Config { observers: 1, ..oracle(4, 1) });
    play.lead(1, &[2]);
    for (learner, because) in [(3, NotCounted::Late), (4, NotCounted::Observes)] {
        play.name_leader(learner, 1);
        play.deliver_next(learner, 1);
        play.deliver_next(1, learner);
        let given = reasons(&play.deliver_next(learner, 1));
        assert!(given.contains(&Reason::EpochAckNotCounted { from: node(learner), because }), "{given:?}");
    }
}
