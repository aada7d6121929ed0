//! What the wrapper adds to a run: kept references, and the released refusals.

use super::Session;
use crate::engine::sim::{Command, CommandError, ExerciseRule};
use crate::i18n::Lang;
use crate::i18n::naming::refusal_text;
use crate::scenario::{Statement, parse, parse_checked, parse_line};

const CHECKED: &str = "agreement from start allow ballots 1 crashes 0 wipes 0 of 20c8fd91a7d2be23 seen 1773 holds";

fn session(text: &str) -> Session {
    Session::new(parse(&format!("paxos 1\n{text}")).expect(text))
}

fn command(run: &Session, text: &str) -> Command {
    match parse_line(text, &run.scenario().settings).expect(text).expect(text).what {
        Statement::Command(command) => command,
        other => panic!("{other:?}"),
    }
}

#[test]
fn the_kept_scenario_and_comparison_follow_the_run() {
    let mut run = session("protocol raft\nbeside zab\nrun 300");
    let before = run.clone();
    assert_eq!((run.scenario().checked.len(), run.comparison().expect("two runs").moment().tick), (0, 0));
    run.play_to(200);
    let checked = parse_checked(CHECKED).expect(CHECKED);
    run.keep_check(checked).expect("room for a line");
    assert_eq!((run.scenario().checked.len(), run.comparison().expect("two runs").moment().tick), (1, 200));
    assert_eq!(before.comparison().expect("two runs").moment().tick, 0);
}

#[test]
fn a_transcript_explains_each_event_with_its_own_run() {
    let mut run = session("protocol raft\nbeside zab\nrun 300");
    run.play_out();
    let text = run.transcript_with(1, |run, _, _| vec![format!("by {}", run.scenario().settings.protocol.word())]);
    let notes: Vec<_> = text.lines().filter_map(|line| line.trim().strip_prefix("by ")).collect();
    assert_eq!(notes, ["raft", "zab"]);
}

#[test]
fn two_refusals_keep_their_released_values_and_texts() {
    for (ask, line, limit, english, chinese) in [
        ("moves 1", "lose n1->n2 prepare", 0, "a move in an exercise cannot wait", "练习中的操作不能等待"),
        ("drops 1", "crash n1", u32::MAX - 3, "the moves of a puzzle are edits", "在谜题中"),
    ] {
        let mut run = session(&format!("ask \"Q\" {ask}\nat 100 expect n1 down"));
        run.seek_exercise();
        let error = run.execute(command(&run, line)).expect_err(line);
        assert_eq!(error, CommandError::AgainstRules(ExerciseRule::Moves(limit)));
        assert!(error.to_string().starts_with(english), "{error}");
        assert!(refusal_text(Lang::Zh, &error).starts_with(chinese), "{line}");
    }
}
