//! Moves from caption to caption, and through the [`Tour`] of a run with questions.

mod stops;

pub use stops::{Detour, Reply, StopKind, Tour, answer_key, display_order};

use super::route::CourseScreen;
use super::run::RefreshCause;
use super::storage::progress::{FirstAnswer, ProgressChange};
use super::{AppState, MAX_LOOK_AHEAD_EVENTS, PageAction, PauseReason};
use paxos_engine::sim::Moment;
use paxos_session::Session;
use std::rc::Rc;

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum TourAction {
    /// Plays to the next caption. During playback, jumps there. An open question counts as skipped.
    GoOn,
    /// Like [`Self::GoOn`], unless the tour has left the stop that the user saw. Playback may reach a stop just before
    /// a click, which must not pass a text that was never shown.
    GoOnFrom { stop: usize, detour: Option<Detour> },
    /// Returns to the previous caption.
    GoBack,
    /// Replies to the question with this index, and plays on.
    Reply(usize, Reply),
    /// Asks the question with this index again.
    Retry(usize),
}

#[derive(Default)]
pub(super) struct Touring {
    tour: Option<Rc<Tour>>,
    has_reached_end: bool,
    /// The real run and its tour, while a detour is shown.
    parked: Option<(Session, Rc<Tour>)>,
}

impl Touring {
    pub fn snapshot(&self) -> Option<Rc<Tour>> {
        self.tour.clone()
    }

    /// Returns the moment at which the tour will pause playback.
    pub fn destination(&self) -> Option<Moment> {
        let tour = self.tour.as_ref()?;
        Some(tour.stops[tour.target?].rest)
    }

    /// Lets the cursor pass every question, as an author needs it to.
    fn skip_open_questions(&mut self) {
        let replies = self.tour_mut().into_iter().flat_map(|tour| &mut tour.replies);
        replies.filter(|reply| **reply == Reply::Open).for_each(|reply| *reply = Reply::Skipped);
    }

    fn tour_mut(&mut self) -> Option<&mut Tour> {
        self.tour.as_mut().map(Rc::make_mut)
    }
}

impl AppState {
    pub(super) fn update_tour(&mut self, action: TourAction) {
        let Some(tour) = self.touring.snapshot() else { return self.update_without_tour(action) };
        match action {
            TourAction::GoOnFrom { stop, detour } if (stop, detour) != (tour.at, tour.detour) => {}
            TourAction::GoOn | TourAction::GoOnFrom { .. } => self.go_on(&tour),
            TourAction::GoBack => self.go_back(&tour),
            TourAction::Reply(question, reply) if tour.asking() == Some(question) => self.reply(question, reply),
            TourAction::Reply(..) => {}
            TourAction::Retry(question) => self.retry(question),
        }
    }

    fn go_on(&mut self, tour: &Rc<Tour>) {
        if tour.is_travelling() {
            self.jump_to_stop(tour.at + 1);
        } else if let Some(question) = tour.asking().filter(|_| tour.awaits_answer()) {
            self.reply(question, Reply::Skipped);
        } else if let Some(detour) = tour.offered_detour() {
            self.start_detour(tour, detour);
        } else if !tour.is_at_last_stop() {
            self.play();
        } else if self.end_detour()
            && let Some(resumed) = self.touring.snapshot()
        {
            // Jump to the next stop, because playing to it would show the verdict a second time.
            self.jump_to_stop(resumed.at + 1);
        }
    }

    fn go_back(&mut self, tour: &Tour) {
        if tour.is_travelling() {
            self.return_to_stop(tour.at);
        } else if let Some(previous) = tour.at.checked_sub(1) {
            self.return_to_stop(previous);
        } else {
            self.end_detour();
        }
    }

    /// The tour keeps the latest reply. The run keeps the first answer, which a link hands in, and the course's
    /// progress keeps the first answer of all visits.
    fn reply(&mut self, index: usize, reply: Reply) {
        let Some(tour) = self.touring.tour_mut() else { return };
        // An author who tries a question leaves no answer in the text.
        match self.page.editor {
            Some(_) => tour.replies[index] = reply,
            None => tour.reply(&mut self.run.session_mut(), index, reply),
        }
        let question = &tour.questions[index];
        let counted = match reply {
            Reply::Picked(answer) => {
                Some(FirstAnswer { key: answer_key(question, answer), is_right: question.right == Some(answer) })
            }
            // Skipping reveals the answer, so a skipped quiz question scores nothing until the quiz is retaken.
            Reply::Skipped if matches!(self.page.screen.in_course(), Some(CourseScreen::Quiz(..))) => {
                Some(FirstAnswer::SKIPPED)
            }
            Reply::Skipped | Reply::Open => None,
        };
        if let Some(answer) = counted {
            self.record_progress(|screen| ProgressChange::Answer(screen, answer));
        }
        self.refresh(RefreshCause::Moved);
        // A reader who has answered sees the verdict first.
        match self.page.awaited_caption.take().filter(|_| reply == Reply::Skipped) {
            Some(number) => self.show_caption(number, true),
            None => self.play(),
        }
    }

    /// Goes to the caption with this number, or to an open question before it, which the caption might answer.
    pub(super) fn show_caption_in_tour(&mut self, number: usize, plays: bool) {
        let Some(tour) = self.touring.snapshot() else { return };
        let wanted = tour.caption_stops().nth(number.saturating_sub(1)).unwrap_or(tour.stops.len() - 1);
        let target = tour.first_open_question().map_or(wanted, |question| question.min(wanted));
        self.page.awaited_caption = (target < wanted).then_some(number);
        if !plays || tour.at >= target {
            return self.jump_to_stop(target);
        }
        if tour.at + 1 < target {
            self.jump_to_stop(target - 1);
        }
        self.play_to_stop(Some(target));
    }

    pub(super) fn skip_open_questions(&mut self) {
        self.touring.skip_open_questions();
        self.refresh(RefreshCause::Moved);
    }

    /// Shows the last of the captions and questions at the cursor, which is the one that an author has just added.
    pub(super) fn show_last_text_here(&mut self) {
        let Some(tour) = self.touring.tour_mut() else { return };
        let moment = tour.stop().moment;
        let last = tour.stops.iter().rposition(|stop| stop.moment == moment && stop.caption.is_some());
        tour.at = last.unwrap_or(tour.at);
        self.refresh(RefreshCause::Moved);
    }

    fn retry(&mut self, question: usize) {
        self.end_detour();
        let ask = |tour: Rc<Tour>| tour.stops.iter().position(|stop| stop.kind == StopKind::Ask(question));
        if let Some(ask) = self.touring.snapshot().and_then(ask) {
            self.return_to_stop(ask);
        }
    }

    /// Jumps to an earlier stop, and reopens its question if it has one.
    fn return_to_stop(&mut self, index: usize) {
        if let Some(tour) = self.touring.tour_mut()
            && let StopKind::Ask(question) = tour.stops[index].kind
        {
            tour.replies[question] = Reply::Open;
        }
        self.jump_to_stop(index);
    }

    /// Does not finish the current tick, whose remaining events may answer a question.
    pub(super) fn jump_to_stop(&mut self, index: usize) {
        self.halt();
        if let Some(tour) = self.touring.tour_mut() {
            (tour.at, tour.target) = (index, None);
            self.run.session_mut().seek(tour.stop().rest);
        }
        self.refresh(RefreshCause::Moved);
    }

    fn start_detour(&mut self, tour: &Rc<Tour>, detour: Detour) {
        let pair = self.session().beside_mistake(detour.question, detour.answer);
        let Some(pair) = pair else { return self.play() };
        self.halt();
        self.touring.tour = Some(Rc::new(tour.plan_detour(detour, &pair)));
        self.touring.parked = Some((std::mem::replace(&mut *self.run.session_mut(), pair), tour.clone()));
        self.refresh(RefreshCause::Replaced);
        self.page.apply(PageAction::LookBeside(true));
        self.play();
    }

    /// Returns to the real run. Returns false if no detour was shown.
    pub(super) fn end_detour(&mut self) -> bool {
        let Some((session, tour)) = self.touring.parked.take() else { return false };
        self.halt();
        *self.run.session_mut() = session;
        self.touring.tour = Some(tour);
        self.page.apply(PageAction::LookBeside(false));
        self.refresh(RefreshCause::Replaced);
        true
    }

    /// Plays to the tour's next stop. `tour` must not be at its last stop.
    pub(super) fn play_tour(&mut self, tour: &Tour) {
        if tour.awaits_answer() {
            return;
        }
        let (is_lesson, shown) = (self.course_screen().is_some(), self.page.shown.clone());
        // Seconds of a still stage would look as if the button had not worked.
        if let Some(end) = tour.end_of_stillness(&shown.view).filter(|_| is_lesson && shown.beside.is_none()) {
            self.seek(end);
        }
        let pauses = is_lesson || self.pauses_at_captions();
        let waits = |index: &usize| pauses || tour.stops[*index].kind != StopKind::Caption;
        self.play_to_stop((tour.at + 1..tour.stops.len()).find(waits));
    }

    fn play_to_stop(&mut self, target: Option<usize>) {
        self.start_playing();
        if let Some(tour) = self.touring.tour_mut() {
            tour.target = target;
        }
        self.refresh(RefreshCause::Moved);
    }

    /// Updates the tour after the run or its cursor has changed. Pauses playback at a stop, and finishes a lesson at
    /// its last one.
    pub(super) fn follow_tour(&mut self, cause: RefreshCause) {
        if cause != RefreshCause::Moved && self.touring.parked.is_none() {
            let planned = Tour::plan(&self.session(), self.course_screen().is_some());
            self.touring.tour = planned.map(|new| Rc::new(new.continuing(self.touring.tour.as_deref())));
            if self.page.editor.is_some() {
                self.touring.skip_open_questions();
            }
        }
        let Some(tour) = self.touring.tour_mut() else { return };
        let arrived = tour.follow(&mut self.run.session_mut());
        tour.target = tour.target.filter(|_| self.page.playing);
        // An author who edits a caption at the start should see that caption, and not the description.
        let is_edited = self.page.editor.is_some() && cause == RefreshCause::Replaced;
        if is_edited && tour.stop().kind == StopKind::Intro && tour.stops[1].moment == Moment::default() {
            tour.at = 1;
        }
        if tour.stop().kind == StopKind::End && !std::mem::replace(&mut self.touring.has_reached_end, true) {
            self.record_progress(ProgressChange::Finish);
        }
        if arrived {
            self.halt();
        }
    }

    /// A run without questions has no tour, and moves by its captions.
    fn update_without_tour(&mut self, action: TourAction) {
        let moment = match action {
            TourAction::GoOn if self.page.playing => next_caption(&self.session()),
            TourAction::GoOn => return self.play(),
            TourAction::GoBack => previous_caption(&self.session()),
            TourAction::GoOnFrom { .. } | TourAction::Reply(..) | TourAction::Retry(_) => return,
        };
        self.seek(moment);
        self.page.rest_because(if self.page.shown.status.ended { PauseReason::Over } else { PauseReason::Caption });
    }
}

/// Returns the moment of the next caption, or else the end of the run.
fn next_caption(session: &Session) -> Moment {
    let mut ahead = session.clone();
    let limit = ahead.history().event_count() + MAX_LOOK_AHEAD_EVENTS;
    let next = |ahead: &Session| caption_moments(ahead).find(|moment| *moment > session.moment());
    while next(&ahead).is_none() && ahead.history().event_count() < limit && ahead.simulate_step() {}
    next(&ahead).unwrap_or_else(|| ahead.view().frontier)
}

/// Returns the moment of the caption before the current one, or else the start of the run.
fn previous_caption(session: &Session) -> Moment {
    let mut reached: Vec<_> = caption_moments(session).filter(|moment| *moment <= session.moment()).collect();
    reached.dedup();
    reached.pop();
    reached.pop().unwrap_or_default()
}

fn caption_moments(session: &Session) -> impl Iterator<Item = Moment> {
    session.history().captions().iter().map(|(_, moment, _)| *moment)
}
