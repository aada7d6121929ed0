//! Animates messages, their labels and timer arcs between events. This works outside the virtual DOM and matches
//! elements to the view by their render order.
//!
//! While time runs at a constant rate, messages and labels use browser animations. Otherwise their `transform` is set
//! directly. Arcs are updated whenever the clock paints.

use super::face::TIMERS_SHOWN;
use super::geometry::{Point, Ring, Way};
use super::lanes::{Files, Lanes};
use super::room;
use crate::drawing::stage::marks::{self, MarksProps};
use crate::drawing::stage::{hulls, message};
use crate::session::{MessageView, View};
use crate::ui::carry::{Carried, Track, carry};
use crate::ui::clock::{Flow, Time};
use crate::ui::draw::{px, text_width, translate};
use crate::ui::i18n::Lang;
use crate::ui::model::{HistoryHandle, Shared};
use crate::ui::platform;
use wasm_bindgen::JsCast;
use web_sys::{Element, SvgTransform};

/// The moving elements of one render.
pub struct Movers {
    view: Shared<View>,
    ring: Shared<Ring>,
    /// One per message, in the view's order.
    messages: Vec<Mover>,
    /// The areas of other text and marks, which labels must avoid.
    written: Vec<room::Area>,
    files: Files,
    arcs: Vec<Arc>,
    /// The time mapping of the running animations.
    flow: Option<Flow>,
}

/// The position of hidden elements.
const NOWHERE: Point = Point { x: -999.0, y: -999.0 };
/// The maximum distance that a message travels between two keyframes.
const STRIDE: f64 = 12.0;
/// The maximum number of keyframe intervals between two events.
const MOST_MOMENTS: usize = 48;
/// The number of straight segments that approximate a curve.
const BENDS: usize = 14;

struct Mover {
    id: u32,
    element: Option<Element>,
    /// The element's transform, or `None` if the element is missing.
    place: Option<SvgTransform>,
    way: Way,
    shown: Option<Point>,
    /// The running animation, with its parameters if the message is not queued behind another.
    carried: Option<(Carried, Option<Course>)>,
    label: Option<Label>,
}

/// The parameters that determine the motion of an unqueued message. Its animation is reused until they change.
#[derive(Clone, Copy, PartialEq)]
struct Course {
    way: Way,
    sent_tick: u64,
    due_tick: u64,
    zero: f64,
    per_millisecond: f64,
}

struct Label {
    element: Element,
    half_width: f64,
    shown: Option<Point>,
    carried: Option<Carried>,
}

struct Arc {
    element: Element,
    set_tick: u64,
    due_tick: u64,
    shown: Option<i32>,
}

impl Movers {
    /// Finds the elements of the view's messages and timers under `root`. Messages that were also in `before` keep
    /// their elements and animations.
    pub fn find(
        root: &Element,
        view: &Shared<View>,
        (ring, lanes): (&Shared<Ring>, &Lanes),
        (history, lang): (&HistoryHandle, Lang),
        before: Option<Movers>,
    ) -> Movers {
        let timers = view.nodes.iter().flat_map(|node| node.timers.iter().take(TIMERS_SHOWN));
        let arcs = elements(root, ".timer-arc").into_iter().zip(timers);
        let arcs = arcs.map(|(element, timer)| Arc {
            element,
            set_tick: timer.set_tick,
            due_tick: timer.due_tick,
            shown: None,
        });
        let mut found = Movers {
            view: view.clone(),
            ring: ring.clone(),
            messages: Vec::new(),
            written: Vec::new(),
            files: Files::default(),
            arcs: arcs.collect(),
            flow: None,
        };
        // The first screen has no messages, so it does not need this code.
        if !view.messages.is_empty() {
            found.find_messages(root, lanes, (history, lang), before);
        }
        found
    }

    #[inline(never)]
    fn find_messages(
        &mut self,
        root: &Element,
        lanes: &Lanes,
        (history, lang): (&HistoryHandle, Lang),
        before: Option<Movers>,
    ) {
        let drawn = root.query_selector(".messages").ok().flatten().map(|group| group.children());
        let element = |place: usize| drawn.as_ref()?.item(place as u32);
        let mut before = before.map(|before| before.messages).unwrap_or_default().into_iter().peekable();
        // With many messages, only the selected one has a label.
        let labelled = self.view.messages.len() <= super::MOST_LABELS;
        for (place, message) in self.view.messages.iter().enumerate() {
            let lane = lanes.get(&message.id).copied().unwrap_or(0);
            let way = self.ring.lane(message.name.from, message.name.to, lane);
            // Both lists are sorted by id.
            while before.next_if(|gone| gone.id < message.id).is_some() {}
            let kept = before.next_if(|kept| kept.id == message.id);
            let mut mover = kept.unwrap_or_else(|| Mover::new(message.id, element(place), way));
            mover.way = way;
            let label = mover.label.take();
            mover.label = mover.element.as_ref().filter(|_| labelled).and_then(|element| {
                let half_width = text_width(&message::label(message, lang), 11.0) / 2.0;
                Label::find(element, half_width, label)
            });
            self.messages.push(mover);
        }
        self.files = Files::of(&self.view.messages, &self.ring);
        if self.messages.iter().any(|mover| mover.label.is_some()) {
            self.written = hulls::written(&self.ring, &self.view, lang);
            let marks = history.read(|history| marks::marks(history, &self.view));
            let marks = MarksProps { ring: &self.ring, marks: &marks, lanes, manual: self.view.manual, lang };
            self.written.extend(marks::taken(&marks));
        }
    }

    /// Positions all elements for `time`, or animates them if time is running. Skips negligible movements.
    pub fn paint(&mut self, time: Time) {
        if !self.messages.is_empty() && (time.flow.is_none() || time.flow != self.flow) {
            self.flow = time.flow;
            match &time.flow {
                Some(flow) if !self.view.manual => self.carry_messages(time.tick, flow),
                _ => self.paint_messages(time.tick),
            }
        }
        for arc in &mut self.arcs {
            let whole = (arc.due_tick.saturating_sub(arc.set_tick)).max(1) as f64;
            let gone = ((time.tick - arc.set_tick as f64) / whole).clamp(0.0, 1.0) * 100.0;
            let rounded = (gone * 4.0) as i32;
            if arc.shown != Some(rounded) {
                arc.shown = Some(rounded);
                drop(arc.element.set_attribute("stroke-dashoffset", &px(gone)));
            }
        }
    }

    /// Returns the position of each message. A queued message stays hidden until there is space for it, so that
    /// messages sent together do not overlap.
    fn places(&self, tick: f64) -> Vec<Point> {
        let progress = self.files.progress(&self.view.messages, tick, self.view.manual);
        let place = |(mover, progress): (&Mover, f64)| if progress < 0.0 { NOWHERE } else { mover.way.at(progress) };
        self.messages.iter().zip(progress).map(place).collect()
    }

    #[inline(never)]
    fn paint_messages(&mut self, tick: f64) {
        let places = self.places(tick);
        let mut has_moved = false;
        for (mover, at) in self.messages.iter_mut().zip(&places) {
            has_moved |= mover.put(*at);
        }
        if has_moved || self.labels().any(|(_, label)| label.shown.is_none()) {
            let shifts = self.shifts(&places);
            for (label, shift) in self.messages.iter_mut().filter_map(|mover| mover.label.as_mut()).zip(shifts) {
                label.put(shift);
            }
        }
    }

    /// Starts browser animations for all messages and labels.
    #[inline(never)]
    fn carry_messages(&mut self, tick: f64, flow: &Flow) {
        let until = flow.until.max(tick);
        let now = self.places(tick);
        let farthest = now.iter().zip(self.places(until)).map(|(now, then)| now.distance(then)).fold(0.0, f64::max);
        let steps = if farthest < 0.2 { 0 } else { ((farthest / STRIDE) as usize + 1).min(MOST_MOMENTS) };
        let moments: Vec<Vec<Point>> = match steps {
            0 => vec![now],
            _ => (0..=steps).map(|step| self.places(tick + (until - tick) * step as f64 / steps as f64)).collect(),
        };
        for place in 0..self.messages.len() {
            let message = &self.view.messages[place];
            if self.files.follows(place) {
                let points: Vec<Point> = moments.iter().map(|places| places[place]).collect();
                let track = Track { from: tick, to: until, points: &points, jump: JUMP };
                self.messages[place].carry(&track, flow, None);
            } else {
                self.messages[place].set_out(message, tick, flow);
            }
        }
        let shifts: Vec<Vec<Point>> = moments.iter().map(|places| self.shifts(places)).collect();
        let labels = self.messages.iter_mut().filter_map(|mover| mover.label.as_mut());
        for (place, label) in labels.enumerate() {
            let points: Vec<Point> = shifts.iter().map(|shifts| shifts[place]).collect();
            label.carry(&Track { from: tick, to: until, points: &points, jump: 2.0 * STRIDE }, flow);
        }
    }

    /// Returns each label's offset from its default position, avoiding nodes, messages and other labels. Older messages
    /// have priority, and a label that does not fit is hidden.
    fn shifts(&self, at: &[Point]) -> Vec<Point> {
        let mut taken: Vec<room::Area> = at.iter().map(|at| room::token(*at)).collect();
        taken.extend(&self.written);
        let shift = |(place, label): (usize, &Label)| {
            let token = at[place];
            let shift = room::label_shift(&self.ring, token, label.half_width, &taken);
            taken.extend(shift.map(|shift| room::label(token, label.half_width, shift)));
            shift.unwrap_or(NOWHERE)
        };
        self.labels().map(shift).collect()
    }

    /// Returns each label with the index of its message.
    fn labels(&self) -> impl Iterator<Item = (usize, &Label)> {
        self.messages.iter().enumerate().filter_map(|(place, mover)| Some((place, mover.label.as_ref()?)))
    }
}

/// The distance from which a move is a jump. It is meant to apply only to moves to and from [`NOWHERE`].
const JUMP: f64 = 1_400.0;

impl Mover {
    fn new(id: u32, element: Option<Element>, way: Way) -> Mover {
        let place = element.clone().and_then(platform::first_transform);
        Mover { id, element, place, way, shown: None, carried: None, label: None }
    }

    /// Moves the message to `at` and cancels its animation. Returns whether anything changed.
    fn put(&mut self, at: Point) -> bool {
        let moves = self.carried.is_some() || self.shown.is_none_or(|shown| shown.distance(at) >= 0.2);
        if moves {
            self.shown = Some(at);
            if let Some(place) = &self.place {
                // This also works for a detached element.
                drop(place.set_translate(at.x as f32, at.y as f32));
            }
            self.carried = None;
        }
        moves
    }

    /// Animates an unqueued message all the way to its receiver, across any events in between.
    fn set_out(&mut self, message: &MessageView, tick: f64, flow: &Flow) {
        let (sent_tick, due_tick) = (message.sent_tick, message.due_tick);
        let part = |tick: f64| super::lanes::progress(message, tick, false);
        if message.held_since_tick.is_some() || due_tick as f64 <= tick {
            self.put(self.way.at(part(tick)));
            return;
        }
        let Flow { zero, per_millisecond, .. } = *flow;
        let course = Course { way: self.way, sent_tick, due_tick, zero, per_millisecond };
        if self.carried.as_ref().is_some_and(|(_, old)| *old == Some(course)) {
            return;
        }
        let bends = if self.way.bend == 0.0 { 1 } else { BENDS };
        let begin = part(tick);
        let at = |bend: usize| self.way.at(begin + (1.0 - begin) * bend as f64 / bends as f64);
        let points: Vec<Point> = (0..=bends).map(at).collect();
        let track = Track { from: tick, to: due_tick as f64, points: &points, jump: JUMP };
        self.carry(&track, flow, Some(course));
    }

    fn carry(&mut self, track: &Track<'_>, flow: &Flow, course: Option<Course>) {
        let several = self.element.as_ref().filter(|_| track.points.len() > 1);
        match several.and_then(|element| carry(element, track, flow)) {
            Some(carried) => self.carried = Some((carried, course)),
            None => {
                self.put(track.points[0]);
            }
        }
    }
}

impl Label {
    /// Finds the label in a message's element. Returns `None` if it is missing or empty.
    fn find(message: &Element, half_width: f64, before: Option<Label>) -> Option<Label> {
        let element = message.query_selector(".message-label").ok().flatten().filter(|_| half_width > 0.0)?;
        let kept = before.filter(|before| before.element == element);
        Some(match kept {
            Some(kept) => Label { half_width, ..kept },
            None => Label { element, half_width, shown: None, carried: None },
        })
    }

    fn put(&mut self, shift: Point) {
        if self.carried.is_some() || self.shown.is_none_or(|shown| shown.distance(shift) >= 0.2) {
            self.shown = Some(shift);
            drop(self.element.set_attribute("transform", &translate(shift)));
            self.carried = None;
        }
    }

    fn carry(&mut self, track: &Track<'_>, flow: &Flow) {
        let first = track.points[0];
        if track.points.iter().all(|point| point.distance(first) < 0.5) {
            return self.put(first);
        }
        self.carried = carry(&self.element, track, flow);
    }
}

fn elements(root: &Element, selector: &str) -> Vec<Element> {
    let Ok(list) = root.query_selector_all(selector) else {
        return Vec::new();
    };
    (0..list.length()).filter_map(|at| list.item(at)?.dyn_into().ok()).collect()
}
