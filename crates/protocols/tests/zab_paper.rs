//! One test for each claim in sections II and IV of F. Junqueira, B. Reed, M. Serafini, *Zab: High-performance
//! broadcast for primary-backup systems* (DSN 2011). The `s2` tests cover the requirements, and `s4_1` to `s4_3` cover
//! the three phases. Every property is checked after every step.
//!
//! | Paper | ZooKeeper |
//! | --- | --- |
//! | CEPOCH | FOLLOWERINFO |
//! | NEWEPOCH | LEADERINFO |
//! | ACK-E | ACKEPOCH |
//! | f.p | `acceptedEpoch` |
//! | f.a | `currentEpoch` |
//!
//! ZooKeeper elects the server with the most recent history. An epoch therefore starts from the leader's own history,
//! and ACK-E carries only the last zxid.

use crate::common::zab;
use paxos_engine::node::{Effect, Effects, Input, Protocol};
use paxos_engine::world::{Action, Envelope};
use paxos_protocols::zab::{
    Config, ElectionCause, FollowerPhase, LeaderPhase, Message, Reason, StoreMessage, Timer, Write, ZabTxn,
};
use zab::{
    Node, ZabHarness, complete_request, has_reason, node, oracle, submit_to_leader, three, with_blank_servers,
    with_lagging_follower, zxid,
};

fn delivered(play: &ZabHarness, numbers: &[u8]) -> Vec<u64> {
    numbers.iter().map(|number| play.server(*number).delivered()).collect()
}

// ----- II: requirements of primary-backup systems

/// "Multiple outstanding transactions": a primary broadcasts without waiting for earlier transactions, and delivery
/// keeps their order.
#[test]
fn s2_several_transactions_are_outstanding_at_a_time() {
    let mut play = ZabHarness::new(oracle(3, 3));
    play.lead(1, &[2, 3]);
    (1..=3).for_each(|client| submit_to_leader(&mut play, client, &format!("k{client}=1")));
    assert_eq!((play.leading(1).outstanding.len(), delivered(&play, &[1, 2, 3])), (3, vec![0, 0, 0]));
    play.settle();
    for number in 1..=3 {
        assert_eq!(
            (play.log(number), play.server(number).delivered()),
            (vec!["1:1".into(), "1:2".into(), "1:3".into()], 3)
        );
    }
}

/// "Efficient recovery": the last zxid alone determines which transactions to send. Shared history is never resent.
#[test]
fn s2_recovery_compares_last_zxids_and_sends_only_missing_transactions() {
    let mut play = with_blank_servers(oracle(3, 2), 50);
    play.fire(1, Timer::Quorum);
    play.settle();
    play.arrived.clear();
    play.lead(1, &[2]);
    let expected = [
        "n2->n1 FOLLOWERINFO(1)",
        "n1->n2 LEADERINFO(2)",
        "n2->n1 ACKEPOCH(1, 1:50)",
        "n1->n2 DIFF(1:50)",
        "n1->n2 NEWLEADER(2:0)",
        "n2->n1 ACK(2:0)",
        "n1->n2 UPTODATE(1:50)",
    ];
    assert_eq!(play.arrived, expected);
}

/// The example in section II, where transaction B depends on A. Paxos can choose B and lose A. Zab cannot.
#[test]
fn s2_dependents_of_a_lost_transaction_are_lost_too() {
    let mut play = ZabHarness::new(oracle(3, 3));
    play.lead(1, &[2, 3]);
    // n1 broadcasts A and B, but no follower receives them.
    submit_to_leader(&mut play, 1, "a=1");
    submit_to_leader(&mut play, 2, "b=1");
    play.crash(1);
    for peer in [2, 3] {
        play.take(Action::Break(node(1), node(peer)));
    }
    play.settle();
    // n2 broadcasts C, but no follower receives it.
    play.lead(2, &[3]);
    submit_to_leader(&mut play, 3, "c=1");
    assert_eq!((play.log(1).len(), play.log(2)), (2, vec!["2:1".to_owned()]));
    play.crash(2);
    play.take(Action::Break(node(2), node(3)));
    play.settle();
    // n1 and n2 restart. n2 has the most recent history, because n1's transactions belong to an earlier epoch.
    play.restart(1);
    play.restart(2);
    play.lead(2, &[1, 3]);
    for number in 1..=3 {
        assert_eq!(
            (play.server(number).disk().last(), play.server(number).delivered()),
            (zxid(2, 1), 1),
            "C, and neither A nor B"
        );
    }
}

// ----- IV, phase 1: discovery

/// Steps f.1.1 and f.1.2: CEPOCH carries the accepted epoch (f.p), and ACK-E carries the current epoch (f.a) and the
/// last zxid. After NEWEPOCH, the accepted epoch is the higher one.
#[test]
fn s4_1_a_follower_reports_f_p_and_then_f_a_and_its_last_zxid() {
    let mut play = with_blank_servers(oracle(3, 2), 3);
    play.fire(1, Timer::Quorum);
    play.settle();
    play.name_leader(1, 1);
    play.name_leader(2, 1);
    assert_eq!(play.queued(2, 1), ["FOLLOWERINFO(1)"]);
    play.deliver_next(2, 1);
    play.deliver_next(1, 2);
    assert_eq!(play.queued(2, 1), ["ACKEPOCH(1, 1:3)"]);
    let disk = play.server(2).disk();
    assert_eq!((disk.accepted_epoch, disk.current_epoch), (2, 1));
}

/// The leader proposes an epoch only "upon receiving CEPOCH(e) messages from a quorum of followers".
#[test]
fn s4_1_no_epoch_is_proposed_before_a_quorum_has_sent_cepoch() {
    let mut play = ZabHarness::new(oracle(5, 1));
    [1, 2].into_iter().for_each(|number| play.name_leader(number, 1));
    play.settle();
    assert_eq!(play.leading(1).epoch, None, "two of five");
    play.name_leader(3, 1);
    play.settle();
    assert_eq!(play.leading(1).epoch, Some(1));
}

/// "A new epoch number e' such that e' is larger than any e received in a CEPOCH message" (phase 1).
#[test]
fn s4_1_the_new_epoch_is_later_than_any_that_a_quorum_has_acknowledged() {
    let mut play = three();
    for epoch in 1..=3 {
        play.lead(1, &[2]);
        assert_eq!(play.leading(1).epoch, Some(epoch));
        play.fire(1, Timer::Quorum);
        play.settle();
    }
    play.lead(2, &[3]);
    assert_eq!(play.leading(2).epoch, Some(4), "n2 had accepted epoch 3");
}

/// Wherever a follower crashes, it has stored every epoch that it acknowledged.
#[test]
fn s4_1_an_epoch_is_on_stable_storage_before_it_is_acknowledged() {
    for crash_after in 0..2 {
        let mut play = three();
        play.name_leader(1, 1);
        play.name_leader(2, 1);
        play.deliver_next(2, 1);
        let message = Message::LeaderInfo { epoch: 1 };
        let envelope = Envelope { from: node(1), to: node(2), message };
        play.take_with_crash(Action::Deliver(envelope), Some(crash_after));
        let said = play.queued(2, 1).iter().any(|text| text.starts_with("ACKEPOCH"));
        let written = play.world.host(node(2)).expect("the node exists").disk.accepted_epoch == 1;
        assert!(written || !said);
        assert_eq!((written, said), (crash_after == 1, false));
    }
}

/// A follower replies to an epoch that it has already accepted, but the leader does not count the reply. The follower
/// may have accepted that epoch from another leader.
#[test]
fn s4_1_an_epoch_acknowledged_before_is_not_acknowledged_again() {
    let mut play = three();
    play.name_leader(3, 3);
    play.name_leader(2, 3);
    play.deliver_next(2, 3);
    play.deliver_next(3, 2);
    play.crash(2);
    play.restart(2);
    play.name_leader(2, 3);
    // Deliver n2's old ACKEPOCH, the close notification and the new FOLLOWERINFO.
    (0..3).for_each(|_| drop(play.deliver_next(2, 3)));
    let outcome = play.deliver_next(3, 2);
    assert!(has_reason(&outcome, |reason| matches!(reason, Reason::AcceptedBefore { epoch: 1 })), "{outcome:?}");
    assert_eq!(play.queued(2, 3), ["ACKEPOCH(-, 0:0)"]);
    let before = play.leading(3).epoch_acks.len();
    let outcome = play.deliver_next(2, 3);
    assert!(has_reason(&outcome, |reason| matches!(reason, Reason::EpochAckNotCounted { .. })));
    assert_eq!(play.leading(3).epoch_acks.len(), before);
}

/// "f.p: the last new epoch proposal follower f acknowledged". The follower joins no lower epoch.
#[test]
fn s4_1_an_earlier_epoch_is_refused() {
    let mut play = three();
    play.lead(1, &[2]);
    play.fire(1, Timer::Quorum);
    play.settle();
    play.lead(1, &[2]);
    assert_eq!(play.leading(1).epoch, Some(2));
    // n3 knows no epoch and proposes epoch 1 before it learns that n1 has accepted epoch 2.
    play.crash(1);
    play.settle();
    play.restart(1);
    play.crash(2);
    play.name_leader(3, 3);
    let mut server = play.running(1).expect("the node is running").clone();
    let mut out = Effects::<Node>::default();
    let config = play.world.config().clone();
    server.handle(&config, Input::Fire(Timer::Oracle(node(3))), &mut out);
    let mut out = Effects::<Node>::default();
    let message = Message::LeaderInfo { epoch: 1 };
    server.handle(&config, Input::Deliver { from: node(3), message }, &mut out);
    let effects = out.into_vec();
    let refused = ElectionCause::OldEpoch { leader: node(3), epoch: 1, accepted: 2 };
    let is_match =
        |effect: &Effect<Node>| matches!(effect, Effect::Explain(Reason::Looks { cause, .. }) if *cause == refused);
    assert!(effects.iter().any(is_match), "{effects:?}");
    assert!(effects.contains(&Effect::Close { peer: node(3) }));
}

/// A leader steps down if a member of its quorum has a more recent history.
#[test]
fn s4_1_no_quorum_member_is_more_recent_than_the_leader() {
    let mut play = three();
    play.lead(1, &[2]);
    complete_request(&mut play, 1, "x=1");
    play.fire(1, Timer::Quorum);
    play.settle();
    play.name_leader(3, 3);
    play.name_leader(2, 3);
    play.settle();
    assert!(play.is_looking(3) && play.is_looking(2));
    assert_eq!(play.log(3), [""; 0]);
}

/// Histories are compared by current epoch (f.a) first and by last zxid second. n3's empty history from epoch 2 beats
/// n1's single transaction from epoch 1.
#[test]
fn s4_1_f_a_decides_before_the_last_zxid() {
    let mut play = three();
    play.lead(1, &[2]);
    submit_to_leader(&mut play, 1, "x=1");
    play.crash(1);
    play.take(Action::Break(node(1), node(2)));
    play.settle();
    play.lead(2, &[3]);
    play.crash(2);
    play.settle();
    play.restart(1);
    assert_eq!((play.log(1), play.log(3)), (vec!["1:1".to_owned()], Vec::new()));
    let f_a = |number: u8| play.server(number).disk().current_epoch;
    assert_eq!((f_a(1), f_a(3)), (1, 2));
    play.name_leader(1, 1);
    play.name_leader(3, 1);
    play.settle();
    assert!(play.is_looking(1), "n1's history is longer but older");
    play.lead(3, &[1]);
    assert_eq!((play.leading(3).stage, play.log(1)), (LeaderPhase::Broadcast, Vec::new()), "n1 adopts n3's history");
}

// ----- IV, phase 2: synchronization

/// Step f.2.1: a follower rejects NEWLEADER for any epoch other than its accepted epoch (f.p).
#[test]
fn s4_2_a_follower_that_acknowledged_a_later_epoch_does_not_take_the_history() {
    let mut play = ZabHarness::new(oracle(5, 1));
    [1, 2, 3].into_iter().for_each(|number| play.name_leader(number, 1));
    let is_new_leader = |message: Option<&Message<_>>| matches!(message, Some(Message::NewLeader { .. }));
    play.settle_without(|_, _, message| is_new_leader(message));
    assert_eq!(play.queued(1, 2), ["NEWLEADER(1:0)"]);
    play.fire(2, Timer::Silence);
    assert_eq!(play.queued(1, 2), [""; 0], "queued messages are lost with the connection");
    [4, 5, 2].into_iter().for_each(|number| play.name_leader(number, 4));
    play.settle_without(|_, _, message| is_new_leader(message));
    assert_eq!(play.server(2).disk().accepted_epoch, 2);
    // The follower would ignore the message even if it arrived.
    let config = play.world.config().clone();
    let mut server = play.running(2).expect("the node is running").clone();
    let mut out = Effects::<Node>::default();
    server.handle(&config, Input::Deliver { from: node(1), message: Message::NewLeader { epoch: 1 } }, &mut out);
    let effects = out.into_vec();
    let takes = |effect: &Effect<Node>| matches!(effect, Effect::Persist(_) | Effect::Send { .. });
    assert!(!effects.iter().any(takes), "{effects:?}");
}

/// The leader commits only "upon receiving acknowledgements from a quorum of followers". n1's proposal reached only n2,
/// and is committed as part of n2's history.
#[test]
fn s4_2_the_history_is_committed_once_a_quorum_has_acknowledged_it() {
    let mut play = ZabHarness::new(oracle(5, 1));
    play.lead(1, &[2, 3]);
    submit_to_leader(&mut play, 1, "x=1");
    play.deliver_next(1, 2);
    play.crash(1);
    play.settle();
    [2, 3, 4].into_iter().for_each(|number| play.name_leader(number, 2));
    play.settle_without(|_, _, message| matches!(message, Some(Message::Ack { .. })));
    let has_it = |number| play.log(number) == ["1:1"];
    assert!([2, 3, 4].into_iter().all(has_it), "all have the history");
    play.deliver_next(3, 2);
    assert_eq!((play.leading(2).stage, delivered(&play, &[2])), (LeaderPhase::Synchronization, vec![0]), "two of five");
    assert_eq!(play.queued(2, 3), [""; 0], "no commit");
    play.deliver_next(4, 2);
    assert_eq!((play.leading(2).stage, delivered(&play, &[2])), (LeaderPhase::Broadcast, vec![1]));
    assert_eq!(
        (play.queued(2, 3), play.queued(2, 4)),
        (vec!["UPTODATE(1:1)".to_owned()], vec!["UPTODATE(1:1)".to_owned()])
    );
    play.settle();
    assert_eq!(delivered(&play, &[3, 4]), [1, 1]);
}

/// A follower stores the history, then the epoch, then acknowledges. No crash can leave the epoch without its history.
#[test]
fn s4_2_the_history_is_accepted_before_its_epoch_is_acknowledged() {
    let mut play = with_lagging_follower(oracle(3, 2), 2);
    play.name_leader(3, 1);
    let mut log = Vec::new();
    loop {
        let outcome = if play.queued(3, 1).is_empty() { play.deliver_next(1, 3) } else { play.deliver_next(3, 1) };
        log.extend(outcome.performed.into_iter().filter_map(|performed| match performed.effect {
            Effect::Persist(Write::Logged(txn)) => Some(txn.zxid.to_string()),
            Effect::Persist(Write::CurrentEpoch(epoch)) => Some(format!("current {epoch}")),
            Effect::Persist(Write::AcceptedEpoch(epoch)) => Some(format!("accepted {epoch}")),
            Effect::Send { message: Message::Ack { zxid }, .. } => Some(format!("ack {zxid}")),
            _ => None,
        }));
        if play.following(3).stage == FollowerPhase::UpToDate {
            break;
        }
    }
    assert_eq!(log, ["1:2", "1:3", "current 1", "ack 1:0"]);
}

/// "The leader proposes its initial history, and a quorum accepts it, before it broadcasts anything" (phase 2). This
/// also commits previously uncommitted transactions in that history.
#[test]
fn s4_2_the_commit_delivers_the_whole_initial_history() {
    let mut play = with_blank_servers(oracle(3, 2), 0);
    submit_to_leader(&mut play, 1, "x=1");
    play.deliver_next(1, 2);
    play.crash(1);
    play.settle();
    assert_eq!((play.log(2), play.server(2).delivered()), (vec!["1:1".to_owned()], 0));
    play.lead(2, &[3]);
    for number in [2, 3] {
        assert_eq!((play.server(number).delivered(), play.stored_value(number, "x").as_deref()), (1, Some("1")));
    }
}

// ----- IV, phase 3: broadcast

/// A primary proposes "in increasing order of zxid", and each zxid has the primary's epoch. The counter restarts at 1
/// in each epoch.
#[test]
fn s4_3_a_primary_proposes_in_the_order_of_zxids_of_its_own_epoch() {
    let mut play = ZabHarness::new(oracle(3, 3));
    play.lead(1, &[2, 3]);
    complete_request(&mut play, 1, "a=1");
    play.fire(1, Timer::Quorum);
    play.settle();
    play.lead(2, &[1, 3]);
    (1..=3).for_each(|client| {
        play.ask(client, &format!("k{client}=1"));
        play.settle_without(|_, _, message| !matches!(message, Some(Message::Talk(StoreMessage::Request { .. }))));
    });
    for follower in [1, 3] {
        assert_eq!(play.queued(2, follower), ["PROPOSAL(2:1)", "PROPOSAL(2:2)", "PROPOSAL(2:3)"]);
    }
}

/// A follower "accepts proposals from the leader following reception order and appends them to its history". It
/// acknowledges a proposal only after storing it.
#[test]
fn s4_3_a_follower_appends_in_the_order_of_reception_and_then_acknowledges() {
    let mut play = three();
    play.lead(1, &[2, 3]);
    submit_to_leader(&mut play, 1, "a=1");
    submit_to_leader(&mut play, 2, "b=1");
    for counter in 1..=2 {
        let outcome = play.deliver_next(1, 2);
        let steps: Vec<_> = outcome
            .performed
            .into_iter()
            .filter_map(|performed| match performed.effect {
                Effect::Persist(Write::Logged(txn)) => Some(format!("log {}", txn.zxid)),
                Effect::Send { message: Message::Ack { zxid }, .. } => Some(format!("ack {zxid}")),
                _ => None,
            })
            .collect();
        assert_eq!(steps, [format!("log 1:{counter}"), format!("ack 1:{counter}")]);
    }
    // A crash can leave a proposal stored but unacknowledged, never the reverse.
    for crash_after in 0..2 {
        let mut play = three();
        play.lead(1, &[2, 3]);
        submit_to_leader(&mut play, 1, "a=1");
        let txn: ZabTxn = play.server(1).disk().log().next().expect("a logged transaction").clone();
        let proposal = Envelope { from: node(1), to: node(3), message: Message::Proposal { txn } };
        play.take_with_crash(Action::Deliver(proposal), Some(crash_after));
        let said = play.queued(3, 1).contains(&"ACK(1:1)".to_owned());
        assert_eq!((play.log(3).len(), said), (usize::from(crash_after), false));
    }
}

/// "Upon receiving acknowledgments from a quorum of followers to a given proposal, the leader sends a commit to all
/// followers". For a slow follower, the commit is queued after the proposal.
#[test]
fn s4_3_a_quorum_of_acknowledgements_commits_for_everybody() {
    let mut play = ZabHarness::new(oracle(5, 1));
    play.lead(1, &[2, 3, 4, 5]);
    submit_to_leader(&mut play, 1, "x=1");
    play.deliver_next(1, 2);
    play.deliver_next(2, 1);
    assert_eq!((delivered(&play, &[1]), play.queued(1, 2)), (vec![0], Vec::new()), "two of five");
    play.deliver_next(1, 3);
    play.deliver_next(3, 1);
    assert_eq!(delivered(&play, &[1]), [1]);
    for (follower, expected) in [(2, &["COMMIT(1:1)"][..]), (4, &["PROPOSAL(1:1)", "COMMIT(1:1)"][..])] {
        assert_eq!(play.queued(1, follower), expected);
    }
    play.settle();
    assert_eq!(delivered(&play, &[2, 3, 4, 5]), [1, 1, 1, 1]);
}

#[test]
fn s4_3_a_primary_broadcasts_only_once_a_quorum_has_its_history() {
    let mut play = three();
    play.name_leader(1, 1);
    play.name_leader(2, 1);
    play.settle_without(|_, _, message| matches!(message, Some(Message::Ack { .. })));
    assert_eq!(play.leading(1).stage, LeaderPhase::Synchronization);
    submit_to_leader(&mut play, 1, "x=1");
    assert_eq!(play.log(1), [""; 0], "the client will ask again");
}

/// "If a primary broadcasts ⟨v, z⟩ before ⟨v', z'⟩, a process that delivers the second delivers the first before it".
/// This holds even if acknowledgements arrive out of order.
#[test]
fn s4_3_a_transaction_is_committed_only_after_its_predecessors() {
    let mut play = ZabHarness::new(oracle(5, 2));
    play.lead(1, &[2, 3, 4, 5]);
    submit_to_leader(&mut play, 1, "a=1");
    submit_to_leader(&mut play, 2, "b=1");
    assert_eq!(play.leading(1).outstanding.len(), 2);
    let config = play.world.config().clone();
    let mut server = play.running(1).expect("the node is running").clone();
    let ack = |server: &mut Node, from: u8, counter: u32| {
        let mut out = Effects::<Node>::default();
        let message = Message::Ack { zxid: zxid(1, counter) };
        server.handle(&config, Input::Deliver { from: node(from), message }, &mut out);
        out.into_vec()
    };
    let delivered = |effects: &[Effect<Node>]| {
        let is_match = |effect: &&Effect<Node>| matches!(effect, Effect::Explain(Reason::Delivered { .. }));
        effects.iter().filter(is_match).count()
    };
    assert_eq!(delivered(&ack(&mut server, 2, 2)), 0);
    let effects = ack(&mut server, 3, 2);
    assert_eq!(delivered(&effects), 0, "2 has a quorum, and 1 has not");
    assert!(effects.iter().any(|effect| matches!(effect, Effect::Explain(Reason::WaitsForOrder { .. }))));
    assert_eq!(delivered(&ack(&mut server, 2, 1)), 0);
    assert_eq!(delivered(&ack(&mut server, 3, 1)), 2, "both transactions are delivered");
}

/// A commit for the second transaction makes the follower deliver the first and then the second.
#[test]
fn s4_3_a_follower_delivers_in_the_order_of_zxids() {
    let mut play = three();
    play.lead(1, &[2, 3]);
    submit_to_leader(&mut play, 1, "a=1");
    submit_to_leader(&mut play, 2, "b=1");
    (1..=2).for_each(|_| drop(play.deliver_next(1, 2)));
    assert_eq!((play.log(2).len(), play.server(2).delivered()), (2, 0));
    let (config, mut follower) = (play.world.config().clone(), play.running(2).expect("the node is running").clone());
    let mut out = Effects::<Node>::default();
    let message = Message::Commit { zxid: zxid(1, 2) };
    follower.handle(&config, Input::Deliver { from: node(1), message }, &mut out);
    let delivered = out.into_vec().into_iter().filter_map(|effect| match effect {
        Effect::Explain(Reason::Delivered { txn, .. }) => Some(txn.zxid),
        _ => None,
    });
    assert_eq!(delivered.collect::<Vec<_>>(), [zxid(1, 1), zxid(1, 2)]);
}

/// Liveness: a proposal is committed if any quorum is up, agrees on the leader and can exchange messages.
#[test]
fn any_live_quorum_commits_proposals() {
    for absent in [[2, 3], [2, 4], [2, 5], [3, 4], [3, 5], [4, 5]] {
        let mut play = ZabHarness::new(oracle(5, 1));
        absent.iter().for_each(|number| play.crash(*number));
        let quorum: Vec<u8> = (2..=5).filter(|number| !absent.contains(number)).collect();
        play.lead(1, &quorum);
        for count in 1..=3 {
            complete_request(&mut play, 1, &format!("x={count}"));
            assert_eq!(delivered(&play, &[1, quorum[0], quorum[1]]), [count; 3], "without {absent:?}");
        }
    }
}

/// A joining follower receives the history, then the outstanding proposals, then those made during its synchronization.
#[test]
fn s4_3_a_late_follower_gets_the_history_and_what_was_broadcast_since() {
    let mut play = three();
    play.lead(1, &[2]);
    submit_to_leader(&mut play, 1, "a=1");
    play.name_leader(3, 1);
    play.settle_without(|from, to, message| {
        from == node(2) || to == node(2) || matches!(message, Some(Message::NewLeader { .. }))
    });
    assert_eq!(play.queued(1, 3), ["NEWLEADER(1:0)", "PROPOSAL(1:1)"]);
    submit_to_leader(&mut play, 2, "b=1");
    assert_eq!(play.queued(1, 3), ["NEWLEADER(1:0)", "PROPOSAL(1:1)", "PROPOSAL(1:2)"]);
    play.settle();
    assert_eq!((play.log(3), play.server(3).delivered()), (vec!["1:1".to_owned(), "1:2".to_owned()], 2));
}

/// A follower ignores proposals from an epoch that it has left. "Global primary order" depends on this rule.
#[test]
fn s4_3_a_follower_that_has_left_an_epoch_accepts_no_proposal_of_it() {
    let mut play = three();
    play.lead(1, &[2, 3]);
    play.fire(2, Timer::Silence);
    play.fire(3, Timer::Silence);
    submit_to_leader(&mut play, 1, "late=1");
    play.settle_without(|from, _, _| from == node(1));
    assert_eq!((play.log(1), play.queued(1, 2)), (vec!["1:1".to_owned()], Vec::new()), "the proposal is lost");
    play.lead(2, &[3]);
    play.settle();
    assert_eq!((play.log(2), play.log(3)), (Vec::new(), Vec::new()));
    // The follower would ignore the proposal even if it arrived.
    let config = play.world.config().clone();
    let mut server = play.running(3).expect("the node is running").clone();
    let txn: ZabTxn =
        play.world.host(node(1)).expect("the node exists").disk.log().next().expect("a logged transaction").clone();
    for from in [1, 2] {
        let mut out = Effects::<Node>::default();
        let message = Message::Proposal { txn: txn.clone() };
        server.handle(&config, Input::Deliver { from: node(from), message }, &mut out);
        let effects = out.into_vec();
        assert!(
            effects.iter().any(|effect| matches!(effect, Effect::Explain(Reason::NotOfEpoch { .. }))),
            "{effects:?}"
        );
        assert!(!effects.iter().any(|effect| matches!(effect, Effect::Persist(_))));
    }
}

#[test]
fn s4_3_a_leader_without_a_quorum_gives_up() {
    let mut play = ZabHarness::new(Config::majorities(3, 1));
    play.elect();
    play.crash(1);
    play.fire(3, Timer::Quorum);
    play.settle();
    assert_eq!(play.leading(3).stage, LeaderPhase::Broadcast, "n2 was heard");
    play.crash(2);
    play.settle();
    let outcome = play.fire(3, Timer::Quorum);
    assert!(has_reason(&outcome, |reason| matches!(
        reason,
        Reason::Looks { cause: ElectionCause::NoQuorum { have: 1, need: 2 }, .. }
    )));
}

#[test]
fn s4_3_a_follower_that_loses_its_leader_goes_back_to_phase_0() {
    let mut play = three();
    play.lead(1, &[2, 3]);
    play.take(Action::Break(node(1), node(2)));
    play.settle();
    assert!(play.is_looking(2));
    assert_eq!(play.leading(1).learners.len(), 1);
    play.name_leader(2, 1);
    play.settle();
    assert_eq!(play.following(2).stage, FollowerPhase::UpToDate);
}

/// A late follower counts toward quorums only after it has acknowledged NEWLEADER.
#[test]
fn s4_3_a_late_follower_is_one_of_the_quorum_once_it_has_the_history() {
    let mut play = three();
    play.lead(1, &[2]);
    complete_request(&mut play, 1, "a=1");
    play.name_leader(3, 1);
    play.settle_without(|from, _, message| from == node(3) && matches!(message, Some(Message::Ack { .. })));
    assert!(!play.leading(1).history_acks.contains(&node(3)));
    play.settle();
    assert!(play.leading(1).history_acks.contains(&node(3)));
    play.crash(2);
    play.settle();
    complete_request(&mut play, 1, "b=1");
    assert_eq!((delivered(&play, &[1, 3]), play.log(3)), (vec![2, 2], vec!["1:2".to_owned()]));
}
