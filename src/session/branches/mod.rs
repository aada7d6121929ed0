//! The branches of a run.

pub(super) mod branch;
mod forks;
pub(super) mod undo;
mod until;
