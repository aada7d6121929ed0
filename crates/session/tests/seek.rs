//! Property tests of time travel. After any sequence of seeks, commands, undos and redos, each state must equal that of
//! a replay from the start. `PAXOS_LONG=1` runs ten times as many cases.

use crate::common::dice::Dice;
use crate::common::golden;
use crate::common::long::usual_or_long;
use paxos_engine::sim::Moment;
use paxos_session::{BranchView, CaptionView, LinkOptions, Session, View};
use proptest::collection::vec;
use proptest::prelude::*;

/// An action that a user performs on a session.
#[derive(Clone, Debug)]
enum UserAction {
    Step(u8),
    StepBack(u8),
    Play(u64),
    /// Seeks to a position, given in thousandths of the event count.
    Seek(usize),
    /// Seeks to the start of a tick, given in thousandths of the run's duration.
    SeekTick(u64),
    /// Executes a random command generated from this seed.
    Command(u64),
    Undo,
    Redo,
    Show(usize),
    /// Writes all branches as text and opens that text.
    Reopen,
}

fn user_action() -> impl Strategy<Value = UserAction> {
    prop_oneof![
        2 => (1..9_u8).prop_map(UserAction::Step),
        1 => (1..9_u8).prop_map(UserAction::StepBack),
        4 => (0..40_u64).prop_map(UserAction::Play),
        2 => (0..=1_000_usize).prop_map(UserAction::Seek),
        1 => (0..=1_000_u64).prop_map(UserAction::SeekTick),
        8 => any::<u64>().prop_map(UserAction::Command),
        2 => Just(UserAction::Undo),
        2 => Just(UserAction::Redo),
        1 => (0..4_usize).prop_map(UserAction::Show),
        1 => Just(UserAction::Reopen),
    ]
}

/// Generates a Synod, Multi-Paxos or Zab scenario. Some are manual, and some use `run` lines instead of `at` times.
fn start() -> impl Strategy<Value = String> {
    (any::<u64>(), 0..5_u8, 0..4_u8).prop_map(|(seed, form, which)| {
        let text = match which {
            0 => golden::log_scenario(seed),
            1 => golden::zab_scenario(seed),
            _ => golden::scenario(seed),
        };
        let (head, body) = text.split_once("\n\n").expect("a head and a body");
        let untimed = |line: &str| {
            line.split_once(' ').and_then(|(_, rest)| rest.split_once(' ')).map(|(_, rest)| rest.to_owned())
        };
        let line = |line: &str| if line.starts_with("at ") { untimed(line) } else { Some(line.to_owned()) };
        let lines: Vec<String> = body.lines().filter_map(line).collect();
        match form {
            0 => format!("{head}\nmanual\n\n{}\n", lines.join("\n")),
            2 => format!("{head}\nmanual\n\n{body}"),
            1 => format!("{head}\n\n{}\nrun 90\n", lines.join("\nrun 13\n")),
            _ => text,
        }
    })
}

/// Returns the view and the digest, which also covers hidden state.
fn seen(session: &Session) -> (View, u64) {
    (session.view(), session.digest())
}

/// Keeps only the cluster's state in a view. Removes the branches, the undo history and how far the run was simulated.
fn state((view, digest): &(View, u64)) -> (View, u64) {
    let caption = view.caption.clone().map(|caption| CaptionView { run_changed: false, ..caption });
    let view = View {
        frontier: view.moment,
        event_count: view.position,
        next_tick: None,
        undo: None,
        redo: None,
        branches: Vec::new(),
        branch: 0,
        caption,
        ..view.clone()
    };
    (view, *digest)
}

/// Strips the parts that undo does not restore: the redo command, and idle time simulated after the last event.
fn restored((view, digest): &(View, u64)) -> (View, u64) {
    let mut view = View { redo: None, ..view.clone() };
    if view.position == view.event_count {
        view.frontier = view.moment;
        view.next_tick = None;
        view.branches[view.branch].frontier = view.moment;
    }
    (view, *digest)
}

/// Returns the transcripts up to `tick` of all branches except the current one.
fn others(session: &Session, tick: u64) -> Vec<String> {
    let count = session.view().branches.len();
    let shown = session.view().branch;
    (0..count).filter(|branch| *branch != shown).map(|branch| record(session, branch, tick)).collect()
}

fn record(session: &Session, branch: usize, tick: u64) -> String {
    let mut session = session.clone();
    session.show_branch(branch);
    played_to(&session, tick)
}

fn played_out(session: &Session) -> String {
    let mut session = session.clone();
    session.play_out();
    session.transcript()
}

fn played_to(session: &Session, tick: u64) -> String {
    let mut session = session.clone();
    session.play_to(tick);
    session.transcript()
}

fn perform(session: &mut Session, deed: &UserAction) -> Result<(), TestCaseError> {
    match deed {
        UserAction::Step(count) => (0..*count).try_for_each(|_| check_step(session))?,
        UserAction::StepBack(count) => (0..*count).for_each(|_| {
            session.step_back();
        }),
        UserAction::Play(ticks) => {
            session.play_to(session.moment().tick + ticks);
        }
        UserAction::Seek(permille) => session.seek_position(session.view().event_count * permille / 1_000),
        UserAction::SeekTick(permille) => {
            let tick = session.view().frontier.tick * permille / 1_000;
            session.seek(Moment::at_tick(tick));
            prop_assert_eq!((session.moment().tick, session.moment().events), (tick, 0));
        }
        UserAction::Command(seed) => check_command(session, *seed)?,
        UserAction::Undo => check_undo(session)?,
        UserAction::Redo => {
            let expected = session.view().redo;
            prop_assert_eq!(session.redo(), expected);
        }
        UserAction::Show(branch) => {
            let known = session.view().branches.len();
            prop_assert_eq!(session.show_branch(*branch), *branch < known);
        }
        UserAction::Reopen => *session = golden::session(&session.text(true)),
    }
    Ok(())
}

/// Checks that stepping forward and stepping back are inverses.
fn check_step(session: &mut Session) -> Result<(), TestCaseError> {
    session.seek_position(session.view().position);
    let before = seen(session);
    session.step();
    let after = seen(session);
    if after.0.position > before.0.position {
        prop_assert_eq!(after.0.position, before.0.position + 1);
        session.step_back();
        prop_assert_eq!(state(&seen(session)), state(&before));
        session.step();
        prop_assert_eq!(seen(session), after);
    }
    Ok(())
}

/// Checks that a command in the past opens a branch, that other branches stay unchanged, and that undo and redo restore
/// the exact states before and after the command.
fn check_command(session: &mut Session, seed: u64) -> Result<(), TestCaseError> {
    let seen_before = seen(session);
    let before = &seen_before.0;
    let text = golden::command(&mut Dice(seed), before);
    let command = golden::parse_command(session, &text);
    let in_the_past = before.position < before.event_count || forks_later(before);
    let end = before.frontier.tick + 200;
    let mut kept = others(session, end);
    kept.extend(in_the_past.then(|| record(session, before.branch, end)));
    let text_before = session.text(true);
    let session_before = session.clone();
    if let Err(error) = session.execute(command.clone()) {
        prop_assert_eq!(&seen(session), &seen_before, "{} was refused ({:?}) and changed something", text, error);
        return Ok(());
    }
    let seen_after = seen(session);
    let after = &seen_after.0;
    prop_assert_eq!(after.branches.len(), before.branches.len() + usize::from(in_the_past), "{}", text);
    prop_assert_eq!(after.position, before.position + 1);
    let mut now = others(session, end);
    now.sort();
    kept.sort();
    prop_assert_eq!(now, kept, "{} changed another branch", text);
    let future = played_out(session);
    prop_assert_eq!(session.undo(), Some(command.clone()));
    if session.view().branches.len() < before.branches.len() && equals_its_parent(&session_before) {
        // Undo closes a branch that equals its parent, even if the branch existed before the command.
        prop_assert_eq!(session.redo(), Some(command));
        prop_assert_eq!(&seen(session), &seen_after, "redo of {}", text);
        return Ok(());
    }
    prop_assert_eq!(restored(&seen(session)), restored(&seen_before), "undo of {}", text);
    // Reading a child branch plays its parent up to the fork, so one text may end later than the other.
    let mut runs = [session.text(false), text_of(&text_before, session)].map(|text| golden::session(&text));
    runs.iter_mut().for_each(|run| _ = run.play_out());
    let last = runs[0].view().frontier.max(runs[1].view().frontier).tick;
    prop_assert_eq!(played_to(&runs[0], last), played_to(&runs[1], last));
    prop_assert_eq!(session.redo(), Some(command));
    prop_assert_eq!(&seen(session), &seen_after, "redo of {}", text);
    prop_assert_eq!(played_out(session), future, "redo of {}", text);
    Ok(())
}

/// Whether the current branch or one of its children forks after the cursor.
fn forks_later(view: &View) -> bool {
    let fork = |(number, branch): (usize, &BranchView)| {
        branch.parent.filter(|(parent, _)| number == view.branch || *parent == view.branch).map(|(_, fork)| fork)
    };
    view.branches.iter().enumerate().filter_map(fork).any(|fork| fork > view.moment)
}

/// Whether the current branch has the same text as its parent. Only a scenario text can create such a branch.
fn equals_its_parent(session: &Session) -> bool {
    let view = session.view();
    let Some((parent, _)) = view.branches[view.branch].parent else { return false };
    let told = |branch: usize| {
        let mut session = all_played_out(session);
        session.show_branch(branch);
        session.text(false)
    };
    told(view.branch) == told(parent)
}

/// Takes a scenario text with all branches and returns the text of only the session's current branch.
fn text_of(all: &str, session: &Session) -> String {
    let mut again = golden::session(all);
    again.show_branch(session.view().branch);
    again.text(false)
}

/// Checks that undo never opens a branch and that redo reverses it.
fn check_undo(session: &mut Session) -> Result<(), TestCaseError> {
    let before = session.view();
    let end = before.frontier.tick + 100;
    let future = played_to(session, end);
    let undone = session.undo();
    prop_assert_eq!(&undone, &before.undo);
    prop_assert!(session.view().branches.len() <= before.branches.len(), "undo opened a branch");
    if undone.is_some() {
        let mut again = session.clone();
        prop_assert_eq!(again.redo(), undone);
        prop_assert_eq!(played_to(&again, end), future);
        prop_assert_eq!(again.view().branches.len(), before.branches.len());
    }
    Ok(())
}

/// Compares every position of the current branch with a replay of its text.
fn check_against_replay(session: &Session) -> Result<(), TestCaseError> {
    let mut session = session.clone();
    let text = session.text(false);
    let mut replay = golden::session(&text);
    let count = session.view().event_count;
    for position in 0..=count {
        session.seek_position(position);
        replay.seek_position(position);
        prop_assert_eq!(replay.view().position, position, "the replay is shorter\n{}", text);
        prop_assert_eq!(state(&seen(&session)), state(&seen(&replay)), "at {} of\n{}", position, text);
        replay.step();
    }
    let (kept, replayed) = (session.history(), replay.history());
    prop_assert!(kept.events().eq(replayed.events().take(count)), "{}", text);
    Ok(())
}

/// Checks that all branches survive a round trip through text.
fn check_branches_round_trip(session: &Session) -> Result<(), TestCaseError> {
    let original = all_played_out(session);
    let text = original.text(true);
    let again = golden::session(&text);
    let branches = original.view().branches;
    prop_assert_eq!(again.view().branches.len(), branches.len());
    let end = branches.iter().map(|branch| branch.frontier.tick).max().unwrap_or_default();
    for branch in 0..branches.len() {
        let records = (record(&again, branch, end), record(&original, branch, end));
        prop_assert_eq!(records.0, records.1, "branch {} of\n{}", branch, text);
    }
    // The first round trip may remove redundant lines. After that, the text must be stable.
    let text = all_played_out(&again).text(true);
    prop_assert_eq!(all_played_out(&golden::session(&text)).text(true), text);
    Ok(())
}

/// Checks that a link restores the run and the cursor, and that the actions in `next` have the same effect on the
/// original and the copy. A link does not include the redo history.
fn check_link_round_trip(session: &Session, undone: bool, next: &[UserAction]) -> Result<(), TestCaseError> {
    for (all_branches, here) in [(true, true), (true, false), (false, true), (false, false)] {
        let options = LinkOptions { all_branches, here };
        let link = session.link(options).map_err(|error| TestCaseError::fail(error.to_string()))?;
        let opened = Session::open(&link).map_err(|error| TestCaseError::fail(error.to_string()))?;
        prop_assert!(opened.faithful, "the digest differs");
        let (mut original, mut again) = (session.clone(), opened.session);
        if !here {
            original.seek(Moment::default());
        }
        prop_assert_eq!(again.link(options), Ok(link), "the link differs");
        // If the link holds a single branch, skip the actions that involve other branches.
        let comparable = |deed: &&UserAction| {
            all_branches || !matches!(deed, UserAction::Show(_) | UserAction::Undo | UserAction::Reopen)
        };
        let mut undone = undone;
        for deed in [None].into_iter().chain(next.iter().filter(comparable).map(Some)) {
            if let Some(deed) = deed {
                // Skip commands before a fork. They open a branch in the original, but the single-branch copy has no
                // such fork.
                if !all_branches && matches!(deed, UserAction::Command(_)) && forks_later(&original.view()) {
                    continue;
                }
                perform_on_both(&mut original, &mut again, deed)?;
            }
            prop_assert_eq!(
                preserved_by_link(&again, all_branches),
                preserved_by_link(&original, all_branches),
                "after {:?}",
                deed
            );
            prop_assert_eq!(&again.history(), &original.history(), "after {:?}", deed);
            // After an undo, equal transcripts are enough, because undo may turn `run 30` into the equivalent `run to
            // 30`.
            undone |= matches!(deed, Some(UserAction::Undo));
            let texts = (again.text(all_branches), original.text(all_branches));
            if undone && texts.0 != texts.1 {
                prop_assert_eq!(records(&texts.0), records(&texts.1), "after {:?}: {}\nand {}", deed, texts.0, texts.1);
            } else {
                prop_assert_eq!(texts.0, texts.1, "after {:?}", deed);
            }
        }
    }
    Ok(())
}

/// Returns the full transcript of each branch of a text.
fn records(text: &str) -> Vec<String> {
    let mut session = all_played_out(&golden::session(text));
    let branches = 0..session.view().branches.len();
    branches.map(|branch| (session.show_branch(branch), session.transcript()).1).collect()
}

/// Returns the parts of the view that a link preserves, and the digest. A single branch becomes the root branch.
fn preserved_by_link(session: &Session, all_branches: bool) -> (View, u64) {
    let mut view = View { redo: None, ..session.view() };
    if !all_branches {
        let alone = view.branches[view.branch].clone();
        view.branches = vec![BranchView { parent: None, first_command: None, ..alone }];
        view.branch = 0;
    }
    (view, session.digest())
}

fn perform_on_both(one: &mut Session, other: &mut Session, deed: &UserAction) -> Result<(), TestCaseError> {
    let counts = (one.view().branches.len(), other.view().branches.len());
    match deed {
        UserAction::Command(seed) => {
            let text = golden::command(&mut Dice(*seed), &one.view());
            let command = golden::parse_command(one, &text);
            prop_assert_eq!(one.execute(command.clone()), other.execute(command), "{}", text);
            let opened = |session: &Session, before: usize| session.view().branches.len() - before;
            prop_assert_eq!(opened(other, counts.1), opened(one, counts.0), "{} opened a branch in one only", text);
        }
        UserAction::Redo => {}
        deed => {
            perform(one, deed)?;
            perform(other, deed)?;
        }
    }
    Ok(())
}

fn all_played_out(session: &Session) -> Session {
    let mut session = session.clone();
    for branch in 0..session.view().branches.len() {
        session.show_branch(branch);
        session.play_out();
    }
    session
}

fn cases(usual: u32) -> ProptestConfig {
    let cases = usual_or_long(usual, usual * 10);
    ProptestConfig {
        cases,
        failure_persistence: None,
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        ..ProptestConfig::default()
    }
}

proptest! {
    #![proptest_config(cases(100))]

    #[test]
    fn every_state_matches_a_replay_after_random_actions(start in start(), deeds in vec(user_action(), 1..30)) {
        let mut session = golden::session(&start);
        for deed in &deeds {
            perform(&mut session, deed).map_err(|error| with_context(error, &start, &session))?;
        }
        check_against_replay(&session).map_err(|error| with_context(error, &start, &session))?;
        check_branches_round_trip(&session).map_err(|error| with_context(error, &start, &session))?;
    }

    #[test]
    fn a_link_restores_the_run_after_random_actions(
        start in start(), deeds in vec(user_action(), 1..20), next in vec(user_action(), 0..6),
    ) {
        let mut session = golden::session(&start);
        for deed in &deeds {
            perform(&mut session, deed).map_err(|error| with_context(error, &start, &session))?;
        }
        let undone = deeds.iter().any(|deed| matches!(deed, UserAction::Undo));
        check_link_round_trip(&session, undone, &next).map_err(|error| with_context(error, &start, &session))?;
    }
}

#[test]
fn undo_restores_a_branch_whose_child_forks_beyond_its_end() {
    use UserAction::*;
    let mut session = golden::session(
        "paxos 1\nprotocol multipaxos\nclients 2\nseed 17637193279422320013\nlatency 3\nloss 12%\ntimeout 116\n\
        at 0 propose c2 \"v2\" crashing after 2\nat 11 propose c2 \"v1\"\nat 15 cut n3--n2\nat 40 partition n2 n3\n\
        at 90 restart n1\n",
    );
    let [first, second, third] = [1529606070132870023, 8859659536375364331, 1162390537484145538].map(Command);
    let deeds =
        [Step(1), Seek(0), first, Step(7), Play(0), Play(35), Seek(572), Play(9), second, Show(1), Undo, Redo, third];
    deeds.iter().try_for_each(|deed| perform(&mut session, deed)).expect("every check holds");
}

/// Adds the scenario and the run to a failure, so that it can be reproduced.
fn with_context(error: TestCaseError, start: &str, session: &Session) -> TestCaseError {
    match error {
        TestCaseError::Fail(reason) => {
            TestCaseError::fail(format!("{reason}\n\nthe scenario:\n{start}\n\nthe run:\n{}", session.text(true)))
        }
        other => other,
    }
}
