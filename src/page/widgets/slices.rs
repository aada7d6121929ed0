//! Lets a component do long work between the browser's frames.

use crate::page::browser::background::{self, Urgency};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// Repeats `step` in the background until it returns true, and then renders again. Another job cancels that.
#[hook]
pub fn use_slices<Job>(job: Option<Job>, step: fn(&Job) -> bool)
where
    Job: Clone + PartialEq + 'static,
{
    use_slices_with(Urgency::Usual, job, step);
}

#[hook]
pub fn use_slices_with<Job>(urgency: Urgency, job: Option<Job>, step: fn(&Job) -> bool)
where
    Job: Clone + PartialEq + 'static,
{
    let render = use_force_update();
    use_effect_with(job, move |job| {
        let is_wanted = Rc::new(Cell::new(true));
        if let Some(job) = job.clone() {
            start(urgency, Box::new(move || step(&job)), Rc::clone(&is_wanted), render);
        }
        move || is_wanted.set(false)
    });
}

fn start(urgency: Urgency, step: Box<dyn Fn() -> bool>, is_wanted: Rc<Cell<bool>>, render: UseForceUpdateHandle) {
    background::repeat(urgency, move || {
        let is_done = is_wanted.get() && step();
        if is_done {
            let render = render.clone();
            background::once(urgency, move || render.force_update());
        }
        is_done || !is_wanted.get()
    });
}
