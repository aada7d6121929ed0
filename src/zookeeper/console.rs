//! The `zkCli` shell. It answers local commands itself and starts a task for commands that need a server.

use super::command::{Command, Refused};
use super::options::words;
use super::task::{Next, Task};
use crate::tree::{Mode, Stat, Text};
use rpds::VectorSync;

/// The output of a command.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Printed {
    /// The output without the stat.
    pub text: String,
    pub stat: Option<Stat>,
}

impl Printed {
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
    mode: Mode,
}

/// The action that results from an entered line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Typed {
    /// The command finished locally with this output.
    Printed(Printed),
    /// A task has started. Holds its first request, or its output if it has already failed.
    Begun(Box<Task>, Next),
    /// Authenticate with these `user:password` credentials.
    Show(Text),
    /// Authenticate with an unknown scheme, which the server will reject.
    ShowUnknown,
    /// Close the session and print this output.
    Close(Printed),
    /// Close the current session and open a new one.
    Connect,
    /// The named `zkCli` command is not supported.
    LeftOut(String),
    /// Like [`Typed::Connect`], with a new connection string.
    ConnectTo(Text),
}

impl Default for Console {
    fn default() -> Self {
        Self { lines: VectorSync::new_sync(), mode: Mode::Recursive }
    }
}

impl Console {
    /// Handles an entered line. If `is_closed` is set, the session has ended and no request can be sent.
    pub fn type_line(&mut self, line: &str, is_closed: bool) -> Typed {
        // `zkCli` has no `multi` command, so its history never contains one.
        if !line.trim_start().starts_with("multi ") {
            self.lines.push_back_mut(line.into());
        }
        self.run(line, is_closed)
    }

    fn run(&mut self, line: &str, is_closed: bool) -> Typed {
        let (command, warnings) = match Command::read(line) {
            Ok((Command::Connect, _)) => return Typed::Connect,
            Ok((Command::ConnectTo(hosts), _)) => return Typed::ConnectTo(hosts),
            Ok((Command::Redo(number), _)) => return self.redo(number, is_closed),
            // `zkCli` checks the connection only after it has printed the history.
            Ok((Command::History, _)) if is_closed => {
                return Typed::Printed(Printed::text(self.history() + "\nNot connected"));
            }
            _ if is_closed => return Typed::Printed(Printed::text("Not connected")),
            Err(Refused::Said(lines)) => return Typed::Printed(Printed::text(lines.join("\n"))),
            Err(Refused::LeftOut(name)) => return Typed::LeftOut(name),
            Ok(read) => read,
        };
        match command {
            Command::Close => Typed::Close(Printed::default()),
            Command::History => Typed::Printed(Printed::text(self.history())),
            Command::AddAuth { scheme, auth } => match scheme.as_str() {
                "digest" => Typed::Show(auth.into()),
                "ip" => Typed::Printed(Printed::default()),
                _ => Typed::ShowUnknown,
            },
            command => {
                let (task, next) = Task::begin(self.with_mode(command), warnings);
                Typed::Begun(Box::new(task), next)
            }
        }
    }

    fn with_mode(&mut self, command: Command) -> Command {
        let Command::AddWatch { path, mode } = command else { return command };
        self.mode = mode.unwrap_or(self.mode);
        Command::AddWatch { path, mode: Some(self.mode) }
    }

    fn history(&self) -> String {
        let first = self.lines.len().saturating_sub(11);
        let lines = self.lines.iter().enumerate().skip(first);
        lines.map(|(number, line)| format!("{number} - {line}")).collect::<Vec<_>>().join("\n")
    }

    fn redo(&mut self, number: usize, is_closed: bool) -> Typed {
        let now = self.lines.len() - 1;
        let Some(line) = self.lines.get(number).filter(|_| number < now).cloned() else {
            return Typed::Printed(Printed::text("Command index out of range"));
        };
        if words(&line).first().is_some_and(|name| name == "redo") {
            return Typed::Printed(Printed::text("No redoing redos"));
        }
        self.lines.set_mut(now, line.clone());
        match self.run(&line, is_closed) {
            // `zkCli` checks the connection again after the repeated command.
            Typed::Close(_) => Typed::Close(Printed::text("Not connected")),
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
        assert_eq!(output, Typed::Printed(Printed::text("0 - ls /\n1 - history\nNot connected")));
    }
}
