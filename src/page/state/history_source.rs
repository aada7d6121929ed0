//! Lends the histories of the main and comparison runs to components without copying them.

use super::model::{HistoryHandle, HistorySource, Shared};
use paxos_session::views::outline::Outline;
use paxos_session::{RunHistory, Session};
use std::cell::RefCell;
use std::rc::Rc;

/// The open session. Lends the history of the main run.
pub(crate) struct RunningSession(pub RefCell<Session>);

impl HistorySource for RunningSession {
    fn read(&self, with: &mut dyn FnMut(RunHistory<'_>)) {
        if let Ok(session) = self.0.try_borrow() {
            with(session.history());
        }
    }
}

/// Returns a handle to the history that an outline has played ahead.
pub(crate) fn outline_history(outline: &Shared<Outline>) -> HistoryHandle {
    // The handle keeps the outline alive, so no other outline can have its address.
    HistoryHandle::new(Rc::new(outline.clone()), !(std::ptr::from_ref::<Outline>(outline).addr() as u64))
}

impl HistorySource for Shared<Outline> {
    fn read(&self, with: &mut dyn FnMut(RunHistory<'_>)) {
        self.history().into_iter().for_each(with);
    }
}

/// Lends the history of the comparison run.
pub(crate) struct ComparisonHistory(pub Rc<RunningSession>);

impl HistorySource for ComparisonHistory {
    fn read(&self, with: &mut dyn FnMut(RunHistory<'_>)) {
        if let Ok(session) = self.0.0.try_borrow()
            && let Some(beside) = session.comparison()
        {
            with(beside.history());
        }
    }
}
