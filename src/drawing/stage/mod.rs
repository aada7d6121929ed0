//! The layout of the stage, which shows the cluster at one moment.
//!
//! Nodes form a ring, with the clients beside it. Each node shows its disk contents and has a caption with its role.
//! Messages travel in lanes along the network links and leave a mark when they are lost. Hulls enclose quorums and the
//! sides of a partition. A label is drawn only where it covers nothing else.

pub mod caption;
pub mod face;
pub mod geometry;
pub mod hulls;
pub mod lanes;
pub mod links;
pub mod log;
pub mod marks;
pub mod message;
mod points;
pub(crate) mod protocol;
pub mod room;
pub mod shapes;

#[doc(hidden)]
pub use crate::compat::drawing_stage::*;
