//! Edits of a whole run: what the user does by hand in the flow.
//!
//! [`Session::execute`] acts at the cursor, and opens a branch in the past. An [`Edit`] acts anywhere and keeps the
//! later lines, so the run is played again from its start. A [`Previewer`] plays an edit without making it, and says
//! what it would change.

mod lines;
mod summary;

pub use summary::{Change, Consequence, RunSummary};

use super::branches::branch::{Branch, BranchLine};
use super::{RunHistory, Session};
use crate::scenario::{MAX_TICK, Scenario, Statement};
use paxos_engine::sim::{Command, CommandError, DrawLog, Moment};
use std::cell::OnceCell;
use std::rc::Rc;
use std::sync::Arc;

/// A longer run takes too long to play again for every edit.
pub const MAX_EDITED_EVENTS: usize = 8_000;
/// Runs are compared for this many timeouts beyond the outline, which leaves time for a retry or an election.
const TIMEOUTS_COMPARED: u64 = 4;
/// A preview stops at this many events, because one edit can set off a storm of messages.
const MAX_PREVIEW_EVENTS: usize = 3 * MAX_EDITED_EVENTS;

/// Message ids and line indices are those of [`Outline::history`](super::views::outline::Outline::history).
#[derive(Clone, PartialEq, Debug)]
pub enum Edit {
    Drop(u32),
    /// Removes the line that drops the message.
    Restore(u32),
    /// Sets the ticks that are added to the message's latency.
    Delay(u32, u32),
    /// Adds a command at a tick.
    Add(u64, Command),
    /// Moves a line to a tick.
    Move(usize, u64),
    Remove(usize),
}

/// Plays edits of one run, and compares them with it.
pub struct Previewer {
    scenario: Rc<Scenario>,
    /// The run as it is, played to the end of its outline.
    base: Rc<Branch>,
    is_draft: bool,
    horizon: u64,
    summary: OnceCell<RunSummary>,
    draws: OnceCell<Arc<DrawLog>>,
}

/// A run with one more edit.
pub struct EditedRun {
    branch: Branch,
}

impl EditedRun {
    pub fn history(&self) -> RunHistory<'_> {
        self.branch.history()
    }
}

impl Previewer {
    /// The last tick of every comparison.
    pub fn horizon(&self) -> u64 {
        self.horizon
    }

    /// Plays the edited run up to the horizon.
    ///
    /// # Errors
    /// Fails if the edit's command is impossible at its tick, or if its subject does not exist.
    pub fn play(&self, edit: &Edit) -> Result<EditedRun, CommandError> {
        Ok(EditedRun { branch: self.play_lines(self.lines_with(edit)?.0) })
    }

    fn play_lines(&self, mut lines: Vec<BranchLine>) -> Branch {
        loop {
            let mut branch = Branch::new(&self.scenario.settings, lines);
            branch.play_within(Moment::after_tick(self.horizon), MAX_PREVIEW_EVENTS);
            match self.with_stranded_lines_following(&branch) {
                Some(mended) => lines = mended,
                None => return branch,
            }
        }
    }

    /// Returns the most important difference between the edited run and the run as it is.
    pub fn consequence_of(&self, edited: &EditedRun) -> Consequence {
        let own = self.summary.get_or_init(|| {
            let mut played = Branch::clone(&self.base);
            played.play_within(Moment::after_tick(self.horizon), MAX_PREVIEW_EVENTS);
            RunSummary::of(&played, self.horizon)
        });
        let compare = |branch: &Branch| own.compare(&RunSummary::of(branch, self.horizon));
        let consequence = compare(&edited.branch);
        let is_luck = consequence.change.is_decisive() && !compare(&self.play_pinned(edited)).change.is_decisive();
        Consequence { is_luck, ..consequence }
    }

    /// Plays the edited run again, with the timeouts and latencies that the run has now.
    fn play_pinned(&self, edited: &EditedRun) -> Branch {
        let end = Moment::after_tick(self.horizon);
        let draws = self.draws.get_or_init(|| Arc::new(self.base.timeline.draw_log(end, MAX_PREVIEW_EVENTS)));
        let mut branch = Branch::new(&self.scenario.settings, edited.branch.lines.clone());
        branch.timeline.pin_draws(Arc::clone(draws));
        branch.play_within(end, MAX_PREVIEW_EVENTS);
        branch
    }

    /// Returns `None` if the edit is impossible.
    pub fn preview(&self, edit: &Edit) -> Option<Consequence> {
        self.play(edit).ok().map(|edited| self.consequence_of(&edited))
    }
}

impl Session {
    /// Returns `None` unless the run can be edited. A manual run has no time in which to move anything, two runs name
    /// their messages differently, and a preview would give away a question or an exercise.
    #[doc(hidden)]
    pub fn previewer(&self) -> Option<Previewer> {
        let settings = &self.scenario.settings;
        let outline = self.outline();
        let is_fixed = self.why_fixed().is_some();
        let base = outline.played().filter(|base| !is_fixed && base.event_count() <= MAX_EDITED_EVENTS)?;
        let horizon = (outline.end + TIMEOUTS_COMPARED * u64::from(settings.timeout_ticks)).min(MAX_TICK);
        let scenario = Rc::clone(&self.scenario);
        let base = Rc::clone(base);
        Some(Previewer {
            scenario,
            base,
            is_draft: self.is_draft,
            horizon,
            summary: OnceCell::new(),
            draws: OnceCell::new(),
        })
    }

    /// Says why no run of this scenario can be edited, however short it is.
    fn why_fixed(&self) -> Option<&'static str> {
        let settings = &self.scenario.settings;
        match () {
            () if settings.manual => Some("a manual run cannot be edited"),
            () if settings.beside.is_some() => Some("two runs side by side cannot be edited"),
            () if self.scenario.asks_anything() => Some("a run with a question or an exercise cannot be edited"),
            () => None,
        }
    }

    /// Makes an edit, and keeps the cursor's tick. Opens a branch only if another one shares the changed lines.
    ///
    /// # Errors
    /// Fails without changing the run if the edit is impossible or the run has reached a limit.
    #[doc(hidden)]
    pub fn edit(&mut self, edit: &Edit) -> Result<(), CommandError> {
        if let Some(reason) = self.why_fixed() {
            return Err(CommandError::Refused(reason.to_owned()));
        }
        let previewer = self.previewer().ok_or(CommandError::TooManyEvents(MAX_EDITED_EVENTS))?;
        let (lines, command) = previewer.lines_with(edit)?;
        // Only a line that names a message can be stranded, and it takes a replay to tell.
        let names_message =
            |line: &BranchLine| matches!(line.item.what, Statement::Command(Command::Drop(_) | Command::Hold(_)));
        let lines = if lines.iter().any(names_message) { previewer.play_lines(lines).lines } else { lines };
        if self.tree.shares_lines() && self.tree.branches().len() >= super::MAX_BRANCHES {
            return Err(CommandError::TooManyBranches(super::MAX_BRANCHES));
        }
        let mut edited = self.clone();
        edited.tree.revise(lines, command);
        edited.check_text_capacity()?;
        *self = edited;
        debug_assert!(self.tree.is_consistent(), "{}", self.text(true));
        Ok(())
    }

    /// Whether undo would take back an edit, which may be the removal of its command.
    #[doc(hidden)]
    pub fn undoes_edit(&self) -> bool {
        self.tree.last_revision().is_some_and(|revision| revision.entered_at.is_none())
    }

    /// Returns the indices of the lines that the user entered.
    #[doc(hidden)]
    pub fn own_lines(&self) -> Vec<usize> {
        self.branch().moves().map(|(line, _)| line).collect()
    }
}
