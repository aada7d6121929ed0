//! The reasons why a user may not give a command or make an edit.

use super::error::AGAINST_RULES;
use super::{CommandError, ExerciseRule};
use std::fmt;

/// Why a user's command or edit is refused. Unlike [`CommandError`], this type is open.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Refusal {
    /// The command is impossible, or exceeds a limit of the run or of its exercise.
    Command(CommandError),
    /// A move in an exercise is `lose` or `delay`.
    FutureMessage,
    /// A lesson's task does not need the command.
    NotInLesson,
    OverBudget,
    /// The edit would change a puzzle's own line, or a message that the puzzle does not show.
    Locked,
    /// A puzzle takes no command at the cursor.
    NoEdit,
}

impl Refusal {
    /// Returns a stable error code for programs.
    pub fn word(&self) -> &'static str {
        match self {
            Self::Command(error) => error.word(),
            _ => AGAINST_RULES,
        }
    }
}

impl From<CommandError> for Refusal {
    fn from(error: CommandError) -> Self {
        Self::Command(error)
    }
}

impl From<ExerciseRule> for Refusal {
    fn from(rule: ExerciseRule) -> Self {
        Self::Command(CommandError::AgainstRules(rule))
    }
}

/// English text for programs and tests. The page uses its own translations.
impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Command(error) => return error.fmt(f),
            Self::FutureMessage => {
                "a move in an exercise cannot wait for a later message: use “drop” or “hold” once the message is in flight"
            }
            Self::NotInLesson => "in this lesson, you can only deliver messages, fire timers and crash servers",
            Self::OverBudget => "the puzzle’s budget does not allow this edit",
            Self::Locked => "this part of the puzzle is given, and cannot be changed",
            Self::NoEdit => "the moves of a puzzle are edits of its flow",
        })
    }
}

impl std::error::Error for Refusal {}
