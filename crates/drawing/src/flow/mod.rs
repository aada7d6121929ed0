//! The flow: a whole run as one picture. Each server is a ribbon, each message an arrow, and time runs along them.
//!
//! A picture is made in three steps, and each imports only those before it:
//!
//! | folder | result | says |
//! | --- | --- | --- |
//! | `shown` | a [`Chart`] | what is shown, at any size |
//! | `placed` | a [`Layout`] | where it stands, and which labels are left out |
//! | `painted` | figures | how it looks |
//!
//! The flow of a log is told by rounds: `shown/log` chooses its rounds, and `placed/log` gives their marks room.
//!
//! A walk-through of Paxos is told by steps: `shown/columns` finds them, and `placed/packer` makes each a column.
//!
//! A chart's labels are types. `wording` puts them into words for the later steps, and for `narration`, which tells a
//! chart in sentences.
//!
//! The picture can lie on its side, so positions are *along* the time and *across* it. A *step* is a place on the time
//! axis: the start, each event, and the end.

#[cfg(test)]
mod log_tests;
mod narration;
mod painted;
mod placed;
pub mod shown;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod touch_tests;
#[cfg(test)]
mod walk_through_tests;
mod wording;

pub use narration::{Narrator, Passage};
pub use painted::board::{TapBoard, TapTarget};
pub use painted::paint::Tense;
pub use painted::panel::{MAX_PANELS, PANEL_WIDTH, caption_panel};
pub use painted::thumbnail::{THUMBNAIL_SIZE, thumbnail};
pub use placed::frame::Frame;
pub use placed::layout::Layout;
pub use placed::targets::Target;
pub use shown::arrows::{Arrow, Fate, Ink, Weight};
pub use shown::captions::naming_caption;
pub use shown::chart::Chart;
pub use shown::pins::Pin;
pub use shown::round::RoundId;
pub use shown::wanted::{Breadth, Extent, MAX_CHARTED_EVENTS, Opening, Saved, TrailLabel, Wanted};
