//! Helpers that several test files share.

pub mod around;
#[allow(dead_code, reason = "other crates use the rest")]
#[path = "../../../protocols/tests/common/dice.rs"]
pub mod dice;
#[allow(dead_code, reason = "other crates use the rest")]
#[path = "../../../session/tests/common/harmful.rs"]
pub mod harmful;
#[allow(dead_code, reason = "other crates use the rest")]
#[path = "../../../protocols/tests/common/log.rs"]
pub mod log;
#[allow(dead_code, reason = "other crates use the rest")]
#[path = "../../../../tests/common/long.rs"]
pub mod long;
pub mod tlc;
