//! Lends the histories of the main and comparison runs to components without copying them.

use super::model::HistorySource;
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
