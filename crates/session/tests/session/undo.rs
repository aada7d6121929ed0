//! Undo and redo.

use super::{at, check_text_round_trip, command, crashes, give, session, session_of, shown, without_redo};
use paxos_engine::sim::{CommandError, Moment};
use paxos_session::scenario::{MAX_ITEMS, parse};
use paxos_session::{LinkOptions, Session, probe};

#[test]
fn undo_and_redo_restore_the_exact_view() {
    let mut session = session("at 0 propose n1 \"blue\"");
    session.play_to(9);
    for text in ["crash n3", "cut n1--n2", "propose n2 \"red\"", "set loss 50%", "wipe n3", "heal"] {
        let before = session.view();
        give(&mut session, text);
        let after = session.view();
        assert_eq!(session.undo(), Some(command(&session, text)));
        assert_eq!(without_redo(session.view()), before, "undo of {text}");
        assert_eq!(session.redo(), Some(command(&session, text)));
        assert_eq!(session.view(), after, "redo of {text}");
    }
}

#[test]
fn undo_of_a_command_given_in_the_past_closes_the_branch() {
    let mut session = session("at 0 propose n1 \"blue\"\nrun");
    session.play_out();
    session.seek(at(10, 0));
    let before = session.view();
    give(&mut session, "crash n3");
    let after = session.view();
    session.undo();
    assert_eq!(without_redo(session.view()), before);
    session.redo();
    assert_eq!(session.view(), after);
}

#[test]
fn undo_then_another_command_opens_no_branch() {
    let mut session = session("at 0 propose n1 \"blue\"");
    session.step();
    let due = session.view().next_tick.expect("messages in flight");
    // Stop one tick before the first delivery.
    session.play_to(due - 1);
    give(&mut session, "crash n3");
    session.play_to(due + 5);
    session.undo();
    give(&mut session, "cut n1--n2");
    assert_eq!(session.view().branches.len(), 1, "neither undo nor the next command opens a branch");
}

#[test]
fn undo_between_two_events_of_a_tick_opens_no_branch() {
    let mut session = session_of("nodes 3\nseed 1\nlatency 10", "at 0 propose n1 \"blue\"");
    session.step();
    session.step();
    assert_eq!(session.moment(), at(10, 1));
    let before = session.view();
    give(&mut session, "crash n1");
    session.undo();
    assert_eq!(without_redo(session.view()), before);
    give(&mut session, "crash n2");
    assert_eq!(session.view().branches.len(), 1);
}

/// The scripted crash shares its tick with a delivery.
#[test]
fn undo_at_the_beginning_of_a_tick_leaves_the_rest_of_the_tick_for_later() {
    let mut session = session_of("nodes 3\nseed 1\nlatency 10", "at 0 propose n1 \"blue\"\nat 10 crash n3");
    session.step();
    session.step();
    assert_eq!(crashes(&session), [at(10, 1)]);
    session.undo();
    let view = session.view();
    assert_eq!((view.moment, view.event_count, view.position), (at(10, 0), 1, 1));
    give(&mut session, "crash n2");
    assert_eq!(session.view().branches.len(), 1, "neither undo nor the next command opens a branch");
}

#[test]
fn redo_restores_a_command_that_is_followed_by_a_caption_or_an_expectation() {
    let mut session = session("at 0 propose n1 \"blue\"\nat 5 crash n2\ncaption \"down\"\nexpect n2 down\nrun");
    session.play_out();
    let before = session.transcript();
    session.undo();
    session.redo();
    session.play_out();
    session.seek_position(usize::MAX);
    assert_eq!(crashes(&session), [at(5, 1)]);
    assert_eq!(session.transcript(), before);
    assert_eq!(session.view().undo, Some(command(&session, "crash n2")));
}

#[test]
fn undo_restores_an_interrupted_run_line() {
    let mut session = session("at 0 propose n1 \"blue\"\nrun 30\ncrash n2");
    session.play_to(8);
    let text = session.text(false);
    give(&mut session, "crash n3");
    session.undo();
    assert_eq!(session.text(false), text);
    session.play_out();
    assert_eq!(crashes(&session), [at(30, 1)]);
    // Redo interrupts the `run` line again.
    session.redo();
    session.play_out();
    assert_eq!(crashes(&session), [at(8, 1), at(30, 1)]);
}

#[test]
fn undo_of_a_release_restores_the_hold_in_the_history() {
    let mut session = session_of("nodes 3\nseed 1\nlatency 10", "at 0 propose n1 \"blue\"");
    session.step();
    give(&mut session, "hold n1->n2 prepare 1.n1");
    session.play_to(7);
    let before: Vec<_> = session.history().messages().collect();
    give(&mut session, "release n1->n2 prepare 1.n1");
    session.undo();
    assert!(session.history().messages().eq(before.iter().cloned()));
    let held = before.iter().find_map(|trace| trace.held.clone()).expect("a held message");
    assert_eq!((held.event, held.progress_permille), (1, 0));
    session.undo();
    assert!(session.history().messages().all(|trace| trace.held.is_none()));
}

#[test]
fn a_transcript_shows_the_original_due_tick_of_a_held_message() {
    let mut session = session_of("nodes 3\nseed 1\nlatency 10", "at 0 propose n1 \"blue\"");
    session.step();
    give(&mut session, "hold n1->n2 prepare 1.n1");
    session.play_to(7);
    give(&mut session, "release n1->n2 prepare 1.n1");
    assert_eq!(session.history().message(0).expect("the first message").due_tick, 17);
    assert!(session.transcript().contains("sends n1->n2 prepare 1.n1, due 10\n"), "{}", session.transcript());
}

#[test]
fn a_new_command_clears_the_redo_stack() {
    let mut session = session("at 0 propose n1 \"blue\"");
    session.play_to(5);
    give(&mut session, "crash n3");
    session.undo();
    give(&mut session, "crash n2");
    assert_eq!(session.view().redo, None);
    assert_eq!(session.redo(), None);
}

/// An untimed line runs right after the previous line. Undoing that line must not make the untimed one run earlier.
#[test]
fn undo_of_a_timed_line_leaves_the_untimed_lines_after_it_where_they_were() {
    let mut session = session("at 0 propose n1 \"blue\"\nat 14 crash n3\ncrash n2\ncaption \"down\"");
    session.play_to(13);
    session.step();
    assert_eq!(crashes(&session), [at(14, 1)]);
    session.undo();
    session.play_to(40);
    assert_eq!(crashes(&session), [at(14, 1)]);
    check_text_round_trip(&session);
    session.redo();
    session.play_to(40);
    assert_eq!(crashes(&session), [at(14, 1), at(14, 2)]);
    check_text_round_trip(&session);
}

/// Undo retimes the next line. Redo must revert that, because a branch may undo the same command at a different moment.
#[test]
fn a_redone_line_can_be_undone_in_another_branch() {
    let mut session = session("propose n1 \"blue\"\nrun 13\ncaption \"x\"");
    session.step();
    session.undo();
    session.redo();
    session.step_back();
    give(&mut session, "crash n3");
    give(&mut session, "crash n2");
    session.play_to(0);
    session.undo();
    assert!(
        session.text(true).ends_with("at 0 crash n3\nat 0+1 crash n2\nrun 13\ncaption \"x\"\n"),
        "{}",
        session.text(true)
    );
    assert_eq!(parse(&session.text(true)).err(), None);
}

/// Undo can rewind a branch until its latest simulated moment is earlier than its fork.
#[test]
fn a_branch_that_was_undone_to_before_its_fork_can_be_exported() {
    let mut session = session_of("nodes 3\nseed 1\nlatency 10", "at 0 propose n1 \"blue\"");
    session.play_to(20);
    session.seek(at(15, 0));
    give(&mut session, "crash n3");
    session.seek(at(0, 0));
    give(&mut session, "crash n2");
    session.show_branch(1);
    session.undo();
    assert_eq!(session.view().branches[1].frontier, at(10, 2));
    assert_eq!(parse(&session.text(true)).err(), None, "{}", session.text(true));
}

#[test]
fn commands_before_a_line_that_is_due_at_the_same_tick_are_exported_in_order() {
    let mut session = session("at 0 propose n1 \"blue\"\nat 0 crash n1\nat 0+9 restart n1");
    give(&mut session, "crash n3");
    give(&mut session, "crash n2");
    session.play_to(50);
    check_text_round_trip(&session);
}

/// Undoing a shared command in the parent copies it into the text of every child.
#[test]
fn undo_is_refused_if_the_text_would_grow_too_large() {
    let mut session = session("at 0 propose n1 \"blue\"");
    for text in ["isolate n1", "heal"].into_iter().cycle().take(900) {
        give(&mut session, text);
    }
    session.play_to(60);
    for _ in 0..60 {
        session.show_branch(0);
        session.seek(at(1, 0));
        give(&mut session, "crash n3");
    }
    session.show_branch(0);
    let undone = (0..60).take_while(|_| session.undo().is_some()).count();
    assert!((10..20).contains(&undone), "each undo copies a line into sixty branches: {undone}");
    let before = session.text(true);
    assert_eq!(session.undo_refusal(), Some(CommandError::TooManyCommands(MAX_ITEMS)));
    assert_eq!(session.undo(), None);
    assert_eq!(session.text(true), before);
    assert_eq!(parse(&before).err(), None);
    session.show_branch(2);
    assert_eq!(session.undo(), Some(command(&session, "crash n3")), "no other branch shares it");
}

/// Undo preserves the start of a `run` line. A branch that forks during that line exports it as `run to`.
#[test]
fn a_branch_that_forks_during_a_run_line_can_be_exported() {
    let mut session = session("propose n1 \"blue\"\nrun 39\ncrash n2\nrun 13\nheal\nrun 90");
    session.play_to(39);
    assert!(!crashes(&session).is_empty());
    session.undo();
    session.play_to(45);
    give(&mut session, "isolate n2");
    session.seek(at(42, 0));
    give(&mut session, "crash n3");
    session.seek(at(0, 0));
    give(&mut session, "crash n1");
    session.show_branch(1);
    assert_eq!(session.undo(), Some(command(&session, "crash n3")));
    let text = session.text(true);
    assert!(text.contains("branch from 1 at 42\nrun to 52\nheal\n"), "{text}");
    let again = parse(&text).unwrap_or_else(|error| panic!("{error:?}\n{text}"));
    assert_eq!(paxos_session::Session::new(again).text(true), text);
}

/// Exports a link, opens it and asserts that the views match.
fn opened(session: &Session) -> Session {
    let link = session.link(LinkOptions { all_branches: true, here: true }).expect("small enough");
    let opened = Session::open(&link).expect("a valid export");
    assert!(opened.faithful);
    let views = [&opened.session, session].map(|session| without_redo(session.view()));
    assert_eq!(views[0], views[1]);
    opened.session
}

/// Returns the latest simulated moment of the first branch and the moment at which the second branch forks.
fn frontier_and_fork(session: &Session) -> (Moment, Moment) {
    let branches = session.view().branches;
    (branches[0].frontier, branches[1].parent.expect("a branch").1)
}

/// The first undo closes the branch, and the second rewinds the parent. Redoing both restores the branch but does not
/// play the parent up to the fork.
#[test]
fn a_redone_branch_may_fork_beyond_its_parents_frontier() {
    let mut session = session("propose n1 \"blue\"");
    session.play_to(20);
    give(&mut session, "crash n3");
    session.play_to(60);
    session.seek(at(30, 0));
    give(&mut session, "crash n2");
    for _ in 0..2 {
        assert!(session.undo().is_some());
    }
    for _ in 0..2 {
        assert!(session.redo().is_some());
    }
    let (frontier, fork) = frontier_and_fork(&session);
    assert!(fork == at(30, 0) && frontier < fork, "{frontier} {fork}");
    opened(&session);
    // A command before the fork opens a third branch, because it must not change the shared lines.
    session.show_branch(0);
    give(&mut session, "restart n3");
    assert_eq!(session.view().branches.len(), 3);
    opened(&session);
}

#[test]
fn a_command_before_the_fork_opens_another_branch() {
    let mut session = session_of("nodes 3\nseed 1\nmanual", "propose n1 \"a\"\n\nbranch from 1 at 5\nat 20 crash n2");
    session.show_branch(1);
    let before = session.view();
    give(&mut session, "crash n3");
    assert_eq!(session.view().branches.len(), 3);
    opened(&session);
    session.undo();
    assert_eq!(without_redo(session.view()), before);
}

#[test]
fn undo_in_the_parent_moves_the_fork_back_and_redo_restores_it() {
    let mut session = session("at 0 propose n1 \"blue\"\nat 50 crash n2");
    session.play_to(20);
    give(&mut session, "crash n3");
    session.play_to(60);
    session.seek(at(30, 0));
    give(&mut session, "restart n3");
    let record = shown(&mut session, 1);
    session.show_branch(0);
    session.seek_position(usize::MAX);
    while session.view().frontier.tick > 20 {
        assert!(session.undo().is_some());
    }
    let (frontier, fork) = frontier_and_fork(&session);
    assert!(fork <= at(20, 0) && frontier >= fork, "{frontier} {fork}");
    let text = session.text(true);
    assert!(text.contains(&format!("branch from 1 at {fork}\nat 20 crash n3\nat 30 restart n3\n")), "{text}");
    assert_eq!(shown(&mut session.clone(), 1), record);
    opened(&session);

    assert_eq!(session.redo(), Some(command(&session, "crash n3")));
    assert_eq!(frontier_and_fork(&session).1, at(30, 0));
    assert_eq!(shown(&mut session.clone(), 1), record);
    let mut again = opened(&session);
    session.play_to(90);
    again.play_to(90);
    assert_eq!(again.transcript(), session.transcript());
}

/// The caption runs at the same moment as the undone command and would count as shared, so the fork moves back by one
/// more command.
#[test]
fn undo_before_a_caption_moves_the_fork_before_the_previous_command() {
    let body = "at 0 propose n1 \"a\"\nat 0 crash n3\nat 0 crash n2\ncaption \"x\"";
    let mut session = session(body);
    session.play_to(30);
    session.seek(at(9, 0));
    give(&mut session, "restart n3");
    let record = shown(&mut session, 1);
    session.show_branch(0);
    assert_eq!(session.undo(), Some(command(&session, "crash n2")));
    let text = session.text(true);
    assert!(
        text.contains("branch from 1 at 0+1\nat 0+1 crash n3\nat 0+1 crash n2\ncaption \"x\"\nat 9 restart n3\n"),
        "{text}"
    );
    assert_eq!(shown(&mut Session::new(parse(&text).expect("a valid export")), 1), record);
    opened(&session);
}

/// Earlier versions produced links in which the parent has not been played as far as the fork.
#[test]
fn a_link_with_a_fork_beyond_the_parents_frontier_opens_unchanged() {
    let mut session = session("at 0 propose n1 \"blue\"\nat 50 crash n2");
    session.play_to(60);
    session.seek(at(30, 0));
    give(&mut session, "crash n3");
    let record = shown(&mut session, 1);
    probe::set_frontiers(&mut session, &[at(20, 0)]);
    session.show_branch(0);
    let mut again = opened(&session);
    let (frontier, fork) = frontier_and_fork(&again);
    assert!(frontier < fork, "{frontier} {fork}");
    // A command before the fork must not change the shared lines.
    again.seek(at(20, 0));
    give(&mut again, "crash n1");
    assert_eq!(again.view().branches.len(), 3);
    assert_eq!(shown(&mut again, 1), record);
}

#[test]
fn lines_due_at_the_same_tick_as_an_undone_one_are_exported_in_order() {
    let due = |tick: u64| {
        format!("at {tick} propose n1 \"a\"\ncaption \"x\"\nexpect nothing chosen\nat {tick} propose n2 \"b\"")
    };
    let mut body = session(&due(0));
    give(&mut body, "crash n3");
    body.seek_position(0);
    (0..2).for_each(|_| assert!(body.step()));
    assert_eq!(body.undo(), Some(command(&body, "propose n1 \"a\"")));
    check_text_round_trip(&body);
    opened(&body);

    let mut branch = session(&format!("at 0 propose n3 \"z\"\n{}", due(5)));
    branch.play_to(20);
    branch.seek(at(5, 0));
    give(&mut branch, "crash n3");
    assert!(branch.step());
    assert_eq!(branch.undo(), Some(command(&branch, "propose n1 \"a\"")));
    check_text_round_trip(&branch);
    assert!(parse(&branch.text(true)).is_ok());
    opened(&branch);
}

/// Undoing a shared command in the child makes its later lines run before the old fork.
#[test]
fn undo_of_a_shared_command_in_the_child_moves_its_fork_back() {
    let mut session = session_of("nodes 3\nseed 1\nmanual", "propose n1 \"a\"\nfire n2\ncaption \"x\"\ncrash n3");
    session.play_out();
    session.seek(at(20, 1));
    give(&mut session, "cut n1->n2");
    session.seek_position(0);
    give(&mut session, "cut n2->n1");
    session.show_branch(1);
    for _ in 0..2 {
        assert!(session.undo().is_some());
    }
    assert_eq!(probe::shared_lines(&session, 1), 1, "only the first line is still shared");
    let expected = shown(&mut session, 1);
    let text = session.text(true);
    let mut again = Session::new(parse(&text).unwrap_or_else(|error| panic!("{error:?}\n{text}")));
    assert_eq!(shown(&mut again, 1), expected, "\n{text}");
}

/// The scenario created the branch, so undoing the user's command must not close it.
#[test]
fn undo_of_a_command_at_the_start_of_a_scripted_branch_keeps_the_branch() {
    let mut session = session("at 0 propose n1 \"blue\"\n\nbranch from 1 at 5\nat 20 crash n2");
    session.show_branch(1);
    session.seek(at(5, 0));
    let before = session.view();
    give(&mut session, "crash n3");
    session.undo();
    assert_eq!(without_redo(session.view()), before);
    session.play_to(30);
    assert_eq!(session.undo(), Some(command(&session, "crash n2")));
    assert_eq!(session.view().branches.len(), 1, "the branch no longer differs from its parent");
}
