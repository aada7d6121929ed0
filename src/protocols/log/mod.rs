//! The clients, commands and state machine shared by all replicated logs.
//!
//! A client numbers its commands and sends one at a time. Servers keep each client's last answer, so a command that is
//! retried after a lost reply is applied only once.

mod client;
mod command;
mod entry;
pub(crate) mod inspect;
mod machine;
mod payload;
pub(crate) mod scenario;
mod session_id;
pub mod words;

pub(crate) use client::is_reply_futile;
pub use client::{ClientProtocol, ClientReason, LogClient};
pub use command::ClientCommand;
pub use entry::LogEntry;
#[cfg(any(feature = "page", feature = "cli"))]
pub(crate) use machine::REFUSED;
pub use machine::{Applied, FixedMembership, KeyValue, LastAnswer, Misread, StateMachine};
pub(crate) use payload::Payload;
pub use session_id::SessionId;
