//! Divides long work into turns, between which the browser can draw.

/// A turn ends with the first step that exceeds this time.
const TURN_MILLISECONDS: f64 = 5.0;

/// Repeats a small step for one turn, or until it returns true. Returns whether it has.
pub fn take_turn(stopwatch: fn() -> f64, step: &mut dyn FnMut() -> bool) -> bool {
    let deadline = stopwatch() + TURN_MILLISECONDS;
    loop {
        let is_done = step();
        if is_done || stopwatch() >= deadline {
            return is_done;
        }
    }
}
