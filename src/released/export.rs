//! Exports a run, or part of it, to other file formats.

#[doc(hidden)]
pub use crate::compat::export::*;
pub use paxos_export::{ExportError, ExportOptions, ExportScope, FORMATS, Format, RunEvent, formats};

pub mod picture {
    pub use paxos_export::picture::{SvgOptions, spacetime_svg, stills};

    pub mod animation {
        #[doc(hidden)]
        pub use crate::compat::export_picture_animation::*;
        pub use paxos_export::picture::animation::{FORMAT, MAX_EVENTS, MAX_KILOBYTES};
    }
    pub mod diagram {
        #[doc(hidden)]
        pub use crate::compat::export_picture_diagram::*;
        pub use paxos_export::picture::diagram::{FORMAT, MAX_EVENTS, right_edge, stretch};
    }
    #[doc(hidden)]
    pub mod gif {
        pub use paxos_export::picture::gif::{FORMAT, Film, FilmTooLong, GifEncoder, MAX_EVENTS, MAX_SECONDS, Scene};
    }
    pub mod moment {
        #[doc(hidden)]
        pub use crate::compat::export_picture_moment::*;
        pub use paxos_export::picture::moment::{FORMAT, slide_layout};
    }
}
