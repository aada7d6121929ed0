//! Loading the program in parts. In all tests, a tab has only the parts that it has asked for, and passing the gate to
//! another part panics.

use super::storage::MemoryStorage;
use super::tab::Tab;
use super::user::screen;
use crate::page::state::arrangement::Room;
use crate::page::state::embed::Embed;
use crate::page::state::parts::PartSet;
use crate::page::state::route::{CourseScreen, Screen};
use crate::page::state::storage::Startup;
use crate::page::state::{Dialog, PageAction, PlaybackAction, RunAction};
use paxos_session::part::Part;
use paxos_session::scenario::{gallery, parse};
use paxos_session::{LinkOptions, Session};

const RAFT: &str = "paxos 1\nprotocol raft\nnodes 5";

fn fragment(text: &str) -> String {
    format!("#{}", Session::new(parse(text).expect("a scenario")).link(LinkOptions::default()).expect("a link"))
}

fn frame(fragment: &str) -> Tab {
    Tab::open_with(MemoryStorage::default(), fragment, Some(Embed::of_query("").0))
}

fn parts(tab: &Tab) -> String {
    tab.loaded.names().join(" ")
}

/// Plays a little, and then jumps to the end. Neither may ask for another part.
fn play(mut tab: Tab) {
    let at_start = parts(&tab);
    tab.send(PlaybackAction::Play);
    tab.wait(2_000.0);
    tab.send(PlaybackAction::ToEnd);
    assert_eq!(parts(&tab), at_start, "{}", tab.title());
}

#[test]
fn an_address_loads_only_what_it_shows() {
    assert_eq!(parts(&frame(&fragment(RAFT))), "raft stage");
    assert_eq!(parts(&frame(&fragment(&format!("{RAFT}\nbeside zab")))), "zab raft stage comparison");
    assert_eq!(parts(&Tab::open(&fragment(RAFT))), "raft flow page");
    assert_eq!(parts(&Tab::open(&fragment(&format!("{RAFT}\ncaption \"Look.\"")))), "raft flow page gallery");
    assert_eq!(parts(&frame("#raft-election")), "raft stage gallery");
    assert_eq!(parts(&frame("#raft-elektion")), "synod stage gallery");
    assert_eq!(parts(&Tab::open("#raft-election")), "raft flow page gallery");
    assert_eq!(parts(&Tab::open("#p1.broken")), "synod stage page gallery");
    assert_eq!(parts(&Tab::open("#course/two-answers")), "synod stage page comparison questions course");
    assert_eq!(
        parts(&Tab::open("#course/puzzle-figure-8")),
        "synod raft stage flow panels page questions course puzzles"
    );
    assert_eq!(parts(&Tab::open("#course/search/lock")), "synod page gallery questions course contents");
    assert_eq!(
        parts(&Tab::open("#course/level-01-majority")),
        "script stage page gallery questions course editor runtime"
    );
}

#[test]
fn a_link_that_opens_in_the_flow_asks_for_it_together_with_its_protocol() {
    let missing = |text: &str, room| {
        let startup = Startup { room, ..Tab::open(&fragment(text)).store.startup(&[]) };
        PartSet::missing_at_start(&startup, PartSet::of([Part::Page, Part::Gallery])).names().join(" ")
    };
    assert_eq!([Room::Narrow, Room::Wide].map(|room| missing(RAFT, room)), ["raft flow"; 2]);
    assert_eq!(missing(&format!("{RAFT}\ncaption \"The flow shows this too.\""), Room::Wide), "raft flow");
    assert_eq!(missing("paxos 1", Room::Wide), "synod stage");
}

#[test]
fn a_frame_follows_a_short_address_once_the_gallery_has_arrived() {
    let mut tab = frame(&fragment(RAFT));
    tab.go("#zab-election");
    assert_eq!((parts(&tab).as_str(), tab.view().protocol.word()), ("zab raft stage gallery", "zab"));
}

#[test]
fn check_in_a_frame_loads_no_other_protocol() {
    let mut tab = frame(&fragment(RAFT));
    tab.send(PageAction::Dialog(Some(Dialog::Check)));
    assert_eq!(parts(&tab), "raft stage panels check");
}

#[test]
fn the_gallery_plays_with_the_parts_that_it_asks_for() {
    for fragment in gallery().iter().map(|entry| fragment(entry.text)) {
        play(frame(&fragment));
        play(Tab::open(&fragment));
    }
}

#[test]
fn the_course_plays_with_the_parts_that_it_asks_for() {
    CourseScreen::all().for_each(|place| play(Tab::open(&place.href())));
}

#[test]
#[should_panic(expected = "the part raft has not loaded")]
fn the_tests_notice_a_missing_part() {
    let session = Session::new(parse(RAFT).expect("a scenario"));
    let mut tab = frame("");
    tab.send(RunAction::Load(Box::new(session)));
    play(tab);
}

#[test]
fn an_early_click_waits_while_the_run_stays_usable() {
    let mut tab = Tab::playground();
    tab.is_offline = true;
    tab.send(PageAction::Dialog(Some(Dialog::Share)));
    tab.step_to("20+1");
    assert!(tab.page().dialog.is_none());
    tab.go_online();
    assert!(tab.page().dialog == Some(Dialog::Share));
}

#[test]
fn only_the_last_address_opens() {
    let mut tab = Tab::playground();
    tab.is_offline = true;
    tab.go(&fragment(RAFT));
    tab.go("#course/level-01-majority");
    assert_eq!(tab.page().screen, Screen::Playground);
    tab.go_online();
    assert_eq!(tab.page().screen, screen("level-01-majority"));
}

#[test]
fn back_cancels_an_address_that_waits() {
    let mut tab = Tab::playground();
    tab.is_offline = true;
    tab.go(&fragment(RAFT));
    tab.back();
    tab.go_online();
    assert_eq!(tab.title(), "Three servers agree");
}
