//! Tests of what the pointer and the keys do in the flow.

use super::Request;
use super::deciders::search_of;
use super::hand::{Abilities, Grip, Hand, Input, Key, Output};
use crate::page::state::model::{Selection, Tool};
use paxos_drawing::flow::{Chart, Frame, Layout, Target};
use paxos_drawing::stage::geometry::Point;
use paxos_engine::node::NodeId;
use paxos_i18n::Lang;
use paxos_session::edits::Edit;
use paxos_session::scenario::parse;
use paxos_session::{Session, Slice};

/// A flow that makes the edits which its hand asks for.
struct Bench {
    session: Session,
    layout: Layout,
    hand: Hand,
    can: Abilities,
}

fn lay_out(session: &Session) -> Layout {
    let chart = Chart::of_whole(session, Lang::EN).expect("a short run");
    let frame = Frame::new(1280.0, 560.0, &chart);
    Layout::new(chart, frame)
}

impl Bench {
    fn new(body: &str) -> Self {
        let session = Session::new(parse(&format!("paxos 1\nlatency 10\n{body}")).expect("a scenario"));
        let can = Abilities { edits: true, commands: true, asks: true, ..Abilities::default() };
        Self { layout: lay_out(&session), session, hand: Hand::default(), can }
    }

    fn blue() -> Self {
        Self::new("at 0 propose n1 \"blue\"\n")
    }

    fn puzzle(budget: &str) -> Self {
        let mut bench = Self::new(&format!("ask \"Go\" {budget}\npropose n1 \"blue\"\nat 90 expect nothing chosen"));
        bench.can.left = bench.session.puzzle().map(|puzzle| puzzle.left);
        bench
    }

    /// Returns the last request.
    fn send(&mut self, inputs: impl IntoIterator<Item = Input>) -> Option<Request> {
        let outputs: Vec<_> =
            inputs.into_iter().flat_map(|it| self.hand.handle_input(it, &self.layout, self.can)).collect();
        let request =
            outputs.into_iter().rev().find_map(|it| if let Output::Request(it) = it { Some(it) } else { None });
        if let Some(Request::Edit(edit)) = &request {
            self.session.edit(edit).expect("a possible edit");
            self.layout = lay_out(&self.session);
            self.hand.find_again(&self.layout);
        }
        request
    }

    fn at(&self, target: Target) -> Point {
        self.layout.anchor(&target).expect("a target in the picture")
    }

    fn tap(&mut self, target: Target, is_touch: bool) -> Option<Request> {
        self.send([Input::Down { at: self.at(target), is_touch }, Input::Up])
    }

    fn drag(&mut self, target: Target, (from, to): (u64, u64), is_touch: bool, end: Input) -> Option<Request> {
        let at = self.at(target);
        let there = Point::new(at.x + self.layout.place_of(to) - self.layout.place_of(from), at.y);
        self.send([Input::Down { at, is_touch }, Input::Move(there), end])
    }

    /// A plus sign in front of a key stands for Shift.
    fn keys(&mut self, keys: &str) -> Option<Request> {
        let key = |key: &str| Input::Key {
            key: Key::named(key.trim_start_matches('+')).expect("a key"),
            shift: key.starts_with('+'),
        };
        keys.split(' ').map(|it| self.send([key(it)])).last().flatten()
    }
}

fn n2() -> NodeId {
    NodeId::new(2).expect("n2")
}

#[test]
fn a_click_drops_and_restores_but_a_finger_sees_the_preview_first() {
    let mut bench = Bench::blue();
    assert_eq!(bench.tap(Target::Message(0), true), Some(Request::Select(Some(Selection::Message(0)))));
    assert_eq!(bench.hand.grip, Grip::Held);
    assert_eq!(bench.tap(Target::Message(0), false), Some(Request::Edit(Edit::Drop(0))));
    assert_eq!(bench.tap(Target::Message(0), false), Some(Request::Edit(Edit::Restore(0))));
    bench.can.tool = Tool::Drop;
    assert_eq!(bench.tap(Target::Message(0), true), Some(Request::Edit(Edit::Drop(0))));
}

#[test]
fn a_finger_on_several_things_is_asked_which_one_it_means() {
    let mut bench = Bench::blue();
    // Both prepares leave n1 at this point.
    let start = Point::new(bench.layout.place_of(0) + 2.0, bench.layout.frame.lanes_start() + 34.0);
    let tap = [Input::Down { at: start, is_touch: true }, Input::Up];
    bench.can.tool = Tool::Drop;
    assert_eq!(bench.send(tap.clone()), None);
    assert_eq!(bench.hand.rivals, [Target::Message(0), Target::Message(1)]);
    assert_eq!(bench.send(tap.clone()), None, "another tap only closes the choice");
    assert_eq!(bench.hand.rivals, []);
    bench.send(tap);
    assert_eq!(bench.send([Input::Pick(Target::Message(1))]), Some(Request::Edit(Edit::Drop(1))));
}

#[test]
fn dragging_an_arrowhead_delays_its_message_until_escape() {
    let mut bench = Bench::blue();
    assert_eq!(bench.drag(Target::Head(0), (10, 17), false, Input::Cancel), Some(Request::Pause));
    assert_eq!(bench.drag(Target::Head(0), (10, 17), true, Input::Up), None, "a finger scrolls");
    bench.tap(Target::Message(0), true);
    assert_eq!(bench.drag(Target::Head(0), (10, 17), true, Input::Up), Some(Request::Edit(Edit::Delay(0, 7))));
    assert_eq!(bench.drag(Target::Head(0), (17, 2), false, Input::Up), Some(Request::Edit(Edit::Delay(0, 0))));
}

#[test]
fn a_puzzle_offers_only_the_edits_of_its_budget_and_previews_none() {
    let mut bench = Bench::puzzle("delays 1 by 6");
    bench.send([Input::Move(bench.at(Target::Message(0)))]);
    assert_eq!(bench.hand.tried_edit(&bench.layout, bench.can), None);
    assert_eq!(bench.drag(Target::Head(0), (10, 30), false, Input::Up), Some(Request::Edit(Edit::Delay(0, 6))));
    assert_eq!(bench.tap(Target::Message(0), false), Some(Request::Edit(Edit::Delay(0, 0))));
    assert_eq!(bench.tap(Target::Message(1), false), Some(Request::Edit(Edit::Delay(1, 6))));
    let mut bench = Bench::puzzle("drops 1");
    assert_eq!(bench.drag(Target::Head(0), (10, 17), false, Input::Up), Some(Request::Pause));
    assert_eq!(bench.keys("ArrowRight Delete"), Some(Request::Edit(Edit::Drop(0))));
    let mut bench = Bench::puzzle("drops 1 delays 1 by 6");
    bench.tap(Target::Message(0), false);
    assert_eq!(bench.hand.grip, Grip::Held, "the card asks which edit");
}

#[test]
fn a_tap_on_the_ring_of_a_hint_takes_its_tick() {
    let mut bench = Bench::puzzle("crashes 1");
    let hinted = Target::Line(bench.layout.chart.lanes[1], 60);
    let beside = Point::new(bench.at(hinted).x - 8.0, bench.at(hinted).y);
    for is_marked in [false, true] {
        bench.can.hinted = is_marked.then_some(hinted);
        bench.send([Input::Cancel, Input::Down { at: beside, is_touch: true }, Input::Up]);
        assert_eq!(bench.hand.target == Some(hinted), is_marked);
    }
}

#[test]
fn a_proposal_moves_by_drag_and_by_key_and_keeps_the_focus() {
    let mut bench = Bench::blue();
    assert_eq!(bench.drag(Target::Pin(0), (0, 12), false, Input::Up), Some(Request::Edit(Edit::Move(0, 12))));
    bench.keys("+ArrowRight +ArrowRight +ArrowLeft");
    assert!(bench.session.text(false).contains("at 13 propose n1"), "{}", bench.session.text(false));
}

#[test]
fn the_keys_reach_every_message() {
    let mut bench = Bench::blue();
    let mut seen = Vec::new();
    bench.keys("ArrowRight");
    for key in ["ArrowRight", "ArrowDown", "ArrowLeft", "ArrowRight", "ArrowDown", "ArrowLeft", "ArrowRight"] {
        for _ in 0..if key == "ArrowDown" { 1 } else { 30 } {
            bench.keys(key);
            seen.extend(bench.hand.target.and_then(Target::message));
        }
    }
    assert!(bench.layout.chart.arrows.iter().all(|arrow| seen.contains(&arrow.id)));
    bench.hand.target = Some(Target::Message(1));
    assert_eq!(bench.keys("+ArrowRight"), Some(Request::Edit(Edit::Delay(1, 1))));
    assert_eq!(bench.keys("Delete"), Some(Request::Edit(Edit::Drop(1))));
}

#[test]
fn an_armed_tool_skips_the_menu_and_a_miss_does_nothing() {
    let mut bench = Bench::blue();
    bench.can.tool = Tool::Crash;
    assert_eq!(bench.tap(Target::Line(n2(), 15), false), Some(Request::Use(Tool::Crash, Selection::Node(n2()), 15)));
    assert_eq!(bench.tap(Target::Message(0), false), None);
    bench.can.tool = Tool::Drop;
    assert_eq!(bench.send([Input::Down { at: Point::new(1_200.0, 5.0), is_touch: false }, Input::Up]), None);
}

#[test]
fn a_flow_that_cannot_be_edited_selects_and_seeks() {
    let mut bench = Bench::blue();
    bench.can = Abilities::default();
    assert_eq!(bench.tap(Target::Message(0), false), Some(Request::Select(Some(Selection::Message(0)))));
    assert_eq!(bench.keys("Delete"), None);
    bench.send([Input::Cancel]);
    assert!(matches!(bench.tap(Target::Line(n2(), 15), false), Some(Request::Seek { tick: 15, .. })));
}

#[test]
fn the_search_marks_the_messages_without_which_nothing_is_chosen() {
    let bench = Bench::new("at 0 crash n3\nat 0 propose n1 \"blue\"\nat 25 crash n1\n");
    let mut search = search_of(bench.session.previewer().expect("previewer"), &bench.layout, 0.0..0.0);
    while !search.is_over() {
        search.advance(&mut Slice::default());
    }
    let names = search.found().iter().filter_map(|(id, _)| Some(bench.layout.chart.arrow(*id)?.name.to_string()));
    assert_eq!(names.collect::<Vec<_>>(), ["n1->n2 prepare 1.n1", "n2->n1 promise 1.n1", "n1->n2 accept 1.n1"]);
}

#[test]
fn the_search_begins_with_the_messages_on_the_screen() {
    let bench = Bench::new("at 0 crash n3\nat 0 propose n1 \"blue\"\nat 25 crash n1\n");
    let arrival = bench.layout.chart.arrows.iter().find(|arrow| arrow.name.to_string() == "n1->n2 accept 1.n1");
    let (id, tick) = arrival.map(|arrow| (arrow.id, arrow.due_tick)).expect("an accept");
    let on_screen = bench.layout.place_of(tick - 1)..bench.layout.place_of(tick + 1);
    let mut search = search_of(bench.session.previewer().expect("previewer"), &bench.layout, on_screen);
    while !search.is_over() {
        search.advance(&mut Slice::default());
    }
    assert_eq!(search.found()[0].0, id);
}
