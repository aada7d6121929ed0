//! Manually driven tests of membership changes in Multi-Paxos. The quotations are from the last paragraph of *Paxos
//! Made Simple*, section 3.

use crate::common::log;
use crate::common::multipaxos;
use log::node;
use multipaxos::MultiPaxosHarness;
use paxos_engine::node::{NodeId, Variant, Variants};
use paxos_engine::world::{Action, Envelope, chosen_in};
use paxos_protocols::multipaxos::{Config, KeyValue, Message, MultiPaxosRole, Timer};

/// Configures a cluster that allows membership changes. Three of its servers vote initially.
fn changing(servers: u8, alpha: u8) -> Config {
    Config { alpha: Some(alpha), members: 3, ..Config::majorities(servers, 4) }
}

fn numbers(voters: &[NodeId]) -> Vec<u8> {
    voters.iter().map(|voter| voter.number()).collect()
}

/// Delivers client requests and no other messages.
fn requests_arrive(play: &mut MultiPaxosHarness) {
    let is_request = |envelope: &Envelope<Message<KeyValue>>| matches!(envelope.message, Message::Request { .. });
    while let Some(request) = play.find_in_flight(is_request) {
        play.take(Action::Deliver(request));
    }
}

fn complete_request(play: &mut MultiPaxosHarness, client: u8, operation: &str) {
    play.ask(client, operation);
    play.settle();
}

/// "The current set of servers can be made part of the state and can be changed with ordinary state-machine commands."
#[test]
fn s3_the_set_of_servers_is_part_of_the_state_and_changed_with_ordinary_commands() {
    let mut play = MultiPaxosHarness::new(changing(4, 2));
    play.lead(1);
    for (operation, voters) in [("x=1", vec![1, 2, 3]), ("+n4", vec![1, 2, 3, 4]), ("-n2", vec![1, 3, 4])] {
        let slot = play.server(1).commit();
        complete_request(&mut play, 1, operation);
        for _ in 0..2 {
            play.fire(1, Timer::Heartbeat);
            play.settle();
        }
        let chosen = chosen_in(slot, play.world.ledger(), play.world.config().quorums);
        assert_eq!(chosen[0].vote.value.as_str(), format!("{operation} #c1.{}", slot + 1), "in a slot like any other");
        for server in 1..=3 {
            assert_eq!(play.server(server).commit(), slot + 1);
            assert_eq!(numbers(play.server(server).voters_of(slot + 2)), voters, "n{server}, after {operation}");
        }
    }
    // The membership must survive a restart, because the previous voters may be gone.
    play.crash(3);
    play.restart(3);
    assert_eq!(numbers(play.server(3).voters_of(9)), [1, 3, 4]);
}

/// "... letting the set of servers that execute instance i + alpha of the consensus algorithm be specified by the state
/// after execution of the i-th state machine command."
#[test]
fn s3_the_state_after_command_i_says_who_executes_instance_i_plus_alpha() {
    let mut play = MultiPaxosHarness::new(changing(4, 3));
    play.lead(1);
    complete_request(&mut play, 1, "+n4");
    let voters = |play: &MultiPaxosHarness, slot| numbers(play.server(1).voters_of(slot));
    assert_eq!((voters(&play, 2), voters(&play, 3)), (vec![1, 2, 3], vec![1, 2, 3, 4]));
    for slot in 1..=4 {
        complete_request(&mut play, 1, &format!("x={slot}"));
    }
    let voted = |play: &MultiPaxosHarness, server: u8| -> Vec<u64> {
        play.world.ledger().votes().iter().filter(|cast| cast.acceptor == node(server)).map(|cast| cast.slot).collect()
    };
    assert_eq!((voted(&play, 4), voted(&play, 1)), (vec![3, 4], vec![0, 1, 2, 3, 4]));
}

/// "We can allow a leader to get alpha commands ahead", and no further.
#[test]
fn s3_a_leader_gets_alpha_commands_ahead_and_no_further() {
    for (alpha, variants, ahead) in [
        (2, Variants::default(), 2),
        (3, Variants::default(), 3),
        (2, Variants::default().with(Variant::WideWindow), 4),
    ] {
        let mut play = MultiPaxosHarness::new(Config { variants, ..changing(4, alpha) });
        play.lead(1);
        (1..=4).for_each(|client| play.ask(client, &format!("k{client}=1")));
        requests_arrive(&mut play);
        let MultiPaxosRole::Leader(leader) = play.server(1).role() else { panic!("expected a leader") };
        assert_eq!((leader.open.len(), leader.waiting.len()), (ahead, 4 - ahead), "{variants:?}");
    }
}

/// An invalid or redundant change takes a slot like any command, but is refused.
#[test]
fn invalid_membership_changes_are_refused() {
    let mut play = MultiPaxosHarness::new(changing(4, 1));
    play.lead(1);
    for operation in ["+n9", "+n2", "-n4", "+n4,-n1"] {
        let slot = play.server(1).commit();
        complete_request(&mut play, 1, operation);
        assert_eq!(play.server(1).commit(), slot + 1, "{operation}");
        assert_eq!(numbers(play.server(1).voters_of(slot + 1)), [1, 2, 3], "{operation}");
        let answer = play.server(1).applied().answered(log::client(1)).and_then(|last| last.answer.clone());
        assert_eq!(answer, Some(log::value("refused")), "{operation}");
    }
}

/// After a fourth voter joins, a quorum needs three votes instead of two.
#[test]
fn a_slot_is_chosen_by_its_own_voters() {
    let mut play = MultiPaxosHarness::new(changing(4, 1));
    play.lead(1);
    complete_request(&mut play, 1, "+n4");
    [3, 4].iter().for_each(|number| play.crash(*number));
    complete_request(&mut play, 1, "x=1");
    assert_eq!(play.server(1).commit(), 1, "n1 and n2 are too few");
    play.restart(4);
    play.fire(1, Timer::Heartbeat);
    play.fire(1, Timer::Heartbeat);
    play.settle();
    assert_eq!(play.server(1).commit(), 2);
}

/// New voters have not promised yet. The leader proposes in their slots only after a quorum of the new set has
/// promised.
#[test]
fn a_leader_needs_promises_from_the_voters_of_each_slot() {
    let mut play = MultiPaxosHarness::new(changing(4, 1));
    play.fire(1, Timer::Election);
    play.settle_without(|envelope| envelope.to == node(3));
    complete_request(&mut play, 1, "+n4");
    play.ask(1, "x=1");
    requests_arrive(&mut play);
    let MultiPaxosRole::Leader(leader) = play.server(1).role() else { panic!("expected a leader") };
    assert_eq!((leader.next, leader.promises.len()), (1, 2), "two of four have promised");
    play.settle();
    play.fire(1, Timer::Heartbeat);
    play.settle();
    let MultiPaxosRole::Leader(leader) = play.server(1).role() else { panic!("expected a leader") };
    assert!(leader.next == 2 && leader.promises.len() == 4);
}

#[test]
fn a_removed_leader_steps_down() {
    let mut play = MultiPaxosHarness::new(changing(4, 2));
    play.lead(1);
    complete_request(&mut play, 1, "-n1");
    complete_request(&mut play, 1, "x=1");
    assert!(matches!(play.server(1).role(), MultiPaxosRole::Leader(_)), "n1 still votes in slot 1");
    play.fire(1, Timer::Heartbeat);
    play.settle();
    assert!(matches!(play.server(1).role(), MultiPaxosRole::Follower));
    play.fire(1, Timer::Election);
    assert!(matches!(play.server(1).role(), MultiPaxosRole::Follower), "n1 starts no ballot");
    play.lead(2);
    play.ask(2, "x=2");
    play.settle();
    assert_eq!(play.stored_value(2, "x").as_deref(), Some("2"));
    assert_eq!(play.server(2).disk().vote(2).map(|vote| vote.ballot.node), Some(node(2)));
}

/// The new server receives the current state, which includes the membership.
#[test]
fn an_added_server_catches_up_and_can_lead() {
    let mut play = MultiPaxosHarness::new(changing(4, 1));
    play.lead(1);
    for operation in ["x=1", "+n4", "y=1"] {
        complete_request(&mut play, 1, operation);
    }
    for number in [1, 1] {
        play.fire(number, Timer::Heartbeat);
        play.settle();
    }
    assert_eq!(play.server(4).applied(), play.server(1).applied());
    assert_eq!(numbers(play.server(4).voters_of(9)), [1, 2, 3, 4]);
    play.crash(1);
    play.lead(4);
    play.ask(4, "z=1");
    play.settle();
    assert_eq!(play.stored_value(4, "z").as_deref(), Some("1"));
}
