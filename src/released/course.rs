//! The course: chapters of lessons, exercises and quiz questions.

pub use paxos_presentation::course::{
    Algorithm, Chapter, Lesson, Level, LevelChapter, Panel, Rule, Task, Translated, chapters, exercises, lessons,
    level_chapters, levels, quiz,
};

/// Marks the links that a class has handed in.
pub mod mark {
    use crate::i18n::Lang;
    use crate::session::Session;
    use paxos_presentation::course::mark as open;

    pub use paxos_presentation::course::mark::{
        MAX_LIST_BYTES, MAX_ROWS, Mark, MarkError, Outcome, Submission, read_class_list,
    };

    /// A teacher's scenario, prepared for marking.
    #[derive(Clone, Debug)]
    pub struct ClassMarker(open::ClassMarker);

    impl ClassMarker {
        /// Whether the task is to write code that passes *Test*.
        pub fn tests_code(&self) -> bool {
            self.0.tests_code()
        }

        /// Tests code with the runs of this seed, instead of those that learners see on the page.
        #[must_use]
        pub fn with_seed(self, seed: u64) -> Self {
            Self(self.0.with_seed(seed))
        }

        /// Prepares the scenario of `task`, ignoring any moves, answers and branches in it. Notes are written in
        /// `lang`.
        ///
        /// # Errors
        /// Fails if the scenario asks nothing, cannot be solved or has a flaw.
        pub fn new(task: &Session, lang: Lang) -> Result<Self, MarkError> {
            open::ClassMarker::new(task.as_open(), lang).map(Self)
        }

        pub fn question_count(&self) -> usize {
            self.0.question_count()
        }

        /// Returns the `N` of `moves N`, or `None` if the scenario has no exercise, or is an impossible puzzle.
        pub fn moves_allowed(&self) -> Option<u32> {
            self.0.moves_allowed()
        }

        pub fn mark(&self, submission: &Submission) -> Mark {
            self.0.mark(submission)
        }

        /// Whether the row has a link other than the one that the teacher handed out.
        pub fn has_own_link(&self, submission: &Submission) -> bool {
            self.0.has_own_link(submission)
        }

        /// Formats a mark's counts, such as `4 of 4`: first the right answers, then the moves, if the scenario has
        /// them.
        pub fn scores(&self, mark: &Mark) -> Vec<String> {
            self.0.scores(mark)
        }

        /// Says how many learners solved the task.
        pub fn summary(&self, marks: &[Mark]) -> String {
            self.0.summary(marks)
        }

        /// Like [`Self::with_seed`], but the code must pass with each seed. One seed may miss a rare bug.
        ///
        /// # Panics
        /// Panics without a seed.
        #[must_use]
        pub fn with_seeds(self, seeds: &[u64]) -> Self {
            Self(self.0.with_seeds(seeds))
        }
    }

    /// Returns a header row and one row for each mark. Counts have their own columns, because a spreadsheet would read
    /// `3/4` as a date.
    pub fn to_csv(marker: &ClassMarker, marks: &[Mark]) -> String {
        open::to_csv(&marker.0, marks)
    }
}
