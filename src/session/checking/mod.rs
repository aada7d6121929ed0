//! Searches and random runs.

mod any_search;
mod chaos;
pub(super) mod check;
pub(crate) mod example;
pub(super) mod omission;
pub(super) mod shortfall;
pub(super) mod testing;
