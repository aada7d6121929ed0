//! The layout of the stage, which shows the cluster at one moment.
//!
//! Nodes form a ring, with the clients beside it. Each node shows its disk contents and has a caption with its role.
//! Messages travel in lanes along the network links and leave a mark when they are lost. Hulls enclose quorums and the
//! sides of a partition. A label is drawn only where it covers nothing else.
//!
//! In a pause, `slides` first moves messages off the crossings of links.
//!
//! Texts claim their room in this order: `node_text`, `annotations` (with `ladder`), `marks`, and `bundles` or
//! `resting`.

#[cfg_attr(not(feature = "page"), allow(dead_code, reason = "only the page uses every item"))]
pub(crate) mod annotations;
#[cfg_attr(not(feature = "page"), allow(dead_code, reason = "only the page uses every item"))]
pub(crate) mod bundles;
pub mod caption;
pub mod face;
#[cfg_attr(not(feature = "page"), allow(dead_code, reason = "only the page uses every item"))]
pub(crate) mod figure;
pub mod geometry;
pub mod hulls;
#[cfg_attr(not(feature = "page"), allow(dead_code, reason = "only the page uses every item"))]
pub(crate) mod ladder;
pub mod lanes;
pub mod links;
pub mod log;
pub mod marks;
pub mod message;
#[cfg_attr(not(feature = "page"), allow(dead_code, reason = "only the page uses every item"))]
pub(crate) mod node_text;
mod points;
pub(crate) mod protocol;
#[cfg_attr(not(feature = "page"), allow(dead_code, reason = "only the page uses every item"))]
pub(crate) mod resting;
pub mod room;
mod routes;
#[cfg_attr(not(feature = "page"), allow(dead_code, reason = "only the page uses every item"))]
pub(crate) mod scope;
pub mod shapes;
#[cfg_attr(not(feature = "page"), allow(dead_code, reason = "only the page uses every item"))]
pub(crate) mod slides;
#[cfg(test)]
mod tests;

#[doc(hidden)]
pub use crate::compat::drawing_stage::*;
