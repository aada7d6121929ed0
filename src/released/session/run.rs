//! A run: its cursor, its commands and its views.

use super::{EventView, LinkOptions, RunDifference, RunHistory, View};
use crate::scenario::link::LinkError;
use crate::scenario::{Bilingual, Scenario};
use paxos_engine::sim::{Command, CommandError, Moment, Refusal};
use paxos_session as open;
use std::cell::OnceCell;
use std::fmt;
use std::rc::Rc;

/// Returns extra lines for the event with the given index.
type Explainer = fn(&Session, usize, &EventView) -> Vec<String>;

/// A scenario being played, with its branches, cursor and redo stack.
#[derive(Clone)]
pub struct Session {
    run: Rc<open::Session>,
    // Two methods return references, so their results are kept until the run changes.
    scenario: OnceCell<Box<Scenario>>,
    comparison: OnceCell<Box<Session>>,
}

/// A run restored from a link.
#[derive(Clone, Debug)]
pub struct OpenedLink {
    /// The replayed run, with the cursor at the link's moment.
    pub session: Session,
    /// Whether the replay matches the link's digest. If not, the link comes from a version that behaved differently.
    pub faithful: bool,
}

impl Session {
    pub(crate) fn from_open(run: impl Into<Rc<open::Session>>) -> Self {
        Self { run: run.into(), scenario: OnceCell::new(), comparison: OnceCell::new() }
    }

    pub(crate) fn as_open(&self) -> &open::Session {
        &self.run
    }

    pub(super) fn as_open_mut(&mut self) -> &mut open::Session {
        self.scenario.take();
        self.comparison.take();
        Rc::make_mut(&mut self.run)
    }

    /// Returns this run or its comparison run, whichever wraps `run`.
    fn half(&self, run: &open::Session) -> &Self {
        self.comparison().filter(|other| std::ptr::eq(other.as_open(), run)).unwrap_or(self)
    }

    /// Creates a run with all of the scenario's branches. The cursor is at the start of the first branch.
    pub fn new(scenario: Scenario) -> Self {
        Self::from_open(open::Session::new(scenario.to_open()))
    }

    /// Restores a run from a link, or opens a gallery run by its short address, such as `#duel` or `#duel/58-2`.
    ///
    /// # Errors
    /// Fails if the text is neither, or if the link is damaged, too large or from a newer version.
    pub fn open(link: &str) -> Result<OpenedLink, LinkError> {
        let opened = open::Session::open(link)?;
        Ok(OpenedLink { session: Self::from_open(opened.session), faithful: opened.faithful })
    }

    /// Returns the loaded scenario, without the user's commands.
    pub fn scenario(&self) -> &Scenario {
        self.scenario.get_or_init(|| Box::new(Scenario::from_open(self.as_open().scenario())))
    }

    /// Replaces the title.
    #[must_use]
    pub fn retitled(self, title: Bilingual) -> Self {
        Self::from_open(Rc::unwrap_or_clone(self.run).retitled(title))
    }

    /// Returns the time at the cursor.
    pub fn moment(&self) -> Moment {
        self.as_open().moment()
    }

    /// Returns a platform-independent digest of the state at the cursor. Each call hashes the whole state.
    pub fn digest(&self) -> u64 {
        self.as_open().digest()
    }

    /// Returns the digest of the current branch's latest simulated state.
    pub fn end_digest(&self) -> u64 {
        self.as_open().end_digest()
    }

    /// Returns the comparison run, if the scenario has one. Its cursor is at the end of this run's current tick.
    pub fn comparison(&self) -> Option<&Session> {
        let run = self.as_open().shared_comparison()?;
        Some(self.comparison.get_or_init(|| Box::new(Self::from_open(Rc::clone(run)))))
    }

    #[deprecated = "use `comparison`"]
    #[doc(hidden)]
    pub fn beside(&self) -> Option<&Session> {
        self.comparison()
    }

    /// Exports the current branch, or all branches with the first one as the scenario's body.
    pub fn to_scenario(&self, all_branches: bool) -> Scenario {
        Scenario::from_open(&self.as_open().to_scenario(all_branches))
    }

    /// Formats [`Session::to_scenario`] as text.
    pub fn text(&self, all_branches: bool) -> String {
        self.as_open().text(all_branches)
    }

    /// Encodes the run as a URL fragment, without the `#`.
    ///
    /// # Errors
    /// Fails if the run is too large for a link.
    pub fn link(&self, options: LinkOptions) -> Result<String, LinkError> {
        self.as_open().link(options)
    }

    /// Returns the moment of the caption with this name or number, if the run has reached it without an open question.
    pub fn caption_moment(&self, name_or_number: &str) -> Option<Moment> {
        self.as_open().caption_moment(name_or_number)
    }

    /// Returns the state at the cursor.
    pub fn view(&self) -> View {
        self.as_open().view()
    }

    /// Returns the state after `position` events, clamped to the frontier, without moving the cursor.
    pub fn view_at(&self, position: usize) -> View {
        self.as_open().view_at(position)
    }

    /// Returns the view after `position` events, or at the cursor if `position` is `None`. The view's messages are
    /// sampled down to about `max_messages`.
    pub fn sampled_view(&self, position: Option<usize>, max_messages: usize) -> View {
        self.as_open().sampled_view(position, max_messages)
    }

    /// Returns the history of the current branch, including events after the cursor.
    pub fn history(&self) -> RunHistory<'_> {
        self.as_open().history()
    }

    /// Makes this run's exports leave out the pings and heartbeats that change nothing. The run itself stays the same.
    #[must_use]
    pub fn without_pings(self) -> Self {
        Self::from_open(Rc::unwrap_or_clone(self.run).without_pings())
    }

    /// Returns the first difference up to the current tick: in the logs of two protocols, or else in the events.
    pub fn difference(&self) -> Option<RunDifference> {
        self.as_open().difference()
    }

    /// Returns how the runs differ up to the current tick, earliest first, given the current views of both.
    ///
    /// Two protocols have at most one difference each in who leads, what the log keeps and what a client is told.
    pub fn differences(&self, here: &View, beside: &View) -> Vec<RunDifference> {
        self.as_open().differences(here, beside)
    }

    /// Finds a client that has its answer in one run and still waits in the other, given the current views of both.
    ///
    /// This applies only to runs of different protocols. For a toggled mistake, [`Session::difference`] reports the
    /// first differing event.
    pub fn unanswered(&self, here: &View, beside: &View) -> Option<RunDifference> {
        self.as_open().unanswered(here, beside)
    }

    /// Returns the transcript of all simulated events in the current branch, with expectation results and the final
    /// digest.
    pub fn transcript(&self) -> String {
        self.as_open().transcript()
    }

    /// Like [`Session::transcript`], but limited to `max_events` events. `explain` receives each event with its index
    /// and returns extra lines to print.
    pub fn transcript_with(&self, max_events: usize, explain: Explainer) -> String {
        self.as_open().transcript_with(max_events, &|run, index, event| explain(self.half(run), index, event))
    }

    /// Like [`Session::transcript_with`], without the pings and heartbeats that change nothing.
    pub fn transcript_without_pings(&self, max_events: usize, explain: Explainer) -> String {
        self.as_open().transcript_without_pings(max_events, &|run, index, event| explain(self.half(run), index, event))
    }

    /// Whether both the current branch and the comparison run have no events left to simulate.
    pub fn is_at_rest(&self) -> bool {
        self.as_open().is_at_rest()
    }

    /// Whether anything is due after the cursor.
    pub fn is_anything_due(&self) -> bool {
        self.as_open().is_anything_due()
    }

    /// Moves to the next event of this run or the comparison run, whichever comes first. Returns false if nothing is
    /// due.
    pub fn step(&mut self) -> bool {
        self.as_open_mut().step()
    }

    /// Moves back by one event. Returns false at the start.
    pub fn step_back(&mut self) -> bool {
        self.as_open_mut().step_back()
    }

    /// Moves to the end of `tick`. Returns whether anything is due later.
    pub fn play_to(&mut self, tick: u64) -> bool {
        self.as_open_mut().play_to(tick)
    }

    /// Like [`Session::play_to`], but stops early, even within a tick, once the new events and sent messages add up to
    /// `max_work`. Returns whether the cursor reached the end of `tick`.
    pub fn play_towards(&mut self, tick: u64, max_work: usize) -> bool {
        self.as_open_mut().play_towards(tick, max_work)
    }

    /// Moves to `moment`, simulating beyond the frontier if necessary. If the tick has fewer events than `moment`
    /// specifies, the cursor stops after the last one.
    pub fn seek(&mut self, moment: Moment) {
        self.as_open_mut().seek(moment);
    }

    /// Moves to the state after `position` events, clamped to the frontier.
    pub fn seek_position(&mut self, position: usize) {
        self.as_open_mut().seek_position(position);
    }

    /// Switches branches. The cursor keeps its moment, clamped to the new branch's frontier. Returns false if the
    /// branch does not exist.
    pub fn show_branch(&mut self, branch: usize) -> bool {
        self.as_open_mut().show_branch(branch)
    }

    /// Plays the current branch and the comparison run to the end of the command list, without moving the cursor.
    /// Returns false if the event limit is reached first.
    pub fn play_out(&mut self) -> bool {
        self.as_open_mut().play_out()
    }

    /// Executes a command at the cursor. If the cursor is in the past, opens a branch and switches to it.
    ///
    /// # Errors
    /// Fails without changing the run if the command is impossible in this state or the run has reached a limit.
    pub fn execute(&mut self, command: Command) -> Result<(), CommandError> {
        self.as_open_mut().execute(command).map_err(Refusal::into_released)
    }

    /// Returns the error that [`Session::execute`] would return for `command`, if any.
    pub fn refusal(&self, command: &Command) -> Option<CommandError> {
        self.as_open().refusal(command).map(Refusal::into_released)
    }

    /// Removes the last executed command from the current branch and rewinds to before it. If the branch exists only
    /// because of that command, the branch is closed. After an edit in the flow, takes back the last change instead.
    ///
    /// Returns the command, or `None` if there is none or [`Session::undo_refusal`] returns an error.
    pub fn undo(&mut self) -> Option<Command> {
        self.as_open_mut().undo()
    }

    /// Returns an error if undo would exceed a size limit. Undoing a shared command can grow the text, because each
    /// branch then needs its own copy of the lines that are no longer shared.
    pub fn undo_refusal(&self) -> Option<CommandError> {
        self.as_open().undo_refusal()
    }

    /// Restores and returns the most recently undone command.
    pub fn redo(&mut self) -> Option<Command> {
        self.as_open_mut().redo()
    }
}

impl fmt::Debug for Session {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.run.fmt(f)
    }
}
