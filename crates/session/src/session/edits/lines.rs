//! Writes an edit as scenario lines.

use super::Edit;
use super::trial::Baseline;
use crate::scenario::{MAX_TICK, ScriptLine, Statement, format_item};
use crate::session::RunHistory;
use crate::session::branches::BranchTree;
use crate::session::branches::branch::{Branch, BranchLine};
use crate::session::branches::undo::retime_after_removal;
use crate::session::history::commands::RunCommand;
use paxos_engine::node::NodeId;
use paxos_engine::sim::{
    AwaitedMessage, Command, CommandError, MAX_SPAN_TICKS, MessageName, Moment, Pacing, RunLength,
};

/// A message counts as early if one of this many first events sends it.
const EARLY_EVENTS: usize = 256;
/// A line waits this many events for a later message, so that it still finds it if another edit moves it a little.
const LEAD_EVENTS: usize = 48;

pub(super) type Lines = Vec<BranchLine>;

pub(super) fn gone() -> CommandError {
    CommandError::Refused("the run has changed".to_owned())
}

impl Baseline {
    /// Returns the lines of the edited run, and the command that the edit is about.
    pub(in crate::session) fn lines_with(&self, edit: &Edit) -> Result<(Lines, Command), CommandError> {
        if self.run.pacing != Pacing::Timed {
            return self.steps_with(edit);
        }
        let base = &*self.run;
        let history = base.history();
        let commands = history.commands();
        let of_line = |line: usize| commands.iter().find(|it| it.line == line).ok_or_else(gone);
        let removed = |it: &RunCommand<'_>| (self.without(base, &[it.line]), it.command.clone());
        match edit {
            Edit::Drop(id) => self.with_waiting(base.lines.clone(), *id, &Command::Lose),
            Edit::Restore(id) => commands.iter().find(|it| it.drops(*id)).map(removed).ok_or_else(gone),
            Edit::Delay(id, 0) => commands.iter().find(|it| it.delay_of(*id).is_some()).map(removed).ok_or_else(gone),
            Edit::Delay(id, ticks) => {
                let delay = |message| Command::Delay(message, (*ticks).min(MAX_SPAN_TICKS));
                let old: Vec<_> = commands.iter().filter(|it| it.delay_of(*id).is_some()).map(|it| it.line).collect();
                self.with_waiting(self.without(base, &old), *id, &delay)
            }
            Edit::CrashAfter(id) => self.with_crash_after(*id),
            Edit::Add(0, command) if command.awaited().is_some() => {
                Ok((with_first(base.lines.clone(), command.clone()), command.clone()))
            }
            Edit::Add(tick, command) => Ok((with_at(base.clone(), *tick, command)?, command.clone())),
            Edit::Move(line, tick) => {
                let (lines, command) = removed(of_line(*line)?);
                Ok((with_at(self.resumed_with(lines), *tick, &command)?, command))
            }
            Edit::Remove(line) => Ok(removed(of_line(*line)?)),
        }
    }

    /// A crash ends a connection with all that is on it, so there the sender lives until the message has arrived.
    fn with_crash_after(&self, id: u32) -> Result<(Lines, Command), CommandError> {
        let history = self.run.history();
        let kept = history.message(id).ok_or_else(gone)?;
        let is_on_connection = kept.name.label.kind.is_on_connection(self.run.timeline.protocol());
        let arrival = kept.end.as_ref().filter(|end| is_on_connection && end.lost.is_none());
        let tick = arrival.map_or(kept.sent.tick, |end| end.moment.tick) + 1;
        let end = history.moments().partition_point(|moment| moment.tick < tick);
        let mut lines = self.run.lines.clone();
        let commands = history.commands();
        for other in (history.sent_before(kept.sent_by) as u32..history.sent_before(end) as u32).filter(|it| *it != id)
        {
            let is_sibling = history
                .message(other)
                .is_some_and(|it| it.name.from == kept.name.from && !(is_on_connection && it.name.to == kept.name.to));
            if is_sibling && !commands.iter().any(|it| it.drops(other)) {
                lines = self.with_waiting(lines, other, &Command::Lose)?.0;
            }
        }
        let crash = Command::Crash(kept.name.from);
        Ok((with_at(self.resumed_with(lines), tick, &crash)?, crash))
    }

    /// Adds a `lose` or a `delay`, and returns its command too. For an early message, it stands at the start of the
    /// run. For a later one, it stands shortly before the message, so that the run is played again only from there.
    fn with_waiting(
        &self,
        lines: Lines,
        id: u32,
        command_for: &dyn Fn(AwaitedMessage) -> Command,
    ) -> Result<(Lines, Command), CommandError> {
        let history = self.run.history();
        let sent_by = history.message(id).ok_or_else(gone)?.sent_by;
        let tick = if sent_by < EARLY_EVENTS { 0 } else { history.moments()[sent_by - LEAD_EVENTS].tick };
        let position = history.moments().partition_point(|moment| moment.tick < tick);
        let command = command_for(awaited(history, id, position).ok_or_else(gone)?);
        let lines = match tick {
            0 => with_first(lines, command.clone()),
            _ => with_at(self.resumed_with(lines), tick, &command)?,
        };
        Ok((lines, command))
    }

    /// Rewrites each `drop`, and each `hold` with its `release`, that the edit has made miss its message. They become
    /// `lose` and `delay`, which follow that message. Returns `None` if there is none.
    pub(in crate::session) fn with_stranded_lines_following(&self, edited: &Branch) -> Option<Lines> {
        // The lines of a puzzle are locked.
        edited.history().impossible().next().filter(|_| edited.budget().is_none() && edited.pacing == Pacing::Timed)?;
        let history = self.run.history();
        let after = edited.history().commands();
        let before = history.commands();
        let worked = |command: &Command| before.iter().find(|it| it.command == command && it.message.is_some());
        let release_of = |name: MessageName| after.iter().find(|it| *it.command == Command::Release(name));
        let mut stranded = Vec::new();
        let mut followers = Vec::new();
        for line in after.iter().filter(|it| edited.history().is_impossible(it.event)) {
            let Some(old) = worked(line.command) else { continue };
            let message = awaited(history, old.message?, 0)?;
            match *line.command {
                Command::Drop(_) => followers.push(Command::Lose(message)),
                Command::Hold(name)
                    if let Some((old_end, end)) = worked(&Command::Release(name)).zip(release_of(name)) =>
                {
                    let ticks = history.moments()[old_end.event].tick.saturating_sub(history.moments()[old.event].tick);
                    followers.push(Command::Delay(message, ticks.clamp(1, MAX_SPAN_TICKS.into()) as u32));
                    stranded.push(end.line);
                }
                _ => continue,
            }
            stranded.push(line.line);
        }
        stranded.sort_unstable();
        stranded.dedup();
        let lines = (!stranded.is_empty()).then(|| self.without(edited, &stranded))?;
        Some(followers.into_iter().fold(lines, with_first))
    }

    pub(super) fn as_comment(&self, line: &BranchLine) -> BranchLine {
        entered(None, Statement::Comment(format_item(&line.item, self.run.event_index.presentation.names)))
    }

    /// Returns the branch's lines without these executed commands, whose indices must be sorted.
    pub(in crate::session) fn without(&self, branch: &Branch, indices: &[usize]) -> Lines {
        let mut lines = branch.lines.clone();
        for index in indices.iter().copied().rev() {
            let Some((position, before)) = branch.event_of_line(index) else { continue };
            let line = lines.remove(index);
            shift_events(&mut lines[index..], before, -1);
            let base = branch.timeline.state_at(position, before).entry_base();
            if let Some(next) = lines[index..].iter_mut().find(|next| !matches!(next.item.what, Statement::Comment(_)))
            {
                retime_after_removal(&mut next.item, base, before, false);
            }
            // The author's captions may be false from here on. A line of the user's says so, in links too.
            let is_narrated = lines[index..].iter().any(|later| later.item.what.shown_text().is_some());
            if is_narrated && !line.is_manual && !self.is_draft {
                lines.insert(index, self.as_comment(&line));
            }
        }
        lines
    }
}

/// Names a message for a command that comes after `position` events.
pub(super) fn awaited(history: RunHistory<'_>, id: u32, position: usize) -> Option<AwaitedMessage> {
    let mut awaited = AwaitedMessage::next_like(&history.message(id)?.name);
    let earlier = (history.sent_before(position) as u32..id).filter_map(|earlier| history.message(earlier));
    let earlier = earlier.filter(|trace| awaited.matches(&trace.name)).count();
    awaited.occurrence += earlier as u32;
    Some(awaited)
}

pub(super) fn entered(at: Option<Moment>, what: Statement) -> BranchLine {
    BranchLine { item: ScriptLine { at, what, line: 0 }, is_manual: true, interrupted_run: None, is_settled: false }
}

impl Baseline {
    /// Returns the run with these commands before the events of a tick. It leaves out an impossible one.
    pub(in crate::session) fn resumed_with_commands(&self, tick: u64, commands: &[Command]) -> Branch {
        // Each command goes before those that the tick has already.
        commands.iter().rev().fold(Branch::clone(&self.run), |branch, command| {
            with_at(branch.clone(), tick, command).map_or(branch, |lines| self.resumed_with(lines))
        })
    }

    /// Returns the lines with a crash of a node, and its restart right after that.
    pub(in crate::session) fn lines_with_reboot(&self, tick: u64, node: NodeId) -> Result<Lines, CommandError> {
        let mut lines = with_at(Branch::clone(&self.run), tick, &Command::Crash(node))?;
        let is_new = |(index, line): &(usize, &BranchLine)| {
            line.is_manual && self.run.lines.get(*index).is_none_or(|old| old.item != line.item)
        };
        let (index, crash) = lines.iter().enumerate().find(is_new).ok_or_else(gone)?;
        let crash = crash.item.at.ok_or_else(gone)?;
        shift_events(&mut lines[index + 1..], crash, 1);
        let after = Moment { events: crash.events + 1, ..crash };
        lines.insert(index + 1, entered(Some(after), Statement::Command(Command::Restart(node))));
        Ok(lines)
    }
}

/// Adds a `lose` or `delay` before any message is sent, and after the earlier ones.
fn with_first(mut lines: Lines, command: Command) -> Lines {
    let waits = |line: &&BranchLine| {
        line.item.at == Some(Moment::default())
            && matches!(&line.item.what, Statement::Command(command) if command.awaited().is_some())
    };
    let index = lines.iter().take_while(waits).count();
    shift_events(&mut lines[index..], Moment::default(), 1);
    lines.insert(index, entered(Some(Moment::default()), Statement::Command(command)));
    lines
}

/// Adds a command before the events of a tick. In tick 0 it comes last, so that each `lose` and `delay` is in place.
fn with_at(branch: Branch, tick: u64, command: &Command) -> Result<Lines, CommandError> {
    let mut tree = BranchTree::of_branch(branch);
    tree.seek(if tick == 0 { Moment::after_tick(0) } else { Moment::at_tick(tick.min(MAX_TICK)) });
    let now = tree.cursor().moment;
    let index = tree.cursor().state.next_entry();
    tree.cursor().state.refusal(command).map_or(Ok(()), Err)?;
    tree.clamp_past(now);
    let mut lines = tree.lines_with(Statement::Command(command.clone()), true);
    shift_events(&mut lines[index + 1..], now, 1);
    Ok(lines)
}

/// Keeps lines beside their events when an event is added or removed at `moment`.
fn shift_events(lines: &mut [BranchLine], moment: Moment, by: i32) {
    for ScriptLine { at, what, .. } in lines.iter_mut().map(|line| &mut line.item) {
        let end = if let Statement::Run(RunLength::To(end)) = what { Some(end) } else { None };
        for later in at.iter_mut().chain(end).filter(|later| later.tick == moment.tick && later.events > moment.events)
        {
            later.events = later.events.saturating_add_signed(by);
        }
    }
}
