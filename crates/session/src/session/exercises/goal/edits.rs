//! Looks for the goals of a puzzle by trying its edits.

use super::{GoalSolution, GoalStrategy, GoalVerdict};
use crate::session::Slice;
use crate::session::puzzles::{PuzzleSearch, PuzzleVerdict};

/// A slice of events takes about as long as this many states of the other strategies.
const STATES_PER_SLICE: usize = 100;

impl GoalStrategy for PuzzleSearch {
    fn advance(&mut self, budget: usize) -> Option<GoalVerdict> {
        let verdict = (0..budget.div_ceil(STATES_PER_SLICE)).find_map(|_| self.advance(&mut Slice::default()))?;
        Some(match self.solutions().first() {
            Some(solution) => {
                let moves = solution.moves.clone();
                GoalVerdict::Reached(GoalSolution { moves, is_shortest: true })
            }
            None if verdict == PuzzleVerdict::Unsolvable => GoalVerdict::Unreachable,
            None => GoalVerdict::Undecided,
        })
    }

    fn state_count(&self) -> u64 {
        self.tries() as u64
    }
}
