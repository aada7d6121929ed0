//! The names and numbers by which a tutorial refers to captions, the chain that a caption opens, and the nodes that it
//! puts in focus: `caption takeover "n2 takes over." why n2 focus n2`.
//!
//! [`Statement`] is closed, so these are stored at the end of the caption's first text, each after a control character
//! that no scenario can write. They therefore move with their line through every edit. Only this file knows that.

use super::budget::BEFORE_NUMBER;
use super::cursor::{ColumnError, ParseResult, TokenCursor, shortened};
use super::error::{ExpectedInput, Problem, ScenarioError, TextRole};
use super::limits::{MAX_CAPTION_CHARS, MAX_CAPTION_NAME_CHARS};
use super::{Ask, Bilingual, ExtendedProblem, Scenario, Statement};
use paxos_engine::node::{NodeId, Roster};
use std::borrow::Cow;

pub(super) const FOCUS: &str = "focus";
pub(super) const WHY: &str = "why";
/// The node that `why` names follows this, if there is one.
const BEFORE_SUBJECT: char = '\u{1c}';
const BEFORE_NAME: char = '\u{1f}';
/// Each node of the focus follows this, as an `n` or a `c` with its number.
const BEFORE_NODE: char = '\u{1e}';

impl Statement {
    /// Returns the text that the page shows from this line on, without what follows a caption, or a budget.
    pub fn caption(&self) -> Option<Cow<'_, Bilingual>> {
        let (Self::Caption(text) | Self::Prompt(text) | Self::Ask(Ask { text, .. })) = self else { return None };
        let endings = [BEFORE_NAME, BEFORE_NODE, BEFORE_NUMBER, BEFORE_SUBJECT];
        let bare = |text: &Option<String>| Some(text.as_ref()?.split(endings).next()?.to_owned());
        let has_ending = self.caption_name().is_some() || !self.caption_focus().is_empty() || self.budget().is_some();
        Some(match has_ending || self.caption_why().is_some() {
            true => Cow::Owned(Bilingual { en: bare(&text.en), zh: bare(&text.zh) }),
            false => Cow::Borrowed(text),
        })
    }

    /// Returns the name of a `caption` or a `prompt`, if it has one.
    pub fn caption_name(&self) -> Option<&str> {
        let (_, name) = self.first_text()?.split_once(BEFORE_NAME)?;
        Some(name).filter(|name| is_name(name))
    }

    /// Returns the nodes that a `caption` or a `prompt` puts in focus.
    #[doc(hidden)]
    pub fn caption_focus(&self) -> Vec<NodeId> {
        let before_name = self.first_text().and_then(|text| text.split(BEFORE_NAME).next()).unwrap_or_default();
        before_name.split(BEFORE_NODE).skip(1).filter_map(stored_node).collect()
    }

    /// Returns `Some` if the caption opens a chain, with the node whose last step it explains.
    #[doc(hidden)]
    pub fn caption_why(&self) -> Option<Option<NodeId>> {
        let (_, rest) = self.first_text()?.split_once(BEFORE_SUBJECT)?;
        Some(rest.split([BEFORE_NODE, BEFORE_NAME]).next().and_then(stored_node))
    }

    fn first_text(&self) -> Option<&str> {
        let (Self::Caption(text) | Self::Prompt(text)) = self else { return None };
        text.en.as_deref().or(text.zh.as_deref())
    }

    /// Whether the timeline gives this line a number. A question has none.
    #[doc(hidden)]
    pub fn is_numbered(&self) -> bool {
        matches!(self, Self::Caption(_) | Self::Prompt(_))
    }
}

impl Scenario {
    /// Returns the number of the caption that has this name or number, such as `takeover` or `3`. The body's captions
    /// and prompts count from 1, as on the timeline.
    pub fn caption_number(&self, name_or_number: &str) -> Option<usize> {
        let number = name_or_number.parse().ok().filter(|_| !name_or_number.starts_with('+'));
        let is_meant = |(ordinal, name): &(usize, Option<&str>)| {
            number == Some(*ordinal) || name.is_some_and(|name| name.eq_ignore_ascii_case(name_or_number))
        };
        (1..).zip(self.caption_names()).find(is_meant).map(|(ordinal, _)| ordinal)
    }

    #[doc(hidden)]
    pub fn has_explained_caption(&self) -> bool {
        self.body.iter().any(|line| line.what.caption_why().is_some())
    }

    /// Iterates over the body's numbered captions, and yields the name of each.
    pub fn caption_names(&self) -> impl Iterator<Item = Option<&str>> {
        self.body.iter().filter(|line| line.what.is_numbered()).map(|line| line.what.caption_name())
    }
}

fn stored_node(word: &str) -> Option<NodeId> {
    match word.split_at_checked(1)? {
        ("n", number) => NodeId::new(number.parse().ok()?),
        ("c", number) => NodeId::client(number.parse().ok()?),
        _ => None,
    }
}

fn is_name(word: &str) -> bool {
    word.len() <= MAX_CAPTION_NAME_CHARS
        && word.starts_with(|first: char| first.is_ascii_lowercase())
        && word.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
}

/// Parses the rest of a `caption` or `prompt` line.
pub(super) fn read(rest: &mut TokenCursor<'_>, roster: Roster) -> ParseResult<Bilingual> {
    let name = read_name(rest)?;
    let mut words = rest.leading_bilingual(TextRole::Caption, MAX_CAPTION_CHARS)?;
    let mut ending = String::new();
    if rest.accept(WHY) {
        ending.push(BEFORE_SUBJECT);
        if !rest.is_at_end() && !rest.clone().accept(FOCUS) {
            ending += &rest.node(roster)?.to_string();
        }
    }
    if rest.accept(FOCUS) {
        while !ending.contains(BEFORE_NODE) || !rest.is_at_end() {
            ending += &format!("{BEFORE_NODE}{}", rest.node(roster)?);
        }
    }
    const ENDINGS: &[ExpectedInput] =
        &[ExpectedInput::Word("zh"), ExpectedInput::Word(WHY), ExpectedInput::Word(FOCUS), ExpectedInput::EndOfLine];
    rest.end(&ENDINGS[if ending.is_empty() { usize::from(words.zh.is_some()) } else { 2 }..])?;
    ending.extend(name.map(|name| format!("{BEFORE_NAME}{name}")));
    if let Some(first) = words.en.as_mut().or(words.zh.as_mut()) {
        first.push_str(&ending);
    }
    Ok(words)
}

fn read_name<'a>(rest: &mut TokenCursor<'a>) -> ParseResult<Option<&'a str>> {
    // A word that no string follows is more likely a text without its quotes.
    let mut ahead = rest.clone();
    let word = ahead.word(&[]).ok().filter(|word| word.text != "zh");
    let name = word.filter(|_| ahead.clone().accept("zh") || ahead.clone().text(&[]).is_ok());
    let Some(name) = name else { return Ok(None) };
    if !is_name(name.text) {
        let problem = Problem::Site(ExtendedProblem::CaptionName(shortened(name.text)));
        return Err(ColumnError { column: name.column, problem });
    }
    *rest = ahead;
    Ok(Some(name.text))
}

/// Refuses a name that one section uses twice. A branch may repeat its parent's captions.
pub(super) fn check_names(scenario: &Scenario) -> Result<(), ScenarioError> {
    for lines in std::iter::once(&scenario.body).chain(scenario.branches.iter().map(|section| &section.body)) {
        let mut named: Vec<(&str, u32)> = Vec::new();
        for (name, line) in lines.iter().filter_map(|item| Some((item.what.caption_name()?, item.line))) {
            if let Some(&(_, first_line)) = named.iter().find(|(other, _)| *other == name) {
                let problem = Problem::Site(ExtendedProblem::CaptionNameTwice { name: name.to_owned(), first_line });
                return Err(ScenarioError { line, column: 1, problem });
            }
            named.push((name, line));
        }
    }
    Ok(())
}
