//! The side panel that explains the last event and shows the state of the selection. The explanations are pure
//! functions, which the command line also uses for transcripts.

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
pub use crate::i18n::zookeeper::{connection_text, recipe_status_text};
