//! Time and its reader: how long a step is held, where time comes to rest by itself, and what is said there.

use super::{Playground, glides};
use crate::ui::platform::{self, Timeout};
use crate::ui::store::{Action, Rest, Shown};
use crate::ui::transport::{Stops, TICKS_PER_SECOND, Tempo, tempo_after};
use std::rc::Rc;

/// Kept where somebody does not want playing to stop at captions.
pub const CAPTIONS_KEY: &str = "paxos-captions";

/// Where time stops at a caption it passes for so long before.
const SETTLE_TICKS: f64 = 5.0;
/// And no longer than this.
const SETTLE_MILLISECONDS: f64 = 900.0;

impl Playground {
    /// Stops time at a new caption, or at the end of the scenario.
    fn wait_for_reader(&self) {
        if self.0.driver.is_playing() {
            self.pause();
            // Behind the last caption nothing may be left to go on to.
            let over = self.shown().standing.ended || self.shown().view.next_tick.is_none();
            self.rest(if over { Rest::Over } else { Rest::Caption });
        }
    }

    /// Time has come to rest by itself, and the page says why.
    pub(super) fn rest(&self, rest: Rest) {
        self.dispatch(Action::Rest(Some(rest)));
    }

    /// From the start again.
    pub fn play_again(&self) {
        self.to_start();
        self.play();
    }

    /// Where the captions of the run shown stand.
    fn stops(&self) -> Rc<Stops> {
        let run = self.0.runs_opened.get();
        let known = self.0.stops.borrow().clone().filter(|(of, _)| *of == run);
        known.map(|(_, stops)| stops).unwrap_or_else(|| {
            let stops = Rc::new(self.session(|session| Stops::of(session.scenario())));
            self.0.stops.replace(Some((run, stops.clone())));
            stops
        })
    }

    /// How time goes on after a step, while it passes: by what matters more, where two runs stand side by side.
    pub(super) fn tempo(&self, old: &Shown, new: &Shown) -> Tempo {
        let stops = self.stops();
        let of = |old: &Shown, new: &Shown| {
            let events = old.view.position..new.view.position;
            new.history.read(|history| tempo_after(events, history, &new.view, &stops))
        };
        let own = of(old, new);
        match old.beside.as_ref().zip(new.beside.as_ref()) {
            Some((old, new)) => own.slower(of(&old.shown, &new.shown)),
            None => own,
        }
    }

    /// After a step while time passes: it comes to rest where a caption came into force, and where the scenario has no more to tell.
    pub(super) fn come_to_rest(&self, captioned: bool, just_ended: bool) {
        if self.0.settling.take().is_some() || just_ended {
            return self.wait_for_reader();
        }
        if captioned && self.pauses_at_captions() {
            // What the step has sent is seen to leave first.
            let shown = self.shown();
            let gap = shown.view.next_tick.map_or(0, |due| due - shown.view.moment.tick) as f64;
            let ticks = if glides() { (gap / 2.0).min(SETTLE_TICKS) } else { 0.0 };
            let milliseconds = ticks / (TICKS_PER_SECOND / 1_000.0 * self.0.rate.get() * shown.tempo.hurry);
            let playground = self.clone();
            let settling = (ticks >= 1.0).then(|| {
                Timeout::new(milliseconds.min(SETTLE_MILLISECONDS) as i32, move || playground.wait_for_reader())
            });
            return match settling.flatten() {
                Some(settling) => drop(self.0.settling.replace(Some(settling))),
                None => self.wait_for_reader(),
            };
        }
        let Some(end) = self.stops().end else { return };
        let view = self.shown().view.clone();
        if view.moment.tick <= end && view.next_tick.is_some_and(|due| due > end) {
            self.0.driver.stop();
            self.play_to(end);
            self.dispatch(Action::Play(false));
            self.rest(Rest::Over);
        }
    }

    /// Whether playing stops where a caption comes into force.
    pub fn set_pause_at_captions(&self, pause: bool) {
        self.0.pause_at_captions.set(pause);
        self.dispatch(Action::PauseAtCaptions(pause));
        // (Not kept: the next page pauses again, and that is all.)
        match pause {
            true => platform::forget(CAPTIONS_KEY),
            false => drop(platform::keep(CAPTIONS_KEY, "pass")),
        }
    }

    /// Whether it does, as far as the person is asked.
    pub fn pauses_for_reader(&self) -> bool {
        self.0.pause_at_captions.get()
    }

    pub(super) fn pauses_at_captions(&self) -> bool {
        self.pauses_for_reader() && !self.session(|session| session.scenario().settings.captions_pass)
    }
}

/// Whether another caption has come into force.
pub(super) fn is_captioned(old: &Shown, new: &Shown) -> bool {
    let said = |shown: &Shown| shown.view.caption.as_ref().map(|caption| caption.words.clone());
    said(new).is_some() && said(new) != said(old)
}
