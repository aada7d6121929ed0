//! The layout and label texts that the page and the exported pictures share.
//!
//! - `stage` lays out the cluster at one moment: nodes, captions, messages and quorums.
//! - `flow` lays out a whole run: ribbons, arrows and edits.
//! - `fixed` lists the sizes at which a poster is laid out.
//! - `palette` defines the colours of the themes, and `hues` those of values.
//! - `draw` formats SVG attributes and estimates text widths.

pub mod draw;
pub mod fixed;
pub mod flow;
pub mod hues;
pub mod palette;
pub mod stage;
