//! The playback loop. It advances the run when an event is due. In between, the browser animates the page and the
//! driver sleeps, waking at whole ticks to update the readouts. It paints every frame only if there are too many
//! messages for browser animations.

use super::{ClockSetting, Pace};
use crate::page::state::run::RefreshCause;
use crate::page::state::{AppState, MAX_ANIMATED_SPEED, PageEffect, PauseReason, SPEEDS, Timer};

/// The playback rate at speed 1. A latency of 10 ticks takes just over a second, long enough to see messages overtake
/// each other.
const TICKS_PER_MILLISECOND: f64 = 0.009;
/// The duration of a single step's animation, regardless of the ticks that it covers.
const GLIDE_MILLISECONDS: f64 = 220.0;
/// The interval between commands when a manual run is played, in ticks of playback time.
const TICKS_PER_MANUAL_EVENT: f64 = 9.0;
/// The longest frame delay that counts as playback time. The limit keeps a background tab or a debugger from making
/// time jump.
const MAX_FRAME_DELAY_MILLISECONDS: f64 = 250.0;
/// With more messages than this, the driver paints every frame, because each browser animation needs its own layer.
const MAX_BROWSER_ANIMATIONS: usize = 64;
/// The minimum sleep, unless an event is due earlier.
const SHORTEST_SLEEP_MILLISECONDS: f64 = 60.0;
/// The approximate duration of a frame. For a shorter wait, the driver requests the next frame instead of sleeping.
const FRAME_MILLISECONDS: f64 = 17.0;
/// The maximum number of ticks that one frame executes, counting only ticks with events. The rest wait for the next
/// frame.
const TICKS_PER_FRAME: usize = 40;
/// The time that a fast-forward frame spends simulating, as a multiple of the previous frame's rendering time.
const FAST_FORWARD_RATIO: f64 = 3.0;
/// The lower and upper limits of that time.
const FAST_FORWARD_MILLISECONDS: (f64, f64) = (30.0, 70.0);
/// Fast-forward checks its time budget after this many ticks.
const FAST_FORWARD_TICKS: u64 = 100;
/// The number of events and sent messages to simulate in one slice. One tick of a large cluster can have tens of
/// thousands.
const SLICE_WORK: usize = 8_000;

/// The animation of a single step.
#[derive(Clone, Copy)]
struct Glide {
    to_tick: f64,
    ticks_per_millisecond: f64,
}

#[derive(Default)]
pub(super) struct Driver {
    glide: Option<Glide>,
    /// The virtual time at the last wake-up. With reduced motion, the clock lags behind it until the next event.
    time: f64,
    /// The ticks of playback time since the last event of a manual run.
    waited: f64,
    /// The tempo's speed factor since the last frame, applied on top of the user's speed.
    tempo_factor: f64,
    /// The remaining pause at the current event, in milliseconds at speed 1.
    held: f64,
    /// The ticks that passed at an earlier speed and are not yet included in `time`.
    pending_ticks: f64,
    last_frame: Option<f64>,
    /// The planned sleep after the last frame, in milliseconds.
    sleep: f64,
    /// Whether the last frame left the clock running.
    clock_running: bool,
    /// The time at which the last fast-forward frame finished simulating and began rendering.
    fast_forwarded_at: f64,
}

impl Driver {
    /// Returns the milliseconds since the last frame, and records `now` as the last frame.
    fn elapsed(&mut self, now: f64) -> f64 {
        let latest = std::mem::take(&mut self.sleep) + MAX_FRAME_DELAY_MILLISECONDS;
        self.last_frame.replace(now).map_or(0.0, |last| (now - last).clamp(0.0, latest))
    }

    /// Returns the ticks since the last frame, excluding any pause at an event.
    fn ticks_passed(&mut self, now: f64, speed: f64) -> f64 {
        let (milliseconds, held) = (self.elapsed(now) * speed, self.held);
        self.held = (held - milliseconds).max(0.0);
        let moving = (milliseconds - held).max(0.0);
        std::mem::take(&mut self.pending_ticks) + moving * TICKS_PER_MILLISECOND * self.tempo_factor
    }
}

impl AppState {
    pub(super) fn set_speed(&mut self, speed: usize) {
        let (driver, old) = (&mut self.playback.driver, self.page.speed_factor());
        if self.page.playing && driver.last_frame.is_some() {
            // Account for the elapsed time at the old speed. Fast-forward always lags behind, so its backlog is
            // dropped.
            let passed = driver.ticks_passed(self.conditions.now, old);
            driver.pending_ticks = if old > MAX_ANIMATED_SPEED { 0.0 } else { passed };
            self.emit(PageEffect::RequestFrame);
        }
        self.page.speed = speed.min(SPEEDS.len() - 1);
    }

    pub(in crate::page::state) fn start_playing(&mut self) {
        self.page.workbench.inquiry = Default::default();
        self.page.resume();
        if !self.page.playing {
            self.complete_glide();
            // The first command of a manual run executes immediately.
            self.playback.driver.waited = TICKS_PER_MANUAL_EVENT;
            self.page.playing = true;
            self.begin_frames();
        }
    }

    /// Animates to `tick`, and then executes the next event.
    pub(super) fn glide_to(&mut self, tick: u64) {
        let (from, to_tick) = (self.displayed_tick(), tick as f64);
        if to_tick <= from || !self.conditions.animates {
            return self.step_now();
        }
        let ticks_per_millisecond = (to_tick - from) / GLIDE_MILLISECONDS;
        self.playback.driver.glide = Some(Glide { to_tick, ticks_per_millisecond });
        self.begin_frames();
    }

    /// Ends a running step animation immediately and executes its step.
    pub(super) fn complete_glide(&mut self) {
        if self.playback.driver.glide.take().is_some() {
            self.step_now();
        }
    }

    /// Stops playback without finishing the current tick, or abandons a step animation. Returns the time reached if
    /// playback was running.
    pub(in crate::page::state) fn halt(&mut self) -> Option<f64> {
        (self.playback.driver.glide, self.playback.approach) = (None, None);
        if !std::mem::take(&mut self.page.playing) {
            return None;
        }
        self.emit(PageEffect::CancelTimer(Timer::Wake));
        let (driver, speed) = (&mut self.playback.driver, self.page.speed_factor());
        let since = if driver.clock_running { driver.ticks_passed(self.conditions.now, speed) } else { 0.0 };
        Some(driver.time + since)
    }

    fn begin_frames(&mut self) {
        let Driver { glide, waited, fast_forwarded_at, .. } = self.playback.driver;
        let time = self.displayed_tick();
        self.playback.driver = Driver { glide, time, waited, fast_forwarded_at, ..Driver::default() };
        self.emit(PageEffect::RequestFrame);
    }

    pub(super) fn frame(&mut self, now: f64) {
        let revision = self.page.shown.revision;
        if let Some(glide) = self.playback.driver.glide {
            self.advance_glide(glide, now);
        } else if self.page.playing {
            self.advance_playback(now);
            self.end_autoplay_if_due();
        }
        if self.playback.driver.glide.is_some() {
            self.emit(PageEffect::RequestFrame);
        } else if self.page.playing {
            self.schedule_next_frame(now);
        } else if matches!(self.playback.clock, ClockSetting::Running(_)) {
            // The run has ended, so stop the clock.
            self.set_clock_to_cursor();
        }
        // If the state changed, the app calls the painters after rendering it.
        if self.page.shown.revision == revision {
            self.emit(PageEffect::Paint);
        }
    }

    fn advance_glide(&mut self, glide: Glide, now: f64) {
        let time = self.playback.driver.elapsed(now) * glide.ticks_per_millisecond + self.playback.driver.time;
        if time >= glide.to_tick {
            self.complete_glide();
        } else {
            self.playback.driver.time = time;
            self.set_clock(ClockSetting::Still(time));
        }
    }

    fn advance_playback(&mut self, now: f64) {
        let passed = self.playback.driver.ticks_passed(now, self.page.speed_factor());
        let target = self.playback.driver.time + passed;
        if self.waits_for_command() {
            // Space out the commands of a manual run. Commands at the same tick would otherwise all execute at once.
            let waited = self.playback.driver.waited + passed;
            self.playback.driver.waited = waited % TICKS_PER_MANUAL_EVENT;
            if waited >= TICKS_PER_MANUAL_EVENT {
                self.step_now();
            }
        } else if self.page.speed_factor() > MAX_ANIMATED_SPEED {
            self.fast_forward(target);
        } else {
            self.play_events_until(target);
        }
    }

    fn waits_for_command(&self) -> bool {
        let view = &self.page.shown.view;
        view.manual && view.next_tick.is_some_and(|due| (due as f64) <= self.playback.driver.time)
    }

    /// Executes the events that are due by `target`, up to the first one that has a hold.
    fn play_events_until(&mut self, target: f64) {
        for _ in 0..TICKS_PER_FRAME {
            self.playback.driver.time = target;
            let Some(due) = self.next_due() else { return self.finish() };
            if due as f64 > target {
                return;
            }
            // Set the time to this event's tick first, in case playback pauses here.
            self.playback.driver.time = due as f64;
            if !self.play_towards(due) || !self.page.playing {
                return;
            }
            let hold = self.page.shown.tempo.hold_milliseconds;
            if hold > 0.0 {
                self.playback.driver.held = hold;
                return;
            }
        }
        // The simulation cannot keep up, so hold time back.
        self.playback.driver.time = self.page.shown.view.moment.tick as f64;
    }

    /// Executes one slice of the events up to `tick`. Returns whether it reached `tick`.
    fn play_towards(&mut self, tick: u64) -> bool {
        let arrived = match self.destination().filter(|stop| stop.tick <= tick) {
            Some(stop) => {
                self.run.session_mut().seek(stop);
                true
            }
            None => {
                let tick = tick.max(self.session().moment().tick);
                self.run.session_mut().play_towards(tick, SLICE_WORK)
            }
        };
        self.refresh(RefreshCause::Moved);
        arrived
    }

    /// Simulates as far towards `target` as the frame's time budget allows, and shows only the result.
    fn fast_forward(&mut self, target: f64) {
        let (stopwatch, (least, most)) = (self.conditions.stopwatch, FAST_FORWARD_MILLISECONDS);
        let drawing = stopwatch() - self.playback.driver.fast_forwarded_at;
        let deadline = stopwatch() + (drawing * FAST_FORWARD_RATIO).clamp(least, most);
        let goes_on = self.simulate_until(target as u64, deadline) || self.destination().is_some();
        self.refresh(RefreshCause::Moved);
        self.playback.driver.fast_forwarded_at = stopwatch();
        let reached = self.page.shown.view.moment.tick as f64;
        // Keep the fractional part of the target, so that time advances even at less than one tick per frame.
        self.playback.driver.time = if reached < target.floor() { reached } else { target };
        self.set_clock_to_cursor();
        if !goes_on {
            self.finish();
        }
    }

    /// Simulates until `tick` or the stopwatch's `deadline`. Returns whether any events remain in the run.
    fn simulate_until(&mut self, tick: u64, deadline: f64) -> bool {
        let mut session = self.run.session_mut();
        loop {
            let next = tick.min(session.moment().tick + FAST_FORWARD_TICKS);
            let arrived = session.play_towards(next, SLICE_WORK) && session.moment().tick >= tick;
            let more = session.is_anything_due();
            if !more || arrived || (self.conditions.stopwatch)() > deadline {
                return more;
            }
        }
    }

    /// Stops playback at the end of the run.
    fn finish(&mut self) {
        self.halt();
        self.page.rest_because(PauseReason::Over);
    }

    /// Schedules the next frame. Until then, the clock either stands still or runs at a constant rate.
    fn schedule_next_frame(&mut self, now: f64) {
        let (shown, speed) = (self.page.shown.clone(), self.page.speed_factor());
        let Driver { time, held, waited, .. } = self.playback.driver;
        self.playback.driver.tempo_factor = self.speedup();
        let rate = TICKS_PER_MILLISECOND * speed * self.playback.driver.tempo_factor;
        self.playback.driver.clock_running = false;
        if speed > MAX_ANIMATED_SPEED {
            return self.emit(PageEffect::RequestFrame);
        }
        if held > 0.0 || self.waits_for_command() {
            self.set_clock(ClockSetting::Still(time));
            return self.sleep(if held > 0.0 { held / speed } else { (TICKS_PER_MANUAL_EVENT - waited) / rate });
        }
        let due = self.next_due().map_or(time, |due| due as f64);
        let next = (time + SHORTEST_SLEEP_MILLISECONDS * rate).ceil().min(due);
        if self.conditions.animates {
            let beside = shown.beside.as_ref().map_or(0, |beside| beside.shown.view.messages.len());
            if shown.view.messages.len() + beside > MAX_BROWSER_ANIMATIONS {
                self.set_clock(ClockSetting::Still(time));
                return self.emit(PageEffect::RequestFrame);
            }
            self.set_clock(ClockSetting::Running(Pace::new(now, time, rate, due)));
            self.playback.driver.clock_running = true;
        }
        self.sleep((next - time) / rate);
    }

    /// Requests the next frame after `milliseconds`.
    fn sleep(&mut self, milliseconds: f64) {
        if milliseconds < FRAME_MILLISECONDS {
            return self.emit(PageEffect::RequestFrame);
        }
        self.playback.driver.sleep = milliseconds;
        self.emit(PageEffect::StartTimer(Timer::Wake, milliseconds.ceil()));
    }
}
