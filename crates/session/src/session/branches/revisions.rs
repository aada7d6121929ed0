//! Replaces all lines of a branch for an edit, and keeps the earlier lines for undo.
//!
//! An edit can lie anywhere, so undo cannot find it as the last executed command. Once a branch has a revision, its
//! later commands get one too, and undo takes them all back in the order in which the user made them.

use super::BranchTree;
use super::branch::{Branch, BranchLine};
use super::undo::Undone;
use paxos_engine::sim::{Command, Moment};
use std::rc::Rc;

/// Undo forgets older revisions, and then removes the last executed command as usual.
const MAX_REVISIONS: usize = 200;
/// Undo and redo replay nothing for this many steps back. Each copy takes as much memory as the run.
const MAX_PLAYED_COPIES: usize = 3;

#[derive(Clone, Debug)]
pub(crate) struct Revision {
    /// The lines to go back to.
    lines: Vec<BranchLine>,
    pub command: Command,
    /// The cursor at which the command was executed. An edit leaves the cursor alone.
    pub entered_at: Option<Moment>,
    has_opened_branch: bool,
}

impl BranchTree {
    /// Whether the current branch shares lines with its parent or a child.
    pub fn shares_lines(&self) -> bool {
        let forks = self.branches.iter().enumerate().filter_map(|(index, branch)| Some((index, branch.parent?)));
        let mut related = forks.filter(|(index, (parent, _))| *index == self.current || *parent == self.current);
        related.any(|(_, (_, fork))| fork > Moment::default())
    }

    pub fn last_revision(&self) -> Option<&Revision> {
        self.branch().revisions.last().filter(|_| !self.shares_lines())
    }

    /// Makes the edited branch the current one. Returns a copy of it that is still played as far as it was.
    pub fn revise(&mut self, mut edited: Branch, command: Command) -> Branch {
        let has_opened_branch = self.shares_lines();
        if has_opened_branch {
            let mut branch = self.branch().clone();
            (branch.parent, branch.shared, branch.revisions) = (Some((self.current, Moment::default())), 0, Vec::new());
            self.current = self.branches.len();
            self.branches.push(branch);
        }
        let retimed = self.retime_own_lines(self.current, edited.lines.clone());
        if retimed != edited.lines {
            edited.replace_lines(retimed, Moment::END);
        }
        let lines = self.adopt(edited.clone(), self.end_of_tick());
        self.keep(Revision { lines, command, entered_at: None, has_opened_branch });
        self.undone.clear();
        edited
    }

    /// Puts a played branch in the place of the current one, up to `moment`. Returns the old lines.
    fn adopt(&mut self, played: Branch, moment: Moment) -> Vec<BranchLine> {
        let old = std::mem::replace(self.branch_mut(), played);
        let branch = self.branch_mut();
        branch.parent = old.parent;
        branch.shared = old.shared;
        branch.revisions = old.revisions;
        branch.truncate_to(moment);
        self.seek(moment);
        old.lines
    }

    /// Keeps a played copy of lines that are about to be replaced, so that going back to them needs no replay.
    pub fn remember(&mut self, played: &Rc<Branch>) {
        self.replaced.retain(|known| known.lines != played.lines);
        self.replaced.push(Rc::clone(played));
        self.replaced.drain(..self.replaced.len().saturating_sub(MAX_PLAYED_COPIES));
    }

    pub fn remembered(&self, lines: &[BranchLine]) -> Option<&Branch> {
        self.replaced.iter().map(Rc::as_ref).find(|known| known.lines == lines)
    }

    /// Call this before a command is inserted into the current branch.
    pub(super) fn note_command(&mut self, command: &Command) {
        if self.last_revision().is_none() {
            return self.branch_mut().revisions.clear();
        }
        let (lines, entered_at) = (self.branch().lines.clone(), Some(self.cursor.moment));
        self.keep(Revision { lines, command: command.clone(), entered_at, has_opened_branch: false });
    }

    pub(super) fn undo_revision(&mut self) -> Option<Command> {
        let last = self.last_revision()?;
        let (command, moment) = (last.command.clone(), self.end_of_tick());
        if last.has_opened_branch && !self.has_children() {
            self.close_branch(command.clone(), moment);
            self.seek(moment);
            return Some(command);
        }
        let revision = self.branch_mut().revisions.pop()?;
        let lines = self.replace_lines(revision.lines, revision.entered_at.map_or(moment, |at| at.min(moment)));
        let revision = Revision { lines, ..revision };
        self.undone.push(Undone::Revision { branch: self.current, revision, command: command.clone(), moment });
        Some(command)
    }

    pub(super) fn redo_revision(&mut self, branch: usize, revision: Revision, moment: Moment) {
        self.current = branch;
        let lines = self.replace_lines(revision.lines, moment);
        self.keep(Revision { lines, ..revision });
    }

    /// The number of events in the cursor's tick may change, so the cursor goes to the end of that tick.
    fn end_of_tick(&self) -> Moment {
        let now = self.cursor.moment;
        if now.events == 0 { now } else { Moment::after_tick(now.tick) }
    }

    /// Plays other lines up to `moment`, and returns the old ones.
    fn replace_lines(&mut self, lines: Vec<BranchLine>, moment: Moment) -> Vec<BranchLine> {
        if let Some(played) = self.remembered(&lines) {
            return self.adopt(played.scratch_copy(), moment);
        }
        let old = self.branch().lines.clone();
        self.branch_mut().replace_lines(lines, moment);
        self.seek(moment);
        old
    }

    fn keep(&mut self, revision: Revision) {
        let revisions = &mut self.branch_mut().revisions;
        revisions.push(revision);
        revisions.drain(..revisions.len().saturating_sub(MAX_REVISIONS));
    }
}
