//! The protocol's scenarios in the gallery.

use super::spec::Node;
use crate::scenario::{Lessons, lessons};

impl Lessons for Node {
    const LESSONS: &[(&str, &str)] =
        lessons!["own-paxos", "own-election", "article-as-written", "article-as-meant", "stale-votes"];
}
