//! Tracks the size of an element, and tells which layout it is in.

use crate::page::browser::platform;
use std::cell::Cell;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// Returns the element's width and height in whole pixels, or `None` before its first layout.
#[hook]
pub fn use_size(element: &NodeRef) -> Option<(f64, f64)> {
    let size = use_state_eq(|| None);
    let setter = size.setter();
    use_effect_with(element.clone(), move |element| {
        let watched = element.cast::<Element>();
        let known = Cell::new(watched.as_ref().and_then(size_of));
        setter.set(known.get());
        let changed = {
            let watched = watched.clone();
            Closure::<dyn FnMut()>::new(move || {
                // A hidden element keeps its last size.
                let now = watched.as_ref().and_then(size_of).or(known.get());
                if now != known.replace(now) {
                    let setter = setter.clone();
                    // Defer the update. Rendering may resize the element again, which is an error inside an observer's
                    // callback.
                    platform::soon(move || setter.set(now));
                }
            })
        };
        observe_size(watched.as_ref(), changed)
    });
    *size
}

/// Calls `changed` whenever the element is resized, hidden or shown. Returns a function that stops observing.
pub(crate) fn observe_size(element: Option<&Element>, changed: Closure<dyn FnMut()>) -> impl FnOnce() + use<> {
    let observer = ResizeObserver::new(changed.as_ref().unchecked_ref()).ok();
    if let (Some(observer), Some(element)) = (&observer, element) {
        observer.observe(element);
    }
    move || {
        if let Some(observer) = observer {
            observer.disconnect();
        }
        drop(changed);
    }
}

/// Whether a lesson contains the element. Returns false before the element's first render.
pub(crate) fn is_in_lesson(element: &NodeRef) -> bool {
    element.cast::<Element>().is_some_and(|element| element.matches(".in-lesson *").unwrap_or_default())
}

fn size_of(element: &Element) -> Option<(f64, f64)> {
    let (width, height) = (element.client_width(), element.client_height());
    // These are rounded, and a picture that is half a pixel too large gets scroll bars.
    let exact = element.get_bounding_client_rect();
    let floor = |rounded: i32, exact: f64| f64::from(rounded) - f64::from(f64::from(rounded) > exact + 0.01);
    (width > 0 && height > 0).then(|| (floor(width, exact.width()), floor(height, exact.height())))
}
