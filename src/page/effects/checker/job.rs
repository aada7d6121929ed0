//! Sends a plan, or a learner's code, to the checker.

use super::{CheckHandle, get, number, text};
use crate::course::mark::CodeVerdict;
use crate::i18n::Lang;
use crate::page::effects::RunController;
use crate::plan::report::PlanResult;
use crate::scenario::{Scenario, format};
use serde::de::DeserializeOwned;
use wasm_bindgen::JsValue;
use yew::Callback;

pub enum JobReport<T> {
    /// The share of the work that is done.
    Progress(f64),
    Done(T),
    Failed(JobFailure),
}

pub enum JobFailure {
    NotLoaded,
    Crashed(String),
}

pub fn start_plan(
    playground: &RunController,
    scenario: &Scenario,
    receiver: Callback<JobReport<PlanResult>>,
) -> CheckHandle {
    let fields = [("search", "plan".into()), ("text", format(scenario).into())];
    CheckHandle::start(playground, &fields, receiver.reform(|report| read_report(&report)))
}

pub fn start_marking(
    playground: &RunController,
    scenario: &Scenario,
    lang: Lang,
    receiver: Callback<JobReport<CodeVerdict>>,
) -> CheckHandle {
    let fields = [("search", "mark".into()), ("text", format(scenario).into()), ("lang", lang.tag().into())];
    CheckHandle::start(playground, &fields, receiver.reform(|report| read_report(&report)))
}

fn read_report<T: DeserializeOwned>(report: &JsValue) -> JobReport<T> {
    match text(report, "kind").as_deref() {
        Some("progress") => JobReport::Progress(number(report, "share")),
        Some("result") => {
            let json = js_sys::JSON::stringify(&get(report, "value")).ok().and_then(|json| json.as_string());
            match serde_json::from_str(&json.unwrap_or_default()) {
                Ok(value) => JobReport::Done(value),
                Err(error) => JobReport::Failed(JobFailure::Crashed(error.to_string())),
            }
        }
        Some("unloaded") => JobReport::Failed(JobFailure::NotLoaded),
        _ => JobReport::Failed(JobFailure::Crashed(text(report, "message").unwrap_or_default())),
    }
}
