//! The paths that this crate offers to programs.
//!
//! Each item is named here, because the internal crates also make items public for each other. The page imports from
//! those crates directly. The command line and `tests/` use these paths, as any other program does.

pub mod chaos;
pub mod course;
pub mod drawing;
pub mod engine;
#[cfg(any(feature = "page", feature = "cli"))]
pub mod explain;
#[cfg(feature = "export")]
pub mod export;
pub mod i18n;
#[cfg(any(feature = "page", feature = "cli", feature = "checker"))]
#[doc(hidden)]
pub mod plan;
pub mod protocols;
pub mod scenario;
pub mod session;
