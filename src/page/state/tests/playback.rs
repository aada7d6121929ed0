//! Playing, pausing, stepping and seeking, and the pauses at captions.

use super::tab::Tab;
use super::user::FIRST_END;
use crate::page::state::model::Selection;
use crate::page::state::playback::ClockSetting;
use crate::page::state::{
    Dialog, NORMAL_SPEED, Notice, PageAction, PauseReason, PlaybackAction, RunAction, SPEEDS, TourAction,
};
use paxos_engine::node::NodeId;
use paxos_engine::sim::Moment;
use paxos_engine::specs::ProtocolName;
use paxos_session::scenario::{gallery, gallery_of};

/// Its first messages are in flight for several seconds, and it has no captions.
const SLOW: &str = "paxos 1\nlatency 40\nat 0 propose n1 \"blue\"";
const MANUAL: &str = "paxos 1\nmanual\npropose n1 \"a\"\ndeliver n1->n2 prepare 1.n1";

/// Plays a run, and returns the milliseconds until a message is in flight.
fn wait_for_a_message(text: &str) -> f64 {
    let mut tab = Tab::with_text(text);
    tab.send(PlaybackAction::Play);
    let waited = tab.wait_until(|tab| !tab.view().messages.is_empty() || !tab.page().playing);
    if tab.view().messages.is_empty() { f64::INFINITY } else { waited }
}

fn assert_all_within_two_seconds(wait_of: impl Fn(ProtocolName) -> f64) {
    let waits = ProtocolName::ALL.map(|protocol| (protocol.word(), wait_of(protocol)));
    println!("milliseconds until the first message: {waits:?}");
    assert!(waits.iter().all(|(_, waited)| *waited <= 2_000.0), "{waits:?}");
}

#[test]
fn every_protocol_of_the_header_sends_a_message_within_two_seconds() {
    assert_all_within_two_seconds(|protocol| wait_for_a_message(gallery_of(protocol).next().expect("a scenario").text));
}

#[test]
fn every_protocol_sends_a_message_within_two_seconds_without_captions() {
    assert_all_within_two_seconds(|protocol| {
        let start = if protocol.keeps_log() { "timeout 120" } else { "at 0 propose n1 \"value1\"" };
        let code =
            "\ncode\nfunction onRequest(node) { node.broadcast({ type: 'go' }); }".repeat(protocol.runs_code().into());
        wait_for_a_message(&format!("paxos 1\nprotocol {}\n{start}{code}", protocol.word()))
    });
}

#[test]
fn playback_pauses_at_each_caption_and_at_the_end() {
    for animates in [true, false] {
        let mut tab = Tab::playground();
        tab.animates = animates;
        for start in ["Phase 1, prepare", "Promise: n2", "Phase 2, accept", "Accepted: n1", "n1 receives"] {
            tab.play();
            assert!(tab.caption().starts_with(start), "{}", tab.caption());
            assert_eq!(tab.page().rest, Some(PauseReason::Caption));
            assert_eq!(tab.clock, ClockSetting::Still(tab.view().moment.tick as f64));
        }
        tab.play();
        assert_eq!((&*tab.moment(), tab.page().rest), (FIRST_END, Some(PauseReason::Over)));
        assert!(tab.caption().starts_with("All three know."));
        tab.send(PlaybackAction::PlayAgain);
        assert_eq!((&*tab.moment(), tab.page().playing, tab.page().rest), ("0", true, None));
    }
}

#[test]
fn a_step_ends_the_pause_at_a_caption() {
    let mut tab = Tab::playground();
    tab.play();
    tab.step_to("20+1");
    assert_eq!(tab.page().rest, None);
}

#[test]
fn without_caption_pauses_every_speed_plays_to_the_decision() {
    for (speed, factor) in SPEEDS.iter().enumerate().skip(NORMAL_SPEED) {
        let mut tab = Tab::playground();
        tab.send(PlaybackAction::PauseAtCaptions(false));
        tab.reload();
        tab.send(PlaybackAction::Speed(speed));
        tab.play();
        assert_eq!((tab.page().rest, tab.view().next_tick), (Some(PauseReason::Over), None), "{factor:?}");
        assert_eq!(tab.view().chosen.iter().map(|it| it.vote.value.as_str()).collect::<Vec<_>>(), ["value1"]);
        assert_eq!(tab.clock, ClockSetting::Still(tab.view().moment.tick as f64));
    }
}

#[test]
fn captions_step_aside_after_a_command_and_return_with_undo() {
    let mut tab = Tab::playground();
    tab.step_to("20+1");
    assert!(tab.caption().starts_with("Promise: n2"));
    tab.command("crash n3");
    assert_eq!((tab.caption(), tab.page().shown.has_left_captions()), ("", true));
    tab.play();
    assert_eq!((tab.caption(), tab.page().rest, tab.view().next_tick), ("", Some(PauseReason::Over), None));
    tab.send(RunAction::Undo);
    tab.send(PlaybackAction::Seek(Moment::after_tick(20)));
    assert!(tab.caption().starts_with("Promise: n2"));
}

#[test]
fn captions_step_aside_for_a_mistake() {
    let mut tab = Tab::with_text(&gallery()[0].text.replace("seed 42", "seed 42\nvariant no-raise"));
    tab.step_to("0+1");
    assert_eq!(tab.caption(), "");
    tab.play();
    assert_eq!(tab.page().rest, Some(PauseReason::Over));
}

#[test]
fn go_on_jumps_to_the_next_caption_during_playback_and_go_back_returns() {
    let mut tab = Tab::playground();
    tab.step_to("20+1");
    tab.send(TourAction::GoOn);
    assert!(tab.page().playing);
    tab.send(TourAction::GoOn);
    assert_eq!((&*tab.moment(), tab.page().playing, tab.page().rest), ("41+1", false, Some(PauseReason::Caption)));
    tab.send(TourAction::GoBack);
    assert_eq!(tab.moment(), "20+1");
}

#[test]
fn pausing_stops_the_clock_on_a_whole_tick() {
    let mut tab = Tab::with_text(SLOW);
    tab.send(PlaybackAction::Toggle);
    tab.wait_until(|tab| tab.clock.tick_at(tab.now()) >= 6.0);
    tab.wait(40.0);
    let seen = tab.clock.tick_at(tab.now());
    tab.send(PlaybackAction::Toggle);
    tab.wait(5_000.0);
    assert_eq!((tab.clock, tab.view().moment.tick), (ClockSetting::Still(seen.ceil()), seen.ceil() as u64));
}

#[test]
fn a_new_speed_applies_from_the_moment_of_the_change() {
    let mut tab = Tab::with_text(SLOW);
    tab.send(PlaybackAction::Play);
    tab.wait_until(|tab| tab.clock.tick_at(tab.now()) >= 5.0);
    let mut ticks_in_a_second = |speed| {
        let start = tab.clock.tick_at(tab.now());
        tab.send(PlaybackAction::Speed(speed));
        tab.wait(1_000.0);
        (tab.clock.tick_at(tab.now()) - start).round() as u64
    };
    assert_eq!([NORMAL_SPEED, NORMAL_SPEED + 2].map(&mut ticks_in_a_second), [9, 18]);
}

#[test]
fn a_dialog_or_a_selected_message_pauses_but_a_selected_node_does_not() {
    let node = Selection::Node(NodeId::FIRST);
    for (action, plays_on) in [
        (PageAction::Dialog(Some(Dialog::Share)), false),
        (PageAction::Select(Some(Selection::Message(0))), false),
        (PageAction::Select(Some(node)), true),
    ] {
        let mut tab = Tab::with_text(SLOW);
        tab.send(PlaybackAction::Play);
        tab.wait(500.0);
        tab.send(action);
        assert_eq!(tab.page().playing, plays_on);
    }
}

#[test]
fn steps_and_seeks_move_between_events() {
    let mut tab = Tab::playground();
    tab.step_to("63+1");
    for (action, moment) in [
        (PlaybackAction::StepBack, "42+1"),
        (PlaybackAction::ToEnd, "63+1"),
        (PlaybackAction::ToStart, "0"),
        (PlaybackAction::SeekPosition(1), "0+1"),
        (PlaybackAction::Seek(Moment::after_tick(55)), "55"),
        (PlaybackAction::Seek(Moment::after_tick(110)), FIRST_END),
    ] {
        tab.send(action);
        assert_eq!((&*tab.moment(), tab.clock), (moment, ClockSetting::Still(tab.view().moment.tick as f64)));
    }
}

#[test]
fn quick_steps_lose_no_event() {
    let mut tab = Tab::playground();
    for action in [PlaybackAction::Step; 4].into_iter().chain([PlaybackAction::StepBack]) {
        tab.send(action);
        tab.wait(50.0);
    }
    tab.idle();
    assert_eq!(tab.view().position, 3);
}

#[test]
fn a_step_glides_unless_motion_is_reduced() {
    for (animates, moment) in [(true, "0+1"), (false, "20+1")] {
        let mut tab = Tab::playground();
        tab.animates = animates;
        tab.step_to("0+1");
        tab.send(PlaybackAction::Step);
        tab.wait(120.0);
        assert!(tab.moment() == moment && tab.clock.tick_at(tab.now()) > 5.0, "{} {:?}", tab.moment(), tab.clock);
    }
}

#[test]
fn a_manual_run_plays_one_command_at_a_time() {
    let mut tab = Tab::with_text(MANUAL);
    tab.send(PlaybackAction::Play);
    tab.wait_until(|tab| tab.view().position > 0);
    tab.wait(300.0);
    assert_eq!(tab.view().position, 1);
    tab.idle();
    assert_eq!(tab.view().position, 2);
    tab.play();
    assert_eq!(tab.notice(), Some(&Notice::NothingCommanded));
}

#[test]
fn an_empty_run_says_that_nothing_is_due() {
    let mut tab = Tab::with_text("paxos 1");
    tab.send(PlaybackAction::Play);
    assert_eq!((tab.notice(), tab.page().playing), (Some(&Notice::NothingDue), false));
}

#[test]
fn the_setup_before_the_first_caption_plays_quickly() {
    let mut tab = Tab::with_text(gallery().iter().find(|it| it.name == "log-dependent").expect("a scenario").text);
    tab.send(PlaybackAction::Play);
    let waited = tab.wait_until(|tab| !tab.caption().is_empty());
    assert!(waited < 6_000.0, "{waited}");
}
