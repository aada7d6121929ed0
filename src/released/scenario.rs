//! The scenario text format, the link codec and the gallery.

#[doc(hidden)]
pub use crate::compat::scenario::*;
pub use paxos_session::scenario::{
    Answer, AnswerLabel, AnswerTarget, Ask, AskKind, AskProblem, BODY_WORDS, Bilingual, BranchSection, Checked,
    CheckedOutcome, CheckedQuestion, CodeSection, ComparisonMode, Expectation, ExpectedInput, ExtendedProblem,
    FORMAT_VERSION, FoundInput, GalleryEntry, Inline, Limit, MAX_ABOUT_CHARS, MAX_ANSWER_CHARS, MAX_ANSWERS, MAX_ASKS,
    MAX_BRANCHES, MAX_CAPTION_CHARS, MAX_CHECKED, MAX_CODE_BYTES, MAX_CRASH_AFTER, MAX_ERRORS, MAX_EVENTS, MAX_ITEMS,
    MAX_LOAD, MAX_MOVES, MAX_ROUND, MAX_RUN_TICKS, MAX_SLOT, MAX_SNAPSHOT_EVERY, MAX_TEXT_BYTES, MAX_TICK,
    MAX_TITLE_CHARS, PATH, PathStep, Problem, ProtocolVisitor, Quantity, SETTING_WORDS, Scenario, ScenarioError,
    ScenarioProtocol, Scheduled, ScriptLine, Settings, SiteProblem, SlotContent, Statement, TextRole, Unplayable,
    allowance_of, closest, code_section, first_scenario, format, format_command, format_expectation, format_item,
    format_what, gallery, gallery_of, inlines, next_step, parse, parse_all, parse_checked, parse_line, parse_lines,
    parse_moment, quoted, requests_of, reveal_blanks,
};

pub mod link {
    #[doc(hidden)]
    pub use crate::compat::scenario_link::*;
    pub use paxos_session::scenario::link::{Damage, LINK_VERSION, LinkError, MAX_LINK_CHARS, RunLink, decode, encode};
}
