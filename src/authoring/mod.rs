//! Helps an author write a scenario. Everything here works on text and sessions, and knows nothing of the editor.
//!
//! - `complete` offers and explains words, and `problems` finds errors and their fixes. Both ask the parser.
//! - `compose` writes the lines of a caption, a question or an exercise.
//! - `merge` carries a change of the scenario into the author's text.

pub mod complete;
pub mod compose;
pub mod merge;
pub mod problems;
#[cfg(test)]
mod tests;
