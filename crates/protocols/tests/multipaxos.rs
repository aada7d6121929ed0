//! Manually driven tests of the parts of Multi-Paxos that *Paxos Made Simple* leaves open: client retries, lagging
//! servers and snapshots.

use crate::common::log;
use crate::common::multipaxos;
use log::{Node, client, node, value};
use multipaxos::MultiPaxosHarness;
use paxos_engine::node::{Ballot, Effect, Kind, Quorums, Variant, Variants};
use paxos_engine::world::{Action, Envelope, Property, Violation};
use paxos_protocols::multipaxos::{ClientCommand, Config, KeyValue, LogEntry, Message, MultiPaxosRole, Reason, Timer};

/// Three servers and two clients.
fn three() -> MultiPaxosHarness {
    MultiPaxosHarness::new(Config::majorities(3, 2))
}

// ----- a log in the steady state

#[test]
fn a_command_is_chosen_applied_everywhere_and_answered() {
    let mut play = three();
    play.lead(1);
    play.ask(1, "x=1");
    play.settle();
    assert_eq!(play.stored_value(1, "x").as_deref(), Some("1"));
    // The followers learn of the commit from the next heartbeat.
    assert_eq!(play.server(2).commit(), 0);
    play.fire(1, Timer::Heartbeat);
    play.settle();
    for server in 1..=3 {
        assert_eq!(
            (play.server(server).commit(), play.stored_value(server, "x").as_deref()),
            (1, Some("1")),
            "n{server}"
        );
    }
    let client = play.world.host(client(1)).and_then(|place| place.running.as_ref()).expect("the node is running");
    assert_eq!(client.node.client().expect("a client").waits_for(), None, "the client has its answer");
}

#[test]
fn a_vote_for_an_applied_slot_is_not_needed() {
    let mut play = three();
    play.lead(1);
    play.ask(1, "x=1");
    play.deliver_from(client(1), 1, Kind::Request);
    play.deliver(1, 2, Kind::Accept);
    play.deliver(1, 3, Kind::Accept);
    play.deliver(2, 1, Kind::Accepted);
    let late = play.find_in_flight(|envelope| envelope.from == node(3)).expect("n3's vote");
    let outcome = play.take(Action::Deliver(late));
    let reason = Effect::Explain(Reason::VoteNotNeeded { from: node(3), slot: 0 });
    assert!(outcome.performed.iter().any(|performed| performed.effect == reason));
}

/// With five servers, phase 1 needs four promises and phase 2 needs two votes.
#[test]
fn each_phase_uses_its_configured_quorum() {
    let quorums = Quorums { phase1: 4, phase2: 2 };
    let mut play = MultiPaxosHarness::new(Config { quorums, ..Config::majorities(5, 1) });
    play.fire(1, Timer::Election);
    for (other, leads) in [(2, false), (3, false), (4, true)] {
        play.deliver(1, other, Kind::Prepare);
        play.deliver(other, 1, Kind::Promise);
        assert_eq!(matches!(play.server(1).role(), MultiPaxosRole::Leader(_)), leads, "promised by n{other} too");
    }
    play.ask(1, "x=1");
    play.deliver_from(client(1), 1, Kind::Request);
    assert_eq!(play.server(1).commit(), 0, "its own vote is not enough");
    play.deliver(1, 5, Kind::Accept);
    play.deliver(5, 1, Kind::Accepted);
    assert_eq!((play.server(1).commit(), play.stored_value(1, "x").as_deref()), (1, Some("1")));
    play.check();
}

#[test]
fn a_command_is_said_to_wait_only_if_the_window_is_full() {
    let mut play = MultiPaxosHarness::new(Config { window: 1, ..Config::majorities(3, 2) });
    play.lead(1);
    let waits = [1, 2].map(|number| {
        play.ask(number, "x=1");
        let mut performed = Vec::new();
        // c2 sends its request to n2, which forwards it.
        while let Some(request) = play.find_in_flight(|sent| matches!(sent.message, Message::Request { .. })) {
            performed.extend(play.take(Action::Deliver(request)).performed);
        }
        performed.iter().any(|done| matches!(done.effect, Effect::Explain(Reason::HasToWait { .. })))
    });
    assert_eq!(waits, [false, true]);
}

// ----- clients

#[test]
fn a_retried_command_is_applied_once_and_answered_again() {
    let mut play = three();
    play.lead(1);
    play.ask(1, "x=1");
    play.settle_without(|envelope| matches!(envelope.message, Message::Reply { .. }));
    play.ask(2, "x=2");
    play.settle();
    play.fire(1, Timer::Retry);
    play.settle();
    assert_eq!(play.stored_value(1, "x").as_deref(), Some("2"), "the retry must not overwrite x");
    assert_eq!(play.server(1).commit(), 2);
    let client = play.world.host(client(1)).and_then(|place| place.running.as_ref()).expect("the node is running");
    assert_eq!(client.node.client().expect("a client").waits_for(), None, "the client has its answer");
}

#[test]
fn a_client_retries_each_server_in_turn() {
    let mut play = three();
    play.ask(1, "x=1");
    let mut asked = Vec::new();
    for _ in 0..4 {
        let envelope = play
            .find_in_flight(|envelope| matches!(envelope.message, Message::Request { .. }))
            .expect("a request is in flight");
        asked.push(envelope.to);
        play.take(Action::Drop(envelope));
        play.fire(1, Timer::Retry);
    }
    assert_eq!(asked, [node(1), node(2), node(3), node(1)]);
}

/// n1 proposes a command in slot 1, and only n2 receives it. The client retries with the next leader, n3, which gets it
/// chosen in slot 0. When n2 leads, it recovers both slots.
#[test]
fn a_command_chosen_twice_is_applied_once() {
    let mut play = MultiPaxosHarness::new(Config::majorities(5, 2));
    play.lead(1);
    play.ask(2, "y=1");
    let is_accept = |envelope: &Envelope<Message<KeyValue>>| matches!(envelope.message, Message::Accept { .. });
    play.settle_without(is_accept);
    play.ask(1, "x=1");
    play.settle_without(|envelope| is_accept(envelope) && envelope.to != node(2));
    assert_eq!(play.server(2).disk().votes_from(0).map(|(slot, _)| slot).collect::<Vec<_>>(), [1]);
    play.crash(1);
    play.crash(2);
    play.lead(3);
    for _ in 0..2 {
        play.fire(1, Timer::Retry);
        play.settle_without(|envelope| matches!(envelope.message, Message::Reply { .. }));
    }
    assert_eq!(play.log(3), ["x=1 #c1.1"]);
    play.crash(3);
    play.restart(2);
    // n2's first ballot is lower than n3's, so it needs a second election.
    play.fire(2, Timer::Election);
    play.settle();
    play.lead(2);
    assert_eq!(play.log(2), ["x=1 #c1.1", "x=1 #c1.1"]);
    let answered = play.server(2).applied().answered(client(1)).expect("the command was applied");
    assert_eq!(answered.answer, None, "a second execution would return a previous value");
}

#[test]
fn a_follower_forwards_requests_to_its_leader() {
    let mut play = three();
    play.lead(1);
    // c2 contacts n2 first.
    play.ask(2, "x=1");
    let request = play.find_in_flight(|envelope| envelope.to == node(2)).expect("a request to n2");
    let outcome = play.take(Action::Deliver(request));
    let passed_on = |effect: &Effect<Node>| matches!(effect, Effect::Send { to, message: Message::Request { forwarded: true, .. } } if *to == node(1));
    assert!(outcome.performed.iter().any(|performed| passed_on(&performed.effect)));
    play.settle();
    assert_eq!(play.stored_value(1, "x").as_deref(), Some("1"));
}

/// The limit prevents an endless forwarding loop between two servers that each consider the other the leader.
#[test]
fn a_request_is_forwarded_only_once() {
    let mut play = three();
    play.lead(1);
    play.crash(1);
    play.restart(1);
    play.ask(2, "x=1");
    play.settle();
    assert_eq!(play.server(1).commit(), 0, "nobody leads: the client will ask again");
}

// ----- servers that lag

#[test]
fn a_server_that_missed_slots_fetches_them() {
    let mut play = three();
    play.lead(1);
    for number in 0..50 {
        play.ask(1, &format!("k{number}=1"));
        play.settle_without(|envelope| envelope.to == node(3) || envelope.from == node(3));
    }
    assert_eq!((play.server(1).commit(), play.server(3).commit()), (50, 0));
    play.fire(1, Timer::Heartbeat);
    let mut lossy = play.clone();
    lossy.settle_without(|envelope| matches!(envelope.message, Message::Accept { slot: 32.., .. }));
    assert_eq!(lossy.server(3).commit(), 32, "one batch");
    play.settle();
    assert_eq!(play.server(3).commit(), 50, "n3 fetches the next batch");
    assert_eq!(play.server(3).applied(), play.server(1).applied());
}

#[test]
fn a_server_that_missed_compacted_slots_gets_a_snapshot() {
    let mut play = MultiPaxosHarness::new(Config { snapshot_every: Some(10), ..Config::majorities(3, 1) });
    play.lead(1);
    for number in 0..25 {
        play.ask(1, &format!("k{number}=1"));
        play.settle_without(|envelope| envelope.to == node(3) || envelope.from == node(3));
    }
    assert_eq!((play.server(1).disk().first(), play.server(1).commit()), (20, 25));
    play.fire(1, Timer::Heartbeat);
    play.settle();
    assert_eq!((play.server(3).disk().first(), play.server(3).commit()), (20, 20));
    play.fire(1, Timer::Heartbeat);
    play.settle();
    assert_eq!((play.server(3).commit(), play.server(3).applied()), (25, play.server(1).applied()));
    // The restored server can become leader.
    play.crash(1);
    play.lead(3);
    play.ask(1, "after=1");
    play.fire(1, Timer::Retry);
    play.settle();
    assert_eq!(play.stored_value(3, "after").as_deref(), Some("1"));
}

/// A promise includes the sender's snapshot if that snapshot is ahead of the candidate's log.
#[test]
fn a_lagging_candidate_gets_a_snapshot_with_its_promises() {
    let mut play = MultiPaxosHarness::new(Config { snapshot_every: Some(4), ..Config::majorities(3, 1) });
    play.lead(1);
    for number in 0..6 {
        play.ask(1, &format!("k{number}=1"));
        play.settle_without(|envelope| envelope.to == node(3) || envelope.from == node(3));
        play.fire(1, Timer::Heartbeat);
        play.settle_without(|envelope| envelope.to == node(3) || envelope.from == node(3));
    }
    play.crash(1);
    play.lead(3);
    assert_eq!((play.server(3).commit(), play.server(3).applied()), (6, play.server(2).applied()));
}

#[test]
fn a_restarted_server_keeps_its_votes_and_relearns_commits() {
    let mut play = MultiPaxosHarness::new(Config { snapshot_every: Some(2), ..Config::majorities(3, 1) });
    play.lead(1);
    for number in 0..3 {
        play.ask(1, &format!("k{number}=1"));
        play.settle();
    }
    play.fire(1, Timer::Heartbeat);
    play.settle();
    play.crash(2);
    play.restart(2);
    assert_eq!(
        (play.server(2).commit(), play.server(2).disk().end()),
        (2, 3),
        "only the snapshot is known to be chosen"
    );
    play.fire(1, Timer::Heartbeat);
    play.settle();
    assert_eq!(play.server(2).applied(), play.server(1).applied());
}

/// A server stores a new ballot before it sends the prepares.
#[test]
fn a_ballot_is_not_reused_after_a_restart() {
    let mut play = three();
    play.lead(1);
    let before = play.server(1).leader();
    play.crash(1);
    play.restart(1);
    play.fire(1, Timer::Election);
    let after = play.server(1).role().ballot();
    assert_eq!((before, after), (Some(Ballot::new(1, node(1))), Some(Ballot::new(2, node(1)))));
}

#[test]
fn different_entries_have_different_ledger_values() {
    let command = |number: u8, sequence, operation: &str| {
        LogEntry::Command(ClientCommand::new(client(number), sequence, value(operation)))
    };
    let entries = [
        LogEntry::NoOp,
        command(1, 1, "x=1"),
        command(1, 2, "x=1"),
        command(2, 1, "x=1"),
        command(1, 1, "x=1 #c1.1"),
        command(1, 1, "no-op"),
    ];
    for (place, one) in entries.iter().enumerate() {
        for other in &entries[..place] {
            assert_ne!(one.value(), other.value());
        }
    }
}

// ----- a mistake

/// n1 and n2 vote for x in 1.n1, and only n3 votes for y in 2.n3. n1 leads again and proposes y, and n4 votes for it.
/// Then n2's old vote for x arrives. It is the third vote for the slot, but only two of five voted in this ballot.
fn a_late_vote_of_another_ballot(variants: Variants) -> MultiPaxosHarness {
    let config = Config { variants, ..Config::majorities(5, 2) };
    let mut play = MultiPaxosHarness::unchecked(config);
    let lead = |play: &mut MultiPaxosHarness, leader: u8, others: [u8; 2]| {
        play.fire(leader, Timer::Election);
        others.iter().for_each(|other| play.deliver(leader, *other, Kind::Prepare));
        others.iter().for_each(|other| play.deliver(*other, leader, Kind::Promise));
        assert!(matches!(play.server(leader).role(), MultiPaxosRole::Leader(_)), "n{leader} leads");
    };
    lead(&mut play, 1, [2, 3]);
    play.ask(1, "x=1");
    play.deliver_from(client(1), 1, Kind::Request);
    play.deliver(1, 2, Kind::Accept);
    lead(&mut play, 3, [4, 5]);
    play.ask(2, "y=1");
    play.fire(2, Timer::Retry);
    play.deliver_from(client(2), 3, Kind::Request);
    play.deliver(3, 1, Kind::Heartbeat);
    lead(&mut play, 1, [3, 4]);
    play.deliver(1, 4, Kind::Accept);
    play.deliver(4, 1, Kind::Accepted);
    play.deliver(2, 1, Kind::Accepted);
    play
}

#[test]
fn votes_of_different_ballots_do_not_form_a_quorum() {
    let play = a_late_vote_of_another_ballot(Variants::default());
    play.check();
    assert_eq!(play.server(1).commit(), 0);
    let mistaken = a_late_vote_of_another_ballot(Variants::default().with(Variant::VotesAcrossBallots));
    assert_eq!(mistaken.server(1).commit(), 1, "n1 considers y chosen");
    let (config, ledger) = (mistaken.world.config(), mistaken.world.ledger());
    let breach = Property::LearnedChosen.check(ledger, config.quorums, config.servers);
    assert!(matches!(breach, Some(Violation::NotChosen { .. })), "{breach:?}");
}
