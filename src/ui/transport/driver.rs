//! What lets time pass: it calls the run forward when an event falls due. In between time passes by itself on the clock (see `clock`), and the driver sleeps; it
//! wakes at whole ticks, for what is written. Only where so much is under way that the browser could not carry it all is every frame painted.

use super::tempo::tempo;
use crate::ui::clock::{Flow, page_now};
use crate::ui::platform::{self, Timeout};
use crate::ui::playground::{Inner, Playground, glides};
use crate::ui::store::FASTEST_SEEN;
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;

/// At speed 1, a message with a latency of 10 ticks is under way for a second and a bit: long enough to see who overtakes whom.
const TICKS_PER_MILLISECOND: f64 = 0.009;
/// A single step glides to its event within this time, however far it is.
const GLIDE_MILLISECONDS: f64 = 220.0;
/// Where nothing moves unless commanded, playing gives one command after another, at speed 1 after this many ticks' worth of time.
const TICKS_PER_MANUAL_EVENT: f64 = 9.0;
/// After a frame that came so much later than it was wanted (a tab in the background, a debugger), time goes on from where it was.
const LATEST_MILLISECONDS: f64 = 250.0;
/// With more messages than this under way every frame is painted: each would be a layer of its own.
const MOST_CARRIED: usize = 64;
/// The driver wakes no more often than this, unless an event is due.
const SHORTEST_SLEEP_MILLISECONDS: f64 = 60.0;
/// For less than this it does not sleep, but takes the next frame.
const FRAME_MILLISECONDS: f64 = 17.0;
/// Ticks with events that one frame plays at most, to stay a frame; the rest follows in the next.
const TICKS_PER_FRAME: usize = 40;
/// A frame at a speed at which steps are not seen simulates for so many times as long as the one before took to be drawn,
const RUSH_PER_DRAWING: f64 = 3.0;
/// at least and at most for so long, and shows what it has come to.
const RUSH_MILLISECONDS: (f64, f64) = (30.0, 70.0);

/// What the driver is doing.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
enum Motion {
    /// Nothing: no frames are asked for.
    #[default]
    Still,
    /// Time passes.
    Playing,
    /// A single step: to this tick, with so many ticks a millisecond.
    Gliding { to: f64, rate: f64 },
}

type FrameClosure = Closure<dyn FnMut(f64)>;

/// The driver's state.
pub struct Driver {
    motion: Cell<Motion>,
    /// The time that was reached when it last woke. With reduced motion the clock lags behind it, from event to event.
    time: Cell<f64>,
    /// Virtual time since the last event of a run in which nothing moves unless commanded.
    waited: Cell<f64>,
    speed: Cell<f64>,
    /// So many times as fast as usual.
    hurry: Cell<f64>,
    /// For so many milliseconds of speed 1 the step shown is still held.
    held: Cell<f64>,
    /// Ticks that have passed since it last woke, at a speed that is not the one now.
    owed: Cell<f64>,
    last_frame: Cell<Option<f64>>,
    /// From the last frame on it wants to sleep for so long; meanwhile time passes on the clock, or stands.
    sleep: Cell<f64>,
    flows: Cell<bool>,
    sleeping: RefCell<Option<Timeout>>,
    /// When the last frame at a speed at which steps are not seen had simulated, and was still to be drawn.
    rushed_at: Cell<f64>,
    asked: Cell<bool>,
    on_frame: RefCell<Option<FrameClosure>>,
}

impl Default for Driver {
    fn default() -> Self {
        Self {
            motion: Cell::default(),
            time: Cell::default(),
            waited: Cell::default(),
            speed: Cell::new(1.0),
            hurry: Cell::new(1.0),
            held: Cell::default(),
            owed: Cell::default(),
            last_frame: Cell::default(),
            sleep: Cell::default(),
            flows: Cell::default(),
            sleeping: RefCell::default(),
            rushed_at: Cell::default(),
            asked: Cell::default(),
            on_frame: RefCell::default(),
        }
    }
}

impl Driver {
    /// Time passes.
    pub fn is_playing(&self) -> bool {
        self.motion.get() == Motion::Playing
    }

    /// How fast; 1 is about nine ticks a second.
    pub fn set_speed(&self, speed: f64) {
        if self.is_playing() && self.last_frame.get().is_some() {
            // What has passed until now has passed at the old speed. (A rush never comes as far as time has.)
            let passed = self.ticks_passed(page_now());
            self.owed.set(if self.speed.get() > FASTEST_SEEN { 0.0 } else { passed });
            self.ask_for_frame();
        }
        self.speed.set(speed);
    }

    /// Lets time pass from now on.
    pub fn play(&self, playground: &Playground) {
        if !self.is_playing() {
            self.complete_glide(playground);
            // The first command of a manual run comes at once.
            self.waited.set(TICKS_PER_MANUAL_EVENT);
            self.begin(playground, Motion::Playing);
        }
    }

    /// Begins to glide to a tick, and then steps. False if nothing glides (the event is due now, or the person wants no motion).
    pub fn glide(&self, playground: &Playground, tick: u64) -> bool {
        let (from, to) = (playground.0.clock.tick(), tick as f64);
        if to <= from || !glides() {
            return false;
        }
        self.begin(playground, Motion::Gliding { to, rate: (to - from) / GLIDE_MILLISECONDS });
        true
    }

    /// Stops; a glide is given up where it is. The time reached, if time was passing.
    pub fn stop(&self) -> Option<f64> {
        self.sleeping.take();
        let was_playing = self.motion.replace(Motion::Still) == Motion::Playing;
        let since = || if self.flows.get() { self.ticks_passed(page_now()) } else { 0.0 };
        was_playing.then(|| self.time.get() + since())
    }

    /// A glide that is under way ends at once, with its step.
    pub fn complete_glide(&self, playground: &Playground) {
        if matches!(self.motion.get(), Motion::Gliding { .. }) {
            self.motion.set(Motion::Still);
            playground.step_now();
        }
    }

    fn begin(&self, playground: &Playground, motion: Motion) {
        self.on_frame.borrow_mut().get_or_insert_with(|| {
            let inner = Rc::downgrade(&playground.0);
            Closure::new(move |now| frame(&inner, now))
        });
        self.motion.set(motion);
        self.time.set(playground.0.clock.tick());
        self.flows.set(false);
        self.held.set(0.0);
        self.owed.set(0.0);
        self.last_frame.set(None);
        self.ask_for_frame();
    }

    fn ask_for_frame(&self) {
        let Some(window) = platform::window().filter(|_| !self.asked.get()) else { return };
        if let Some(on_frame) = &*self.on_frame.borrow() {
            self.asked.set(window.request_animation_frame(on_frame.as_ref().unchecked_ref()).is_ok());
        }
    }

    /// The next frame is wanted after so long.
    fn sleep(&self, playground: &Playground, milliseconds: f64) {
        if milliseconds < FRAME_MILLISECONDS {
            return self.ask_for_frame();
        }
        self.sleep.set(milliseconds);
        let inner = Rc::downgrade(&playground.0);
        let wake = move || {
            if let Some(inner) = inner.upgrade() {
                inner.driver.ask_for_frame();
            }
        };
        self.sleeping.replace(Timeout::new(milliseconds.ceil() as i32, wake));
    }

    /// Milliseconds since the last frame.
    fn elapsed(&self, now: f64) -> f64 {
        let latest = self.sleep.take() + LATEST_MILLISECONDS;
        let last = self.last_frame.replace(Some(now));
        last.map_or(0.0, |last| (now - last).clamp(0.0, latest))
    }

    /// Ticks that have passed since the last frame: none while a step is held.
    fn ticks_passed(&self, now: f64) -> f64 {
        let milliseconds = self.elapsed(now) * self.speed.get();
        let held = self.held.get();
        self.held.set((held - milliseconds).max(0.0));
        self.owed.take() + (milliseconds - held).max(0.0) * TICKS_PER_MILLISECOND * self.hurry.get()
    }

    fn glide_on(&self, playground: &Playground, to: f64, passed: f64) {
        let time = self.time.get() + passed;
        if time >= to {
            self.complete_glide(playground);
        } else {
            self.time.set(time);
            playground.0.clock.show(time);
        }
    }

    fn play_on(&self, playground: &Playground, passed: f64) {
        // Where all commands stand at one tick, time alone would give them all at once.
        if self.waits_for_command(playground) {
            let waited = self.waited.get() + passed;
            self.waited.set(waited % TICKS_PER_MANUAL_EVENT);
            if waited >= TICKS_PER_MANUAL_EVENT {
                playground.step_now();
            }
            return;
        }
        let target = self.time.get() + passed;
        if self.speed.get() > FASTEST_SEEN {
            return self.rush_on(playground, target);
        }
        self.time.set(target);
        for _ in 0..TICKS_PER_FRAME {
            match playground.shown().view.next_tick {
                None => return playground.finish(),
                Some(due) if (due as f64) <= target => {
                    // Who stops at this step, or holds it, stands there, and not where the frame would have led.
                    self.time.set(due as f64);
                    if !playground.play_towards(due) {
                        return;
                    }
                    let hold = tempo(&playground.shown()).hold_milliseconds;
                    if hold > 0.0 && self.is_playing() {
                        return self.held.set(hold);
                    }
                    self.time.set(target);
                }
                Some(_) => return,
            }
            if !self.is_playing() {
                return;
            }
        }
        // Too much is due: time waits for the run.
        self.time.set(playground.shown().view.moment.tick as f64);
    }

    fn waits_for_command(&self, playground: &Playground) -> bool {
        let view = &playground.shown().view;
        view.manual && view.next_tick.is_some_and(|due| (due as f64) <= self.time.get())
    }

    /// So fast that the steps are not seen: as far as a frame has time for.
    #[inline(never)]
    fn rush_on(&self, playground: &Playground, target: f64) {
        let drawing = platform::now() - self.rushed_at.get();
        let (least, most) = RUSH_MILLISECONDS;
        let more = playground.rush_to(target as u64, (drawing * RUSH_PER_DRAWING).clamp(least, most));
        self.rushed_at.set(platform::now());
        let reached = playground.shown().view.moment.tick as f64;
        // What of a tick is left over counts, or slow speeds would stand still.
        self.time.set(if reached < target.floor() { reached } else { target });
        playground.0.clock.turn(reached);
        if !more {
            playground.finish();
        }
    }

    /// Until the next frame, which it sees to: the clock stands, or is set in every frame, or time passes by itself.
    fn go_on(&self, playground: &Playground, now: f64) {
        let shown = playground.shown();
        let (clock, time, speed) = (&playground.0.clock, self.time.get(), self.speed.get());
        self.hurry.set(tempo(&shown).hurry);
        let rate = TICKS_PER_MILLISECOND * speed * self.hurry.get();
        self.flows.set(false);
        if speed > FASTEST_SEEN {
            return self.ask_for_frame();
        }
        if self.held.get() > 0.0 {
            clock.turn(time);
            return self.sleep(playground, self.held.get() / speed);
        }
        if self.waits_for_command(playground) {
            clock.turn(time);
            return self.sleep(playground, (TICKS_PER_MANUAL_EVENT - self.waited.get()) / rate);
        }
        let due = shown.view.next_tick.map_or(time, |due| due as f64);
        let next = (time + SHORTEST_SLEEP_MILLISECONDS * rate).ceil().min(due);
        if glides() {
            let beside = shown.beside.as_ref().map_or(0, |beside| beside.shown.view.messages.len());
            if shown.view.messages.len() + beside > MOST_CARRIED {
                clock.turn(time);
                return self.ask_for_frame();
            }
            clock.flow(Flow::new(now, time, rate, due));
            self.flows.set(true);
        }
        self.sleep(playground, (next - time) / rate);
    }
}

fn frame(inner: &Weak<Inner>, now: f64) {
    let Some(playground) = inner.upgrade().map(Playground) else { return };
    let driver = &playground.0.driver;
    driver.asked.set(false);
    let revision = playground.shown().revision;
    match driver.motion.get() {
        Motion::Still => {}
        Motion::Gliding { to, rate } => driver.glide_on(&playground, to, driver.elapsed(now) * rate),
        Motion::Playing => driver.play_on(&playground, driver.ticks_passed(now)),
    }
    match driver.motion.get() {
        // The run came to its end: no time passes any more.
        Motion::Still if playground.0.clock.time().flow.is_some() => {
            playground.0.clock.turn(playground.shown().view.moment.tick as f64);
        }
        Motion::Still => {}
        Motion::Gliding { .. } => driver.ask_for_frame(),
        Motion::Playing => driver.go_on(&playground, now),
    }
    // After a step that is done once its state is rendered: what moves has changed.
    if playground.shown().revision == revision {
        playground.0.clock.settle();
    }
}
