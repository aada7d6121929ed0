//! The `zkCli` shell. It answers local commands itself and starts a task for commands that need a server.

use super::command::{ZkCommand, ZkCommandError};
use super::options::words;
use super::task::{ConsoleTask, TaskAction};
use crate::protocols::zookeeper::tree::{Stat, Text, WatchMode};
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
    lines: VectorSync<Text>,
    /// The default mode of `addWatch`. As in ZooKeeper 3.8, it is the mode that was last given.
    mode: WatchMode,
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

impl Default for Console {
    fn default() -> Self {
        Self { lines: VectorSync::new_sync(), mode: WatchMode::Recursive }
    }
}

impl Console {
    /// Handles an entered line. If `is_closed` is set, the session has ended and no request can be sent.
    pub fn type_line(&mut self, line: &str, is_closed: bool) -> ConsoleAction {
        // `zkCli` has no `multi` command, so its history never contains one.
        if !line.trim_start().starts_with("multi ") {
            self.lines.push_back_mut(line.into());
        }
        self.run(line, is_closed)
    }

    fn run(&mut self, line: &str, is_closed: bool) -> ConsoleAction {
        let (command, warnings) = match ZkCommand::read(line) {
            Ok((ZkCommand::Connect, _)) => return ConsoleAction::Connect,
            Ok((ZkCommand::ConnectTo(hosts), _)) => return ConsoleAction::ConnectTo(hosts),
            Ok((ZkCommand::Redo(number), _)) => return self.redo(number, is_closed),
            // `zkCli` checks the connection only after it has printed the history.
            Ok((ZkCommand::History, _)) if is_closed => {
                return ConsoleAction::Printed(ConsoleOutput::text(self.history() + "\nNot connected"));
            }
            _ if is_closed => return ConsoleAction::Printed(ConsoleOutput::text("Not connected")),
            Err(ZkCommandError::Said(lines)) => return ConsoleAction::Printed(ConsoleOutput::text(lines.join("\n"))),
            Err(ZkCommandError::LeftOut(name)) => return ConsoleAction::LeftOut(name),
            Ok(read) => read,
        };
        match command {
            ZkCommand::Close => ConsoleAction::Close(ConsoleOutput::default()),
            ZkCommand::History => ConsoleAction::Printed(ConsoleOutput::text(self.history())),
            ZkCommand::AddAuth { scheme, auth } => match scheme.as_str() {
                "digest" => ConsoleAction::Show(auth.into()),
                "ip" => ConsoleAction::Printed(ConsoleOutput::default()),
                _ => ConsoleAction::ShowUnknown,
            },
            command => {
                let (task, next) = ConsoleTask::begin(self.with_mode(command), warnings);
                ConsoleAction::Begun(Box::new(task), next)
            }
        }
    }

    fn with_mode(&mut self, command: ZkCommand) -> ZkCommand {
        let ZkCommand::AddWatch { path, mode } = command else { return command };
        self.mode = mode.unwrap_or(self.mode);
        ZkCommand::AddWatch { path, mode: Some(self.mode) }
    }

    fn history(&self) -> String {
        let first = self.lines.len().saturating_sub(11);
        let lines = self.lines.iter().enumerate().skip(first);
        lines.map(|(number, line)| format!("{number} - {line}")).collect::<Vec<_>>().join("\n")
    }

    fn redo(&mut self, number: usize, is_closed: bool) -> ConsoleAction {
        let now = self.lines.len() - 1;
        let Some(line) = self.lines.get(number).filter(|_| number < now).cloned() else {
            return ConsoleAction::Printed(ConsoleOutput::text("Command index out of range"));
        };
        if words(&line).first().is_some_and(|name| name == "redo") {
            return ConsoleAction::Printed(ConsoleOutput::text("No redoing redos"));
        }
        self.lines.set_mut(now, line.clone());
        match self.run(&line, is_closed) {
            // `zkCli` checks the connection again after the repeated command.
            ConsoleAction::Close(_) => ConsoleAction::Close(ConsoleOutput::text("Not connected")),
            typed => typed,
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
