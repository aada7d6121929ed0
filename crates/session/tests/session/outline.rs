//! Tests of the look ahead over a run.

use paxos_engine::sim::Command;
use paxos_session::scenario::{first_scenario, gallery, parse};
use paxos_session::views::outline::MarkKind;
use paxos_session::{LinkOptions, Session};

fn open(text: &str) -> Session {
    Session::new(parse(text).expect("a scenario"))
}

fn ticks(session: &Session, is_wanted: fn(&MarkKind) -> bool) -> Vec<u64> {
    session.outline().marks.iter().filter(|mark| is_wanted(&mark.kind)).map(|mark| mark.moment.tick).collect()
}

#[test]
fn an_unplayed_run_has_all_its_marks() {
    let session = Session::new(first_scenario());
    assert_eq!(ticks(&session, MarkKind::is_text), [0, 20, 41, 63, 84, 110]);
    assert_eq!(ticks(&session, |kind| matches!(kind, MarkKind::Decision(_))), [63]);
    assert_eq!(session.outline().end, 110);
}

#[test]
fn looking_ahead_changes_neither_the_link_nor_the_branches() {
    let [mut plain, mut outlined] = [(); 2].map(|()| Session::new(first_scenario()));
    let link = |session: &Session| session.link(LinkOptions { all_branches: true, here: true });
    plain.play_to(30);
    outlined.play_to(30);
    assert!(outlined.outline().end > 30);
    assert_eq!(link(&outlined), link(&plain));
    outlined.execute(Command::Crash(outlined.view().nodes[2].id)).expect("n3 is up");
    assert_eq!(outlined.view().branches.len(), 1);
}

#[test]
fn a_command_replaces_the_later_captions_until_it_is_undone() {
    let mut session = Session::new(first_scenario());
    let written = session.outline();
    session.play_to(30);
    session.execute(Command::Crash(session.view().nodes[2].id)).expect("n3 is up");
    assert_eq!(ticks(&session, MarkKind::is_text), [0, 20]);
    assert_eq!(ticks(&session, |kind| matches!(kind, MarkKind::Fault(_))), [30]);
    session.undo();
    assert_eq!(session.outline().marks, written.marks);
}

#[test]
fn an_endless_run_shows_its_election_and_grows_only_when_the_cursor_passes_its_end() {
    let mut session = open("paxos 1\nprotocol raft\ntimeout 120\nrun");
    let end = session.outline().end;
    assert_eq!(ticks(&session, |kind| matches!(kind, MarkKind::Leader(_))).len(), 1);
    assert!(end <= 600, "{end}");
    session.play_to(end);
    assert_eq!(session.outline().end, end);
    session.play_to(end + 1);
    assert!(session.outline().end > end + 100);
}

#[test]
fn a_manual_run_counts_its_steps() {
    let session = open("paxos 1\nmanual\npropose n1 \"a\"\ndeliver n1->n2 prepare 1.n1\ncrash n2");
    assert_eq!(session.outline().steps.as_ref().map(Vec::len), Some(3));
}

#[test]
fn a_huge_run_is_outlined_only_in_part() {
    let session = open("paxos 1\nprotocol raft\nnodes 9\ntimeout 20\nlatency 1\nrun to 100000000");
    assert!((1..100_000).contains(&session.outline().end));
}

#[test]
fn every_caption_of_the_gallery_lies_within_its_outline() {
    for entry in gallery() {
        let session = open(entry.text);
        let written = session.scenario().body.iter().filter(|line| line.what.shown_text().is_some()).count();
        let shown = ticks(&session, MarkKind::is_text);
        assert_eq!(shown.len(), written, "{}", entry.name);
        assert!(shown.last() <= Some(&session.outline().end), "{}", entry.name);
    }
}
