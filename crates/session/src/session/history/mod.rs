//! What has happened in a branch. `build_view` turns it into plain data, through each protocol's `viewable` trait.

pub(super) mod any_timeline;
mod blocks;
pub(super) mod build_view;
pub mod commands;
mod diagnosis;
pub(super) mod index;
pub(super) mod leaders;
pub(super) mod lines;
pub(crate) mod lost;
pub(super) mod notable;
mod past;
pub(super) mod pings;
mod property_tracker;
pub mod reports;
mod responses;
pub mod value_colors;
pub mod viewable;
pub mod writes;
