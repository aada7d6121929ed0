//! The failures that [`Row::outage`](super::Row::outage) can name. The enums are closed, so `failure` has the full
//! list.

use super::failure::Failure;
use paxos_engine::node::NodeId;
use paxos_engine::sim::Site;

/// One failure, which lasts to the end of its run. [`Failure`] has these and more.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outage {
    Server(NodeId),
    /// The site's servers and clients crash.
    Site(Site),
    SiteAndServer(Site, NodeId),
    /// The links between two sites are cut.
    Cut(Site, Site),
    /// The site keeps running, without links to the others.
    Isolated(Site),
}

/// In the order of a table.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum OutageKind {
    Site,
    Isolated,
    Cut,
    Server,
    SiteAndServer,
}

impl OutageKind {
    pub fn word(self) -> &'static str {
        use super::FailureKind as Kind;
        Kind::word(match self {
            Self::Site => Kind::Site,
            Self::Isolated => Kind::IsolatedSite,
            Self::Cut => Kind::Cut,
            Self::Server => Kind::Server,
            Self::SiteAndServer => Kind::SiteAndServer,
        })
    }
}

impl Outage {
    pub fn kind(self) -> OutageKind {
        match self {
            Self::Server(_) => OutageKind::Server,
            Self::Site(_) => OutageKind::Site,
            Self::SiteAndServer(..) => OutageKind::SiteAndServer,
            Self::Cut(..) => OutageKind::Cut,
            Self::Isolated(_) => OutageKind::Isolated,
        }
    }

    /// Returns the outage as lines of a scenario.
    pub fn lines(self) -> Vec<String> {
        self.failure().lines()
    }

    pub(super) fn failure(self) -> Failure {
        match self {
            Self::Server(server) => Failure::Server(server),
            Self::Site(site) => Failure::Site(site),
            Self::SiteAndServer(site, server) => Failure::SiteAndServer(site, server),
            Self::Cut(one, other) => Failure::Cut(one, other),
            Self::Isolated(site) => Failure::IsolatedSite(site),
        }
    }

    pub(super) fn nearest_to(failure: Failure) -> Self {
        match failure {
            Failure::Server(server) | Failure::TwoServers(server, _) => Self::Server(server),
            Failure::Site(site) | Failure::DarkSite(site) => Self::Site(site),
            Failure::SiteAndServer(site, server) => Self::SiteAndServer(site, server),
            Failure::Cut(one, other) => Self::Cut(one, other),
            Failure::IsolatedSite(site) | Failure::ReturningSite(site) => Self::Isolated(site),
        }
    }
}
