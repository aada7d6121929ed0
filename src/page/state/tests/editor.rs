//! The text and the run follow each other.

use super::tab::Tab;
use crate::authoring::compose::Addition;
use crate::page::state::editor::{Editor, Quoted};
use crate::page::state::{EditorAction, Notice, PlaybackAction, RunAction};
use paxos_engine::sim::Moment;

const TEXT: &str =
    "paxos 1\ntitle \"Mine\"\nlatency 10   # even\n\nat 0 propose n1 \"blue\"\n\n# The end.\nat 90 caption \"Done\"\n";

impl Tab {
    pub fn writing(text: &str, tick: u64) -> Self {
        let mut tab = Self::playground();
        tab.open_editor();
        tab.type_text(text);
        tab.send(PlaybackAction::Seek(Moment::at_tick(tick)));
        tab
    }

    pub fn open_editor(&mut self) {
        self.send(EditorAction::Open { form: None, draft: self.store.draft() });
    }

    pub fn type_text(&mut self, text: &str) {
        self.press_key(text);
        self.send(EditorAction::Typed(text.to_owned()));
    }

    /// Changes the text, which the editor has not sent to be played yet.
    pub fn press_key(&mut self, text: &str) {
        self.send(EditorAction::Typing(text.to_owned()));
    }

    pub fn editor(&self) -> &Editor {
        self.page().editor.as_ref().expect("the editor is open")
    }
}

#[test]
fn the_stage_follows_the_text_and_keeps_the_moment() {
    let mut tab = Tab::writing(TEXT, 15);
    tab.type_text(&TEXT.replace("latency", "nodes 5\nlatency"));
    assert_eq!((tab.view().nodes.len(), tab.moment().as_str(), tab.editor().current_line), (5, "15", Some(6)));
}

#[test]
fn the_last_good_run_stays_and_the_stage_waits_for_the_correction() {
    let mut tab = Tab::writing(TEXT, 15);
    let broken = TEXT.replace("latency", "nodes many\nlatency");
    tab.type_text(&broken);
    tab.command("crash n2");
    assert_eq!((tab.title(), tab.down().as_str(), tab.notice()), ("Mine", "", Some(&Notice::TextHasErrors)));
    tab.send(EditorAction::Close);
    tab.open_editor();
    assert_eq!((&*tab.editor().text, tab.editor().problems[0].line), (broken.as_str(), 3));
}

#[test]
fn an_action_in_the_past_becomes_a_line_and_undo_removes_it() {
    let mut tab = Tab::writing(TEXT, 95);
    tab.send(PlaybackAction::Seek(Moment::at_tick(15)));
    tab.command("crash n2");
    assert_eq!(*tab.editor().text, TEXT.replace("\"blue\"\n", "\"blue\"\nat 15 crash n2\n"));
    assert_eq!((tab.down().as_str(), tab.view().branches.len(), tab.editor().current_line), ("n2", 1, Some(6)));
    tab.send(RunAction::Undo);
    tab.send(PlaybackAction::Seek(Moment::at_tick(95)));
    assert_eq!((&*tab.editor().text, tab.caption()), (TEXT, "Done"));
}

#[test]
fn commands_from_before_the_editor_opened_become_the_story() {
    let mut tab = Tab::with_text(TEXT);
    tab.send(PlaybackAction::Seek(Moment::at_tick(50)));
    tab.send(PlaybackAction::Seek(Moment::at_tick(15)));
    tab.command("crash n2");
    tab.open_editor();
    tab.send(EditorAction::Add(Addition::Caption("n2 is gone.".to_owned())));
    assert_eq!(tab.caption(), "n2 is gone.");
    assert!(tab.editor().text.contains("# even\n") && !tab.editor().text.contains("branch"), "{}", tab.editor().text);
    assert_eq!(tab.state.session().handout().body.len(), 5);
}

#[test]
fn a_line_leads_to_its_moment_in_any_branch_and_past_a_question() {
    let text =
        format!("{TEXT}ask \"Up?\"\nanswer \"Yes\" expect n1 up\nat 99 crash n1\nbranch from 1 at 5\nat 7 crash n3\n");
    let mut tab = Tab::writing(&text, 0);
    for (line, branch, moment) in [(11, 0, "99+1"), (13, 1, "7+1"), (5, 0, "0+1")] {
        tab.send(EditorAction::GoToLine(line));
        assert_eq!((tab.view().branch, tab.moment().as_str(), tab.editor().current_line), (branch, moment, Some(line)));
        assert_eq!(*tab.editor().text, text);
    }
}

#[test]
fn moves_in_an_exercise_become_its_model_solution() {
    let mut tab =
        Tab::writing("paxos 1\nallow crashes 2\nat 5 ask \"Stop two.\" moves 2\nexpect n1 down\nexpect n2 down\n", 5);
    tab.command("crash n1");
    tab.command("crash n2");
    tab.idle();
    assert!(
        tab.editor().text.ends_with("down\n\nbranch from 1 at 5\ncrash n1\nat 5+1 crash n2\n"),
        "{}",
        tab.editor().text
    );
    assert_eq!(*tab.editor().problems, []);
}

#[test]
fn the_layout_survives_a_reload_and_another_run_replaces_it() {
    let mut tab = Tab::writing(TEXT, 15);
    tab.idle();
    tab.reload();
    assert_eq!(&*tab.editor().text, TEXT);
    tab.send(RunAction::Open(Box::new(paxos_session::Session::new(paxos_session::scenario::first_scenario()))));
    assert!(tab.editor().text.contains("Three servers agree") && !tab.editor().text.contains('#'));
}

#[test]
fn markdown_and_links_are_recognized() {
    let mut tab = Tab::writing(TEXT, 0);
    tab.type_text(&format!("https://example.org/{}", tab.share()));
    assert_eq!(*tab.editor().quoted, Quoted::Link);
    tab.type_text(&format!("Look:\n```paxos\n{TEXT}```"));
    assert!(matches!(&*tab.editor().quoted, Quoted::Blocks(blocks) if blocks.len() == 1));
}

#[test]
fn undo_and_redo_walk_through_all_changes_of_the_text() {
    let mut tab = Tab::writing(TEXT, 15);
    tab.command("crash n2");
    tab.send(EditorAction::Add(Addition::Caption("Down".to_owned())));
    let captioned = tab.editor().text.to_string();
    tab.type_text(&format!("{captioned}ru"));
    tab.type_text(&format!("{captioned}run"));
    tab.send(RunAction::Undo);
    assert_eq!(*tab.editor().text, captioned);
    tab.send(RunAction::Undo);
    assert_eq!((tab.editor().text.contains("Down"), tab.down().as_str()), (false, "n2"));
    tab.send(RunAction::Redo);
    assert_eq!((&*tab.editor().text, tab.editor().history.offers()), (captioned.as_str(), [true, true]));
}

#[test]
fn an_author_sees_and_plays_beyond_the_last_line() {
    let mut tab = Tab::writing("paxos 1\nprotocol raft\ncaption \"Nobody leads.\"\n", 0);
    let end = tab.state.session().outline().end;
    tab.send(PlaybackAction::Play);
    tab.wait_until(|tab| tab.view().moment.tick > 200 || !tab.page().playing);
    assert!(end > 100 && tab.page().playing, "the timeline ends at {end}, and playback at {}", tab.moment());
}

#[test]
fn a_new_title_loses_the_old_translation() {
    let mut tab = Tab::writing("paxos 1\ntitle \"Old\" zh \"旧\"\nabout \"Kept\" zh \"留\"\n", 0);
    tab.send(EditorAction::Add(Addition::Title { title: "New".to_owned(), about: "Kept".to_owned() }));
    assert_eq!(&*tab.editor().text, "paxos 1\ntitle \"New\"\nabout \"Kept\" zh \"留\"\n");
}
