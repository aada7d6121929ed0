//! The stretch that a frame plays, and the captions that its host names.

use super::storage::MemoryStorage;
use super::tab::Tab;
use crate::page::state::embed::Embed;
use crate::page::state::tour::Reply;
use crate::page::state::{Notice, PauseReason, PlaybackAction, RunAction, TourAction, WorkbenchAction};
use paxos_session::edits::Edit;
use paxos_session::scenario::parse;
use paxos_session::why::Fact;
use paxos_session::{LinkOptions, Session};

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
    tab.send(PlaybackAction::Seek(paxos_engine::sim::Moment::at_tick(900)));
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

const FAILOVER: &str = "paxos 1\nprotocol zab\nseed 42\nlatency 20..28\ntimeout 400\nat 10 fire n1\nfire n2\nfire n3\n\
    run until n3 leads\ncaption \"Elected\"\nat 450 crash n3\ncaption crash \"Down\"\nrun until n2 leads\ncaption \"Taken over\"";

fn follow_link(tab: &mut Tab, number: usize) -> f64 {
    tab.send(PlaybackAction::Caption { number, plays: true });
    tab.wait_until(|tab| !tab.page().playing)
}

#[test]
fn a_link_plays_the_authors_run_and_keeps_the_readers() {
    // The first command changes the only branch, and the second opens another.
    let mut tab = frame(FAILOVER, "");
    for branches in [2, 3] {
        tab.send(PlaybackAction::Seek(paxos_engine::sim::Moment::at_tick(300)));
        tab.command("crash n2");
        assert!((500.0..4_000.0).contains(&follow_link(&mut tab, 3)));
        assert_eq!((tab.caption(), &*tab.down(), tab.view().branches.len()), ("Taken over", "n3", branches));
    }
    assert_eq!(tab.notice(), Some(&Notice::LeftBranch(Some(2))));
    tab.send(RunAction::ShowBranch(0));
    assert_eq!(tab.down(), "n2");
    tab.send(RunAction::OpenScenario(Box::new(parse(ENDLESS).expect("a scenario"))));
    follow_link(&mut tab, 1);
    assert_eq!((tab.caption(), tab.page().rest), ("Elected", Some(PauseReason::Caption)));
}

#[test]
fn captions_bound_the_stretch() {
    let mut tab = frame(FAILOVER, "moment=caption:1&end=caption:crash&controls=none");
    assert_eq!(tab.caption(), "Elected");
    tab.play();
    assert_eq!((&*tab.moment(), tab.page().rest), ("450+1", Some(PauseReason::Over)));
}

#[test]
fn a_link_waits_at_an_open_question_until_it_is_skipped() {
    let text = "paxos 1\npropose n1 \"a\"\nat 5 ask \"Chosen?\"\nat 60 answer \"Yes\" expect chosen \"a\"\n\
        caption \"It is\"\nat 70 caption \"Later\"";
    let mut tab = frame(text, "");
    for _ in 0..2 {
        follow_link(&mut tab, 2);
        assert_eq!(tab.caption(), "Chosen?");
    }
    tab.send(TourAction::Reply(0, Reply::Skipped));
    tab.wait_until(|tab| !tab.page().playing);
    assert_eq!(tab.caption(), "Later");
}

#[test]
fn an_edit_that_only_delays_the_choice_gets_its_chain_and_a_way_back() {
    let mut tab = frame("paxos 1\npropose n1 \"blue\"\nlose n1->n3 accept\nrun", "show=flow");
    let outline = tab.state.session().outline();
    let mut messages = outline.history().expect("a short run").messages();
    let id = messages.position(|it| it.name.to_string().starts_with("n1->n2 accept")).expect("an accept");
    tab.send(WorkbenchAction::Edit(Edit::Drop(id as u32)));
    tab.idle();
    let inquiry = &tab.page().workbench.inquiry;
    let facts: Vec<_> = inquiry.chain().expect("a chain").links.iter().map(|link| &link.step.fact).collect();
    assert!(matches!(facts[..], [Fact::Votes(_), Fact::Mishap { .. }, _, Fact::Chosen { .. }]), "{facts:?}");
    assert!(inquiry.consequence().is_some_and(|it| !it.is_caused()));

    tab.send(PlaybackAction::ToAuthorsRun);
    assert!(tab.state.session().is_on_written_branch() && tab.page().workbench.inquiry.chain().is_none());
}
