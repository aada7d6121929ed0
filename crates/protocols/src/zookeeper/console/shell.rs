//! The `zkCli` shell. It answers local commands itself and starts a task for commands that need a server.

use super::command::{ZkCommand, ZkCommandError};
use super::definition::Execution;
use super::task::{ConsoleTask, TaskAction};
use crate::zookeeper::tree::{Stat, Text, WatchMode};
use rpds::VectorSync;

/// The output of a command.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct ConsoleOutput {
    /// The output without the stat.
    pub text: String,
    pub stat: Option<Stat>,
}

impl ConsoleOutput {
    /// Creates output without a stat.
    pub fn text(text: impl Into<String>) -> Self {
        Self { text: text.into(), stat: None }
    }

    /// Returns all output lines, including the stat without its timestamps.
    pub fn lines(&self) -> Vec<String> {
        let mut lines: Vec<String> = self.text.lines().map(str::to_owned).collect();
        if let Some(stat) = self.stat {
            lines.extend([
                format!("cZxid = {:#x}", stat.czxid),
                format!("mZxid = {:#x}", stat.mzxid),
                format!("pZxid = {:#x}", stat.pzxid),
                format!("cversion = {}", stat.cversion),
                format!("dataVersion = {}", stat.version),
                format!("aclVersion = {}", stat.aversion),
                format!("ephemeralOwner = {:#x}", stat.ephemeral_owner),
                format!("dataLength = {}", stat.data_length),
                format!("numChildren = {}", stat.num_children),
            ]);
        }
        lines
    }
}

/// The state of one `zkCli` shell. Cloning takes constant time.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Console {
    /// The command history.
    pub(super) lines: VectorSync<Text>,
    /// The default mode of `addWatch`. As in ZooKeeper 3.8, it is the mode that was last given.
    pub(super) mode: WatchMode,
}

/// The action that results from an entered line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ConsoleAction {
    /// The command finished locally with this output.
    Printed(ConsoleOutput),
    /// A task has started. Holds its first request, or its output if it has already failed.
    Begun(Box<ConsoleTask>, TaskAction),
    /// Authenticate with these `user:password` credentials.
    Show(Text),
    /// Authenticate with an unknown scheme, which the server will reject.
    ShowUnknown,
    /// Close the session and print this output.
    Close(ConsoleOutput),
    /// Close the current session and open a new one.
    Connect,
    /// The named `zkCli` command is not supported.
    LeftOut(String),
    /// Like [`ConsoleAction::Connect`], with a new connection string.
    ConnectTo(Text),
}

impl ConsoleAction {
    pub(super) fn print(text: impl Into<String>) -> Self {
        Self::Printed(ConsoleOutput::text(text))
    }
}

impl Default for Console {
    fn default() -> Self {
        Self { lines: VectorSync::new_sync(), mode: WatchMode::Recursive }
    }
}

impl Console {
    /// Handles an entered line. If `is_closed` is set, the session has ended and no request can be sent.
    pub fn type_line(&mut self, line: &str, is_closed: bool) -> ConsoleAction {
        // Keep `multi` out of the history to match `zkCli`, which has no such command.
        if !line.trim_start().starts_with("multi ") {
            self.lines.push_back_mut(line.into());
        }
        self.run(line, is_closed)
    }

    pub(super) fn run(&mut self, line: &str, is_closed: bool) -> ConsoleAction {
        let (mut command, warnings) = match ZkCommand::read(line) {
            Ok((command, warnings)) if !is_closed || !command.definition().needs_session => (command, warnings),
            Err(ZkCommandError::Said(lines)) if !is_closed => return ConsoleAction::print(lines.join("\n")),
            Err(ZkCommandError::LeftOut(name)) if !is_closed => return ConsoleAction::LeftOut(name),
            _ => return ConsoleAction::print("Not connected"),
        };
        let definition = command.definition();
        (definition.apply_defaults)(&mut command, self);
        match definition.execution {
            Execution::Local(run) => run(&command, self, is_closed),
            Execution::Remote(_) => {
                let (task, action) = ConsoleTask::begin(command, warnings);
                ConsoleAction::Begun(Box::new(task), action)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prints_the_history_without_a_session() {
        let mut console = Console::default();
        console.type_line("ls /", true);
        let output = console.type_line("history", true);
        assert_eq!(output, ConsoleAction::Printed(ConsoleOutput::text("0 - ls /\n1 - history\nNot connected")));
    }
}
