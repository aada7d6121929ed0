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

use super::BranchTree;
use super::branch::{Branch, BranchLine};
use crate::scenario::{ScriptLine, Statement};
use paxos_engine::sim::{MANUAL_PACE_TICKS, Moment, RunLength};

/// The data that redo needs to restore a branch that undo has changed.
#[derive(Clone, Debug)]
pub(super) struct BranchPatch {
    branch: usize,
    parent: Option<(usize, Moment)>,
    shared: usize,
    /// The index at which `lines` replace the next `replaced_count` lines.
    start: usize,
    lines: Vec<BranchLine>,
    replaced_count: usize,
}

/// The parent, shared line count and lines of every branch.
pub(super) type Outlines = Vec<(Option<(usize, Moment)>, usize, Vec<BranchLine>)>;

impl BranchTree {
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
            if change.branch != self.current {
                branch.sync_entries();
            }
        }
    }

    /// Clamps the times of the lines before the cursor to `now`.
    pub fn clamp_past(&mut self, now: Moment) {
        self.clamp_executed_lines(self.current, self.cursor.state.next_entry(), now);
    }

    /// Clamps the times of the executed lines to `now`, in every branch that shares them. `done` is the number of
    /// executed lines.
    ///
    /// A line can run before its stated time: one timed `58+5` does so if tick 58 has fewer than five events. Clamping
    /// keeps the times in order when a new line follows at the current moment.
    pub(super) fn clamp_executed_lines(&mut self, branch: usize, done: usize, now: Moment) {
        let (mut next, mut done) = (Some(branch), done);
        while let Some(number) = next {
            let branch = &mut self.branches[number];
            let last = done.min(branch.lines.len());
            if branch.lines[..last].iter_mut().fold(false, |changed, line| changed | clamp_time(&mut line.item, now)) {
                branch.sync_entries();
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
            let Some((_, fork)) = branch.parent.filter(|(parent, _)| *parent == self.current) else { return false };
            // A fork at the command's own moment moves too if later lines, such as captions, now run at that moment.
            let runs_more = || fork > Moment::default() && current.state_at_moment(fork).next_entry() > branch.shared;
            fork > before || fork == before && runs_more()
        };
        let children: Vec<_> = (0..self.branches.len()).filter(|child| forks_later(&self.branches[*child])).collect();
        if children.is_empty() {
            return;
        }
        let (fork, shared) = self.fork_before(position, line_index);
        for child in &children {
            // Update every child first, because propagating shared lines relies on correct `shared` counts.
            self.branches[*child].shared = shared;
            self.branches[*child].parent = Some((self.current, fork));
        }
        self.clamp_executed_lines(self.current, shared, fork);
        for child in children {
            let lines = self.retime_own_lines(child, self.branches[child].lines.clone());
            self.branches[child].lines = lines;
            self.branches[child].sync_entries();
        }
        self.propagate_shared_lines();
    }

    /// Finds a moment for a fork that comes after at most `position` events and at most `line_index` executed lines.
    /// Returns the moment and the number of lines executed by then.
    fn fork_before(&self, mut position: usize, mut line_index: usize) -> (Moment, usize) {
        loop {
            let fork = self.branch().last_moment(position);
            if fork == Moment::default() {
                return (fork, 0);
            }
            let done = self.branch().timeline.state_at(position, fork).next_entry();
            if done <= line_index {
                return (fork, done);
            }
            // A later line, such as a caption, runs at the same moment and would count as shared. Try a fork before the
            // previous command.
            let last = self.branch().commands().map(|(index, _)| index).rfind(|index| *index < line_index);
            let Some((command, event)) = last.and_then(|last| Some((last, self.branch().event_of_line(last)?.0)))
            else {
                return (Moment::default(), 0);
            };
            (position, line_index) = (event, command);
        }
    }

    /// Retimes the branch's own lines in `lines` so that they form a valid `branch` section.
    pub fn retime_own_lines(&self, branch: usize, mut lines: Vec<BranchLine>) -> Vec<BranchLine> {
        let branch = &self.branches[branch];
        let (parent, fork) = branch.parent.unwrap_or_default();
        let base = match fork == Moment::default() {
            true => fork,
            false => self.branches[parent].state_at_moment(fork).entry_base(),
        };
        let own = &mut lines[branch.shared..];
        let mut items: Vec<ScriptLine> = own.iter().map(|line| line.item.clone()).collect();
        anchor_first_line(&mut items, base, base, fork, self.is_manual);
        make_times_monotonic(&mut items, fork);
        own.iter_mut().zip(items).for_each(|(line, item)| line.item = item);
        lines
    }

    /// Whether every branch meets the invariants of this module.
    pub fn is_consistent(&self) -> bool {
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
                branch.sync_entries();
            }
        }
    }
}

/// Adjusts the lines so that their times never decrease, as the parser requires. `reached` is the earliest allowed
/// time.
///
/// Undo can leave a line timed before its predecessor. Such a line moves to right after the predecessor, and a `run`
/// line keeps its end time.
pub(super) fn make_times_monotonic(items: &mut [ScriptLine], mut reached: Moment) {
    for item in items {
        if let (Some(at), Statement::Run(RunLength::Ticks(ticks))) = (item.at.filter(|at| *at < reached), &item.what) {
            let end = Moment::at_tick(at.tick.saturating_add(*ticks));
            (item.at, item.what) = (None, Statement::Run(RunLength::To(end)));
        }
        item.at = item.at.map(|at| at.max(reached));
        if let Statement::Run(RunLength::To(moment)) = &mut item.what {
            *moment = reached.max(*moment);
        }
        reached = item.reaches(reached);
    }
}

/// Gives a branch's untimed first line an explicit time, no earlier than the fork.
///
/// Does nothing unless `base`, the moment at which the preceding line ended, is before the fork. `start` is the moment
/// from which durations count.
pub(super) fn anchor_first_line(items: &mut [ScriptLine], base: Moment, start: Moment, fork: Moment, manual: bool) {
    let first = items.iter_mut().find(|item| !matches!(item.what, Statement::Comment(_)));
    let Some(first) = first.filter(|first| first.at.is_none() && base < fork) else { return };
    let after = |ticks: u64| Moment::at_tick(start.tick.saturating_add(ticks)).max(fork);
    match &mut first.what {
        Statement::Run(RunLength::To(_)) => {}
        Statement::Run(RunLength::Ticks(ticks)) => first.what = Statement::Run(RunLength::To(after(*ticks))),
        Statement::Command(_) if manual => first.at = Some(after(MANUAL_PACE_TICKS)),
        _ => first.at = Some(fork),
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
