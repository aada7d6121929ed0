//! Measures and scrolls the picture, and moves the cursor outside the virtual DOM.

use super::FlowProps;
use crate::page::browser::clock::{Pace, Time};
use crate::page::browser::platform;
use crate::page::browser::web_animation::{RunningAnimation, Track, animate_along};
use crate::page::state::model::Shared;
use crate::page::widgets::measure::use_size;
use paxos_drawing::draw::px;
use paxos_drawing::fixed::FixedLayout;
use paxos_drawing::flow::Layout;
use paxos_drawing::stage::geometry::Point;
use std::cell::{Cell, RefCell};
use std::ops::Range;
use std::rc::Rc;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The picture is painted this far beyond the viewport, and again after it has scrolled this far.
const MARGIN: f64 = 160.0;
/// The cursor's speed varies between two events, because time is warped.
const CURSOR_SEGMENTS: usize = 6;
const USUAL_FONT_SIZE: f64 = 14.0;

/// Lengths are in the picture's own pixels.
#[derive(Clone)]
pub(super) struct Viewport {
    /// The scroll container.
    pub root: NodeRef,
    pub size: (f64, f64),
    /// A large window and a lecture magnify the picture, as they do the page's text.
    pub scale: f64,
    pub onscroll: Callback<Event>,
    /// Reading the offset from the DOM would force a layout in every frame.
    offset: Rc<Cell<Point>>,
    render: UseForceUpdateHandle,
}

#[hook]
pub(super) fn use_viewport() -> Viewport {
    let root = use_node_ref();
    let render = use_force_update();
    let (width, height) = use_size(&root).unwrap_or((800.0, 190.0));
    let scale = *use_memo((width, height), |_| {
        platform::root().and_then(|page| platform::font_size(&page)).map_or(1.0, |size| size / USUAL_FONT_SIZE)
    });
    let fixed = use_context::<Option<FixedLayout>>().flatten();
    let scale = fixed.map_or(scale, |fixed| width / fixed.width);
    let size = (fixed.map_or((width / scale).floor(), |fixed| fixed.width), (height / scale).floor());
    let offset = use_memo((), |()| Cell::new(Point::new(0.0, 0.0)));
    let onscroll = {
        let offset = Rc::clone(&offset);
        let render = render.clone();
        Callback::from(move |event: Event| {
            offset.set(offset_of(&event.target_unchecked_into(), scale));
            render.force_update();
        })
    };
    Viewport { root, size, scale, onscroll, offset, render }
}

fn offset_of(root: &Element, scale: f64) -> Point {
    Point::new(f64::from(root.scroll_left()) / scale, f64::from(root.scroll_top()) / scale)
}

impl Viewport {
    pub fn offset(&self) -> Point {
        self.offset.get()
    }

    fn seen(&self, layout: &Layout) -> f64 {
        layout.frame.measure(Point::new(self.size.0, self.size.1)).0
    }

    /// Returns how much of the viewport lies beneath the steps of a chain.
    fn covered(&self) -> Point {
        let dock = platform::document().and_then(|document| document.get_element_by_id("dock"));
        let areas = dock.and_then(|dock| Some([dock, self.root.cast()?].map(|it| it.get_bounding_client_rect())));
        let over = areas.filter(|[dock, own]| dock.top() > own.top()).map(|[dock, own]| own.bottom() - dock.top());
        Point::new(0.0, over.unwrap_or(0.0).max(0.0) / self.scale)
    }

    /// Returns the stretch along the time that is on screen.
    pub fn on_screen(&self, layout: &Layout) -> Range<f64> {
        let start = layout.frame.measure(self.offset()).0.clamp(0.0, layout.greatest_offset(self.seen(layout)));
        start..start + self.seen(layout)
    }

    /// Returns the stretch along the time that is worth painting.
    pub fn window(&self, layout: &Layout) -> Range<f64> {
        let start = (self.on_screen(layout).start / MARGIN).floor() * MARGIN;
        layout.stretch_in(start - MARGIN..start + self.seen(layout) + 2.0 * MARGIN)
    }

    /// Divides the window of a long picture into its past and its future, which overlap around the cursor's way to the
    /// next event. The cover hides the rest of each.
    pub fn windows_around(&self, layout: &Layout, position: usize) -> [Range<f64>; 2] {
        let Range { start, end } = self.window(layout);
        if !layout.scrolls() {
            return [start..end, start..end];
        }
        let [earliest, latest] = [0.0, f64::MAX].map(|tick| layout.cursor(position, tick) / MARGIN);
        [start..end.min((latest.ceil() + 0.1) * MARGIN), start.max((earliest.floor() - 0.1) * MARGIN)..end]
    }

    pub fn scroll_to(&self, offset: Point) {
        if let Some(root) = self.root.cast::<Element>() {
            root.scroll_to_with_x_and_y(offset.x * self.scale, offset.y * self.scale);
            self.offset.set(offset_of(&root, self.scale));
        }
    }

    /// Scrolls along the time, and to its tier, if the place is out of sight or close to it.
    pub fn reveal(&self, layout: &Layout, place: f64) {
        let frame = &layout.frame;
        let (start, side) = frame.measure(self.offset());
        let top = frame.point(place, 0.0).y;
        let across = if frame.wraps() { side.max(top + frame.breadth - self.size.1).min(top) } else { side };
        let wanted = layout.offset_that_shows(place, start, self.seen(layout) - frame.measure(self.covered()).0);
        if (wanted - start).abs() >= 1.0 || (across - side).abs() >= 1.0 {
            self.scroll_to(frame.size(wanted, across));
            self.render.force_update();
        }
    }

    /// Also scrolls across the time, for a cluster with more lanes than fit.
    pub fn reveal_point(&self, layout: &Layout, at: Point) {
        let frame = &layout.frame;
        let across = frame.measure(at).1;
        let seen = frame.measure(Point::new(self.size.0, self.size.1 - self.covered().y)).1;
        self.reveal(layout, frame.split(at).0);
        let (start, side) = frame.measure(self.offset());
        self.scroll_to(frame.size(start, side.min(across - 24.0).max(across + 24.0 - seen)));
    }
}

/// An edit or an opened round can lengthen what lies before the pointer. The picture then scrolls along, so that the
/// moment at `pressed` stays where it is on the screen.
#[hook]
pub(super) fn use_anchor(
    props: &FlowProps,
    layout: &Shared<Layout>,
    viewport: &Viewport,
    pressed: &Rc<Cell<Option<Point>>>,
) {
    let earlier = use_mut_ref(|| layout.clone());
    let viewport = viewport.clone();
    let pressed = Rc::clone(pressed);
    let is_playing = props.is_playing;
    // The browser may shorten the offset as soon as the new picture is there.
    let offset = viewport.offset();
    use_effect_with(layout.clone(), move |layout| {
        let old = earlier.replace(layout.clone());
        let is_comparable = old.frame == layout.frame && old.chart.events.start == layout.chart.events.start;
        let Some(at) = pressed.get().filter(|_| is_comparable && !is_playing && layout.scrolls()) else { return };
        let (along, across) = old.frame.split(at);
        let start = old.frame.measure(offset).0;
        if (start..start + viewport.seen(&old)).contains(&along) {
            let position = old.position_at(along);
            let shift = layout.cursor(position, 0.0) - old.cursor(position, 0.0);
            let by = layout.frame.size(shift, 0.0);
            viewport.scroll_to(Point::new(offset.x + by.x, offset.y + by.y));
            pressed.set(Some(layout.frame.point(along + shift, across)));
        }
    });
}

/// Returns the references for the cover over the future, and for the pale copy that moves back inside it.
#[hook]
pub(super) fn use_cursor(props: &FlowProps, layout: &Shared<Layout>, viewport: &Viewport) -> [NodeRef; 2] {
    let elements = [use_node_ref(), use_node_ref()];
    let cursor = use_mut_ref(|| None::<Cursor>);
    use_effect_with((props.view.position, layout.clone(), viewport.size, props.view.moment), {
        let cursor = Rc::clone(&cursor);
        let clock = props.clock.clone();
        let viewport = viewport.clone();
        let elements = elements.clone();
        let is_hidden = props.chain().is_some();
        move |(position, layout, size, moment)| {
            // An edit must not scroll away from what the user has just changed.
            let is_still = |old: &Cursor| old.tick == moment.tick && old.viewport.size == *size;
            let follows = !is_hidden && !cursor.borrow().as_ref().is_some_and(is_still);
            let position = *position;
            let layout = layout.clone();
            let tick = moment.tick;
            let mut new = Cursor { elements, position, tick, layout, viewport, follows, shown: None, animation: None };
            new.paint(clock.time());
            cursor.replace(Some(new));
        }
    });
    use_effect_with(props.clock.clone(), move |clock| {
        let cursor: Rc<RefCell<Option<Cursor>>> = cursor;
        let subscription = clock.on_frame(move |time| cursor.borrow_mut().iter_mut().for_each(|it| it.paint(time)));
        move || drop(subscription)
    });
    elements
}

struct Cursor {
    elements: [NodeRef; 2],
    position: usize,
    tick: u64,
    layout: Shared<Layout>,
    viewport: Viewport,
    follows: bool,
    /// The place at which the cursor stands still.
    shown: Option<f64>,
    animation: Option<(Pace, Vec<RunningAnimation>)>,
}

impl Cursor {
    fn paint(&mut self, time: Time) {
        let place = self.layout.cursor(self.position, time.tick);
        match time.flow {
            Some(pace) if self.animation.as_ref().is_none_or(|(old, _)| *old != pace) => self.animate(time.tick, pace),
            None if self.shown != Some(place) => self.stand_at(place),
            _ => {}
        }
        let is_charted = (self.layout.chart.events.start..=self.layout.chart.events.end).contains(&self.position);
        if is_charted && (std::mem::take(&mut self.follows) || time.flow.is_some()) {
            self.viewport.reveal(&self.layout, place);
        }
    }

    /// Returns the shift of the cover, whose `sign` is 1, or of the copy.
    fn shift(&self, place: f64, sign: f64) -> Point {
        let frame = &self.layout.frame;
        frame.size(sign * (place - frame.tier_start(place)) * self.viewport.scale, 0.0)
    }

    fn stand_at(&mut self, place: f64) {
        for (element, sign) in self.elements.iter().zip([1.0, -1.0]) {
            let Point { x, y } = self.shift((place * self.viewport.scale).round() / self.viewport.scale, sign);
            // An SVG element has the same `style`.
            if let Some(element) = element.get().map(wasm_bindgen::JsCast::unchecked_into::<HtmlElement>) {
                drop(element.style().set_property("transform", &format!("translate({}px,{}px)", px(x), px(y))));
            }
        }
        self.shown = Some(place);
        self.animation = None;
    }

    fn animate(&mut self, tick: f64, pace: Pace) {
        let moment = |number: usize| tick + (pace.until - tick) * number as f64 / CURSOR_SEGMENTS as f64;
        let places: Vec<f64> =
            (0..=CURSOR_SEGMENTS).map(|number| self.layout.cursor(self.position, moment(number))).collect();
        let running = self.elements.iter().zip([1.0, -1.0]).filter_map(|(element, sign)| {
            let points: Vec<Point> = places.iter().map(|place| self.shift(*place, sign)).collect();
            let track = Track { from: tick, to: pace.until, points: &points, jump: f64::INFINITY };
            animate_along(&element.cast::<Element>()?, &track, &pace)
        });
        self.animation = Some((pace, running.collect()));
        self.shown = None;
    }
}
