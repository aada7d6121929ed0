//! SVG pictures of a run.

use super::{ExportError, ExportOptions};
use crate::session::Session;
use paxos_export::picture as open;

pub use paxos_export::picture::{SvgOptions, spacetime_svg};

/// Returns an SVG picture for each still of the `strip` format. All of them have the same size.
///
/// # Errors
/// Fails if the range has more than 24 captions.
pub fn stills(session: &Session, options: &ExportOptions) -> Result<Vec<String>, ExportError> {
    open::stills(session.as_open(), &options.to_open())
}

pub mod animation {
    use super::open;
    use crate::export::Format;

    #[doc(hidden)]
    pub use crate::compat::export_picture_animation::*;
    pub use paxos_export::picture::animation::{MAX_EVENTS, MAX_KILOBYTES};

    pub const FORMAT: Format = Format::from_open(&open::animation::FORMAT);
}

pub mod diagram {
    use super::open;
    use crate::export::{ExportError, ExportOptions, Format};
    use crate::session::Session;
    use std::ops::Range;

    #[doc(hidden)]
    pub use crate::compat::export_picture_diagram::*;
    pub use paxos_export::picture::diagram::{MAX_EVENTS, right_edge};

    pub const FORMAT: Format = Format::from_open(&open::diagram::FORMAT);

    /// Returns the indices of the events to export.
    ///
    /// # Errors
    /// Fails if the number of events exceeds the limit `most`.
    pub fn stretch(session: &Session, options: &ExportOptions, most: usize) -> Result<Range<usize>, ExportError> {
        open::diagram::stretch(session.as_open(), &options.to_open(), most)
    }
}

#[doc(hidden)]
pub mod gif {
    use super::open;
    use crate::export::{ExportOptions, Format};
    use crate::session::Session;

    pub use paxos_export::picture::gif::{FilmTooLong, GifEncoder, MAX_EVENTS, MAX_SECONDS, Scene};

    /// Describes the GIF beside the other formats. It is not text, so [`Format::write`] fails.
    pub const FORMAT: Format = Format::from_open(&open::gif::FORMAT);

    /// The scenes of a GIF, in order.
    #[derive(Clone)]
    pub struct Film(open::gif::Film);

    impl Film {
        /// Plans the GIF of a range, without drawing anything.
        ///
        /// # Errors
        /// Fails if the range is too long.
        pub fn new(session: &Session, options: &ExportOptions) -> Result<Self, FilmTooLong> {
            open::gif::Film::new(session.as_open(), &options.to_open()).map(Self)
        }

        /// Returns the number of scenes taken so far, and the total.
        pub fn progress(&self) -> (usize, usize) {
            self.0.progress()
        }

        /// Returns the duration of one loop.
        pub fn seconds(&self) -> u32 {
            self.0.seconds()
        }

        pub fn next_scene(&mut self) -> Option<Scene> {
            self.0.next_scene()
        }
    }
}

pub mod moment {
    use super::open;
    use crate::export::Format;
    use crate::export::layout::{LogTableLayout, StagePicture};
    use crate::session::View;

    #[doc(hidden)]
    pub use crate::compat::export_picture_moment::*;

    pub const FORMAT: Format = Format::from_open(&open::moment::FORMAT);

    /// Lays out the stage below `top`, and the log table below the stage if the log has entries.
    pub fn slide_layout(view: &View, top: f64) -> (StagePicture, Option<LogTableLayout>) {
        let (stage, table) = open::moment::slide_layout(view, top);
        (StagePicture::from_open(stage), table.map(LogTableLayout))
    }
}
