//! Plays the outages of a cluster that is spread over sites, and reports which ones it survives.

pub use paxos_presentation::plan::{
    Answer, ConfiguredCluster, CountedVerdicts, DEFAULT_SEEDS, Failure, FailureKind, Finding, MAX_SEEDS, MAX_SITES,
    MAX_VOTERS, Outage, OutageKind, Pause, PlanError, Row, SiteOutcome, Spread, Survey, Table,
};
