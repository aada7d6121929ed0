//! What somebody types, line by line: what is understood without asking anybody, and what a server is asked for.

use super::command::{Command, Refused};
use super::options::words;
use super::task::{Next, Task};
use crate::tree::{Mode, Stat, Text};
use rpds::VectorSync;

/// What a command printed.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Printed {
    /// The lines, but for a Stat.
    pub text: String,
    /// The Stat, if one was printed.
    pub stat: Option<Stat>,
}

impl Printed {
    /// This text, and no Stat.
    pub fn text(text: impl Into<String>) -> Self {
        Self { text: text.into(), stat: None }
    }

    /// All lines, those of a Stat too, but for the times.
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

/// A `zkCli`, as long as it runs. A copy costs the same however much was typed.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Console {
    /// The lines that were typed, as `history` tells them.
    lines: VectorSync<Text>,
    /// What `addWatch` watches if nothing is said: the last that was said (3.8).
    mode: Mode,
}

/// What comes of a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Typed {
    /// It is over, and has printed this.
    Printed(Printed),
    /// A command is under way, and asks for something; or it is over already.
    Begun(Box<Task>, Next),
    /// The client shows who it is: `user:password`.
    Show(Text),
    /// It shows that in a way that no server knows.
    ShowUnknown,
    /// The session is to end.
    Close(Printed),
    /// A new session is to begin, and the one before to end.
    Connect,
    /// It is a command of `zkCli` that is not here: its name.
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
    /// A line is typed. `is_over`: the session is, so that nothing can be asked for.
    pub fn type_line(&mut self, line: &str, is_over: bool) -> Typed {
        // (A multi is none of `zkCli`'s, so it does not know of it.)
        if !line.trim_start().starts_with("multi ") {
            self.lines.push_back_mut(line.into());
        }
        self.run(line, is_over)
    }

    fn run(&mut self, line: &str, is_over: bool) -> Typed {
        let (command, remarks) = match Command::read(line) {
            Ok((Command::Connect, _)) => return Typed::Connect,
            Ok((Command::ConnectTo(hosts), _)) => return Typed::ConnectTo(hosts),
            Ok((Command::Redo(number), _)) => return self.redo(number, is_over),
            // (Which it looks at only behind that.)
            Ok((Command::History, _)) if is_over => {
                return Typed::Printed(Printed::text(self.history() + "\nNot connected"));
            }
            _ if is_over => return Typed::Printed(Printed::text("Not connected")),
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
                let (task, next) = Task::begin(self.with_mode(command), remarks);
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

    fn redo(&mut self, number: usize, is_over: bool) -> Typed {
        let now = self.lines.len() - 1;
        let Some(line) = self.lines.get(number).filter(|_| number < now).cloned() else {
            return Typed::Printed(Printed::text("Command index out of range"));
        };
        if words(&line).first().is_some_and(|name| name == "redo") {
            return Typed::Printed(Printed::text("No redoing redos"));
        }
        self.lines.set_mut(now, line.clone());
        match self.run(&line, is_over) {
            // `zkCli` looks whether it is connected once more after what it did again.
            Typed::Close(_) => Typed::Close(Printed::text("Not connected")),
            typed => typed,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `zkCli` looks whether it is connected behind that.
    #[test]
    fn history_is_told_without_a_session_too() {
        let mut console = Console::default();
        console.type_line("ls /", true);
        let told = console.type_line("history", true);
        assert_eq!(told, Typed::Printed(Printed::text("0 - ls /\n1 - history\nNot connected")));
    }
}
