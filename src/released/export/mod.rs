//! Exports a run, or part of it, to other file formats.

mod layout;
pub mod picture;

use crate::session::{EventView, Session};
use paxos_engine::sim::Moment;
use paxos_export as open;
use serde::Serialize;
use std::sync::LazyLock;

#[doc(hidden)]
pub use crate::compat::export::*;
pub use paxos_export::{ExportError, ExportScope};

/// Nine of the formats. The array's length is public and cannot grow; [`formats`] returns all of them.
pub const FORMATS: [&Format; 9] = [
    &picture::moment::FORMAT,
    &picture::diagram::FORMAT,
    &picture::animation::FORMAT,
    &Format::from_open(&open::mermaid::FORMAT),
    &Format::from_open(&open::plantuml::FORMAT),
    &Format::from_open(&open::shiviz::FORMAT),
    &Format::from_open(&open::json::FORMAT),
    &Format::from_open(&open::tla::MODULE),
    &Format::from_open(&open::tla::CONFIGURATION),
];

/// Returns all formats, in the order in which users see them.
pub fn formats() -> Vec<&'static Format> {
    static ALL: LazyLock<Vec<Format>> =
        LazyLock::new(|| open::FORMATS.iter().copied().map(Format::from_open).collect());
    ALL.iter().collect()
}

/// An export format.
pub struct Format {
    /// The name that selects the format on the command line and in the API.
    pub word: &'static str,
    /// The file extension, without the dot.
    pub ending: &'static str,
    /// The media type.
    pub media: &'static str,
    /// A short description for users.
    pub summary: &'static str,
    pub shows: ExportScope,
    writer: &'static open::Format,
}

impl Format {
    /// Looks up a format by name.
    pub fn of(word: &str) -> Option<&'static Self> {
        formats().into_iter().find(|format| format.word == word)
    }

    /// Exports the run, without playing any further events.
    ///
    /// # Errors
    /// Fails if the selected range does not fit the format.
    pub fn write(&self, session: &Session, options: &ExportOptions) -> Result<String, ExportError> {
        self.writer.write(session.as_open(), &options.to_open())
    }

    const fn from_open(writer: &'static open::Format) -> Self {
        let open::Format { word, ending, media, summary, shows, .. } = *writer;
        Self { word, ending, media, summary, shows, writer }
    }
}

/// The options of an export.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ExportOptions {
    /// The start of the range. Events up to and including this moment are excluded.
    pub from: Moment,
    /// The inclusive end of the range. Formats that show a single moment use this one.
    pub to: Moment,
    /// Whether to use the dark theme, if the format has colours.
    pub dark: bool,
    /// Whether to use Chinese, where a translation exists.
    pub chinese: bool,
}

impl ExportOptions {
    /// Returns options that export the current branch from its start to the cursor.
    pub fn up_to_here(session: &Session) -> Self {
        let open::ExportOptions { from, to, dark, chinese } = open::ExportOptions::up_to_here(session.as_open());
        Self { from, to, dark, chinese }
    }

    fn to_open(self) -> open::ExportOptions {
        let Self { from, to, dark, chinese } = self;
        open::ExportOptions { from, to, dark, chinese }
    }
}

/// One event of a run. Nodes, moments, messages and commands are strings in scenario syntax.
#[derive(Serialize, Debug)]
#[serde(transparent)]
pub struct RunEvent(open::RunEvent);

impl RunEvent {
    /// Returns all events of the current branch, including those after the cursor.
    pub fn all(session: &Session) -> Vec<Self> {
        open::RunEvent::all(session.as_open()).into_iter().map(Self).collect()
    }

    /// Converts an event from the history of `session`.
    pub fn of_session(event: &EventView, session: &Session) -> Self {
        Self(open::RunEvent::of_session(event, session.as_open()))
    }
}
