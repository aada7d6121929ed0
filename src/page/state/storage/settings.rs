//! The user's settings in storage.

use super::{Area, Storage};
use crate::page::state::Theme;
use crate::page::state::workbench::Panels;
use paxos_presentation::i18n::Lang;

const LANG_KEY: &str = "paxos-lang";
const THEME_KEY: &str = "paxos-theme";
const PANELS_KEY: &str = "paxos-panels";
/// This key is present if the user has turned off pausing at captions.
const CAPTIONS_KEY: &str = "paxos-captions";
/// This key is in session storage once the user has chosen Just play in this tab.
const JUST_PLAY_KEY: &str = "paxos-just-play";

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Setting {
    Lang(Lang),
    Theme(Theme),
    PauseAtCaptions(bool),
    Panels(Panels),
    SkipWelcome,
}

impl Setting {
    /// If saving fails, the setting lasts only until the next reload.
    pub fn save(self, storage: &dyn Storage) {
        let panels;
        let (area, key, text) = match self {
            Self::Panels(chosen) => {
                panels = chosen.text();
                (Area::Local, PANELS_KEY, Some(&*panels).filter(|text| !text.is_empty()))
            }
            Self::Lang(lang) => (Area::Local, LANG_KEY, Some(lang.tag())),
            Self::Theme(theme) => (Area::Local, THEME_KEY, (theme != Theme::Auto).then(|| theme.word())),
            Self::PauseAtCaptions(pause) => (Area::Local, CAPTIONS_KEY, (!pause).then_some("pass")),
            Self::SkipWelcome => (Area::Tab, JUST_PLAY_KEY, Some("yes")),
        };
        match text {
            Some(text) => _ = storage.set(area, key, text),
            None => storage.remove(area, key),
        }
    }
}

/// Returns the saved language, or else the first of the browser's `languages` that the page speaks.
pub fn lang(storage: &dyn Storage, languages: &[String]) -> Lang {
    let saved = storage.get(Area::Local, LANG_KEY);
    saved.iter().chain(languages).find_map(|tag| Lang::from_tag(tag)).unwrap_or_default()
}

pub fn theme(storage: &dyn Storage) -> Theme {
    storage.get(Area::Local, THEME_KEY).and_then(|word| Theme::from_word(&word)).unwrap_or_default()
}

pub(super) fn panels(storage: &dyn Storage) -> Panels {
    Panels::from_text(&storage.get(Area::Local, PANELS_KEY).unwrap_or_default())
}

pub(super) fn pauses_at_captions(storage: &dyn Storage) -> bool {
    storage.get(Area::Local, CAPTIONS_KEY).is_none()
}

pub(super) fn skips_welcome(storage: &dyn Storage) -> bool {
    storage.get(Area::Tab, JUST_PLAY_KEY).is_some()
}
