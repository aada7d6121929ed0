//! How far a run has followed its scenario, and whether the user has departed from it.

use crate::engine::sim::{Command, Moment};
use crate::scenario::Statement;
use crate::session::Session;

impl Session {
    /// Whether the cursor is past the scenario's last line in both this run and the comparison run.
    pub(crate) fn is_past_last_line(&self) -> bool {
        let mut remaining = self.branch().lines.iter().skip(self.cursor.state.next_entry());
        remaining.all(|line| line.is_manual) && self.comparison().is_none_or(Session::is_past_last_line)
    }

    pub(crate) fn branch_index(&self) -> usize {
        self.current_branch
    }

    /// Returns the tick of the next event after the cursor.
    pub(crate) fn next_event_tick(&self) -> Option<u64> {
        self.next_tick(self.cursor.position)
    }

    /// Whether the user has given a command in the current branch.
    pub(crate) fn has_manual_commands(&self) -> bool {
        self.branch().lines.iter().any(|line| line.is_manual)
    }

    /// Whether the user has undone one of the scenario's own commands.
    pub(crate) fn has_undone_written_command(&self) -> bool {
        self.undone.iter().any(|undone| {
            let command = Statement::Command(undone.command().clone());
            let loaded = self.scenario.body.iter().filter(|item| item.what == command).count();
            loaded > self.branch().lines.iter().filter(|line| line.item.what == command).count()
        })
    }

    /// Iterates over the scenario's own commands in the current branch.
    pub(crate) fn written_commands(&self) -> impl Iterator<Item = &Command> {
        self.branch().lines.iter().filter_map(|line| match &line.item.what {
            Statement::Command(command) if !line.is_manual => Some(command),
            _ => None,
        })
    }

    /// Returns the number of evaluated expectations. Much cheaper than [`Session::expectations`].
    pub(crate) fn verdict_count(&self) -> usize {
        self.branch().verdicts.len() + self.comparison().map_or(0, Session::verdict_count)
    }

    /// Whether an `expect` or `run until` line of either run has yet to be evaluated.
    pub(crate) fn has_lines_to_judge(&self) -> bool {
        let mut remaining = self.branch().lines.iter().skip(self.branch().timeline.frontier().next_entry());
        remaining.any(|line| {
            !matches!(
                line.item.what,
                Statement::Command(_)
                    | Statement::Run(_)
                    | Statement::Caption(_)
                    | Statement::Prompt(_)
                    | Statement::Comment(_)
            )
        }) || self.comparison().is_some_and(Session::has_lines_to_judge)
    }

    /// Performs one step of [`Session::play_out`]. Returns false once neither run can advance through its script.
    pub(crate) fn simulate_step(&mut self) -> bool {
        let beside = self.comparison.as_mut().is_some_and(|other| other.session.simulate_step());
        let branch = self.branch_mut();
        (branch.timeline.frontier().next_entry() < branch.lines.len() && branch.advance(Moment::END)) || beside
    }
}
