//! Packs a run into a URL fragment.

use super::Scenario;
use paxos_engine::sim::Moment;
use paxos_session::scenario::link as open;

#[doc(hidden)]
pub use crate::compat::scenario_link::*;
pub use paxos_session::scenario::link::{Damage, LINK_VERSION, LinkError, MAX_LINK_CHARS};

/// The contents of a link.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RunLink {
    pub scenario: Scenario,
    /// The digest of every branch's latest simulated state. It reveals whether a replay matches the original.
    pub digest: u64,
    /// The cursor's moment, or `None` for the start. The current branch must have been played at least this far.
    pub moment: Option<Moment>,
    /// The branch to show: 0 is the body, 1 the first branch section, and so on.
    pub branch: usize,
    /// How far each branch was played, starting with the body.
    pub frontiers: Vec<Moment>,
    /// For each line of the body and then of each branch, whether the user entered it manually.
    pub by_hand: Vec<bool>,
}

impl RunLink {
    /// Creates a link to the start of an unplayed scenario.
    pub fn unplayed(scenario: Scenario, digest: u64) -> Self {
        Self::from_open(open::RunLink::unplayed(scenario.to_open(), digest))
    }

    fn from_open(link: open::RunLink) -> Self {
        Self {
            scenario: Scenario::from_open(&link.scenario),
            digest: link.digest,
            moment: link.moment,
            branch: link.branch,
            frontiers: link.frontiers,
            by_hand: link.by_hand,
        }
    }

    fn to_open(&self) -> open::RunLink {
        open::RunLink {
            scenario: self.scenario.to_open(),
            digest: self.digest,
            moment: self.moment,
            branch: self.branch,
            frontiers: self.frontiers.clone(),
            by_hand: self.by_hand.clone(),
        }
    }
}

/// Encodes a link as a URL fragment, without the `#`.
///
/// # Errors
/// Fails if the run is too large, the scenario is invalid or the fields are inconsistent.
pub fn encode(link: &RunLink) -> Result<String, LinkError> {
    open::encode(&link.to_open())
}

/// Decodes a pasted link.
///
/// Ignores the URL before it, white space, surrounding punctuation and endings such as `?from=timeline`, and decodes
/// percent escapes. Restores a lost trailing `_` or `-` if the checksum confirms it. A short address such as `#duel` is
/// not a link, but `Session::open` reads both.
///
/// # Errors
/// Fails if the text is not a playground link, or if the link is damaged, too large, from a newer version or contains
/// an invalid scenario.
pub fn decode(pasted: &str) -> Result<RunLink, LinkError> {
    open::decode(pasted).map(RunLink::from_open)
}
