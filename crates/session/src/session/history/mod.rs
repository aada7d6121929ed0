//! What has happened in a branch.

pub(super) mod any_timeline;
mod blocks;
pub mod commands;
pub(super) mod index;
pub(super) mod leaders;
pub(crate) mod lost;
mod past;
pub(super) mod pings;
mod property_tracker;
pub mod reports;
mod responses;
