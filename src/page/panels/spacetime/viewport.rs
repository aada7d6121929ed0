//! Decides which part of the diagram to render, and when.
//!
//! Normally that is the viewport plus a margin. With many messages in flight, rendering is throttled. After a large
//! jump, the visible past renders first and the rest follows after a delay. The cursor moves outside the virtual DOM,
//! and the viewport follows it.

use super::{NAMES_WIDTH, SpaceTimeProps};
use crate::page::browser::clock::{DisplayClock, Flow, Time};
use crate::page::browser::platform;
use crate::page::browser::web_animation::{RunningAnimation, Track, animate_along};
use crate::page::state::model::{HistoryHandle, Shared};
use crate::page::widgets::deferred_render::{JUMP_DELAY_MILLISECONDS, is_long_jump, use_render_delay};
use crate::page::widgets::measure::observe_size;
use paxos_presentation::drawing::diagram::time::{TimeScale, stretch};
use paxos_presentation::drawing::stage::geometry::Point;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use web_sys::Element;
use yew::prelude::*;

/// The width rendered on each side of the viewport, in pixels.
const MARGIN: f64 = 500.0;
/// The smaller margin used right after a large jump.
const JUMP_MARGIN: f64 = 30.0;
/// The time budget for rendering after a jump, half a frame. If it is exceeded, later jumps defer the whole diagram.
const RENDER_BUDGET_MILLISECONDS: f64 = 8.0;
/// How long jumps keep deferring the diagram after a render has exceeded the budget.
const RETRY_MILLISECONDS: f64 = 5_000.0;
/// The interval between renders while many messages are in flight. Each render gets its own animation frame, so the
/// stage keeps moving.
const THROTTLE_MILLISECONDS: i32 = 240;
/// The room that the latest event's label needs to the right of the cursor, in pixels.
const LABEL_ROOM: f64 = 140.0;
/// In a lesson, the cursor travels this many pixels before the diagram scrolls again.
const LESSON_SCROLL_STEP: f64 = 80.0;

/// Returns how far from the left edge the cursor can be before a viewport `seen` pixels wide scrolls. A lesson's
/// captions look back, so the past gets more of a narrow viewport.
pub fn rightmost_cursor(seen: f64, is_lesson: bool) -> f64 {
    (seen - LABEL_ROOM).max(seen * if is_lesson { 0.75 } else { 0.6 })
}

/// The inputs of one render.
#[derive(Clone)]
pub struct DiagramInputs {
    pub history: HistoryHandle,
    /// The index of the first event on the time scale.
    pub first: usize,
    /// The cursor position.
    pub position: usize,
    /// The scroll offset, rounded by [`round_scroll_offset`].
    scrolled: f64,
}

/// The part of the diagram to render.
#[derive(Clone, Copy, Default)]
pub struct RenderedRange {
    /// The horizontal range, in pixels.
    pub window: (f64, f64),
    /// Events from this index on are omitted.
    pub most: usize,
}

/// The state that persists between renders.
struct RenderCache {
    drawn: RefCell<DiagramInputs>,
    /// The cursor position at the last render.
    followed: Cell<usize>,
    /// The cursor position at the last render with the full margin.
    full_render_position: Cell<usize>,
    /// The cached scroll offset. Reading it from the DOM would force a layout in every frame.
    left: Cell<f64>,
    /// The magnification, which converts the drawing's pixels to those of the DOM.
    factor: Cell<f64>,
    /// The start time of the immediate render after a jump.
    render_started_at: Cell<Option<f64>>,
    /// Until this time, jumps defer the whole diagram, because the last one rendered too slowly.
    defer_until: Cell<f64>,
    /// The part that was rendered last.
    part: Cell<RenderedRange>,
}

impl RenderCache {
    fn of(drawn: DiagramInputs) -> Self {
        Self {
            followed: Cell::new(usize::MAX),
            full_render_position: Cell::new(drawn.position),
            left: Cell::default(),
            factor: Cell::new(1.0),
            render_started_at: Cell::default(),
            defer_until: Cell::default(),
            part: Cell::default(),
            drawn: RefCell::new(drawn),
        }
    }

    fn is_deferring(&self) -> bool {
        platform::now() < self.defer_until.get()
    }

    /// Checks the time budget after rendering and layout have finished.
    fn finish_render(&self) {
        let now = platform::now();
        if self.render_started_at.take().is_some_and(|since| now - since > RENDER_BUDGET_MILLISECONDS) {
            self.defer_until.set(now + RETRY_MILLISECONDS);
        }
    }
}

/// The inputs and scroll handler for the current render.
pub struct DiagramFrame {
    pub inputs: DiagramInputs,
    pub onscroll: Callback<Event>,
    /// The exact scroll offset.
    pub left: f64,
    /// Whether the cursor has just made a large jump. If so, off-screen content renders later.
    far: bool,
    cache: Rc<RenderCache>,
}

impl DiagramFrame {
    /// Returns the viewport of the scroll container `root`. `seen` is its visible width and `whole` its content width.
    pub fn viewport(&self, root: &NodeRef, seen: f64, whole: f64, is_lesson: bool) -> Viewport {
        let anchor =
            if is_lesson { rightmost_cursor(seen, true) - LESSON_SCROLL_STEP.min(seen / 8.0) } else { seen * 0.45 };
        Viewport { root: root.clone(), cache: Rc::clone(&self.cache), seen, whole, anchor, is_lesson }
    }

    /// Returns the part to render when the cursor's x coordinate is `here`.
    pub fn part(&self, viewport: &Viewport, here: f64) -> RenderedRange {
        viewport.part(&self.inputs, here, self.far)
    }
}

/// Chooses the inputs to render: the current ones, or the previous ones while rendering is deferred.
#[hook]
pub fn use_diagram_frame(props: &SpaceTimeProps, crowded: bool, factor: f64) -> DiagramFrame {
    let view = &props.view;
    let left = use_state_eq(|| 0.0_f64);
    let scrolled = round_scroll_offset(*left);
    let first = stretch(view.position, view.event_count).start;
    let newest = DiagramInputs { history: props.history.clone(), first, position: view.position, scrolled };
    let cache = use_memo((), |()| RenderCache::of(newest.clone()));
    cache.factor.set(factor);
    let pause = crowded && cache.drawn.borrow().history != newest.history;
    let pause = use_render_delay(pause.then_some(THROTTLE_MILLISECONDS));
    let far = is_long_jump(cache.full_render_position.get(), view.position, view.event_count);
    let far = use_render_delay(far.then_some(JUMP_DELAY_MILLISECONDS));
    if !(pause || far && cache.is_deferring()) {
        cache.render_started_at.set(far.then(platform::now));
        cache.drawn.replace(newest);
    }
    let onscroll = {
        let (cache, left) = (Rc::clone(&cache), left.setter());
        Callback::from(move |event: Event| {
            if let Some(element) = event.target_dyn_into::<Element>() {
                cache.left.set(f64::from(element.scroll_left()) / factor);
                left.set(cache.left.get());
            }
        })
    };
    let inputs = cache.drawn.borrow().clone();
    DiagramFrame { inputs, onscroll, left: *left, far, cache }
}

/// Rounds a scroll offset down to a large step, so that scrolling rarely causes a new layout.
fn round_scroll_offset(scrolled: f64) -> f64 {
    (scrolled / (MARGIN / 2.0)).floor() * (MARGIN / 2.0)
}

#[derive(Clone)]
pub struct Viewport {
    root: NodeRef,
    cache: Rc<RenderCache>,
    seen: f64,
    whole: f64,
    /// The distance from the left edge at which scrolling puts the cursor.
    anchor: f64,
    is_lesson: bool,
}

impl Viewport {
    /// Returns the scroll offset that reveals `x`, or `None` if `x` is already visible.
    fn offset_to_reveal(&self, x: f64) -> Option<f64> {
        let (left, rightmost) = (self.cache.left.get(), rightmost_cursor(self.seen, self.is_lesson));
        // A lesson shows its start whenever it can.
        if self.is_lesson && x <= rightmost {
            return (left > 0.0).then_some(0.0);
        }
        let out = x < left + NAMES_WIDTH + 24.0 || x > left + rightmost;
        out.then(|| (x - self.anchor).min(self.whole - self.seen).max(0.0).floor())
    }

    /// Returns the range to render: the viewport plus a margin, after any scrolling to follow the cursor. `here` is the
    /// cursor's x coordinate.
    fn part(&self, inputs: &DiagramInputs, here: f64, far: bool) -> RenderedRange {
        let cache = &self.cache;
        let follows = cache.followed.replace(inputs.position) != inputs.position;
        let scroll_target = self.offset_to_reveal(here).filter(|_| follows);
        let around = |left: f64, margin: f64| (left - margin, left + self.seen + margin);
        let part = match far {
            true if !follows => cache.part.get(),
            true => {
                let left = scroll_target.unwrap_or(cache.left.get());
                RenderedRange { window: around(left, JUMP_MARGIN), most: inputs.position }
            }
            false => {
                cache.full_render_position.set(inputs.position);
                RenderedRange {
                    window: around(scroll_target.map_or(inputs.scrolled, round_scroll_offset), MARGIN),
                    most: usize::MAX,
                }
            }
        };
        cache.part.set(part);
        part
    }

    fn scroll_into_view(&self, x: f64) {
        if let Some(left) = self.offset_to_reveal(x) {
            self.cache.left.set(left);
            self.restore_offset();
        }
    }

    /// Applies the cached scroll offset. A hidden element ignores scrolling, so it lags behind after lecture mode.
    fn restore_offset(&self) {
        if let Some(root) = self.root.cast::<Element>() {
            root.set_scroll_left((self.cache.left.get() * self.cache.factor.get()).round() as i32);
        }
    }
}

/// Moves the cursor and the overlay that dims the future, and keeps the cursor visible.
#[hook]
pub fn use_cursor(props: &SpaceTimeProps, position: usize, scale: &Rc<TimeScale>, viewport: &Viewport) -> NodeRef {
    let element = use_node_ref();
    let cursor = use_mut_ref(DiagramCursor::default);
    let shown = use_mut_ref(|| None::<(usize, Rc<TimeScale>, Viewport)>);
    let paint = {
        let (element, shown, cursor) = (element.clone(), Rc::clone(&shown), Rc::clone(&cursor));
        Rc::new(move |time: Time| {
            let (Some(element), Some((position, scale, viewport))) = (element.cast::<Element>(), &*shown.borrow())
            else {
                return;
            };
            let at = |tick: f64| scale.cursor(*position, tick);
            // Scroll only if the scale covers the cursor. The scale may be out of date while rendering is deferred.
            if cursor.borrow_mut().paint(&element, time, &at) && scale.shows(*position) {
                viewport.scroll_into_view(at(time.tick) + NAMES_WIDTH);
            }
            viewport.cache.finish_render();
        })
    };
    use_effect_with((props.view.clone(), position, Shared::from(Rc::clone(scale)), viewport.seen), {
        let (paint, clock, scale, viewport) =
            (Rc::clone(&paint), props.clock.clone(), Rc::clone(scale), viewport.clone());
        move |_| {
            let seen = viewport.seen;
            // A resize can hide a cursor that has not moved, so treat the cursor as new.
            if shown.replace(Some((position, scale, viewport))).is_some_and(|(.., before)| before.seen != seen) {
                cursor.borrow_mut().shown = None;
            }
            if !clock.is_turning() {
                paint(clock.time());
            }
        }
    });
    use_effect_with((), {
        let viewport = viewport.clone();
        move |()| {
            let root = viewport.root.cast::<Element>();
            observe_size(root.as_ref(), Closure::<dyn FnMut()>::new(move || viewport.restore_offset()))
        }
    });
    use_effect_with(props.clock.clone(), move |clock: &DisplayClock| {
        let subscription = clock.on_frame(move |time| paint(time));
        move || drop(subscription)
    });
    element
}

#[derive(Default)]
struct DiagramCursor {
    shown: Option<f64>,
    animation: Option<(Flow, [f64; 2], RunningAnimation)>,
}

/// The number of animation segments between two events. Idle time is compressed, so the cursor's speed varies.
const CURSOR_SEGMENTS: usize = 8;

impl DiagramCursor {
    /// Positions the cursor, or animates it if time is running. Returns whether it moved noticeably.
    fn paint(&mut self, element: &Element, time: Time, at: &dyn Fn(f64) -> f64) -> bool {
        let x = at(time.tick);
        let has_moved = self.shown.is_none_or(|shown| (x - shown).abs() >= 0.2);
        if has_moved {
            self.shown = Some(x);
        }
        let ends = time.flow.map(|flow| [flow.until, at(flow.until)]).filter(|[_, end]| (end - x).abs() >= 0.2);
        match time.flow.zip(ends) {
            Some((flow, ends))
                if self.animation.as_ref().is_none_or(|(old, there, _)| (*old, *there) != (flow, ends)) =>
            {
                self.animate(element, time.tick, flow, ends, at);
            }
            Some(_) => {}
            None if has_moved || self.animation.is_some() => {
                if let Some(place) = platform::first_transform(element.clone()) {
                    drop(place.set_translate(x as f32, 0.0));
                }
                self.animation = None;
            }
            None => {}
        }
        has_moved
    }

    fn animate(&mut self, element: &Element, tick: f64, flow: Flow, ends: [f64; 2], at: &dyn Fn(f64) -> f64) {
        let moment = |number: usize| tick + (flow.until - tick) * number as f64 / CURSOR_SEGMENTS as f64;
        let points: Vec<Point> = (0..=CURSOR_SEGMENTS).map(|number| Point::new(at(moment(number)), 0.0)).collect();
        let track = Track { from: tick, to: flow.until, points: &points, jump: f64::INFINITY };
        self.animation = animate_along(element, &track, &flow).map(|carried| (flow, ends, carried));
    }
}
