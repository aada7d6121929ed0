//! What a run shows.

#[cfg(feature = "page")]
mod activity;
#[cfg(feature = "page")]
pub(crate) mod breach;
pub(super) mod build_view;
pub(crate) mod data;
#[cfg(feature = "page")]
pub(crate) mod narration;
#[cfg(feature = "page")]
pub(crate) mod outline;
#[cfg(feature = "page")]
mod progress;
pub(super) mod sampling;
mod transcript;
pub(crate) mod value_colors;
pub(crate) mod viewable;
pub(crate) mod waiting;
