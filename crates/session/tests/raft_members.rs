//! Removed servers, and membership changes that change nothing. Sections are those of Ongaro's dissertation.

use crate::common::raft::{Cluster, play};
use paxos_engine::node::Kind;

const N4_IS_REMOVED: &str = "fire n1; run 100; propose c1 '-n4'; run until c1 answered 1; run 2000";

/// 4.2.3
#[test]
fn a_removed_server_disrupts_the_cluster_unless_servers_ignore_candidates_while_they_have_a_leader() {
    play(&format!("nodes 4; timeout 200; check-quorum; {N4_IS_REMOVED}; expect n1 leads 1.n1; expect n2 term 1"));
    play(&format!("nodes 4; timeout 200; pre-vote; {N4_IS_REMOVED}; expect n1 leads 1.n1; expect n4 term 1"));
    let mut cluster = Cluster::led_by_n1("nodes 4");
    cluster.request("c1", "-n4").settle().campaign("n4 n1 n2 n3").expect("n1 leads nothing; n4 leads nothing");
}

#[test]
fn a_removed_server_gets_neither_its_removal_nor_anything_later() {
    let mut cluster = Cluster::led_by_n1("nodes 4; read-index");
    cluster.request("c1", "-n4").settle().request("c1", "x?").settle().run("fire n1 heartbeat").settle();
    cluster.campaign("n2 n3").settle().expect("n3 log '1 1 2'; n4 log '1'; n4 term 1");
}

#[test]
fn the_leader_ignores_the_late_reply_of_a_removed_server() {
    let mut cluster = Cluster::led_by_n1("nodes 4; check-quorum");
    cluster.run("fire n1 heartbeat; fire n4 election; deliver n1->n4 heartbeat 1.n1");
    assert!(cluster.is_sending(Kind::Outdated));
    cluster.request("c1", "-n4").settle().expect("n1 leads 1.n1; c1 answered 1");
}

#[test]
fn a_snapshot_remembers_that_a_former_spare_was_removed() {
    let mut cluster = Cluster::led_by_n1("nodes 5; members 3; snapshots 1");
    for request in ["+n4", "-n4", "x=1"] {
        cluster.request("c1", request).settle().run("fire n1 heartbeat").settle();
    }
    cluster.run("crash n2; restart n2").campaign("n2 n3").settle().expect("n4 term 1; n5 term 2; n5 store 'x=1'");
}

/// 4.2.1
#[test]
fn a_removed_server_catches_up_before_it_is_added_again() {
    let mut cluster = Cluster::led_by_n1("nodes 4");
    cluster.request("c1", "-n4").settle().request("c1", "x=1").settle().request("c1", "+n4").expect("n1 log '1 1 1'");
    cluster.run("fire n1 heartbeat").settle().expect("c1 answered 3; n4 log '1 1 1 1'");
}

#[test]
fn a_removed_server_that_has_raised_its_term_can_be_added_again() {
    for (settings, seed) in ["", "check-quorum", "lease", "pre-vote"].into_iter().flat_map(|one| [(one, 1), (one, 2)]) {
        play(&format!(
            "nodes 4; timeout 200; seed {seed}; {settings}; {N4_IS_REMOVED}; propose c1 '+n4'; run 3000
             expect c1 answered 2; expect c1 told nothing"
        ));
    }
}

#[test]
fn a_change_that_changes_nothing_is_refused() {
    for (settings, change) in [
        ("nodes 1", "-n1"),
        ("nodes 3", "+n4"),
        ("nodes 3", "+n2"),
        ("nodes 4; members 3", "-n4"),
        ("nodes 4; members 3", "+n4,-n1"),
        ("nodes 4; members 3; read-index", "+n4,-n1"),
    ] {
        Cluster::led_by_n1(settings).request("c1", change).settle().expect("c1 told 'refused'");
    }
}

#[test]
fn a_late_duplicate_of_a_refused_change_stays_refused() {
    let mut cluster = Cluster::led_by_n1("nodes 4; members 3; clients 2");
    cluster.run("propose c1 '-n4'; duplicate c1->n1 request 1.c1; deliver c1->n1 request 1.c1");
    cluster.run("deliver n1->n2 append 1.n1@1; deliver n2->n1 appended 1.n1@1; deliver n1->c1 reply 1.c1");
    cluster.run("propose c2 '+n4'; deliver c2->n2 request 1.c2; deliver n2->n1 request 1.c2");
    cluster.run("deliver n1->n4 append 1.n1@1; deliver n4->n1 appended 1.n1@1").settle();
    cluster.expect("c1 told 'refused'; c2 answered 1; n1 log '1 1 1'");
}

#[test]
fn a_spare_server_is_not_listed_among_the_voters_of_an_entry() {
    let session = Cluster::led_by_n1("nodes 4; members 3").request("c1", "-n3").settle().session();
    let chosen = session.view_at(usize::MAX).chosen;
    let numbers = |slot: usize| chosen[slot].voters.iter().map(|voter| voter.number()).collect::<Vec<_>>();
    assert_eq!([numbers(0), numbers(1)], [vec![1, 2, 3], vec![1, 2]]);
}
