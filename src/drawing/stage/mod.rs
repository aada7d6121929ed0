//! The layout of the stage, which shows the cluster at one moment.
//!
//! Servers form a ring, with the clients beside it. A server is a `head` (its memory) on a `tray` (its disk), or on a
//! `card` if it runs a user's code without a log. A message is a `token` that travels in a lane along its network link,
//! and leaves a mark when it is lost. Hulls enclose quorums and the sides of a partition.
//!
//! Everything ends up in a `figure`, a list of paths and texts with their `brush`. The page and the pictures only
//! translate figures, so the look is written here alone.
//!
//! In a `scene`, texts claim their room in this order: `node`, `resting` (in a pause), `annotations` (with `ladder`),
//! and `marks`.
#![cfg_attr(not(feature = "page"), allow(dead_code, reason = "only the page uses every item"))]

pub(crate) mod annotations;
mod arrangement;
pub(crate) mod brush;
pub(crate) mod card;
mod client;
#[cfg(test)]
mod defects;
pub mod face;
pub(crate) mod figure;
pub mod geometry;
pub(crate) mod head;
pub mod hulls;
pub(crate) mod ladder;
pub mod lanes;
pub(crate) mod least_height;
pub mod links;
pub mod log;
pub mod marks;
pub mod message;
pub(crate) mod node;
mod points;
pub(crate) mod protocol;
pub(crate) mod resting;
pub mod room;
mod routes;
pub(crate) mod scene;
pub(crate) mod scope;
pub(crate) mod sites;
pub(crate) mod size;
#[cfg(test)]
mod tests;
pub(crate) mod token;
mod tray;

#[doc(hidden)]
pub use crate::compat::drawing_stage::*;
