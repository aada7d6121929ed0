//! The panel at the side: why the last step did what it did, and the state of what is picked. What it says is pure, and the command line says it too.

mod explain;
mod faults;
mod lab;
mod log;
#[cfg(feature = "page")]
mod panel;
#[cfg(test)]
mod paxos_tests;
mod proof;
mod recipes;
mod rules;
mod state;
#[cfg(test)]
mod tests;
mod zab;
mod zookeeper;

pub use self::explain::{Sentence, occasion, sentence, sentences};
#[cfg(feature = "page")]
pub use self::panel::{InspectorProps, inspector};
pub use self::proof::breach_text;
pub use crate::i18n::zookeeper::{connection_text, runs_text};
