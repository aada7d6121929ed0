//! The gallery's scenarios for ZooKeeper.

use crate::scenario::{Lessons, lessons};
use paxos_protocols::zookeeper::ZooKeeper;

impl Lessons for ZooKeeper {
    const LESSONS: &[(&str, &str)] = lessons![
        // Requests and conditional writes.
        "zk-write",
        "zk-order",
        "zk-versions",
        "zk-multi",
        "zk-acl",
        // Watches and read consistency.
        "zk-watch",
        "zk-recursive-watch",
        "zk-stale-read",
        "zk-sync-deposed",
        "zk-observer",
        // Connections and sessions.
        "zk-connection-loss",
        "zk-session-moves",
        "zk-lagging-server",
        "zk-session-expires",
        "zk-close-or-crash",
        "zk-trunc",
        // Recipes.
        "zk-election",
        "zk-lock",
        "zk-herd",
        "zk-fencing",
        "zk-barrier",
        "zk-queue",
    ];
}
