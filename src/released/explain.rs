//! Pure functions that explain events and states for the page's side panel and the command line's transcripts.

pub use paxos_presentation::explain::{Sentence, breach_text, occasion, sentence, sentences};
