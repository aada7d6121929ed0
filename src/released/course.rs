//! The course: chapters of lessons, exercises and quiz questions.

pub use paxos_presentation::course::{
    Algorithm, Chapter, Lesson, Level, LevelChapter, Panel, Rule, Task, Translated, chapters, exercises, lessons,
    level_chapters, levels, quiz,
};

pub mod mark {
    pub use paxos_presentation::course::mark::{
        ClassMarker, MAX_LIST_BYTES, MAX_ROWS, Mark, MarkError, Outcome, Submission, read_class_list, to_csv,
    };
}
