//! Builds the views and metadata that the page displays from the session.

use crate::scenario::What;
use crate::session::{EventView, Session, View};
use crate::ui::beside::look_beside;
use crate::ui::model::Shared;
use crate::ui::running::{BesideHistory, RunningSession};
use crate::ui::stage::MOST_DRAWN;
use crate::ui::store::{Facts, Shown};
use std::rc::Rc;

/// Adds the comparison run, if any. `stamp` is the main history's stamp. `old` is the previous state, if its views can
/// be reused.
pub(super) fn with_beside(session: &Rc<RunningSession>, shown: Shown, stamp: u64, old: Option<&Shown>) -> Shown {
    let running = session.0.borrow();
    if running.beside().is_none() {
        return shown;
    }
    let source = Rc::new(BesideHistory(session.clone()));
    let beside = look_beside(&running, source, &shown, stamp, old.and_then(|old| old.beside.as_deref()));
    Shown { beside, ..shown }
}

/// Returns the view at the cursor, the view before the last event, and that event. `old` is the previous view, which
/// saves a replay after a single step. It must belong to the same history.
pub fn look(
    session: &Session,
    old: Option<&Shared<View>>,
) -> (Shared<View>, Option<Shared<View>>, Option<Shared<EventView>>) {
    let view = Shared::new(session.sampled_view(None, MOST_DRAWN));
    let Some(last) = view.position.checked_sub(1) else { return (view, None, None) };
    let event = session.history().event(last).map(Shared::from);
    let before = match old {
        Some(old) if old.position == last => old.clone(),
        _ => Shared::new(session.sampled_view(Some(last), MOST_DRAWN)),
    };
    (view, Some(before), event)
}

pub(super) fn facts_of(session: &Session, run: u32) -> Facts {
    let scenario = session.scenario();
    let captioned = scenario.body.iter().any(|item| matches!(item.what, What::Caption(_)));
    Facts { run, title: scenario.title.clone(), about: scenario.about.clone(), captioned }
}
