//! Converts between the open tree and the released one. No other file knows how one is stored in the other.
//!
//! **New syntax needs no change here.** A conversion to the released tree is checked by converting back. If anything
//! was lost, the line crosses as its text instead, below the header that it needs to be parsed again. A line keeps that
//! text in a comment. An expectation outside a line keeps it in a reserved `Log`.
//!
//! Programs have seen the following forms in releases, so these stay:
//!
//! | syntax | stored as |
//! | --- | --- |
//! | `n1 accepted "blue"` | a vote in round 0 |
//! | `n1 leads`, `n1 voters …`, a rule that holds | a `Log` that starts with term 0, which no log has |
//! | `any server`, `no server`, `ever`, `never` | 2, 3, 4 or 8 boxes of `Beside` |
//! | a caption's `why`, `focus` and name; a puzzle's budget | words behind control characters, after the first text |

use super::{Answer, Ask, AskKind, Bilingual, BranchSection, Expectation, Scenario, ScriptLine, Settings, Statement};
use paxos_engine::node::{Ballot, ContractRule, NodeId};
use paxos_session::scenario::{self as open, Caption, EditBudget, EditKind, Quantifier, Why};

// No scenario can write these characters in a text.
const BEFORE_TEXT: char = '\u{1b}';
/// The node that `why` names follows this, if there is one.
const BEFORE_SUBJECT: char = '\u{1c}';
const BEFORE_NUMBER: char = '\u{1d}';
const BEFORE_NODE: char = '\u{1e}';
const BEFORE_NAME: char = '\u{1f}';
/// The terms of a `Log` that the characters of a text follow.
const TERMS_BEFORE_TEXT: [u32; 3] = [0, 0, u32::MAX];

/// Each quantifier with its number of boxes, largest first.
const BOXES: [(Quantifier, usize); 4] =
    [(Quantifier::Never, 8), (Quantifier::Ever, 4), (Quantifier::NoServer, 3), (Quantifier::AnyServer, 2)];
/// A budget is the count of each of these kinds, and then the ticks of each.
const EDIT_KINDS: [EditKind; 7] = [
    EditKind::Drop,
    EditKind::Delay,
    EditKind::Crash,
    EditKind::Restart,
    EditKind::Wipe,
    EditKind::Pause,
    EditKind::Cut,
];

impl Scenario {
    pub(crate) fn from_open(scenario: &open::Scenario) -> Self {
        let settings = &scenario.settings;
        let lines = |body: &[open::ScriptLine]| body.iter().map(|line| ScriptLine::from_open(line, settings)).collect();
        let section = |it: &open::BranchSection| BranchSection {
            parent: it.parent,
            from: it.from,
            body: lines(&it.body),
            line: it.line,
        };
        Self {
            title: scenario.title.clone(),
            about: scenario.about.clone(),
            settings: settings.clone(),
            checked: scenario.checked.clone(),
            head_comments: scenario.head_comments.clone(),
            body: lines(&scenario.body),
            branches: scenario.branches.iter().map(section).collect(),
        }
    }

    pub(crate) fn to_open(&self) -> open::Scenario {
        let lines = |body: &[ScriptLine]| body.iter().map(ScriptLine::to_open).collect();
        let section = |it: &BranchSection| open::BranchSection {
            parent: it.parent,
            from: it.from,
            body: lines(&it.body),
            line: it.line,
        };
        open::Scenario {
            title: self.title.clone(),
            about: self.about.clone(),
            settings: self.settings.clone(),
            checked: self.checked.clone(),
            head_comments: self.head_comments.clone(),
            body: lines(&self.body),
            branches: self.branches.iter().map(section).collect(),
        }
    }
}

impl ScriptLine {
    pub(super) fn from_open(line: &open::ScriptLine, settings: &Settings) -> Self {
        Self { at: line.at, what: Statement::from_open(&line.what, settings), line: line.line }
    }

    pub(super) fn to_open(&self) -> open::ScriptLine {
        open::ScriptLine { at: self.at, what: self.what.to_open(), line: self.line }
    }
}

impl Statement {
    pub(super) fn from_open(statement: &open::Statement, settings: &Settings) -> Self {
        match released_statement(statement) {
            Some(released) if released.to_open() == *statement => released,
            _ => Self::as_text(statement, settings),
        }
    }

    pub(super) fn as_text(statement: &open::Statement, settings: &Settings) -> Self {
        Self::Comment(format!("{BEFORE_TEXT}{}", write_text(statement, settings)))
    }

    pub(super) fn to_open(&self) -> open::Statement {
        use open::Statement as Open;
        match self {
            Self::Comment(text) if let Some(statement) = text.strip_prefix(BEFORE_TEXT).and_then(read_text) => {
                statement
            }
            Self::Comment(text) => Open::Comment(text.clone()),
            Self::Command(command) => Open::Command(command.clone()),
            Self::Run(length) => Open::Run(*length),
            Self::RunUntil(goal) => Open::RunUntil(goal.to_open()),
            Self::Expect(expectation) => Open::Expect(expectation.to_open()),
            Self::Caption(text) => Open::Caption(open_caption(text)),
            Self::Prompt(text) => Open::Prompt(open_caption(text)),
            Self::Ask(ask) => Open::Ask(open_ask(ask)),
            Self::Answer(answer) => Open::Answer(Box::new(open::Answer {
                label: answer.label.clone(),
                expectation: answer.expectation.to_open(),
                mistake: answer.mistake,
            })),
            Self::Pick(label) => Open::Pick(label.clone()),
            Self::Because(text) => Open::Because(text.clone()),
        }
    }

    /// Finds a word of a caption in the text that stores it, for a caller that must borrow it.
    pub(super) fn stored(&self, word: &str) -> Option<&str> {
        let text = match self {
            Self::Caption(text) | Self::Prompt(text) => first_text(text),
            Self::Comment(text) => text,
            _ => return None,
        };
        text.matches(word).next()
    }
}

impl Expectation {
    pub(crate) fn from_open(expectation: &open::Expectation, settings: &Settings) -> Self {
        match released_expectation(expectation) {
            Some(released) if released.to_open() == *expectation => released,
            _ => Self::as_text(expectation, settings),
        }
    }

    pub(crate) fn all_from_open(all: &[open::Expectation], settings: &Settings) -> Vec<Self> {
        all.iter().map(|expectation| Self::from_open(expectation, settings)).collect()
    }

    pub(super) fn as_text(expectation: &open::Expectation, settings: &Settings) -> Self {
        let text = write_text(&open::Statement::Expect(expectation.clone()), settings);
        Self::Log(NodeId::FIRST, TERMS_BEFORE_TEXT.into_iter().chain(text.chars().map(u32::from)).collect())
    }

    pub(crate) fn to_open(&self) -> open::Expectation {
        use open::Expectation as Open;
        match self.clone() {
            Self::Beside(inner) => open_boxes(self, &inner),
            Self::Log(node, numbers) => open_log(node, numbers),
            Self::Accepted(node, Some((Ballot { round: 0, .. }, value))) => Open::VotedFor(node, value),
            Self::Chosen(value) => Open::Chosen(value),
            Self::NothingChosen => Open::NothingChosen,
            Self::Learned(node, value) => Open::Learned(node, value),
            Self::Promised(node, ballot) => Open::Promised(node, ballot),
            Self::Accepted(node, vote) => Open::Accepted(node, vote),
            Self::Leads(node, ballot) => Open::Leads(node, ballot),
            Self::Up(node, up) => Open::Up(node, up),
            Self::Property(property, holds) => Open::Property(property, holds),
            Self::Slot(slot, content) => Open::Slot(slot, content),
            Self::Applied(node, count) => Open::Applied(node, count),
            Self::Store(node, pair) => Open::Store(node, pair),
            Self::Answered(client, count) => Open::Answered(client, count),
            Self::Told(client, text) => Open::Told(client, text),
            Self::Exists(node, path, exists) => Open::Exists(node, path, exists),
            Self::ToldTimes(client, text, count) => Open::ToldTimes(client, text, count),
            Self::Term(node, term) => Open::Term(node, term),
            Self::Progress(holds) => Open::Progress(holds),
        }
    }
}

// ----- any line, as its text

fn write_text(statement: &open::Statement, settings: &Settings) -> String {
    let scenario = open::format(&open::Scenario::new(settings.clone()));
    let header = scenario.lines().take_while(|line| !line.is_empty());
    let line = open::format_what(statement);
    header.chain([line.as_str()]).collect::<Vec<_>>().join("\n")
}

fn read_text(text: &str) -> Option<open::Statement> {
    let (header, line) = text.rsplit_once('\n')?;
    let settings = open::parse(header).ok()?.settings;
    Some(open::parse_line(line, &settings).ok()??.what)
}

// ----- the released forms of lines

fn released_statement(statement: &open::Statement) -> Option<Statement> {
    use open::Statement as Open;
    Some(match statement {
        Open::Comment(text) => Statement::Comment(text.clone()),
        Open::Command(command) => Statement::Command(command.clone()),
        Open::Run(length) => Statement::Run(*length),
        Open::RunUntil(goal) => Statement::RunUntil(released_expectation(goal)?),
        Open::Expect(expectation) => Statement::Expect(released_expectation(expectation)?),
        Open::Caption(caption) => Statement::Caption(released_caption(caption)),
        Open::Prompt(caption) => Statement::Prompt(released_caption(caption)),
        Open::Ask(ask) => Statement::Ask(released_ask(ask)?),
        Open::Answer(answer) => Statement::Answer(Box::new(Answer {
            label: answer.label.clone(),
            expectation: released_expectation(&answer.expectation)?,
            mistake: answer.mistake,
        })),
        Open::Pick(label) => Statement::Pick(label.clone()),
        Open::Because(text) => Statement::Because(text.clone()),
        // A newer variant crosses as text.
        _ => return None,
    })
}

fn released_caption(caption: &Caption) -> Bilingual {
    let mut ending = String::new();
    if let Some(why) = &caption.why {
        ending.push(BEFORE_SUBJECT);
        ending.extend(why.node.map(|node| node.to_string()));
    }
    for node in &caption.focus {
        ending += &format!("{BEFORE_NODE}{node}");
    }
    if let Some(name) = &caption.name {
        ending += &format!("{BEFORE_NAME}{name}");
    }
    with_ending(&caption.text, &ending)
}

fn open_caption(stored: &Bilingual) -> Caption {
    let mut caption = Caption::from(stored.clone());
    let mut rest = first_text(stored);
    if let Some((before, name)) = rest.split_once(BEFORE_NAME) {
        caption.name = Caption::is_name(name).then(|| name.to_owned());
        rest = before;
    }
    if let Some((before, focus)) = rest.split_once(BEFORE_NODE) {
        caption.focus = focus.split(BEFORE_NODE).filter_map(stored_node).collect();
        rest = before;
    }
    if let Some((_, subject)) = rest.split_once(BEFORE_SUBJECT) {
        caption.why = Some(Why { node: stored_node(subject), ..Why::default() });
    }
    if caption.name.is_some() || caption.why.is_some() || !caption.focus.is_empty() {
        caption.text = without_ending(stored);
    }
    caption
}

fn stored_node(word: &str) -> Option<NodeId> {
    match word.split_at_checked(1)? {
        ("n", number) => NodeId::new(number.parse().ok()?),
        ("c", number) => NodeId::client(number.parse().ok()?),
        _ => None,
    }
}

fn released_ask(ask: &open::Ask) -> Option<Ask> {
    Some(match ask.kind {
        open::AskKind::Question => Ask { text: ask.text.clone(), kind: AskKind::Question },
        open::AskKind::Exercise { moves } => Ask { text: ask.text.clone(), kind: AskKind::Exercise { moves } },
        open::AskKind::Puzzle { budget, .. } => {
            let numbers = [EDIT_KINDS.map(|kind| budget.count(kind)), EDIT_KINDS.map(|kind| budget.ticks(kind))];
            let ending: String = numbers.concat().iter().map(|number| format!("{BEFORE_NUMBER}{number}")).collect();
            Ask { text: with_ending(&ask.text, &ending), kind: AskKind::Exercise { moves: ask.kind.enough_moves() } }
        }
        #[allow(unreachable_patterns, reason = "a new variant crosses as text")]
        _ => return None,
    })
}

fn open_ask(ask: &Ask) -> open::Ask {
    match ask.kind {
        AskKind::Question => open::Ask { text: ask.text.clone(), kind: open::AskKind::Question },
        AskKind::Exercise { moves } if let Some(budget) = stored_budget(first_text(&ask.text)) => {
            let kind = open::AskKind::Puzzle { budget, is_solvable: moves.is_some() };
            open::Ask { text: without_ending(&ask.text), kind }
        }
        AskKind::Exercise { moves } => open::Ask { text: ask.text.clone(), kind: open::AskKind::Exercise { moves } },
    }
}

fn stored_budget(text: &str) -> Option<EditBudget> {
    let numbers: Vec<u32> = text.split(BEFORE_NUMBER).skip(1).map_while(|number| number.parse().ok()).collect();
    let (counts, ticks) = numbers.split_at_checked(EDIT_KINDS.len())?;
    let mut budget = EditBudget::default();
    for (index, kind) in EDIT_KINDS.into_iter().enumerate() {
        budget.allow(kind, counts[index], *ticks.get(index)?);
    }
    Some(budget)
}

fn first_text(text: &Bilingual) -> &str {
    text.en.as_deref().or(text.zh.as_deref()).unwrap_or_default()
}

fn with_ending(text: &Bilingual, ending: &str) -> Bilingual {
    let mut text = text.clone();
    if let Some(first) = text.en.as_mut().or(text.zh.as_mut()) {
        first.push_str(ending);
    }
    text
}

fn without_ending(text: &Bilingual) -> Bilingual {
    let marks = [BEFORE_SUBJECT, BEFORE_NUMBER, BEFORE_NODE, BEFORE_NAME];
    let bare = |text: &Option<String>| Some(text.as_ref()?.split(marks).next()?.to_owned());
    Bilingual { en: bare(&text.en), zh: bare(&text.zh) }
}

// ----- the released forms of expectations

fn released_expectation(expectation: &open::Expectation) -> Option<Expectation> {
    use open::Expectation as Open;
    Some(match expectation.clone() {
        Open::Beside(inner) => Expectation::Beside(Box::new(released_expectation(&inner)?)),
        Open::Quantified(quantifier, subject) => {
            let (_, count) = BOXES.into_iter().find(|(known, _)| *known == quantifier)?;
            (0..count).fold(released_expectation(&subject)?, |inner, _| Expectation::Beside(Box::new(inner)))
        }
        Open::VotedFor(node, value) => Expectation::Accepted(node, Some((Ballot::new(0, NodeId::FIRST), value))),
        Open::IsLeader(node) => Expectation::Log(node, vec![0]),
        Open::Voters(node, voters) => {
            let numbers = voters.iter().map(|voter| voter.number().into());
            Expectation::Log(node, [0].into_iter().chain(numbers).collect())
        }
        Open::Rule(rule, holds) => Expectation::Log(NodeId::FIRST, vec![0, 0, rule as u32, holds.into()]),
        Open::LogTerms(node, terms) => Expectation::Log(node, terms),
        Open::Chosen(value) => Expectation::Chosen(value),
        Open::NothingChosen => Expectation::NothingChosen,
        Open::Learned(node, value) => Expectation::Learned(node, value),
        Open::Promised(node, ballot) => Expectation::Promised(node, ballot),
        Open::Accepted(node, vote) => Expectation::Accepted(node, vote),
        Open::Leads(node, ballot) => Expectation::Leads(node, ballot),
        Open::Up(node, up) => Expectation::Up(node, up),
        Open::Property(property, holds) => Expectation::Property(property, holds),
        Open::Slot(slot, content) => Expectation::Slot(slot, content),
        Open::Applied(node, count) => Expectation::Applied(node, count),
        Open::Store(node, pair) => Expectation::Store(node, pair),
        Open::Answered(client, count) => Expectation::Answered(client, count),
        Open::Told(client, text) => Expectation::Told(client, text),
        Open::Exists(node, path, exists) => Expectation::Exists(node, path, exists),
        Open::ToldTimes(client, text, count) => Expectation::ToldTimes(client, text, count),
        Open::Term(node, term) => Expectation::Term(node, term),
        Open::Progress(holds) => Expectation::Progress(holds),
        #[allow(unreachable_patterns, reason = "a new variant crosses as text")]
        _ => return None,
    })
}

/// `outer` is a `Beside` around `inner`.
fn open_boxes(outer: &Expectation, inner: &Expectation) -> open::Expectation {
    let mut layers = vec![outer];
    while let Some(Expectation::Beside(next)) = layers.last() {
        layers.push(next);
    }
    for (quantifier, count) in BOXES {
        if let Some(subject) = layers.get(count) {
            return quantifier.of(subject.to_open());
        }
    }
    open::Expectation::Beside(Box::new(inner.to_open()))
}

fn open_log(node: NodeId, numbers: Vec<u32>) -> open::Expectation {
    let voter = |number: &u32| NodeId::new((*number).try_into().ok()?);
    match numbers.as_slice() {
        _ if let Some(expectation) = stored_expectation(&numbers) => expectation,
        [0] => open::Expectation::IsLeader(node),
        [0, 0, rule, holds] if let Some(rule) = ContractRule::all().nth(*rule as usize) => {
            open::Expectation::Rule(rule, *holds > 0)
        }
        [0, rest @ ..] if let Some(voters) = rest.iter().map(voter).collect() => {
            open::Expectation::Voters(node, voters)
        }
        _ => open::Expectation::LogTerms(node, numbers),
    }
}

fn stored_expectation(numbers: &[u32]) -> Option<open::Expectation> {
    let characters = numbers.strip_prefix(&TERMS_BEFORE_TEXT)?.iter().map(|number| char::from_u32(*number));
    let open::Statement::Expect(expectation) = read_text(&characters.collect::<Option<String>>()?)? else {
        return None;
    };
    Some(expectation)
}
