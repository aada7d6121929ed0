//! The built-in scenarios.

use crate::protocols::ProtocolName;

#[derive(Clone, Copy, Debug)]
pub struct GalleryEntry {
    /// The file stem, which identifies the scenario in URLs and tests.
    pub name: &'static str,
    pub protocol: ProtocolName,
    pub text: &'static str,
}

/// Returns all built-in scenarios. The first equals [`first_scenario`](super::first_scenario).
pub fn gallery() -> &'static [GalleryEntry] {
    &GALLERY
}

/// Returns the built-in scenarios of one protocol.
pub fn gallery_of(protocol: ProtocolName) -> impl Iterator<Item = &'static GalleryEntry> {
    gallery().iter().filter(move |entry| entry.protocol == protocol)
}

macro_rules! gallery {
    ($($protocol:ident: [$($name:literal),* $(,)?]),* $(,)?) => {
        [$($(GalleryEntry {
            name: $name,
            protocol: ProtocolName::$protocol,
            text: include_str!(concat!("gallery/", $name, ".paxos")),
        }),*),*]
    };
}

/// Grouped by protocol, easiest first.
const GALLERY: [GalleryEntry; 68] = gallery![
    Synod: [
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
    ],
    MultiPaxos: [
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
    ],
    Zab: [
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
    ],
    ZooKeeper: [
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
    ],
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::parse;

    #[test]
    fn every_entry_is_listed_under_its_protocol() {
        for entry in gallery() {
            let scenario = parse(entry.text).unwrap_or_else(|error| panic!("{}: {error}", entry.name));
            assert_eq!(scenario.settings.protocol, entry.protocol, "{}", entry.name);
        }
    }
}
