//! The paths that this crate offers to programs.
//!
//! Each item is named here, because the internal crates also make items public for each other.
//!
//! The scenario's tree is open inside and closed here. So every type that holds a part of it, or has one in a
//! signature, has a copy or a wrapper in this module, which converts with `from_open` and `to_open`. All other items
//! are re-exports. The page, the workers and the command line use the open types, and never call this code.

pub mod chaos;
pub mod course;
pub mod drawing;
pub mod engine;
#[cfg(any(feature = "page", feature = "cli"))]
pub mod explain;
#[cfg(feature = "export")]
pub mod export;
pub mod i18n;
#[cfg(feature = "page")]
mod page;
#[cfg(any(feature = "page", feature = "cli", feature = "checker"))]
#[doc(hidden)]
pub mod plan;
pub mod protocols;
pub mod scenario;
pub mod session;
