//! Explains events and states, as pure functions for the page's side panel and the command line's transcripts.
//!
//! This module covers the network, faults, clients and violations. Each protocol adds the rest through the `Explain`
//! trait.

pub(crate) mod event;
mod faults;
mod log;
#[cfg(test)]
mod paxos_tests;
pub(crate) mod proof;
pub(crate) mod protocol;
pub(crate) mod rules;
// Only the page shows state tables.
#[cfg_attr(not(feature = "page"), allow(dead_code))]
pub(crate) mod state;
#[cfg(test)]
mod tests;

pub use self::event::{Sentence, occasion, sentence, sentences};
pub use self::proof::breach_text;
