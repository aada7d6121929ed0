//! Checks that the puzzles bring one term at a time, and that their pictures keep still under an edit.

use crate::common::long::usual_or_long;
use paxos_course::puzzles::{ENDINGS, PUZZLES, Puzzle};
use paxos_drawing::figure::Figure;
use paxos_drawing::flow::{Arrow, Chart, Extent, Frame, Layout, TapBoard, Tense, Wanted, thumbnail};
use paxos_drawing::logs::NodeLogs;
use paxos_drawing::points::Point;
use paxos_engine::sim::{MessageName, Moment};
use paxos_explain::tries::Report;
use paxos_i18n::Lang;
use paxos_i18n::shell::bilingual;
use paxos_session::edits::Edit;
use paxos_session::puzzles::PuzzleSearch;
use paxos_session::scenario::{EditKind, Statement, parse};
use paxos_session::{EventKind, Session, Slice};
use std::collections::BTreeSet;

const SIZES: [(f64, f64); 2] = [(1_366.0, 480.0), (390.0, 440.0)];
/// The picture of a puzzle on a phone of 390 × 844.
const PHONE: (f64, f64) = (390.0, 520.0);

fn open(puzzle: &Puzzle) -> (Session, PuzzleSearch) {
    let run = Session::new(parse(puzzle.text()).expect(puzzle.id));
    let mut search = PuzzleSearch::new(&run).expect("a puzzle");
    search.advance(&mut Slice::endless());
    (run, search)
}

fn solved(run: &Session, search: &PuzzleSearch) -> Option<Session> {
    run.clone().with_edits(&search.solutions().first()?.moves).ok()
}

/// Returns the run with each single drop or delay that the budget allows.
fn single_edits(run: &Session) -> Vec<Session> {
    let longest = run.puzzle().expect("a puzzle").budget.ticks(EditKind::Delay);
    let count = run.outline().history().expect("a short run").message_count() as u32;
    let edited = |edit: Edit| {
        let mut run = run.clone();
        run.edit(&edit).ok().map(|()| run)
    };
    (0..count).flat_map(|id| [Edit::Drop(id), Edit::Delay(id, longest.max(1))]).filter_map(edited).collect()
}

fn chart(run: &Session, lang: Lang) -> Chart {
    Chart::of_whole(run, lang).expect("a short run")
}

fn layouts(untouched: &Session, run: &Session, (width, height): (f64, f64), lang: Lang) -> [Layout; 2] {
    let base = chart(untouched, lang);
    let frame = Frame::new(width, height, &base);
    let base = Layout::new(base, frame);
    let replayed = base.replayed(chart(run, lang));
    [base, replayed]
}

fn large(untouched: &Session, run: &Session, (width, height): (f64, f64), lang: Lang) -> TapBoard {
    let [untouched, run] = [untouched, run].map(|run| Chart::of_whole(run, lang).expect("a puzzle"));
    TapBoard::new(&untouched, &run, Point::new(width, height), None, None)
}

fn figures(untouched: &Session, run: &Session, size: (f64, f64), lang: Lang) -> Vec<Figure> {
    if TapBoard::suits(untouched) {
        let picture = large(untouched, run, size, lang);
        return [picture.run, picture.winners, picture.edits]
            .into_iter()
            .chain(picture.targets.into_iter().map(|it| it.figure))
            .collect();
    }
    let [_, layout] = layouts(untouched, run, size, lang);
    let (whole, outline) = (0.0..layout.length, run.outline());
    let end = NodeLogs::at(outline.history().expect("a short run"), layout.chart.events.end);
    vec![layout.sheet(&whole, Tense::Past, &[]), layout.overlay(&whole, usize::MAX), layout.heads(&end, None)]
}

/// Returns everything that the player reads during one try.
fn texts(untouched: &Session, run: &Session, search: &PuzzleSearch, lang: Lang) -> Vec<String> {
    let puzzle = run.puzzle().expect("a puzzle");
    let turn = run.puzzle_chain(&puzzle, search);
    let report = Report::new(run, &puzzle, turn.as_ref().map(|turn| &turn.chain), lang);
    let scenario = untouched.scenario();
    let written = scenario.body.iter().filter_map(|line| line.what.shown_text()).chain([&scenario.about]);
    let mut all: Vec<String> = written.filter_map(|text| bilingual(lang, text)).map(str::to_owned).collect();
    all.extend([report.cheer, report.edits, report.instead, report.takeaway]);
    all.extend(report.steps);
    all.extend(
        SIZES
            .into_iter()
            .flat_map(|size| figures(untouched, run, size, lang))
            .flat_map(|it| it.texts)
            .map(|it| it.text),
    );
    all
}

fn uses(text: &str, term: &str) -> bool {
    let text = text.to_lowercase();
    text.match_indices(&term.to_lowercase()).any(|(at, _)| !text[..at].ends_with(|it: char| it.is_ascii_alphabetic()))
}

#[test]
fn no_puzzle_uses_the_term_of_a_later_one() {
    let mut early = BTreeSet::new();
    for (index, puzzle) in PUZZLES.iter().enumerate() {
        let (untouched, search) = open(puzzle);
        let later: Vec<_> = PUZZLES[index + 1..].iter().filter(|other| other.group == puzzle.group).collect();
        let tries = single_edits(&untouched).into_iter().chain(solved(&untouched, &search)).chain([untouched.clone()]);
        for (run, lang) in tries.flat_map(|run| Lang::ALL.map(|lang| (run.clone(), lang))) {
            for text in texts(&untouched, &run, &search, lang) {
                let found = later.iter().map(|other| other.term.get(lang)).filter(|term| uses(&text, term));
                early.extend(found.map(|term| format!("{}, {term}: {text}", puzzle.id)));
            }
        }
    }
    assert!(early.is_empty(), "{}", Vec::from_iter(early).join("\n"));
}

/// Returns the untouched run, its solutions, and the runs with up to this many drops and delays.
fn tries(untouched: &Session, search: &PuzzleSearch, edits: usize) -> Vec<Session> {
    let mut all = vec![untouched.clone()];
    let mut last = all.clone();
    for _ in 0..edits {
        last = last.iter().flat_map(single_edits).collect();
        all.extend(last.iter().cloned());
    }
    all.extend(search.solutions().iter().filter_map(|it| untouched.clone().with_edits(&it.moves).ok()));
    all
}

fn without_puzzle(run: &Session) -> Session {
    let mut scenario = run.to_scenario(false);
    scenario.body.retain(|line| matches!(line.what, Statement::Command(_) | Statement::Expect(_)));
    Session::new(scenario)
}

/// Returns the same run with each hidden message lost that arrives within the picture.
fn without_hidden_messages(mut free: Session, start: usize, end: Moment) -> Session {
    loop {
        let outline = free.outline();
        let history = outline.history().expect("a short run");
        let is_hidden = |id: &u32| history.message(*id).is_some_and(|it| history.hidden().has_message(&it.name));
        let mut delivered =
            history.events().skip(start).take_while(|it| it.moment <= end).filter_map(|it| match it.what {
                EventKind::Delivered(id) => Some(id),
                _ => None,
            });
        let Some(id) = delivered.find(is_hidden) else { return free };
        free.edit(&Edit::Drop(id)).expect("a run that can be edited");
    }
}

/// Describes each arrow that a picture of the run has in full.
fn visible_arrows(run: &Session, end: Moment) -> Vec<String> {
    let outline = run.outline();
    let history = outline.history().expect("a short run");
    let events = 0..history.moments().partition_point(|moment| *moment <= end);
    let wanted = Wanted::new(Extent { events, ..Extent::default() }, Lang::EN);
    let chart = Chart::new(history, &run.view(), &wanted, None);
    let describe = |arrow: &Arrow| {
        let MessageName { from, to, label, .. } = arrow.name;
        let value = history.message(arrow.id).and_then(|it| it.content.value.clone());
        format!(
            "{from}->{to} {} {} {value:?}, due at {}: {:?}",
            label.kind.word(),
            label.ballot,
            arrow.due_tick,
            arrow.weight
        )
    };
    chart
        .arrows
        .iter()
        .filter(|it| it.due_tick <= end.tick && !history.hidden().has_message(&it.name))
        .map(describe)
        .collect()
}

#[test]
fn no_visible_step_depends_on_a_hidden_message() {
    let mut dependent = BTreeSet::new();
    // Some rules say what the picture leaves out.
    for puzzle in
        PUZZLES.iter().filter(|it| it.text().contains("\nhide ") && !it.text().contains("The picture leaves out"))
    {
        let (untouched, search) = open(puzzle);
        let (start, end) = (untouched.puzzle().expect("a puzzle").start, Moment::after_tick(untouched.outline().end));
        for run in tries(&untouched, &search, if puzzle.group == 1 { 2 } else { usual_or_long(1, 2) }) {
            let run = without_puzzle(&run);
            let [shown, alone] =
                [&run, &without_hidden_messages(run.clone(), start, end)].map(|it| visible_arrows(it, end));
            let differing =
                shown.iter().filter(|it| !alone.contains(it)).chain(alone.iter().filter(|it| !shown.contains(it)));
            dependent.extend(differing.map(|arrow| format!("{}: {arrow}", puzzle.id)));
        }
    }
    assert!(dependent.is_empty(), "{}", Vec::from_iter(dependent).join("\n"));
}

#[test]
fn each_rule_marks_its_own_term_and_nothing_else() {
    for (puzzle, lang) in PUZZLES.iter().flat_map(|puzzle| Lang::ALL.map(|lang| (puzzle, lang))) {
        let scenario = parse(puzzle.text()).expect(puzzle.id);
        let rule = bilingual(lang, &scenario.about).expect("a rule").to_lowercase();
        assert_eq!(Vec::from_iter(rule.split("**").skip(1).step_by(2)), [puzzle.term.get(lang).to_lowercase()]);
    }
}

#[test]
fn the_first_puzzles_have_few_arrows_and_one_solution() {
    let large: Vec<_> = PUZZLES.iter().map(open).filter(|(run, _)| TapBoard::suits(run)).collect();
    let counts = |(run, _): &(Session, PuzzleSearch)| {
        let tries = single_edits(run);
        let wins = tries.iter().filter(|it| it.puzzle().is_some_and(|it| it.is_solved)).count();
        (self::large(run, run, SIZES[1], Lang::EN).targets.len(), tries.len(), wins)
    };
    assert_eq!(large.iter().map(counts).collect::<Vec<_>>(), [(4, 4, 1), (4, 4, 1), (7, 7, 1), (6, 6, 0)]);
}

#[test]
fn each_puzzle_on_the_main_line_of_paxos_has_the_large_picture() {
    for puzzle in ENDINGS[0].main_line() {
        let (untouched, _) = open(puzzle);
        let arrows = chart(&untouched, Lang::EN).arrows.len();
        assert_eq!(large(&untouched, &untouched, SIZES[1], Lang::EN).targets.len(), arrows, "{}", puzzle.id);
        assert!(arrows <= 7, "{}", puzzle.id);
    }
}

#[test]
fn a_broken_protocol_names_both_values() {
    let (untouched, search) = open(Puzzle::named("blank-disk").expect("a puzzle"));
    let run = solved(&untouched, &search).expect("a solution");
    let cheer = |lang| Report::new(&run, &run.puzzle().expect("a puzzle"), None, lang).cheer;
    assert_eq!(cheer(Lang::EN), "You broke Paxos: “blue” and “green” are both chosen!");
    assert_eq!(cheer(Lang::ZH), "你攻破了 Paxos：“蓝色”和“绿色”都被选定了！");
}

#[test]
fn a_try_that_gets_one_of_two_values_chosen_says_so() {
    let said = |id: &str, line: &str| {
        let (untouched, _) = open(Puzzle::named(id).expect(id));
        let run = untouched.clone().with_edits(&untouched.parse_moves(line).expect(line)).expect(line);
        let report = Report::new(&run, &run.puzzle().expect("a puzzle"), None, Lang::EN);
        (report.instead, report.has_only_swapped)
    };
    let only = |fate, value| format!("{fate} Only “{value}” is chosen, and the goal needs both values.");
    assert_eq!(
        said("overturn", "lose n1->n2 accept"),
        (only("n1 asks for votes for “blue”, and gets too few.", "green"), true)
    );
    assert_eq!(
        said("blank-disk", "at 160 wipe n2"),
        (only("n3 hears of a vote for “blue”, and gives in.", "blue"), false)
    );
    let stalled = only("n3 never gets to ask for votes for “green”.", "blue");
    assert_eq!(said("overturn", "lose n2->n3 promise"), (stalled, false));
}

#[test]
fn a_finger_finds_the_wait_in_which_a_lock_holder_may_sleep() {
    let (untouched, _) = open(Puzzle::named("two-holders").expect("a puzzle"));
    let [layout, _] = layouts(&untouched, &untouched, PHONE, Lang::EN);
    let is_solved = |pixel: &u32| {
        let line = format!("at {} pause c1 1500", layout.tick_at(f64::from(*pixel)));
        let run = untouched.parse_moves(&line).and_then(|moves| untouched.clone().with_edits(&moves).ok());
        run.and_then(|run| run.puzzle()).is_some_and(|puzzle| puzzle.is_solved)
    };
    let room = (0..layout.length as u32).step_by(4).filter(is_solved).count() * 4;
    assert!(room >= 20, "{room} pixels");
}

#[test]
fn each_try_at_the_first_puzzle_says_what_the_player_did() {
    let (untouched, search) = open(&PUZZLES[0]);
    let report = |run: &Session| {
        let puzzle = run.puzzle().expect("a puzzle");
        let turn = run.puzzle_chain(&puzzle, &search).expect("a chain");
        let report = Report::new(run, &puzzle, Some(&turn.chain), Lang::EN);
        format!("{} {}", report.edits, if puzzle.is_solved { report.cheer } else { report.instead })
    };
    assert_eq!(
        single_edits(&untouched).iter().map(report).collect::<Vec<_>>(),
        [
            "You dropped n1’s “vote” message to n2, so n2 never votes for “blue”. “Green” wins!",
            "You dropped n3’s “any vote?” to n2, so n2 never answers it. “Blue” wins, and that was settled before your edit.",
            "You dropped n2’s answer to n3, so n3 just waits. “Blue” wins, and that was settled before your edit.",
            "You dropped n3’s “vote” message to n2. “Blue” wins, and that was settled before your edit.",
        ]
    );
}

#[test]
fn a_solution_keeps_the_scale_before_its_first_edit() {
    for puzzle in PUZZLES {
        let (untouched, search) = open(puzzle);
        let Some(run) = solved(&untouched, &search) else { continue };
        let first_effect = run.puzzle().and_then(|it| it.first_effect).expect("an edit");
        let ticks: Vec<u64> =
            run.outline().history().expect("a short run").moments().iter().map(|it| it.tick).collect();
        let earlier = ticks.iter().filter(|tick| **tick < ticks[first_effect]);
        for size in SIZES {
            let [base, replayed] = layouts(&untouched, &run, size, Lang::EN);
            let moved = earlier.clone().find(|tick| (base.place_of(**tick) - replayed.place_of(**tick)).abs() > 1.0);
            // A pause has a label, which may need room before its first effect.
            let has_pause = run.puzzle().is_some_and(|it| it.budget.count(EditKind::Pause) > 0);
            assert!(moved.is_none() || has_pause, "{} at {size:?}: {moved:?}", puzzle.id);
        }
    }
}

#[test]
fn each_puzzle_fits_with_its_solution() {
    let mut scrolling = Vec::new();
    for puzzle in PUZZLES {
        let (untouched, search) = open(puzzle);
        let run = solved(&untouched, &search).unwrap_or_else(|| untouched.clone());
        for (size, lang) in [SIZES[0], PHONE].into_iter().flat_map(|size| Lang::ALL.map(|lang| (size, lang))) {
            let layouts = layouts(&untouched, &run, size, lang);
            let lengths = layouts.each_ref().map(|layout| layout.length.round());
            scrolling
                .extend(layouts.iter().any(Layout::scrolls).then(|| format!("{} at {size:?}: {lengths:?}", puzzle.id)));
        }
    }
    scrolling.dedup();
    assert!(scrolling.is_empty(), "{}", scrolling.join("\n"));
}

#[test]
fn the_reasons_are_the_same_within_a_protocol_and_only_an_impossible_puzzle_has_a_right_one() {
    for ending in &ENDINGS {
        let mut lists = BTreeSet::new();
        for puzzle in ending.puzzles() {
            let run = Session::new(parse(puzzle.text()).expect(puzzle.id));
            let reasons: Vec<_> = run.scenario().obstacles().collect();
            let is_solvable = run.puzzle().expect("a puzzle").is_called_solvable;
            assert!(reasons.len() == 3 || reasons.is_empty() && puzzle.group == 1, "{}", puzzle.id);
            assert_eq!(reasons.iter().filter(|it| it.is_right).count(), usize::from(!is_solvable), "{}", puzzle.id);
            lists.insert(reasons.iter().map(|it| format!("{:?}", it.text)).collect::<String>());
        }
        assert_eq!(lists.iter().filter(|list| !list.is_empty()).count(), 1, "{}", ending.title.en);
    }
}

#[test]
fn each_takeaway_of_an_ending_shows_a_solution() {
    for takeaway in ENDINGS.iter().flat_map(|ending| &ending.takeaways) {
        let run = takeaway.run(true).unwrap_or_else(|| panic!("{}", takeaway.puzzle().id));
        let puzzle = run.puzzle().expect("a puzzle");
        assert_eq!(puzzle.is_solved, puzzle.is_called_solvable, "{}", takeaway.puzzle().id);
        assert!(thumbnail(&run, None).is_some_and(|figure| figure.paths.len() > 2));
    }
}

#[test]
fn a_stale_read_shows_its_value() {
    let (untouched, search) = open(Puzzle::named("stale-read").expect("a puzzle"));
    let run = solved(&untouched, &search).expect("a solution");
    let answers = |run| texts(&untouched, run, &search, Lang::EN);
    assert!(answers(&untouched).contains(&"new".to_owned()) && answers(&run).contains(&"no value".to_owned()));
}
