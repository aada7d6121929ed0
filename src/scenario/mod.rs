//! The scenario text format, the link codec and the gallery.
//!
//! A scenario has a *header* with the settings of the cluster and the network, a *body* with a script of timed
//! commands, and optional further branches. Users write scenarios, links carry them and tests replay them.

mod ast;
mod body;
mod checked;
mod cursor;
mod error;
mod expectation;
mod expected;
mod first;
mod format;
mod gallery;
mod lexer;
mod limits;
pub mod link;
mod model;
mod parse;
mod path;
mod schedule;
mod settings;
mod spelling;
mod suggest;
mod visitor;

pub use ast::*;
pub use checked::{Checked, CheckedOutcome, CheckedQuestion, Limit};
pub use error::*;
pub use expectation::ScenarioProtocol;
pub use first::first_scenario;
pub use format::*;
pub use gallery::{GalleryEntry, gallery, gallery_of};
pub(crate) use gallery::{Lessons, lessons};
pub use limits::*;
pub use model::{allowance_of, requests_of};
pub use parse::*;
pub use path::{PATH, PathStep, next_step};
pub use schedule::{Scheduled, Unplayable};
#[cfg(any(feature = "page", test))]
pub(crate) use spelling::lines;
pub use spelling::reveal_blanks;
pub use suggest::closest;
pub use visitor::ProtocolVisitor;

#[doc(hidden)]
pub use crate::compat::scenario::*;

#[cfg(test)]
mod tests;
