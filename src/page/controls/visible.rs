//! Pauses an embedded page while it is scrolled out of view or on a hidden slide, and resumes it when it reappears.

use crate::page::browser::platform;
use crate::page::effects::RunController;
use js_sys::Array;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{IntersectionObserver, IntersectionObserverEntry};
use yew::{hook, use_effect_with};

type VisibilityCallback = Closure<dyn FnMut(Array)>;

/// Pauses playback while the page is out of view. If `autoplay` is true, playback also starts when the page first
/// appears, unless the user prefers reduced motion.
#[hook]
pub fn use_pause_when_hidden(controller: &RunController, autoplay: bool) {
    use_effect_with(controller.clone(), move |controller| {
        let observing = observe(controller.clone(), autoplay && !platform::prefers_reduced_motion());
        move || {
            if let Some((observer, on_change)) = observing {
                observer.disconnect();
                drop(on_change);
            }
        }
    });
}

fn observe(
    controller: RunController,
    mut play_when_visible: bool,
) -> Option<(IntersectionObserver, VisibilityCallback)> {
    let on_change = VisibilityCallback::new(move |entries: Array| {
        // The entries are in time order, so the last one is current.
        let Ok(entry) = entries.pop().dyn_into::<IntersectionObserverEntry>() else { return };
        if !entry.is_intersecting() {
            play_when_visible |= controller.keeps_playing();
            controller.pause();
        } else if std::mem::take(&mut play_when_visible) {
            controller.play();
        }
    });
    let observer = IntersectionObserver::new(on_change.as_ref().unchecked_ref()).ok()?;
    observer.observe(&platform::root()?);
    Some((observer, on_change))
}
