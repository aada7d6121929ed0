//! The syntax tree of a scenario, as programs see it. These types are closed. `encoding` converts them.

use super::{AnswerLabel, Bilingual, Checked, Settings, SlotContent};
use paxos_engine::node::{Ballot, NodeId, Slot, Value, Variant};
use paxos_engine::search::Question;
use paxos_engine::sim::{Command, Moment, RunLength};
use paxos_engine::world::Property;
use paxos_session::scenario as open;
use std::borrow::Cow;

/// A cluster's settings and a body to run on it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Scenario {
    pub title: Bilingual,
    /// A description of one or two sentences.
    pub about: Bilingual,
    pub settings: Settings,
    /// Saved search results, oldest first.
    pub checked: Vec<Checked>,
    /// Comment lines before the first setting, without their `#`.
    pub head_comments: Vec<String>,
    /// The body of the first branch.
    pub body: Vec<ScriptLine>,
    /// Further branches, each forking from an earlier one.
    pub branches: Vec<BranchSection>,
}

/// A branch that shares its parent's history up to a fork.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BranchSection {
    /// The parent: 1 is the body, 2 the first branch section, and so on.
    pub parent: usize,
    /// The moment of the fork.
    pub from: Moment,
    /// The body after the fork.
    pub body: Vec<ScriptLine>,
    /// The 1-based line number, or 0 if the section was not parsed from text.
    pub line: u32,
}

/// One line of the body.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScriptLine {
    /// The line's time. An untimed line runs right after the previous line, or right after the fork if it starts a
    /// branch.
    pub at: Option<Moment>,
    pub what: Statement,
    /// The 1-based line number, or 0 if the item was not parsed from text. See [`Scenario::without_lines`].
    pub line: u32,
}

/// A body line without its time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Statement {
    Command(Command),
    /// Lets time pass.
    Run(RunLength),
    /// Read it with [`Statement::caption`], because the field also holds the name of a named caption.
    Caption(Bilingual),
    Expect(Expectation),
    /// A comment line, without its `#`.
    ///
    /// A line of a newer syntax appears as a comment that starts with a control character. Pass it on unchanged;
    /// [`format_what`](super::format_what) prints the line.
    Comment(String),
    /// `run until c1 answered 2`: lets time pass until the goal holds, but no longer than a bare `run`.
    RunUntil(Expectation),
    /// A question or an exercise.
    Ask(Ask),
    /// `answer "blue" expect chosen "blue"`: a possible answer to the question above.
    Answer(Box<Answer>),
    /// `answer "blue"`: the learner's answer to the question above.
    Pick(AnswerLabel),
    /// `because "…"`: why the answer above is wrong, for the learner who picks it.
    Because(Bilingual),
    /// `prompt "…"`: a caption that invites the learner to give the body's next command.
    Prompt(Bilingual),
}

/// An assertion about the state of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Expectation {
    /// `expect chosen "blue"`. Holds even if no node has learned the value yet.
    Chosen(Value),
    /// `expect nothing chosen`. Fails once a value is chosen, even if no node has learned it yet.
    NothingChosen,
    /// `expect n2 learned "blue"`, `expect n2 learned nothing`.
    Learned(NodeId, Option<Value>),
    /// `expect n2 promised 3.n1`, `expect n2 promised nothing`. Reads the disk if the node is down.
    Promised(NodeId, Option<Ballot>),
    /// `expect n2 accepted 1.n1 "blue"`, `expect n2 accepted nothing`. Reads the disk if the node is down.
    Accepted(NodeId, Option<(Ballot, Value)>),
    /// `expect n3 leads 2.n3`, `expect n3 leads nothing`.
    Leads(NodeId, Option<Ballot>),
    /// `expect n2 up`, `expect n2 down`.
    Up(NodeId, bool),
    /// `expect agreement holds`, `expect votes-safe broken`.
    Property(Property, bool),
    /// `expect slot 3 chosen "x=1"`, `expect slot 3 chosen no-op`, `expect slot 3 chosen nothing`. Checks the whole
    /// cluster, not one server's log.
    Slot(Slot, SlotContent),
    /// `expect n2 applied 4`: the server has applied exactly four slots.
    Applied(NodeId, Slot),
    /// `expect n2 store "x=1"`, `expect n2 store "x="`: the value of a key.
    Store(NodeId, Value),
    /// `expect c1 answered 2`: the number of answered requests.
    Answered(NodeId, u32),
    /// `expect c1 told "1"`, `expect c1 told nothing`: the client's last answer or a recent ZooKeeper notification.
    Told(NodeId, Option<Value>),
    /// `expect beside …`: applies to the comparison run.
    Beside(Box<Expectation>),
    /// `expect n2 exists "/lock"`, `expect n2 absent "/lock"`: whether the server's tree has the node.
    Exists(NodeId, Value, bool),
    /// `expect c1 told "Expired" 0 times`: how often the client has received this answer or event.
    ToldTimes(NodeId, Value, u32),
    /// `expect n1 term 2`: the term on the server's disk.
    Term(NodeId, u32),
    /// `expect n1 log "1 1 2"`: the terms of the entries on the server's disk, after any snapshot.
    ///
    /// Terms start at 1. Other lists are reserved; [`format_expectation`](super::format_expectation) prints them too.
    Log(NodeId, Vec<u32>),
    /// `expect progress holds`, for a user's code: the node that was asked last has decided. If none was asked, a
    /// running node has led the highest term for five timeouts.
    Progress(bool),
}

/// An `ask` line. The run stops there, as at a caption.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ask {
    pub text: Bilingual,
    pub kind: AskKind,
}

/// What an `ask` line wants from the learner.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AskKind {
    /// The learner selects one of the answers below the line.
    Question,
    /// The learner acts until the expectations below the line hold.
    Exercise {
        /// The number of moves that are enough, or `None` if the author claims that the exercise cannot be done.
        moves: Option<u32>,
    },
}

/// A possible answer. It is right if the expectation holds when the run reaches its line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Answer {
    pub label: AnswerLabel,
    pub expectation: Expectation,
    /// The mistake that would make this answer right.
    pub mistake: Option<Variant>,
}

impl Scenario {
    /// Whether the body has an `ask` line without `moves`.
    pub fn has_questions(&self) -> bool {
        self.to_open().has_questions()
    }

    /// Whether the body has an `ask … moves` line.
    pub fn is_exercise(&self) -> bool {
        self.to_open().is_exercise()
    }

    /// Returns the expectations below the body's `ask … moves` line.
    pub fn goals(&self) -> Vec<Expectation> {
        Expectation::all_from_open(&self.to_open().goals(), &self.settings)
    }

    /// Creates an empty scenario with these settings.
    pub fn new(settings: Settings) -> Self {
        Self::from_open(&open::Scenario::new(settings))
    }

    /// Sets all line numbers to 0, so that equivalent texts compare equal.
    #[must_use]
    pub fn without_lines(self) -> Self {
        Self::from_open(&self.to_open().without_lines())
    }

    /// Returns the number of the caption that has this name or number, such as `takeover` or `3`. The body's captions
    /// and prompts count from 1, as on the timeline.
    pub fn caption_number(&self, name_or_number: &str) -> Option<usize> {
        self.to_open().caption_number(name_or_number)
    }

    /// Iterates over the body's numbered captions, and yields the name of each.
    pub fn caption_names(&self) -> impl Iterator<Item = Option<&str>> {
        let captions = self.body.iter().filter(|line| line.what.to_open().as_caption().is_some());
        captions.map(|line| line.what.caption_name())
    }

    /// Iterates over the commands of the body.
    pub fn commands(&self) -> impl Iterator<Item = &Command> {
        self.body.iter().filter_map(|line| match &line.what {
            Statement::Command(command) => Some(command),
            _ => None,
        })
    }
}

impl ScriptLine {
    /// Returns the earliest moment that the next line may name; the parser rejects earlier times. `reached` is the same
    /// bound for this line. An open-ended `run` counts as taking no time.
    pub fn reaches(&self, reached: Moment) -> Moment {
        self.to_open().reaches(reached)
    }
}

impl Statement {
    /// Returns the text that the page shows from this line on, without what follows a caption, or a budget.
    pub fn caption(&self) -> Option<Cow<'_, Bilingual>> {
        self.to_open().shown_text().cloned().map(Cow::Owned)
    }

    /// Returns the name of a `caption` or a `prompt`, if it has one.
    pub fn caption_name(&self) -> Option<&str> {
        self.stored(self.to_open().as_caption()?.name.as_deref()?)
    }
}

impl Expectation {
    /// Returns the expectation that confirms a search's finding at the end of its schedule. Returns `None` if no
    /// expectation can express a finding for this question.
    pub fn answering(question: &Question) -> Option<Expectation> {
        Some(Self::from_open(&open::Expectation::answering(question)?, &Settings::defaults(1)))
    }

    /// Whether it asserts that a property is broken, including a rule that is a property, such as `linearizable`.
    pub fn is_violation(&self) -> bool {
        self.to_open().is_violation()
    }
}
