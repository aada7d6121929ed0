//! What the cells of the log and of the servers' trees show. The page sets them in HTML, and pictures in SVG.

pub mod log;
pub mod tree;
pub mod zookeeper;
