//! The built-in scenarios.

mod multipaxos;
mod raft;
mod script;
mod synod;
mod zab;
mod zookeeper;

use paxos_engine::specs::ProtocolName;
use paxos_protocols::with_protocol;
use std::sync::OnceLock;

#[derive(Clone, Copy, Debug)]
pub struct GalleryEntry {
    /// The file stem, which identifies the scenario in URLs and tests.
    pub name: &'static str,
    pub protocol: ProtocolName,
    pub text: &'static str,
}

/// Returns all built-in scenarios. The first equals [`first_scenario`](super::first_scenario).
#[inline(never)]
pub fn gallery() -> &'static [GalleryEntry] {
    static GALLERY: OnceLock<Vec<GalleryEntry>> = OnceLock::new();
    let entries = |protocol| {
        with_protocol!(protocol, P => P::LESSONS).iter().map(move |&(name, text)| GalleryEntry { name, protocol, text })
    };
    GALLERY.get_or_init(|| ProtocolName::ALL.into_iter().flat_map(entries).collect())
}

/// Returns the built-in scenarios of one protocol.
pub fn gallery_of(protocol: ProtocolName) -> impl Iterator<Item = &'static GalleryEntry> {
    gallery().iter().filter(move |entry| entry.protocol == protocol)
}

pub(crate) trait Lessons {
    /// The name and text of each scenario, easiest first.
    const LESSONS: &[(&str, &str)];
}

/// Includes the `.paxos` files with these names from the caller's folder.
macro_rules! lessons {
    ($($name:literal),* $(,)?) => { &[$(($name, include_str!(concat!($name, ".paxos")))),*] };
}
pub(crate) use lessons;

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
