//! Moves from caption to caption, and through the [`Tour`] of a run with questions.

use super::{RefreshCause, RunController};
use crate::engine::sim::Moment;
use crate::page::course::{self, Place};
use crate::page::guide::tour::{Detour, Reply, StopKind, Tour};
use crate::page::look_ahead::MAX_EVENTS;
use crate::page::store::{PageAction, PauseReason};
use crate::session::Session;
use std::rc::Rc;

#[derive(Default)]
pub(super) struct TourState {
    tour: Option<Tour>,
    /// Set for a run of the course, whose progress is recorded.
    place: Option<Place>,
    has_reached_end: bool,
    /// The real run and its tour, while a detour is shown.
    parked: Option<(Session, Tour)>,
}

impl TourState {
    /// Plans the tour again after the run has changed, and keeps the learner's place and replies.
    fn replan(&mut self, session: &Session) {
        let old = std::mem::replace(&mut self.tour, Tour::plan(session, self.place.is_some()));
        let Some((old, new)) = old.zip(self.tour.as_mut()) else { return };
        let lines = |tour: &Tour| tour.questions.iter().map(|it| (it.line, it.answers.len())).collect::<Vec<_>>();
        if lines(&old) == lines(new) {
            new.replies = old.replies;
        }
        if old.stops.len() == new.stops.len() {
            (new.at, new.target) = (old.at, old.target);
        }
    }
}

impl RunController {
    /// Opens a run of the course at its first caption, or at the cursor if that is later.
    pub fn show_lesson(&self, place: Place, session: Session) {
        self.0.changed.set(false);
        self.swap_run(session, false, TourState { place: Some(place), ..TourState::default() });
        if let Some(tour) = &self.shown().tour {
            self.jump_to_stop(tour.at);
        }
    }

    /// Starts the tour of the initial run, if that has questions.
    #[inline(never)]
    pub fn start_tour(&self) {
        if self.read(|session| session.scenario().has_questions()) {
            self.refresh(RefreshCause::Replaced);
        }
    }

    /// Plays to the next caption. During playback, jumps there. An open question counts as skipped.
    pub fn go_on(&self) {
        let Some(tour) = self.shown().tour.clone() else {
            return if self.is_playing() { self.jump_to_next_caption() } else { self.play() };
        };
        if tour.is_travelling() {
            self.jump_to_stop(tour.at + 1);
        } else if let Some(question) = tour.asking().filter(|_| tour.awaits_answer()) {
            self.reply(question, Reply::Skipped);
        } else if let Some(detour) = tour.offered_detour() {
            self.start_detour(&tour, detour);
        } else if !tour.is_at_last_stop() {
            self.play();
        } else if self.end_detour()
            && let Some(resumed) = &self.shown().tour
        {
            // Jump to the next stop, because playing to it would show the verdict a second time.
            self.jump_to_stop(resumed.at + 1);
        }
    }

    /// Returns to the previous caption.
    pub fn go_back(&self) {
        let Some(tour) = self.shown().tour.clone() else { return self.jump_to_previous_caption() };
        if tour.is_travelling() {
            self.return_to_stop(tour.at);
        } else if let Some(previous) = tour.at.checked_sub(1) {
            self.return_to_stop(previous);
        } else {
            self.end_detour();
        }
    }

    /// Records a reply to the current question and plays on.
    pub fn reply(&self, question: usize, reply: Reply) {
        if self.shown().tour.as_ref().and_then(|tour| tour.asking()) != Some(question) {
            return;
        }
        let first_answer = match reply {
            Reply::Picked(answer) => self.session(|session| session.pick(question, answer)).then_some(answer),
            Reply::Open | Reply::Skipped => None,
        };
        let place = self.0.touring.borrow().place;
        self.edit_tour(|tour| {
            tour.replies[question] = reply;
            match (place, reply) {
                (Some(place), Reply::Picked(answer)) => course::record_answer(place, &tour.questions[question], answer),
                (Some(place), Reply::Skipped) => course::record_skip(place),
                _ => {}
            }
            if first_answer.is_some() {
                Rc::make_mut(&mut tour.questions)[question].picked = first_answer;
            }
        });
        self.refresh(RefreshCause::Moved);
        self.play();
    }

    /// Asks a question again.
    pub fn retry(&self, question: usize) {
        self.end_detour();
        let ask = |tour: &Rc<Tour>| tour.stops.iter().position(|stop| stop.kind == StopKind::Ask(question));
        if let Some(ask) = self.shown().tour.as_ref().and_then(ask) {
            self.return_to_stop(ask);
        }
    }

    /// Jumps to an earlier stop, and reopens its question if it has one.
    fn return_to_stop(&self, index: usize) {
        self.edit_tour(|tour| {
            if let StopKind::Ask(question) = tour.stops[index].kind {
                tour.replies[question] = Reply::Open;
            }
        });
        self.jump_to_stop(index);
    }

    fn jump_to_stop(&self, index: usize) {
        self.halt();
        self.edit_tour(|tour| {
            (tour.at, tour.target) = (index, None);
            self.session(|session| session.seek(tour.stop().rest));
        });
        self.refresh(RefreshCause::Moved);
    }

    /// Stops playback without finishing the current tick, whose remaining events may answer a question.
    fn halt(&self) {
        self.0.driver.stop();
        self.dispatch(PageAction::Play(false));
    }

    fn edit_tour(&self, edit: impl FnOnce(&mut Tour)) {
        if let Some(tour) = &mut self.0.touring.borrow_mut().tour {
            edit(tour);
        }
    }

    fn start_detour(&self, tour: &Tour, detour: Detour) {
        let Some(pair) = self.read(|session| session.beside_mistake(detour.question, detour.answer)) else {
            return self.play();
        };
        self.halt();
        self.edit_tour(|current| *current = tour.plan_detour(detour, &pair));
        self.0.touring.borrow_mut().parked = Some((self.0.session.0.replace(pair), tour.clone()));
        self.refresh(RefreshCause::Replaced);
        self.dispatch(PageAction::LookBeside(true));
        self.play();
    }

    /// Returns to the real run. Returns false if no detour was shown.
    pub(super) fn end_detour(&self) -> bool {
        let Some((session, tour)) = self.0.touring.borrow_mut().parked.take() else { return false };
        self.halt();
        self.0.session.0.replace(session);
        self.edit_tour(|current| *current = tour);
        self.dispatch(PageAction::LookBeside(false));
        self.refresh(RefreshCause::Replaced);
        true
    }

    /// Plays to the tour's next stop. `tour` must not be at its last stop.
    pub(super) fn play_tour(&self, tour: &Tour) {
        if tour.awaits_answer() {
            return;
        }
        let (is_lesson, shown) = (self.0.touring.borrow().place.is_some(), self.shown());
        // Seconds of a still stage would look as if the button had not worked.
        if let Some(end) = tour.end_of_stillness(&shown.view).filter(|_| is_lesson && shown.beside.is_none()) {
            self.seek(end);
        }
        let pauses = is_lesson || self.pauses_at_captions();
        let waits = |index: &usize| pauses || tour.stops[*index].kind != StopKind::Caption;
        let target = (tour.at + 1..tour.stops.len()).find(waits);
        self.dispatch(PageAction::Play(true));
        self.0.driver.play(self);
        self.edit_tour(|tour| tour.target = target);
        self.refresh(RefreshCause::Moved);
    }

    /// Returns the moment at which the tour will pause playback.
    pub(super) fn destination(&self) -> Option<Moment> {
        let shown = self.shown();
        let tour = shown.tour.as_ref()?;
        Some(tour.stops[tour.target?].rest)
    }

    /// Returns the tick of the next event or stop.
    pub fn next_due(&self) -> Option<u64> {
        self.shown().view.next_tick.into_iter().chain(self.destination().map(|moment| moment.tick)).min()
    }

    /// Updates the tour after the run or its cursor has changed, and pauses playback at a stop.
    pub(super) fn follow_tour(&self, change: RefreshCause) -> Option<Rc<Tour>> {
        let (tour, arrived) = self.session(|session| {
            let mut state = self.0.touring.borrow_mut();
            if change != RefreshCause::Moved && state.parked.is_none() {
                state.replan(session);
            }
            let tour = state.tour.as_mut()?;
            let arrived = tour.follow(session);
            tour.target = tour.target.filter(|_| self.is_playing());
            let tour = Rc::new(tour.clone());
            if tour.stop().kind == StopKind::End && !std::mem::replace(&mut state.has_reached_end, true) {
                state.place.into_iter().for_each(course::finish);
            }
            Some((tour, arrived))
        })?;
        if arrived {
            self.halt();
        }
        Some(tour)
    }

    fn jump_to_next_caption(&self) {
        let mut ahead = self.read(Session::clone);
        let (now, limit) = (ahead.moment(), ahead.history().event_count() + MAX_EVENTS);
        let next = |session: &Session| caption_moments(session).find(|moment| *moment > now);
        while next(&ahead).is_none() && ahead.history().event_count() < limit && ahead.simulate_step() {}
        self.rest_at(next(&ahead).unwrap_or_else(|| ahead.view().frontier));
    }

    fn jump_to_previous_caption(&self) {
        let mut reached: Vec<_> = self.read(|run| caption_moments(run).filter(|it| *it <= run.moment()).collect());
        reached.dedup();
        reached.pop();
        self.rest_at(reached.pop().unwrap_or_default());
    }

    fn rest_at(&self, moment: Moment) {
        self.seek(moment);
        self.show_pause_reason(if self.shown().status.ended { PauseReason::Over } else { PauseReason::Caption });
    }
}

fn caption_moments(session: &Session) -> impl Iterator<Item = Moment> {
    session.history().captions().iter().map(|(_, moment, _)| *moment)
}
