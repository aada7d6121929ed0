//! The gallery's scenarios for Multi-Paxos.

use crate::scenario::{Lessons, lessons};
use paxos_protocols::log::KeyValue;
use paxos_protocols::multipaxos::MultiPaxos;

impl Lessons for MultiPaxos<KeyValue> {
    const LESSONS: &[(&str, &str)] = lessons![
        // Elections and normal operation.
        "log-election",
        "log-split-vote",
        "log-tied-vote",
        "log-steady",
        "log-asked-twice",
        // Leader failure.
        "log-leader-before",
        "log-leader-during",
        "log-leader-after",
        "log-no-op",
        "log-old-leader",
        // Follower recovery.
        "log-behind",
        "log-snapshot",
        // Leases.
        "log-lease",
        "log-long-lease",
        // Membership changes.
        "log-add-server",
        "log-wide-window",
        // Comparisons with Zab.
        "log-dependent",
        "log-deaf-leader",
    ];
}
