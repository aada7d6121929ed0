//! Search results saved in a scenario's header, such as `checked agreement from start allow ballots 1 crashes 0 wipes 0
//! of 20c8fd91a7d2be23 seen 1773 holds`.
//!
//! Such a line is a claim that only a new search can confirm. It includes a digest of the search's input, to reveal
//! when an edit has made the result stale.

use super::allowance::allowance_words;
use super::cursor::{ParseResult, TokenCursor};
use super::error::{ExpectedInput, Quantity};
use super::format::quoted;
use crate::scenario::ScenarioProtocol;
use paxos_engine::node::Value;
use paxos_engine::search::SearchBudget;
use paxos_engine::sim::{Moment, digest_text};
use paxos_engine::specs::ProtocolName;
use paxos_engine::world::Property;
use paxos_protocols::with_protocol;
use std::fmt;

/// A saved search result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Checked {
    pub asked: CheckedQuestion,
    /// The starting moment, or `None` for the initial state.
    pub from: Option<Moment>,
    /// The ballots and faults that the search could add to the body.
    pub allow: SearchBudget,
    /// The digest of the search's input.
    pub of: u64,
    /// The number of distinct states visited.
    pub seen: u64,
    pub outcome: CheckedOutcome,
}

/// The question of a saved search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CheckedQuestion {
    /// Whether this property always holds.
    Holds(Property),
    /// Whether all state invariants hold.
    States,
    /// Whether this value can be chosen.
    CanChoose(Value),
}

/// The verdict of a saved search.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CheckedOutcome {
    /// The properties hold in every allowed state.
    Holds,
    /// Nothing was found within this bound.
    Within(Limit, u64),
    /// The violated property and the length of the counterexample.
    Broken(Property, u32),
    /// The value can be chosen in this number of steps.
    Chosen(u32),
    NeverChosen,
}

/// The bound that ended a search early.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Limit {
    /// The number of states.
    States,
    /// The length of a schedule.
    Steps,
    /// Memory use.
    Bytes,
}

impl Limit {
    pub const ALL: [Limit; 3] = [Limit::States, Limit::Steps, Limit::Bytes];

    /// Returns the keyword used in scenarios.
    pub fn word(self) -> &'static str {
        match self {
            Limit::States => "states",
            Limit::Steps => "steps",
            Limit::Bytes => "bytes",
        }
    }
}

/// The keyword for all state invariants.
const STATES: &str = "states";
const CAN_CHOOSE: &str = "can-choose";

/// The first words of an outcome.
const OUTCOMES: &[ExpectedInput] = &[
    ExpectedInput::Word("holds"),
    ExpectedInput::Word("within"),
    ExpectedInput::Word("broken"),
    ExpectedInput::Word("chosen"),
    ExpectedInput::Word("never"),
];

impl Checked {
    /// Parses the rest of a `checked` line. If `protocol` is not known yet, accepts the properties of every protocol.
    pub(super) fn read(protocol: Option<ProtocolName>, rest: &mut TokenCursor<'_>) -> ParseResult<Checked> {
        let asked = asked(protocol, rest)?;
        rest.require("from", &[ExpectedInput::Word("from")])?;
        let from = beginning(rest)?;
        rest.require("allow", &[ExpectedInput::Word("allow")])?;
        let allow = allowance(rest)?;
        rest.require("of", &[ExpectedInput::Word("of")])?;
        let of = rest.choice(&[ExpectedInput::Digest], digest)?;
        rest.require("seen", &[ExpectedInput::Word("seen")])?;
        let seen = count(rest)?;
        Ok(Checked { asked, from, allow, of, seen, outcome: outcome(protocol, rest)? })
    }
}

fn beginning(rest: &mut TokenCursor<'_>) -> ParseResult<Option<Moment>> {
    let is_moment = rest.peek_word().is_some_and(|word| word.text.starts_with(|first: char| first.is_ascii_digit()));
    if is_moment {
        return rest.word(&[ExpectedInput::Moment])?.moment().map(Some);
    }
    rest.require("start", &[ExpectedInput::Word("start"), ExpectedInput::Moment])?;
    Ok(None)
}

fn asked(protocol: Option<ProtocolName>, rest: &mut TokenCursor<'_>) -> ParseResult<CheckedQuestion> {
    if rest.accept(STATES) {
        Ok(CheckedQuestion::States)
    } else if protocol.is_none_or(|protocol| !protocol.keeps_log()) && rest.accept(CAN_CHOOSE) {
        Ok(CheckedQuestion::CanChoose(rest.value(&[ExpectedInput::Text])?))
    } else {
        let expected: &[ExpectedInput] = with_protocol!(protocol.unwrap_or_default(), P => match P::NAME.keeps_log() {
            true => &[ExpectedInput::Property(P::NAME), ExpectedInput::Word(STATES)],
            false => &[ExpectedInput::Property(P::NAME), ExpectedInput::Word(STATES), ExpectedInput::Word(CAN_CHOOSE)],
        });
        Ok(CheckedQuestion::Holds(rest.choice(expected, property_of(protocol))?))
    }
}

/// Returns a parser for the protocol's property names.
fn property_of(protocol: Option<ProtocolName>) -> impl Fn(&str) -> Option<Property> {
    let is_its = move |property: &Property| protocol.is_none_or(|protocol| Property::of(protocol).contains(property));
    move |word| Property::from_word(word).filter(is_its)
}

/// Parses `ballots N crashes N wipes N`, optionally followed by `breaks N`.
fn allowance(rest: &mut TokenCursor<'_>) -> ParseResult<SearchBudget> {
    const EXPECTED: [&[ExpectedInput]; 3] =
        [&[ExpectedInput::Word("ballots")], &[ExpectedInput::Word("crashes")], &[ExpectedInput::Word("wipes")]];
    let mut allow = SearchBudget::DEFAULT;
    let mut expected = EXPECTED.into_iter();
    for word in SearchBudget::WORDS {
        match expected.next() {
            Some(expected) => rest.require(word, expected)?,
            None if !rest.accept(word) => break,
            None => {}
        }
        let number =
            rest.word(&[ExpectedInput::Number])?.small_number(Quantity::Allowed, 0, SearchBudget::MAX.into())?;
        if let Some(allowed) = allow.of_mut(word) {
            *allowed = u8::try_from(number).unwrap_or(SearchBudget::MAX);
        }
    }
    Ok(allow)
}

fn digest(word: &str) -> Option<u64> {
    let is_digest = word.len() == 16 && word.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
    u64::from_str_radix(word, 16).ok().filter(|_| is_digest)
}

fn outcome(protocol: Option<ProtocolName>, rest: &mut TokenCursor<'_>) -> ParseResult<CheckedOutcome> {
    if rest.accept("within") {
        const LIMITS: &[ExpectedInput] =
            &[ExpectedInput::Word("states"), ExpectedInput::Word("steps"), ExpectedInput::Word("bytes")];
        let limit = rest.choice(LIMITS, |word| Limit::ALL.into_iter().find(|limit| limit.word() == word))?;
        return Ok(CheckedOutcome::Within(limit, count(rest)?));
    }
    if rest.accept("broken") {
        let expected: &[ExpectedInput] =
            with_protocol!(protocol.unwrap_or_default(), P => &[ExpectedInput::Property(P::NAME)]);
        let property = rest.choice(expected, property_of(protocol))?;
        return Ok(CheckedOutcome::Broken(property, steps(rest)?));
    }
    if rest.accept("chosen") {
        return Ok(CheckedOutcome::Chosen(steps(rest)?));
    }
    if rest.accept("never") {
        rest.require("chosen", &[ExpectedInput::Word("chosen")])?;
        return Ok(CheckedOutcome::NeverChosen);
    }
    rest.require("holds", OUTCOMES)?;
    Ok(CheckedOutcome::Holds)
}

fn steps(rest: &mut TokenCursor<'_>) -> ParseResult<u32> {
    rest.require("in", &[ExpectedInput::Word("in")])?;
    rest.word(&[ExpectedInput::Number])?.small_number(Quantity::Steps, 0, u32::MAX)
}

fn count(rest: &mut TokenCursor<'_>) -> ParseResult<u64> {
    rest.word(&[ExpectedInput::Number])?.number(Quantity::Seen, 0, u64::MAX)
}

/// Writes the part of the line after `checked`.
impl fmt::Display for Checked {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Checked { asked, from, allow, of, seen, outcome } = self;
        let from = from.map_or_else(|| "start".to_owned(), |moment| moment.to_string());
        let (allow, of) = (allowance_words(*allow, ProtocolName::default()), digest_text(*of));
        write!(f, "{asked} from {from} allow {allow} of {of} seen {seen} {outcome}")
    }
}

impl fmt::Display for CheckedQuestion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CheckedQuestion::Holds(property) => f.write_str(property.word()),
            CheckedQuestion::States => f.write_str(STATES),
            CheckedQuestion::CanChoose(value) => write!(f, "{CAN_CHOOSE} {}", quoted(value.as_str())),
        }
    }
}

impl fmt::Display for CheckedOutcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CheckedOutcome::Holds => f.write_str("holds"),
            CheckedOutcome::Within(limit, most) => write!(f, "within {} {most}", limit.word()),
            CheckedOutcome::Broken(property, steps) => write!(f, "broken {} in {steps}", property.word()),
            CheckedOutcome::Chosen(steps) => write!(f, "chosen in {steps}"),
            CheckedOutcome::NeverChosen => f.write_str("never chosen"),
        }
    }
}
