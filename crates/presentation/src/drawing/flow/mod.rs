//! The flow: a whole run as one picture. Each server is a ribbon, each message an arrow, and time runs along them.
//!
//! | step | module | result |
//! | --- | --- | --- |
//! | 1 | `chart`, with `arrows`, `ribbons`, `phases`, `pipes`, `walls` and `marks` | what to draw, at any size |
//! | 2 | `frame` | where the lanes and the margins lie in a picture of some size |
//! | 3 | `scale` | how time is warped, so that the labels have room |
//! | 4 | `layout`, with `tags` and `names` | where each label goes, and which are left out |
//! | 5 | `paint`, `overlay`, `gutter` | figures, which both the page and the exports draw |
//!
//! `targets` finds what the user points at, and `chain` lights what an outcome rests on. `narration` tells a
//! chart in sentences.
//!
//! For puzzles, `replay` keeps the scale through an edit, and `large` and `thumbnail` paint a chart in other ways.
//!
//! The picture can lie on its side, so positions are *along* the time and *across* it. A *step* is a place on the time
//! axis: the start, each event, and the end.

mod arrows;
mod chain;
mod chart;
mod frame;
mod gutter;
mod large;
mod layout;
#[cfg(test)]
mod log_tests;
pub mod marks;
mod names;
mod narration;
mod overlay;
mod paint;
mod phases;
mod pipes;
mod plain_words;
mod replay;
mod ribbons;
mod scale;
mod standstill;
mod tags;
mod targets;
#[cfg(test)]
mod tests;
mod thumbnail;
mod walls;
mod words;
mod znodes;

pub use arrows::{Arrow, Fate, Weight};
pub use chart::{Chart, ChartOptions, MAX_CHARTED_EVENTS, Pin, StoryLabel, events_around};
pub use frame::Frame;
pub use large::{LargeChart, LargePicture, LargeTarget};
pub use layout::Layout;
pub use narration::{Narrator, Passage};
pub use paint::Tense;
pub use targets::Target;
pub use thumbnail::{THUMBNAIL_SIZE, thumbnail};
