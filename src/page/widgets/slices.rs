//! Lets a component do long work between the browser's frames.

use crate::page::browser::background;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// Repeats `step` in the background until it returns true, and then renders again. Another job cancels that.
#[hook]
pub fn use_slices<Job>(job: Option<Job>, step: fn(&Job) -> bool)
where
    Job: Clone + PartialEq + 'static,
{
    let render = use_force_update();
    use_effect_with(job, move |job| {
        let is_wanted = Rc::new(Cell::new(true));
        if let Some(job) = job.clone() {
            start(Box::new(move || step(&job)), Rc::clone(&is_wanted), render);
        }
        move || is_wanted.set(false)
    });
}

fn start(step: Box<dyn Fn() -> bool>, is_wanted: Rc<Cell<bool>>, render: UseForceUpdateHandle) {
    background::repeat(move || {
        let is_done = is_wanted.get() && step();
        if is_done {
            let render = render.clone();
            background::once(move || render.force_update());
        }
        is_done || !is_wanted.get()
    });
}
