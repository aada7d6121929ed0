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
//! only the script: the run opens unplayed, and the user's commands become ordinary scenario lines.
//!
//! # Modules
//!
//! - `branches` has the tree of branches and its edits. `record` converts a run to and from texts and links.
//! - `history` simulates one branch under any protocol, and indexes its events.
//! - `views` turns states and events into plain data, and `comparison` drives the comparison run.
//! - `expectations` judges the `expect` lines, and `exercises` the `ask` lines.
//! - `checking` starts searches and random runs, and says what they leave out.

mod branches;
pub(crate) mod checking;
mod comparison;
pub(crate) mod exercises;
mod expectations;
pub(crate) mod history;
mod record;
pub(crate) mod views;

pub use crate::engine::sim::digest_text;
pub use checking::check::{
    COVERED, CheckFrom, CheckProgress, CheckRefusal, CheckResult, CheckSchedule, CheckVerdict, SAMPLE_RUNS,
    SessionCheck,
};
pub use checking::example::{Example, Need};
pub use checking::omission::Omission;
pub use checking::shortfall::Shortfall;
pub use checking::testing::{Stall, TestEvidence};
pub use comparison::{DifferenceKind, ElectedLeader, RunDifference};
pub use exercises::exercise::{ExerciseView, GoalTiming, GoalView};
pub use exercises::goal::{GoalOptions, GoalRefusal, GoalScope, GoalSearch, GoalSolution, GoalVerdict};
pub use exercises::question::{AnswerView, QuestionView};
pub use exercises::retry::TimedMove;
pub use exercises::review::{Flaw, Review};
pub use expectations::expectation::ExpectationView;
pub use expectations::judge::MAX_TASK_EVENTS;
pub use history::index::{NotableEvent, RunHistory};
pub use record::{LinkOptions, OpenedLink};
pub use views::data::*;
pub(crate) use views::sampling::Sample;

use crate::engine::node::Projection;
use crate::engine::sim::{self, Command, CommandError, Moment, RunLength};
use crate::scenario::{Bilingual, ComparisonMode, MAX_TICK, Scenario, ScriptLine, Statement};
use branches::branch::{Branch, BranchLine};
use branches::undo::Undone;
use history::any_timeline::{AnyState, StateView};
use std::rc::Rc;

#[doc(hidden)]
pub use crate::compat::session::*;

/// The maximum number of branches in a run: the body, and as many `branch` sections as a text can have.
pub const MAX_BRANCHES: usize = crate::scenario::MAX_BRANCHES + 1;

/// A scenario being played, with its branches, cursor and redo stack.
#[derive(Clone, Debug)]
pub struct Session {
    scenario: Rc<Scenario>,
    branches: Vec<Branch>,
    current_branch: usize,
    cursor: RunCursor,
    undone: Vec<Undone>,
    comparison: Option<comparison::ComparisonRun>,
    /// See [`Session::without_pings`].
    hides_pings: bool,
    /// See `Session::set_draft`.
    #[cfg(feature = "page")]
    is_draft: bool,
}

/// The point of the current branch that views show.
#[derive(Clone, Debug)]
struct RunCursor {
    /// The current time, between the previous event (inclusive) and the next.
    moment: Moment,
    /// The number of events before the cursor.
    position: usize,
    state: Rc<dyn AnyState>,
}

impl Session {
    /// Creates a run with all of the scenario's branches. The cursor is at the start of the first branch.
    pub fn new(scenario: Scenario) -> Self {
        Self::with_manual_lines(scenario, &[])
    }

    /// Like [`Session::new`], with one flag per line that says whether the user entered it.
    fn with_manual_lines(scenario: Scenario, manual_flags: &[bool]) -> Self {
        let manual_flags = &mut manual_flags.iter().copied();
        let lines = record::lines_of(&scenario.body, manual_flags);
        let main = Branch::new(&scenario.settings, lines);
        let start = main.timeline.state_at(0, Moment::default());
        let mut session = Self {
            branches: vec![main],
            current_branch: 0,
            cursor: RunCursor { moment: Moment::default(), position: 0, state: start },
            undone: Vec::new(),
            comparison: None,
            hides_pings: false,
            #[cfg(feature = "page")]
            is_draft: false,
            scenario: Rc::new(scenario),
        };
        session.open_sections(manual_flags);
        session.seek_position(0);
        session.restart_comparison();
        session
    }

    /// Returns the loaded scenario, without the user's commands.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Replaces the title.
    #[must_use]
    pub fn retitled(mut self, title: Bilingual) -> Self {
        Rc::make_mut(&mut self.scenario).title = title;
        self
    }

    /// Returns the time at the cursor.
    pub fn moment(&self) -> Moment {
        self.cursor.moment
    }

    /// Returns the state at the cursor.
    pub fn view(&self) -> View {
        self.view_from(&self.cursor, usize::MAX)
    }

    /// Returns the state after `position` events, clamped to the frontier, without moving the cursor.
    pub fn view_at(&self, position: usize) -> View {
        self.view_from(&self.cursor_at(position), usize::MAX)
    }

    fn cursor_at(&self, position: usize) -> RunCursor {
        let position = position.min(self.branch().event_count());
        let moment = self.last_moment(position);
        let state = self.branch().timeline.state_at(position, moment);
        RunCursor { moment, position, state }
    }

    fn view_from(&self, cursor: &RunCursor, max_messages: usize) -> View {
        let branch = self.branch();
        let settings = &self.scenario.settings;
        let StateView { nodes, messages, cuts, connections, groups, chosen, quorums, network, log } =
            cursor.state.view(max_messages);
        View {
            moment: cursor.moment,
            position: cursor.position,
            frontier: self.frontier(),
            event_count: branch.event_count(),
            next_tick: self.next_tick(cursor.position).into_iter().chain(self.next_comparison_tick()).min(),
            protocol: settings.protocol,
            node_count: settings.node_count,
            voter_count: settings.voter_count(),
            quorum_sizes: settings.effective_quorums(),
            variants: settings.variants.iter().collect(),
            caption: self.caption(cursor),
            manual: settings.manual,
            voters_fixed: settings.voters_fixed(),
            proposers: settings.request_targets(),
            undo: self.undoable().map(|(_, command)| command.clone()),
            redo: self.undone.last().map(|undone| undone.command().clone()),
            branches: self.branches.iter().map(branch_view).collect(),
            branch: self.current_branch,
            properties: cursor.state.property_views(&branch.event_index),
            nodes,
            messages,
            cuts,
            connections,
            groups,
            chosen,
            quorums,
            network,
            log,
        }
    }

    /// Returns a platform-independent digest of the state at the cursor. Each call hashes the whole state.
    pub fn digest(&self) -> u64 {
        digest_of([&*self.cursor.state])
    }

    /// Returns the digest of the current branch's latest simulated state.
    pub fn end_digest(&self) -> u64 {
        self.branch().end_digest()
    }

    /// Returns the history of the current branch, including events after the cursor.
    pub fn history(&self) -> RunHistory<'_> {
        RunHistory { hides_pings: self.hides_pings, ..self.branch().history() }
    }

    /// Returns the error that [`Session::execute`] would return for `command`, if any.
    pub fn refusal(&self, command: &Command) -> Option<CommandError> {
        self.check_limits().err().or_else(|| self.command_refusal(command))
    }

    /// Like [`Session::refusal`], but ignores the run's size limits.
    fn command_refusal(&self, command: &Command) -> Option<CommandError> {
        let is_ambiguous = match self.scenario.settings.beside {
            Some(ComparisonMode::Protocol(_)) => command.is_of_one_protocol(),
            Some(ComparisonMode::Variant(_)) => command.names_message(),
            None => false,
        };
        let error = is_ambiguous.then_some(CommandError::MessageOfTwo).or_else(|| self.cursor.state.refusal(command));
        error.or_else(|| self.broken_rule(self.branch().exercise_index()?, command).map(CommandError::AgainstRules))
    }

    // ----- moving the cursor

    /// Moves to the next event of this run or the comparison run, whichever comes first. Returns false if nothing is
    /// due.
    pub fn step(&mut self) -> bool {
        let own = self.next_tick(self.cursor.position);
        if let Some(tick) = self.next_comparison_tick().filter(|tick| own.is_none_or(|own| *tick < own)) {
            self.seek(Moment::after_tick(tick));
            return true;
        }
        let target = self.cursor.position + 1;
        while self.branch().event_count() < target {
            if !self.branch_mut().advance(Moment::after_tick(MAX_TICK)) {
                // A final `run` line can advance time without an event.
                let moment = self.frontier();
                let moved = moment > self.cursor.moment;
                self.set_cursor(self.cursor.position, moment);
                return moved;
            }
        }
        self.seek_position(target);
        true
    }

    /// Moves back by one event. Returns false at the start.
    pub fn step_back(&mut self) -> bool {
        match self.cursor.position.checked_sub(1) {
            Some(position) => {
                self.seek_position(position);
                true
            }
            None => {
                let moved = self.cursor.moment > Moment::default();
                self.set_cursor(0, Moment::default());
                moved
            }
        }
    }

    /// Moves to the end of `tick`. Returns whether anything is due later.
    pub fn play_to(&mut self, tick: u64) -> bool {
        self.seek(Moment::after_tick(tick));
        self.is_anything_due()
    }

    /// Moves to `moment`, simulating beyond the frontier if necessary. If the tick has fewer events than `moment`
    /// specifies, the cursor stops after the last one.
    pub fn seek(&mut self, moment: Moment) {
        // Clamp the tick, because the scenario format cannot express later ones.
        let moment = Moment { tick: moment.tick.min(MAX_TICK), ..moment };
        while self.branch_mut().advance(moment) {}
        let position = self.branch().timeline.position_at(moment);
        let last = self.last_moment(position);
        let events = if last.tick == moment.tick { last.events } else { 0 };
        self.set_cursor(position, Moment { tick: moment.tick, events });
    }

    /// Moves to the state after `position` events, clamped to the frontier.
    pub fn seek_position(&mut self, position: usize) {
        let position = position.min(self.branch().event_count());
        self.set_cursor(position, self.last_moment(position));
    }

    /// Switches branches. The cursor keeps its moment, clamped to the new branch's frontier. Returns false if the
    /// branch does not exist.
    pub fn show_branch(&mut self, branch: usize) -> bool {
        if branch >= self.branches.len() {
            return false;
        }
        self.current_branch = branch;
        self.seek(self.cursor.moment.min(self.branch().frontier()));
        self.restart_comparison();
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
        if self.in_the_past() {
            self.open_branch(command);
        } else {
            self.add_line(command);
        }
        self.undone.clear();
        debug_assert!(self.branches_are_consistent(), "{}", self.text(true));
        self.step();
        self.finish_command();
        self.restart_comparison();
        Ok(())
    }

    /// Steps through the remaining events of a command on a site.
    fn finish_command(&mut self) {
        while self.cursor.state.is_mid_command() && self.step() {}
    }

    /// Whether a simulated event or a fork lies after the cursor.
    fn in_the_past(&self) -> bool {
        let now = self.cursor.moment;
        let forks_later =
            |branch: &Branch| branch.parent.is_some_and(|fork| fork.0 == self.current_branch && fork.1 > now);
        self.cursor.position < self.branch().event_count()
            || self.branch().parent.is_some_and(|(_, fork)| fork > now)
            || self.branches.iter().any(forks_later)
    }

    fn check_limits(&self) -> Result<(), CommandError> {
        if self.branch().event_count() >= sim::MAX_EVENTS && !self.in_the_past() {
            return Err(CommandError::TooManyEvents(sim::MAX_EVENTS));
        }
        if self.in_the_past() && self.branches.len() >= MAX_BRANCHES {
            return Err(CommandError::TooManyBranches(MAX_BRANCHES));
        }
        self.check_text_capacity()
    }

    /// Returns the branch's lines with `command` inserted at the cursor.
    fn lines_with(&self, command: Command, keep_later_manual: bool) -> Vec<BranchLine> {
        self.lines_with_statement(Statement::Command(command), keep_later_manual)
    }

    fn lines_with_statement(&self, what: Statement, keep_later_manual: bool) -> Vec<BranchLine> {
        let (branch, state, now) = (self.branch(), &self.cursor.state, self.cursor.moment);
        let done = state.next_entry();
        let mut lines = branch.lines[..done].to_vec();
        // At the end of a manual run, a command needs no time: it follows the previous one after a fixed delay.
        let paced =
            self.scenario.settings.manual && done == branch.lines.len() && now == state.now().max(state.entry_base());
        let item = ScriptLine { at: (!paced).then_some(now), what, line: 0 };
        lines.push(BranchLine { item, is_manual: true, interrupted_run: None });
        let later = branch.lines[done..].iter().filter(|line| keep_later_manual || !line.is_manual);
        lines.extend(later.cloned());
        if let Some(next) = lines.get_mut(done + 1) {
            let before = next.item.clone();
            fix_end_of_run(&mut next.item, state.entry_base(), now);
            lines[done].interrupted_run = (lines[done + 1].item != before).then_some(before);
        }
        lines
    }

    fn add_line(&mut self, command: Command) {
        let (position, moment) = (self.cursor.position, self.cursor.moment);
        self.clamp_executed_lines(self.current_branch, self.cursor.state.next_entry(), moment);
        let lines = self.retime_own_lines(self.current_branch, self.lines_with(command, true));
        self.branch_mut().rewrite(position, moment, usize::MAX, lines);
    }

    fn open_branch(&mut self, command: Command) {
        self.clamp_executed_lines(self.current_branch, self.cursor.state.next_entry(), self.cursor.moment);
        self.fork_with(self.lines_with(command, false));
    }

    /// Switches to a new branch with these lines, which forks at the cursor.
    fn fork_with(&mut self, lines: Vec<BranchLine>) {
        let (position, moment, done) = (self.cursor.position, self.cursor.moment, self.cursor.state.next_entry());
        let mut branch = self.branch().clone();
        branch.parent = Some((self.current_branch, moment));
        branch.shared = if moment == Moment::default() { 0 } else { done };
        self.branches.push(branch);
        self.current_branch = self.branches.len() - 1;
        let lines = self.retime_own_lines(self.current_branch, lines);
        self.branch_mut().rewrite(position, moment, usize::MAX, lines);
    }

    // ----- helpers

    fn branch(&self) -> &Branch {
        &self.branches[self.current_branch]
    }

    fn branch_mut(&mut self) -> &mut Branch {
        &mut self.branches[self.current_branch]
    }

    /// Returns the later of the branch's frontier and the cursor's moment.
    fn frontier(&self) -> Moment {
        self.branch().frontier().max(self.cursor.moment)
    }

    fn next_tick(&self, position: usize) -> Option<u64> {
        match self.branch().timeline.moments().get(position) {
            Some(moment) => Some(moment.tick),
            None => self.branch().timeline.next_tick(),
        }
    }

    /// Returns the moment right after the first `position` events.
    pub(crate) fn last_moment(&self, position: usize) -> Moment {
        let moments = self.branch().timeline.moments();
        position.checked_sub(1).and_then(|last| moments.get(last)).copied().unwrap_or_default()
    }

    fn set_cursor(&mut self, position: usize, moment: Moment) {
        if position == self.branch().event_count() {
            self.branch_mut().execute_due_lines(moment);
        }
        let branch = self.branch();
        // The start and the frontier need no replay, so there are no event views to cache.
        let state = match (1..branch.event_count()).contains(&position) {
            true => branch.timeline.state_at_caching_views(position, moment, &branch.event_index),
            false => branch.timeline.state_at(position, moment),
        };
        self.cursor = RunCursor { moment, position, state };
        self.sync_comparison();
    }

    fn caption(&self, cursor: &RunCursor) -> Option<CaptionView> {
        let mut captions = self.branch().event_index.captions.iter().rev();
        let (_, _, words) =
            captions.find(|(position, moment, _)| *position <= cursor.position && *moment <= cursor.moment)?;
        let run_changed = self.branch().lines[..cursor.state.next_entry()].iter().any(|line| line.is_manual);
        Some(CaptionView { words: words.clone(), run_changed })
    }
}

/// Rewrites an interrupted `run` line to keep its end time. `now` is the moment of the interrupting command, and `base`
/// is the moment at which the previous line finished.
fn fix_end_of_run(item: &mut ScriptLine, base: Moment, now: Moment) {
    if matches!(item.what, Statement::RunUntil(_)) {
        item.at = item.at.filter(|at| *at > now);
    }
    if let Statement::Run(run) = &mut item.what {
        let start = item.at.unwrap_or(base);
        if start <= now {
            item.at = None;
            if let RunLength::Ticks(ticks) = *run {
                *run = RunLength::To(Moment::at_tick(start.tick.saturating_add(ticks)).max(now));
            }
        }
    }
}

fn branch_view(branch: &Branch) -> BranchView {
    let own = branch.lines.iter().skip(branch.shared);
    let commands = |line: &BranchLine| matches!(line.item.what, Statement::Command(_));
    BranchView {
        parent: branch.parent,
        command_count: branch.lines.iter().filter(|line| commands(line)).count(),
        first_command: own.clone().find_map(|line| match &line.item.what {
            Statement::Command(command) => Some(command.clone()),
            _ => None,
        }),
        frontier: branch.frontier(),
    }
}

/// Returns the combined digest of the states.
fn digest_of<'a>(states: impl IntoIterator<Item = &'a dyn AnyState>) -> u64 {
    let mut projection = Projection::default();
    for state in states {
        state.project(&mut projection);
    }
    projection.digest()
}

#[cfg(test)]
mod tests;
