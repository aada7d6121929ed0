//! Regression scenarios in which Zab must reach a stable leader quickly.

use crate::common::play::assert_expectations;

/// n4 keeps winning elections but cannot lead, and the observer accepts each of its epochs. The next leader starts from
/// a far lower epoch. Recovery must not take one election per missed epoch.
#[test]
fn an_observer_that_has_accepted_far_more_epochs_costs_one_election() {
    assert_expectations(
        "paxos 1\nprotocol zab\nnodes 6\nobservers 1\nseed 1\ntimeout 100\n\nat 600 crash n5\ncut n4->n1\ncut n4--n3\nat 6000 crash n4\ncrash n2\n\
         restart n5\nheal\npropose c1 \"x=1\"\nat 8400 expect c1 answered 1\n",
    );
}

/// A voter has accepted the highest epoch, but is too slow to join the quorum that picks the next epoch.
#[test]
fn a_late_follower_that_has_accepted_far_more_epochs_costs_one_election() {
    assert_expectations(
        "paxos 1\nprotocol zab\nnodes 5\nseed 6\ntimeout 100\n\nat 600 crash n5\ncut n4->n1\ncut n4--n3\nat 6000 crash n4\ncrash n2\nrestart n5\n\
         heal\nat 7000 expect n5 leads 2.n5\nrestart n4\nset latency n4->n1 25..35\nset latency n4->n3 25..35\nset latency n4->n5 25..35\n\
         at 7200 propose c1 \"x=1\"\nat 8000 expect c1 answered 1\n",
    );
}
