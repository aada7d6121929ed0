//! Plays the outages of a cluster that is spread over sites, and reports which ones it survives.

use crate::i18n::Lang;
use crate::scenario::Scenario;
use crate::scenario::link::LinkError;
use paxos_engine::node::NodeId;
use paxos_engine::sim::Site;
use paxos_presentation::plan as open;
use std::mem::take;

pub use paxos_presentation::plan::{
    Answer, DEFAULT_SEEDS, Failure, FailureKind, Finding, MAX_SEEDS, MAX_SITES, MAX_VOTERS, Outage, OutageKind, Pause,
    PlanError, Row, SiteOutcome, Spread,
};

/// The cluster that a `zoo.cfg`, a Compose file or a similar text describes.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ConfiguredCluster {
    /// Sentences on what was guessed or assumed.
    pub notes: Vec<String>,
    rest: open::ConfiguredCluster,
}

impl ConfiguredCluster {
    /// # Errors
    /// Fails with a sentence if the text describes no cluster.
    pub fn read(text: &str) -> Result<Self, String> {
        open::ConfiguredCluster::read(text).map(Self::from_open)
    }

    /// Returns the reason why the cluster gets no verdict, if a setting rules one out.
    pub fn refusal(&self) -> Option<String> {
        self.to_open().refusal()
    }

    /// Returns the question that the user must answer first, if the sites are a guess.
    pub fn question(&self) -> Option<String> {
        self.to_open().question()
    }

    pub fn confirm_sites(&mut self) {
        self.change(open::ConfiguredCluster::confirm_sites);
    }

    pub fn merge_sites(&mut self) {
        self.change(open::ConfiguredCluster::merge_sites);
    }

    /// # Errors
    /// Fails with a sentence if a time or the size is out of range.
    pub fn scenario(&self) -> Result<Scenario, String> {
        Ok(Scenario::from_open(&self.to_open().scenario()?))
    }

    fn change(&mut self, change: fn(&mut open::ConfiguredCluster)) {
        let mut cluster = self.to_open();
        change(&mut cluster);
        *self = Self::from_open(cluster);
    }

    fn from_open(mut cluster: open::ConfiguredCluster) -> Self {
        Self { notes: take(&mut cluster.notes), rest: cluster }
    }

    fn to_open(&self) -> open::ConfiguredCluster {
        let mut cluster = self.rest.clone();
        cluster.notes.clone_from(&self.notes);
        cluster
    }
}

#[derive(Clone, Debug)]
pub struct CountedVerdicts(open::CountedVerdicts);

impl CountedVerdicts {
    /// Returns `None` unless the scenario is a valid plan with groups.
    pub fn of(scenario: &Scenario) -> Option<Self> {
        open::CountedVerdicts::of(&scenario.to_open()).map(Self)
    }

    pub fn layout(&self) -> String {
        self.0.layout()
    }

    pub fn sites(&self) -> &[Site] {
        self.0.sites()
    }

    /// Returns each failure, and whether the cluster goes on.
    pub fn all(&self) -> impl Iterator<Item = (Failure, bool)> {
        self.0.all()
    }

    pub fn answer(&self, lang: Lang) -> Answer {
        self.0.answer(lang)
    }
}

/// Plays all outages, one run at a time.
pub struct Survey(open::Survey);

impl Survey {
    /// Each site with voters leads for `seeds` seeds, and for more if that lets each of its voters lead once.
    ///
    /// # Errors
    /// Fails if the scenario is no cluster with a log, or is too large.
    pub fn new(scenario: &Scenario, seeds: u32) -> Result<Self, PlanError> {
        open::Survey::new(&scenario.to_open(), seeds).map(Self)
    }

    /// Plays one run. Returns false if none is left.
    pub fn advance(&mut self) -> bool {
        self.0.advance()
    }

    /// Returns the number of runs that are done, and the number of all.
    pub fn progress(&self) -> (usize, usize) {
        self.0.progress()
    }

    /// Plays the remaining runs, and sums up.
    ///
    /// # Errors
    /// Fails if the cluster serves no client even without an outage.
    pub fn finish(self) -> Result<Table, PlanError> {
        self.0.finish().map(Table::from_open)
    }
}

/// The result of a [`Survey`]. All times are in ticks.
#[derive(Clone, Debug)]
pub struct Table {
    /// The servers that led before an outage, in order.
    pub leaders: Vec<NodeId>,
    /// The rows that [`Outage`] can name. [`Table::all_rows`] has the others too.
    pub rows: Vec<Row>,
    rest: open::Table,
}

impl Table {
    /// Returns [`Table::rows`], and then those of the later kinds of failure.
    pub fn all_rows(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().chain(self.rest.all_rows())
    }

    pub fn answer(&self, lang: Lang) -> Answer {
        self.to_open().answer(lang)
    }

    /// Returns the sites, with the clients that the plan has given them.
    pub fn sites(&self) -> &[Site] {
        self.rest.sites()
    }

    pub fn has_sessions(&self) -> bool {
        self.to_open().has_sessions()
    }

    /// Returns the number of voters in each site, as in `2+2+1`.
    pub fn layout(&self) -> String {
        self.to_open().layout()
    }

    /// Returns the sentence that says what to change.
    pub fn advice(&self, lang: Lang) -> String {
        self.to_open().advice(lang)
    }

    /// Returns sentences on what the figures are, and what was left out. The first says that they are simulated.
    pub fn notes(&self, lang: Lang) -> Vec<String> {
        self.to_open().notes(lang)
    }

    /// Returns the row's worst run: one that stops, or else the one with the longest wait.
    pub fn worst_run(&self, row: &Row) -> Scenario {
        Scenario::from_open(&self.to_open().worst_run(row))
    }

    /// Returns the link, without `#`, that opens the row's worst run just before the outage.
    ///
    /// # Errors
    /// Fails if the scenario is too large for a link.
    pub fn link(&self, row: &Row) -> Result<String, LinkError> {
        self.to_open().link(row)
    }

    fn from_open(mut table: open::Table) -> Self {
        Self { leaders: take(&mut table.leaders), rows: take(&mut table.rows), rest: table }
    }

    fn to_open(&self) -> open::Table {
        let mut table = self.rest.clone();
        table.leaders.clone_from(&self.leaders);
        table.rows.clone_from(&self.rows);
        table
    }
}
