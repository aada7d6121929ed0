//! The released shape of each kind of message, centred on the origin.

use crate::i18n::protocol::{Outline, kind_style};
use paxos_engine::node::Kind;

const SQUARE: &str = "M-8-13H8A5 5 0 0 1 13-8V8A5 5 0 0 1 8 13H-8A5 5 0 0 1-13 8V-8A5 5 0 0 1-8-13Z";
const ROUND: &str = "M-13 0A13 13 0 1 1 13 0A13 13 0 1 1-13 0Z";
const DIAMOND: &str = "M0-16L16 0 0 16-16 0Z";
const OCTAGON: &str = "M-5.4-13H5.4L13-5.4V5.4L5.4 13H-5.4L-13 5.4V-5.4Z";
const STAR: &str = "M0-16L4.5-6.2 15.2-4.9 7.3 2.4 9.4 13 0 7.7-9.4 13-7.3 2.4-15.2-4.9-4.5-6.2Z";

/// Returns path data for the outline, which has a radius of about 13 pixels.
pub fn outline(kind: Kind) -> &'static str {
    match kind_style(kind).outline {
        Outline::Square => SQUARE,
        Outline::Round => ROUND,
        Outline::Diamond => DIAMOND,
        Outline::Star => STAR,
        Outline::CrossedOctagon => OCTAGON,
    }
}

/// Returns path data to draw over the outline. Only a refusal has an overlay.
pub fn overlay(kind: Kind) -> Option<&'static str> {
    (kind_style(kind).outline == Outline::CrossedOctagon).then_some("M-5-5L5 5M5-5L-5 5")
}

/// Whether the diagram uses a thin line for this kind, as it does for preparatory messages and heartbeats.
pub fn is_light(kind: Kind) -> bool {
    kind_style(kind).is_thin
}

/// Returns the CSS class for a kind of message.
pub fn kind_class(kind: Kind) -> &'static str {
    kind_style(kind).class
}
