//! Writes a chaos search's parameters for the checker, and reads its reports.

use super::{get, lines, number, open_with_title_suffix, set, text};
use crate::chaos::ChaosFailure;
use crate::engine::world::Property;
use crate::i18n::Lang;
use crate::i18n::chaos::ChaosWords;
use crate::i18n::fill::fill;
use crate::i18n::naming::property_name;
use crate::page::state::checks::chaos::{
    ChaosCounters, ChaosParams, ChaosUpdate, FinishedChaos, ReportedChaosVerdict, ReportedFinding,
};
use crate::session::LinkOptions;
use wasm_bindgen::JsValue;

impl ChaosParams {
    /// Adds the parameters to a message for the checker.
    pub(super) fn write(&self, message: &JsValue) {
        set(message, "search", &"chaos".into());
        set(message, "runs", &self.runs.into());
        set(message, "firstSeed", &self.first_seed.to_string().into());
        set(message, "wipes", &self.wipes.into());
    }
}

pub(super) fn is_chaos_report(report: &JsValue) -> bool {
    !get(report, "runs").is_undefined()
}

pub(super) fn parse_update(report: &JsValue) -> ChaosUpdate {
    ChaosUpdate { played: parse_counters(report), paused: get(report, "paused").is_truthy() }
}

pub(super) fn parse_result(report: &JsValue) -> FinishedChaos {
    let verdict = match text(report, "verdict").as_deref() {
        Some("found-nothing") => ReportedChaosVerdict::FoundNothing,
        Some("found") => ReportedChaosVerdict::Found(titled(finding(&get(report, "found")))),
        _ => ReportedChaosVerdict::Stopped,
    };
    FinishedChaos { played: parse_counters(report), verdict, not_tried: lines(report, "notTried") }
}

fn parse_counters(report: &JsValue) -> ChaosCounters {
    ChaosCounters {
        runs: number(report, "runs"),
        events: number(report, "events"),
        decided: number(report, "decided"),
        cut_short: number(report, "cutShort"),
        max_events: number(report, "maxEvents"),
        trials: number(report, "trials"),
        within_ticks: number(report, "decisionWithinTicks"),
        seconds: number(report, "seconds"),
    }
}

fn finding(object: &JsValue) -> ReportedFinding {
    ReportedFinding {
        failure: failure(&text(object, "word").unwrap_or_default()),
        seed: text(object, "seed").unwrap_or_default(),
        commands_before: number(object, "commandsBefore"),
        commands: number(object, "commands"),
        minimal: get(object, "minimal").is_truthy(),
        script: lines(object, "script"),
        text: text(object, "text").unwrap_or_default(),
        link: text(object, "link"),
    }
}

/// The inverse of [`ChaosFailure::word`].
fn failure(word: &str) -> ChaosFailure {
    let others = [ChaosFailure::NoAnswer, ChaosFailure::NoDecision];
    let broken = Property::from_word(word).map(ChaosFailure::Broken);
    broken.or_else(|| others.into_iter().find(|other| other.word() == word)).unwrap_or(ChaosFailure::NoDecision)
}

/// Gives the run in the finding's text and link a descriptive title.
fn titled(found: ReportedFinding) -> ReportedFinding {
    let Some(session) = found.link.as_deref().and_then(|link| open_with_title_suffix(link, |lang| name(lang, &found)))
    else {
        return found;
    };
    let link = session.link(LinkOptions::default()).ok();
    ReportedFinding { text: session.text(false), link: link.or(found.link), ..found }
}

fn name(lang: Lang, found: &ReportedFinding) -> String {
    let words = ChaosWords::of(lang);
    let (name, property) = match found.failure {
        ChaosFailure::Broken(property) => (words.title_broken, property_name(lang, property)),
        ChaosFailure::NoAnswer => (words.title_no_answer, ""),
        ChaosFailure::NoDecision => (words.title_no_decision, ""),
    };
    fill(name, &[("property", &property), ("seed", &found.seed)])
}
