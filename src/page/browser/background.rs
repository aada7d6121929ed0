//! Takes turns at long jobs between the browser's frames. Only one at a time blocks the page.

use super::platform;
use crate::page::state;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;

/// Does one turn, and returns whether the job is over.
type Job = Box<dyn FnMut() -> bool>;

/// Jobs of one urgency take turns.
#[derive(Clone, Copy)]
pub enum Urgency {
    /// The user cannot go on before the job is over, so it goes before all others.
    Awaited,
    Usual,
}

thread_local! {
    /// One queue for each urgency.
    static JOBS: RefCell<[VecDeque<Job>; 2]> = const { RefCell::new([VecDeque::new(), VecDeque::new()]) };
    static IS_SCHEDULED: Cell<bool> = const { Cell::new(false) };
}

/// Repeats a small step for one turn, or until it returns true. Returns whether it has.
pub fn for_a_turn(step: &mut dyn FnMut() -> bool) -> bool {
    state::take_turn(platform::now, step)
}

/// Repeats a small step, over as many turns as it takes, until it returns true.
pub fn repeat(urgency: Urgency, mut step: impl FnMut() -> bool + 'static) {
    enqueue(urgency as usize, Box::new(move || for_a_turn(&mut step)));
}

/// Gives an action a turn of its own.
pub fn once(urgency: Urgency, action: impl FnOnce() + 'static) {
    let mut action = Some(action);
    let job = move || {
        action.take().into_iter().for_each(|action| action());
        true
    };
    enqueue(urgency as usize, Box::new(job));
}

fn enqueue(queue: usize, job: Job) {
    JOBS.with_borrow_mut(|queues| queues[queue].push_back(job));
    if !IS_SCHEDULED.replace(true) {
        platform::soon(run_next_job);
    }
}

fn first_busy_queue() -> Option<usize> {
    JOBS.with_borrow(|queues| queues.iter().position(|jobs| !jobs.is_empty()))
}

fn run_next_job() {
    if let Some(queue) = first_busy_queue() {
        let job = JOBS.with_borrow_mut(|queues| queues[queue].pop_front());
        let unfinished = job.and_then(|mut job| (!job()).then_some(job));
        JOBS.with_borrow_mut(|queues| queues[queue].extend(unfinished));
    }
    IS_SCHEDULED.set(first_busy_queue().is_some());
    if IS_SCHEDULED.get() {
        platform::soon(run_next_job);
    }
}
