//! The puzzles that the page offers, from the easiest of each protocol to the hardest.
//!
//! A text has the rules as its `about`, and the takeaway as its `because`. It has no solution, because the page
//! searches for one. `tests/puzzles.rs` proves each budget.

use super::{Lesson, lessons};
use paxos_session::part;

#[derive(PartialEq, Eq, Debug)]
pub struct Puzzle {
    /// The file stem. It must not change, because addresses and stored progress contain it.
    pub id: &'static str,
    /// The puzzles of one protocol have the same number.
    pub group: u8,
    lesson: &'static str,
}

/// Lists each group's puzzles, each with the id of its lesson.
macro_rules! puzzles {
    ($($group:literal { $($id:literal: $lesson:literal,)* })*) => {
        pub const PUZZLES: &[Puzzle] = &[$($(Puzzle { id: $id, group: $group, lesson: $lesson },)*)*];

        /// The texts stand apart, so that the course can list the puzzles without downloading them.
        fn text_of(id: &str) -> &'static str {
            match id {
                $($($id => include_str!(concat!($id, ".paxos")),)*)*
                _ => unreachable!("each puzzle has a text"),
            }
        }
    };
}

puzzles! {
    1 {
        "green-wins": "second-proposer",
        "nobody-knows": "two-of-three",
        "change-of-mind": "second-proposer",
        "lone-vote": "two-reports",
        "overturn": "after-a-crash",
        "blank-disk": "dead-disk",
        "broken-promise": "kept-promise",
        "two-of-three": "two-reports",
    }
    2 {
        "split-vote": "one-vote",
        "two-leaders": "new-term",
        "one-term": "one-vote",
        "longest-log": "who-may-lead",
        "one-message": "three-copies",
        "stale-read": "linearizable",
        "figure-8": "old-command",
    }
    3 {
        "same-error": "connection-loss",
        "back-in-time": "read-after-write",
        "two-holders": "sleeping-holder",
        "newest-history": "next-leader",
    }
}

impl Puzzle {
    pub fn text(&self) -> &'static str {
        part::puzzles(|| text_of(self.id))
    }

    /// The search has its own copy of the texts, so that it needs none of a puzzle's code.
    pub(super) fn searched_text(&self) -> &'static str {
        text_of(self.id)
    }

    /// Returns the lesson that teaches the same point.
    pub fn lesson(&self) -> &'static Lesson {
        lessons().find(|lesson| lesson.id == self.lesson).expect("each puzzle names a lesson")
    }

    /// Returns the puzzle's number, from 1.
    pub fn number(&self) -> usize {
        PUZZLES.iter().take_while(|other| other.id != self.id).count() + 1
    }
}
