//! Does long work between the browser's frames.

use crate::page::browser::platform;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// Calls `work` in one task after another until it returns true, and then renders again. Another job cancels that.
#[hook]
pub fn use_slices<Job>(job: Option<Job>, work: fn(&Job) -> bool)
where
    Job: Clone + PartialEq + 'static,
{
    let render = use_force_update();
    use_effect_with(job, move |job| {
        let is_wanted = Rc::new(Cell::new(true));
        if let Some(job) = job.clone() {
            go_on(Box::new(move || work(&job)), Rc::clone(&is_wanted), render);
        }
        move || is_wanted.set(false)
    });
}

fn go_on(work: Box<dyn Fn() -> bool>, is_wanted: Rc<Cell<bool>>, render: UseForceUpdateHandle) {
    platform::soon(move || {
        if !is_wanted.get() {
            return;
        }
        if work() {
            // The render gets a task of its own.
            platform::soon(move || render.force_update());
        } else {
            go_on(work, is_wanted, render);
        }
    });
}
