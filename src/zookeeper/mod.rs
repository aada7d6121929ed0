//! ZooKeeper as its users meet it: a command as they type it in `zkCli`, what that prints, and what their watches tell them.
//!
//! Sources: ZooKeeper's own command line and client library (release 3.8), and recorded answers of a running server, which `paxos-playground zookeeper` plays.
//!
//! - `options`, `command`: a line becomes a [`Command`], or is refused in `zkCli`'s words.
//! - `console`, `task`: what comes of a line. Most of them ask for something, some for one thing after the other, and print what that came to.
//! - `request`: what is asked for, and how a server answers from its tree.
//! - `library`: what the client library keeps: the session, what it has shown, what it watches, and the last transaction that it has heard of.
//! - `recipe`, `says`: programs that a client runs by itself, a lock, an election, a barrier, a queue, and what they say.
//! - `ensemble`: a [`crate::tree`] behind several clients, where each request is settled everywhere before the next: what ZooKeeper promises when nothing goes wrong.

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
