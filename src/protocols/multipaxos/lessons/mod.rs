//! The protocol's scenarios in the gallery.

use super::spec::Node;
use crate::scenario::{Lessons, lessons};

impl Lessons for Node {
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
