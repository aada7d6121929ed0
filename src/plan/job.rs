//! Turns a scenario into a [`PlanReport`], one run at a time.

use super::report::{PlanReport, PlanResult, ReportRow, ReportSite, ReportText};
use super::{DEFAULT_SEEDS, PlanError, Row, Survey, Table};
use crate::engine::sim::Site;
use crate::i18n::Lang;
use crate::i18n::naming::node_list;
use crate::scenario::Scenario;
use std::ops::ControlFlow::{self, Break, Continue};

pub enum PlanJob {
    Playing(Box<Survey>),
    /// Each row's link takes one more run.
    Linking(Box<Table>, Vec<ReportRow>),
    Refused(PlanError),
}

impl PlanJob {
    pub fn new(scenario: &Scenario) -> Self {
        Survey::new(scenario, DEFAULT_SEEDS).map_or_else(Self::Refused, |survey| Self::Playing(Box::new(survey)))
    }

    /// Plays one run.
    pub fn advance(self) -> ControlFlow<PlanResult, Self> {
        match self {
            Self::Playing(mut survey) => Continue(match survey.advance() {
                true => Self::Playing(survey),
                false => survey.finish().map_or_else(Self::Refused, |table| Self::Linking(Box::new(table), Vec::new())),
            }),
            Self::Linking(table, mut rows) => {
                let Some(row) = table.rows.get(rows.len()) else { return Break(Ok(report(&table, rows))) };
                rows.push(report_row(&table, row));
                Continue(Self::Linking(table, rows))
            }
            Self::Refused(error) => Break(Err(translated(|lang| error.text(lang)))),
        }
    }

    /// Returns the share of the outages that has been played.
    pub fn share(&self) -> f64 {
        let Self::Playing(survey) = self else { return 1.0 };
        let (done, all) = survey.progress();
        done as f64 / all.max(1) as f64
    }
}

fn translated(text: impl Fn(Lang) -> String) -> ReportText {
    ReportText(Lang::ALL.map(text))
}

fn report(table: &Table, rows: Vec<ReportRow>) -> PlanReport {
    let site = |site: &Site| ReportSite {
        name: site.name().to_owned(),
        members: site.members().map(|id| id.to_string()).collect(),
    };
    PlanReport {
        layout: table.layout(),
        advice: translated(|lang| table.advice(lang)),
        notes: translated(|lang| table.notes(lang)[1..].join(lang.pick(" ", ""))),
        has_sessions: table.has_sessions(),
        sites: table.sites().iter().map(site).collect(),
        rows,
    }
}

fn report_row(table: &Table, row: &Row) -> ReportRow {
    ReportRow {
        kind: row.outage.kind(),
        outage: translated(|lang| row.outage.text(lang)),
        runs: row.runs,
        runs_going_on: row.runs_going_on,
        sites: row.sites.clone(),
        expired: (!row.expired.is_empty()).then(|| translated(|lang| node_list(lang, &row.expired))),
        link: table.link(row).ok(),
    }
}

#[cfg(all(test, feature = "page"))]
mod tests {
    use super::*;
    use crate::plan::form::PlanForm;
    use crate::scenario::{format, parse};

    /// As between the page and its worker, the scenario travels as text and the result as JSON.
    fn from_worker(scenario: &Scenario) -> PlanResult {
        let mut job = PlanJob::new(&parse(&format(scenario)).expect("a scenario"));
        loop {
            let before = job.share();
            job = match job.advance() {
                Continue(job) => job,
                Break(result) => {
                    return serde_json::from_str(&serde_json::to_string(&result).expect("JSON")).expect("a result");
                }
            };
            assert!((before..=1.0).contains(&job.share()));
        }
    }

    #[test]
    fn the_page_gets_the_table_of_the_command_line() {
        for protocol in PlanForm::protocols() {
            let mut form = PlanForm { protocol, ..PlanForm::default() };
            form.set_voters(&[2, 1]);
            let scenario = form.scenario(Lang::En).expect("a valid form");
            let table = Survey::new(&scenario, DEFAULT_SEEDS).and_then(Survey::finish).expect("a table");
            let report = from_worker(&scenario).expect("a report");
            assert_eq!(Lang::ALL.map(|lang| report.advice.get(lang)), Lang::ALL.map(|lang| table.advice(lang)));
            assert_eq!(report.rows.len(), table.rows.len());
            for (shown, row) in report.rows.iter().zip(&table.rows) {
                assert_eq!((shown.runs, shown.runs_going_on, &shown.sites), (row.runs, row.runs_going_on, &row.sites));
                assert_eq!(shown.link, Some(table.link(row).expect("a link")));
            }
        }
    }

    #[test]
    fn a_refusal_reaches_the_page() {
        let reason = from_worker(&parse("paxos 1").expect("a scenario")).expect_err("a protocol without a log");
        assert_eq!(reason.get(Lang::Zh), PlanError::NoLog.text(Lang::Zh));
    }
}
