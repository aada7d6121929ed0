//! The budget of a puzzle: `ask "Let green win." drops 1 delays 1 by 100`.

use super::cursor::{ColumnError, ParseResult, TokenCursor};
use super::error::{ExpectedInput, Problem, Quantity};
use super::limits::MAX_EDITS;
use super::{Ask, AskKind, Bilingual, Obstacle, Scenario, Statement};
use paxos_engine::node::NodeId;
use paxos_engine::sim::{Command, MAX_SPAN_TICKS, Mishap};
use std::fmt;

pub(super) const IMPOSSIBLE: &str = "impossible";

/// A kind of move in a puzzle.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum EditKind {
    Drop,
    Delay,
    Crash,
    /// A server that is up crashes first.
    Restart,
    Wipe,
    Pause,
    /// Isolates a server.
    Cut,
}

impl EditKind {
    pub const ALL: [Self; 7] =
        [Self::Drop, Self::Delay, Self::Crash, Self::Restart, Self::Wipe, Self::Pause, Self::Cut];

    /// Returns the kind's word in a budget.
    pub fn word(self) -> &'static str {
        ["drops", "delays", "crashes", "restarts", "wipes", "pauses", "cuts"][self as usize]
    }

    /// Returns `None` for a command that no puzzle allows.
    pub fn of(command: &Command) -> Option<Self> {
        Some(match command {
            _ if let Some((_, Mishap::Loss)) = command.awaited() => Self::Drop,
            _ if let Some((_, Mishap::Delay(_))) = command.awaited() => Self::Delay,
            Command::Drop(_) => Self::Drop,
            Command::Crash(_) => Self::Crash,
            Command::Restart(_) => Self::Restart,
            Command::Wipe(_) => Self::Wipe,
            Command::Pause { .. } => Self::Pause,
            Command::Isolate(_) => Self::Cut,
            _ => return None,
        })
    }

    /// Returns the node that an edit strikes. A drop and a delay have none.
    pub fn victim(command: &Command) -> Option<NodeId> {
        match command {
            Command::Crash(node) | Command::Restart(node) | Command::Wipe(node) | Command::Isolate(node) => Some(*node),
            Command::Pause { node, .. } => Some(*node),
            _ => None,
        }
    }

    /// Returns the word before the longest time, if edits of this kind have one.
    fn preposition(self) -> Option<(&'static str, &'static [ExpectedInput])> {
        match self {
            Self::Delay => Some(("by", &[ExpectedInput::Word("by")])),
            Self::Pause => Some(("for", &[ExpectedInput::Word("for")])),
            _ => None,
        }
    }
}

/// How many edits of each kind a puzzle allows.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct EditBudget {
    counts: [u32; EditKind::ALL.len()],
    /// The longest delay and the longest pause, at the places of those kinds.
    ticks: [u32; EditKind::ALL.len()],
}

impl EditBudget {
    /// Returns the least budget for these commands, or `None` if one of them is no edit.
    pub fn of<'a>(commands: impl IntoIterator<Item = &'a Command>) -> Option<Self> {
        let mut budget = Self::default();
        for command in commands {
            let kind = EditKind::of(command)? as usize;
            let ticks = match command {
                Command::Pause { ticks, .. } => *ticks,
                _ if let Some((_, Mishap::Delay(ticks))) = command.awaited() => ticks,
                _ => 0,
            };
            budget.counts[kind] += 1;
            budget.ticks[kind] = budget.ticks[kind].max(ticks);
        }
        Some(budget)
    }

    /// Allows `count` edits of a kind. `ticks` is the longest delay or pause.
    pub fn allow(&mut self, kind: EditKind, count: u32, ticks: u32) {
        self.counts[kind as usize] = count;
        self.ticks[kind as usize] = ticks;
    }

    pub fn count(&self, kind: EditKind) -> u32 {
        self.counts[kind as usize]
    }

    /// Returns the longest delay or pause.
    pub fn ticks(&self, kind: EditKind) -> u32 {
        self.ticks[kind as usize]
    }

    pub fn total(&self) -> u32 {
        self.counts.iter().sum()
    }

    /// Iterates over the kinds of which the budget has at least one.
    pub fn kinds(&self) -> impl Iterator<Item = EditKind> {
        EditKind::ALL.into_iter().filter(|kind| self.count(*kind) > 0)
    }

    /// Whether it allows an edit that strikes a node, and not a message.
    pub fn has_faults(&self) -> bool {
        self.kinds().any(|kind| !matches!(kind, EditKind::Drop | EditKind::Delay))
    }

    /// Returns the command that an edit of this kind gives a node. Clients can only be paused.
    pub fn command(&self, kind: EditKind, node: NodeId) -> Option<Command> {
        Some(match kind {
            EditKind::Pause => Command::Pause { node, ticks: self.ticks(kind) },
            _ if node.is_client() => return None,
            EditKind::Drop | EditKind::Delay => return None,
            EditKind::Crash => Command::Crash(node),
            EditKind::Restart => Command::Restart(node),
            EditKind::Wipe => Command::Wipe(node),
            EditKind::Cut => Command::Isolate(node),
        })
    }

    /// Returns what is left, or `None` if `used` exceeds this budget.
    pub fn without(mut self, used: &Self) -> Option<Self> {
        for kind in used.kinds() {
            (used.ticks(kind) <= self.ticks(kind)).then_some(())?;
            self.counts[kind as usize] = self.count(kind).checked_sub(used.count(kind))?;
        }
        Some(self)
    }

    /// Parses pairs such as `drops 2`, in any order, up to the first other word.
    pub(super) fn read(rest: &mut TokenCursor<'_>) -> ParseResult<Self> {
        let mut budget = Self::default();
        loop {
            let column = rest.column();
            let Some(kind) = EditKind::ALL.into_iter().find(|kind| rest.accept(kind.word())) else { return Ok(budget) };
            if budget.count(kind) > 0 {
                return Err(ColumnError { column, problem: Problem::AllowedTwice(kind.word()) });
            }
            let count = number(rest, Quantity::Moves, MAX_EDITS)?;
            let mut ticks = 0;
            if let Some((word, expected)) = kind.preposition() {
                rest.require(word, expected)?;
                ticks = number(rest, Quantity::SpanEnd, MAX_SPAN_TICKS)?;
            }
            budget.allow(kind, count, ticks);
        }
    }
}

fn number(rest: &mut TokenCursor<'_>, quantity: Quantity, high: u32) -> ParseResult<u32> {
    rest.word(&[ExpectedInput::Number])?.small_number(quantity, 1, high)
}

/// Writes the budget as a scenario states it.
impl fmt::Display for EditBudget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, kind) in self.kinds().enumerate() {
            write!(f, "{}{} {}", if index > 0 { " " } else { "" }, kind.word(), self.count(kind))?;
            if let Some((word, _)) = kind.preposition() {
                write!(f, " {word} {}", self.ticks(kind))?;
            }
        }
        Ok(())
    }
}

impl Statement {
    /// Returns the budget, if this line sets a puzzle.
    pub fn budget(&self) -> Option<EditBudget> {
        let Self::Ask(Ask { kind: AskKind::Puzzle { budget, .. }, .. }) = self else { return None };
        Some(*budget)
    }
}

impl Scenario {
    /// Whether the scenario is an exercise whose moves are edits of the flow.
    pub fn is_puzzle(&self) -> bool {
        self.body.iter().any(|line| line.what.budget().is_some())
    }

    /// Returns the reasons among which a player chooses after *It can't be done*.
    pub fn obstacles(&self) -> impl Iterator<Item = &Obstacle> {
        self.body.iter().filter_map(|line| if let Statement::Obstacle(it) = &line.what { Some(it) } else { None })
    }

    /// Returns the text that a puzzle shows once it is solved.
    pub fn takeaway(&self) -> Option<&Bilingual> {
        let mut puzzle = self.body.iter().skip_while(|line| line.what.budget().is_none());
        puzzle.find_map(|line| if let Statement::Because(text) = &line.what { Some(text) } else { None })
    }
}
