//! Manually driven tests of ZooKeeper's additions to the Zab paper: synchronization methods, observers, pings and
//! clients. Every property is checked after every step.

use crate::common::zab;
use paxos_engine::node::{Effect, Effects, Input, Protocol, Variant};
use paxos_engine::world::{Action, Envelope, OrderViolation, PrimaryOrder, delivered_in};
use paxos_protocols::zab::{
    Config, FollowerPhase, LeaderPhase, Message, Reason, SnapshotCause, StoreMessage, SyncMethod, Timer, ZabTxn,
};
use zab::{
    Node, ZabHarness, broken, complete_request, has_reason, node, oracle, reasons, submit_to_leader, three,
    with_blank_servers, with_lagging_follower, with_mistake, zxid,
};

// ----- synchronization

/// Connects a learner to the leader and returns the synchronization method that the leader picks.
fn synced(play: &mut ZabHarness, learner: u8, leader: u8) -> SyncMethod {
    play.name_leader(learner, leader);
    loop {
        let to_leader = !play.queued(learner, leader).is_empty();
        let outcome = if to_leader { play.deliver_next(learner, leader) } else { play.deliver_next(leader, learner) };
        let by = |reason: Reason| match reason {
            Reason::Synchronizes { by, .. } => Some(by),
            _ => None,
        };
        if let Some(by) = reasons(&outcome).into_iter().find_map(by) {
            play.settle();
            return by;
        }
    }
}

#[test]
fn an_up_to_date_learner_gets_an_empty_diff() {
    let mut play = with_lagging_follower(oracle(3, 2), 0);
    assert_eq!(synced(&mut play, 3, 1), SyncMethod::Nothing);
    assert!(play.arrived.iter().any(|text| text == "n1->n3 DIFF(1:1)"));
    assert_eq!(play.following(3).stage, FollowerPhase::UpToDate);
}

#[test]
fn a_learner_slightly_behind_gets_a_diff_from_memory() {
    // The result is the same with snapshots, because taking one does not truncate the log.
    for snapshot_every in [None, Some(1)] {
        let mut play = with_lagging_follower(Config { snapshot_every, ..oracle(3, 2) }, 4);
        assert_eq!(synced(&mut play, 3, 1), SyncMethod::CommittedLog);
        assert_eq!(play.log(3), ["1:1", "1:2", "1:3", "1:4", "1:5"]);
        assert_eq!(play.server(3).applied(), play.server(1).applied());
    }
}

#[test]
fn a_learner_further_behind_gets_a_diff_from_the_log() {
    let mut play = with_lagging_follower(Config { committed_log: 2, ..oracle(3, 2) }, 5);
    assert_eq!(synced(&mut play, 3, 1), SyncMethod::TransactionLog);
    assert_eq!(play.server(3).delivered(), 6);
}

/// The leader picks a snapshot because the missing transactions exceed a third of the snapshot's size.
#[test]
fn a_learner_far_behind_gets_a_snapshot() {
    let small = Config { committed_log: 2, snapshot_every: Some(3), ..oracle(3, 2) };
    let mut play = with_lagging_follower(small, 8);
    assert_eq!(synced(&mut play, 3, 1), SyncMethod::Snapshot(SnapshotCause::Log));
    assert_eq!((play.log(3), play.server(3).delivered()), (vec![], 9));
    assert_eq!(play.server(3).applied(), play.server(1).applied());
    complete_request(&mut play, 1, "next=1");
    // The snapshot survives a crash.
    play.crash(3);
    play.restart(3);
    assert_eq!((play.log(3), play.server(3).delivered()), (vec!["1:10".to_owned()], 9));
}

#[test]
fn a_blank_learner_gets_a_snapshot() {
    for count in [0, 5] {
        let mut play = with_blank_servers(oracle(3, 2), count);
        assert_eq!(synced(&mut play, 3, 1), SyncMethod::Snapshot(SnapshotCause::Nothing));
        assert_eq!((play.log(3), play.server(3).delivered()), (vec![], u64::from(count)));
        assert_eq!(play.server(3).applied(), play.server(1).applied());
    }
}

/// After all servers restart, none knows which transactions are committed. n1 sends the blank n3 an empty snapshot and
/// the whole log in one message.
#[test]
fn uncommitted_transactions_are_sent_with_the_snapshot() {
    let mut play = with_blank_servers(oracle(3, 2), 3);
    (1..=3).for_each(|number| play.crash(number));
    play.settle();
    (1..=3).for_each(|number| play.restart(number));
    play.name_leader(1, 1);
    play.name_leader(3, 1);
    play.settle();
    assert_eq!((play.log(3).len(), play.server(3).delivered()), (3, 3));
    assert!(play.arrived.iter().any(|text| text == "n1->n3 SNAP(1:3)"));
}

/// n1 commits the given number of transactions. Then it logs a proposal that no follower receives, and crashes. n2
/// takes over.
fn with_orphaned_proposal(before: u32) -> ZabHarness {
    let mut play = with_blank_servers(oracle(3, 2), before);
    submit_to_leader(&mut play, 1, "lost=1");
    play.crash(1);
    // The proposal to n2 is lost with the connection.
    assert_eq!(play.world.apply(&step(Action::Break(node(1), node(2)))).err(), None);
    play.settle();
    play.lead(2, &[3]);
    play
}

#[test]
fn a_learner_truncates_uncommitted_transactions() {
    let mut play = with_orphaned_proposal(1);
    play.restart(1);
    assert_eq!(synced(&mut play, 1, 2), SyncMethod::Truncation);
    assert_eq!(play.log(1), ["1:1"]);
    assert_eq!(play.stored_value(1, "lost"), None);
}

#[test]
fn a_learner_ahead_of_an_empty_leader_gets_a_snapshot() {
    let mut play = with_orphaned_proposal(0);
    play.restart(1);
    assert_eq!(synced(&mut play, 1, 2), SyncMethod::Snapshot(SnapshotCause::Nothing));
    assert_eq!((play.log(1), play.stored_value(1, "lost")), (vec![], None));
}

/// n2 loses its disk, and follows n3, which lacks the transaction that n1 has applied.
#[test]
fn a_snapshot_replaces_applied_state_that_the_new_history_lacks() {
    let mut play = ZabHarness::unchecked(oracle(3, 2));
    play.lead(1, &[2, 3]);
    play.fire(3, Timer::Silence);
    play.settle();
    complete_request(&mut play, 1, "lost=1");
    play.crash(2);
    play.settle();
    play.take(Action::RestartWiped(node(2)));
    play.lead(3, &[2]);
    play.fire(1, Timer::Quorum);
    assert_eq!(play.stored_value(1, "lost").as_deref(), Some("1"));
    assert!(matches!(synced(&mut play, 1, 3), SyncMethod::Snapshot(_)));
    assert_eq!((play.server(1).delivered(), play.stored_value(1, "lost")), (0, None));
}

#[test]
fn a_learner_that_diverged_in_an_earlier_epoch_gets_a_snapshot() {
    let mut play = with_orphaned_proposal(1);
    complete_request(&mut play, 2, "kept=1");
    play.restart(1);
    assert_eq!(synced(&mut play, 1, 2), SyncMethod::Snapshot(SnapshotCause::Epoch));
    assert_eq!((play.server(1).delivered(), play.stored_value(1, "lost")), (2, None));
    assert_eq!(play.stored_value(1, "kept").as_deref(), Some("1"));
}

/// n3's last zxid is the start of its epoch, so it wins the next election even against servers with higher IDs.
#[test]
fn the_last_leader_is_reelected_if_nothing_was_broadcast() {
    let mut play = ZabHarness::new(Config::majorities(5, 1));
    play.crash(5);
    play.crash(4);
    play.elect();
    assert_eq!(play.leading(3).stage, LeaderPhase::Broadcast);
    assert_eq!(play.server(3).last(), zxid(1, 0));
    play.restart(4);
    play.restart(5);
    for number in [1, 2] {
        play.fire(number, Timer::Silence);
    }
    play.fire(3, Timer::Quorum);
    play.fire(3, Timer::Quorum);
    play.settle();
    play.elect();
    assert_eq!(play.following(5).leader, node(3));
    assert_eq!(play.leading(3).stage, LeaderPhase::Broadcast);
}

fn step(action: Action<Node>) -> paxos_engine::world::Step<Node> {
    paxos_engine::world::Step { action, crash_after: None }
}

// ----- broadcast

#[test]
fn a_command_is_proposed_acknowledged_committed_delivered_and_answered() {
    let mut play = three();
    play.lead(1, &[2, 3]);
    play.arrived.clear();
    complete_request(&mut play, 1, "x=1");
    let between: Vec<&str> =
        play.arrived.iter().map(String::as_str).filter(|text| text.starts_with("n1->n2")).collect();
    assert_eq!(between, ["n1->n2 PROPOSAL(1:1)", "n1->n2 COMMIT(1:1)"]);
    for number in 1..=3 {
        assert_eq!(play.stored_value(number, "x").as_deref(), Some("1"));
    }
}

/// A duplicate proposal is acknowledged again but logged only once.
#[test]
fn a_duplicate_proposal_is_tolerated() {
    let mut play = three();
    play.lead(1, &[2]);
    complete_request(&mut play, 1, "x=1");
    let config = play.world.config().clone();
    let mut server = play.running(2).expect("the node is running").clone();
    let txn: ZabTxn = play.server(2).disk().log().next().expect("x").clone();
    let mut out = Effects::<Node>::default();
    server.handle(&config, Input::Deliver { from: node(1), message: Message::Proposal { txn } }, &mut out);
    let effects = out.into_vec();
    assert!(!effects.iter().any(|effect| matches!(effect, Effect::Persist(_))));
    assert!(effects.contains(&Effect::Send { to: node(1), message: Message::Ack { zxid: zxid(1, 1) } }));
}

#[test]
fn a_duplicate_proposal_is_acknowledged_only_if_it_is_on_disk() {
    let config = Config { late_disks: true, ..oracle(3, 2) };
    let mut play = ZabHarness::new(config.clone());
    play.lead(1, &[2]);
    submit_to_leader(&mut play, 1, "x=1");
    play.settle();
    play.fire(2, Timer::Disk);
    submit_to_leader(&mut play, 2, "y=1");
    play.settle();
    let acknowledges = |txn: &ZabTxn| {
        let (mut server, mut out) = (play.running(2).expect("n2 runs").clone(), Effects::<Node>::default());
        let message = Message::Proposal { txn: txn.clone() };
        server.handle(&config, Input::Deliver { from: node(1), message }, &mut out);
        out.into_vec().contains(&Effect::Send { to: node(1), message: Message::Ack { zxid: txn.zxid } })
    };
    assert_eq!(play.log(2), ["1:1"], "1:2 is not on disk yet");
    assert_eq!(play.server(2).disk().log().map(acknowledges).collect::<Vec<_>>(), [true, false]);
}

#[test]
fn a_transaction_prints_its_zxid_and_its_command() {
    let mut play = three();
    play.lead(1, &[2]);
    complete_request(&mut play, 1, "x=1");
    assert_eq!(play.server(2).disk().log().map(ToString::to_string).collect::<Vec<_>>(), ["1:1 x=1 #c1.1"]);
}

/// A follower acknowledges a proposal, reconnects and must truncate it. The leader must discard the acknowledgement.
#[test]
fn acknowledgements_from_before_a_reconnect_do_not_count() {
    let mut play = ZabHarness::new(oracle(5, 1));
    play.lead(1, &[2, 3, 4, 5]);
    submit_to_leader(&mut play, 1, "x=1");
    play.deliver_next(1, 2);
    play.deliver_next(2, 1);
    assert_eq!(play.leading(1).outstanding[0].acks.len(), 2);
    play.fire(2, Timer::Silence);
    play.deliver_next(2, 1);
    play.name_leader(2, 1);
    while !play.queued(1, 2).iter().any(|text| text.starts_with("TRUNC")) {
        match play.queued(2, 1).is_empty() {
            true => play.deliver_next(1, 2),
            false => play.deliver_next(2, 1),
        };
    }
    assert_eq!(play.leading(1).outstanding[0].acks.len(), 1, "only the leader's acknowledgement remains");
    play.settle();
    assert_eq!(play.stored_value(2, "x").as_deref(), Some("1"));
}

#[test]
fn an_observer_receives_commits_but_never_counts_toward_a_quorum() {
    let mut play = ZabHarness::new(Config { servers: 4, observers: 1, ..oracle(4, 1) });
    play.name_leader(1, 1);
    play.name_leader(4, 1);
    play.settle();
    assert_eq!(play.leading(1).epoch, None, "one voter and an observer are not a quorum of three");
    play.name_leader(2, 1);
    play.settle();
    assert_eq!(play.following(4).stage, FollowerPhase::UpToDate);
    play.arrived.clear();
    complete_request(&mut play, 1, "x=1");
    assert!(play.arrived.contains(&"n1->n4 INFORM(1:1)".to_owned()));
    assert!(!play.arrived.iter().any(|text| text.starts_with("n4->n1 ACK")));
    assert_eq!(play.stored_value(4, "x").as_deref(), Some("1"));
    assert_eq!(delivered_in(0, play.world.ledger())[0].voters, [node(1), node(2)]);
    // An observer never wins an election, even with the highest ID.
    let mut play = ZabHarness::new(Config { servers: 4, observers: 1, ..Config::majorities(4, 1) });
    play.elect();
    assert_eq!(play.following(4).leader, node(3));
}

// ----- failure detection

#[test]
fn pings_keep_a_leader_and_its_followers_together() {
    let mut play = ZabHarness::new(Config::majorities(3, 1));
    play.elect();
    for _ in 0..5 {
        play.fire(3, Timer::Ping);
        play.settle();
        play.fire(3, Timer::Quorum);
        assert_eq!(play.leading(3).stage, LeaderPhase::Broadcast);
    }
}

// ----- clients

#[test]
fn a_forwarded_and_retried_command_is_applied_once() {
    let mut play = three();
    play.lead(1, &[2, 3]);
    // c2 contacts n2 first.
    play.ask(2, "x=1");
    play.settle_without(|_, _, message| matches!(message, Some(Message::Talk(StoreMessage::Reply { .. }))));
    assert_eq!(play.stored_value(1, "x").as_deref(), Some("1"));
    complete_request(&mut play, 1, "x=2");
    play.fire(2, Timer::Retry);
    play.settle();
    assert_eq!(play.client(2).waits_for(), None);
    assert_eq!((play.stored_value(1, "x").as_deref(), play.log(1).len()), (Some("2"), 2));
}

/// n1 commits and crashes before it replies. n2 applies the transaction, becomes leader and answers the client's retry.
/// That answer must be recorded in the ledger, which the property checks read.
#[test]
fn the_ledger_records_the_answer_to_a_retry() {
    let mut play = three();
    play.lead(1, &[2]);
    submit_to_leader(&mut play, 1, "x=1");
    play.deliver_next(1, 2);
    let ack = Envelope { from: node(2), to: node(1), message: Message::Ack { zxid: zxid(1, 1) } };
    play.take_with_crash(Action::Deliver(ack), Some(1));
    assert_eq!(play.queued(1, 2).first().map(String::as_str), Some("COMMIT(1:1)"));
    play.deliver_next(1, 2);
    let told = |play: &ZabHarness| {
        play.world.ledger().broadcasts().answered().of(0).map(|told| told.server).collect::<Vec<_>>()
    };
    assert_eq!((play.server(2).delivered(), told(&play)), (1, vec![]), "n2 applied the transaction without replying");
    play.settle();
    play.name_leader(3, 2);
    play.name_leader(2, 2);
    play.settle();
    assert_eq!(told(&play), [], "a new primary does not reply for transactions it applied earlier");
    while play.client(1).waits_for().is_some() {
        play.fire(1, Timer::Retry);
        play.settle();
    }
    assert_eq!(told(&play), [node(2)]);
}

/// The request arrives again after the client has completed a later one.
#[test]
fn a_superseded_request_is_not_answered() {
    let mut play = three();
    play.lead(1, &[2, 3]);
    play.ask(1, "x=1");
    let Envelope { from, message, .. } =
        play.world.network().distinct().next().cloned().expect("a request is in flight");
    play.settle();
    complete_request(&mut play, 1, "x=2");
    let (config, mut server) = (play.world.config().clone(), play.running(1).expect("n1 runs").clone());
    let mut out = Effects::<Node>::default();
    server.handle(&config, Input::Deliver { from, message }, &mut out);
    let effects = out.into_vec();
    assert!(matches!(effects[..], [Effect::Explain(Reason::Stale { .. })]), "{effects:?}");
}

// ----- mistakes

#[test]
fn the_step_that_makes_a_mistake_names_it() {
    let mut play = ZabHarness::unchecked(with_mistake(oracle(3, 2), Variant::CommitWithoutQuorum));
    play.lead(1, &[2]);
    play.ask(1, "x=1");
    let request = play.world.network().distinct().next().cloned().expect("a request is in flight");
    let outcome = play.take(Action::Deliver(request));
    assert!(has_reason(&outcome, |reason| matches!(reason, Reason::Mistake(Variant::CommitWithoutQuorum))));
    let (property, disorder) = broken(&play.world).expect("expected a violation");
    assert_eq!(property, PrimaryOrder::QuorumLogged);
    assert!(matches!(disorder, OrderViolation::NoQuorum(_, servers) if servers == [node(1)]));
}
