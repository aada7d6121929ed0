//! The texts of the user interface, in English and Simplified Chinese.
//!
//! Each part of the page has a catalogue, which is a struct of templates with one constant per language. A missing
//! translation is a compile error. [`fill`](mod@fill) describes the template syntax. A protocol's own texts are in its
//! `words` module.

pub mod actions;
mod ask;
pub mod captions;
pub mod chaos;
pub mod check;
pub(crate) mod choice;
pub mod code;
pub(crate) mod columns;
pub mod comparison;
pub mod connections;
mod contract;
#[cfg(feature = "page")]
pub(crate) mod course;
pub mod dialogs;
#[cfg(feature = "page")]
pub(crate) mod editor;
#[cfg(feature = "page")]
pub(crate) mod exercise;
pub mod facts;
pub mod faults;
pub mod fill;
#[cfg(feature = "page")]
pub(crate) mod frame;
#[cfg(feature = "page")]
pub(crate) mod gestures;
pub mod glossary;
pub mod guide;
#[cfg(test)]
mod html;
pub mod lab;
#[cfg(feature = "page")]
pub(crate) mod library;
pub(crate) mod marking;
pub mod naming;
#[cfg(feature = "page")]
pub(crate) mod navigation;
pub mod omission;
pub mod order;
pub mod panels;
#[cfg(any(feature = "page", feature = "cli", feature = "checker"))]
pub(crate) mod plan;
#[cfg(any(feature = "page", feature = "cli"))]
#[cfg_attr(not(feature = "page"), allow(dead_code, reason = "only the page shows the form"))]
pub(crate) mod planner;
pub mod problems;
#[cfg_attr(not(feature = "page"), allow(dead_code, reason = "only the page shows the table"))]
pub(crate) mod profile;
pub(crate) mod protocol;
pub mod sequence;
pub mod sessions;
pub mod sharing;
pub mod shell;
pub(crate) mod sites;
pub mod spacetime;
pub mod stage;
pub mod storage;
#[cfg(feature = "page")]
pub(crate) mod syntax;
pub mod terms;
#[cfg(feature = "page")]
pub(crate) mod testing;
#[cfg(feature = "page")]
pub(crate) mod timeline;
#[cfg(feature = "page")]
pub(crate) mod verdict;
pub mod why;

#[doc(hidden)]
pub use crate::compat::i18n::*;

/// A language of the interface.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Lang {
    /// English.
    #[default]
    En,
    /// Simplified Chinese.
    Zh,
}

impl Lang {
    pub const ALL: [Lang; 2] = [Lang::En, Lang::Zh];

    /// Returns the language tag used in `<html lang>` and in browser storage.
    pub fn tag(self) -> &'static str {
        match self {
            Lang::En => "en",
            Lang::Zh => "zh-Hans",
        }
    }

    /// Parses a language tag by its first subtag: `zh`, `zh-CN` and `zh-Hant` are Chinese, and `en-GB` is English.
    pub fn from_tag(tag: &str) -> Option<Lang> {
        match tag.split(['-', '_']).next()?.to_ascii_lowercase().as_str() {
            "zh" => Some(Lang::Zh),
            "en" => Some(Lang::En),
            _ => None,
        }
    }

    /// Returns `en` for English and `zh` for Chinese.
    pub fn pick<T>(self, en: T, zh: T) -> T {
        match self {
            Lang::En => en,
            Lang::Zh => zh,
        }
    }
}
