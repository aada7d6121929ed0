//! Defers expensive rendering. While the user drags the scrubber through a long run, the stage updates in every frame,
//! and slower parts follow after a delay.

use super::platform::Timeout;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::prelude::*;

/// Longer runs do not cache the view of every event, so a distant position needs a replay.
const LONG_EVENTS: usize = 4_000;
/// Jumps of up to this many events always render immediately.
const FAR_EVENTS: usize = 400;
/// The rendering delay after a longer jump.
pub const FAR_PAUSE_MILLISECONDS: i32 = 90;

/// Whether a jump between two positions, in a run of `events` events, should defer rendering.
pub fn is_far(one: usize, other: usize, events: usize) -> bool {
    events > LONG_EVENTS && one.abs_diff(other) > FAR_EVENTS
}

/// The timer state that persists between renders.
#[derive(Default)]
struct Pace {
    over: Cell<bool>,
    timeout: RefCell<Option<Timeout>>,
}

/// Returns whether the caller should keep its previous output. `Some` starts a delay and triggers a render when it
/// ends. `None` cancels the delay.
#[hook]
pub fn use_wait(pause_milliseconds: Option<i32>) -> bool {
    let delay = use_memo((), |()| Pace::default());
    let render = use_force_update();
    let over = delay.over.take();
    let Some(pause) = pause_milliseconds.filter(|_| !over) else {
        delay.timeout.take();
        return false;
    };
    if delay.timeout.borrow().is_none() {
        let then = {
            let delay = Rc::clone(&delay);
            move || {
                delay.over.set(true);
                render.force_update();
            }
        };
        delay.timeout.replace(Timeout::new(pause, then));
    }
    true
}
