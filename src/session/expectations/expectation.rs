//! A scenario's expectations and their results.

use crate::engine::sim::Moment;
use crate::scenario::{Expectation, Statement, format_expectation, format_what};
use crate::session::Session;
use crate::session::branches::branch::Branch;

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

impl Session {
    /// Returns the expectations of the current branch in order, including each `run until` that missed its goal.
    /// Answers and the goals of an exercise are not expectations.
    pub fn expectations(&self) -> Vec<ExpectationView> {
        let branch = self.branch();
        // Look up `expect beside` in the comparison run, which has the same line indices.
        let of = |expectation| self.run_of(expectation).branch();
        let verdict = |branch: &Branch, index| {
            branch.verdicts.iter().find(|(reached, _)| *reached == index).map(|(_, held)| *held)
        };
        let is_in_exercise = |index| branch.exercise_index().is_some_and(|ask| ask < index);
        let goals = self.goal_indices();
        let lines = branch.lines.iter().enumerate().filter(|(index, _)| !goals.contains(index));
        lines
            .filter_map(|(index, line)| match &line.item.what {
                Statement::Expect(expectation) => Some(ExpectationView {
                    line: line.item.line,
                    text: format_expectation(expectation),
                    expectation: expectation.clone(),
                    held: verdict(of(expectation), index),
                    judged_at: of(expectation).reached_at(index),
                }),
                Statement::RunUntil(goal) if verdict(branch, index) == Some(false) && !is_in_exercise(index) => {
                    Some(ExpectationView {
                        line: line.item.line,
                        text: format_what(&line.item.what),
                        expectation: goal.clone(),
                        held: Some(false),
                        judged_at: branch.reached_at(index),
                    })
                }
                _ => None,
            })
            .collect()
    }

    /// If the expectation is a `run until` that gave up, returns the number of ticks that it waited. It waits for less
    /// than [`QUIET_LIMIT_TICKS`](crate::engine::sim::QUIET_LIMIT_TICKS) only if nothing more is scheduled.
    pub fn ticks_waited(&self, expected: &ExpectationView) -> Option<u64> {
        let branch = self.branch();
        let (index, line) = branch.lines.iter().enumerate().find(|(index, line)| {
            matches!(&line.item.what, Statement::RunUntil(_))
                && line.item.line == expected.line
                && format_what(&line.item.what) == expected.text
                && branch.reached_at(*index) == expected.judged_at
        })?;
        let end_of = |index: usize| match branch.lines[index].item.what {
            Statement::Command(_) => self.event_of_line(index),
            _ => branch.reached_at(index),
        };
        let previous = (0..index).rev().find_map(end_of).map(|(_, moment)| moment);
        let start = line.item.at.or(previous).unwrap_or_default();
        Some(expected.judged_at?.1.tick.saturating_sub(start.tick))
    }
}
