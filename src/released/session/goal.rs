//! The search for moves that meet a run's goals.

use super::{CheckFrom, GoalOptions, GoalVerdict, Session};
use crate::scenario::{Expectation, Scenario, Settings};
use paxos_engine::node::{NodeId, Value};
use paxos_engine::search::SearchBudget;
use paxos_session::{self as open, TimedMove};
use std::fmt;

impl Session {
    /// Prepares a search for the exercise's goals. Without an exercise, the goal is a state that meets all
    /// expectations. In an exercise, [`CheckFrom::Start`] means the `ask` line.
    ///
    /// # Errors
    /// Fails if the run has no goal that can be searched for.
    pub fn search_goal(&self, from: CheckFrom, options: GoalOptions) -> Result<GoalSearch, GoalRefusal> {
        match self.as_open().search_goal(from, options) {
            Ok(search) => {
                Ok(GoalSearch { scope: GoalScope::from_open(search.scope().clone(), self.settings()), search })
            }
            Err(refusal) => Err(GoalRefusal::from_open(refusal, self.settings())),
        }
    }
}

/// An incremental search. Call [`GoalSearch::advance`] until it returns a verdict.
pub struct GoalSearch {
    search: open::GoalSearch,
    scope: GoalScope,
}

impl GoalSearch {
    /// Explores about `budget` states. Returns the verdict once the search has ended.
    pub fn advance(&mut self, budget: usize) -> Option<&GoalVerdict> {
        self.search.advance(budget)
    }

    /// Returns the verdict so far.
    pub fn verdict(&self) -> &GoalVerdict {
        self.search.verdict()
    }

    pub fn state_count(&self) -> u64 {
        self.search.state_count()
    }

    pub fn scope(&self) -> &GoalScope {
        &self.scope
    }

    /// Formats moves as body lines, with their times if those matter. [`Session::parse_moves`] reads them.
    pub fn script(&self, moves: &[TimedMove]) -> Vec<String> {
        self.search.script(moves)
    }

    /// Returns an ordinary scenario that plays the moves and expects the goal, or `None` if a move is impossible.
    pub fn replay(&self, moves: &[TimedMove]) -> Option<Scenario> {
        Some(Scenario::from_open(&self.search.replay(moves)?))
    }
}

/// What a search looks for, and what it may use.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct GoalScope {
    pub goals: Vec<Expectation>,
    /// In an exercise, each request can be made repeatedly. Otherwise it can be made once.
    pub requests: Vec<(NodeId, Value)>,
    pub allowance: SearchBudget,
    pub is_exercise: bool,
}

impl GoalScope {
    fn from_open(scope: open::GoalScope, settings: &Settings) -> Self {
        Self {
            goals: Expectation::all_from_open(&scope.goals, settings),
            requests: scope.requests,
            allowance: scope.allowance,
            is_exercise: scope.is_exercise,
        }
    }
}

/// The reason why a search for a goal cannot start.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum GoalRefusal {
    NoGoal,
    /// Outside an exercise, a goal can only read the cluster's state.
    NeedsExercise(Expectation),
    TooManyRequests,
}

impl GoalRefusal {
    fn from_open(refusal: open::GoalRefusal, settings: &Settings) -> Self {
        match refusal {
            open::GoalRefusal::NoGoal => Self::NoGoal,
            open::GoalRefusal::NeedsExercise(goal) => Self::NeedsExercise(Expectation::from_open(&goal, settings)),
            open::GoalRefusal::TooManyRequests => Self::TooManyRequests,
        }
    }
}

impl fmt::Display for GoalRefusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoGoal => open::GoalRefusal::NoGoal.fmt(f),
            Self::NeedsExercise(goal) => open::GoalRefusal::NeedsExercise(goal.to_open()).fmt(f),
            Self::TooManyRequests => open::GoalRefusal::TooManyRequests.fmt(f),
        }
    }
}
