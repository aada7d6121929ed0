//! Sends a [`NodeTest`](crate::chaos::NodeTest) to the checker.

use super::{CheckHandle, number, text};
use crate::chaos::{TestFailure, TestFinding, TestProgress};
use crate::engine::node::ContractError;
use crate::page::effects::RunController;
use crate::scenario::{Scenario, format, parse};
use crate::session::{Misstep, Session, TestEvidence};
use wasm_bindgen::JsValue;
use yew::Callback;

#[derive(Clone, PartialEq)]
pub enum TestReport {
    Running(TestProgress),
    FoundNothing(TestProgress),
    /// The progress, and the number of runs that a verdict needs.
    TooSlow(TestProgress, u64),
    Found(Box<FailedRun>),
    Cancelled(TestProgress),
    /// The error, or `None` if the checker failed to load.
    Failed(Option<String>),
}

#[derive(Clone, PartialEq)]
pub struct FailedRun {
    pub finding: TestFinding,
    pub evidence: TestEvidence,
    pub misstep: Option<Misstep>,
    /// A misspelt handler, say, would explain the failure.
    pub warnings: Vec<ContractError>,
}

pub fn start_test(playground: &RunController, scenario: &Scenario, receiver: Callback<TestReport>) -> CheckHandle {
    let fields = [("search", "test".into()), ("text", format(scenario).into())];
    CheckHandle::start(playground, &fields, receiver.reform(|report| read_report(&report)))
}

fn read_report(report: &JsValue) -> TestReport {
    let [runs, healed, crowded, work, needed] =
        ["runs", "healed", "crowded", "work", "needed"].map(|name| number(report, name) as u64);
    let progress = TestProgress { runs, healed, crowded, work };
    match (text(report, "kind").as_deref(), text(report, "verdict").as_deref()) {
        (Some("progress"), _) => TestReport::Running(progress),
        (Some("result"), Some("passes")) => TestReport::FoundNothing(progress),
        (Some("result"), Some("too-slow")) => TestReport::TooSlow(progress, needed),
        (Some("result"), Some("fails")) => {
            read_finding(report).map_or(TestReport::Failed(None), |found| TestReport::Found(Box::new(found)))
        }
        (Some("result"), _) => TestReport::Cancelled(progress),
        (Some("unloaded"), _) => TestReport::Failed(None),
        _ => TestReport::Failed(text(report, "message")),
    }
}

fn read_finding(report: &JsValue) -> Option<FailedRun> {
    let (failure, scenario) = (TestFailure::from_word(&text(report, "failure")?)?, parse(&text(report, "text")?).ok()?);
    let evidence = TestEvidence::of(&scenario, failure)?;
    let misstep = (failure != TestFailure::NoProgress).then(|| Misstep::of(&scenario)).flatten();
    let warnings = Session::code_warnings_of(&scenario);
    let finding = TestFinding { failure, moves: number(report, "moves") as usize, scenario };
    Some(FailedRun { finding, evidence, misstep, warnings })
}
