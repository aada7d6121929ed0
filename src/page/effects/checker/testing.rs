//! Sends a [`NodeTest`](crate::chaos::NodeTest) to the checker.

use super::{CheckHandle, number, text};
use crate::chaos::{TestFailure, TestFinding, TestProgress};
use crate::page::effects::RunController;
use crate::scenario::{Scenario, format, parse};
use crate::session::{Misstep, TestEvidence};
use wasm_bindgen::JsValue;
use yew::Callback;

#[derive(Clone, PartialEq)]
pub enum TestReport {
    Running(TestProgress),
    FoundNothing(TestProgress),
    Found(Box<(TestFinding, TestEvidence, Option<Misstep>)>),
    Cancelled(TestProgress),
    /// The error, or `None` if the checker failed to load.
    Failed(Option<String>),
}

pub fn start_test(playground: &RunController, scenario: &Scenario, receiver: Callback<TestReport>) -> CheckHandle {
    let fields = [("search", "test".into()), ("text", format(scenario).into())];
    CheckHandle::start(playground, &fields, receiver.reform(|report| read_report(&report)))
}

fn read_report(report: &JsValue) -> TestReport {
    let [runs, healed, work] = ["runs", "healed", "work"].map(|name| number(report, name) as u64);
    let progress = TestProgress { runs, healed, work };
    match (text(report, "kind").as_deref(), text(report, "verdict").as_deref()) {
        (Some("progress"), _) => TestReport::Running(progress),
        (Some("result"), Some("passes")) => TestReport::FoundNothing(progress),
        (Some("result"), Some("fails")) => {
            read_finding(report).map_or(TestReport::Failed(None), |found| TestReport::Found(Box::new(found)))
        }
        (Some("result"), _) => TestReport::Cancelled(progress),
        (Some("unloaded"), _) => TestReport::Failed(None),
        _ => TestReport::Failed(text(report, "message")),
    }
}

fn read_finding(report: &JsValue) -> Option<(TestFinding, TestEvidence, Option<Misstep>)> {
    let (failure, scenario) = (TestFailure::from_word(&text(report, "failure")?)?, parse(&text(report, "text")?).ok()?);
    let evidence = TestEvidence::of(&scenario, failure)?;
    let misstep = (failure != TestFailure::NoProgress).then(|| Misstep::of(&scenario)).flatten();
    Some((TestFinding { failure, moves: number(report, "moves") as usize, scenario }, evidence, misstep))
}
