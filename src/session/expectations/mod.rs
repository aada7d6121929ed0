//! Judges expectations.

mod actual;
pub(super) mod expectation;
pub(super) mod judge;
