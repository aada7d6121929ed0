//! Runs that come out: a run, or a stretch of it, in the formats that others read. The page, the JavaScript API and the command line offer what
//! stands in [`FORMATS`]; to add one, write a file for it and name it there.
//!
//! What users wrote stays text in each of them: whoever writes a format quotes it by that format's own rules.

mod events;
mod json;
mod mermaid;
pub mod picture;
mod plantuml;
mod sequence;
mod shiviz;
mod stretch;
mod tla;
mod words;

pub use events::RunEvent;

use crate::session::Session;
use crate::sim::Moment;
use std::error::Error;
use std::fmt;

/// Every format, in the order in which they are offered.
pub const FORMATS: [&Format; 9] = [
    &picture::moment::FORMAT,
    &picture::diagram::FORMAT,
    &picture::animation::FORMAT,
    &mermaid::FORMAT,
    &plantuml::FORMAT,
    &shiviz::FORMAT,
    &json::FORMAT,
    &tla::MODULE,
    &tla::CONFIGURATION,
];

/// A format.
pub struct Format {
    /// What it is called by those who type.
    pub word: &'static str,
    /// How a file of it ends, without the dot.
    pub ending: &'static str,
    /// Its media type.
    pub media: &'static str,
    /// What it has in it, in a few words.
    pub summary: &'static str,
    /// What of a run.
    pub shows: Part,
    /// Writes it.
    write: fn(&Session, &Wish) -> Result<String, ExportError>,
}

/// What of a run a format shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Part {
    /// What happens from one moment to another.
    Stretch,
    /// One moment.
    Moment,
    /// What could happen at all, whatever has.
    Cluster,
}

/// What is wanted of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Wish {
    /// Where the stretch begins: after everything up to this moment.
    pub from: Moment,
    /// Where it ends: with everything up to this moment. A format that shows one moment shows this one.
    pub to: Moment,
    /// In dark colours, if it has any.
    pub dark: bool,
    /// In Chinese, where the scenario has both languages and the format has words.
    pub chinese: bool,
}

impl Wish {
    /// All that has been played of the branch shown, up to the cursor.
    pub fn up_to_here(session: &Session) -> Self {
        Self { from: Moment::default(), to: session.moment(), dark: false, chinese: false }
    }
}

/// Why a run cannot be had in a format.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ExportError {
    /// The stretch is longer than anybody could look at, or than the format's readers take.
    TooLong {
        /// How many there are.
        count: usize,
        /// How many there may be.
        most: usize,
        /// Of what: "events".
        things: &'static str,
    },
    /// A text of the stretch is longer than the format's readers take.
    TooMuchText {
        /// How many characters there may be.
        most: usize,
        /// How many events there are.
        events: usize,
        /// Where a stretch that begins here has to end at the latest.
        last: Moment,
    },
    /// Nothing happens in the stretch.
    Empty {
        /// How far the run has been played.
        played: Moment,
    },
    /// It could not be put into words of the format, for this reason.
    Unwritable(String),
}

impl fmt::Display for ExportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ExportError::TooLong { count, most, things } => {
                write!(
                    f,
                    "there are {count} {things} in it, and {most} at most can be written: choose a shorter stretch."
                )
            }
            ExportError::TooMuchText { most, events, last } => {
                write!(
                    f,
                    "{events} events are too many for one diagram, which may have {most} characters: end it at {last} at the latest, or begin it later."
                )
            }
            ExportError::Empty { played } => {
                write!(f, "nothing happens in this stretch. The run has come to {played}.")
            }
            ExportError::Unwritable(why) => write!(f, "it cannot be written: {why}."),
        }
    }
}

impl Error for ExportError {}

impl Format {
    /// The format of this name.
    pub fn of(word: &str) -> Option<&'static Self> {
        FORMATS.into_iter().find(|format| format.word == word)
    }

    /// The run in this format, as far as it has been played.
    ///
    /// # Errors
    /// It does not fit the format.
    pub fn write(&self, session: &Session, wish: &Wish) -> Result<String, ExportError> {
        (self.write)(session, wish)
    }
}

/// Whether Unicode ends a line at this character. Java, JavaScript and Python all know more line breaks than `\n`, so no format copies
/// one from a user's text.
fn is_line_break(character: char) -> bool {
    matches!(character, '\n'..='\r' | '\u{85}' | '\u{2028}' | '\u{2029}')
}
