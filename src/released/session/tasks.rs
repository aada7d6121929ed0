//! The expectations, questions and exercises of a run.

use super::{Flaw, GoalTiming, Session, Words};
use crate::scenario::link::LinkError;
use crate::scenario::{AnswerTarget, Expectation, Scenario, Settings};
use paxos_engine::node::{NodeId, Variant};
use paxos_engine::search::SearchBudget;
use paxos_engine::sim::{Command, CommandError, Moment};
use paxos_session::{self as open, TimedMove};

impl Session {
    /// Returns to the start of the exercise, in a new branch if the learner has made moves.
    ///
    /// # Errors
    /// Fails if the run has no room for another branch.
    pub fn retry_exercise(&mut self) -> Result<(), CommandError> {
        self.as_open_mut().retry_exercise()
    }

    /// Plays on without further moves until the exercise is decided. Returns whether it is solved.
    pub fn play_to_outcome(&mut self) -> bool {
        self.as_open_mut().play_to_outcome()
    }

    /// Returns the moves of `solution` that the learner has not made yet, if they solve the exercise from the cursor.
    pub fn rest_of_solution(&self, solution: &[TimedMove]) -> Option<Vec<TimedMove>> {
        self.as_open().rest_of_solution(solution)
    }

    /// Parses body lines as moves in this run's cluster. A line without a time follows the previous move at once.
    pub fn parse_moves(&self, lines: &str) -> Option<Vec<TimedMove>> {
        self.as_open().parse_moves(lines)
    }

    /// Returns the questions of the current branch, including those after the cursor.
    ///
    /// Each call plays a copy of the run up to the last answer. A question is left out if it has no answers, or if they
    /// lie beyond [`MAX_TASK_EVENTS`](super::MAX_TASK_EVENTS) events.
    pub fn questions(&self) -> Vec<QuestionView> {
        self.as_open().questions().into_iter().map(|view| QuestionView::from_open(view, self.settings())).collect()
    }

    /// Returns the author's reasons for the answers to a question, each with the index of its answer.
    pub fn reasons(&self, question: usize) -> Vec<(usize, Words)> {
        self.as_open().reasons(question)
    }

    /// Records the learner's answer as a line below the question, so that texts and links carry it. Clears the redo
    /// stack.
    ///
    /// Returns false if there is no such answer, the question is answered already, or the text is full.
    pub fn pick(&mut self, question: usize, answer: usize) -> bool {
        self.as_open_mut().pick(question, answer)
    }

    /// Returns this run beside the run in which the answer would be right, with the cursor at the question. Returns
    /// `None` unless the answer names a mistake.
    pub fn beside_mistake(&self, question: usize, answer: usize) -> Option<Session> {
        self.as_open().beside_mistake(question, answer).map(Self::from_open)
    }

    /// Returns the state of the exercise at the cursor, or `None` if the current branch has no exercise.
    pub fn exercise(&self) -> Option<ExerciseView> {
        Some(ExerciseView::from_open(self.as_open().exercise()?, self.settings()))
    }

    /// Moves the cursor to the start of the exercise. Returns false if there is none.
    pub fn seek_exercise(&mut self) -> bool {
        self.as_open_mut().seek_exercise()
    }

    /// Returns the author's body, without the learner's moves and answers and without branches.
    pub fn handout(&self) -> Scenario {
        Scenario::from_open(&self.as_open().handout())
    }

    /// Returns the link that a learner hands in: the current branch, opening at the cursor.
    ///
    /// # Errors
    /// Fails if the run is too large for a link.
    pub fn hand_in(&self) -> Result<String, LinkError> {
        self.as_open().hand_in()
    }

    /// Returns the scenario's `allow`, minus the faults among the moves before the cursor. Ballots are counted for each
    /// node, by [`Session::ballots_used`].
    pub fn allowance_left(&self) -> SearchBudget {
        self.as_open().allowance_left()
    }

    /// Returns the number of ballots that the moves before the cursor made `node` start.
    pub fn ballots_used(&self, node: NodeId) -> u8 {
        self.as_open().ballots_used(node)
    }

    /// Returns the moves of the first model solution that solves the exercise, each with the moment at which to execute
    /// it. A model solution is a branch of the scenario's text.
    pub fn model_solution(&self) -> Option<Vec<(Moment, Command)>> {
        self.as_open().model_solution()
    }

    /// Judges the author's questions, exercise and model solutions. The learner's moves do not affect the flaws.
    pub fn review(&self) -> Review {
        Review::from_open(self.as_open().review(), self.settings())
    }

    /// Returns the expectations of the current branch in order, including each `run until` that missed its goal.
    /// Answers and the goals of an exercise are not expectations.
    pub fn expectations(&self) -> Vec<ExpectationView> {
        self.as_open()
            .expectations()
            .into_iter()
            .map(|view| ExpectationView::from_open(view, self.settings()))
            .collect()
    }

    /// If the expectation is a `run until` that gave up, returns the number of ticks that it waited. It waits for less
    /// than [`QUIET_LIMIT_TICKS`](paxos_engine::sim::QUIET_LIMIT_TICKS) only if nothing more is scheduled.
    pub fn ticks_waited(&self, expected: &ExpectationView) -> Option<u64> {
        self.as_open().ticks_waited(&expected.to_open())
    }

    /// Returns the actual values at the moment when an expectation failed, written as expectations. The list is empty
    /// unless the expectation failed.
    pub fn actual_values(&self, expected: &ExpectationView) -> Vec<Expectation> {
        Expectation::all_from_open(&self.as_open().actual_values(&expected.to_open()), self.settings())
    }

    /// Returns how many commands the client has completed and accepted after `position` events, or `None` if the client
    /// is down.
    pub fn commands_answered(&self, client: NodeId, position: usize) -> Option<(u64, u32)> {
        self.as_open().commands_answered(client, position)
    }

    pub(super) fn settings(&self) -> &Settings {
        &self.as_open().scenario().settings
    }
}

/// An expectation and its result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExpectationView {
    /// The 1-based line number, or 0 if the scenario was not parsed from text.
    pub line: u32,
    /// The expectation in scenario syntax.
    pub text: String,
    pub expectation: Expectation,
    /// Whether the expectation held, or `None` if the run has not reached it.
    pub held: Option<bool>,
    /// The event count and moment at which the expectation was evaluated.
    pub judged_at: Option<(usize, Moment)>,
}

impl ExpectationView {
    fn to_open(&self) -> open::ExpectationView {
        open::ExpectationView {
            line: self.line,
            text: self.text.clone(),
            expectation: self.expectation.to_open(),
            held: self.held,
            judged_at: self.judged_at,
        }
    }

    fn from_open(view: open::ExpectationView, settings: &Settings) -> Self {
        Self {
            line: view.line,
            text: view.text,
            expectation: Expectation::from_open(&view.expectation, settings),
            held: view.held,
            judged_at: view.judged_at,
        }
    }
}

/// A question and its judged answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuestionView {
    /// The index among the questions of the branch.
    pub number: usize,
    /// The 1-based line number, or 0 if the scenario was not parsed from text.
    pub line: u32,
    pub words: Words,
    /// The event count and moment at which the run stops to ask.
    pub asked_at: (usize, Moment),
    /// Where the right answer is judged or, without one, the last answer.
    pub decided_at: (usize, Moment),
    pub answers: Vec<AnswerView>,
    /// The index of the right answer, or `None` unless exactly one answer holds.
    pub right: Option<usize>,
    /// The index of the learner's answer.
    pub picked: Option<usize>,
}

impl QuestionView {
    fn from_open(view: open::QuestionView, settings: &Settings) -> Self {
        Self {
            number: view.number,
            line: view.line,
            words: view.words,
            asked_at: view.asked_at,
            decided_at: view.decided_at,
            answers: view.answers.into_iter().map(|it| AnswerView::from_open(it, settings)).collect(),
            right: view.right,
            picked: view.picked,
        }
    }
}

/// A possible answer and its result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AnswerView {
    pub line: u32,
    /// The answer's text or, without one, the name of its target.
    pub words: Words,
    pub target: Option<AnswerTarget>,
    pub expectation: Expectation,
    pub holds: bool,
    /// The event count and moment at which the answer is judged.
    pub judged_at: (usize, Moment),
    /// The reason for the result: what is true at that moment.
    pub facts: Vec<Expectation>,
    /// The mistake that would make this answer right.
    pub mistake: Option<Variant>,
}

impl AnswerView {
    fn from_open(view: open::AnswerView, settings: &Settings) -> Self {
        Self {
            line: view.line,
            words: view.words,
            target: view.target,
            expectation: Expectation::from_open(&view.expectation, settings),
            holds: view.holds,
            judged_at: view.judged_at,
            facts: Expectation::all_from_open(&view.facts, settings),
            mistake: view.mistake,
        }
    }
}

/// The state of an exercise at the cursor.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExerciseView {
    /// The 1-based line number, or 0 if the scenario was not parsed from text.
    pub line: u32,
    pub words: Words,
    /// The event count and moment at which the exercise starts, once the run has been simulated that far.
    pub asked_at: Option<(usize, Moment)>,
    /// Whether the cursor has reached the start.
    pub started: bool,
    pub goals: Vec<GoalView>,
    /// The learner's moves in the current branch.
    pub moves: Vec<Command>,
    /// The number of moves that are enough, or `None` for `moves none`. The learner may use more.
    pub moves_allowed: Option<u32>,
    /// Whether every goal is met, and no move lies after the cursor.
    pub solved: bool,
    /// Whether a goal failed when its time came.
    pub missed: bool,
}

impl ExerciseView {
    fn from_open(view: open::ExerciseView, settings: &Settings) -> Self {
        Self {
            line: view.line,
            words: view.words,
            asked_at: view.asked_at,
            started: view.started,
            goals: view.goals.into_iter().map(|it| GoalView::from_open(it, settings)).collect(),
            moves: view.moves,
            moves_allowed: view.moves_allowed,
            solved: view.solved,
            missed: view.missed,
        }
    }
}

/// One goal of an exercise.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GoalView {
    pub line: u32,
    pub expectation: Expectation,
    /// Whether the goal held when it was judged or, until then, whether it holds at the cursor.
    pub holds: bool,
    pub timing: GoalTiming,
    /// The reason for `holds`: what is true at that moment.
    pub facts: Vec<Expectation>,
}

impl GoalView {
    /// Whether the goal holds and is not waiting for its time.
    pub fn is_met(&self) -> bool {
        let expectation = self.expectation.to_open();
        let facts = Vec::new();
        open::GoalView { line: self.line, expectation, holds: self.holds, timing: self.timing, facts }.is_met()
    }

    fn from_open(view: open::GoalView, settings: &Settings) -> Self {
        Self {
            line: view.line,
            expectation: Expectation::from_open(&view.expectation, settings),
            holds: view.holds,
            timing: view.timing,
            facts: Expectation::all_from_open(&view.facts, settings),
        }
    }
}

/// The judged questions and exercise of a scenario's body.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Review {
    pub questions: Vec<QuestionView>,
    /// The end of the exercise without any move.
    pub untouched: Option<ExerciseView>,
    /// The end of the exercise after each model solution, with the index of the solution's branch.
    pub solutions: Vec<(usize, ExerciseView)>,
    /// The end of the exercise after the learner's moves, if the current branch has any.
    pub attempt: Option<ExerciseView>,
    /// What the author has to fix.
    pub flaws: Vec<Flaw>,
}

impl Review {
    fn from_open(view: open::Review, settings: &Settings) -> Self {
        Self {
            questions: view.questions.into_iter().map(|it| QuestionView::from_open(it, settings)).collect(),
            untouched: view.untouched.map(|it| ExerciseView::from_open(it, settings)),
            solutions: view
                .solutions
                .into_iter()
                .map(|(branch, it)| (branch, ExerciseView::from_open(it, settings)))
                .collect(),
            attempt: view.attempt.map(|it| ExerciseView::from_open(it, settings)),
            flaws: view.flaws,
        }
    }
}
