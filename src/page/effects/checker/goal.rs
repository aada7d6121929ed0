//! Sends the search for an exercise's goal to the checker. Its reports go to a callback instead of the Check dialog.

use super::{message, next_id, number, set, text};
use crate::page::effects::RunController;
use crate::page::state::checks::CheckControl;
use std::cell::RefCell;
use wasm_bindgen::JsValue;
use yew::Callback;

/// With these limits, a hint takes only seconds and fits in a phone's memory.
const MAX_STATES: u32 = 3_000_000;
const MAX_SIMULATED_EVENTS: u32 = 300_000;
const MAX_MEGABYTES: u32 = 400;

/// A report of the checker. The numbers count states.
pub enum GoalSearchReport {
    Progress(f64),
    /// The moves as script lines.
    Reached(String),
    Unreachable(f64),
    Undecided(f64),
    /// The error, or `None` if the checker failed to load.
    Failed(Option<String>),
}

thread_local! {
    /// The receiver of each unfinished search, by check id.
    static RECEIVERS: RefCell<Vec<(u32, Callback<GoalSearchReport>)>> = const { RefCell::new(Vec::new()) };
}

/// A running search. Dropping the handle cancels the search and discards its remaining reports.
pub struct GoalSearchHandle {
    id: u32,
    playground: RunController,
}

impl GoalSearchHandle {
    /// Starts a search from the cursor of the run in `link`.
    pub fn start(playground: &RunController, link: &str, receiver: Callback<GoalSearchReport>) -> Self {
        let id = next_id();
        let max_states = if playground.shown().view.manual { MAX_STATES } else { MAX_SIMULATED_EVENTS };
        let message = message(id, "start");
        set(&message, "search", &"goal".into());
        set(&message, "link", &link.into());
        set(&message, "maxStates", &max_states.into());
        set(&message, "maxMegabytes", &MAX_MEGABYTES.into());
        RECEIVERS.with_borrow_mut(|receivers| receivers.push((id, receiver)));
        playground.send(&message);
        Self { id, playground: playground.clone() }
    }
}

impl Drop for GoalSearchHandle {
    fn drop(&mut self) {
        if take_receiver(self.id).is_some() {
            RECEIVERS.with_borrow_mut(|receivers| receivers.push((self.id, Callback::noop())));
            self.playground.control_check(self.id, CheckControl::Cancel);
        }
    }
}

fn take_receiver(id: u32) -> Option<Callback<GoalSearchReport>> {
    RECEIVERS.with_borrow_mut(|receivers| {
        let index = receivers.iter().position(|(known, _)| *known == id)?;
        Some(receivers.swap_remove(index).1)
    })
}

/// Passes a report to its receiver. Returns false if the report belongs to another kind of check.
pub(super) fn deliver(report: &JsValue) -> bool {
    let (id, states) = (number(report, "id") as u32, number(report, "states"));
    let Some(receiver) = take_receiver(id) else { return false };
    receiver.emit(match (text(report, "kind").as_deref(), text(report, "verdict").as_deref()) {
        (Some("progress"), _) => {
            RECEIVERS.with_borrow_mut(|receivers| receivers.push((id, receiver.clone())));
            GoalSearchReport::Progress(states)
        }
        (Some("result"), Some("reached")) => GoalSearchReport::Reached(text(report, "script").unwrap_or_default()),
        (Some("result"), Some("unreachable")) => GoalSearchReport::Unreachable(states),
        (Some("result"), _) => GoalSearchReport::Undecided(states),
        (Some("unloaded"), _) => GoalSearchReport::Failed(None),
        _ => GoalSearchReport::Failed(text(report, "message")),
    });
    true
}
