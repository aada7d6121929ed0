//! The stretch that a frame plays.

use super::storage::MemoryStorage;
use super::tab::Tab;
use crate::page::state::embed::Embed;
use crate::page::state::{PauseReason, PlaybackAction};
use crate::scenario::parse;
use crate::session::{LinkOptions, Session};

fn frame(text: &str, query: &str) -> Tab {
    let link = Session::new(parse(text).expect("a scenario")).link(LinkOptions::default()).expect("a link");
    Tab::open_with(MemoryStorage::default(), &format!("#{link}"), Some(Embed::of_query(query).0))
}

const ENDLESS: &str = "paxos 1\nprotocol raft\nat 1 fire n1\nat 5 caption \"An election\"\n";

#[test]
fn neither_playing_nor_stepping_nor_seeking_passes_the_end() {
    let mut tab = frame(ENDLESS, "moment=7&end=150&controls=none");
    assert_eq!(tab.moment(), "7");
    tab.play();
    assert_eq!((tab.view().moment.tick, tab.page().rest), (150, Some(PauseReason::Over)));
    tab.send(PlaybackAction::Step);
    tab.idle();
    tab.send(PlaybackAction::Seek(crate::engine::sim::Moment::at_tick(900)));
    assert_eq!(tab.view().moment.tick, 150);
    tab.send(PlaybackAction::Play);
    assert_eq!((tab.moment().as_str(), tab.page().playing), ("7", true));
}

#[test]
fn a_loop_starts_again_until_it_is_paused() {
    for (text, query) in [(ENDLESS, "end=40&loop=1&speed=4"), ("paxos 1\npropose n1 \"blue\"\n", "loop=1")] {
        let mut tab = frame(text, query);
        tab.send(PlaybackAction::Play);
        for _ in 0..2 {
            tab.wait_until(|tab| tab.page().rest == Some(PauseReason::Over));
            tab.wait_until(|tab| tab.page().playing);
            assert_eq!(tab.view().moment.tick, 0);
        }
        tab.wait_until(|tab| !tab.page().playing);
        tab.send(PlaybackAction::Pause);
        tab.idle();
        assert!(tab.view().moment.tick >= 40);
    }
}
