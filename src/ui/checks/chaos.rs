//! The parameters, progress and result of a chaos search, as exchanged with the checker.

use super::{get, lines, named, number, set, text};
use crate::chaos::Failure;
use crate::session::LinkOptions;
use crate::ui::i18n::Lang;
use crate::ui::i18n::chaos::ChaosWords;
use crate::ui::i18n::fill::fill;
use crate::ui::i18n::naming::property_name;
use crate::world::Property;
use wasm_bindgen::JsValue;

#[derive(Clone, PartialEq, Debug)]
pub struct Question {
    /// The maximum number of runs.
    pub runs: u32,
    pub first_seed: u64,
    /// The number of wipes allowed in addition to the scenario's commands.
    pub wipes: u8,
    /// The user's prediction: true if no run fails.
    pub guess: Option<bool>,
    /// Whether the protocol has a log, so that progress means client answers instead of a decision.
    pub of_log: bool,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Played {
    /// Completed runs, including a failing one.
    pub runs: f64,
    /// Events in all runs.
    pub events: f64,
    /// Runs that made the required progress after healing.
    pub decided: f64,
    /// Runs that hit `max_events` and so were only partly checked.
    pub cut_short: f64,
    pub max_events: f64,
    /// Replays spent on shrinking.
    pub trials: f64,
    /// The time allowed for progress after healing.
    pub within_ticks: f64,
    pub seconds: f64,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Far {
    pub played: Played,
    pub paused: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Told {
    pub played: Played,
    pub verdict: Verdict,
    /// Features that the scenario uses but chaos does not exercise.
    pub not_tried: Vec<String>,
}

#[derive(Clone, PartialEq, Debug)]
pub enum Verdict {
    FoundNothing,
    Found(Finding),
    /// The search was cancelled before any run failed.
    Stopped,
}

/// A failing run after shrinking.
#[derive(Clone, PartialEq, Debug)]
pub struct Finding {
    pub failure: Failure,
    pub seed: String,
    /// The number of commands before shrinking.
    pub commands_before: f64,
    /// The number of commands after shrinking.
    pub commands: f64,
    /// Whether no single command can be removed.
    pub minimal: bool,
    /// The remaining commands, one per line.
    pub script: Vec<String>,
    /// The shrunk run as scenario text.
    pub text: String,
    /// A link to the run, unless it is too large.
    pub link: Option<String>,
}

impl Question {
    /// Adds the parameters to a message for the checker.
    pub(super) fn write(&self, message: &JsValue) {
        set(message, "search", &"chaos".into());
        set(message, "runs", &self.runs.into());
        set(message, "firstSeed", &self.first_seed.to_string().into());
        set(message, "wipes", &self.wipes.into());
    }
}

pub(super) fn is_of_chaos(report: &JsValue) -> bool {
    !get(report, "runs").is_undefined()
}

pub(super) fn far(report: &JsValue) -> Far {
    Far { played: played(report), paused: get(report, "paused").is_truthy() }
}

pub(super) fn told(report: &JsValue) -> Told {
    let verdict = match text(report, "verdict").as_deref() {
        Some("found-nothing") => Verdict::FoundNothing,
        Some("found") => Verdict::Found(titled(finding(&get(report, "found")))),
        _ => Verdict::Stopped,
    };
    Told { played: played(report), verdict, not_tried: lines(report, "notTried") }
}

fn played(report: &JsValue) -> Played {
    Played {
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

fn finding(told: &JsValue) -> Finding {
    Finding {
        failure: failure(&text(told, "word").unwrap_or_default()),
        seed: text(told, "seed").unwrap_or_default(),
        commands_before: number(told, "commandsBefore"),
        commands: number(told, "commands"),
        minimal: get(told, "minimal").is_truthy(),
        script: lines(told, "script"),
        text: text(told, "text").unwrap_or_default(),
        link: text(told, "link"),
    }
}

/// The inverse of [`Failure::word`].
fn failure(word: &str) -> Failure {
    let others = [Failure::NoAnswer, Failure::NoDecision];
    let broken = Property::from_word(word).map(Failure::Broken);
    broken.or_else(|| others.into_iter().find(|other| other.word() == word)).unwrap_or(Failure::NoDecision)
}

/// Gives the run in the finding's text and link a descriptive title.
fn titled(found: Finding) -> Finding {
    let Some(session) = found.link.as_deref().and_then(|link| named(link, |lang| name(lang, &found))) else {
        return found;
    };
    let link = session.link(LinkOptions::default()).ok();
    Finding { text: session.text(false), link: link.or(found.link), ..found }
}

fn name(lang: Lang, found: &Finding) -> String {
    let words = ChaosWords::of(lang);
    let (name, property) = match found.failure {
        Failure::Broken(property) => (words.title_broken, property_name(lang, property)),
        Failure::NoAnswer => (words.title_no_answer, ""),
        Failure::NoDecision => (words.title_no_decision, ""),
    };
    fill(name, &[("property", &property), ("seed", &found.seed)])
}
