//! What has happened in a branch.

pub(super) mod any_timeline;
pub(super) mod index;
pub(super) mod leaders;
pub(crate) mod lost;
#[cfg(any(feature = "page", feature = "cli"))]
mod past;
pub(super) mod pings;
mod property_tracker;
pub(crate) mod reports;
mod responses;
