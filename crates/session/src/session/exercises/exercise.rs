//! The state of an exercise and its goals.

use crate::scenario::{Ask, Expectation, Statement};
use crate::session::branches::branch::Branch;
use crate::session::history::build_view;
use crate::session::{Session, Words};
use paxos_engine::sim::{Command, Moment, RunLength};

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

/// When a goal is judged.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GoalTiming {
    /// The goal has no time, so the state at the cursor counts.
    Open,
    /// The goal's line lies after the cursor. Its moment is unknown if it depends on the run.
    Pending(Option<Moment>),
    Judged(Moment),
}

impl GoalView {
    /// Whether the goal holds and is not waiting for its time.
    pub fn is_met(&self) -> bool {
        self.holds && !matches!(self.timing, GoalTiming::Pending(_))
    }
}

/// The line of a goal.
pub(crate) struct GoalLine<'a> {
    pub index: usize,
    pub expectation: &'a Expectation,
    /// The timing before the run reaches the line.
    pub timing: GoalTiming,
}

impl Branch {
    /// Returns the index of the `ask … moves` line.
    pub fn exercise_index(&self) -> Option<usize> {
        self.lines.iter().position(|line| line.item.what.is_exercise())
    }

    pub fn goals(&self, manual: bool) -> Vec<GoalLine<'_>> {
        let Some(ask) = self.exercise_index() else { return Vec::new() };
        let written = self.lines[..=ask].iter().fold(Moment::default(), |reached, line| line.item.reaches(reached));
        let start = self.reached_at(ask).map_or(written, |(_, moment)| moment.max(written));
        let (mut goals, mut due, mut is_timed) = (Vec::new(), Some(start), false);
        for (index, line) in self.lines.iter().enumerate().skip(ask).filter(|(_, line)| !line.is_manual) {
            let is_command = matches!(line.item.what, Statement::Command(_));
            let takes_unknown_time =
                matches!(line.item.what, Statement::Run(RunLength::Quiet) | Statement::RunUntil(_))
                    || (is_command && manual && line.item.at.is_none());
            due = line.item.at.or(due).map(|from| line.item.reaches(from)).filter(|_| !takes_unknown_time);
            is_timed |= is_command || due.is_none_or(|due| due > start);
            if let Statement::Expect(expectation) = &line.item.what {
                let timing = if is_timed { GoalTiming::Pending(due) } else { GoalTiming::Open };
                goals.push(GoalLine { index, expectation, timing });
            }
        }
        goals
    }
}

impl GoalLine<'_> {
    pub fn is_past(&self, lines_done: usize) -> bool {
        self.timing != GoalTiming::Open && self.index < lines_done
    }
}

pub(super) fn exercise_view(run: &Session, ask: usize) -> Option<ExerciseView> {
    let (branch, done) = (run.branch(), run.lines_done());
    let item = &branch.lines[ask].item;
    let Statement::Ask(Ask { text, kind }) = &item.what else { return None };
    let goals: Vec<_> = run.goal_lines().iter().map(|goal| goal_view(run, goal)).collect();
    let is_played = ask < done && branch.moves().all(|(index, _)| index < done);
    Some(ExerciseView {
        line: item.line,
        words: build_view::words(text),
        asked_at: branch.reached_at(ask),
        started: ask < done,
        moves: branch.counted_moves().map(|(_, command)| command.clone()).collect(),
        moves_allowed: kind.enough_moves(),
        solved: is_played && !goals.is_empty() && goals.iter().all(GoalView::is_met),
        missed: goals.iter().any(|goal| !goal.holds && matches!(goal.timing, GoalTiming::Judged(_))),
        goals,
    })
}

fn goal_view(run: &Session, goal: &GoalLine<'_>) -> GoalView {
    let subject = run.run_of(goal.expectation);
    let (position, timing) = match subject.branch().reached_at(goal.index).filter(|_| goal.is_past(run.lines_done())) {
        Some((position, moment)) => (position, GoalTiming::Judged(moment)),
        None => (subject.cursor().position, goal.timing),
    };
    let (holds, facts) = run.judge_at(goal.expectation, position);
    let line = run.branch().lines[goal.index].item.line;
    GoalView { line, expectation: goal.expectation.clone(), holds, timing, facts }
}
