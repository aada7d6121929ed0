//! Sends exhaustive searches and chaos searches to the checker's worker and tracks their state. `boot.js` loads the
//! worker on first use.

mod chaos;
pub mod goal;
mod handle;
pub mod job;
pub mod testing;

pub use handle::CheckHandle;

use super::RunController;
use crate::engine::search::SearchBudget;
use crate::engine::world::Property;
use crate::i18n::Lang;
use crate::i18n::check::CheckerWords;
use crate::i18n::fill::fill;
use crate::i18n::naming::property_name;
use crate::page::state::checks::{
    CheckControl, CheckEntry, CheckState, CheckTask, FinishedSearch, ReportedSchedule, ReportedVerdict, SearchCounters,
    SearchParams, SearchUpdate,
};
use crate::page::state::{PageAction, RunAction};
use crate::scenario::{Bilingual, CheckedQuestion, MAX_TITLE_CHARS, parse_checked};
use crate::session::{COVERED, CheckFrom, Example, LinkOptions, Session};
use js_sys::{Array, Function, Object, Reflect};
use std::cell::{Cell, OnceCell};
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};

/// The memory limit of a search. The rest of the available 2 GB is left for the page and for the temporary copy that a
/// growing table needs.
const MAX_MEGABYTES: u32 = 1_300;

#[wasm_bindgen]
extern "C" {
    /// Sends a message to the checker. Defined in `boot.js`.
    #[wasm_bindgen(js_name = paxosCheck)]
    fn to_checker(message: &JsValue, report: &Function);
}

impl SearchParams {
    /// Adds the parameters to a message for the checker.
    fn write(&self, message: &JsValue) {
        let (asked, value) = match &self.asked {
            CheckedQuestion::Holds(property) => (property.word(), ""),
            CheckedQuestion::States => ("states", ""),
            CheckedQuestion::CanChoose(value) => ("can-choose", value.as_str()),
        };
        let SearchBudget { ballots, crashes, wipes, breaks } = self.allow;
        let allow = [ballots, crashes, wipes, breaks].map(JsValue::from);
        set(message, "search", &"schedules".into());
        set(message, "here", &(self.from == CheckFrom::Here).into());
        set(message, "asked", &asked.into());
        set(message, "value", &value.into());
        set(message, "allow", &allow.into_iter().collect::<Array>());
        set(message, "maxStates", &self.max_states.into());
        set(message, "maxMegabytes", &MAX_MEGABYTES.into());
    }
}

/// Returns an id that no other check or search for a goal has.
fn next_id() -> u32 {
    thread_local! {
        static LAST_ID: Cell<u32> = const { Cell::new(0) };
    }
    LAST_ID.set(LAST_ID.get() + 1);
    LAST_ID.get()
}

impl RunController {
    /// Starts a check by sending the run's link to the checker. Returns false if the run is too large for a link.
    pub fn start_check(&self, task: CheckTask) -> bool {
        let example = match &task {
            CheckTask::Schedules(question) => question.example.map(Example::session),
            CheckTask::Chaos(_) => None,
        };
        let link = match &example {
            Some(session) => session.link(LinkOptions { all_branches: false, here: true }),
            // Include all branches. The verdict lists the faults that the search omits, and any branch may contain
            // some.
            None => self.link(true, true),
        };
        let Ok(link) = link else { return false };
        let (shown, id) = (self.shown(), next_id());
        let message = message(id, "start");
        set(&message, "link", &link.into());
        match &task {
            CheckTask::Schedules(question) => question.write(&message),
            CheckTask::Chaos(question) => question.write(&message),
        }
        let entry = CheckEntry {
            id,
            run: shown.facts.run,
            title: shown.facts.title.clone(),
            protocol: example.as_ref().map_or(shown.view.protocol, |session| session.scenario().settings.protocol),
            moment: example.as_ref().map_or(shown.view.moment, Session::moment),
            task,
            state: CheckState::Waiting,
        };
        self.dispatch(PageAction::Asked(Rc::new(entry)));
        self.send(&message);
        true
    }

    /// Pauses, resumes or cancels a check.
    pub fn control_check(&self, id: u32, op: CheckControl) {
        let op = match op {
            CheckControl::Pause => "pause",
            CheckControl::Resume => "resume",
            CheckControl::Cancel => "cancel",
        };
        self.send(&message(id, op));
    }

    fn send(&self, message: &JsValue) {
        thread_local! {
            /// Receives the checker's reports for the lifetime of the page.
            static LISTENER: OnceCell<Closure<dyn FnMut(JsValue)>> = const { OnceCell::new() };
        }
        LISTENER.with(|listener| {
            let listener = listener.get_or_init(|| {
                let playground = self.clone();
                Closure::new(move |report: JsValue| handle_report(&playground, &report))
            });
            to_checker(message, listener.as_ref().unchecked_ref());
        });
    }
}

fn message(id: u32, op: &str) -> JsValue {
    let message: JsValue = Object::new().into();
    set(&message, "id", &id.into());
    set(&message, "op", &op.into());
    message
}

fn set(object: &JsValue, name: &str, value: &JsValue) {
    // Setting a property of a fresh object cannot fail.
    drop(Reflect::set(object, &name.into(), value));
}

fn get(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or(JsValue::UNDEFINED)
}

fn number(object: &JsValue, name: &str) -> f64 {
    get(object, name).as_f64().unwrap_or_default()
}

fn text(object: &JsValue, name: &str) -> Option<String> {
    get(object, name).as_string()
}

/// Reads an array property. Returns an empty array if the property is missing.
fn list(object: &JsValue, name: &str) -> Array {
    get(object, name).dyn_into().unwrap_or_default()
}

fn lines(object: &JsValue, name: &str) -> Vec<String> {
    list(object, name).iter().filter_map(|line| line.as_string()).collect()
}

fn handle_report(playground: &RunController, report: &JsValue) {
    if handle::deliver(report) {
        return;
    }
    let state = match text(report, "kind").as_deref() {
        Some("progress") if chaos::is_chaos_report(report) => CheckState::Playing(Rc::new(chaos::parse_update(report))),
        Some("result") if chaos::is_chaos_report(report) => CheckState::Played(Rc::new(chaos::parse_result(report))),
        Some("progress") => CheckState::Running(Rc::new(SearchUpdate {
            covered: covered(report),
            frontier: number(report, "frontier"),
            bound_permille: number(report, "boundPermille"),
            paused: get(report, "paused").is_truthy(),
        })),
        Some("result") => CheckState::Done(Rc::new(parse_result(report))),
        Some("unloaded") => CheckState::Unloaded,
        _ => CheckState::Failed(text(report, "message").unwrap_or_default()),
    };
    playground.dispatch(RunAction::CheckReported(number(report, "id") as u32, state));
}

fn covered(report: &JsValue) -> SearchCounters {
    SearchCounters {
        distinct: number(report, "distinct"),
        depth: number(report, "depth"),
        bytes: number(report, "bytes"),
        dead_ends: number(report, "deadEnds"),
        seconds: number(report, "seconds"),
    }
}

fn parse_result(report: &JsValue) -> FinishedSearch {
    let verdict = match text(report, "verdict").as_deref() {
        Some("holds") => ReportedVerdict::Holds,
        Some("holds-within") if list(report, "bound").length() == 0 => ReportedVerdict::Holds,
        Some("holds-within") => {
            let bound = list(report, "bound");
            ReportedVerdict::HoldsWithin(
                bound.get(0).as_string().unwrap_or_default(),
                bound.get(1).as_f64().unwrap_or_default(),
            )
        }
        Some("violated") => ReportedVerdict::Violated(titled(schedule(&get(report, "schedule")))),
        Some("reached") => ReportedVerdict::Reached(titled(schedule(&get(report, "schedule")))),
        Some("unreachable") => ReportedVerdict::Unreachable,
        Some("out-of-memory") => ReportedVerdict::OutOfMemory,
        _ => ReportedVerdict::Stopped,
    };
    let sample = list(report, "sample").iter().map(|run| titled(schedule(&run))).collect();
    let kept = text(report, "kept").and_then(|kept| parse_checked(&kept).ok());
    let omission = |omission: JsValue| Bilingual { en: text(&omission, "text"), zh: text(&omission, "zh") };
    let not_searched = list(report, "notSearched").iter().map(omission).collect();
    FinishedSearch {
        covered: covered(report),
        collision_chance: number(report, "collisionChance"),
        verdict,
        sample,
        kept,
        not_searched,
    }
}

fn schedule(result: &JsValue) -> ReportedSchedule {
    ReportedSchedule {
        property: text(result, "word").and_then(|word| Property::from_word(&word)),
        covered: text(result, "word").as_deref() == Some(COVERED),
        length: number(result, "length"),
        script: lines(result, "script"),
        link: text(result, "link"),
        chosen: text(result, "chosen"),
    }
}

/// Gives the run in the schedule's link a descriptive title.
fn titled(schedule: ReportedSchedule) -> ReportedSchedule {
    let named = schedule.link.as_deref().and_then(|link| open_with_title_suffix(link, |lang| name(lang, &schedule)));
    let link = named.and_then(|session| session.link(LinkOptions::default()).ok());
    ReportedSchedule { link: link.or(schedule.link), ..schedule }
}

fn name(lang: Lang, schedule: &ReportedSchedule) -> String {
    let words = CheckerWords::of(lang);
    let length = schedule.length;
    match (schedule.covered, schedule.property, &schedule.chosen) {
        (false, Some(property), _) => {
            fill(words.title_broken, &[("property", &property_name(lang, property)), ("length", &length)])
        }
        (false, None, Some(value)) => fill(words.title_chosen, &[("value", value), ("length", &length)]),
        _ => words.title_covered.to_owned(),
    }
}

/// Opens `link` and appends `name` to the run's title in each language.
fn open_with_title_suffix(link: &str, name: impl Fn(Lang) -> String) -> Option<Session> {
    let opened = Session::open(link).ok()?;
    let old = &opened.session.scenario().title;
    let title = Bilingual {
        en: Some(append_to_title(Lang::En, old.en.as_deref(), name(Lang::En))),
        zh: Some(append_to_title(Lang::Zh, old.zh.as_deref().or(old.en.as_deref()), name(Lang::Zh))),
    };
    Some(opened.session.retitled(title))
}

fn append_to_title(lang: Lang, of: Option<&str>, name: String) -> String {
    let between = CheckerWords::of(lang).title_behind;
    let room = MAX_TITLE_CHARS.saturating_sub(name.chars().count() + between.chars().count());
    let of: String = of.unwrap_or_default().chars().take(room).collect();
    if of.is_empty() { name } else { format!("{of}{between}{name}") }
}
