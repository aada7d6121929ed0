//! Marks a learner's code with *Test*, which takes seconds for each learner and can be done in slices.

use super::{ClassMarker, Mark, Outcome, Rejection};
use crate::chaos::{NodeTest, TEST_SEED, TestVerdict};
use crate::engine::world::Violation;
use crate::i18n::Lang;
use crate::i18n::code::{code_violation_text, stall_text};
use crate::i18n::fill::fill;
use crate::i18n::marking::MarkingWords;
use crate::i18n::naming::with_thousands_separators;
use crate::scenario::Scenario;
use crate::session::TestEvidence;

/// A mark that may still wait for the test of the learner's code.
pub(crate) struct PendingMark {
    pub(super) mark: Mark,
    pub(super) test: Option<NodeTest>,
    pub(super) lang: Lang,
}

impl ClassMarker {
    /// Whether the task is to write code that passes *Test*.
    pub fn tests_code(&self) -> bool {
        self.handout.settings.protocol.runs_code() && !self.handout.asks_anything()
    }

    /// Whether the scenario belongs to another task. Only the title tells two tasks of writing code apart.
    pub(super) fn is_other_code_task(&self, scenario: &Scenario) -> bool {
        self.tests_code() && !(scenario.settings.protocol.runs_code() && scenario.title == self.handout.title)
    }

    /// Prepares the test of the learner's code in the teacher's scenario.
    pub(super) fn test_of(&self, handed_in: &Scenario) -> Result<NodeTest, Rejection> {
        let mut scenario = self.handout.clone();
        let is_ours =
            !self.is_other_code_task(handed_in) && scenario.settings.set_code(handed_in.settings.code()).is_ok();
        let test = is_ours.then(|| NodeTest::new(&scenario, TEST_SEED)).flatten();
        test.ok_or_else(|| (Outcome::ChangedTask, self.words().other_code.to_owned()))
    }
}

impl PendingMark {
    /// Does about this much of the test's work. Returns the mark once it is final.
    pub fn advance(&mut self, work: u64) -> Option<Mark> {
        let mut mark = self.mark.clone();
        let Some(test) = &mut self.test else { return Some(mark) };
        let note = match test.advance(work)? {
            TestVerdict::FoundNothing => {
                let runs = with_thousands_separators(test.progress().runs as f64);
                fill(MarkingWords::of(self.lang).found_nothing, &[("runs", &runs)])
            }
            TestVerdict::Found(finding) => {
                mark.outcome = Outcome::Unsolved;
                match TestEvidence::of(&finding.scenario, finding.failure) {
                    Some(TestEvidence::Violation(Violation::Code(found))) => code_violation_text(self.lang, &found),
                    Some(TestEvidence::Stalled(stall)) => stall_text(self.lang, &stall),
                    _ => finding.failure.word().to_owned(),
                }
            }
        };
        mark.note = [mark.note, note].join(self.lang.pick(" ", "")).trim_start().to_owned();
        Some(mark)
    }
}
