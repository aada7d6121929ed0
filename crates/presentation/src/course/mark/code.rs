//! Marks a learner's code with *Test*, which takes seconds for each learner and can be done in slices.

use super::{ClassMarker, Outcome, Rejection};
use crate::i18n::Lang;
use crate::i18n::code::{code_violation_text, stall_text, too_slow_text};
use crate::i18n::fill::fill;
use crate::i18n::marking::MarkingWords;
use crate::i18n::naming::with_thousands_separators;
use paxos_engine::world::Violation;
use paxos_session::TestEvidence;
use paxos_session::chaos::{NodeTest, TestFinding, TestVerdict};
use paxos_session::scenario::Scenario;

/// The test of one learner's code. The page runs it in the checker's worker.
pub struct CodeTest {
    test: NodeTest,
    lang: Lang,
}

#[derive(serde::Serialize, serde::Deserialize)]
pub struct CodeVerdict {
    pub(super) outcome: Outcome,
    pub(super) note: String,
}

pub fn is_code_task(handout: &Scenario) -> bool {
    handout.settings.protocol.runs_code() && !handout.asks_anything()
}

impl ClassMarker {
    /// Whether the task is to write code that passes *Test*.
    pub fn tests_code(&self) -> bool {
        is_code_task(&self.handout)
    }

    /// Tests code with the runs of this seed, instead of those that learners see on the page.
    #[must_use]
    pub fn with_seed(self, seed: u64) -> Self {
        Self { seed, ..self }
    }

    /// Whether the scenario belongs to another task. Only the title tells two tasks of writing code apart.
    pub(super) fn is_other_code_task(&self, scenario: &Scenario) -> bool {
        self.tests_code() && !(scenario.settings.protocol.runs_code() && scenario.title == self.handout.title)
    }

    /// Returns the teacher's scenario with the learner's code.
    pub(super) fn with_code_of(&self, handed_in: &Scenario) -> Result<Scenario, Rejection> {
        let mut scenario = self.handout.clone();
        let is_ours =
            !self.is_other_code_task(handed_in) && scenario.settings.set_code(handed_in.settings.code()).is_ok();
        if is_ours { Ok(scenario) } else { Err((Outcome::ChangedTask, self.words().other_code.to_owned())) }
    }
}

impl CodeTest {
    pub fn new(scenario: &Scenario, seed: u64, lang: Lang) -> Option<Self> {
        Some(Self { test: NodeTest::new(scenario, seed)?, lang })
    }

    /// Does about this much work. Returns the verdict once there is one.
    pub fn advance(&mut self, work: u64) -> Option<CodeVerdict> {
        let (verdict, words) = (self.test.advance(work)?, MarkingWords::of(self.lang));
        let (outcome, note) = match &verdict {
            TestVerdict::FoundNothing if self.test.is_too_slow() => {
                let why = too_slow_text(self.lang, self.test.progress(), self.test.needed_runs());
                (Outcome::TooSlow, fill(words.too_slow, &[("why", &why)]))
            }
            TestVerdict::FoundNothing => {
                let runs = with_thousands_separators(self.test.progress().counted_runs() as f64);
                (Outcome::Solved, fill(words.found_nothing, &[("runs", &runs)]))
            }
            TestVerdict::Found(finding) => (Outcome::Unsolved, self.failure_text(finding)),
        };
        Some(CodeVerdict { outcome, note })
    }

    fn failure_text(&self, finding: &TestFinding) -> String {
        match TestEvidence::of(&finding.scenario, finding.failure) {
            Some(TestEvidence::Violation(Violation::Code(found))) => code_violation_text(self.lang, &found),
            Some(TestEvidence::Stalled(stall)) => stall_text(self.lang, &stall),
            _ => finding.failure.word().to_owned(),
        }
    }

    /// Returns the share of the work that is done.
    pub fn share(&self) -> f64 {
        (self.test.progress().work as f64 / paxos_session::chaos::TEST_WORK as f64).min(1.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::course::levels;
    use crate::course::mark::read_class_list;
    use paxos_session::Session;
    use paxos_session::scenario::link::{RunLink, encode};
    use paxos_session::scenario::{format, parse};

    #[test]
    fn code_that_is_sent_as_text_and_tested_in_slices_gets_the_mark_of_the_command_line() {
        let level = &levels()[0];
        let mut scenario = parse(level.text).expect("a level");
        let marker = ClassMarker::new(&Session::new(scenario.clone()), Lang::Zh).expect("a task");
        let unsolved = format!("// Mine.\n{}", scenario.settings.code());
        let solved = include_str!("../levels/paxos.js");
        let cases = [(solved, true), (unsolved.as_str(), false), ("\n\nfunction (", false)];
        // Correct code takes the whole budget of runs, twice.
        for (code, is_solved) in cases.into_iter().skip(crate::long::usual_or_long(1, 0)) {
            scenario.settings.set_code(code).expect("short code");
            let link = encode(&RunLink::unplayed(scenario.clone(), 0)).expect("a link");
            let rows = read_class_list(&format!("s01\thttps://example.org/#{link}")).expect("a list");
            let (mark, untested) = marker.begin(&rows[0]);
            let sent = parse(&format(&untested.expect("code to test"))).expect("a scenario");
            let mut test = CodeTest::new(&sent, marker.seed, Lang::Zh).expect("a test");
            let verdict = std::iter::repeat_with(|| test.advance(500)).flatten().next().expect("a verdict");
            let mark = marker.with_verdict(mark, verdict);
            assert_eq!(mark.is_solved(), is_solved, "{}", mark.note);
            assert_eq!(mark, marker.mark(&rows[0]));
        }
    }
}
