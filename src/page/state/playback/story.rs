//! Takes a frame to a caption of the author's run, which is the run that the frame opened or its host loaded.

use super::tempo::TICKS_PER_SECOND;
use crate::page::state::run::RefreshCause;
use crate::page::state::{AppState, Notice, PauseReason};
use paxos_engine::sim::Moment;
use paxos_session::Session;
use paxos_session::scenario::Scenario;
use paxos_session::views::story::CaptionPlace;
use std::rc::Rc;

/// The longest time in which a link plays from one caption to the next, at speed 1.
const APPROACH_SECONDS: f64 = 2.5;

/// Playback that heads for a caption, and waits nowhere on its way.
#[derive(Clone, Copy)]
pub(super) struct Approach {
    pub end: Moment,
    pub speedup: f64,
}

impl AppState {
    /// Takes `scenario` as the author's, and finds the captions between which the frame plays.
    pub(in crate::page::state) fn set_story(&mut self, scenario: Scenario) {
        let stretch = &mut self.page.stretch;
        for (bound, caption) in [&mut stretch.start, &mut stretch.end].into_iter().zip(stretch.captions) {
            if let Some(caption) = caption {
                let span = scenario.caption_number(caption).and_then(|number| CaptionPlace::of(&scenario, number));
                *bound = span.map(|span| span.moment);
            }
        }
        (self.page.story, self.page.awaited_caption) = (Some(Rc::new(scenario)), None);
    }

    /// Goes to a caption. If `plays` is true and the cursor has not passed it, plays there from the previous caption.
    pub(in crate::page::state) fn show_caption(&mut self, number: usize, plays: bool) {
        let Some(story) = self.page.story.clone() else { return };
        self.stop_run();
        self.playback.is_between_rounds = false;
        self.return_to_story(&story);
        if self.page.shown.tour.is_some() {
            return self.show_caption_in_tour(number, plays && self.conditions.animates);
        }
        let Some(span) = CaptionPlace::of(&story, number) else { return };
        let (now, end) = (self.session().moment(), if plays { span.rest } else { span.moment });
        if !plays || !self.conditions.animates || now > end || span.previous == end {
            self.seek(end);
            return self.rest_at_caption();
        }
        let start = if (span.previous..span.moment).contains(&now) { now } else { span.previous };
        self.seek(start);
        self.start_playing();
        let speedup = (end.tick - start.tick) as f64 / TICKS_PER_SECOND / APPROACH_SECONDS;
        self.playback.approach = Some(Approach { end, speedup });
        self.refresh(RefreshCause::Moved);
    }

    pub(in crate::page::state) fn show_authors_run(&mut self) {
        let Some(story) = self.page.story.clone() else { return };
        self.stop_run();
        self.return_to_story(&story);
        self.seek(self.page.stretch.start.unwrap_or_default());
    }

    /// The reader's changes stay in their branch. A run from the bug lab or a check stays as the previous run.
    fn return_to_story(&mut self, story: &Scenario) {
        let is_open = |open: &Scenario| (&open.settings, &open.body) == (&story.settings, &story.body);
        let (is_story, own) = (is_open(self.session().scenario()), self.session().branch_index());
        self.page.selection = None;
        if is_story && self.run.session_mut().show_written_branch() {
            self.refresh_branch();
            if self.page.shown.view.branch != own {
                self.page.notify(Notice::LeftBranch(Some(own)));
            }
        } else {
            self.swap_run(Session::new(story.clone()), true);
            self.page.notify(Notice::LeftBranch(None));
        }
    }

    /// Moves a cursor that has passed the approach's end back there, and stops playback. Returns whether it did stop.
    pub(in crate::page::state) fn end_approach(&mut self, cause: RefreshCause) -> bool {
        self.playback.approach.take_if(|_| cause != RefreshCause::Moved);
        self.playback.approach.is_some_and(|approach| self.stop_at(approach.end))
    }

    pub(in crate::page::state) fn rest_at_caption(&mut self) {
        let is_over = match self.page.stretch.end {
            Some(_) => self.page.rest == Some(PauseReason::Over),
            None => self.page.shown.status.ended,
        };
        self.page.rest_because(if is_over { PauseReason::Over } else { PauseReason::Caption });
    }
}
