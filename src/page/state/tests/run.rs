//! Commands, branches, undo and redo.

use super::tab::Tab;
use super::user::{FIRST_END, with_n3_down};
use crate::page::state::{Notice, PlaybackAction, RunAction};

#[test]
fn a_command_in_the_past_opens_a_branch_and_undo_removes_it() {
    let mut tab = Tab::playground();
    tab.step_to(FIRST_END);
    tab.send(PlaybackAction::ToStart);
    tab.step_to("41+1");
    tab.command("crash n2");
    assert_eq!((tab.notice(), tab.view().branch, &*tab.down()), (Some(&Notice::Branched), 1, "n2"));
    tab.step_to("42+1");
    tab.send(RunAction::ShowBranch(0));
    tab.send(PlaybackAction::ToEnd);
    assert_eq!((&*tab.moment(), &*tab.down()), (FIRST_END, ""));
    tab.send(RunAction::ShowBranch(1));
    assert_eq!(tab.down(), "n2");
    let crash = tab.move_of("crash n2").1;
    tab.send(RunAction::Undo);
    assert_eq!((tab.notice(), tab.view().branches.len(), &*tab.down()), (Some(&Notice::Undone(crash.clone())), 1, ""));
    tab.send(RunAction::Redo);
    assert_eq!((tab.notice(), tab.view().branches.len(), &*tab.down()), (Some(&Notice::Redone(crash)), 2, "n2"));
}

#[test]
fn undo_and_redo_take_back_every_command() {
    let mut tab = Tab::playground();
    tab.step_to("20+1");
    let seen = |tab: &Tab| (tab.moment(), tab.view().nodes.clone(), tab.view().cuts.clone());
    let mut states = vec![seen(&tab)];
    for line in ["crash n3", "wipe n3", "isolate n3"] {
        tab.command(line);
        states.push(seen(&tab));
    }
    for earlier in states.iter().rev().skip(1) {
        tab.send(RunAction::Undo);
        assert_eq!(seen(&tab), *earlier);
    }
    for later in &states[1..] {
        tab.send(RunAction::Redo);
        assert_eq!(seen(&tab), *later);
    }
    assert_eq!((tab.view().nodes[2].isolated, &tab.view().redo), (true, &None));
}

#[test]
fn an_impossible_command_is_refused_and_changes_nothing() {
    let mut tab = with_n3_down();
    tab.send(RunAction::Command(tab.move_of("restart n1").1));
    assert!(matches!(tab.notice(), Some(Notice::Refused(_))));
    assert!(!tab.state.needs_saving());
}

#[test]
fn a_command_during_playback_applies_at_the_time_on_the_clock() {
    let mut tab = Tab::with_text("paxos 1\nlatency 40\nat 0 propose n1 \"blue\"");
    tab.send(PlaybackAction::Play);
    tab.wait_until(|tab| tab.clock.tick_at(tab.now()) >= 10.0);
    let seen = tab.clock.tick_at(tab.now()) as u64;
    tab.command("crash n3");
    assert_eq!((tab.view().moment.tick, &*tab.down(), tab.page().playing), (seen, "n3", true));
}
