//! Executes a `zkCli` command as a sequence of requests and collects its output.

use super::command::{Command, Refused};
use super::{Answer, Printed, Read, Recipe, Request};
use crate::tree::{Code, Done, Entry, Kind, Op, Text, Wish, check_path};

#[derive(Clone, Debug)]
enum Failed {
    /// An error code from the server or the connection, with the affected path.
    Code(Code, String),
    /// The client library rejected the command with this message.
    Said(String),
}

impl Failed {
    /// Returns the error as `zkCli` prints it.
    fn line(&self) -> String {
        match self {
            Failed::Said(text) => text.clone(),
            // Java prints a missing path as `null`.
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

    /// Returns the message of the client library's exception.
    fn message(&self) -> String {
        match self {
            Failed::Said(text) => text.clone(),
            Failed::Code(code, path) if path.is_empty() => format!("KeeperErrorCode = {}", code.name()),
            Failed::Code(code, path) => format!("KeeperErrorCode = {} for {path}", code.name()),
        }
    }
}

type Result<T> = std::result::Result<T, Failed>;

/// The next action of a task.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Next {
    /// Send this request.
    Ask(Request),
    /// The command has finished with this output.
    Print(Printed),
}

/// Validates a line as far as possible without a server.
///
/// # Errors
/// Returns `zkCli`'s error message, or the name of an unsupported command.
pub fn check_line(line: &str) -> std::result::Result<(), Refused> {
    if let Some(recipe) = Recipe::read(line) {
        return recipe.map(|_| ()).map_err(|usage| Refused::Said(usage.lines().map(str::to_owned).collect()));
    }
    let (command, warnings) = Command::read(line)?;
    match command {
        Command::AddAuth { .. }
        | Command::Close
        | Command::Connect
        | Command::ConnectTo(_)
        | Command::History
        | Command::Redo(_) => Ok(()),
        command => match Task::begin(command, warnings).1 {
            Next::Print(printed) => Err(Refused::Said(printed.text.lines().map(str::to_owned).collect())),
            Next::Ask(_) => Ok(()),
        },
    }
}

/// A running command.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Task {
    command: Command,
    printed: Vec<String>,
    /// The stack of remaining steps of a recursive command.
    to_do: Vec<Step>,
    /// The error messages that `setAcl -R` has collected.
    acl_errors: String,
    stat: Option<crate::tree::Stat>,
}

/// One step of a recursive command.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum Step {
    /// Checks that the root of the subtree exists.
    Begin(Text),
    /// Prints the znode's path (`ls`) or sets its ACL (`setAcl`).
    Visit(Text),
    /// Lists the znode's children.
    Below(Text),
    /// Deletes a batch of znodes in one multi.
    Delete(Vec<Op>),
}

impl Task {
    /// Starts a command and returns its first action. The output begins with `warnings`.
    pub fn begin(command: Command, warnings: Vec<String>) -> (Self, Next) {
        let to_do = match &command {
            Command::Ls { path, below: true, .. } | Command::SetAclBelow { path, .. } => {
                vec![Step::Begin(path.clone())]
            }
            Command::DeleteAll { path, .. } => vec![Step::Below(path.clone())],
            _ => Vec::new(),
        };
        let mut task = Self { command, printed: warnings, to_do, acl_errors: String::new(), stat: None };
        let next = match task.to_do.is_empty() {
            true => task.first_request().map(Next::Ask),
            false => task.go_on(),
        };
        let next = next.unwrap_or_else(|failed| task.fail(&failed));
        (task, next)
    }

    pub fn command(&self) -> &Command {
        &self.command
    }

    /// Handles the reply to the task's last request.
    pub fn answered(&mut self, answer: Answer) -> Next {
        let next = match self.to_do.pop() {
            None => self.take(answer).map(|()| self.end()),
            Some(step) => self.taken(step, answer).and_then(|()| self.go_on()),
        };
        next.unwrap_or_else(|failed| self.fail(&failed))
    }

    fn end(&mut self) -> Next {
        let acl_errors = std::mem::take(&mut self.acl_errors);
        self.printed.extend(Some(acl_errors).filter(|acl_errors| !acl_errors.is_empty()));
        Next::Print(Printed { text: self.printed.join("\n"), stat: self.stat })
    }

    fn fail(&mut self, failed: &Failed) -> Next {
        let is_create = matches!(self.command, Command::Write { op: Op::Create { .. }, .. });
        if is_create && matches!(failed, Failed::Code(Code::InvalidAcl, _)) {
            self.printed.push(failed.message());
        }
        // `setAcl -R` prints its errors without a line break.
        self.printed.push(std::mem::take(&mut self.acl_errors) + &failed.line());
        self.end()
    }

    // ----- single-request commands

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
            // The console handles the local commands, and recursive commands use the step stack.
            _ => return Err(Failed::Said(String::new())),
        })
    }

    /// Returns the path to include in an error message.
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
            (Command::Write { stat, .. }, Answer::Done(Done::Set(node_stat))) => self.stat = stat.then_some(node_stat),
            (_, Answer::Done(done @ Done::Multi(_))) => out.push(parts_text(&done)),
            (Command::Get { stat, .. }, Answer::Data(data, node_stat)) => {
                out.push(data.as_deref().unwrap_or("null").to_owned());
                self.stat = stat.then_some(node_stat);
            }
            (_, Answer::Exists(node_stat)) => self.stat = Some(node_stat),
            (Command::Ls { stat, .. }, Answer::Children(names, node_stat)) => {
                out.push(list(&names));
                self.stat = stat.then_some(node_stat);
            }
            (Command::GetAcl { stat, .. }, Answer::Acl(acl, node_stat)) => {
                let entry = |entry: &Entry| format!("'{},'{}\n: {}", entry.id.scheme, entry.id.id, entry.perms);
                out.extend(acl.entries().iter().map(entry));
                self.stat = stat.then_some(node_stat);
            }
            (_, Answer::Paths(paths)) => out.push(list(&paths)),
            (_, Answer::Count(count)) => out.push(count.to_string()),
            _ => {}
        }
        Ok(())
    }

    // ----- recursive commands

    /// Runs local steps until the command needs a request or finishes.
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
                        Err(failed) => self.acl_errors += &failed.message(),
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

    /// Handles the reply for a step that the caller has popped.
    fn taken(&mut self, step: Step, answer: Answer) -> Result<()> {
        match (step, answer) {
            (Step::Visit(path), Answer::Failed(code) | Answer::Done(Done::Failed(Some(code)))) => {
                self.acl_errors += &Failed::Code(code, path.to_string()).message();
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

    /// Schedules a znode's children. All of them are visited before any of their descendants.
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

    /// Collects a subtree breadth first and deletes it in reverse order, so that children go before their parents. The
    /// deletions accumulate at the bottom of the stack. Only each batch is atomic.
    fn list_for_deletion(&mut self, path: &Text, children: &[Text], batch: usize) {
        let found = Op::Delete { path: path.clone(), version: -1 };
        match self.to_do.first_mut() {
            Some(Step::Delete(ops)) => ops.insert(0, found),
            _ => self.to_do.insert(0, Step::Delete(vec![found])),
        }
        // Insert below the other listings, because the stack is popped from its end.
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

/// Performs the client library's validation, which runs before a request is sent.
fn check_op(op: &Op) -> Result<()> {
    let is_sequential = matches!(op, Op::Create { sequential: true, .. });
    // A sequential path may end with a slash, because the server appends a number.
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

/// Formats the results of a multi. If one operation failed, all results are numeric error codes.
fn parts_text(done: &Done) -> String {
    let Done::Multi(parts) = done else { return String::new() };
    let text = |part: &Done| match part {
        Done::Created(path) => format!("Created {path}"),
        Done::Failed(code) => code.map_or(0, Code::number).to_string(),
        _ => "OK".to_owned(),
    };
    format!("[{}]", parts.iter().map(text).collect::<Vec<_>>().join(", "))
}
