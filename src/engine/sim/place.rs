//! Sites, and the commands that name a site or the leader in place of a node.

use super::Command;
use crate::engine::node::{InternedText, MAX_CLIENTS, MAX_NODES, NodeId, Roster};
use std::fmt;

/// A named group of servers and clients that can fail together, such as a data center.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Site {
    name: InternedText,
    /// One bit for each member, by its index in the largest cluster.
    members: u128,
}

impl Site {
    pub(crate) fn new(name: InternedText, members: impl IntoIterator<Item = NodeId>) -> Self {
        Self { name, members: members.into_iter().fold(0, |all, id| all | 1 << id.host_index(MAX_NODES)) }
    }

    pub fn name(self) -> &'static str {
        self.name.as_str()
    }

    pub fn has(self, id: NodeId) -> bool {
        self.members >> id.host_index(MAX_NODES) & 1 == 1
    }

    /// Returns the servers in order, and then the clients.
    pub fn members(self) -> impl Iterator<Item = NodeId> + Clone {
        Roster { nodes: MAX_NODES, clients: MAX_CLIENTS }.ids().filter(move |id| self.has(*id))
    }

    pub(crate) fn servers(self) -> impl Iterator<Item = NodeId> + Clone {
        self.members().filter(|id| !id.is_client())
    }

    #[cfg(any(feature = "page", feature = "cli"))]
    pub(crate) fn with(self, id: NodeId) -> Self {
        Self::new(self.name, self.members().chain([id]))
    }
}

/// What a command acts on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Place {
    Node(NodeId),
    Site(Site),
    /// The running server that leads the highest ballot, term or epoch when the command runs.
    Leader,
}

impl Place {
    pub(crate) const LEADER: &'static str = "leader";
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => node.fmt(f),
            Self::Site(site) => f.write_str(site.name()),
            Self::Leader => f.write_str(Self::LEADER),
        }
    }
}

/// The network links from every member of one place to every member of another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PlaceLink {
    pub from: Place,
    pub to: Place,
    pub both_ways: bool,
}

impl fmt::Display for PlaceLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}{}", self.from, if self.both_ways { "--" } else { "->" }, self.to)
    }
}

/// A command that names a site or the leader.
///
/// Crashing, restarting, wiping or pausing a site makes one event per member. Nothing happens between those events.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum PlaceCommand {
    Crash(Place),
    Restart(Place),
    /// Leaves a site's clients alone.
    Wipe(Place),
    Pause(Place, u32),
    /// `isolate east`: cuts the links between the place and all others. The links within it stay as they are.
    Isolate(Place),
    /// `heal east`: heals the links between the place and all others.
    Rejoin(Place),
    Cut(PlaceLink),
    Heal(PlaceLink),
    /// A server that is named by itself, or as the leader, leaves its site's group.
    Partition(Vec<Vec<Place>>),
}

impl From<PlaceCommand> for Command {
    fn from(command: PlaceCommand) -> Self {
        Self::OfPlace(Box::new(command))
    }
}

impl PlaceCommand {
    pub(crate) fn is_repair(&self) -> bool {
        matches!(self, Self::Restart(_) | Self::Rejoin(_) | Self::Heal(_))
    }

    /// Returns the most crashes and wiped disks that the command can cause.
    pub(crate) fn crashes_and_wipes(&self) -> (u8, u8) {
        let size = |place: &Place| if let Place::Site(site) = place { site.members.count_ones() as u8 } else { 1 };
        match self {
            Self::Crash(place) => (size(place), 0),
            Self::Wipe(place) => (size(place), size(place)),
            _ => (0, 0),
        }
    }
}
