//! ZooKeeper from the user's side: `zkCli` commands, their output, the client library and recipes.
//!
//! The behaviour follows the command line and client library of ZooKeeper 3.8, and recorded replies of a real server,
//! which `paxos-playground zookeeper` replays.
//!
//! - A [`Console`] parses a line into a [`Command`] and starts a [`Task`].
//! - The task sends one [`Request`] at a time and prints the result.
//! - A [`Handle`] holds the client library's session, credentials, watches and last seen zxid.
//! - A [`Program`] runs a [`Recipe`]: a lock, an election, a barrier or a queue.
//! - An [`Ensemble`] connects several clients to one tree, which models ZooKeeper without replication lag.

mod command;
mod console;
mod ensemble;
mod library;
mod options;
mod recipe;
mod request;
mod says;
mod task;

pub(crate) use crate::tree::check_path;
pub use command::{COMMANDS, Command, Refused};
pub use console::{Console, Printed, Typed};
pub use ensemble::Ensemble;
pub use library::{Handle, Watched, known};
pub use recipe::{Deed, Habits, Program, RECIPES, Recipe};
pub use request::{Answer, Read, Request, Visitor};
pub use says::Says;
pub use task::{Next, Task, check_line};

#[cfg(test)]
mod tests;
