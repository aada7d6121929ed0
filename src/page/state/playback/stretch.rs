//! Keeps a frame's playback between its start and its end, and repeats it.

use crate::page::state::{AppState, PageEffect, PauseReason, Timer};
use paxos_engine::sim::Moment;

/// How long the last picture stays before a loop starts again.
const LOOP_PAUSE_MILLISECONDS: f64 = 2_500.0;

impl AppState {
    /// Returns the moment at which playback has to stop, for a tour's stop, a link's caption or the frame's end.
    pub(super) fn destination(&self) -> Option<Moment> {
        let caption = self.playback.approach.map(|approach| approach.end);
        [self.touring.destination(), caption, self.page.stretch.end].into_iter().flatten().min()
    }

    /// Moves a cursor that has passed the frame's end back there, and stops playback at the end. Returns whether
    /// the cursor is at the end.
    pub(in crate::page::state) fn keep_within_end(&mut self) -> bool {
        self.page.stretch.end.is_some_and(|end| self.stop_at(end))
    }

    pub(super) fn stop_at(&mut self, end: Moment) -> bool {
        let now = self.session().moment();
        if now > end {
            self.run.session_mut().seek(end);
        }
        let due = self.session().next_event_tick();
        let has_arrived = now >= end || (now.tick == end.tick && due != Some(end.tick));
        if has_arrived {
            self.halt();
        }
        has_arrived
    }

    /// Whether Play should start over, because a frame has played its stretch.
    pub(super) fn has_played_stretch(&self) -> bool {
        (self.page.stretch.end.is_some() || self.page.stretch.loops) && self.page.rest == Some(PauseReason::Over)
    }

    /// Starts the wait for the next round if playback has just come to its end.
    pub(in crate::page::state) fn loop_soon(&mut self) {
        if self.page.stretch.loops && self.has_played_stretch() {
            self.playback.is_between_rounds = true;
            self.emit(PageEffect::StartTimer(Timer::Loop, LOOP_PAUSE_MILLISECONDS));
        }
    }

    pub(in crate::page::state) fn start_next_round(&mut self) {
        if std::mem::take(&mut self.playback.is_between_rounds) && self.has_played_stretch() {
            self.play();
        }
    }

    /// Whether playback is running, or is about to start its next round.
    pub fn keeps_playing(&self) -> bool {
        self.page.playing || self.playback.is_between_rounds
    }
}
