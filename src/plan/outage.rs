//! The outages that a survey plays.

use super::deployment::Deployment;
use crate::engine::node::NodeId;
use crate::engine::sim::{Command, ExtendedCommand, Place, PlaceLink, Site};
use crate::i18n::Lang;
use crate::i18n::fill::fill;
use crate::i18n::plan::PlanWords;
use crate::scenario::format_command;

/// One failure, which lasts to the end of its run.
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
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, serde::Serialize, serde::Deserialize)]
pub enum OutageKind {
    Site,
    Isolated,
    Cut,
    Server,
    SiteAndServer,
}

impl OutageKind {
    pub fn word(self) -> &'static str {
        match self {
            Self::Site => "site",
            Self::Isolated => "isolated-site",
            Self::Cut => "cut",
            Self::Server => "server",
            Self::SiteAndServer => "site-and-server",
        }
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

    pub(super) fn commands(self) -> Vec<Command> {
        let crash = |site| ExtendedCommand::Crash(Place::Site(site)).into();
        match self {
            Self::Server(server) => vec![Command::Crash(server)],
            Self::Site(site) => vec![crash(site)],
            Self::SiteAndServer(site, server) => vec![crash(site), Command::Crash(server)],
            Self::Cut(one, other) => {
                let link = PlaceLink { from: Place::Site(one), to: Place::Site(other), both_ways: true };
                vec![ExtendedCommand::Cut(link).into()]
            }
            Self::Isolated(site) => vec![ExtendedCommand::Isolate(Place::Site(site)).into()],
        }
    }

    /// Returns the outage as lines of a scenario.
    pub fn lines(self) -> Vec<String> {
        self.commands().iter().map(format_command).collect()
    }

    /// Returns a clause that says what happens.
    pub(crate) fn text(self, lang: Lang) -> String {
        let words = PlanWords::of(lang);
        match self {
            Self::Server(server) => fill(words.fails, &[("place", &server)]),
            Self::Site(site) => fill(words.fails, &[("place", &site.name())]),
            Self::SiteAndServer(site, server) => fill(words.both_fail, &[("site", &site.name()), ("server", &server)]),
            Self::Cut(one, other) => fill(words.link_fails, &[("one", &one.name()), ("other", &other.name())]),
            Self::Isolated(site) => fill(words.is_cut_off, &[("site", &site.name())]),
        }
    }
}

/// With a single site, only servers can fail by themselves.
pub(super) fn all(deployment: &Deployment) -> Vec<Outage> {
    let servers = NodeId::all(deployment.settings.node_count);
    let sites = if deployment.sites.len() > 1 { &deployment.sites[..] } else { &[] };
    let mut all: Vec<_> = servers.clone().map(Outage::Server).collect();
    for (index, site) in sites.iter().enumerate() {
        all.extend([Outage::Site(*site), Outage::Isolated(*site)]);
        all.extend(sites[index + 1..].iter().map(|other| Outage::Cut(*site, *other)));
        all.extend(servers.clone().filter(|server| !site.has(*server)).map(|it| Outage::SiteAndServer(*site, it)));
    }
    all.sort_by_key(|outage| outage.kind());
    all
}
