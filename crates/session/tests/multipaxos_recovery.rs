//! Regression scenarios for stalls and safety violations in Multi-Paxos.

use crate::common::play::assert_expectations;

/// Removing n1 leaves n2 as the only voter, but the heartbeat with that news is lost. n2 times out and asks n1.
#[test]
fn an_uninformed_new_voter_asks_the_previous_voters() {
    assert_expectations(
        "paxos 1\nprotocol multipaxos\nnodes 2\nclients 2\nseed 1\nlatency 10..10\ntimeout 400\nalpha 1 members 1\n\n\
         at 5 fire n1\nat 20 propose c1 \"+n2\"\nat 25 propose c2 \"-n1\"\nat 106 drop n1->n2 heartbeat 1.n1 #2\nat 200 expect n1 applied 2\n\
         expect n2 applied 0\nrun 300\npropose c1 \"x=1\"\nrun 3000\nexpect c1 answered 2\nexpect n2 store \"x=1\"\n",
    );
}

/// n1 proposes `+n4` while isolated, so the retried command is chosen in two slots with `-n4` between them. The second
/// `+n4` must have no effect.
#[test]
fn a_membership_change_chosen_twice_is_applied_once() {
    assert_expectations(
        "paxos 1\nprotocol multipaxos\nnodes 4\nclients 5\nseed 1\nlatency 10..10\ntimeout 400\nalpha 4 members 3\n\n\
         at 5 fire n1\nat 60 cut n1->n2\ncut n1->n3\npropose c3 \"a=1\"\npropose c4 \"b=1\"\nat 90 propose c1 \"+n4\"\nat 125 crash c3\ncrash c4\n\
         isolate n1\nat 200 fire n2\nrun 600\nexpect c1 answered 1\npropose c2 \"-n4\"\nrun 600\nexpect c2 answered 1\n\
         expect slot 0 chosen \"+n4\"\nexpect slot 1 chosen \"-n4\"\ncrash n2\nheal\nrun 10\nfire n1\nrun 600\nexpect slot 2 chosen \"+n4\"\n\
         propose c1 \"x=1\"\nrun 500\npropose c1 \"x=2\"\nrun 500\npropose c1 \"x=3\"\nrun 500\nexpect c1 answered 4\ncrash n4\nrun 100\n\
         propose c1 \"x=4\"\nrun 3000\nexpect c1 answered 5\nexpect agreement holds\nexpect learned-chosen holds\n",
    );
}

/// The former leader n3 sends its state, including n2's higher ballot, to the leader n1. n1 must step down. If it kept
/// leading, it would attribute entries chosen in n2's ballot to its own ballot.
#[test]
fn a_leader_steps_down_on_receiving_state_from_a_higher_ballot() {
    assert_expectations(
        "paxos 1\nprotocol multipaxos\nnodes 5\nclients 3\nlatency 10\ntimeout 400\nalpha 3\n\nat 10 fire n3\nat 50 cut n3->n1\n\
         propose c3 \"x=0\"\nat 85 heal n3->n1\nat 90 fire n3\nat 101 hold n1->n3 fetch 1.n3\nat 150 cut n1--n2\ncut n2--n5\nfire n1\n\
         at 165 cut n1->n3\ncut n1->n4\nat 175 propose c1 \"e=1\"\nat 200 fire n2\nat 225 propose c2 \"g=1\"\nat 260 fire n2\n\
         at 280 heal n1->n3\ndeliver n1->n3 fetch 1.n3\ncut n1->n3\nat 290+1 expect n1 promised 2.n2\nexpect n1 leads nothing\nfire n1\n\
         at 310 expect delivery-agreement holds\nexpect answered-kept holds\n",
    );
}

/// c1's `+n4` is chosen after c1's next command. The servers skip `+n4`, so the property checks must skip it too.
#[test]
fn a_superseded_membership_change_has_no_effect() {
    assert_expectations(
        "paxos 1\nprotocol multipaxos\nnodes 4\nclients 2\nlatency 10\ntimeout 400\nalpha 2 members 3\n\nat 10 fire n1\n\
         at 60 propose c1 \"+n4\"\nhold c1->n1 request 1.c1\nat 61 crash c1\nrestart c1\nat 62 propose c1 \"x=1\"\n\
         at 72+1 deliver c1->n1 request 1.c1\nat 150 propose c1 \"y=1\"\nat 200 isolate n3\nat 210 propose c1 \"z=1\"\n\
         at 300 expect slot 0 chosen \"x=1\"\nexpect slot 1 chosen \"+n4\"\nexpect slot 3 chosen \"z=1\"\nexpect n1 applied 4\n\
         expect learned-chosen holds\nexpect answered-kept holds\n",
    );
}

/// n1 leads without knowing that n4 and n5 were added. The old voters n2 and n3 crash, so n4 and n5 must update n1.
#[test]
fn a_lagging_leader_learns_the_current_voters() {
    assert_expectations(
        "paxos 1\nprotocol multipaxos\nnodes 5\nclients 2\nlatency 10\ntimeout 400\nalpha 1 members 3\n\nat 10 fire n3\nat 45 isolate n1\n\
         propose c2 \"+n4\"\nrun 1000\npropose c2 \"+n5\"\nrun 1000\nexpect c2 answered 2\nexpect n1 applied 0\nheal\nfire n1\nrun 11\n\
         crash n2\ncrash n3\nrun 100\npropose c2 \"x=1\"\nrun 20000\nexpect c2 answered 3\nexpect n1 applied 3\n",
    );
}

/// n1 learns of its removal from a late promise, while it waits for votes in a slot that is already chosen.
#[test]
fn a_leader_steps_down_when_a_promise_reveals_its_removal() {
    assert_expectations(
        "paxos 1\nprotocol multipaxos\nnodes 3\nclients 2\nlatency 10\ntimeout 400\nalpha 1\n\nat 10 fire n3\nat 50 cut n3->n2\n\
         propose c1 \"-n1\"\nat 91 expect n3 applied 1\ncut n3->n1\nheal n3->n2\nat 141 hold n2->n3 fetch 1.n3\nat 150 fire n1\n\
         duplicate n1->n2 prepare 2.n1\nhold n1->n2 prepare 2.n1 #2\nat 170+1 expect n1 leads 2.n1\ndrop n1->n2 accept 2.n1@0\n\
         drop n1->n3 accept 2.n1@0\ndeliver n2->n3 fetch 1.n3\nat 181 expect n2 applied 1\ndeliver n1->n2 prepare 2.n1 #2\nat 200 heal\n\
         at 201 expect n1 applied 1\npropose c2 \"x=1\"\nrun 20000\nexpect n1 leads nothing\nexpect c2 answered 1\n",
    );
}

/// The only voters, n3 and n4, restart after the former voters n1 and n2 have crashed.
#[test]
fn membership_survives_a_restart() {
    assert_expectations(
        "paxos 1\nprotocol multipaxos\nnodes 4\nclients 1\nlatency 10\ntimeout 400\nalpha 1 members 3\n\nat 10 fire n3\n\
         at 60 propose c1 \"+n4\"\nrun 1000\npropose c1 \"-n1\"\nrun 1000\npropose c1 \"-n2\"\nrun 1000\ncrash n1\ncrash n2\n\
         propose c1 \"x=1\"\nrun 1000\nexpect c1 answered 4\ncrash n3\ncrash n4\nrestart n3\nrestart n4\nrun 1000\npropose c1 \"x=2\"\n\
         run 20000\nexpect c1 answered 5\n",
    );
}

/// n1 does not know that it is the only voter, so it waits for three promises of four. The one promise that arrives
/// tells it the current membership.
#[test]
fn a_lagging_candidate_learns_the_current_voters() {
    assert_expectations(
        "paxos 1\nprotocol multipaxos\nnodes 4\nclients 2\nlatency 10\ntimeout 400\nalpha 1\n\nat 10 fire n4\nat 50 cut n4->n1\n\
         propose c1 \"-n2\"\nat 200 expect n4 applied 1\ncrash n2\npropose c1 \"-n3\"\nat 300 expect n4 applied 2\ncrash n3\n\
         at 341 heal n4->n1\npropose c1 \"-n4\"\nat 385 expect n4 applied 3\nexpect c1 answered 3\nexpect n1 applied 0\ncut n4->n1\n\
         run 100\nheal\npropose c1 \"x=1\"\nrun 20000\nexpect c1 answered 4\nexpect n1 applied 4\n",
    );
}

/// Under constant load and message loss, a follower must catch up as fast as the log grows.
#[test]
fn followers_keep_up_despite_message_loss() {
    let text = "paxos 1\nprotocol multipaxos\nnodes 3\nclients 20\nseed 1\nlatency 1..2\nloss 2%\ntimeout 1000\nload 2000 pause 1\n\nat 5 fire n1\n";
    let mut session = crate::common::play::open_scenario(text);
    session.play_to(20_000);
    let view = session.view();
    let done: Vec<u64> = view.nodes.iter().filter_map(|node| Some(node.server.as_ref()?.commit)).collect();
    let (least, most) = (done.iter().min().expect("a server"), done.iter().max().expect("a server"));
    assert!(*most > 5_000 && most - least < 500, "{done:?}");
}

/// A wiped client reuses a sequence number and gets the old answer. `answered-kept` fails, because the new command
/// never ran.
#[test]
fn a_client_that_reuses_sequence_numbers_gets_a_wrong_answer() {
    let text = "paxos 1\nprotocol multipaxos\nnodes 3\nclients 2\nseed 1\n\nat 5 fire n1\nat 60 propose c1 \"x=1\"\nrun 100\nwipe c1\n\
                at 300 propose c1 \"y=7\"\nrun 500\nexpect c1 answered 1\nexpect answered-kept broken\n";
    assert_expectations(text);
    assert_expectations(&text.replace("multipaxos", "zab"));
    assert_expectations(
        &text.replace("wipe c1", "crash c1\nrestart c1").replace("answered 1", "answered 2").replace("broken", "holds"),
    );
}

/// n3 does not know that it is the only voter. The non-voter n2 knows, so n3 must fetch from n2 when n2 contacts it.
#[test]
fn a_server_fetches_from_a_requester_that_is_further_ahead() {
    assert_expectations(
        "paxos 1\nprotocol multipaxos\nnodes 3\nclients 2\nlatency 10\ntimeout 400\nalpha 1 members 1\n\nat 10 fire n1\nat 20 propose c1 \"+n3\"\n\
         at 150 expect n3 applied 1\npropose c1 \"-n1\"\nat 211 drop n1->n3 heartbeat 1.n1 #3\nat 245 expect n2 applied 2\nexpect n3 applied 1\n\
         crash n1\nrun 100\npropose c1 \"x=1\"\nrun 20000\nexpect c1 answered 3\n",
    );
}

/// The leader n1 waits for crashed servers to vote in slot 1. n5 knows that the slot is already chosen and must tell
/// n1, because n1 cannot infer it from n5's votes in later slots.
#[test]
fn a_follower_reports_chosen_slots_that_its_leader_still_waits_for() {
    assert_expectations(
        "paxos 1\nprotocol multipaxos\nnodes 5\nclients 3\nlatency 10\ntimeout 400\nalpha 2 members 4\n\nat 10 fire n4\nat 50 propose c1 \"+n5\"\n\
         at 160 propose c1 \"a=1\"\npropose c2 \"b=1\"\nat 185 hold n4->n5 accept 1.n4@2\ndrop n4->n1 accept 1.n4@2\ndrop n4->n2 accept 1.n4@2\n\
         at 205 cut n4->n1\ncut n4->n2\ncut n4->n3\nat 270 deliver n4->n5 accept 1.n4@2\nat 345 expect n5 applied 3\ncrash n4\nat 360 cut n1->n5\n\
         fire n1\nat 375 crash n3\nat 381 heal\ndrop n1->n5 heartbeat 2.n1\nrun 100\npropose c3 \"x=1\"\nrun 20000\nexpect n1 applied 4\n\
         expect c3 answered 1\n",
    );
}
