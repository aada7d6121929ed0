//! The question that the user has asked about the run, and its chain.

use super::AppState;
use super::model::Shared;
use paxos_session::Session;
use paxos_session::edits::{Consequence, Edit};
use paxos_session::why::{Chain, Chains, Ghost, Step, Turn};

pub enum WhyAction {
    /// Asks about the outcome of the event with this index.
    AskAt(usize),
    Ask(Step),
    /// Asks about a step of the open chain.
    AskAgain(Step),
    Back,
    Point(Option<usize>),
    Close,
}

#[derive(Clone, PartialEq, Default)]
pub struct Inquiry {
    /// The open chain comes last, after those that led to it.
    chains: Vec<Shared<Chain>>,
    /// Present if an edit has opened the first chain.
    answer: Option<Shared<EditAnswer>>,
    /// The index of the step that the user points at.
    pub pointed: Option<usize>,
}

/// What an edit has changed.
pub struct EditAnswer {
    pub consequence: Consequence,
    pub ghost: Option<Ghost>,
}

impl Inquiry {
    /// Returns what the edit has changed, while its own chain is open.
    pub fn answer(&self) -> Option<&EditAnswer> {
        self.answer.as_deref().filter(|_| self.chains.len() == 1)
    }

    pub fn chain(&self) -> Option<&Shared<Chain>> {
        self.chains.last()
    }

    pub fn has_earlier_question(&self) -> bool {
        self.chains.len() > 1
    }
}

/// Reads the chains of all that the flow shows of a run.
pub fn read_chains<R>(session: &Session, read: impl FnOnce(&Chains<'_>) -> R) -> R {
    let outline = session.outline();
    let history = outline.history().unwrap_or_else(|| session.history());
    let event_count = history.moments().partition_point(|moment| moment.tick <= outline.end);
    read(&Chains::new(history, event_count))
}

impl AppState {
    pub(super) fn update_why(&mut self, action: WhyAction) {
        let mut inquiry = self.page.workbench.inquiry.clone();
        inquiry.pointed = None;
        inquiry.answer.take_if(|_| matches!(action, WhyAction::AskAt(_) | WhyAction::Ask(_)));
        match action {
            WhyAction::AskAt(event) => {
                let outcome_at = |chains: &Chains<'_>| {
                    chains.outcomes().into_iter().rfind(|it| it.event == event && !it.fact.is_state())
                };
                inquiry.chains = Vec::from_iter(self.explain(outcome_at));
            }
            WhyAction::Ask(outcome) => inquiry.chains = Vec::from_iter(self.explain(|_| Some(outcome))),
            WhyAction::AskAgain(step) => inquiry.chains.extend(self.explain(|_| Some(step))),
            WhyAction::Back => _ = inquiry.chains.pop(),
            WhyAction::Point(index) => inquiry.pointed = index,
            WhyAction::Close => inquiry.chains.clear(),
        }
        self.page.workbench.inquiry = inquiry;
    }

    /// Opens the chain from an edit to the outcome that it has changed. `old` is the run before that edit.
    pub(super) fn answer_edit(&mut self, old: &Session, edit: &Edit) {
        let Some(consequence) = old.previewer().and_then(|it| it.preview(edit)).filter(Consequence::is_caused) else {
            return;
        };
        let turn = read_chains(old, |old| read_chains(&self.session(), |new| new.turn(old, &consequence.change)));
        if let Some(Turn { chain, ghost }) = turn {
            let answer = Some(Shared::new(EditAnswer { consequence, ghost }));
            self.page.workbench.inquiry = Inquiry { chains: vec![Shared::new(chain)], answer, pointed: None };
        }
    }

    fn explain(&mut self, find: impl FnOnce(&Chains<'_>) -> Option<Step>) -> Option<Shared<Chain>> {
        self.pause();
        read_chains(&self.session(), |chains| Some(Shared::new(chains.chain(&find(chains)?))))
    }
}
