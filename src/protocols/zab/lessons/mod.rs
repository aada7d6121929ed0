//! The protocol's scenarios in the gallery.

use super::spec::Node;
use crate::scenario::{Lessons, lessons};

impl Lessons for Node {
    const LESSONS: &[(&str, &str)] = lessons![
        // Elections and broadcast.
        "zab-election",
        "zab-broadcast",
        "zab-slow-disk",
        // Follower recovery.
        "zab-connection",
        "zab-diff",
        "zab-snap",
        // Primary failure.
        "zab-more-recent",
        "zab-leader-committed",
        "zab-leader-proposed",
        "zab-trunc",
        "zab-old-primary",
    ];
}
