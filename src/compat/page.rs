//! The paths that `page` had before its modules moved into layers.

pub use crate::page::browser::clock;
pub use crate::page::panels::{inspector, spacetime, stage};
pub use crate::page::widgets::measure;
pub use crate::viewer as data_viewer;

pub mod model {
    pub use crate::page::browser::clock::DisplayClock;
    pub use crate::page::state::model::{CommandValidator, HistoryHandle, HistorySource, Selection, Shared};
}
