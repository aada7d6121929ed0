//! Code whose last run never ended opens without being run.

use super::code::{DECIDES, LEVEL};
use super::tab::Tab;
use super::user::course_screen;
use crate::page::state::storage::stuck::Mark;
use crate::page::state::{EditorAction, RunAction};
use paxos_protocols::observer::observe_code;
use std::cell::Cell;

thread_local! {
    static HAS_RUN: Cell<bool> = const { Cell::new(false) };
}

/// Types code, and leaves the mark of a tab that froze while running it.
fn frozen(mut tab: Tab) -> Tab {
    observe_code(|code| HAS_RUN.set(HAS_RUN.get() || Mark::of(code) == Mark::of(DECIDES)));
    tab.type_code(DECIDES);
    Mark::of(DECIDES).set(&tab.storage);
    tab.wait(10_000.0);
    assert!(HAS_RUN.take(), "the page has not heard of the code");
    tab
}

#[track_caller]
fn assert_shown_and_not_run(tab: &mut Tab) {
    tab.idle();
    assert_eq!((tab.editor().code().trim_end(), tab.editor().is_stuck, HAS_RUN.get()), (DECIDES, true, false));
}

#[test]
fn a_level_and_a_draft_wait_until_the_user_insists_or_changes_the_code() {
    for tab in [Tab::open(&course_screen(LEVEL).href()), Tab::coding()] {
        let mut tab = frozen(tab);
        for action in [EditorAction::RunAnyway, EditorAction::TypedCode("// Fixed.".to_owned())] {
            HAS_RUN.set(false);
            tab.kill_and_reload();
            assert_shown_and_not_run(&mut tab);
            tab.send(action);
            assert!(tab.editor().is_valid && !tab.editor().is_stuck);
        }
    }
}

#[test]
fn no_way_to_a_saved_run_runs_its_code_or_loses_it() {
    let first = frozen(Tab::coding());
    let saved = first.store.other_runs(0).remove(0);
    let mut tab = first.new_tab(&first.fragment());
    assert_shown_and_not_run(&mut tab);
    tab.go("#course");
    tab.back();
    assert_shown_and_not_run(&mut tab);
    tab.go("#course");
    tab.send(RunAction::OpenSaved(saved.clone()));
    assert_shown_and_not_run(&mut tab);
    tab.open_own(0);
    assert_shown_and_not_run(&mut tab);
    assert_eq!(tab.store.other_runs(0)[0].link, saved.link);
}

#[test]
fn code_that_another_tab_is_running_right_now_is_not_stuck() {
    let mut tab = Tab::open(&course_screen(LEVEL).href());
    tab.type_code(DECIDES);
    Mark::of(DECIDES).set(&tab.storage);
    assert!(tab.new_tab(&course_screen(LEVEL).href()).editor().is_valid);
}
