//! Owns the run. Each user action is a method that changes the [`Session`], updates the [`DisplayClock`] and sends a
//! fresh [`DisplayedRun`] to the store.

mod checking;
mod exercise;
mod output;
mod pacing;
mod status;
mod touring;
mod views;

pub use pacing::CAPTIONS_KEY;
pub use views::views_at_cursor;

use super::history_source::RunningSession;
use super::model::{CommandValidator, DisplayClock, HistoryHandle, Selection};
use super::platform::{self, Timeout};
use super::storage;
use super::store::{
    Dialog, DisplayedRun, MAX_ANIMATED_SPEED, Notice, PageAction, PageState, PauseReason, SPEEDS, ScenarioStatus,
};
use super::transport::{CaptionTimes, PlaybackDriver, Tempo};
use crate::engine::sim::{Command, CommandError, MAX_EVENTS, Moment};
use crate::scenario::Scenario;
use crate::session::{Session, View};
use pacing::has_new_caption;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use touring::TourState;
use views::{metadata_of, with_comparison};
use yew::{Callback, MouseEvent, UseReducerDispatcher};

/// Fast-forward checks its time budget after this many ticks.
const FAST_FORWARD_TICKS: u64 = 100;
/// The number of events and sent messages to simulate in one slice. One tick of a large cluster can have tens of
/// thousands.
const SLICE_WORK: usize = 8_000;

/// The delay before the stage gets the focus. It gives a dialog time to close.
const FOCUS_AFTER_MILLISECONDS: i32 = 60;

/// A shared handle to the run.
#[derive(Clone)]
pub struct RunController(pub(super) Rc<ControllerState>);

impl PartialEq for RunController {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

pub(super) struct ControllerState {
    session: Rc<RunningSession>,
    /// The previously open run, to which the user can return.
    previous: RefCell<Option<Session>>,
    shown: RefCell<Rc<DisplayedRun>>,
    touring: RefCell<TourState>,
    runs_opened: Cell<u32>,
    /// Incremented whenever the history changes.
    stamp: Cell<u64>,
    revision: Cell<u64>,
    /// Whether the run has changes that must be saved.
    changed: Cell<bool>,
    /// The playback speed factor.
    rate: Cell<f64>,
    pause_at_captions: Cell<bool>,
    /// The timer that will pause playback at a caption.
    caption_timer: RefCell<Option<Timeout>>,
    /// The cached caption times, with the id of their run.
    stops: RefCell<Option<(u32, Rc<CaptionTimes>)>>,
    /// Scenario text that the user has typed but not yet played.
    draft: RefCell<Option<String>>,
    focus_timer: RefCell<Option<Timeout>>,
    dispatcher: RefCell<Option<UseReducerDispatcher<PageState>>>,
    last_check_id: Cell<u32>,
    pub(super) clock: DisplayClock,
    pub(super) driver: PlaybackDriver,
}

/// The reason for a refresh.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RefreshCause {
    /// The cursor moved. The history is unchanged or longer.
    Moved,
    /// A command was executed at the cursor.
    Commanded,
    /// Undo, redo, or a switch to another branch or run.
    Replaced,
}

impl RunController {
    /// Creates the controller. `is_first` must be true only for the built-in first scenario.
    pub fn new(session: Session, is_first: bool, pause_at_captions: bool) -> Self {
        let session = Rc::new(RunningSession(RefCell::new(session)));
        let facts = Rc::new(metadata_of(&session.0.borrow(), 0));
        let (view, before, event) = views_at_cursor(&session.0.borrow(), None);
        let history = HistoryHandle::new(session.clone(), 0);
        let status = match is_first {
            true => ScenarioStatus::default(),
            false => status::after_edit(&session.0.borrow(), None, &view, ScenarioStatus::default()),
        };
        let shown = DisplayedRun {
            view,
            before,
            event,
            history,
            beside: None,
            tour: None,
            facts,
            status,
            tempo: Tempo::EVEN,
            revision: 0,
        };
        let shown = with_comparison(&session, shown, 0, None);
        let clock = DisplayClock::default();
        clock.show(tick_of(&shown.view));
        Self(Rc::new(ControllerState {
            session,
            previous: RefCell::new(None),
            shown: RefCell::new(Rc::new(shown)),
            touring: RefCell::default(),
            runs_opened: Cell::new(0),
            stamp: Cell::new(0),
            revision: Cell::new(0),
            changed: Cell::new(false),
            rate: Cell::new(1.0),
            pause_at_captions: Cell::new(pause_at_captions),
            caption_timer: RefCell::new(None),
            stops: RefCell::new(None),
            draft: RefCell::new(None),
            focus_timer: RefCell::new(None),
            dispatcher: RefCell::new(None),
            last_check_id: Cell::new(0),
            clock,
            driver: PlaybackDriver::default(),
        }))
    }

    /// Connects the store that receives every change.
    pub fn connect(&self, dispatcher: UseReducerDispatcher<PageState>) {
        self.0.dispatcher.replace(Some(dispatcher));
    }

    pub fn dispatch(&self, action: PageAction) {
        if let Ok(dispatcher) = self.0.dispatcher.try_borrow()
            && let Some(dispatcher) = dispatcher.as_ref()
        {
            dispatcher.dispatch(action);
        }
    }

    /// Returns a click handler that calls `act`.
    pub fn callback(&self, act: impl Fn(&Self) + 'static) -> Callback<MouseEvent> {
        let playground = self.clone();
        Callback::from(move |_| act(&playground))
    }

    /// Sets the selection. Selecting a message pauses playback, so that the message stays in flight while the user acts
    /// on it.
    pub fn select(&self, selection: Option<Selection>) {
        if matches!(selection, Some(Selection::Message(_))) {
            self.pause();
        }
        self.dispatch(PageAction::Select(selection));
    }

    /// Opens a dialog. Also pauses playback, because the dialog hides the stage.
    pub fn open_dialog(&self, dialog: Dialog) {
        self.pause();
        self.dispatch(PageAction::Dialog(Some(dialog)));
    }

    pub fn notify(&self, notice: Notice) {
        self.dispatch(PageAction::Notify(notice));
    }

    pub fn shown(&self) -> Rc<DisplayedRun> {
        self.0.shown.borrow().clone()
    }

    pub fn clock(&self) -> DisplayClock {
        self.0.clock.clone()
    }

    pub fn command_validator(&self) -> CommandValidator {
        let (session, probed) = (self.0.session.clone(), self.0.session.clone());
        CommandValidator::new(move |command| session.0.try_borrow().ok()?.refusal(command))
            .with_crash_points(move |message| probed.0.try_borrow().ok()?.writes_before_answer(message))
    }

    /// Whether the run has changes that must be saved.
    pub fn is_changed(&self) -> bool {
        self.0.changed.get()
    }

    /// Makes the run count as changed, so that it is saved.
    pub fn mark_changed(&self) {
        self.0.changed.set(true);
    }

    // ----- moving the cursor

    /// Animates to the next event. Completes any running step animation first.
    pub fn step(&self) {
        self.0.driver.complete_glide(self);
        self.pause();
        match self.shown().view.next_tick {
            None => self.notify_nothing_due(),
            Some(tick) => {
                if !self.0.driver.glide(self, tick) {
                    self.step_now();
                }
            }
        }
    }

    /// Executes the next event without animation.
    pub(super) fn step_now(&self) {
        if self.session(Session::step) {
            self.refresh(RefreshCause::Moved);
            if self.shown().view.next_tick.is_none() && !self.shown().view.manual {
                self.show_pause_reason(PauseReason::Over);
            }
        } else {
            self.notify_nothing_due();
        }
    }

    /// Goes back one event. Completes any running step animation first, so that a quick step forward and back cancel
    /// out.
    pub fn step_back(&self) {
        self.0.driver.complete_glide(self);
        self.pause();
        if self.session(Session::step_back) {
            self.refresh(RefreshCause::Moved);
        }
    }

    pub fn to_start(&self) {
        self.pause();
        self.session(|session| session.seek(Moment::default()));
        self.refresh(RefreshCause::Moved);
    }

    /// Seeks to the furthest simulated moment.
    pub fn to_end(&self) {
        let frontier = self.shown().view.frontier;
        self.seek(frontier);
    }

    pub fn seek(&self, moment: Moment) {
        self.pause();
        self.session(|session| session.seek(moment));
        self.refresh(RefreshCause::Moved);
    }

    /// Seeks to the state after `position` events.
    pub fn seek_position(&self, position: usize) {
        self.pause();
        if self.shown().view.position != position {
            self.session(|session| session.seek_position(position));
            self.refresh(RefreshCause::Moved);
        }
    }

    /// Seeks to the end of `tick`.
    pub fn scrub_to(&self, tick: u64) {
        self.pause();
        self.session(|session| session.play_to(tick));
        self.refresh(RefreshCause::Moved);
    }

    pub fn play(&self) {
        if let Some(tour) = self.shown().tour.as_ref().filter(|tour| !tour.is_at_last_stop()) {
            return self.play_tour(tour);
        }
        if self.shown().view.next_tick.is_none() {
            self.notify_nothing_due();
            return;
        }
        self.dispatch(PageAction::Play(true));
        self.0.driver.play(self);
    }

    /// Stops playback on a whole tick.
    pub fn pause(&self) {
        self.0.caption_timer.take();
        if let Some(time) = self.0.driver.stop() {
            let due = self.next_due();
            let next_whole = time.ceil();
            let whole = match due {
                // With nothing due, the run ends at its last event.
                None => self.shown().view.moment.tick,
                // Round up if no event is due by then, so that messages do not jump backwards.
                Some(due) if (due as f64) > next_whole => next_whole as u64,
                Some(_) => time.floor() as u64,
            };
            self.play_to(whole);
            self.dispatch(PageAction::Play(false));
        }
    }

    pub fn is_playing(&self) -> bool {
        self.0.driver.is_playing()
    }

    /// Toggles between playing and paused.
    pub fn toggle(&self) {
        if self.is_playing() { self.pause() } else { self.play() }
    }

    /// Executes all events up to and including `tick`, and moves the cursor there.
    pub(super) fn play_to(&self, tick: u64) {
        if tick >= self.shown().view.moment.tick {
            self.session(|session| session.play_to(tick));
            self.refresh(RefreshCause::Moved);
        }
    }

    /// Executes one slice of the events up to `tick`. Returns whether it reached `tick`.
    pub(super) fn play_towards(&self, tick: u64) -> bool {
        let arrived = self.session(|session| match self.destination().filter(|stop| stop.tick <= tick) {
            Some(stop) => {
                session.seek(stop);
                true
            }
            None => session.play_towards(tick.max(session.moment().tick), SLICE_WORK),
        });
        self.refresh(RefreshCause::Moved);
        arrived
    }

    /// Simulates towards `tick` within an approximate time budget and shows only the result. Returns whether any events
    /// remain in the run.
    pub(super) fn fast_forward_to(&self, tick: u64, milliseconds: f64) -> bool {
        let until = platform::now() + milliseconds;
        let more = self.session(|session| {
            loop {
                let now = session.moment().tick;
                let arrived = session.play_towards(tick.min(now + FAST_FORWARD_TICKS), SLICE_WORK);
                let more = session.is_anything_due();
                if !more || (arrived && session.moment().tick >= tick) || platform::now() > until {
                    return more;
                }
            }
        });
        let is_touring = self.destination().is_some();
        self.refresh(RefreshCause::Moved);
        more || is_touring
    }

    /// Stops playback at the end of the run.
    pub(super) fn finish(&self) {
        self.0.driver.stop();
        self.dispatch(PageAction::Play(false));
        self.show_pause_reason(PauseReason::Over);
    }

    fn notify_nothing_due(&self) {
        let view = &self.shown().view;
        if view.event_count > 0 && view.event_count < MAX_EVENTS && !view.manual {
            return self.show_pause_reason(PauseReason::Over);
        }
        self.notify(match view.manual {
            // The run has hit the event limit.
            _ if view.event_count >= MAX_EVENTS => Notice::Refused(CommandError::TooManyEvents(MAX_EVENTS)),
            true => Notice::NothingCommanded,
            false => Notice::NothingDue,
        });
    }

    /// Sets the playback speed to an index into [`SPEEDS`].
    pub fn set_speed(&self, speed: usize) {
        let speed = speed.min(SPEEDS.len() - 1);
        let (times, over) = SPEEDS[speed];
        let rate = f64::from(times) / f64::from(over);
        self.0.rate.set(rate);
        self.0.driver.set_speed(rate);
        self.dispatch(PageAction::Speed(speed));
    }

    // ----- changing the run

    /// Executes a command at the cursor. A command in the past creates a branch and shows a notice.
    pub fn command(&self, command: Command) {
        let playing = self.0.driver.is_playing();
        if playing {
            // Catch up with the clock, so that the command applies at the time that the user sees.
            self.play_to(self.0.clock.tick().floor() as u64);
        }
        let branches = self.shown().view.branches.len();
        match self.session(|session| session.execute(command)) {
            Ok(()) => {
                self.0.changed.set(true);
                self.refresh(RefreshCause::Commanded);
                if self.shown().view.branches.len() > branches {
                    self.notify(Notice::Branched);
                }
            }
            Err(error) => self.refuse(error),
        }
    }

    fn refuse(&self, error: CommandError) {
        self.notify(Notice::Refused(error));
    }

    pub fn undo(&self) {
        match self.session(|session| session.undo_refusal()) {
            Some(error) => self.refuse(error),
            None => self.undo_or_redo(Session::undo, Notice::Undone),
        }
    }

    pub fn redo(&self) {
        self.undo_or_redo(Session::redo, Notice::Redone);
    }

    fn undo_or_redo(&self, which: fn(&mut Session) -> Option<Command>, say: fn(Command) -> Notice) {
        self.pause();
        if let Some(command) = self.session(which) {
            self.0.changed.set(true);
            self.refresh(RefreshCause::Replaced);
            self.notify(say(command));
        }
    }

    pub fn show_branch(&self, branch: usize) {
        self.pause();
        if self.session(|session| session.show_branch(branch)) {
            self.refresh(RefreshCause::Replaced);
        }
    }

    /// Opens another run and keeps the current one for [`Self::back_to_previous`].
    pub fn open(&self, session: Session) {
        self.0.changed.set(false);
        self.replace(session);
    }

    pub fn open_scenario(&self, scenario: Scenario) {
        self.open(Session::new(scenario));
        // The URL does not contain this run, so it must be saved.
        self.mark_changed();
    }

    pub fn has_previous(&self) -> bool {
        self.0.previous.try_borrow().is_ok_and(|previous| previous.is_some())
    }

    pub fn back_to_previous(&self) {
        if let Some(session) = self.0.previous.take() {
            self.replace(session);
            self.0.changed.set(true);
        }
    }

    /// Opens a run at the host page's request. Shows no notice and discards the previous run.
    pub fn show_run(&self, session: Session) {
        self.swap_run(session, false, TourState::default());
    }

    fn swap_run(&self, session: Session, keep_old: bool, touring: TourState) {
        self.pause();
        self.end_detour();
        self.0.touring.replace(touring);
        let old = self.0.session.0.replace(session);
        self.0.previous.replace(keep_old.then_some(old));
        self.0.runs_opened.set(self.0.runs_opened.get() + 1);
        self.refresh(RefreshCause::Replaced);
    }

    fn replace(&self, session: Session) {
        storage::leave_course(self);
        self.swap_run(session, true, TourState::default());
        self.notify(Notice::Opened);
        // Focus the stage after the closing dialog has restored the focus. Otherwise Space would reopen the dialog
        // instead of playing.
        self.0.focus_timer.replace(Timeout::new(FOCUS_AFTER_MILLISECONDS, || platform::focus("stage")));
    }

    // ----- helpers

    fn session<R>(&self, act: impl FnOnce(&mut Session) -> R) -> R {
        act(&mut self.0.session.0.borrow_mut())
    }

    /// Rebuilds the displayed state from the session, sets the clock and updates the store.
    fn refresh(&self, change: RefreshCause) {
        let (old, tour) = (self.shown(), self.follow_tour(change));
        let comparable = (change != RefreshCause::Replaced).then_some(&old.view);
        let (view, before, event) = self.session(|session| views_at_cursor(session, comparable));
        let grown = view.event_count != old.view.event_count || view.branch != old.view.branch;
        if change != RefreshCause::Moved || grown {
            self.0.stamp.set(self.0.stamp.get() + 1);
        }
        let run = self.0.runs_opened.get();
        let facts = match old.facts.run == run {
            true => old.facts.clone(),
            false => Rc::new(self.session(|session| metadata_of(session, run))),
        };
        self.0.revision.set(self.0.revision.get() + 1);
        let history = HistoryHandle::new(self.0.session.clone(), self.0.stamp.get());
        let revision = self.0.revision.get();
        let status = self.read(|session| match change {
            RefreshCause::Moved => status::after_move(session, &view, old.status),
            RefreshCause::Commanded | RefreshCause::Replaced => {
                status::after_edit(session, self.0.previous.borrow().as_ref(), &view, old.status)
            }
        });
        let just_ended = status.ended && !old.status.ended;
        let shown = DisplayedRun {
            view,
            before,
            event,
            history,
            beside: None,
            tour,
            facts,
            status,
            tempo: Tempo::EVEN,
            revision,
        };
        // Any edit rebuilds the comparison run, so its old view cannot be reused.
        let comparable = (change == RefreshCause::Moved).then_some(&*old);
        let mut shown = with_comparison(&self.0.session, shown, self.0.stamp.get(), comparable);
        let playing = self.0.driver.is_playing();
        // Whether playback is slow enough to read. Fast-forward skips the pauses at events and captions.
        let reads = playing && self.0.rate.get() <= MAX_ANIMATED_SPEED;
        if reads {
            shown.tempo = self.tempo(&old, &shown);
        }
        let captioned = has_new_caption(&old, &shown);
        // A tour pauses by itself.
        let may_pause = reads && shown.tour.is_none();
        let is_settling = shown.tour.as_ref().is_some_and(|tour| tour.target == Some(tour.at));
        if is_settling || (captioned && self.pauses_at_captions()) {
            shown.tempo.hold_milliseconds = 0.0;
        }
        let shown = Rc::new(shown);
        self.0.shown.replace(shown.clone());
        if !playing || !animations_enabled() {
            self.0.clock.turn(tick_of(&shown.view));
        }
        self.dispatch(PageAction::Show(shown));
        if may_pause {
            self.pause_if_needed(captioned, just_ended);
        }
    }
}

fn tick_of(view: &View) -> f64 {
    view.moment.tick as f64
}

/// Whether movement between events is animated.
pub(super) fn animations_enabled() -> bool {
    !platform::is_hidden() && !platform::prefers_reduced_motion()
}
