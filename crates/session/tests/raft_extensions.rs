//! One test for each claim about Raft's extensions. Sections are those of Ongaro's dissertation.

use crate::common::raft::{Cluster, play};
use paxos_engine::node::Kind;

// 3.10 Leadership transfer

#[test]
fn a_transfer_stops_requests_and_updates_the_target_before_its_election() {
    let mut cluster = Cluster::led_by_n1("clients 2; transfer; pre-vote; check-quorum");
    cluster.request("c1", "x=1").settle_among("n1 n2 c1");
    assert!(!cluster.request("c1", ">n3").is_sending(Kind::TimeoutNow));
    cluster.request("c2", "x=2").run("fire n1 heartbeat").settle();
    cluster.expect("n3 leads 2.n3; n3 log '1 1 2'; c1 told 'started'");
}

#[test]
fn a_transfer_needs_no_election_timeout() {
    play("transfer; latency 1; timeout 500; fire n1; run 50; propose c1 '>n2'; run 10; expect n2 leads 2.n2");
}

#[test]
fn a_transfer_is_aborted_after_an_election_timeout() {
    play(
        "transfer; crash n3; fire n1; run 50; propose c1 '>n3'; run 100; expect c1 told 'failed'
          propose c1 'x=1'; run 100; expect n1 store 'x=1'; expect n1 leads 1.n1",
    );
}

#[test]
fn an_aborted_transfer_costs_at_worst_an_extra_election() {
    let mut cluster = Cluster::led_by_n1("transfer");
    cluster.request("c1", ">n2").run("fire n1 transfer").settle().expect("n2 leads 2.n2");
    cluster.request("c1", "x=1").settle().expect("c1 answered 2");
}

#[test]
fn an_aborted_transfer_releases_a_waiting_change() {
    let mut cluster = Cluster::new("nodes 2; clients 3; transfer");
    cluster.campaign("n1 n2").request("c1", "-n2").request("c3", ">n2");
    cluster.run("deliver n1->n2 append 1.n1@0; deliver n2->n1 appended 1.n1@0; crash n2").expect("n1 log '1'");
    cluster.run("fire n1 transfer").expect("chosen '-n2'");
}

#[test]
fn a_late_timeout_now_does_not_make_a_removed_server_campaign() {
    // Only a leader that removes itself learns of its removal, and by then it is in a later term.
    let mut cluster = Cluster::led_by_n1("nodes 2; clients 3; transfer");
    cluster.request("c1", ">n2").run("duplicate n1->n2 timeoutnow 1.n1; deliver n1->n2 timeoutnow 1.n1");
    cluster.run("deliver n2->n1 requestvote 2.n2; deliver n1->n2 vote 2.n2; deliver n2->n1 append 2.n2@1");
    cluster.run("deliver n1->n2 appended 2.n2@1").request("c2", "-n2");
    cluster.run("deliver n2->n1 append 2.n2@2; deliver n1->n2 appended 2.n2@2").expect("n2 leads nothing");
    cluster.settle().expect("n2 term 2");
}

// 4 Membership changes

#[test]
fn a_configuration_takes_effect_as_soon_as_it_is_in_the_log() {
    Cluster::led_by_n1("nodes 4").request("c1", "-n4").settle_among("n1 n2").expect("chosen '-n4'; n1 applied 2");
    let mut cluster = Cluster::led_by_n1("nodes 4; members 3");
    cluster.request("c1", "+n4").settle_among("n1 n2").expect("n2 log '1 1'; slot 1 chosen nothing; n1 applied 1");
}

#[test]
fn the_majorities_before_and_after_a_single_server_change_cannot_both_elect() {
    let mut cluster = Cluster::led_by_n1("nodes 4; members 3");
    cluster.request("c1", "+n4").settle_among("n1 n4").campaign("n2 n3").expect("n2 leads 2.n2");
    cluster.campaign("n4 n1 n2 n3").expect("n1 promised 2.n4; n4 leads nothing");
}

#[test]
fn a_server_without_a_committed_configuration_cannot_be_elected() {
    let mut cluster = Cluster::led_by_n1("nodes 4");
    cluster.request("c1", "-n4").settle_among("n1 n2").campaign("n3 n1 n2 n4");
    cluster.expect("n4 promised 2.n3; n3 leads nothing");
}

#[test]
fn a_change_is_acknowledged_once_it_is_committed_and_the_removed_server_may_then_stop() {
    let mut cluster = Cluster::led_by_n1("nodes 4");
    assert!(!cluster.request("c1", "-n4").is_sending(Kind::Reply));
    cluster.settle().expect("c1 answered 1").run("crash n4; crash n3").request("c1", "x=1");
    cluster.settle_among("n1 n2 c1").expect("c1 answered 2");
}

#[test]
fn a_change_waits_until_the_previous_change_is_committed() {
    let mut cluster = Cluster::led_by_n1("nodes 5; clients 2");
    cluster.request("c1", "-n5").request("c2", "-n4").expect("n1 log '1 1'").settle().expect("slot 2 chosen '-n4'");
}

#[test]
fn a_change_waits_until_the_leader_has_committed_in_its_term() {
    Cluster::new("").campaign("n1 n2").request("c1", "-n3").expect("n1 log '1'").settle().expect("chosen '-n3'");
}

#[test]
fn a_server_falls_back_to_the_previous_configuration_if_the_entry_is_removed() {
    let mut cluster = Cluster::led_by_n1("");
    cluster.request("c1", "-n3").campaign("n2 n3").settle().campaign("n1 n3").expect("n1 leads 3.n1");
}

#[test]
fn a_server_votes_for_a_candidate_outside_its_configuration() {
    let mut cluster = Cluster::led_by_n1("nodes 4; members 3");
    cluster.request("c1", "+n4").settle_among("n1 n4").campaign("n4 n2 n3").expect("n4 leads 2.n4");
}

#[test]
fn a_new_server_catches_up_before_it_votes() {
    let mut cluster = Cluster::new("nodes 4; members 3");
    cluster.campaign("n4").expect("n4 term 0").campaign("n1 n2").settle_among("n1 n2 n3");
    cluster.request("c1", "+n4").expect("n1 log '1'").run("fire n1 heartbeat").settle().expect("chosen '+n4'");
}

#[test]
fn a_server_without_a_vote_gets_the_log_but_does_not_count() {
    let mut cluster = Cluster::led_by_n1("nodes 4; members 3");
    cluster.request("c1", "x=1").settle_among("n1 n4").expect("n4 log '1 1'; slot 1 chosen nothing; n1 applied 1");
}

#[test]
fn one_rejection_tells_the_leader_that_a_new_server_has_an_empty_log() {
    let mut cluster = Cluster::new("nodes 3; members 2");
    cluster.campaign("n1 n2").request("c1", "x=1").settle_among("n1 n2").campaign("n2 n1").settle();
    assert_eq!(cluster.expect("n3 log '1 1 2'").delivered(Kind::Reject), 1);
}

#[test]
fn an_unavailable_server_is_not_added_and_blocks_no_other_request() {
    let mut cluster = Cluster::new("nodes 4; members 3; clients 2");
    cluster.campaign("n1 n2").settle_among("n1 n2 n3").request("c1", "+n4");
    for request in ["x=1", "-n3"] {
        cluster.request("c2", request).settle_among("n1 n2 c1 c2");
    }
    cluster.expect("c2 answered 2; n1 log '1 1 1'");
}

#[test]
fn the_cluster_takes_commands_during_a_change() {
    let mut cluster = Cluster::led_by_n1("clients 2");
    cluster.request("c1", "-n3").request("c2", "x=1").expect("slot 1 chosen nothing; n1 log '1 1 1'");
}

#[test]
fn a_server_accepts_entries_from_a_leader_outside_its_configuration() {
    let mut cluster = Cluster::led_by_n1("nodes 4; members 3");
    cluster.request("c1", "+n4").settle_among("n1 n4").campaign("n4 n2 n3").expect("n2 log '1'");
    cluster.settle().expect("n2 log '1 1 2'");
}

#[test]
fn a_removed_leader_does_not_count_itself_and_steps_down_after_the_commit() {
    let mut cluster = Cluster::led_by_n1("");
    cluster.request("c1", "-n1").settle_among("n1 n2").expect("slot 1 chosen nothing; n1 leads 1.n1");
    cluster
        .run("fire n1 heartbeat")
        .settle()
        .expect("c1 answered 1; n1 leads nothing")
        .campaign("n1")
        .expect("n1 term 1");
}

#[test]
fn a_removed_server_may_have_to_lead_until_its_removal_is_committed() {
    let mut cluster = Cluster::led_by_n1("nodes 2");
    cluster.request("c1", "-n1").campaign("n2 n1").expect("n2 leads nothing");
    cluster.campaign("n1 n2").expect("n1 leads 3.n1").settle().campaign("n2").expect("n2 leads 4.n2");
}

#[test]
fn a_removed_candidate_does_not_count_its_own_vote() {
    let mut cluster = Cluster::led_by_n1("");
    cluster.request("c1", "-n1").run("crash n1; restart n1").campaign("n1 n2").expect("n1 leads nothing");
    cluster.campaign("n1 n2 n3").expect("n1 leads 3.n1");
}

#[test]
fn the_new_configuration_elects_a_leader_after_the_removed_one_steps_down() {
    play(
        "fire n1; run 50; propose c1 '-n1'; run until c1 answered 1; expect n1 leads nothing
          crash n1; propose c1 'x=1'; run 1000; expect c1 answered 2",
    );
}

#[test]
fn a_server_that_hears_a_leader_ignores_a_disruptive_candidate() {
    let mut cluster = Cluster::led_by_n1("check-quorum");
    cluster.campaign("n3 n1 n2").expect("n1 leads 1.n1; n2 term 1");
    cluster.run("fire n2 grant").campaign("n3 n2").expect("n3 leads 3.n3");
}

// 5.1 Snapshots

#[test]
fn a_snapshot_replaces_only_committed_entries_and_survives_a_restart() {
    let mut cluster = Cluster::led_by_n1("snapshots 2");
    cluster.request("c1", "x=1").settle().expect("n1 log ''; n2 log '1 1'").request("c1", "x=2").settle();
    cluster.run("crash n2; restart n2").expect("n2 log '1'; n2 store 'x=1'");
}

#[test]
fn a_follower_takes_its_own_snapshot_and_checks_the_next_append_against_it() {
    let mut cluster = Cluster::led_by_n1("snapshots 2");
    cluster.request("c1", "x=1").settle().run("fire n1 heartbeat").settle().expect("n2 log ''");
    cluster.request("c1", "x=2").settle().expect("n2 log '1'");
    assert_eq!((cluster.delivered(Kind::InstallSnapshot), cluster.delivered(Kind::Reject)), (0, 0));
}

#[test]
fn the_last_entry_of_a_snapshot_counts_in_elections() {
    let mut cluster = Cluster::led_by_n1("snapshots 2");
    cluster.request("c1", "x=1").settle_among("n1 n2").expect("n1 log ''; n3 log '1'");
    cluster.campaign("n3 n1").expect("n3 leads nothing").campaign("n1 n3").expect("n1 leads 3.n1");
}

#[test]
fn the_leader_sends_its_snapshot_if_it_has_discarded_the_next_entry() {
    let mut cluster = Cluster::led_by_n1("snapshots 2");
    cluster.request("c1", "x=1").settle_among("n1 n2").run("fire n1 heartbeat").settle().expect("n3 store 'x=1'");
    assert_eq!(cluster.delivered(Kind::InstallSnapshot), 1);
}

#[test]
fn a_follower_keeps_the_entries_that_follow_a_matching_snapshot() {
    let mut cluster = Cluster::new("snapshots 1");
    cluster.campaign("n1 n2").request("c1", "x=1").run("fire n1 heartbeat; deliver n1->n3 append 1.n1@0 #2");
    cluster.run("deliver n1->n2 append 1.n1@0; deliver n2->n1 appended 1.n1@0; fire n1 heartbeat");
    cluster.run("deliver n1->n3 install 1.n1").expect("n3 applied 1; n3 log '1'");
}

#[test]
fn a_snapshot_includes_the_latest_configuration() {
    let mut cluster = Cluster::led_by_n1("nodes 2; snapshots 1");
    cluster.request("c1", "-n2").run("crash n1; restart n1").expect("n1 log ''").campaign("n1").expect("n1 leads 2.n1");
}

#[test]
fn a_follower_discards_a_log_that_conflicts_with_the_snapshot() {
    let mut cluster = Cluster::led_by_n1("clients 2; snapshots 2");
    cluster.request("c1", "x=1").request("c2", "x=2").campaign("n2 n3").settle_among("n2 n3").expect("n1 log '1 1 1'");
    cluster.run("fire n2 heartbeat; deliver n2->n1 install 2.n2").expect("n1 log ''; n1 applied 2; n1 store 'x='");
}

#[test]
fn a_late_snapshot_does_not_undo_applied_entries() {
    let mut cluster = Cluster::led_by_n1("snapshots 1");
    cluster.request("c1", "x=1").settle_among("n1 n2 c1").run("fire n1 heartbeat").request("c1", "x=2");
    cluster.run("deliver n1->n2 append 1.n1@2; deliver n2->n1 appended 1.n1@2; fire n1 heartbeat");
    cluster.run("deliver n1->n3 install 1.n1 #2; deliver n1->n3 install 1.n1").expect("n3 applied 3; n3 store 'x=2'");
}

// 6 Clients

#[test]
fn a_follower_passes_a_request_to_the_leader() {
    Cluster::led_by_n1("clients 2").request("c2", "x=1").settle().expect("c2 answered 1");
}

#[test]
fn a_follower_forgets_its_leader_when_the_term_changes() {
    let mut cluster = Cluster::led_by_n1("nodes 5; clients 2");
    cluster.campaign("n3 n2").request("c2", "x=1");
    assert_eq!(cluster.delivered(Kind::Request), 1, "n2 forwarded the request");
}

#[test]
fn a_client_retries_with_another_server() {
    play("fire n2; run 50; crash n1; propose c1 'x=1'; run 200; expect c1 answered 1");
}

#[test]
fn without_sessions_a_duplicated_request_is_applied_twice() {
    for (settings, verdict) in [("", "holds"), ("variant apply-twice", "broken")] {
        let mut cluster = Cluster::led_by_n1(settings);
        cluster.run("propose c1 'x=1'; duplicate c1->n1 request 1.c1; deliver c1->n1 request 1.c1");
        cluster.run("deliver n1->n2 append 1.n1@1; deliver n2->n1 appended 1.n1@1").settle();
        cluster.expect(&format!("done-once {verdict}"));
    }
}

#[test]
fn a_leader_steps_down_without_heartbeat_replies_from_a_majority() {
    play("check-quorum; fire n1; run 300; expect n1 leads 1.n1; isolate n1; run 121; expect n1 leads nothing");
    play("fire n1; run 300; isolate n1; run 500; expect n1 leads 1.n1");
}

#[test]
fn a_command_that_is_logged_twice_is_applied_once() {
    let mut cluster = Cluster::led_by_n1("");
    cluster.request("c1", "x=1").settle_among("n1 n2").campaign("n2 n3");
    cluster.run("fire c1; deliver c1->n2 request 1.c1").settle();
    // A write returns the old value, which a second execution would have found to be 1.
    cluster.expect("slot 1 chosen 'x=1'; slot 3 chosen 'x=1'; c1 answered 1; c1 told nothing");
}

#[test]
fn a_session_travels_in_a_snapshot_and_answers_a_retry_without_an_entry() {
    let mut cluster = Cluster::led_by_n1("snapshots 3");
    cluster.request("c1", "x=1").settle().request("c1", "x=2").settle_among("n1 n3");
    cluster.run("fire n1 heartbeat; deliver n1->n2 install 1.n1; crash n2; restart n2").campaign("n2 n3");
    cluster.run("fire c1").settle_among("n2 c1").expect("c1 answered 2; c1 told '1'; n2 log '2'");
}

#[test]
fn a_deposed_leader_answers_no_read() {
    for (settings, facts) in [("read-index", "c1 answered 0"), ("variant read-unconfirmed", "fresh-reads broken")] {
        let mut cluster = Cluster::led_by_n1(&format!("clients 2; {settings}"));
        cluster.campaign("n2 n3").request("c2", "x=1").settle_among("n2 n3 c2");
        cluster.request("c1", "x?").settle().expect(facts);
    }
}

#[test]
fn one_round_of_heartbeats_confirms_all_waiting_reads() {
    let mut cluster = Cluster::led_by_n1("clients 2; read-index");
    cluster.request("c1", "x?").request("c2", "x?").lose_all();
    cluster.run("fire n1 heartbeat").settle().expect("c1 answered 1; c2 answered 1");
}

#[test]
fn a_waiting_read_is_answered_once_the_leader_is_the_only_voter() {
    let mut cluster = Cluster::led_by_n1("nodes 2; clients 3; read-index");
    cluster.request("c1", "x?").request("c3", "-n2").settle_among("n1 c1").expect("c1 answered 1");
}

#[test]
fn a_read_by_index_needs_a_round_of_heartbeats_but_no_entry() {
    for (settings, log) in [("", "1 1 1"), ("read-index", "1 1")] {
        let mut cluster = Cluster::led_by_n1(settings);
        assert!(!cluster.request("c1", "x=1").settle().request("c1", "x?").is_sending(Kind::Reply));
        cluster.settle_among("n1 n2 c1").expect(&format!("c1 told '1'; n1 log '{log}'"));
    }
}

#[test]
fn heartbeats_from_before_a_read_do_not_confirm_it() {
    let mut cluster = Cluster::led_by_n1("read-index");
    cluster.run("fire n1 heartbeat; deliver n1->n2 heartbeat 1.n1").request("c1", "x?");
    assert!(!cluster.run("deliver n2->n1 alive 1.n1").is_sending(Kind::Reply));
}

#[test]
fn a_new_leader_commits_its_no_op_before_it_answers_a_read() {
    for (settings, verdict) in [("", "holds"), ("variant early-read", "broken")] {
        let mut cluster = Cluster::led_by_n1(&format!("clients 2; read-index; {settings}"));
        cluster.request("c1", "x=1").settle_among("n1 n2 c1").campaign("n2 n3").request("c2", "x?");
        cluster.settle_among("n2 n3 c2").expect(&format!("c2 answered 1; fresh-reads {verdict}"));
    }
}

/// n3 lacks n2's first entry, so its rejection confirms the read's round without committing the no-op.
#[test]
fn a_read_waits_for_the_no_op_even_if_every_inherited_entry_is_committed() {
    let mut cluster = Cluster::new("clients 2; read-index");
    cluster.campaign("n1 n2").settle_among("n1 n2").run("fire n1 heartbeat").settle_among("n1 n2");
    cluster.campaign("n2 n3").expect("n2 log '1 2'; n2 applied 1").request("c2", "x?");
    assert!(!cluster.run("deliver n2->n3 append 2.n2@1 #2; deliver n3->n2 reject 2.n2").is_sending(Kind::Reply));
    cluster.settle_among("n2 n3 c2").expect("n2 applied 2; c2 answered 1");
}

#[test]
fn a_lease_answers_reads_without_messages_until_it_expires() {
    let mut cluster = Cluster::led_by_n1("lease");
    cluster.request("c1", "x?").settle_among("n1 c1").expect("c1 answered 1");
    cluster.run("fire n1 odd-lease").request("c1", "x?").settle_among("n1 c1").expect("c1 answered 1");
}

#[test]
fn no_other_leader_is_elected_during_a_lease_even_after_restarts() {
    let mut cluster = Cluster::new("lease");
    cluster.campaign("n1 n2 n3").settle_among("n1 n2").run("crash n2; restart n2");
    cluster.campaign("n2 n3").campaign("n3 n2").expect("n3 term 2; n2 term 1");
}

#[test]
fn a_lease_that_ignores_clock_drift_can_return_a_stale_value() {
    let mut cluster = Cluster::led_by_n1("clients 2; lease; drift 5%; variant no-lease-margin");
    cluster.run("fire n2 grant; fire n3 grant").campaign("n2 n3").request("c2", "x=1").settle_among("n2 n3 c2");
    cluster.request("c1", "x?").settle().expect("c1 told nothing; fresh-reads broken");
}

#[test]
fn a_leader_expires_its_lease_before_it_transfers_leadership() {
    let mut cluster = Cluster::led_by_n1("lease; transfer");
    cluster.request("c1", ">n2").settle_among("n1 c1").run("fire n1 transfer; fire n1 heartbeat").settle();
    assert!(!cluster.request("c1", "x?").is_sending(Kind::Reply));
    cluster.settle().expect("c1 answered 2");
}

// 9.6 Pre-vote

#[test]
fn pre_vote_keeps_a_rejoining_server_from_deposing_the_leader() {
    let rejoins = "fire n1; run 100; isolate n3; run 500; heal; run 45";
    play(&format!("{rejoins}; expect n1 leads nothing"));
    play(&format!("pre-vote; {rejoins}; run 300; expect n1 leads 1.n1; expect n3 term 1"));
}

#[test]
fn a_granted_pre_vote_changes_no_term_and_no_vote() {
    let mut cluster = Cluster::new("nodes 5; pre-vote");
    assert_eq!(
        cluster.campaign("n1 n2").expect("n1 term 0; n2 term 0; n2 promised nothing").delivered(Kind::PreVote),
        1
    );
}

#[test]
fn a_heartbeat_returns_a_pre_candidate_to_follower_in_the_same_term() {
    let mut cluster = Cluster::led_by_n1("pre-vote");
    cluster.run("fire n2 grant; fire n3 election; deliver n3->n2 requestprevote 2.n3");
    cluster.run("fire n1 heartbeat; deliver n1->n3 heartbeat 1.n1; deliver n2->n3 prevote 2.n3").expect("n3 term 1");
}

#[test]
fn a_pre_vote_needs_an_up_to_date_log_and_a_silent_leader() {
    let mut cluster = Cluster::led_by_n1("pre-vote");
    cluster.request("c1", "x=1").settle_among("n1 n2").campaign("n2 n3").expect("n2 term 1");
    cluster.campaign("n3 n2").expect("n3 term 1").campaign("n2 n3").expect("n2 leads 2.n2");
}
