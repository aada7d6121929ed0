//! Tests of what a finger needs: arrows that it can pick, and names on those that it has to find.

use super::placed::tags::TagKind;
use super::shown::arrows::Fate;
use super::tests::{layout, wanted};
use super::{Breadth, Chart, Frame, Ink, Layout, Opening, Target, Wanted};
use crate::samples::played;
use paxos_course::puzzles::PUZZLES;
use paxos_i18n::Lang;
use paxos_session::Session;
use paxos_session::scenario::parse;

const FINGER_REACH: f64 = 22.0;

#[test]
fn a_finger_picks_each_arrow_of_five_servers_almost_anywhere_along_it() {
    for protocol in ["raft", "zab", "multipaxos"] {
        let lines = "nodes 5\nat 300 propose c1 \"x=1\"\nat 400 crash leader\nat 700 propose c1 \"x=2\"\nrun to 900";
        let run = played(&format!("paxos 1\nprotocol {protocol}\n{lines}"));
        let opening = Opening { breadth: Breadth::Rounds, ..Opening::default() };
        let wanted = Wanted { opening, ..wanted(&run, Lang::EN) };
        let chart = Chart::new(run.history(), &run.view(), &wanted, None);
        let layout = layout(&chart, (360.0, 280.0));
        assert!(layout.frame.is_vertical && layout.drawn_lines().count() > 30, "{protocol}");
        for (index, line) in layout.drawn_lines() {
            let id = chart.arrows[index].id;
            let is_offered = |part: &u8| {
                let at = line.at(f64::from(*part) / 10.0);
                let nearest = layout.target_at(at, FINGER_REACH).expect("a target");
                let rivals = layout.rivals_of(Some(nearest), at, &|_| true);
                rivals.contains(&Target::Message(id)) || rivals.is_empty() && nearest.message() == Some(id)
            };
            let hits = (1..10).filter(is_offered).count();
            assert!(hits >= 5, "{protocol}: only {hits} of 9 taps offer {}", chart.arrows[index].name);
        }
        for tag in layout.tags.iter().filter(|tag| matches!(tag.kind, TagKind::Flag(_))) {
            let at = tag.area.middle;
            let named = &chart.arrows[tag.kind.arrow().expect("an arrow")];
            let nearest = layout.target_at(at, FINGER_REACH);
            let offered = layout.rivals_of(nearest, at, &|_| true).into_iter().chain(nearest);
            let mut arrows = offered.filter_map(|target| chart.arrow(target.message()?));
            assert!(arrows.any(|it| it.shares_name_with(named)), "{protocol}: the name of {}", named.name);
        }
    }
}

#[test]
fn the_arrows_of_a_main_puzzle_are_named_on_every_phone() {
    let mut missing = Vec::new();
    for puzzle in PUZZLES.iter().filter(|puzzle| !puzzle.is_extra) {
        let run = Session::new(parse(puzzle.text()).expect(puzzle.id));
        for chart in Lang::ALL.map(|lang| Chart::of_whole(&run, lang).expect(puzzle.id)) {
            // The goal and the foot leave these heights of windows from 560 to 930 pixels.
            let heights = (if chart.needs_no_margins() { 295 } else { 245 }..=665).step_by(10).map(f64::from);
            for (width, height) in heights.flat_map(|height| [(360.0, height), (390.0, height)]) {
                let layout = Layout::new(chart.clone(), Frame::upright(width, height, &chart));
                assert!(layout.drawn_lines().count() >= 2, "{}", puzzle.id);
                assert!(!layout.frame.is_bare() || !layout.scrolls(), "{} at {width}×{height}", puzzle.id);
                let names = unnamed(&layout).map(|index| chart.arrows[index].name);
                missing.extend(names.map(|name| format!("{} at {width}×{height}: {name}", puzzle.id)));
            }
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

/// Iterates over the arrows that need a name, and have none that lies clear of the outcomes' bars.
fn unnamed(layout: &Layout) -> impl Iterator<Item = usize> {
    let Layout { chart, frame, .. } = layout;
    let bars = Vec::from_iter(chart.outcomes.iter().filter(|_| frame.is_bare()).map(|it| layout.bar(it).area));
    let is_needed = |index: &usize| match &chart.arrows[*index] {
        arrow if arrow.ink == Ink::Hidden || matches!(arrow.fate, Fate::Lost { .. }) => false,
        arrow => frame.is_bare() || !arrow.is_reply && arrow.flag.as_ref().is_some_and(|flag| flag.is_needed),
    };
    let is_named = move |index: usize| {
        let names = |kind: TagKind| match kind.arrow() {
            Some(other) if chart.has_rounds() => chart.arrows[other].shares_name_with(&chart.arrows[index]),
            other => other == Some(index),
        };
        layout.tags.iter().any(|tag| names(tag.kind) && !bars.iter().any(|bar| bar.meets(&tag.area.padded(-2.0))))
    };
    (0..chart.arrows.len()).filter(is_needed).filter(move |index| !is_named(*index))
}
