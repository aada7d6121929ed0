//! Helpers that several test files share.

#[allow(dead_code, reason = "other crates use the rest")]
#[path = "../../../protocols/tests/common/dice.rs"]
pub mod dice;
pub mod golden;
pub mod harmful;
pub mod languages;
#[allow(dead_code, reason = "other crates use the rest")]
#[path = "../../../protocols/tests/common/log.rs"]
pub mod log;
#[allow(dead_code, reason = "other crates use the rest")]
#[path = "../../../../tests/common/long.rs"]
pub mod long;
#[allow(dead_code, reason = "other crates use the rest")]
#[path = "../../../protocols/tests/common/multipaxos.rs"]
pub mod multipaxos;
pub mod play;
pub mod raft;
#[allow(dead_code, reason = "other crates use the rest")]
#[path = "../../../protocols/tests/common/walk.rs"]
pub mod walk;
