//! The interface to a run. The page, the command line and the JavaScript API send commands to a [`Session`] and read
//! plain-data views from it.
//!
//! A run is a scenario being played. It has one or more *branches*, and a *cursor* in the current branch. The latest
//! simulated state of a branch is its *frontier*. A *position* is the number of events since the start.
//!
//! - Create a run: [`Session::new`], [`Session::open`].
//! - Inspect it: [`Session::view`], [`Session::history`], [`Session::digest`], [`Session::refusal`],
//!   [`Session::expectations`].
//! - Move the cursor: [`Session::step`], [`Session::step_back`], [`Session::play_to`], [`Session::seek`],
//!   [`Session::seek_position`], [`Session::show_branch`].
//! - Change the run: [`Session::execute`], [`Session::undo`], [`Session::redo`].
//! - Teach with it: [`Session::questions`], [`Session::pick`], [`Session::exercise`], [`Session::review`].
//! - Export it: [`Session::to_scenario`], [`Session::text`], [`Session::link`].
//!
//! # Branches
//!
//! A command at the frontier is inserted before the scenario's remaining lines. A command in the past (before a
//! simulated event or a fork) opens a new branch and leaves the old one unchanged. The new branch keeps the scenario's
//! remaining lines but drops the user's later commands.
//!
//! Undo removes the last executed command from the current branch and never opens a branch. Other branches that shared
//! the command keep their own copy.
//!
//! # Links and texts
//!
//! A link restores the whole run except for the redo stack: the same branches, each played equally far. A text restores
//! only the scenario: the run opens unplayed, and the user's commands become ordinary scenario lines.
//!
//! # Modules
//!
//! A module imports only those of earlier rows, and of its own. Any of them may add methods to [`Session`].
//!
//! | module | contents |
//! | --- | --- |
//! | `slice`, `disposal`, `memo` | keep a long run from blocking the page |
//! | `data` | the plain-data views of states and events |
//! | `history` | simulates a branch under any protocol, indexes its events, and diagnoses users' code |
//! | `branches` | owns the branches, the cursor and undo |
//! | `comparison` | drives the comparison run |
//! | `expectations` | judges the `expect` lines |
//! | `views` | the view at the cursor, the outline and the transcript |
//! | `edits` | changes a run anywhere, and previews such a change |
//! | `why` | derives the chain of steps that each outcome rests on |
//! | `record`, `replay`, `probe` | write a run as a text or a link; open a link; try a step on a copy |
//! | `checking` | starts searches and random runs, and says what they leave out |
//! | `exercises`, `puzzles` | judge the `ask` lines; a puzzle's moves are edits |

mod branches;
pub(crate) mod checking;
mod comparison;
pub mod data;
pub mod disposal;
pub mod edits;
pub mod exercises;
mod expectations;
pub mod history;
mod memo;
pub mod probe;
pub mod puzzles;
mod record;
mod replay;
mod slice;
pub mod views;
pub mod why;

pub use checking::any_search::saturated;
pub use checking::check::{
    COVERED, CheckFrom, CheckProgress, CheckRefusal, CheckResult, CheckSchedule, CheckVerdict, SAMPLE_RUNS,
    SessionCheck,
};
pub use checking::example::{Example, Need};
pub use checking::narrowing::Narrowing;
pub use checking::omission::Omission;
pub use checking::shortfall::Shortfall;
pub use checking::testing::{Stall, TestEvidence};
pub use comparison::{DifferenceKind, ElectedLeader, RunDifference};
pub use data::sampling::Sample;
pub use data::*;
pub use exercises::exercise::{ExerciseView, GoalTiming, GoalView};
pub use exercises::goal::{GoalOptions, GoalRefusal, GoalScope, GoalSearch, GoalSolution, GoalVerdict};
pub use exercises::question::{AnswerView, QuestionView};
pub use exercises::retry::TimedMove;
pub use exercises::review::{Flaw, Review};
pub use expectations::{ExpectationView, MAX_TASK_EVENTS};
pub use history::index::RunHistory;
pub use history::notable::NotableEvent;
pub use paxos_engine::sim::digest_text;
pub use record::LinkOptions;
pub use replay::{LinkReplay, OpenedLink};
pub use slice::{SLICE_EVENTS, Slice};

use crate::scenario::{Bilingual, ComparisonMode, MAX_TICK, NameFlaw, Scenario};
use branches::branch::Branch;
use branches::{BranchTree, RunCursor};
use comparison::ComparisonRun;
use exercises::rules::Rules;
use history::any_timeline::AnyState;
use paxos_engine::node::{Names, NodeId, Projection};
use paxos_engine::sim::{Command, CommandError, Moment};
use std::rc::Rc;

/// The maximum number of branches in a run: the body, and as many `branch` sections as a text can have.
pub const MAX_BRANCHES: usize = crate::scenario::MAX_BRANCHES + 1;

/// A scenario being played, with its branches, cursor and redo stack.
#[derive(Clone, Debug)]
pub struct Session {
    scenario: Rc<Scenario>,
    tree: BranchTree,
    comparison: Option<ComparisonRun>,
    /// See [`Session::without_pings`].
    hides_pings: bool,
    /// See `Session::set_draft`.
    is_draft: bool,
}

impl Session {
    /// Creates a run with all of the scenario's branches. The cursor is at the start of the first branch.
    pub fn new(scenario: Scenario) -> Self {
        let mut session = Self::of_tree(BranchTree::new(&scenario), scenario);
        session.restart_comparison();
        session
    }

    /// The caller starts the comparison run.
    fn of_tree(tree: BranchTree, scenario: Scenario) -> Self {
        Self { tree, comparison: None, hides_pings: false, is_draft: false, scenario: Rc::new(scenario) }
    }

    /// Returns the loaded scenario, without the user's commands.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    pub fn names(&self) -> Names {
        self.scenario.settings.names()
    }

    /// Replaces the title.
    #[must_use]
    pub fn retitled(mut self, title: Bilingual) -> Self {
        Rc::make_mut(&mut self.scenario).title = title;
        self
    }

    /// Gives a node another name, which changes no run.
    ///
    /// # Errors
    /// Fails if the name is illegal or taken.
    pub fn rename(&mut self, id: NodeId, name: &str) -> Result<(), NameFlaw> {
        let settings = &mut Rc::make_mut(&mut self.scenario).settings;
        settings.rename(id, name)?;
        self.tree.set_presentation(&settings.effective_presentation());
        self.restart_comparison();
        Ok(())
    }

    /// Replaces the `show` line.
    #[must_use]
    pub fn showing(mut self, shown: &crate::scenario::Shown) -> Self {
        let settings = &mut Rc::make_mut(&mut self.scenario).settings;
        settings.presentation.shown = shown.clone();
        self.tree.set_presentation(&settings.effective_presentation());
        self
    }

    /// Returns the time at the cursor.
    pub fn moment(&self) -> Moment {
        self.cursor().moment
    }

    /// Returns a platform-independent digest of the state at the cursor. Each call hashes the whole state.
    pub fn digest(&self) -> u64 {
        digest_of([&*self.cursor().state])
    }

    /// Returns the digest of the current branch's latest simulated state.
    pub fn end_digest(&self) -> u64 {
        self.branch().end_digest()
    }

    /// Returns the comparison run, if the scenario has one. Its cursor is at the end of this run's current tick.
    pub fn comparison(&self) -> Option<&Session> {
        self.shared_comparison().map(Rc::as_ref)
    }

    /// Like [`Session::comparison`], for a caller that keeps the run without copying it.
    pub(crate) fn shared_comparison(&self) -> Option<&Rc<Session>> {
        self.comparison.as_ref().map(ComparisonRun::session)
    }

    /// Whether both the current branch and the comparison run have no events left to simulate.
    pub fn is_at_rest(&self) -> bool {
        self.branch().timeline.next_tick().is_none() && self.comparison().is_none_or(Session::is_at_rest)
    }

    /// Returns the limit on events or messages that has ended this branch or its comparison run.
    pub fn limit(&self) -> Option<CommandError> {
        self.branch().timeline.limit().or_else(|| self.comparison()?.limit())
    }

    /// Whether anything is due after the cursor.
    pub fn is_anything_due(&self) -> bool {
        self.next_event_tick().is_some() || self.next_comparison_tick().is_some()
    }

    // ----- moving the cursor

    /// Moves to the next event of this run or the comparison run, whichever comes first. Returns false if nothing is
    /// due.
    pub fn step(&mut self) -> bool {
        let own = self.next_event_tick();
        if let Some(tick) = self.next_comparison_tick().filter(|tick| own.is_none_or(|own| *tick < own)) {
            self.seek(Moment::after_tick(tick));
            return true;
        }
        let target = self.cursor().position + 1;
        while self.branch().event_count() < target {
            if !self.tree.branch_mut().advance(Moment::after_tick(MAX_TICK)) {
                // A final `run` line can advance time without an event.
                let moment = self.tree.frontier();
                let moved = moment > self.moment();
                self.set_cursor(self.cursor().position, moment);
                return moved;
            }
        }
        self.seek_position(target);
        true
    }

    /// Moves back by one event. Returns false at the start.
    pub fn step_back(&mut self) -> bool {
        let moved = self.cursor().position > 0 || self.moment() > Moment::default();
        self.seek_position(self.cursor().position.saturating_sub(1));
        moved
    }

    /// Moves to the end of `tick`. Returns whether anything is due later.
    pub fn play_to(&mut self, tick: u64) -> bool {
        self.seek(Moment::after_tick(tick));
        self.is_anything_due()
    }

    /// Like [`Session::play_to`], but stops early, even within a tick, once the new events and sent messages add up to
    /// `max_work`. Returns whether the cursor reached the end of `tick`.
    pub fn play_towards(&mut self, tick: u64, max_work: usize) -> bool {
        let work = |session: &Self| session.history().event_count() + session.history().message_count();
        let (goal, before) = (Moment::after_tick(tick), work(self));
        while self.tree.branch_mut().advance(goal) {
            if work(self) - before >= max_work.max(1) {
                self.seek_position(usize::MAX);
                return false;
            }
        }
        self.seek(goal);
        true
    }

    /// Moves to `moment`, simulating beyond the frontier if necessary. If the tick has fewer events than `moment`
    /// specifies, the cursor stops after the last one.
    pub fn seek(&mut self, moment: Moment) {
        self.tree.seek(moment);
        self.sync_comparison();
    }

    /// Moves to the state after `position` events, clamped to the frontier.
    pub fn seek_position(&mut self, position: usize) {
        self.tree.seek_position(position);
        self.sync_comparison();
    }

    /// Switches branches. The cursor keeps its moment, clamped to the new branch's frontier. Returns false if the
    /// branch does not exist.
    pub fn show_branch(&mut self, branch: usize) -> bool {
        let Some(shown) = self.tree.branches().get(branch) else { return false };
        self.tree.show(branch, self.moment().min(shown.frontier()));
        self.restart_comparison();
        true
    }

    /// Plays the current branch and the comparison run to the end of the command list, without moving the cursor.
    /// Returns false if a [limit](Self::limit) is reached first.
    pub fn play_out(&mut self) -> bool {
        let comparison_ended = self.comparison.as_mut().is_none_or(|other| other.session_mut().play_out());
        self.tree.branch_mut().play_out() && comparison_ended
    }

    /// Performs one step of [`Session::play_out`]. Returns false once neither run can advance through its command list.
    pub fn simulate_step(&mut self) -> bool {
        let beside = self.comparison.as_mut().is_some_and(|other| other.session_mut().simulate_step());
        let branch = self.tree.branch_mut();
        (branch.has_more_to_tell() && branch.advance(Moment::END)) || beside
    }

    /// Applies [`Branch::play_past`] to this run and to the comparison run, which has the same line indices.
    fn play_past(&mut self, index: usize, max_events: usize) -> bool {
        self.tree.branch_mut().play_past(index, max_events)
            && self.comparison.as_mut().is_none_or(|other| other.session_mut().play_past(index, max_events))
    }

    /// Moves the cursor to a line other than a command. Returns false if the line lies beyond [`MAX_TASK_EVENTS`].
    fn seek_line(&mut self, index: usize) -> bool {
        self.tree.branch_mut().play_past(index, MAX_TASK_EVENTS);
        let Some((position, moment)) = self.branch().reached_at(index) else { return false };
        self.set_cursor(position, moment);
        true
    }

    // ----- changing the run

    /// Executes a command at the cursor. If the cursor is in the past, opens a branch and switches to it.
    ///
    /// # Errors
    /// Fails without changing the run if the command is impossible in this state or the run has reached a limit.
    pub fn execute(&mut self, command: Command) -> Result<(), CommandError> {
        if let Some(error) = self.refusal(&command) {
            return Err(error);
        }
        self.tree.insert(command);
        debug_assert!(self.tree.is_consistent(), "{}", self.text(true));
        self.step();
        self.finish_command();
        self.restart_comparison();
        Ok(())
    }

    /// Steps through the remaining events of a command on a site.
    fn finish_command(&mut self) {
        while self.cursor().state.is_mid_command() && self.step() {}
    }

    /// Returns the error that [`Session::execute`] would return for `command`, if any.
    pub fn refusal(&self, command: &Command) -> Option<CommandError> {
        match self.check_limits() {
            Ok(()) => self.command_refusal(command),
            Err(error) => Some(error),
        }
    }

    /// Like [`Session::refusal`], but ignores the run's size limits.
    fn command_refusal(&self, command: &Command) -> Option<CommandError> {
        let is_ambiguous = match self.scenario.settings.beside {
            Some(ComparisonMode::Protocol(_)) => command.is_of_one_protocol(),
            Some(ComparisonMode::Variant(_)) => command.names_message(),
            None => false,
        };
        if is_ambiguous {
            return Some(CommandError::MessageOfTwo);
        }
        if let Some(error) = self.cursor().state.refusal(command) {
            return Some(error);
        }
        Rules::of(self).broken_by(command, self.branch().exercise_index()?)
    }

    fn check_limits(&self) -> Result<(), CommandError> {
        if let Some(limit) = self.branch().timeline.limit().filter(|_| !self.tree.in_the_past()) {
            return Err(limit);
        }
        if self.tree.in_the_past() && self.tree.branches().len() >= MAX_BRANCHES {
            return Err(CommandError::TooManyBranches(MAX_BRANCHES));
        }
        self.check_text_capacity()
    }

    /// Removes the last executed command from the current branch and rewinds to before it. If the branch exists only
    /// because of that command, the branch is closed. After an edit in the flow, takes back the last change instead.
    ///
    /// Returns the command, or `None` if there is none or [`Session::undo_refusal`] returns an error.
    pub fn undo(&mut self) -> Option<Command> {
        if self.undoes_edit() {
            self.remember_outline();
        }
        let command = if self.undo_refusal().is_some() { None } else { self.tree.undo() }?;
        debug_assert!(self.tree.is_consistent(), "{}", self.text(true));
        self.restart_comparison();
        Some(command)
    }

    /// Keeps undo from taking back the present lines. A link does not say in which order they were edited, so the last
    /// of them need not be the last edit. An exercise has no edits, and its moves stay undoable.
    pub fn forget_order(&mut self) {
        if self.scenario.is_puzzle() || !self.scenario.is_exercise() {
            self.tree.settle_lines();
        }
    }

    /// Returns an error if undo would exceed a size limit. Undoing a shared command can grow the text, because each
    /// branch then needs its own copy of the lines that are no longer shared.
    pub fn undo_refusal(&self) -> Option<CommandError> {
        let (index, _) = self.tree.undoable().filter(|_| self.tree.last_revision().is_none())?;
        let shared = index < self.branch().shared || self.tree.has_children();
        if !shared || self.is_far_from_full() {
            return None;
        }
        let mut undone = self.clone();
        undone.tree.undo();
        undone.check_text_capacity().err()
    }

    /// Restores and returns the most recently undone command.
    pub fn redo(&mut self) -> Option<Command> {
        let command = self.tree.redo()?;
        debug_assert!(self.tree.is_consistent(), "{}", self.text(true));
        self.sync_comparison();
        self.finish_command();
        self.restart_comparison();
        Some(command)
    }

    // ----- helpers

    fn branch(&self) -> &Branch {
        self.tree.branch()
    }

    fn cursor(&self) -> &RunCursor {
        self.tree.cursor()
    }

    /// Returns the number of lines executed before the cursor.
    fn lines_done(&self) -> usize {
        self.cursor().state.next_entry()
    }

    /// Returns the moment right after the first `position` events.
    pub fn last_moment(&self, position: usize) -> Moment {
        self.branch().last_moment(position)
    }

    /// Returns the tick of the next event after the cursor.
    pub fn next_event_tick(&self) -> Option<u64> {
        self.branch().next_tick(self.cursor().position)
    }

    fn set_cursor(&mut self, position: usize, moment: Moment) {
        self.tree.set_cursor(position, moment);
        self.sync_comparison();
    }

    fn next_comparison_tick(&self) -> Option<u64> {
        self.comparison()?.next_event_tick()
    }

    /// Rebuilds the comparison run from the lines of the current branch.
    fn restart_comparison(&mut self) {
        if self.scenario.settings.beside.is_some() {
            self.comparison = ComparisonRun::new(self);
            self.sync_comparison();
        }
    }

    /// Moves the comparison run to the current tick.
    fn sync_comparison(&mut self) {
        if let Some(mut other) = self.comparison.take() {
            crate::part::comparison(|| other.follow(self));
            self.comparison = Some(other);
        }
    }
}

/// Returns the combined digest of the states.
fn digest_of<'a>(states: impl IntoIterator<Item = &'a dyn AnyState>) -> u64 {
    let mut projection = Projection::default();
    for state in states {
        state.project_at(state.now(), &mut projection);
    }
    projection.digest()
}
