//! The cases that `./dev test release` runs, and so CI. `./dev test full` runs all cases in all engines.

use crate::browser::Engine;
use crate::suite::Case;
use anyhow::{Context, Result};
use std::str::FromStr;

/// With the lists below, at least one case for each thing that README says the page does. They run in Chromium.
const FEATURES: &[&str] = &[
    // It loads from any folder, plays, explains each step and steps back.
    "smoke::loads_under_a_subpath",
    "front::a_returning_visitor_is_offered_what_comes_next",
    "front::just_play_is_a_live_cluster",
    "answers::an_answer_turns_and_leads_into_the_playground",
    "places::back_walks_through_the_places_to_the_front_page",
    "places::each_place_returns_to_what_the_tab_had_there",
    "front::the_first_puzzle_is_solved_before_the_app_arrives",
    "puzzles::a_run_is_sent_on_as_a_puzzle_and_its_solution_comes_back",
    "guide::playback_pauses_at_captions",
    "time::each_step_is_announced",
    "time::the_scrubber_goes_anywhere",
    "branches::a_command_in_the_past_opens_a_branch",
    // The user drops, holds and forges messages, cuts links, crashes nodes and wipes disks.
    "faults::dropped_requests_choose_nothing",
    "faults::a_tool_acts_with_one_tap",
    "faults::a_held_message_waits",
    "zookeeper::a_message_is_forged",
    "faults::a_cut_link_loses_messages",
    "faults::a_crashed_node_comes_back_with_its_disk",
    "faults::a_wiped_disk_breaks_agreement",
    // The user edits the run in its flow, by mouse, keyboard and touch.
    "flow::a_duel_is_turned_and_shared_in_seven_clicks",
    "flow::an_outcome_says_why",
    "logs::the_logs_follow_the_pointer_and_a_handle_opens_a_round",
    "logs::a_figure_shows_its_steps_and_opens_one",
    "tutorials::a_readers_edit_gets_its_chain_and_a_way_back",
    "tutorials::a_second_visit_starts_from_the_kept_program",
    "flow::the_mouse_delays_moves_and_crashes",
    "flow::the_keys_drop_and_a_screen_reader_hears_it",
    "flow::a_phone_shows_every_cluster_whole_and_drops_by_touch",
    // It plays Multi-Paxos, Raft, Zab and ZooKeeper, and two protocols side by side.
    "log::an_election_makes_a_leader",
    "log::raft_elects_a_leader_and_commits",
    "log::zab_elects_synchronizes_and_broadcasts",
    "zookeeper::a_console_write_reaches_every_tree",
    "log::two_runs_share_one_clock",
    // The course has lessons, exercises and a quiz in two languages.
    "chapters::the_first_lesson_is_bare_and_ends_with_its_sentence",
    "chapters::a_summary_leads_to_exercises_and_remembers_them",
    "course::the_quiz_marks_an_answer",
    "answering::a_click_on_a_value_answers",
    "exercise::an_exercise_is_solved_by_hand_and_handed_in",
    "settings::the_language_is_switched_and_kept",
    // Authors write a scenario beside the stage.
    "editor::the_forms_write_captions_and_questions",
    // Users write their own node, and watch it fail.
    "code::the_editor_completes_marks_and_refuses",
    "sites::one_tap_crashes_or_cuts_off_a_site",
    // Teachers hand out exercises and mark a class.
    "marking::an_exercise_is_handed_in_and_marked",
    // A link reproduces a run, and an expectation makes it a test.
    "share::a_link_to_the_start_opens_at_the_start",
    "api::a_link_brings_the_same_state",
    "verdicts::a_failing_expectation_is_reported_before_playing",
    // The bug lab switches on mistakes. Check searches every schedule or plays random runs.
    "guide::a_mistake_without_harm_leads_to_check",
    "check::chaos_finds_a_mistake_shrinks_it_and_plays_it",
    // ZooKeeper's files show who deleted a znode and why servers differ.
    "data::a_deleted_znode_is_found_by_its_data_and_saved",
    "data::the_example_has_every_view",
    // Runs are exported as pictures and in other formats.
    "share::the_link_and_the_code_for_students_hold_no_solution",
    "share::tla_files_are_named_after_their_module",
    // Tutorials embed it, and scripts use its API.
    "embed::frame_parameters_take_effect",
    "frame::a_code_block_sets_the_options",
    "element::a_quiz_shows_only_its_title_until_it_plays",
    "element::the_element_shows_a_file_a_text_or_a_link",
    "api::the_first_scenario_plays_to_its_decision",
    // It works by keyboard and on a phone.
    "keyboard::everything_by_keys",
    "layout::a_sample_of_the_screens_is_legible",
    "guide::every_panel_is_one_tap_away_on_a_phone",
    // It works in translation, and without its pictures.
    "translation::a_translated_page_plays_a_puzzle_a_duel_a_lesson_and_a_card",
    "readers::a_puzzle_is_read_and_solved_as_text",
];

/// The cases that depend most on the engine. They run in Chromium and in Firefox.
const EVERY_ENGINE: &[&str] = &[
    "parts::the_rest_arrives_once_and_by_itself",
    "api::draws_and_digests_are_the_golden_ones",
    "check::a_mistake_is_found_and_played",
    "smoke::embed_loads_in_a_sandbox_of_another_origin",
    "offline::everything_works_without_a_network",
    "editor::the_stage_follows_the_text",
];

/// The other cases that depend on the release build. They run in Chromium.
const RELEASE: &[&str] = &[
    // The parts, and their loading.
    "parts::a_missing_runtime_is_no_verdict",
    "parts::a_frame_offers_to_retry_its_diagram",
    "front::choices_work_before_the_app_arrives",
    "parts::an_early_click_waits_while_the_run_goes_on",
    "readers::the_buttons_of_a_duel_stay_put_while_parts_arrive",
    "readers::with_save_data_a_duel_ends_with_its_explanation",
    "smoke::a_trap_shows_the_panel",
    // The optimized programs compute what the native one does.
    "data::a_dropped_folder_shows_who_deleted_a_znode",
    "api::a_search_comes_to_what_it_comes_to_natively",
    "api::the_module_exports_what_is_declared",
    "api::a_picture_becomes_a_png",
    "check::chaos_has_the_same_result_on_several_workers",
    "code::a_test_finds_the_run_that_it_finds_natively",
    "code::each_limit_refuses_with_its_line",
    "code::slow_code_solves_no_level",
    "sites::the_first_screen_leads_to_a_plan_and_its_run",
    // Frames, sandboxes and other origins.
    "element::scripts_control_the_element",
    "element::no_style_collapses_a_figure",
    "element::unused_keys_reach_the_page",
    "posters::a_click_on_a_poster_plays_the_figure_when_it_wakes",
    "posters::a_gallery_link_shows_its_poster",
    "code::a_sandboxed_frame_and_the_api_run_code",
    "embed::the_tutorial_on_another_origin",
    "hosts::the_element_plays_in_a_sandboxed_page",
    "frame::a_frame_that_plays_loads_only_the_player",
    "frame::nothing_is_cut_off_while_a_question_is_open",
    // The service worker, and the pages that the build writes.
    "offline::an_answer_opens_its_run_without_a_network",
    "offline::a_new_build_is_offered_and_never_mixed_in",
    "offline::a_tab_whose_build_is_gone_is_asked_to_reload",
    "offline::the_worker_retires_when_the_site_is_replaced",
    "offline::the_page_loads_although_nothing_can_be_stored",
    "offline::the_viewer_works_offline_after_a_visit_of_its_own",
    "frame::a_lesson_page_reads_and_plays",
    // Links, history and storage.
    "share::a_link_reproduces_the_run",
    "keeping::back_leaves_a_pasted_link",
    "writing::a_save_during_a_reload_is_found",
    "writing::a_typo_survives_a_reload_and_back",
    "writing::reset_code_is_restored_and_the_browser_is_asked_to_keep_it",
    "input::a_dropped_file_opens",
    // Input, animation, layout and accessibility.
    "gestures::gestures_drop_partition_and_pan",
    "taps::a_tap_in_the_flow_only_opens_a_card",
    "taps::a_double_click_presses_one_button",
    "motion::a_paused_message_matches_the_clock",
    "time::space_plays_to_the_decision",
    "keyboard::focus_returns_from_every_dialog",
    "zookeeper::a_client_runs_a_lock",
    "course::wrong_answers_show_their_harm_and_stay_in_the_summary",
    "settings::chinese_is_chinese_throughout",
    "access::nothing_overflows_at_any_width",
    "access::axe_narrow_dark",
];

#[derive(Clone, Copy)]
pub enum Selection {
    Release,
    All,
}

impl Selection {
    pub fn cases(self, engine: Engine) -> Result<Vec<&'static Case>> {
        let names = match self {
            Self::Release if engine == Engine::Chromium => [FEATURES, EVERY_ENGINE, RELEASE].concat(),
            Self::Release => EVERY_ENGINE.to_vec(),
            Self::All => return Ok(super::all().collect()),
        };
        let find = |name: &&str| {
            let case = super::all().find(|case| case.short_name() == *name);
            case.with_context(|| {
                format!("crates/browser-tests/src/cases/selection.rs names {name}, which is not a case")
            })
        };
        names.iter().map(find).collect()
    }
}

impl FromStr for Selection {
    type Err = ();

    fn from_str(name: &str) -> Result<Self, ()> {
        match name {
            "release" => Ok(Self::Release),
            "all" => Ok(Self::All),
            _ => Err(()),
        }
    }
}
