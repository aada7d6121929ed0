//! Helpers that several test files share.

pub mod dice;
pub mod faults;
pub mod log;
#[path = "../../../../tests/common/long.rs"]
pub mod long;
pub mod multipaxos;
pub mod talk;
pub mod walk;
pub mod zab;
pub mod zab_walk;
