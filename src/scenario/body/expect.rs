//! Parses expectations: the rest of an `expect` or `run until` line.

use super::BodyReader;
use crate::protocol::{NodeId, ProtocolName, Value};
use crate::scenario::cursor::{Cursor, Fault, Read};
use crate::scenario::{Expectation, Expected, MAX_SLOT, Problem, Quantity, SlotContent};
use crate::world::Property;
use crate::zookeeper::check_path;

impl BodyReader<'_> {
    /// Parses the rest of `expect …`.
    pub(super) fn expectation(self, rest: &mut Cursor<'_>) -> Read<Expectation> {
        if let Some(settings) = self.settings.of_beside().filter(|_| rest.accept("beside")) {
            let of_beside = BodyReader { settings: &settings, reached: self.reached };
            return Ok(Expectation::Beside(Box::new(of_beside.expectation(rest)?)));
        }
        self.own_expectation(rest)
    }

    /// Parses an expectation without `beside`.
    pub(super) fn own_expectation(self, rest: &mut Cursor<'_>) -> Read<Expectation> {
        let subject_words = match self.settings.protocol {
            ProtocolName::Synod => SUBJECT,
            ProtocolName::MultiPaxos => MULTIPAXOS_SUBJECT,
            ProtocolName::Zab => ZAB_SUBJECT,
            ProtocolName::ZooKeeper => ZOOKEEPER_SUBJECT,
        };
        if rest.accept("chosen") {
            return Ok(Expectation::Chosen(self.value(rest, &[Expected::Text])?));
        }
        if rest.accept("nothing") {
            rest.require("chosen", &[Expected::Word("chosen")])?;
            return Ok(Expectation::NothingChosen);
        }
        let column = rest.column();
        if rest.accept("slot") {
            self.of_log("slot", column)?;
            return self.expected_slot(rest);
        }
        let subject = rest.peek_word().ok_or_else(|| rest.unexpected(subject_words))?;
        if let Some(property) = Property::from_word(subject.text) {
            if !Property::of(self.settings.protocol).contains(&property) {
                return Err(self.strange(property.word(), column));
            }
            rest.word(subject_words)?;
            let holds = rest.choice(&[Expected::Word("holds"), Expected::Word("broken")], |word| match word {
                "holds" => Some(true),
                "broken" => Some(false),
                _ => None,
            })?;
            return Ok(Expectation::Property(property, holds));
        }
        let node = subject.named_node(subject_words)?.within(self.nodes())?;
        rest.word(subject_words)?;
        self.expectation_of(node, rest)
    }

    /// Parses the rest of `expect slot …`.
    fn expected_slot(self, rest: &mut Cursor<'_>) -> Read<Expectation> {
        const CONTENT: &[Expected] = &[Expected::Text, Expected::Word("no-op"), Expected::Word("nothing")];
        let slot = rest.word(&[Expected::Number])?.number(Quantity::Slot, 0, MAX_SLOT)?;
        rest.require("chosen", &[Expected::Word("chosen")])?;
        let content = if rest.accept("no-op") {
            SlotContent::NoOp
        } else if rest.accept("nothing") {
            SlotContent::Nothing
        } else {
            SlotContent::Operation(self.value(rest, CONTENT)?)
        };
        Ok(Expectation::Slot(slot, content))
    }

    fn of_protocol(self, synod: &'static [Expected], log: &'static [Expected]) -> &'static [Expected] {
        if self.settings.protocol.keeps_log() { log } else { synod }
    }

    /// Rejects `word` unless the protocol keeps a log.
    fn of_log(self, word: &'static str, column: u32) -> Read<()> {
        if self.settings.protocol.keeps_log() { Ok(()) } else { Err(self.strange(word, column)) }
    }

    /// Parses the arguments of a log-only verb such as `applied`, `store`, `answered` or `told`.
    fn expectation_of_log(self, id: NodeId, verb: &str, column: u32, rest: &mut Cursor<'_>) -> Read<Expectation> {
        let of_client = matches!(verb, "answered" | "told");
        if id.is_client() != of_client {
            let suggestion = if of_client { NodeId::clients(1).next() } else { Some(NodeId::FIRST) };
            let problem = Problem::WrongRole { found: id, suggestion: suggestion.unwrap_or(id) };
            return Err(Fault { column, problem });
        }
        Ok(match verb {
            "applied" => Expectation::Applied(id, rest.word(&[Expected::Number])?.number(Quantity::Slot, 0, MAX_SLOT)?),
            "store" => Expectation::Store(id, self.value(rest, &[Expected::Text])?),
            "told" if rest.accept("nothing") || rest.accept_empty_text() => Expectation::Told(id, None),
            "told" => self.expected_told(id, rest)?,
            "exists" | "absent" => Expectation::Exists(id, self.path(rest)?, verb == "exists"),
            _ => {
                let word = rest.word(&[Expected::Number])?;
                Expectation::Answered(id, word.small_number(Quantity::Commands, 0, u32::MAX)?)
            }
        })
    }

    /// Parses the rest of `expect c1 told "…"`, with or without `2 times`.
    fn expected_told(self, client: NodeId, rest: &mut Cursor<'_>) -> Read<Expectation> {
        const COUNT: &[Expected] = &[Expected::Number, Expected::EndOfLine];
        let text = self.value(rest, &[Expected::Text, Expected::Word("nothing")])?;
        if rest.is_at_end() {
            return Ok(Expectation::Told(client, Some(text)));
        }
        let count = rest.word(COUNT)?.small_number(Quantity::Occurrence, 0, u32::MAX)?;
        if !rest.accept("time") {
            rest.require("times", &[Expected::Word("times")])?;
        }
        Ok(Expectation::ToldTimes(client, text, count))
    }

    /// A quoted path. An invalid path is an error, because `absent` would always hold for it.
    fn path(self, rest: &mut Cursor<'_>) -> Read<Value> {
        let column = rest.column();
        let path = self.value(rest, &[Expected::Text])?;
        check_path(path.as_str()).map_err(|reason| Fault { column, problem: Problem::InvalidPath(reason) })?;
        Ok(path)
    }

    /// Parses the rest of `expect n2 …`.
    fn expectation_of(self, node: NodeId, rest: &mut Cursor<'_>) -> Read<Expectation> {
        let column = rest.column();
        let verb = |word: &str| VERBS.iter().chain(TREE_VERBS).flat_map(|verb| verb.words()).find(|verb| *verb == word);
        let has_tree = self.settings.protocol == ProtocolName::ZooKeeper;
        let verb = rest.choice(if has_tree { TREE_VERBS } else { self.of_protocol(VERBS, LOG_VERBS) }, verb)?;
        Ok(match verb {
            "up" => Expectation::Up(node, true),
            "down" => Expectation::Up(node, false),
            "exists" | "absent" if !has_tree => return Err(self.strange(verb, column)),
            "applied" | "store" | "exists" | "absent" | "answered" | "told" => {
                self.of_log(verb, column)?;
                self.expectation_of_log(node, verb, column, rest)?
            }
            "learned" | "accepted" if self.settings.protocol.keeps_log() => {
                return Err(self.strange(verb, column));
            }
            "learned" if rest.accept("nothing") => Expectation::Learned(node, None),
            "learned" => {
                Expectation::Learned(node, Some(self.value(rest, &[Expected::Text, Expected::Word("nothing")])?))
            }
            "accepted" if rest.accept("nothing") => Expectation::Accepted(node, None),
            "accepted" => {
                let ballot = rest.ballot(self.nodes(), BALLOT_OR_NOTHING)?;
                Expectation::Accepted(node, Some((ballot, self.value(rest, &[Expected::Text])?)))
            }
            verb => {
                let ballot = match rest.accept("nothing") {
                    true => None,
                    false => Some(rest.ballot(self.nodes(), BALLOT_OR_NOTHING)?),
                };
                if verb == "leads" { Expectation::Leads(node, ballot) } else { Expectation::Promised(node, ballot) }
            }
        })
    }
}

const SUBJECT: &[Expected] =
    &[Expected::Word("chosen"), Expected::Word("nothing"), Expected::Node, Expected::Property(ProtocolName::Synod)];
const MULTIPAXOS_SUBJECT: &[Expected] = &[
    Expected::Word("chosen"),
    Expected::Word("nothing"),
    Expected::Word("slot"),
    Expected::Node,
    Expected::Property(ProtocolName::MultiPaxos),
];
const ZAB_SUBJECT: &[Expected] = &[
    Expected::Word("chosen"),
    Expected::Word("nothing"),
    Expected::Word("slot"),
    Expected::Node,
    Expected::Property(ProtocolName::Zab),
];
const ZOOKEEPER_SUBJECT: &[Expected] = &[
    Expected::Word("chosen"),
    Expected::Word("nothing"),
    Expected::Word("slot"),
    Expected::Node,
    Expected::Property(ProtocolName::ZooKeeper),
];
const VERBS: &[Expected] = &[
    Expected::Word("learned"),
    Expected::Word("promised"),
    Expected::Word("accepted"),
    Expected::Word("leads"),
    Expected::Word("up"),
    Expected::Word("down"),
];
const LOG_VERBS: &[Expected] = TREE_VERBS.split_at(2).1;
const TREE_VERBS: &[Expected] = &[
    Expected::Word("exists"),
    Expected::Word("absent"),
    Expected::Word("applied"),
    Expected::Word("store"),
    Expected::Word("answered"),
    Expected::Word("told"),
    Expected::Word("promised"),
    Expected::Word("leads"),
    Expected::Word("up"),
    Expected::Word("down"),
];
const BALLOT_OR_NOTHING: &[Expected] = &[Expected::Ballot, Expected::Word("nothing")];
