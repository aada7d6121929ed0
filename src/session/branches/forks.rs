//! Keeps branches consistent with their parents.
//!
//! A branch leaves its parent at its *fork* and shares the lines executed by then. Texts and links store shared lines
//! only once, so every edit must preserve these invariants:
//!
//! 1. The first [`Branch::shared`] lines of a branch equal those of its parent. At the fork, the parent has executed
//!    exactly these lines.
//! 2. No shared line is timed after the fork. The branch's own lines have times at or after the fork, and relative
//!    times count from the fork or later. These lines can therefore be written out unchanged as a `branch` section.
//!
//! A branch that forks at the start shares nothing.

use super::branch::{Branch, BranchLine};
use crate::engine::sim::{Moment, RunLength};
use crate::scenario::{ScriptLine, Statement};
use crate::session::Session;
use crate::session::record::{anchor_first_line, make_times_monotonic};

/// The data that redo needs to restore a branch that undo has changed.
#[derive(Clone, Debug)]
pub(crate) struct BranchPatch {
    branch: usize,
    parent: Option<(usize, Moment)>,
    shared: usize,
    /// The index at which `lines` replace the next `replaced_count` lines.
    start: usize,
    lines: Vec<BranchLine>,
    replaced_count: usize,
}

/// The parent, shared line count and lines of every branch.
pub(crate) type Outlines = Vec<(Option<(usize, Moment)>, usize, Vec<BranchLine>)>;

impl Session {
    pub(super) fn outlines(&self) -> Outlines {
        self.branches.iter().map(|branch| (branch.parent, branch.shared, branch.lines.clone())).collect()
    }

    /// Compares the branches with their earlier state in `outlines`. Returns a patch that restores each changed branch.
    pub(super) fn changes_since(&self, outlines: Outlines) -> Vec<BranchPatch> {
        let changes = self.branches.iter().zip(outlines).enumerate();
        let change = |(number, (now, (parent, shared, mut lines))): (usize, (&Branch, (_, _, Vec<BranchLine>)))| {
            if (now.parent, now.shared, &now.lines) == (parent, shared, &lines) {
                return None;
            }
            let alike = |pair: &(&BranchLine, &BranchLine)| pair.0 == pair.1;
            let start = now.lines.iter().zip(&lines).take_while(alike).count();
            let after = now.lines[start..].iter().rev().zip(lines[start..].iter().rev()).take_while(alike).count();
            lines.truncate(lines.len() - after);
            let replaced_count = now.lines.len() - after - start;
            Some(BranchPatch { branch: number, parent, shared, start, lines: lines.split_off(start), replaced_count })
        };
        changes.filter_map(change).collect()
    }

    /// Restores branches from patches. The caller must rewind the timeline of the current branch.
    pub(super) fn apply_patches(&mut self, changes: &[BranchPatch]) {
        for change in changes {
            let branch = &mut self.branches[change.branch];
            branch.lines.splice(change.start..change.start + change.replaced_count, change.lines.iter().cloned());
            (branch.parent, branch.shared) = (change.parent, change.shared);
            if change.branch != self.current_branch {
                branch.sync_script();
            }
        }
    }

    /// Clamps the times of the executed lines to `now`, in every branch that shares them. `done` is the number of
    /// executed lines.
    ///
    /// A line can run before its stated time: one timed `58+5` does so if tick 58 has fewer than five events. Clamping
    /// keeps the times in order when a new line follows at the current moment.
    pub(in crate::session) fn clamp_executed_lines(&mut self, branch: usize, done: usize, now: Moment) {
        let (mut next, mut done) = (Some(branch), done);
        while let Some(number) = next {
            let branch = &mut self.branches[number];
            let last = done.min(branch.lines.len());
            if branch.lines[..last].iter_mut().fold(false, |changed, line| changed | clamp_time(&mut line.item, now)) {
                branch.sync_script();
            }
            done = done.min(branch.shared);
            next = branch.parent.map(|(parent, _)| parent);
        }
        self.propagate_shared_lines();
    }

    /// Moves a branch's fork back to an earlier moment. `done` is the number of lines executed by then, and only those
    /// lines stay shared with the parent.
    pub(super) fn move_fork_back(&mut self, branch: usize, fork: Moment, done: usize) {
        let Some((parent, _)) = self.branches[branch].parent else { return };
        let shared = if fork == Moment::default() { 0 } else { done };
        self.branches[branch].shared = shared;
        self.branches[branch].parent = Some((parent, fork));
        self.clamp_executed_lines(parent, shared, fork);
    }

    /// After an undo in the current branch, makes children that forked after the undone command fork before it.
    ///
    /// `line_index` and `before` are the line and the moment of that command. `position` is the number of events that
    /// preceded it.
    pub(super) fn move_child_forks_back(&mut self, position: usize, before: Moment, line_index: usize) {
        let current = self.branch();
        let forks_later = |branch: &Branch| {
            let (_, fork) = branch.parent.filter(|(parent, _)| *parent == self.current_branch)?;
            // A fork at the command's own moment moves too if later lines, such as captions, now run at that moment.
            (fork > before
                || fork == before
                    && fork > Moment::default()
                    && current.state_at_moment(fork).next_entry() > branch.shared)
                .then_some(())
        };
        let children = (0..self.branches.len()).filter(|child| forks_later(&self.branches[*child]).is_some());
        let children: Vec<usize> = children.collect();
        if children.is_empty() {
            return;
        }
        let (fork, shared) = self.fork_before(position, line_index);
        for child in &children {
            // Update every child first, because propagating shared lines relies on correct `shared` counts.
            self.branches[*child].shared = shared;
            self.branches[*child].parent = Some((self.current_branch, fork));
        }
        self.clamp_executed_lines(self.current_branch, shared, fork);
        for child in children {
            let lines = self.retime_own_lines(child, self.branches[child].lines.clone());
            self.branches[child].lines = lines;
            self.branches[child].sync_script();
        }
        self.propagate_shared_lines();
    }

    /// Finds a moment for a fork that comes after at most `position` events and at most `line_index` executed lines.
    /// Returns the moment and the number of lines executed by then.
    fn fork_before(&self, mut position: usize, mut line_index: usize) -> (Moment, usize) {
        loop {
            let fork = self.last_moment(position);
            if fork == Moment::default() {
                return (fork, 0);
            }
            let done = self.branch().timeline.state_at(position, fork).next_entry();
            if done <= line_index {
                return (fork, done);
            }
            // A later line, such as a caption, runs at the same moment and would count as shared. Try a fork before the
            // previous command.
            let lines = &self.branch().lines[..line_index];
            let last = lines.iter().rposition(|line| matches!(line.item.what, Statement::Command(_)));
            let Some((command, event)) = last.and_then(|last| Some((last, self.event_of_line(last)?.0))) else {
                return (Moment::default(), 0);
            };
            (position, line_index) = (event, command);
        }
    }

    /// Retimes the branch's own lines in `lines` so that they form a valid `branch` section.
    pub(in crate::session) fn retime_own_lines(&self, branch: usize, mut lines: Vec<BranchLine>) -> Vec<BranchLine> {
        let branch = &self.branches[branch];
        let (parent, fork) = branch.parent.unwrap_or_default();
        let base = match fork == Moment::default() {
            true => fork,
            false => self.branches[parent].state_at_moment(fork).entry_base(),
        };
        let own = &mut lines[branch.shared..];
        let mut items: Vec<ScriptLine> = own.iter().map(|line| line.item.clone()).collect();
        anchor_first_line(&mut items, base, base, fork, self.scenario.settings.manual);
        make_times_monotonic(&mut items, fork);
        own.iter_mut().zip(items).for_each(|(line, item)| line.item = item);
        lines
    }

    /// Whether every branch meets the invariants of this module.
    pub(in crate::session) fn branches_are_consistent(&self) -> bool {
        (0..self.branches.len()).all(|number| {
            let branch = &self.branches[number];
            let words = |lines: &[BranchLine]| lines.iter().map(|line| line.item.clone()).collect::<Vec<_>>();
            let is_normalized = words(&self.retime_own_lines(number, branch.lines.clone())) == words(&branch.lines);
            let shares = match branch.parent {
                None => branch.shared == 0,
                Some((_, fork)) if fork == Moment::default() => branch.shared == 0,
                Some((parent, fork)) => {
                    let (parent, lines) = (&self.branches[parent], &branch.lines[..branch.shared]);
                    parent.state_at_moment(fork).next_entry() == branch.shared
                        && words(lines) == words(&parent.lines[..branch.shared])
                        && !lines.iter().any(|line| clamp_time(&mut line.item.clone(), fork))
                }
            };
            is_normalized && shares
        })
    }

    /// Copies shared lines from parents to children. One pass is enough because parents precede their children.
    fn propagate_shared_lines(&mut self) {
        for number in 1..self.branches.len() {
            let (before, rest) = self.branches.split_at_mut(number);
            let branch = &mut rest[0];
            let Some(parent) = branch.parent.and_then(|(parent, _)| before.get(parent)) else { continue };
            let mut changed = false;
            for (own, inherited) in branch.lines[..branch.shared].iter_mut().zip(&parent.lines) {
                if own.item != inherited.item {
                    own.item = inherited.item.clone();
                    changed = true;
                }
            }
            if changed {
                branch.sync_script();
            }
        }
    }
}

/// Clamps the line's times to `now`. Returns whether any changed.
fn clamp_time(item: &mut ScriptLine, now: Moment) -> bool {
    let end = match &mut item.what {
        Statement::Run(RunLength::To(end)) => Some(end),
        _ => None,
    };
    let mut later = false;
    for moment in item.at.iter_mut().chain(end).filter(|moment| **moment > now) {
        *moment = now;
        later = true;
    }
    later
}
