//! Hooks for a component that needs a part of the program.

use crate::page::browser::{loader, platform};
use crate::page::state::parts::PartSet;
use paxos_session::part::Part;
use yew::prelude::*;

/// Whether this part of the program has arrived.
pub fn has_part(part: Part) -> bool {
    loader::loaded().has(part)
}

/// Downloads a part once it is needed. Returns whether it has arrived.
#[hook]
pub fn use_part(part: Part, is_needed: bool) -> bool {
    let is_loaded = has_part(part);
    let render = use_force_update();
    use_effect_with(is_needed && !is_loaded, move |is_missing| {
        if *is_missing {
            loader::load(PartSet::of([part]), move || render.force_update());
        }
    });
    is_loaded
}

/// Renders again when a part has loaded in the background. Unlike [`use_part`], it shows no progress bar.
///
/// With Save-Data, nothing loads in the background, so a part that the screen `has_room_for` is downloaded for it.
#[hook]
pub fn use_later_part(part: Part, has_room_for: bool) {
    let was_loaded = use_part(part, has_room_for && platform::saves_data());
    let render = use_force_update();
    use_effect_with((), move |()| {
        if !has_part(part) {
            loader::load_later(part, move || render.force_update());
        } else if !was_loaded {
            // Yew may let the part arrive between a render and its effects.
            render.force_update();
        }
    });
}
