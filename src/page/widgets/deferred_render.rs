//! Defers expensive rendering. While the user drags the scrubber through a long run, the stage updates in every frame,
//! and slower parts follow after a delay.

use crate::page::browser::platform::Timeout;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::prelude::*;

/// The number of events above which a run counts as long. A long run does not cache every event's view, so a distant
/// jump needs a replay.
const LONG_RUN_EVENTS: usize = 4_000;
/// Jumps of up to this many events always render immediately.
const LONG_JUMP_EVENTS: usize = 400;
/// The rendering delay after a longer jump.
pub const JUMP_DELAY_MILLISECONDS: i32 = 90;

/// Whether a jump between two positions, in a run of `events` events, should defer rendering.
pub fn is_long_jump(one: usize, other: usize, events: usize) -> bool {
    events > LONG_RUN_EVENTS && one.abs_diff(other) > LONG_JUMP_EVENTS
}

/// The timer state that persists between renders.
#[derive(Default)]
struct RenderDelay {
    elapsed: Cell<bool>,
    timeout: RefCell<Option<Timeout>>,
}

/// Returns whether the caller should keep its previous output. Passing a duration starts a delay, which ends with a new
/// render. Passing `None` cancels the delay.
#[hook]
pub fn use_render_delay(pause_milliseconds: Option<i32>) -> bool {
    let delay = use_memo((), |()| RenderDelay::default());
    let render = use_force_update();
    let over = delay.elapsed.take();
    let Some(pause) = pause_milliseconds.filter(|_| !over) else {
        delay.timeout.take();
        return false;
    };
    if delay.timeout.borrow().is_none() {
        let then = {
            let delay = Rc::clone(&delay);
            move || {
                delay.elapsed.set(true);
                render.force_update();
            }
        };
        delay.timeout.replace(Timeout::new(pause, then));
    }
    true
}
