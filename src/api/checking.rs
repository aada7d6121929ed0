//! The model checker's interface to the page's worker.

use super::{error, link_error, to_js};
use crate::engine::node::Value;
use crate::engine::search::{Bound, Bounds, Coverage, Question, SearchBudget};
use crate::i18n::Lang;
use crate::i18n::omission::Wording;
use crate::protocols::ProtocolName;
use crate::scenario::{Expectation, Scheduled, SlotContent, Statement};
use crate::session::{
    self, CheckFrom, CheckRefusal, CheckResult, CheckSchedule, CheckVerdict, LinkOptions, Omission, Session, Shortfall,
};
use serde::Serialize;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// An exhaustive search of a run's schedules.
#[wasm_bindgen]
pub struct Check {
    check: session::SessionCheck,
    protocol: ProtocolName,
}

#[wasm_bindgen]
impl Check {
    /// Prepares a search of the run in `link`, from its start or, if `here` is set, from the link's cursor.
    ///
    /// `asked` is a property name, `states` for all state invariants, or `can-choose` to find a schedule that chooses
    /// `value`. `allow` holds the numbers of ballots per node, crashes, wipes and connection breaks that the search may
    /// add to the run's commands.
    ///
    /// # Errors
    /// Throws if an argument is invalid or the run is too large to search.
    #[wasm_bindgen(constructor)]
    pub fn new(
        link: &str,
        here: bool,
        asked: &str,
        value: &str,
        allow: &[u8],
        max_states: u32,
        max_megabytes: u32,
    ) -> Result<Check, JsValue> {
        let &[ballots, crashes, wipes, breaks] = allow else {
            return Err(error("An allowance must have four numbers."));
        };
        let opened = Session::open_exact(link).map_err(|error| link_error(&error))?;
        let protocol = opened.session.scenario().settings.protocol;
        let from = if here { CheckFrom::Here } else { CheckFrom::Start };
        let max_bytes = (max_megabytes as usize).saturating_mul(1 << 20);
        let bounds = Bounds { max_states, max_bytes, ..Bounds::default() };
        let check = opened
            .session
            .check(from, questions(protocol, asked, value)?, SearchBudget { ballots, crashes, wipes, breaks }, bounds)
            .map_err(refusal_error)?;
        Ok(Self { check, protocol })
    }

    /// Restarts the search without state-space reductions, for benchmarks.
    #[must_use]
    pub fn plain(self) -> Check {
        Self { check: self.check.plain(), ..self }
    }

    /// Expands at most `budget` states. Returns true once the result is ready.
    pub fn advance(&mut self, budget: u32) -> bool {
        self.check.advance(budget as usize)
    }

    /// Cancels the search, which makes the result available.
    pub fn stop(&mut self) {
        self.check.stop();
    }

    /// Returns the current progress.
    ///
    /// # Errors
    /// Throws only if serialization fails.
    pub fn progress(&self) -> Result<JsValue, JsValue> {
        let progress = self.check.progress();
        to_js(&CheckProgressObject {
            covered: CoverageObject::from(progress.covered),
            frontier: progress.frontier as f64,
            bound_permille: progress.bound_permille,
        })
    }

    /// Returns the result, or `undefined` while the search is running.
    ///
    /// # Errors
    /// Throws only if serialization fails.
    pub fn result(&mut self) -> Result<JsValue, JsValue> {
        let Some(result) = self.check.result() else { return Ok(JsValue::UNDEFINED) };
        let not_searched = match result.verdict {
            CheckVerdict::Holds
            | CheckVerdict::Incomplete
            | CheckVerdict::HoldsWithin(_)
            | CheckVerdict::Unreachable => OmissionObject::all(&self.check, self.protocol),
            CheckVerdict::Violated(_)
            | CheckVerdict::Reached(_)
            | CheckVerdict::OutOfMemory
            | CheckVerdict::Stopped => Vec::new(),
        };
        to_js(&CheckResultObject::of(&result, not_searched))
    }
}

fn questions(protocol: ProtocolName, asked: &str, value: &str) -> Result<Vec<Question>, JsValue> {
    match asked {
        "states" => Ok(Question::states_of(protocol)),
        "can-choose" => {
            let value = Value::new(value).map_err(|_| error(format!("“{value}” is not a value.")))?;
            Ok(vec![Question::CanChoose(value)])
        }
        word => {
            let question =
                Question::from_word(protocol, word).ok_or_else(|| error(format!("There is no property “{word}”.")))?;
            Ok(vec![question])
        }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct CoverageObject {
    distinct: f64,
    depth: u32,
    bytes: f64,
    dead_ends: f64,
}

impl From<Coverage> for CoverageObject {
    fn from(covered: Coverage) -> Self {
        Self {
            distinct: covered.distinct as f64,
            depth: covered.depth,
            bytes: covered.bytes as f64,
            dead_ends: covered.dead_ends as f64,
        }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct CheckProgressObject {
    #[serde(flatten)]
    covered: CoverageObject,
    frontier: f64,
    bound_permille: u16,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct CheckResultObject {
    verdict: &'static str,
    #[serde(flatten)]
    covered: CoverageObject,
    collision_chance: f64,
    /// The limit that ended the search early (`states`, `steps` or `bytes`) and its value.
    bound: Option<(&'static str, f64)>,
    schedule: Option<ScheduleObject>,
    /// A sample of the explored schedules, if the search found nothing.
    sample: Vec<ScheduleObject>,
    /// The result as a `checked` line for the scenario's header, without the keyword.
    kept: Option<String>,
    /// The features of the scenario that the search omitted. Listed only if the search found nothing.
    not_searched: Vec<OmissionObject>,
}

#[derive(Serialize)]
struct OmissionObject {
    kind: &'static str,
    text: String,
    /// The text in Chinese.
    zh: String,
}

impl OmissionObject {
    fn all(check: &session::SessionCheck, protocol: ProtocolName) -> Vec<Self> {
        let [en, zh] = [Lang::En, Lang::Zh].map(|lang| Wording::new(lang, protocol));
        let omitted = |it: &Omission| Self { kind: it.word(), text: en.text(it), zh: zh.text(it) };
        let lacking = |it: &Shortfall| Self { kind: it.word(), text: en.shortfall(it), zh: zh.shortfall(it) };
        check.omissions().iter().map(omitted).chain(check.shortfalls().iter().map(lacking)).collect()
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ScheduleObject {
    /// The name of the violated property or of the goal that was reached.
    word: &'static str,
    length: usize,
    /// One line per step. If the schedule cannot be written as a scenario, this is empty and `link` is `None`.
    script: Vec<String>,
    link: Option<String>,
    /// The value that is chosen at the end of the schedule, if the schedule's last `expect` line names one.
    chosen: Option<String>,
}

impl CheckResultObject {
    fn of(result: &CheckResult, not_searched: Vec<OmissionObject>) -> Self {
        let (verdict, bound, schedule) = match &result.verdict {
            CheckVerdict::Holds => ("holds", None, None),
            CheckVerdict::Incomplete => ("holds-within", None, None),
            CheckVerdict::HoldsWithin(bound) => ("holds-within", Some(bound_of(*bound)), None),
            CheckVerdict::Violated(schedule) => ("violated", None, Some(ScheduleObject::of(schedule))),
            CheckVerdict::Reached(schedule) => ("reached", None, Some(ScheduleObject::of(schedule))),
            CheckVerdict::Unreachable => ("unreachable", None, None),
            CheckVerdict::OutOfMemory => ("out-of-memory", None, None),
            CheckVerdict::Stopped => ("stopped", None, None),
        };
        let covered = CoverageObject::from(result.covered);
        let kept = result.kept.as_ref().map(ToString::to_string);
        let sample = result.sample.iter().map(ScheduleObject::of).collect();
        Self {
            verdict,
            covered,
            collision_chance: result.collision_chance,
            bound,
            schedule,
            sample,
            kept,
            not_searched,
        }
    }
}

fn bound_of(bound: Bound) -> (&'static str, f64) {
    match bound {
        Bound::States(states) => ("states", f64::from(states)),
        Bound::Depth(steps) => ("steps", f64::from(steps)),
        Bound::Bytes(bytes) => ("bytes", bytes as f64),
    }
}

impl ScheduleObject {
    fn of(schedule: &CheckSchedule) -> Self {
        let CheckSchedule { word, length, scheduled } = schedule;
        let replay = scheduled.as_ref().ok();
        let chosen = replay.and_then(|replay| match &replay.scenario.body.last()?.what {
            Statement::Expect(Expectation::Chosen(value)) => Some(value.as_str().to_owned()),
            Statement::Expect(Expectation::Slot(_, SlotContent::NoOp)) => Some("no-op".to_owned()),
            _ => None,
        });
        let session = replay.map(|replay| Session::new(replay.scenario.clone()));
        Self {
            word,
            length: *length,
            script: replay.map(Scheduled::lines).unwrap_or_default(),
            link: session.and_then(|session| session.link(LinkOptions::default()).ok()),
            chosen,
        }
    }
}

fn refusal_error(refusal: CheckRefusal) -> JsValue {
    match refusal {
        CheckRefusal::TooManyProposals(count) => error(format!(
            "{count} values are proposed, but a search supports at most {}.",
            crate::engine::search::MAX_REQUESTS
        )),
        CheckRefusal::NotAsked(protocol) => {
            error(format!("This question does not apply to the protocol “{}”.", protocol.word()))
        }
    }
}
