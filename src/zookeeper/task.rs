//! A command of `zkCli` under way: what it asks for, one request after the other, and what it prints in the end.

use super::command::{Command, Refused};
use super::{Answer, Printed, Read, Recipe, Request};
use crate::tree::{Code, Done, Entry, Kind, Op, Text, Wish, check_path};

/// Why a command failed.
#[derive(Clone, Debug)]
enum Failed {
    /// A server, or the connection, says so, of this path.
    Code(Code, String),
    /// The library refused it.
    Said(String),
}

impl Failed {
    /// In `zkCli`'s words.
    fn line(&self) -> String {
        match self {
            Failed::Said(text) => text.clone(),
            // (Java writes so what is not there.)
            Failed::Code(Code::InvalidAcl, path) if path.is_empty() => "Acl is not valid : null".to_owned(),
            Failed::Code(code, path) => match code {
                Code::NoNode => format!("Node does not exist: {path}"),
                Code::NoChildrenForEphemerals => format!("Ephemerals cannot have children: {path}"),
                Code::NodeExists => format!("Node already exists: {path}"),
                Code::NotEmpty => format!("Node not empty: {path}"),
                Code::InvalidAcl => format!("Acl is not valid : {path}"),
                Code::NoAuth => format!("Insufficient permission : {path}"),
                Code::BadArguments => format!("Arguments are not valid : {path}"),
                Code::BadVersion => format!("version No is not valid : {path}"),
                _ => self.message(),
            },
        }
    }

    /// In the library's words.
    fn message(&self) -> String {
        match self {
            Failed::Said(text) => text.clone(),
            Failed::Code(code, path) if path.is_empty() => format!("KeeperErrorCode = {}", code.name()),
            Failed::Code(code, path) => format!("KeeperErrorCode = {} for {path}", code.name()),
        }
    }
}

type Result<T> = std::result::Result<T, Failed>;

/// What comes next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Next {
    /// This is asked for.
    Ask(Request),
    /// It is over, and has printed this.
    Print(Printed),
}

/// Why a line comes to nothing before any server is asked, if it does: as `zkCli` says it, or the name of a command that is not here.
///
/// # Errors
/// It comes to nothing.
pub fn check_line(line: &str) -> std::result::Result<(), Refused> {
    if let Some(recipe) = Recipe::read(line) {
        return recipe.map(|_| ()).map_err(|usage| Refused::Said(usage.lines().map(str::to_owned).collect()));
    }
    let (command, remarks) = Command::read(line)?;
    match command {
        Command::AddAuth { .. }
        | Command::Close
        | Command::Connect
        | Command::ConnectTo(_)
        | Command::History
        | Command::Redo(_) => Ok(()),
        command => match Task::begin(command, remarks).1 {
            Next::Print(printed) => Err(Refused::Said(printed.text.lines().map(str::to_owned).collect())),
            Next::Ask(_) => Ok(()),
        },
    }
}

/// A command under way.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Task {
    command: Command,
    printed: Vec<String>,
    /// What a command that goes through nodes has before it, the next last.
    to_do: Vec<Step>,
    /// What `setAcl -R` was told that went wrong.
    said: String,
    stat: Option<crate::tree::Stat>,
}

/// What a command that goes through nodes does next.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum Step {
    /// It looks whether the node is there where it begins.
    Begin(Text),
    /// It comes to a node: `ls` prints it, `setAcl` sets its rights.
    Visit(Text),
    /// It looks for the children of a node.
    Below(Text),
    /// So many nodes at once are deleted.
    Delete(Vec<Op>),
}

impl Task {
    /// Begins a command. What is printed before it stands here already.
    pub fn begin(command: Command, remarks: Vec<String>) -> (Self, Next) {
        let to_do = match &command {
            Command::Ls { path, below: true, .. } | Command::SetAclBelow { path, .. } => {
                vec![Step::Begin(path.clone())]
            }
            Command::DeleteAll { path, .. } => vec![Step::Below(path.clone())],
            _ => Vec::new(),
        };
        let mut task = Self { command, printed: remarks, to_do, said: String::new(), stat: None };
        let next = match task.to_do.is_empty() {
            true => task.first_request().map(Next::Ask),
            false => task.go_on(),
        };
        let next = next.unwrap_or_else(|failed| task.fail(&failed));
        (task, next)
    }

    /// The command, as it was understood.
    pub fn command(&self) -> &Command {
        &self.command
    }

    /// What it asked for last is answered.
    pub fn answered(&mut self, answer: Answer) -> Next {
        let next = match self.to_do.pop() {
            None => self.take(answer).map(|()| self.end()),
            Some(step) => self.taken(step, answer).and_then(|()| self.go_on()),
        };
        next.unwrap_or_else(|failed| self.fail(&failed))
    }

    fn end(&mut self) -> Next {
        let said = std::mem::take(&mut self.said);
        self.printed.extend(Some(said).filter(|said| !said.is_empty()));
        Next::Print(Printed { text: self.printed.join("\n"), stat: self.stat })
    }

    fn fail(&mut self, failed: &Failed) -> Next {
        let is_create = matches!(self.command, Command::Write { op: Op::Create { .. }, .. });
        if is_create && matches!(failed, Failed::Code(Code::InvalidAcl, _)) {
            self.printed.push(failed.message());
        }
        // (What `setAcl -R` was told ends no line.)
        self.printed.push(std::mem::take(&mut self.said) + &failed.line());
        self.end()
    }

    // ----- commands of one request

    fn first_request(&self) -> Result<Request> {
        Ok(match &self.command {
            Command::Write { op, .. } => {
                check_op(op)?;
                Request::Write(Wish::One(op.clone()))
            }
            Command::Multi(ops) => {
                ops.iter().try_for_each(check_op)?;
                Request::Write(Wish::Multi(ops.clone()))
            }
            Command::Sync(path) => Request::Sync(valid(path)?),
            Command::Get { path, watch, .. } => Request::Read(Read::Data { path: valid(path)?, watch: *watch }),
            Command::Stat { path, watch } => Request::Read(Read::Exists { path: valid(path)?, watch: *watch }),
            Command::Ls { path, watch, .. } => Request::Read(Read::Children { path: valid(path)?, watch: *watch }),
            Command::GetAcl { path, .. } => Request::Read(Read::Acl(valid(path)?)),
            Command::CountBelow(path) => Request::Read(Read::CountBelow(valid(path)?)),
            Command::GetEphemerals(prefix) => {
                Request::Read(Read::Ephemerals(valid(prefix.as_ref().unwrap_or(&"/".into()))?))
            }
            Command::AddWatch { path, mode } => {
                Request::Read(Read::AddWatch { path: valid(path)?, mode: mode.unwrap_or(crate::tree::Mode::Recursive) })
            }
            Command::RemoveWatches { path, only, local } => {
                Request::Read(Read::RemoveWatches { path: valid(path)?, only: *only, local: *local })
            }
            // Whoever reads the line sees to these.
            _ => return Err(Failed::Said(String::new())),
        })
    }

    /// The path of which it is said that a request failed.
    fn path(&self) -> &str {
        match &self.command {
            Command::Write { op, .. } => op.path(),
            Command::Get { path, .. }
            | Command::Stat { path, .. }
            | Command::Ls { path, .. }
            | Command::GetAcl { path, .. }
            | Command::CountBelow(path)
            | Command::AddWatch { path, .. }
            | Command::RemoveWatches { path, .. } => path,
            _ => "",
        }
    }

    fn take(&mut self, answer: Answer) -> Result<()> {
        let out = &mut self.printed;
        match (&self.command, answer) {
            (Command::Sync(_), Answer::Failed(code)) => out.push(format!("Sync has failed. rc={}", code.number())),
            (Command::Sync(_), _) => out.push("Sync is OK".to_owned()),
            (_, Answer::Failed(code) | Answer::Done(Done::Failed(Some(code)))) => {
                return Err(Failed::Code(code, self.path().to_owned()));
            }
            (_, Answer::Done(Done::Created(path))) => out.push(format!("Created {path}")),
            (Command::Write { stat, .. }, Answer::Done(Done::Set(told))) => self.stat = stat.then_some(told),
            (_, Answer::Done(done @ Done::Multi(_))) => out.push(parts_text(&done)),
            (Command::Get { stat, .. }, Answer::Data(data, told)) => {
                out.push(data.as_deref().unwrap_or("null").to_owned());
                self.stat = stat.then_some(told);
            }
            (_, Answer::Exists(told)) => self.stat = Some(told),
            (Command::Ls { stat, .. }, Answer::Children(names, told)) => {
                out.push(list(&names));
                self.stat = stat.then_some(told);
            }
            (Command::GetAcl { stat, .. }, Answer::Acl(acl, told)) => {
                let entry = |entry: &Entry| format!("'{},'{}\n: {}", entry.id.scheme, entry.id.id, entry.perms);
                out.extend(acl.entries().iter().map(entry));
                self.stat = stat.then_some(told);
            }
            (_, Answer::Paths(paths)) => out.push(list(&paths)),
            (_, Answer::Count(count)) => out.push(count.to_string()),
            _ => {}
        }
        Ok(())
    }

    // ----- commands that go through nodes

    /// Does what can be done without asking, up to the next request or the end.
    fn go_on(&mut self) -> Result<Next> {
        while let Some(step) = self.to_do.last().cloned() {
            let watch = matches!(self.command, Command::Ls { watch: true, .. });
            match (step, &self.command) {
                (Step::Begin(path), _) => {
                    return Ok(Next::Ask(Request::Read(Read::Data { path: valid(&path)?, watch })));
                }
                (Step::Visit(path), Command::SetAclBelow { acl, version, .. }) => {
                    let op = Op::SetAcl { path, acl: acl.clone(), version: *version };
                    match check_op(&op) {
                        Ok(()) => return Ok(Next::Ask(Request::Write(Wish::One(op)))),
                        Err(failed) => self.said += &failed.message(),
                    }
                }
                (Step::Visit(path), _) => self.printed.push(path.to_string()),
                (Step::Below(path), _) => {
                    return Ok(Next::Ask(Request::Read(Read::Children { path: valid(&path)?, watch })));
                }
                (Step::Delete(ops), _) => return Ok(Next::Ask(Request::Write(Wish::Multi(ops)))),
            }
            self.to_do.pop();
        }
        Ok(self.end())
    }

    /// A step was answered, and is taken off.
    fn taken(&mut self, step: Step, answer: Answer) -> Result<()> {
        match (step, answer) {
            (Step::Visit(path), Answer::Failed(code) | Answer::Done(Done::Failed(Some(code)))) => {
                self.said += &Failed::Code(code, path.to_string()).message();
            }
            (Step::Begin(path) | Step::Below(path), Answer::Failed(code)) => {
                return Err(Failed::Code(code, path.to_string()));
            }
            (Step::Begin(path), _) => self.to_do.extend([Step::Below(path.clone()), Step::Visit(path)]),
            (Step::Below(path), Answer::Children(names, _)) => self.come_below(&path, &names),
            (Step::Delete(_), answer) if has_failed(&answer) => {
                self.printed.push("Failed to delete some node(s) in the subtree!".to_owned());
                self.to_do.clear();
            }
            _ => {}
        }
        Ok(())
    }

    /// The children of a node are known. Each is visited before what is below the first of them.
    fn come_below(&mut self, path: &Text, names: &[Text]) {
        let above = if &**path == "/" { "" } else { path };
        let children: Vec<Text> = names.iter().map(|name| format!("{above}/{name}").into()).collect();
        if let Command::DeleteAll { batch, .. } = &self.command {
            let batch = (*batch).max(1);
            return self.list_for_deletion(path, &children, batch);
        }
        self.to_do.extend(children.iter().rev().cloned().map(Step::Below));
        self.to_do.extend(children.into_iter().rev().map(Step::Visit));
    }

    /// Breadth first, so that the deepest is deleted first: not all or nothing as a whole. What is found stands in front, in the order in which it goes.
    fn list_for_deletion(&mut self, path: &Text, children: &[Text], batch: usize) {
        let found = Op::Delete { path: path.clone(), version: -1 };
        match self.to_do.first_mut() {
            Some(Step::Delete(ops)) => ops.insert(0, found),
            _ => self.to_do.insert(0, Step::Delete(vec![found])),
        }
        // The next to look at is the last.
        let below = children.iter().rev().cloned().map(Step::Below);
        self.to_do.splice(1..1, below);
        if let [Step::Delete(all)] = &self.to_do[..] {
            self.to_do = all.chunks(batch).rev().map(|ops| Step::Delete(ops.to_vec())).collect();
        }
    }
}

fn valid(path: &Text) -> Result<Text> {
    check_path(path).map(|()| path.clone()).map_err(Failed::Said)
}

/// What the library refuses itself: no server hears of it.
fn check_op(op: &Op) -> Result<()> {
    let is_sequential = matches!(op, Op::Create { sequential: true, .. });
    // (Such a name gets a number, so it may end with a slash.)
    valid(&if is_sequential { format!("{}1", op.path()).into() } else { op.path().clone() })?;
    match op {
        Op::Create { acl, .. } | Op::SetAcl { acl, .. } if acl.is_empty() => {
            Err(Failed::Code(Code::InvalidAcl, String::new()))
        }
        Op::Create { kind: Kind::Ttl(0), .. } => Err(Failed::Said("ttl must be positive".to_owned())),
        _ => Ok(()),
    }
}

fn list(names: &[Text]) -> String {
    format!("[{}]", names.join(", "))
}

fn has_failed(answer: &Answer) -> bool {
    match answer {
        Answer::Done(Done::Multi(parts)) => parts.iter().any(|part| matches!(part, Done::Failed(_))),
        other => matches!(other, Answer::Failed(_)),
    }
}

/// What each part came to; if one failed, all by their numbers.
fn parts_text(done: &Done) -> String {
    let Done::Multi(parts) = done else { return String::new() };
    let text = |part: &Done| match part {
        Done::Created(path) => format!("Created {path}"),
        Done::Failed(code) => code.map_or(0, Code::number).to_string(),
        _ => "OK".to_owned(),
    };
    format!("[{}]", parts.iter().map(text).collect::<Vec<_>>().join(", "))
}
