//! An answer and the button that leads on often take each other's place. A double tap must not press both, or it would
//! skip the explanation, or answer a question unseen.

use crate::page::browser::platform::Listener;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

const ANSWERS: &str = ".answer, .practice-card [type=submit], .board-reasons .button";
const MAX_MILLISECONDS: f64 = 600.0;
const MAX_PIXELS: i32 = 40;

#[derive(Clone, Copy)]
struct Tap {
    time: f64,
    x: i32,
    y: i32,
    is_answer: bool,
}

impl Tap {
    /// Returns `None` unless a pointer has pressed a button or a link.
    fn of(click: &MouseEvent) -> Option<Self> {
        let control = click.target_dyn_into::<Element>()?.closest("button, a").ok()??;
        let is_answer = control.matches(ANSWERS).ok()?;
        (click.detail() > 0).then(|| Self {
            time: click.time_stamp(),
            x: click.client_x(),
            y: click.client_y(),
            is_answer,
        })
    }

    fn repeats(self, first: Self) -> bool {
        let is_near = (self.x - first.x).abs().max((self.y - first.y).abs()) <= MAX_PIXELS;
        is_near && self.time - first.time <= MAX_MILLISECONDS && (self.is_answer || first.is_answer)
    }
}

#[hook]
pub fn use_double_tap_guard() {
    use_effect_with((), |()| {
        // Not every browser counts a finger's taps, or says that a click comes from one.
        let is_touch = Rc::new(Cell::new(false));
        let pressed = Rc::clone(&is_touch);
        let on_press = move |event: Event| pressed.set(event.unchecked_ref::<PointerEvent>().pointer_type() == "touch");
        let mut last = None;
        let on_click = move |event: Event| {
            let click = event.unchecked_ref::<MouseEvent>();
            let tap = Tap::of(click);
            let is_second = tap.zip(std::mem::replace(&mut last, tap)).is_some_and(|(tap, first)| tap.repeats(first));
            if is_second && (is_touch.get() || click.detail() > 1) {
                last = None;
                event.prevent_default();
                event.stop_immediate_propagation();
            }
        };
        let listeners = [Listener::capturing("pointerdown", on_press), Listener::capturing("click", on_click)];
        move || drop(listeners)
    });
}
