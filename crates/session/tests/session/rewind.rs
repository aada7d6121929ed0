//! After any mix of seeks, branches and undo, everything that a run shows equals that of a fresh replay.
//!
//! A link to the current branch is the fresh replay, because opening it plays only forwards.

use super::without_redo;
use crate::common::long::usual_or_long;
use paxos_engine::sim::Moment;
use paxos_engine::specs::ProtocolName;
use paxos_session::scenario::{Expectation, Statement, gallery_of, parse, parse_line};
use paxos_session::{LinkOptions, Session, View, probe};
use proptest::prelude::Rng;
use proptest::test_runner::{RngAlgorithm, TestRng};

/// A run starts with at most this many events of a lesson.
const MAX_EVENTS: usize = 250;
const ACTIONS: usize = 24;

fn below(dice: &mut TestRng, count: usize) -> usize {
    dice.next_u32() as usize % count.max(1)
}

/// Executes a fault, a command on a message, or one of the lesson's own commands. It may be impossible.
fn give_any(run: &mut Session, dice: &mut TestRng) {
    let view = run.view();
    let node = view.nodes[below(dice, view.nodes.len())].id;
    let text = match view.messages.get(below(dice, 2 * view.messages.len())) {
        Some(it) => format!("{} {}", ["drop", "hold", "release", "duplicate", "deliver"][below(dice, 5)], it.name),
        None => format!("{} {node}", ["crash", "restart", "wipe", "isolate", "fire"][below(dice, 5)]),
    };
    let own = run.scenario().commands().nth(below(dice, 3 * run.scenario().commands().count())).cloned();
    let command = own.or_else(|| match parse_line(&text, &run.scenario().settings).ok()??.what {
        Statement::Command(command) => Some(command),
        _ => None,
    });
    command.into_iter().for_each(|command| _ = run.execute(command));
}

fn act(run: &mut Session, dice: &mut TestRng) {
    match below(dice, 12) {
        0 | 1 => _ = (0..below(dice, 40)).all(|_| run.step()),
        2 | 3 => run.seek_position(below(dice, run.history().event_count())),
        4 => run.seek(Moment::at_tick(below(dice, run.view().frontier.tick as usize) as u64)),
        5 => _ = run.show_branch(below(dice, run.view().branches.len())),
        6 | 7 => _ = run.undo(),
        8 => _ = run.redo(),
        _ => give_any(run, dice),
    }
}

/// Returns each thing that the run shows or records, by name. The other branches are left out.
fn shown(run: &Session) -> Vec<(&'static str, String)> {
    let history = run.history();
    let alone = |view| View { branches: Vec::new(), branch: 0, ..without_redo(view) };
    // A link does not say how far the comparison run has been played beyond the cursor.
    let own = run.expectations().into_iter().filter(|it| !matches!(it.expectation, Expectation::Beside(_)));
    let differences = run.comparison().map(|other| (other.digest(), run.differences(&run.view(), &other.view())));
    let verdicts: Vec<_> = own.map(|it| (it.text, it.held, it.judged_at)).collect();
    vec![
        ("the digests", format!("{:?}", (run.digest(), run.end_digest()))),
        ("the view", format!("{:?}", alone(run.view()))),
        ("the last view", format!("{:?}", alone(run.view_at(usize::MAX)))),
        ("the verdicts", format!("{verdicts:?}")),
        ("the captions", format!("{:?}", history.captions())),
        ("the notable events", format!("{:?}", history.noted())),
        ("the impossible commands", format!("{:?}", history.impossible().collect::<Vec<_>>())),
        ("the faults", format!("{:?}", (history.first_forged_delivery(), history.first_untolerated_command()))),
        ("the violations", format!("{:?}", history.broken())),
        ("the decisions", format!("{:?}", history.decisions())),
        ("the activity, the responses and the leaders", probe::index_text(run)),
        ("the elections", format!("{:?}", history.elections())),
        ("the lost commands", format!("{:?}", history.lost())),
        ("the colours", format!("{:?}", history.value_colors())),
        ("the comparison", format!("{differences:?}")),
    ]
}

fn check_against_replay(run: &Session, context: &str) {
    let link = run.link(LinkOptions { all_branches: false, here: true }).expect("a link");
    let fresh = Session::open(&link).expect("its own link").session;
    for ((name, kept), (_, replayed)) in shown(run).into_iter().zip(shown(&fresh)) {
        assert_eq!(kept, replayed, "{name}, {context}:\n{}", run.text(true));
    }
    assert!(run.history() == fresh.history(), "the events or messages, {context}:\n{}", run.text(true));
}

#[test]
fn every_view_equals_that_of_a_fresh_replay() {
    for protocol in ProtocolName::ALL {
        let (lessons, mut branches): (Vec<_>, _) = (gallery_of(protocol).collect(), 0);
        for seed in 0..usual_or_long(5, 60) {
            let dice = &mut TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]);
            let lesson = lessons[below(dice, lessons.len())];
            let mut scenario = parse(lesson.text).expect("a lesson");
            // The rules of an exercise would refuse most commands.
            scenario.body.retain(|line| !line.what.is_exercise());
            let mut run = Session::new(scenario);
            while run.history().event_count() < MAX_EVENTS && run.step() {}
            for action in 1..=ACTIONS {
                act(&mut run, dice);
                if action % 4 == 0 {
                    check_against_replay(&run, &format!("{} with seed {seed} after {action} actions", lesson.name));
                }
            }
            branches += run.view().branches.len() - 1;
        }
        assert!(branches > 0, "{protocol:?} never branched");
    }
}
