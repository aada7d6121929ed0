//! Questions and exercises.

pub(crate) mod attempt;
pub(super) mod exercise;
pub(super) mod goal;
#[cfg(feature = "page")]
pub(crate) mod proposals;
pub(super) mod question;
pub(super) mod retry;
pub(super) mod review;
#[cfg(feature = "page")]
pub(crate) mod script;
