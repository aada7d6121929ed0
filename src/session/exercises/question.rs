//! Questions: the run judges their answers, and records the answer that the learner selects.

use crate::engine::node::Variant;
use crate::engine::sim::{Moment, RunLength};
use crate::scenario::{
    Answer, AnswerTarget, Bilingual, ComparisonMode, Expectation, QuestionLines, Scenario, ScriptLine, Statement,
};
use crate::session::branches::branch::{Branch, BranchLine};
use crate::session::views::build_view;
use crate::session::{LinkOptions, MAX_TASK_EVENTS, Session, Words};
use std::rc::Rc;

/// A question and its judged answers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuestionView {
    /// The index among the questions of the branch.
    pub number: usize,
    /// The 1-based line number, or 0 if the scenario was not parsed from text.
    pub line: u32,
    pub words: Words,
    /// The event count and moment at which the run stops to ask.
    pub asked_at: (usize, Moment),
    /// Where the right answer is judged or, without one, the last answer.
    pub decided_at: (usize, Moment),
    pub answers: Vec<AnswerView>,
    /// The index of the right answer, or `None` unless exactly one answer holds.
    pub right: Option<usize>,
    /// The index of the learner's answer.
    pub picked: Option<usize>,
}

/// A possible answer and its result.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AnswerView {
    pub line: u32,
    /// The answer's text or, without one, the name of its target.
    pub words: Words,
    pub target: Option<AnswerTarget>,
    pub expectation: Expectation,
    pub holds: bool,
    /// The event count and moment at which the answer is judged.
    pub judged_at: (usize, Moment),
    /// The reason for the result: what is true at that moment.
    pub facts: Vec<Expectation>,
    /// The mistake that would make this answer right.
    pub mistake: Option<Variant>,
}

impl Branch {
    pub fn questions(&self) -> Vec<QuestionLines<'_>> {
        QuestionLines::all(self.lines.iter().map(|line| &line.item))
    }
}

impl Session {
    /// Returns the questions of the current branch, including those after the cursor.
    ///
    /// Each call plays a copy of the run up to the last answer. A question is left out if it has no answers, or if they
    /// lie beyond [`MAX_TASK_EVENTS`] events.
    pub fn questions(&self) -> Vec<QuestionView> {
        let last = self.branch().lines.iter().rposition(|line| matches!(line.item.what, Statement::Answer(_)));
        last.map_or_else(Vec::new, |last| self.judge_questions(last))
    }

    fn judge_questions(&self, last_answer: usize) -> Vec<QuestionView> {
        let mut played = self.clone();
        played.play_past(last_answer, MAX_TASK_EVENTS);
        let questions = played.branch().questions();
        questions.iter().enumerate().filter_map(|(number, lines)| played.question_view(number, lines)).collect()
    }

    fn question_view(&self, number: usize, lines: &QuestionLines<'_>) -> Option<QuestionView> {
        let answers = lines.answers.iter().map(|(index, answer)| self.answer_view(*index, answer));
        let answers = answers.collect::<Option<Vec<_>>>()?;
        let mut holding = (0..answers.len()).filter(|number| answers[*number].holds);
        let right = holding.next().filter(|_| holding.next().is_none());
        Some(QuestionView {
            number,
            line: self.branch().lines[lines.index].item.line,
            words: build_view::words(lines.text),
            asked_at: self.branch().reached_at(lines.index)?,
            decided_at: right.map_or(answers.last(), |right| answers.get(right))?.judged_at,
            picked: lines.pick().and_then(|label| lines.find(label)),
            answers,
            right,
        })
    }

    fn answer_view(&self, index: usize, answer: &Answer) -> Option<AnswerView> {
        let Answer { label, expectation, mistake } = answer;
        let (position, _) = self.run_of(expectation).branch().reached_at(index)?;
        let words = build_view::words(&match &label.target {
            Some(target) if label.text == Bilingual::default() => Bilingual { en: Some(target.to_string()), zh: None },
            _ => label.text.clone(),
        });
        let proposed = || self.scenario.requests().into_iter().find(|(_, value)| value.as_str() == words.en);
        let (holds, facts) = self.judge_at(expectation, position);
        Some(AnswerView {
            line: self.branch().lines[index].item.line,
            target: label.target.clone().or_else(|| proposed().map(|(_, value)| AnswerTarget::Value(value))),
            words,
            expectation: expectation.clone(),
            holds,
            judged_at: self.branch().reached_at(index)?,
            facts,
            mistake: *mistake,
        })
    }

    /// Returns the author's reasons for the answers to a question, each with the index of its answer.
    pub fn reasons(&self, question: usize) -> Vec<(usize, Words)> {
        let reasons = self.branch().questions().into_iter().nth(question).into_iter().flat_map(|asked| asked.reasons);
        reasons.map(|(answer, text)| (answer, build_view::words(text))).collect()
    }

    /// Records the learner's answer as a line below the question, so that texts and links carry it. Clears the redo
    /// stack.
    ///
    /// Returns false if there is no such answer, the question is answered already, or the text is full.
    pub fn pick(&mut self, question: usize, answer: usize) -> bool {
        let Some(edited) = self.with_pick_line(question, answer) else { return false };
        // The timelines refer to lines by index, so replay them.
        let replayed = Session::restore(edited.to_link(LinkOptions { all_branches: true, here: true })).session;
        *self = Session { scenario: Rc::clone(&self.scenario), ..replayed };
        true
    }

    /// Returns a copy with the learner's line in every branch that has the question. The copy is fit only for export.
    fn with_pick_line(&self, question: usize, answer: usize) -> Option<Session> {
        let asked = self.branch().questions().into_iter().nth(question).filter(|asked| asked.picks.is_empty())?;
        let mut label = asked.answers.get(answer)?.1.label.clone();
        label.text.zh.take_if(|_| label.text.en.is_some());
        let line = BranchLine::scripted(&ScriptLine { at: None, what: Statement::Pick(label), line: 0 });
        let mut edited = self.clone();
        for branch in &mut edited.branches {
            let same = branch.questions().get(question).filter(|same| same.text == asked.text).map(|same| same.index);
            if let Some(index) = same {
                branch.lines.insert(index + 1, line.clone());
                branch.shared += usize::from(index < branch.shared);
            }
        }
        edited.check_text_capacity().is_ok().then_some(edited)
    }

    /// Returns this run beside the run in which the answer would be right, with the cursor at the question. Returns
    /// `None` unless the answer names a mistake.
    pub fn beside_mistake(&self, question: usize, answer: usize) -> Option<Session> {
        let asked = self.branch().questions().into_iter().nth(question)?;
        let mistake = asked.answers.get(answer)?.1.mistake?;
        let mut scenario = Scenario { checked: Vec::new(), branches: Vec::new(), ..(*self.scenario).clone() };
        scenario.settings.beside = Some(ComparisonMode::Variant(mistake));
        let lines = self.branch().lines.iter().take(self.branch().exercise_index().unwrap_or(usize::MAX));
        scenario.body = lines.map(|line| without_question(&line.item)).collect();
        let mut both = Session::new(scenario);
        both.seek_line(asked.index).then_some(both)
    }
}

/// Replaces a line that belongs to a question or to the old comparison run with a line that only keeps its time.
fn without_question(item: &ScriptLine) -> ScriptLine {
    match item.what {
        Statement::Ask(_)
        | Statement::Answer(_)
        | Statement::Because(_)
        | Statement::Pick(_)
        | Statement::Expect(Expectation::Beside(_)) => ScriptLine {
            at: None,
            what: Statement::Run(item.at.map_or(RunLength::Ticks(0), RunLength::To)),
            line: item.line,
        },
        _ => item.clone(),
    }
}
