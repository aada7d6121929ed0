//! The space-time diagram. `time` maps virtual time to x coordinates, `layout` builds the paths and texts, `labels`
//! words the event labels, and `placer` finds room for them. `marks` asks the protocols for their labels and markers.

mod glyphs;
pub mod labels;
pub mod layout;
pub mod marks;
pub mod placer;
#[cfg(test)]
mod tests;
pub mod time;

use paxos_session::View;

/// Returns the gap between events of the same tick, in pixels.
pub fn event_gap(view: &View) -> f64 {
    match view.nodes.len() {
        _ if view.manual => 46.0,
        0..=5 => 5.0,
        6..=12 => 3.0,
        _ => 1.5,
    }
}
