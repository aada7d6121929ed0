//! The editor's text comes back as it was typed.

use super::code::{DECIDES, LEVEL};
use super::tab::Tab;
use super::user::course_screen;
use crate::page::state::EditorAction;
use crate::page::state::library::KeepError;
use crate::page::state::storage::{Area, StorageError};
use paxos_session::scenario::with_code;

pub const VALID: &str = "paxos 1\ntitle \"Mine\"\nnodes   5\n";
pub const TYPO: &str = "paxos 1\ntitle \"Mine\"\nnodes   5\nat 5 crsh n1\n# 然后\n\n";

#[test]
fn a_reload_reopens_a_text_with_a_typo_beside_the_last_valid_run() {
    let mut tab = Tab::writing(VALID, 0);
    tab.type_text(TYPO);
    for _ in 0..2 {
        tab.reload();
        assert_eq!((&*tab.editor().text, tab.editor().problems[0].line, tab.view().nodes.len()), (TYPO, 4, 5));
    }
    assert_eq!(tab.own_texts(), [TYPO]);
}

#[test]
fn the_last_key_survives_a_tab_that_is_killed_at_once() {
    let mut tab = Tab::playground();
    tab.open_editor();
    tab.press_key(TYPO);
    tab.press_key(VALID);
    tab.kill_and_reload();
    assert_eq!((&*tab.editor().text, tab.title()), (VALID, "Mine"));
}

#[test]
fn the_last_key_of_code_survives_in_the_playground_and_in_a_level() {
    for mut tab in [Tab::coding(), Tab::open(&course_screen(LEVEL).href())] {
        tab.press_key(&with_code(&tab.editor().text, DECIDES));
        tab.kill_and_reload();
        assert_eq!((tab.editor().code().trim_end(), tab.editor().shows_code), (DECIDES, true));
    }
}

#[test]
fn a_closed_editor_stays_closed_and_keeps_its_typo() {
    let mut tab = Tab::writing(TYPO, 0);
    tab.send(EditorAction::Close);
    tab.command("crash n2");
    tab.reload();
    assert_eq!((tab.page().editor.is_none(), &*tab.down()), (true, "n2"));
    tab.open_editor();
    assert_eq!(&*tab.editor().text, TYPO);
}

#[test]
fn back_returns_to_the_text_from_an_example_and_from_a_lesson() {
    let mut tab = Tab::writing(TYPO, 0);
    tab.open_example(1);
    let rewrites = tab.editor().rewrites;
    tab.back();
    assert!(*tab.editor().text == *TYPO && tab.editor().rewrites > rewrites);
    tab.go("#course/two-answers");
    tab.back();
    assert_eq!(&*tab.editor().text, TYPO);
}

#[test]
fn without_storage_the_first_key_warns_and_the_history_keeps_the_text() {
    let mut tab = Tab::playground();
    tab.storage.block();
    tab.open_editor();
    tab.press_key(TYPO);
    assert_eq!(tab.editor().not_kept, Some(KeepError::Browser(StorageError::NoStorage)));
    tab.reload();
    assert_eq!(&*tab.editor().text, TYPO);
}

#[test]
fn full_storage_warns_until_there_is_room_and_never_brings_back_the_older_text() {
    let mut tab = Tab::writing(VALID, 0);
    tab.storage.leave_room(Area::Local, 0);
    tab.type_text(TYPO);
    assert_eq!(tab.editor().not_kept, Some(KeepError::Browser(StorageError::Full)));
    tab.type_text(VALID);
    assert_eq!(tab.editor().not_kept, None);
    tab.type_text(TYPO);
    tab.reload();
    assert_eq!(&*tab.editor().text, TYPO);
    assert_eq!(tab.own_texts(), [VALID]);
}
