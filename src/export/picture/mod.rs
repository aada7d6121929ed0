//! Slide-sized SVG pictures of a run: a single moment, a space-time diagram and an animation.
//!
//! The pictures use the same layout code as the page. They are self-contained, with colours and fonts as attributes and
//! no external references.

pub mod animation;
pub mod diagram;
mod figure;
mod keyframes;
mod log;
pub mod moment;
mod pen;
mod slide;
pub(crate) mod stage;
mod strip;
pub(crate) mod svg;

pub use strip::{SvgOptions, spacetime_svg};
