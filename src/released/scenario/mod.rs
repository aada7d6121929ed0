//! The scenario text the link codec and the gallery.

mod encoding;
pub mod link;
mod protocol;
pub(super) mod search;
#[cfg(test)]
mod tests;
mod tree;

use paxos_session::scenario as open;

#[doc(hidden)]
pub use crate::compat::scenario::*;
pub use paxos_session::scenario::{
    AnswerLabel, AnswerTarget, AskProblem, BODY_WORDS, Bilingual, Checked, CheckedOutcome, CheckedQuestion,
    CodeSection, ComparisonMode, ExpectedInput, ExtendedProblem, FORMAT_VERSION, FoundInput, GalleryEntry, Inline,
    Limit, MAX_ABOUT_CHARS, MAX_ANSWER_CHARS, MAX_ANSWERS, MAX_ASKS, MAX_BRANCHES, MAX_CAPTION_CHARS, MAX_CHECKED,
    MAX_CODE_BYTES, MAX_CRASH_AFTER, MAX_ERRORS, MAX_EVENTS, MAX_ITEMS, MAX_LOAD, MAX_MOVES, MAX_ROUND, MAX_RUN_TICKS,
    MAX_SLOT, MAX_SNAPSHOT_EVERY, MAX_TEXT_BYTES, MAX_TICK, MAX_TITLE_CHARS, PATH, PathStep, Problem, Quantity,
    SETTING_WORDS, ScenarioError, Settings, SiteProblem, SlotContent, TextRole, Unplayable, allowance_of, closest,
    code_section, format_command, gallery, gallery_of, inlines, next_step, parse_checked, parse_moment, quoted,
    requests_of, reveal_blanks,
};
pub use protocol::{ProtocolVisitor, ScenarioProtocol};
pub use search::Scheduled;
pub use tree::{Answer, Ask, AskKind, BranchSection, Expectation, Scenario, ScriptLine, Statement};

/// Returns the scenario "Three nodes agree", the first of the gallery.
pub fn first_scenario() -> Scenario {
    Scenario::from_open(&open::first_scenario())
}

/// Parses a scenario.
///
/// # Errors
/// Returns the first error.
pub fn parse(text: &str) -> Result<Scenario, ScenarioError> {
    Ok(Scenario::from_open(&open::parse(text)?))
}

/// Like [`parse`], but continues after an error.
///
/// # Errors
/// Returns between one and [`MAX_ERRORS`] errors, in line order.
pub fn parse_all(text: &str) -> Result<Scenario, Vec<ScenarioError>> {
    Ok(Scenario::from_open(&open::parse_all(text)?))
}

/// Parses one body line, such as `at 58+2 drop n1->n3 accept 2.n1`. Returns `None` for a blank line or a comment.
///
/// # Errors
/// Fails if the line is invalid under `settings`.
pub fn parse_line(text: &str, settings: &Settings) -> Result<Option<ScriptLine>, ScenarioError> {
    Ok(open::parse_line(text, settings)?.map(|line| ScriptLine::from_open(&line, settings)))
}

/// Parses body lines independently of each other, skipping blanks and comments. Returns each with its start column.
///
/// # Errors
/// Returns the first error.
pub fn parse_lines(text: &str, settings: &Settings) -> Result<Vec<(u32, ScriptLine)>, ScenarioError> {
    let lines = open::parse_lines(text, settings)?;
    Ok(lines.iter().map(|(column, line)| (*column, ScriptLine::from_open(line, settings))).collect())
}

/// Returns the canonical text, which parses back to the same scenario.
pub fn format(scenario: &Scenario) -> String {
    open::format(&scenario.to_open())
}

/// Formats a body line, without a line break.
pub fn format_item(item: &ScriptLine) -> String {
    open::format_item(&item.to_open())
}

/// Formats a body line without its time.
pub fn format_what(what: &Statement) -> String {
    open::format_what(&what.to_open())
}

/// Formats an expectation, such as `expect n2 promised 3.n1`.
pub fn format_expectation(expectation: &Expectation) -> String {
    open::format_expectation(&expectation.to_open())
}
