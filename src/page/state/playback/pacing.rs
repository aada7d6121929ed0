//! Paces playback for reading. Playback waits briefly at important events, and pauses at captions and at the end of the
//! scenario.

use super::tempo::{CaptionTimes, TICKS_PER_SECOND, Tempo, lull_speedup, tempo_after};
use crate::page::state::{AppState, DisplayedRun, MAX_ANIMATED_SPEED, PageEffect, PauseReason, Timer};
use std::rc::Rc;

/// Playback continues for up to this many ticks after a caption appears.
const CAPTION_DELAY_TICKS: f64 = 5.0;
/// The same limit in real time.
const CAPTION_DELAY_MILLISECONDS: f64 = 900.0;

/// The longest time from one stop of a tour to the next, excluding holds.
const STRETCH_SECONDS: f64 = 4.5;
/// The longest hold in a tour, where the reading happens at the stops.
const TOUR_HOLD_MILLISECONDS: f64 = 250.0;
/// The longest hold of a live cluster, which must not seem to stop.
const LIVE_HOLD_MILLISECONDS: f64 = 300.0;
/// The longest time until the next stop once no event is left before it.
const UNEVENTFUL_SECONDS: f64 = 0.9;

#[derive(Default)]
pub(super) struct Pacing {
    /// Whether a caption has appeared, and playback is about to pause for it.
    is_pause_due: bool,
    /// The cached caption times, with the id of their run.
    stops: Option<(u32, Rc<CaptionTimes>)>,
}

impl AppState {
    /// Whether playback is slow enough to read. Fast-forward skips the pauses at events and captions.
    fn is_readable(&self) -> bool {
        self.page.playing && self.page.speed_factor() <= MAX_ANIMATED_SPEED
    }

    /// Whether playback pauses at captions. A scenario can override the user's setting.
    pub fn pauses_at_captions(&self) -> bool {
        self.page.pause_at_captions && !self.session().scenario().settings.captions_pass
    }

    /// Returns the caption times of the open run, which has this id.
    fn stops(&mut self, run: u32) -> Rc<CaptionTimes> {
        let known = self.playback.pacing.stops.take().filter(|(of, _)| *of == run);
        let stops = known.map_or_else(|| Rc::new(CaptionTimes::of(self.session().scenario())), |(_, stops)| stops);
        self.playback.pacing.stops = Some((run, stops.clone()));
        stops
    }

    /// Returns the tempo after the events between `old` and `new`. With a comparison run, the slower tempo applies.
    pub(in crate::page::state) fn tempo(&mut self, old: &DisplayedRun, new: &DisplayedRun) -> Tempo {
        if !self.is_readable() || self.playback.approach.is_some() || self.hurry().is_some() {
            return Tempo::EVEN;
        }
        let stops = self.stops(new.facts.run);
        let of = |old: &DisplayedRun, new: &DisplayedRun| {
            let events = old.view.position..new.view.position;
            new.history.read(|history| tempo_after(events, history, &new.view, &stops))
        };
        let own = of(old, new);
        let tempo = match old.beside.as_ref().zip(new.beside.as_ref()) {
            Some((old, new)) => own.slower(of(&old.shown, &new.shown)),
            None => own,
        };
        let tempo = least_speedup(new).map_or(tempo, |least| Tempo {
            speedup: tempo.speedup.max(least),
            hold_milliseconds: tempo.hold_milliseconds.min(TOUR_HOLD_MILLISECONDS),
        });
        let is_settling = new.tour.as_ref().is_some_and(|tour| tour.target == Some(tour.at));
        let longest = if new.facts.is_live { LIVE_HOLD_MILLISECONDS } else { f64::INFINITY };
        let tempo = Tempo { hold_milliseconds: tempo.hold_milliseconds.min(longest), ..tempo };
        let pauses_soon = is_settling || (has_new_caption(old, new) && self.pauses_at_captions());
        if pauses_soon { Tempo { hold_milliseconds: 0.0, ..tempo } } else { tempo }
    }

    /// Returns the speed factor until the next event.
    pub(super) fn speedup(&self) -> f64 {
        let shown = &*self.page.shown;
        let views = std::iter::once(&*shown.view).chain(shown.beside.as_ref().map(|beside| &*beside.shown.view));
        let is_reading = shown.caption().is_some() && !self.pauses_at_captions();
        shown
            .tempo
            .speedup
            .max(lull_speedup(&self.session(), views, is_reading))
            .max(self.playback.approach.map_or(0.0, |approach| approach.speedup))
            .max(self.hurry().unwrap_or(0.0))
    }

    /// Sets the clock after the cursor has left `old`. Pauses if a caption has appeared or the scenario has ended.
    pub(in crate::page::state) fn follow_cursor(&mut self, old: &DisplayedRun) {
        if !self.page.playing || !self.conditions.animates {
            self.set_clock_to_cursor();
        }
        let new = self.page.shown.clone();
        // A tour and an approach pause by themselves.
        if !self.is_readable() || new.tour.is_some() || self.playback.approach.is_some() {
            return;
        }
        // A frame's own end takes the place of the scenario's, and an author plays on beyond it.
        let passes_end = self.page.stretch.end.is_some() || self.page.editor.is_some();
        if self.playback.pacing.is_pause_due || (new.status.ended && !old.status.ended && !passes_end) {
            self.wait_for_reader();
        } else if has_new_caption(old, &new) && self.pauses_at_captions() {
            self.pause_for_caption(&new);
        } else if let Some(end) = self.stops(new.facts.run).end
            && !new.status.commanded
            && !passes_end
            && new.view.moment.tick <= end
            && new.view.next_tick.is_some_and(|due| due > end)
        {
            self.halt();
            self.play_to(end);
            self.page.rest_because(PauseReason::Over);
        }
    }

    /// Lets the messages that were just sent visibly leave their node, and then pauses.
    fn pause_for_caption(&mut self, shown: &DisplayedRun) {
        let gap = shown.view.next_tick.map_or(0, |due| due - shown.view.moment.tick) as f64;
        let ticks = (gap / 2.0).min(CAPTION_DELAY_TICKS);
        if ticks < 1.0 || !self.conditions.animates {
            return self.wait_for_reader();
        }
        let milliseconds = ticks / (TICKS_PER_SECOND / 1_000.0 * self.page.speed_factor() * self.speedup());
        self.playback.pacing.is_pause_due = true;
        self.emit(PageEffect::StartTimer(Timer::Caption, milliseconds.min(CAPTION_DELAY_MILLISECONDS)));
    }

    pub(super) fn cancel_caption_pause(&mut self) {
        if std::mem::take(&mut self.playback.pacing.is_pause_due) {
            self.emit(PageEffect::CancelTimer(Timer::Caption));
        }
    }

    /// Pauses at a new caption or at the end of the scenario.
    pub(in crate::page::state) fn wait_for_reader(&mut self) {
        if self.page.playing {
            self.pause();
            // There may be nothing left to play after the last caption.
            let is_told = self.page.shown.status.ended || self.page.shown.view.next_tick.is_none();
            let over =
                if self.page.stretch.end.is_some() { self.page.rest == Some(PauseReason::Over) } else { is_told };
            self.page.rest_because(if over { PauseReason::Over } else { PauseReason::Caption });
        }
    }
}

/// Returns the speed factor that reaches the tour's next stop in time.
fn least_speedup(shown: &DisplayedRun) -> Option<f64> {
    let (tour, view) = (shown.tour.as_ref()?, &shown.view);
    let end = tour.stops[tour.target?.min(tour.at + 1)].rest.tick;
    let (start, seconds) = match view.next_tick.is_some_and(|due| due <= end) {
        true => (tour.stop().moment.tick, STRETCH_SECONDS),
        false => (view.moment.tick, UNEVENTFUL_SECONDS),
    };
    Some(end.saturating_sub(start) as f64 / TICKS_PER_SECOND / seconds)
}

/// Whether a new caption has appeared.
fn has_new_caption(old: &DisplayedRun, new: &DisplayedRun) -> bool {
    let caption_of = |shown: &DisplayedRun| shown.caption().cloned();
    caption_of(new).is_some() && caption_of(new) != caption_of(old)
}
