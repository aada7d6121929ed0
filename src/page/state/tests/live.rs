//! The live cluster, and playback that starts without *Play*.

use super::tab::Tab;
use super::user::course_screen;
use crate::page::panels::stage::actions::suggestion;
use crate::page::state::model::Selection;
use crate::page::state::run::ExerciseAction;
use crate::page::state::{
    Dialog, Notice, PageAction, PauseReason, PlaybackAction, RouteAction, RunAction, SPEEDS, live,
};
use paxos_engine::node::Value;
use paxos_engine::specs::ProtocolName;
use paxos_presentation::i18n::Lang;
use paxos_session::scenario::format_command;

fn live_tab(protocol: ProtocolName) -> Tab {
    let mut tab = Tab::playground();
    tab.send(RunAction::OpenExample(Box::new(live::scenario(protocol))));
    tab
}

fn logs() -> impl Iterator<Item = ProtocolName> {
    ProtocolName::built_in().filter(|protocol| protocol.keeps_log())
}

fn has_leader(tab: &Tab) -> bool {
    tab.state.session().refusal(&tab.move_of("crash leader").1).is_none()
}

/// Gives the first possible suggestion, and returns it as a line.
fn follow_hint(tab: &mut Tab) -> String {
    let all = live::suggestions(tab.view(), Value::new(&suggestion(tab.view(), Lang::En)).expect("a value"));
    let hint = all.into_iter().find(|command| tab.state.session().refusal(command).is_none()).expect("a hint");
    tab.send(RunAction::Command(hint.clone()));
    format_command(&hint)
}

#[test]
fn just_play_chooses_a_value_without_a_stop_and_survives_a_reload() {
    let mut tab = Tab::open("");
    tab.send(RouteAction::JustPlay);
    tab.wait_until(|tab| !tab.page().playing);
    assert_eq!((tab.view().chosen[0].vote.value.as_str(), tab.view().next_tick), ("value1", None));
    tab.reload();
    assert!(tab.page().shown.facts.is_live);
}

#[test]
fn every_log_has_a_leader_within_two_seconds_and_replaces_it() {
    for protocol in logs() {
        let mut tab = live_tab(protocol);
        let milliseconds = tab.wait_until(has_leader);
        assert!(milliseconds < 2_000.0, "{protocol:?}: {milliseconds}");
        assert_eq!(follow_hint(&mut tab), "crash leader");
        tab.wait_until(has_leader);
        assert!(follow_hint(&mut tab).starts_with("propose c1"), "{protocol:?}");
        tab.wait(5_000.0);
        assert!(follow_hint(&mut tab).starts_with("restart"), "{protocol:?}");
    }
}

#[test]
fn the_hints_for_one_value_lead_through_a_crash_and_a_second_proposer() {
    let mut tab = live_tab(ProtocolName::default());
    tab.wait(300.0);
    let mut next = || {
        let line = follow_hint(&mut tab);
        tab.idle();
        line
    };
    assert_eq!([next(), next(), next()], ["crash n1", "propose n3 \"blue\"", "restart n1"]);
}

#[test]
fn with_reduced_motion_it_waits_for_the_first_action() {
    let mut tab = Tab::open("");
    tab.animates = false;
    tab.send(RouteAction::JustPlay);
    assert!(!tab.page().playing);
    follow_hint(&mut tab);
    assert!(tab.page().playing);
}

#[test]
fn a_dialog_or_a_selected_message_interrupts_it_and_only_a_pause_holds_it() {
    let mut tab = live_tab(ProtocolName::default());
    tab.wait(300.0);
    let message = Selection::Message(tab.view().messages[0].id);
    for (cover, uncover) in [
        (PageAction::Dialog(Some(Dialog::Keys)), PageAction::Dialog(None)),
        (PageAction::Select(Some(message)), PageAction::Select(None)),
    ] {
        tab.send(cover);
        assert!(!tab.page().playing);
        tab.send(uncover);
        assert!(tab.page().playing);
    }
    tab.send(PlaybackAction::Toggle);
    tab.command("crash n2");
    assert!(!tab.page().playing);
}

#[test]
fn a_command_plays_on_unless_the_user_has_stepped_or_the_run_is_manual() {
    let cases = [("", false, true), ("", true, false), ("manual", false, false)];
    for ((settings, steps, plays), edits) in cases.into_iter().flat_map(|case| [(case, false), (case, true)]) {
        let mut tab = Tab::with_text(&format!("paxos 1\n{settings}\n"));
        if edits {
            tab.open_editor();
        }
        if steps {
            tab.send(PlaybackAction::Step);
        }
        tab.command("propose n1 \"blue\"");
        assert_eq!(tab.page().playing, plays, "{settings} {steps} {edits}");
    }
}

#[test]
fn a_console_command_runs_until_its_reply_or_says_why_not() {
    let protocol = logs().find(|protocol| protocol.has_setting("session")).expect("a protocol with a console");
    let waiting =
        |tab: &Tab| tab.view().nodes[3].client.as_ref().and_then(|it| Some(it.program.as_ref()?.waiting.len()));
    let mut tab = live_tab(protocol);
    tab.send(PlaybackAction::Pause);
    for path in ["/a", "/b"] {
        tab.command(&format!("propose c1 \"create {path} hello\""));
        assert_eq!(waiting(&tab), Some(1));
        tab.idle();
        assert_eq!((waiting(&tab), tab.page().rest), (Some(0), None));
        tab.open_editor();
    }
    tab.paste(&format!("paxos 1\nprotocol {}\nmanual", protocol.word()));
    tab.command("propose c1 \"create /a hello\"");
    assert_eq!(tab.notice(), Some(&Notice::ReplyWaits));
}

#[test]
fn a_forgotten_cluster_rests_with_a_short_link_even_without_a_majority() {
    for (protocol, crashed) in logs().flat_map(|protocol| [(protocol, 0), (protocol, 2)]) {
        let mut tab = live_tab(protocol);
        (1..=crashed).for_each(|number| tab.command(&format!("crash n{number}")));
        tab.send(PlaybackAction::Speed(SPEEDS.len() - 2));
        tab.idle();
        assert_eq!(tab.page().rest, Some(PauseReason::Unattended), "{protocol:?}");
        assert!(tab.view().event_count < 20_000 && tab.share().len() < 200, "{protocol:?}: {}", tab.share());
        tab.send(PlaybackAction::Play);
        assert!(tab.page().playing);
    }
}

#[test]
fn an_exercise_plays_to_its_verdict_once_no_move_is_missing() {
    for (id, line, plays, solved) in [
        ("ex-go-on", "fire n2", true, true),
        ("ex-go-on", "cut n2--n3", false, false),
        ("two-phase-commit", "crash n1", true, true),
        ("two-phase-commit", "crash n2", true, false),
    ] {
        let mut tab = Tab::open(&course_screen(id).href());
        tab.send(ExerciseAction::Start);
        tab.command(line);
        assert_eq!(tab.page().playing, plays, "{id}: {line}");
        let verdict =
            |tab: &Tab| tab.state.session().exercise().filter(|it| it.solved || it.missed).map(|it| it.solved);
        if plays {
            tab.wait_until(|tab| verdict(tab).is_some());
            assert_eq!(verdict(&tab), Some(solved), "{id}: {line}");
        }
    }
}
