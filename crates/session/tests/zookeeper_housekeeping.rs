//! The leader's removal of containers and of znodes with a TTL, by the rules of ZooKeeper's `ContainerManager`.

use paxos_session::scenario::parse;
use paxos_session::{EventKind, Session};

/// Plays the lines once c1 is connected to n1, and n3 leads.
#[track_caller]
fn holds(lines: &str) {
    holds_with("", lines);
}

#[track_caller]
fn holds_with(settings: &str, lines: &str) {
    let text = format!(
        "paxos 1\nprotocol zookeeper\n{settings}latency 2\nrun 300\n{}",
        lines.replace("; ", "\n").replace('\'', "\"")
    );
    let mut session = Session::new(parse(&text).unwrap_or_else(|error| panic!("{error}")));
    session.play_out();
    assert!(session.history().events().all(|event| !matches!(event.what, EventKind::Impossible(..))));
    assert_eq!(session.history().broken(), []);
    for expectation in session.expectations() {
        assert_eq!(expectation.held, Some(true), "{}", expectation.text);
    }
}

const EMPTIED: &str = "propose c1 'create -c /c'; propose c1 'create /c/x'; propose c1 'delete /c/x'; run 50";

#[test]
fn a_container_goes_at_the_check_after_its_last_child_and_fires_its_watches() {
    holds(&format!(
        "{EMPTIED}; propose c1 'get -w /c'; run 500; expect n1 exists '/c'; run 100; expect n1 absent '/c'; \
         expect n2 absent '/c'; expect c1 told 'NodeDeleted /c'"
    ));
}

#[test]
fn a_removal_by_n3_is_no_request_of_c3() {
    let writes = "propose c3 'set / 1'; ".repeat(12);
    holds_with("clients 3\n", &format!("{EMPTIED}; {writes}run 800; expect n1 absent '/c'; {writes}run 200"));
}

#[test]
fn a_container_stays_if_it_never_had_a_child_or_has_one_again() {
    holds(&format!(
        "{EMPTIED}; propose c1 'create -c /new'; propose c1 'create /c/y'; run 2000; expect n1 exists '/new'; expect n1 exists '/c'"
    ));
}

#[test]
fn a_child_that_is_not_committed_yet_saves_its_container() {
    holds(&format!(
        "{EMPTIED}; propose c1 'create /c/y'; run 5; fire n3 housekeeping; run 50; expect n1 exists '/c/y'; expect n3 applied 6"
    ));
}

#[test]
fn nested_containers_go_one_check_after_another_whatever_their_acls() {
    holds(
        "propose c1 'create -c /a x world:anyone:cr'; propose c1 'create -c /a/b'; propose c1 'create -e /a/b/e'; \
         propose c1 'close'; run 700; expect n1 absent '/a/b'; expect n1 exists '/a'; run 600; expect n1 absent '/a'",
    );
}

#[test]
fn a_ttl_counts_from_the_last_change_of_the_data() {
    holds(
        "propose c1 'create -t 100000 /kept'; propose c1 'create -t 100000 /left'; run 900; propose c1 'set /kept 1'; \
         run 800; expect n1 absent '/left'; expect n1 exists '/kept'; run 900; expect n1 absent '/kept'",
    );
}

#[test]
fn an_expired_znode_stays_until_its_last_child_goes() {
    holds(
        "propose c1 'create -t 1000 /t'; propose c1 'create /t/x'; run 1500; expect n1 exists '/t'; \
         propose c1 'delete /t/x'; run 700; expect n1 absent '/t'",
    );
}

#[test]
fn only_a_leader_with_a_quorum_removes_and_a_new_one_takes_over() {
    holds(&format!(
        "{EMPTIED}; propose c1 'create -t 1000 /t'; run 50; isolate n3; run 1200; expect n3 exists '/c'; \
         expect n1 absent '/c'; expect n1 absent '/t'; heal; run 400; expect n3 absent '/c'"
    ));
}

#[test]
fn a_ttl_keeps_running_through_elections_restarts_and_snapshots() {
    let (stop, start) = ("crash n1; crash n2; crash n3", "restart n1; restart n2; restart n3");
    for faults in [
        "at 2000 crash n3".to_owned(),
        "at 1000 crash n3; at 1500 restart n3; at 2500 crash n2".to_owned(),
        "at 1000 wipe n2; at 2000 crash n3".to_owned(),
        format!("run 100; {stop}; run 2000; {start}"),
        // The followers have logged the znode, but no server has committed it.
        format!("run 7; {stop}; run 2000; {start}"),
    ] {
        for settings in ["", "snapshots 1\n"] {
            let end = "at 3850 expect n1 exists '/t'; at 3950 expect n1 absent '/t'";
            holds_with(settings, &format!("propose c1 'create -t 300000 /t'; {faults}; {end}"));
        }
    }
}

#[test]
fn a_new_leader_counts_from_the_last_change_of_the_data() {
    holds(
        "propose c1 'create -t 200000 /kept'; propose c1 'create -t 200000 /left'; at 2000 propose c1 'set /kept 1'; \
         at 2500 crash n3; at 3500 expect n1 absent '/left'; at 4550 expect n1 exists '/kept'; \
         at 4650 expect n1 absent '/kept'",
    );
}

#[test]
fn children_and_acls_renew_no_ttl() {
    holds(
        "propose c1 'create -t 200000 /t'; propose c1 'create /t/x'; run 2500; propose c1 'delete /t/x'; \
         propose c1 'setAcl /t world:anyone:r'; run 700; expect n1 absent '/t'",
    );
}
