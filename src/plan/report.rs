//! A table as the page shows it. The checker's worker writes it, so the page plays no run itself.

use super::{OutageKind, SiteOutcome};
use serde::{Deserialize, Serialize};

/// A text in English and Chinese.
#[derive(PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ReportText(pub(super) [String; 2]);

/// The table, or the sentence that says why there is none.
pub type PlanResult = Result<PlanReport, ReportText>;

/// The fields are those of [`Table`](super::Table).
#[derive(Debug, Serialize, Deserialize)]
pub struct PlanReport {
    pub layout: String,
    pub advice: ReportText,
    /// All notes but the first, which the page shows once for all layouts.
    pub notes: ReportText,
    pub has_sessions: bool,
    pub sites: Vec<ReportSite>,
    pub rows: Vec<ReportRow>,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct ReportSite {
    pub name: String,
    pub members: Vec<String>,
}

/// The fields are those of [`Row`](super::Row).
#[derive(Debug, Serialize, Deserialize)]
pub struct ReportRow {
    pub kind: OutageKind,
    pub outage: ReportText,
    pub runs: usize,
    pub runs_going_on: usize,
    pub sites: Vec<SiteOutcome>,
    pub expired: Option<ReportText>,
    /// The link to the worst run, unless that is too large.
    pub link: Option<String>,
}

#[cfg(feature = "page")]
impl ReportText {
    pub fn get(&self, lang: crate::i18n::Lang) -> String {
        lang.pick(&self.0[0], &self.0[1]).clone()
    }
}
