//! Parses and validates a scenario's header. Settings may appear in any order. Each may appear once, except for
//! `variant` (once per mistake) and `checked`.

use super::ast::{Beside, Bilingual, Settings};
use super::checked::Checked;
use super::cursor::{Cursor, Fault, LaterNumber, NamedNode, Read, shortened};
use super::error::{Expected, Found, Problem, Quantity, SETTING_WORDS, ScenarioError, TextRole};
use super::limits::{MAX_ABOUT_CHARS, MAX_CHECKED, MAX_LOAD, MAX_SNAPSHOT_EVERY, MAX_TITLE_CHARS};
use crate::check::Allowance;
use crate::protocol::synod::Learning;
use crate::protocol::zab::Election;
use crate::protocol::{MAX_CLIENTS, MAX_NODES, Membership, NodeId, ProtocolName, Quorums, Roster, Variant, Variants};
use crate::sim::{Load, MAX_SPAN_TICKS, Share, Span};

const DEFAULT_NODE_COUNT: u8 = 3;

/// Settings that conflict with membership changes, which use no leases and always use majority quorums.
const NOT_WITH_ALPHA: [&str; 3] = ["lease", "quorums", "half-quorum"];

/// Settings that change the voters in only one protocol. With them, a comparison of two protocols would compare
/// different clusters.
const WHO_VOTES: [&str; 2] = ["alpha", "observers"];

/// Returns the keyword if `word` names a setting.
pub(super) fn setting_word(word: &str) -> Option<&'static str> {
    SETTING_WORDS.into_iter().find(|setting| *setting == word)
}

/// The header parsed so far. Values that depend on the node count or the protocol are validated by [`Self::settings`].
#[derive(Debug, Default)]
pub(super) struct Head {
    pub title: Bilingual,
    pub about: Bilingual,
    /// The keyword, line and column of each setting seen.
    given: Vec<(&'static str, u32, u32)>,
    protocol: ProtocolName,
    node_count: Option<u8>,
    client_count: Option<u8>,
    observers: Option<LaterNumber>,
    observers_line: u32,
    election: Option<Election>,
    window: Option<u8>,
    snapshot_every: Option<u32>,
    load: Option<Load>,
    proposers: Vec<NamedNode>,
    proposers_line: u32,
    /// The sizes for phase 1 and phase 2.
    quorums: Option<(LaterNumber, LaterNumber)>,
    quorums_line: u32,
    seed: Option<u64>,
    latency: Option<Span>,
    loss: Option<Share>,
    duplication: Option<Share>,
    signed: bool,
    disk: Option<Span>,
    timeout_ticks: Option<u32>,
    session_ticks: Option<u32>,
    backoff: Option<Span>,
    learning: Option<Learning>,
    variants: Variants,
    allow: Option<Allowance>,
    beside: Option<NamedBeside>,
    manual: bool,
    captions_pass: bool,
    alpha: Option<u8>,
    members: Option<LaterNumber>,
    alpha_line: u32,
    lease: bool,
    drift: Option<Share>,
    pub checked: Vec<Checked>,
}

impl Head {
    /// Reads the rest of a setting's line.
    pub fn read(&mut self, setting: &'static str, column: u32, line: u32, rest: &mut Cursor<'_>) -> Read<()> {
        if setting == "variant" {
            self.read_variant(line, rest)?;
            return rest.end(&[Expected::EndOfLine]);
        }
        if setting == "checked" {
            if self.checked.len() == MAX_CHECKED {
                return Err(Fault { column, problem: Problem::TooManyChecked { limit: MAX_CHECKED } });
            }
            self.checked.push(Checked::read(Some(self.protocol), rest)?);
            return rest.end(&[Expected::EndOfLine]);
        }
        self.give(setting, column, line)?;
        match setting {
            "title" => self.title = rest.bilingual(TextRole::Title, MAX_TITLE_CHARS)?,
            "about" => self.about = rest.bilingual(TextRole::About, MAX_ABOUT_CHARS)?,
            "protocol" => self.protocol = rest.choice(&[Expected::Protocol], ProtocolName::from_word)?,
            "proposers" => {
                self.proposers_line = line;
                self.read_proposers(rest)?;
            }
            "quorums" => {
                self.only_quorums(Variant::HalfQuorum.word(), column)?;
                self.quorums_line = line;
                let size = |rest: &mut Cursor<'_>| rest.word(&[Expected::Number])?.later_number();
                self.quorums = Some((size(rest)?, size(rest)?));
            }
            "observers" => {
                self.observers_line = line;
                self.observers = Some(rest.word(&[Expected::Number])?.later_number()?);
            }
            "election" => self.election = Some(rest.choice(ELECTIONS, election)?),
            "learning" => self.learning = Some(rest.choice(&[Expected::Learning], learning)?),
            "allow" => {
                let (allow, breaks_column) = allowance(rest)?;
                self.allow = Some(allow);
                self.given.extend(breaks_column.map(|column| ("breaks", line, column)));
            }
            "beside" => {
                let column = rest.column();
                let found = rest.word(&[Expected::Protocol])?.text.to_owned();
                self.beside = Some(NamedBeside { found, line, column });
            }
            "manual" => self.manual = true,
            "signed" => self.signed = true,
            "captions" => self.captions_pass = rest.choice(CAPTIONS, captions_pass)?,
            "lease" => self.lease = true,
            "load" => self.load = Some(load(rest)?),
            "alpha" => {
                self.alpha_line = line;
                self.read_alpha(rest)?;
            }
            _ => self.read_number(setting, rest)?,
        }
        rest.end(&[Expected::EndOfLine])
    }

    /// Records a setting's location, or fails if the setting is a duplicate.
    fn give(&mut self, setting: &'static str, column: u32, line: u32) -> Read<()> {
        if let Some(first_line) = self.line_of(setting) {
            return Err(Fault { column, problem: Problem::SettingTwice { setting, first_line } });
        }
        self.given.push((setting, line, column));
        Ok(())
    }

    fn line_of(&self, setting: &str) -> Option<u32> {
        self.place_of(setting).map(|(_, line, _)| line)
    }

    /// Fails if `other`, which also sets the quorum sizes, has already appeared.
    fn only_quorums(&self, other: &str, column: u32) -> Read<()> {
        let first_line = self.line_of(other);
        first_line.map_or(Ok(()), |first_line| Err(Fault { column, problem: Problem::QuorumsTwice { first_line } }))
    }

    fn read_variant(&mut self, line: u32, rest: &mut Cursor<'_>) -> Read<()> {
        let column = rest.column();
        let variant = rest.choice(variants_of(self.protocol), Variant::from_word)?;
        if variant == Variant::HalfQuorum {
            self.only_quorums("quorums", column)?;
        }
        self.give(variant.word(), column, line)?;
        self.variants = self.variants.with(variant);
        Ok(())
    }

    fn read_number(&mut self, setting: &str, rest: &mut Cursor<'_>) -> Read<()> {
        match setting {
            "latency" => self.latency = Some(rest.word(&[Expected::Span])?.span()?),
            "disk" => self.disk = Some(rest.word(&[Expected::Span])?.span()?),
            "backoff" => self.backoff = Some(rest.word(&[Expected::Span])?.span()?),
            "loss" => self.loss = Some(rest.word(&[Expected::Share])?.share()?),
            "duplication" => self.duplication = Some(rest.word(&[Expected::Share])?.share()?),
            "drift" => self.drift = Some(rest.word(&[Expected::Share])?.share()?),
            "nodes" => {
                let count = rest.word(&[Expected::Number])?.number(Quantity::Nodes, 1, MAX_NODES.into())?;
                self.node_count = u8::try_from(count).ok();
            }
            "clients" => {
                let count = rest.word(&[Expected::Number])?.number(Quantity::Clients, 1, MAX_CLIENTS.into())?;
                self.client_count = u8::try_from(count).ok();
            }
            "window" => {
                let slots = rest.word(&[Expected::Number])?.number(Quantity::Window, 1, u8::MAX.into())?;
                self.window = u8::try_from(slots).ok();
            }
            "snapshots" => {
                let word = rest.word(&[Expected::Number])?;
                self.snapshot_every = Some(word.small_number(Quantity::SnapshotEvery, 1, MAX_SNAPSHOT_EVERY)?);
            }
            "session" => {
                let word = rest.word(&[Expected::Number])?;
                self.session_ticks = Some(word.small_number(Quantity::Session, 1, MAX_SPAN_TICKS)?);
            }
            "seed" => self.seed = Some(rest.word(&[Expected::Number])?.number(Quantity::Seed, 0, u64::MAX)?),
            _ => {
                let word = rest.word(&[Expected::Number])?;
                self.timeout_ticks = Some(word.small_number(Quantity::Timeout, 1, MAX_SPAN_TICKS)?);
            }
        }
        Ok(())
    }

    /// Parses `3` or `3 members 2`.
    fn read_alpha(&mut self, rest: &mut Cursor<'_>) -> Read<()> {
        const MORE: &[Expected] = &[Expected::Word("members"), Expected::EndOfLine];
        let slots = rest.word(&[Expected::Number])?.number(Quantity::Alpha, 1, u8::MAX.into())?;
        self.alpha = u8::try_from(slots).ok();
        if !rest.is_at_end() {
            rest.require("members", MORE)?;
            self.members = Some(rest.word(&[Expected::Number])?.later_number()?);
        }
        Ok(())
    }

    fn read_proposers(&mut self, rest: &mut Cursor<'_>) -> Read<()> {
        const MORE: &[Expected] = &[Expected::Node, Expected::EndOfLine];
        let mut expected: &'static [Expected] = &[Expected::Node];
        while self.proposers.is_empty() || !rest.is_at_end() {
            self.proposers.push(rest.word(expected)?.named_node(&[Expected::Node])?);
            expected = MORE;
        }
        Ok(())
    }

    /// Validates the header as a whole and fills in defaults.
    ///
    /// # Errors
    /// Fails if a proposer is repeated, or if a setting conflicts with the cluster size, the protocol or another
    /// setting.
    pub fn settings(&self) -> Result<Settings, ScenarioError> {
        self.only_of_protocol()?;
        let beside = self.beside()?;
        self.only_of_beside(beside)?;
        self.only_with_alpha(beside)?;
        self.only_by_itself()?;
        let defaults = Settings::defaults_of(self.protocol, self.node_count.unwrap_or(DEFAULT_NODE_COUNT));
        let at =
            |fault: Fault| ScenarioError { line: self.proposers_line, column: fault.column, problem: fault.problem };
        let named = self.proposers(defaults.node_count).map_err(at)?;
        Ok(Settings {
            proposers: if named.is_empty() { defaults.proposers } else { named },
            seed: self.seed.unwrap_or(defaults.seed),
            latency: self.latency.unwrap_or(defaults.latency),
            loss: self.loss.unwrap_or(defaults.loss),
            duplication: self.duplication.unwrap_or(defaults.duplication),
            signed: self.signed,
            disk: self.disk,
            timeout_ticks: self.timeout_ticks.unwrap_or(defaults.timeout_ticks),
            session_ticks: self.session_ticks.unwrap_or(defaults.session_ticks),
            backoff: self.backoff.unwrap_or(defaults.backoff),
            learning: self.learning.unwrap_or(defaults.learning),
            quorums: self.quorums(defaults.node_count)?.unwrap_or(defaults.quorums),
            variants: self.variants,
            allow: self.allow.unwrap_or(defaults.allow),
            manual: self.manual,
            captions_pass: self.captions_pass,
            beside,
            membership: self.membership(defaults.node_count)?,
            lease: self.lease,
            drift: self.drift.unwrap_or(defaults.drift),
            client_count: self.client_count.unwrap_or(defaults.client_count),
            observer_count: self.observers(defaults.node_count)?,
            election: self.election.unwrap_or(defaults.election),
            window: self.window.unwrap_or(defaults.window),
            snapshot_every: self.snapshot_every.or(defaults.snapshot_every),
            load: self.load,
            ..defaults
        })
    }

    /// Returns the largest possible cluster, so that the body can be checked despite an invalid header.
    pub fn guessed(&self) -> Settings {
        let defaults = Settings::defaults_of(self.protocol, MAX_NODES);
        Settings {
            client_count: MAX_CLIENTS,
            learning: self.learning.unwrap_or(defaults.learning),
            beside: self.beside().ok().flatten(),
            ..defaults
        }
    }

    /// Rejects settings that the protocol does not support.
    fn only_of_protocol(&self) -> Result<(), ScenarioError> {
        let protocol = self.protocol;
        let invalid = self.given.iter().find(|(word, ..)| !means_something(word, protocol));
        invalid.map_or(Ok(()), |&(word, line, column)| {
            Err(ScenarioError { line, column, problem: Problem::NotOfProtocol { word, protocol } })
        })
    }

    /// Rejects settings and `beside` mistakes that conflict with `alpha`.
    fn only_with_alpha(&self, beside: Option<Beside>) -> Result<(), ScenarioError> {
        let compared =
            self.beside.as_ref().zip(beside).map(|(named, beside)| (beside.word(), named.line, named.column));
        let mut given = self.given.iter().copied().chain(compared);
        let invalid = given.find(|(word, ..)| NOT_WITH_ALPHA.contains(word));
        let problem = |setting| move |first_line| Problem::NotWithAlpha { setting, first_line };
        invalid.map_or(Ok(()), |invalid| either(self.place_of("alpha"), Some(invalid), problem(invalid.0)))
    }

    /// Rejects `load` together with `manual`.
    fn only_by_itself(&self) -> Result<(), ScenarioError> {
        either(self.place_of("load"), self.place_of("manual"), |first_line| Problem::LoadByHand { first_line })
    }

    /// Rejects a comparison run that would have different voters or could never differ from the main run.
    fn only_of_beside(&self, beside: Option<Beside>) -> Result<(), ScenarioError> {
        let Some((named, beside)) = self.beside.as_ref().zip(beside) else { return Ok(()) };
        match beside {
            Beside::Protocol(protocol) => {
                let invalid = self.given.iter().find(|(word, ..)| WHO_VOTES.contains(word));
                invalid.map_or(Ok(()), |&(word, line, column)| {
                    Err(ScenarioError { line, column, problem: Problem::NotOfProtocol { word, protocol } })
                })
            }
            Beside::Variant(variant) => {
                let without = needed_by(variant).filter(|setting| self.place_of(setting).is_none());
                without.map_or(Ok(()), |without| {
                    let problem = Problem::NeverBeside { variant: variant.word(), without };
                    Err(ScenarioError { line: named.line, column: named.column, problem })
                })
            }
        }
    }

    /// Returns a setting's keyword, line and column.
    fn place_of(&self, setting: &str) -> Option<(&'static str, u32, u32)> {
        self.given.iter().copied().find(|(given, ..)| *given == setting)
    }

    fn quorums(&self, node_count: u8) -> Result<Option<Quorums>, ScenarioError> {
        let Some((phase1, phase2)) = &self.quorums else { return Ok(None) };
        let size = |number: &LaterNumber| {
            let at =
                |fault: Fault| ScenarioError { line: self.quorums_line, column: fault.column, problem: fault.problem };
            number.up_to(Quantity::Quorum, node_count).map_err(at)
        };
        Ok(Some(Quorums { phase1: size(phase1)?, phase2: size(phase2)? }))
    }

    /// Resolves the argument of `beside` to another log protocol or a supported mistake.
    fn beside(&self) -> Result<Option<Beside>, ScenarioError> {
        let Some(NamedBeside { found, line, column }) = &self.beside else { return Ok(None) };
        let protocol = ProtocolName::from_word(found);
        let other_log =
            protocol.filter(|other| other.keeps_store() && self.protocol.keeps_store() && *other != self.protocol);
        let made = || Variant::from_word(found).filter(|variant| self.protocol.makes(*variant));
        let beside = other_log.map(Beside::Protocol).or_else(|| made().map(Beside::Variant));
        let problem = Problem::Unexpected {
            found: Found::Word(shortened(found)),
            expected: beside_of(self.protocol),
            suggestion: None,
        };
        beside.map(Some).ok_or(ScenarioError { line: *line, column: *column, problem })
    }

    fn membership(&self, node_count: u8) -> Result<Option<Membership>, ScenarioError> {
        let Some(alpha) = self.alpha else { return Ok(None) };
        let at = |fault: Fault| ScenarioError { line: self.alpha_line, column: fault.column, problem: fault.problem };
        let first = self.members.as_ref().map_or(Ok(node_count), |number| number.up_to(Quantity::Members, node_count));
        Ok(Some(Membership { alpha, first: first.map_err(at)?, servers: node_count }))
    }

    /// At least one node must remain a voter.
    fn observers(&self, node_count: u8) -> Result<u8, ScenarioError> {
        let Some(number) = &self.observers else { return Ok(0) };
        let at =
            |fault: Fault| ScenarioError { line: self.observers_line, column: fault.column, problem: fault.problem };
        number.between(Quantity::Observers, 0, node_count - 1).map_err(at)
    }

    fn proposers(&self, node_count: u8) -> Read<Vec<NodeId>> {
        let mut nodes: Vec<NodeId> = Vec::new();
        for named in &self.proposers {
            let node = named.within(Roster { nodes: node_count, clients: 0 })?;
            if nodes.contains(&node) {
                return Err(Fault { column: named.column(), problem: Problem::NamedTwice(node) });
            }
            nodes.push(node);
        }
        nodes.sort_unstable();
        Ok(nodes)
    }
}

/// If both conflicting settings are present, reports an error at the later one.
fn either(
    one: Option<(&str, u32, u32)>,
    other: Option<(&str, u32, u32)>,
    problem: impl Fn(u32) -> Problem,
) -> Result<(), ScenarioError> {
    let (Some((_, one_line, one_column)), Some((_, other_line, other_column))) = (one, other) else { return Ok(()) };
    let (first_line, line, column) = match one_line < other_line {
        true => (one_line, other_line, other_column),
        false => (other_line, one_line, one_column),
    };
    Err(ScenarioError { line, column, problem: problem(first_line) })
}

/// Returns the setting without which the mistake has no effect.
fn needed_by(variant: Variant) -> Option<&'static str> {
    match variant {
        Variant::LongLease | Variant::NoLeaseMargin => Some("lease"),
        Variant::WideWindow => Some("alpha"),
        _ => None,
    }
}

/// The unresolved argument of `beside`, with its location.
#[derive(Debug)]
struct NamedBeside {
    found: String,
    line: u32,
    column: u32,
}

/// Returns the valid arguments of `beside`.
fn beside_of(protocol: ProtocolName) -> &'static [Expected] {
    match protocol {
        ProtocolName::Synod => &[Expected::Variant(ProtocolName::Synod)],
        ProtocolName::MultiPaxos => &[Expected::Word("zab"), Expected::Variant(ProtocolName::MultiPaxos)],
        ProtocolName::Zab => &[Expected::Word("multipaxos"), Expected::Variant(ProtocolName::Zab)],
        ProtocolName::ZooKeeper => &[Expected::Variant(ProtocolName::ZooKeeper)],
    }
}

/// Returns the valid arguments of `variant`.
fn variants_of(protocol: ProtocolName) -> &'static [Expected] {
    match protocol {
        ProtocolName::Synod => &[Expected::Variant(ProtocolName::Synod)],
        ProtocolName::MultiPaxos => &[Expected::Variant(ProtocolName::MultiPaxos)],
        ProtocolName::Zab => &[Expected::Variant(ProtocolName::Zab)],
        ProtocolName::ZooKeeper => &[Expected::Variant(ProtocolName::ZooKeeper)],
    }
}

/// Whether the protocol supports this setting or mistake.
fn means_something(word: &str, protocol: ProtocolName) -> bool {
    match word {
        "proposers" | "learning" => !protocol.keeps_log(),
        "clients" | "load" | "snapshots" => protocol.keeps_log(),
        "session" => protocol == ProtocolName::ZooKeeper,
        "window" | "alpha" | "lease" => protocol == ProtocolName::MultiPaxos,
        "observers" | "election" | "breaks" | "disk" => protocol.broadcasts(),
        "quorums" => !protocol.broadcasts(),
        _ => Variant::from_word(word).is_none_or(|variant| protocol.makes(variant)),
    }
}

/// Parses `1000`, optionally followed by `keys 50` and `pause 5`.
fn load(rest: &mut Cursor<'_>) -> Read<Load> {
    const MORE: &[Expected] = &[Expected::Word("keys"), Expected::Word("pause"), Expected::EndOfLine];
    let commands = rest.word(&[Expected::Number])?.small_number(Quantity::Load, 1, MAX_LOAD)?;
    let mut load = Load { commands, keys: None, pause_ticks: Load::PAUSE_TICKS };
    if rest.accept("keys") {
        load.keys = Some(rest.word(&[Expected::Number])?.small_number(Quantity::Keys, 1, MAX_LOAD)?);
    }
    if !rest.is_at_end() {
        rest.require("pause", MORE)?;
        load.pause_ticks = rest.word(&[Expected::Number])?.small_number(Quantity::Pause, 1, MAX_SPAN_TICKS)?;
    }
    Ok(load)
}

/// Parses pairs such as `ballots 2 crashes 1`, in any order. Also returns the column of `breaks`, which only protocols
/// with connections support.
fn allowance(rest: &mut Cursor<'_>) -> Read<(Allowance, Option<u32>)> {
    let mut allow = Allowance::DEFAULT;
    let mut given = Vec::new();
    let mut breaks_column = None;
    while given.is_empty() || !rest.is_at_end() {
        let column = rest.column();
        let known = |word: &str| Allowance::WORDS.into_iter().find(|known| *known == word);
        let word = rest.choice(&[Expected::Allowance], known)?;
        if given.contains(&word) {
            return Err(Fault { column, problem: Problem::AllowedTwice(word) });
        }
        given.push(word);
        if word == "breaks" {
            breaks_column = Some(column);
        }
        let number = rest.word(&[Expected::Number])?.small_number(Quantity::Allowed, 0, Allowance::MAX.into())?;
        if let Some(allowed) = allow.of_mut(word) {
            *allowed = u8::try_from(number).unwrap_or(Allowance::MAX);
        }
    }
    Ok((allow, breaks_column))
}

/// Formats an allowance, omitting `breaks 0`.
pub(super) fn allowance_words(allow: Allowance) -> String {
    let Allowance { ballots, crashes, wipes, breaks } = allow;
    let breaks = if breaks > 0 { format!(" breaks {breaks}") } else { String::new() };
    format!("ballots {ballots} crashes {crashes} wipes {wipes}{breaks}")
}

const CAPTIONS: &[Expected] = &[Expected::Word("pause"), Expected::Word("pass")];

fn captions_pass(word: &str) -> Option<bool> {
    match word {
        "pause" => Some(false),
        "pass" => Some(true),
        _ => None,
    }
}

const ELECTIONS: &[Expected] = &[Expected::Word("fast"), Expected::Word("oracle")];

fn election(word: &str) -> Option<Election> {
    match word {
        "fast" => Some(Election::Fast),
        "oracle" => Some(Election::Oracle),
        _ => None,
    }
}

pub(super) fn election_word(election: Election) -> &'static str {
    match election {
        Election::Fast => "fast",
        Election::Oracle => "oracle",
    }
}

fn learning(word: &str) -> Option<Learning> {
    match word {
        "notification" => Some(Learning::Notification),
        "votes" => Some(Learning::Votes),
        _ => None,
    }
}

pub(super) fn learning_word(learning: Learning) -> &'static str {
    match learning {
        Learning::Notification => "notification",
        Learning::Votes => "votes",
    }
}
