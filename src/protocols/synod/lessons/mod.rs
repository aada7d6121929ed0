//! The protocol's scenarios in the gallery.

use super::spec::Node;
use crate::scenario::{Lessons, lessons};

impl Lessons for Node {
    const LESSONS: &[(&str, &str)] = lessons![
        // Normal operation and majorities.
        "first-run",
        "no-quorum",
        "duplicate",
        "minority",
        "even-cluster",
        // Ballots and value adoption.
        "late-message",
        "value-adoption",
        "chosen-unknown",
        "highest-ballot",
        "majority-cut",
        // Progress.
        "duel",
        "lossy",
        "learn-by-votes",
        // Durability and forgery.
        "recovery",
        "mid-step-crash",
        "wiped-disk",
        "forged",
    ];
}
