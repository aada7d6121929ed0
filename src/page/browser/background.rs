//! Takes turns at long jobs between the browser's frames. They share one queue, so only one at a time blocks the page.

use super::platform;
use crate::page::state;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;

/// Does one turn, and returns whether the job is over.
type Job = Box<dyn FnMut() -> bool>;

thread_local! {
    static JOBS: RefCell<VecDeque<Job>> = const { RefCell::new(VecDeque::new()) };
    static IS_SCHEDULED: Cell<bool> = const { Cell::new(false) };
}

/// Repeats a small step for one turn, or until it returns true. Returns whether it has.
pub fn for_a_turn(step: &mut dyn FnMut() -> bool) -> bool {
    state::take_turn(platform::now, step)
}

/// Repeats a small step, over as many turns as it takes, until it returns true.
pub fn repeat(mut step: impl FnMut() -> bool + 'static) {
    enqueue(Box::new(move || for_a_turn(&mut step)));
}

/// Gives an action a turn of its own.
pub fn once(action: impl FnOnce() + 'static) {
    let mut action = Some(action);
    enqueue(Box::new(move || {
        action.take().into_iter().for_each(|action| action());
        true
    }));
}

fn enqueue(job: Job) {
    JOBS.with_borrow_mut(|jobs| jobs.push_back(job));
    if !IS_SCHEDULED.replace(true) {
        platform::soon(run_next_job);
    }
}

fn run_next_job() {
    let unfinished = JOBS.with_borrow_mut(VecDeque::pop_front).and_then(|mut job| (!job()).then_some(job));
    JOBS.with_borrow_mut(|jobs| jobs.extend(unfinished));
    IS_SCHEDULED.set(JOBS.with_borrow(|jobs| !jobs.is_empty()));
    if IS_SCHEDULED.get() {
        platform::soon(run_next_job);
    }
}
