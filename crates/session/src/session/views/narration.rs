//! The texts that a run has reached, with the part that each plays in the scenario.

use crate::scenario::Statement;
use crate::session::Words;
use crate::session::branches::branch::Branch;
use paxos_engine::sim::{Command, Moment};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TextKind {
    Caption,
    /// The question with this [`number`](crate::session::QuestionView::number).
    Question(usize),
    Exercise,
}

pub struct NarratedText<'a> {
    pub kind: TextKind,
    pub words: &'a Words,
    /// The index of its line in the branch.
    pub line: usize,
    /// The number of events before it.
    pub position: usize,
    pub moment: Moment,
    /// Whether the first expectation after the text is about the comparison run. `None` if the next text comes first.
    pub is_about_comparison: Option<bool>,
    /// The command that a `prompt` leaves to the learner.
    pub prompted: Option<&'a Command>,
}

impl Branch {
    pub(in crate::session) fn narration(&self) -> Vec<NarratedText<'_>> {
        let questions = self.questions();
        let statements = || self.lines.iter().map(|line| &line.item.what);
        let lines = statements().enumerate().filter(|(_, statement)| statement.shown_text().is_some());
        let texts = lines.zip(self.history().captions()).map(|((line, statement), (position, moment, words))| {
            let kind = match questions.binary_search_by_key(&line, |question| question.index) {
                _ if statement.is_exercise() => TextKind::Exercise,
                Ok(number) => TextKind::Question(number),
                Err(_) => TextKind::Caption,
            };
            let following = || statements().skip(line + 1).take_while(|statement| statement.shown_text().is_none());
            let prompted = following().find_map(|next| match (statement, next) {
                (Statement::Prompt(_), Statement::Command(command)) => Some(command),
                _ => None,
            });
            let is_about_comparison = following().find_map(|statement| match statement {
                Statement::Expect(expectation) => Some(expectation.is_beside()),
                _ => None,
            });
            NarratedText { kind, words, line, position: *position, moment: *moment, is_about_comparison, prompted }
        });
        texts.collect()
    }
}
