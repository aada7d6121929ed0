//! A job of the checker whose reports go to a callback instead of the Check dialog.

use super::{message, next_id, number, set, text};
use crate::page::effects::RunController;
use crate::page::state::checks::CheckControl;
use std::cell::RefCell;
use wasm_bindgen::JsValue;
use yew::Callback;

thread_local! {
    /// The receiver of each unfinished job, by check id.
    static RECEIVERS: RefCell<Vec<(u32, Callback<JsValue>)>> = const { RefCell::new(Vec::new()) };
}

/// Dropping the handle cancels the job and discards its remaining reports.
pub struct CheckHandle {
    id: u32,
    playground: RunController,
}

impl CheckHandle {
    /// `www/checker/checking.js` lists the fields of each kind of job.
    pub(super) fn start(playground: &RunController, fields: &[(&str, JsValue)], receiver: Callback<JsValue>) -> Self {
        let id = next_id();
        let message = message(id, "start");
        fields.iter().for_each(|(name, value)| set(&message, name, value));
        RECEIVERS.with_borrow_mut(|receivers| receivers.push((id, receiver)));
        playground.send(&message);
        Self { id, playground: playground.clone() }
    }
}

impl Drop for CheckHandle {
    fn drop(&mut self) {
        if take_receiver(self.id).is_some() {
            RECEIVERS.with_borrow_mut(|receivers| receivers.push((self.id, Callback::noop())));
            self.playground.control_check(self.id, CheckControl::Cancel);
        }
    }
}

fn take_receiver(id: u32) -> Option<Callback<JsValue>> {
    RECEIVERS.with_borrow_mut(|receivers| {
        let index = receivers.iter().position(|(known, _)| *known == id)?;
        Some(receivers.swap_remove(index).1)
    })
}

/// Passes a report to its receiver. Returns false if the report belongs to the Check dialog.
pub(super) fn deliver(report: &JsValue) -> bool {
    let id = number(report, "id") as u32;
    let Some(receiver) = take_receiver(id) else { return false };
    if text(report, "kind").as_deref() == Some("progress") {
        RECEIVERS.with_borrow_mut(|receivers| receivers.push((id, receiver.clone())));
    }
    receiver.emit(report.clone());
    true
}
