//! Undo and redo of commands.

use super::BranchTree;
use super::branch::{Branch, BranchLine};
use super::forks::BranchPatch;
use super::revisions::Revision;
use crate::scenario::{ScriptLine, Statement};
use paxos_engine::sim::{Command, MANUAL_PACE_TICKS, Moment, RunLength};
use std::rc::Rc;

/// An entry of the redo stack.
#[derive(Clone, Debug)]
pub(super) enum Undone {
    /// A removed line, with the patches that restore every affected branch.
    Line { branch: usize, index: usize, changes: Vec<BranchPatch>, command: Command, moment: Moment },
    /// A closed branch, with the command that opened it.
    Branch { at: usize, branch: Box<Branch>, command: Command, moment: Moment },
    /// An undone revision, which now has the newer lines.
    Revision { branch: usize, revision: Revision, command: Command, moment: Moment },
}

impl BranchTree {
    pub fn undo(&mut self) -> Option<Command> {
        if let Some(command) = self.undo_revision() {
            return Some(command);
        }
        self.branch_mut().revisions.clear();
        let (index, command) = self.undoable().map(|(index, command)| (index, command.clone()))?;
        let (position, before) = self.branch().event_of_line(index)?;
        let moment = self.branch().timeline.moments()[position];
        if self.undo_closes_branch(index) {
            self.close_branch(command.clone(), moment);
        } else {
            self.remove_line(index, position, before, command.clone(), moment);
        }
        Some(command)
    }

    pub fn redo(&mut self) -> Option<Command> {
        Some(match self.undone.pop()? {
            Undone::Line { branch, index, changes, command, moment } => {
                self.show(branch, Moment { tick: moment.tick, events: moment.events.saturating_sub(1) });
                let (position, now) = (self.cursor.position, self.cursor.moment);
                self.apply_patches(&changes);
                let lines = self.branch().lines.clone();
                self.branch_mut().rewrite(position, now, index, lines);
                self.seek(moment);
                command
            }
            Undone::Revision { branch, revision, command, moment } => {
                self.redo_revision(branch, revision, moment);
                command
            }
            Undone::Branch { at, branch, command, moment } => {
                let at = at.min(self.branches.len());
                self.renumber(|parent| if parent >= at { parent + 1 } else { parent });
                self.branches.insert(at, *branch);
                self.show(at, moment);
                command
            }
        })
    }

    /// Iterates over the undone commands, the most recent first.
    pub fn undone(&self) -> impl Iterator<Item = &Command> {
        self.undone.iter().rev().map(
            |(Undone::Line { command, .. } | Undone::Branch { command, .. } | Undone::Revision { command, .. })| {
                command
            },
        )
    }

    /// Returns the last executed command of the current branch, with its line index. In an exercise, only the
    /// learner's moves can be undone.
    pub fn undoable(&self) -> Option<(usize, &Command)> {
        let branch = self.branch();
        let done = branch.timeline.frontier().next_entry().min(branch.lines.len());
        let is_exercise = branch.exercise_index().is_some();
        let last =
            branch.commands().rfind(|(index, _)| *index < done && (branch.lines[*index].is_manual || !is_exercise));
        last.filter(|(index, _)| !branch.lines[*index].is_settled)
    }

    pub fn settle_lines(&mut self) {
        let copies = self.replaced.iter_mut().map(Rc::make_mut);
        for line in self.branches.iter_mut().chain(copies).flat_map(|branch| &mut branch.lines) {
            line.is_settled = true;
        }
    }

    pub fn has_children(&self) -> bool {
        self.branches.iter().any(|other| other.parent.is_some_and(|(parent, _)| parent == self.current))
    }

    /// Whether undoing this line should close the branch. All of these must hold:
    ///
    /// - The line is the first command after the fork.
    /// - The branch's other lines match the parent's scripted lines.
    /// - The branch has no children.
    fn undo_closes_branch(&self, index: usize) -> bool {
        let branch = self.branch();
        let Some((parent, _)) = branch.parent.filter(|_| index >= branch.shared) else { return false };
        if branch.commands().any(|(other, _)| (branch.shared..index).contains(&other)) {
            return false;
        }
        let others = branch.lines.iter().enumerate().skip(branch.shared).filter(|(other, _)| *other != index);
        let scripted = self.branches[parent].lines.iter().skip(branch.shared).filter(|line| !line.is_manual);
        let what = |line: &BranchLine| match &line.item.what {
            // Ignore the length of a `run` line, because a command that interrupts the line rewrites it.
            Statement::Run(_) => None,
            what => Some(what.clone()),
        };
        !self.has_children() && others.map(|(_, line)| what(line)).eq(scripted.map(what))
    }

    pub(super) fn close_branch(&mut self, command: Command, moment: Moment) {
        let at = self.current;
        let branch = self.branches.remove(at);
        let (parent, fork) = branch.parent.unwrap_or_default();
        self.renumber(|other| if other > at { other - 1 } else { other });
        self.current = if parent > at { parent - 1 } else { parent };
        self.undone.push(Undone::Branch { at, branch: Box::new(branch), command, moment });
        self.seek(fork);
    }

    fn remove_line(&mut self, index: usize, position: usize, before: Moment, command: Command, moment: Moment) {
        let (current, cursor, outlines) = (self.current, self.cursor.moment, self.outlines());
        if index < self.branch().shared {
            self.move_fork_back(current, before, index);
        }
        let base = self.branch().timeline.state_at(position, before).entry_base();
        let mut lines = self.branch().lines.clone();
        let line = lines.remove(index);
        let next = lines[index..].iter_mut().find(|next| !matches!(next.item.what, Statement::Comment(_)));
        match (next.map(|next| &mut next.item), line.interrupted_run) {
            (Some(next), Some(run)) if next.at.is_none() && matches!(next.what, Statement::Run(RunLength::To(_))) => {
                *next = run
            }
            (Some(next), _) if !line.is_manual => retime_after_removal(next, base, before, self.is_manual),
            _ => {}
        }
        let lines = self.retime_own_lines(current, lines);
        self.branch_mut().rewrite(position, before, index, lines);
        self.move_child_forks_back(position, before, index);
        let changes = self.changes_since(outlines);
        self.undone.push(Undone::Line { branch: current, index, changes, command, moment });
        // Rewind to when the user entered the command. For an untimed command, that is the end of the previous line.
        let entered_at = if line.item.at.is_none() { self.branch().frontier() } else { before };
        self.seek(cursor.min(entered_at));
    }

    fn renumber(&mut self, new_number: impl Fn(usize) -> usize) {
        for (parent, _) in self.branches.iter_mut().filter_map(|branch| branch.parent.as_mut()) {
            *parent = new_number(*parent);
        }
    }
}

/// Retimes the line that follows a removed line, to keep it from running earlier than the removed line did.
///
/// `before` is the moment of the removed line, and `base` is the moment at which the line above it finished.
pub(crate) fn retime_after_removal(next: &mut ScriptLine, base: Moment, before: Moment, manual: bool) {
    let start = next.at.unwrap_or(base);
    let paced = || Moment::at_tick(start.tick.saturating_add(MANUAL_PACE_TICKS));
    match &mut next.what {
        Statement::Run(RunLength::To(end)) => *end = before.max(*end),
        Statement::Command(_) if manual && next.at.is_none() && paced() >= before => {}
        _ if start < before => next.at = Some(before),
        _ => {}
    }
}
