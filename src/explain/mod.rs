//! The side panel that explains the last event and shows the state of the selection. The explanations are pure
//! functions, which the command line also uses for transcripts.

pub(crate) mod event;
mod faults;
#[cfg(test)]
mod paxos_tests;
pub(crate) mod proof;
pub(crate) mod rules;
pub(crate) mod state;
#[cfg(test)]
mod tests;

pub use self::event::{Sentence, occasion, sentence, sentences};
pub use self::proof::breach_text;
