//! Executes a `zkCli` command as a sequence of requests and collects its output.

use super::command::{ZkCommand, ZkCommandError};
use super::{ConsoleOutput, ReadRequest, Recipe, ZkReply, ZkRequest};
use crate::protocols::zookeeper::tree::{
    AclEntry, ErrorCode, Text, TxnResult, WriteOp, WriteRequest, ZnodeKind, check_path,
};

#[derive(Clone, Debug)]
enum TaskError {
    /// An error code from the server or the connection, with the affected path.
    Code(ErrorCode, String),
    /// The client library rejected the command with this message.
    Said(String),
}

impl TaskError {
    /// Returns the error as `zkCli` prints it.
    fn line(&self) -> String {
        match self {
            TaskError::Said(text) => text.clone(),
            // Java prints a missing path as `null`.
            TaskError::Code(ErrorCode::InvalidAcl, path) if path.is_empty() => "Acl is not valid : null".to_owned(),
            TaskError::Code(code, path) => match code {
                ErrorCode::NoNode => format!("Node does not exist: {path}"),
                ErrorCode::NoChildrenForEphemerals => format!("Ephemerals cannot have children: {path}"),
                ErrorCode::NodeExists => format!("Node already exists: {path}"),
                ErrorCode::NotEmpty => format!("Node not empty: {path}"),
                ErrorCode::InvalidAcl => format!("Acl is not valid : {path}"),
                ErrorCode::NoAuth => format!("Insufficient permission : {path}"),
                ErrorCode::BadArguments => format!("Arguments are not valid : {path}"),
                ErrorCode::BadVersion => format!("version No is not valid : {path}"),
                _ => self.message(),
            },
        }
    }

    /// Returns the message of the client library's exception.
    fn message(&self) -> String {
        match self {
            TaskError::Said(text) => text.clone(),
            TaskError::Code(code, path) if path.is_empty() => format!("KeeperErrorCode = {}", code.name()),
            TaskError::Code(code, path) => format!("KeeperErrorCode = {} for {path}", code.name()),
        }
    }
}

type Result<T> = std::result::Result<T, TaskError>;

/// The next action of a task.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TaskAction {
    /// Send this request.
    Ask(ZkRequest),
    /// The command has finished with this output.
    Print(ConsoleOutput),
}

/// Validates a line as far as possible without a server.
///
/// # Errors
/// Returns `zkCli`'s error message, or the name of an unsupported command.
pub fn check_line(line: &str) -> std::result::Result<(), ZkCommandError> {
    if let Some(recipe) = Recipe::read(line) {
        return recipe.map(|_| ()).map_err(|usage| ZkCommandError::Said(usage.lines().map(str::to_owned).collect()));
    }
    let (command, warnings) = ZkCommand::read(line)?;
    match command {
        ZkCommand::AddAuth { .. }
        | ZkCommand::Close
        | ZkCommand::Connect
        | ZkCommand::ConnectTo(_)
        | ZkCommand::History
        | ZkCommand::Redo(_) => Ok(()),
        command => match ConsoleTask::begin(command, warnings).1 {
            TaskAction::Print(printed) => Err(ZkCommandError::Said(printed.text.lines().map(str::to_owned).collect())),
            TaskAction::Ask(_) => Ok(()),
        },
    }
}

/// A running command.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ConsoleTask {
    command: ZkCommand,
    printed: Vec<String>,
    /// The stack of remaining steps of a recursive command.
    to_do: Vec<TraversalStep>,
    /// The error messages that `setAcl -R` has collected.
    acl_errors: String,
    stat: Option<crate::protocols::zookeeper::tree::Stat>,
}

/// One step of a recursive command.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
enum TraversalStep {
    /// Checks that the root of the subtree exists.
    Begin(Text),
    /// Prints the znode's path (`ls`) or sets its ACL (`setAcl`).
    Visit(Text),
    /// Lists the znode's children.
    Below(Text),
    /// Deletes a batch of znodes in one multi.
    Delete(Vec<WriteOp>),
}

impl ConsoleTask {
    /// Starts a command and returns its first action. The output begins with `warnings`.
    pub fn begin(command: ZkCommand, warnings: Vec<String>) -> (Self, TaskAction) {
        let to_do = match &command {
            ZkCommand::Ls { path, below: true, .. } | ZkCommand::SetAclBelow { path, .. } => {
                vec![TraversalStep::Begin(path.clone())]
            }
            ZkCommand::DeleteAll { path, .. } => vec![TraversalStep::Below(path.clone())],
            _ => Vec::new(),
        };
        let mut task = Self { command, printed: warnings, to_do, acl_errors: String::new(), stat: None };
        let next = match task.to_do.is_empty() {
            true => task.first_request().map(TaskAction::Ask),
            false => task.advance(),
        };
        let next = next.unwrap_or_else(|failed| task.fail(&failed));
        (task, next)
    }

    pub fn command(&self) -> &ZkCommand {
        &self.command
    }

    /// Handles the reply to the task's last request.
    pub fn answered(&mut self, answer: ZkReply) -> TaskAction {
        let next = match self.to_do.pop() {
            None => self.print_reply(answer).map(|()| self.end()),
            Some(step) => self.finish_step(step, answer).and_then(|()| self.advance()),
        };
        next.unwrap_or_else(|failed| self.fail(&failed))
    }

    fn end(&mut self) -> TaskAction {
        let acl_errors = std::mem::take(&mut self.acl_errors);
        self.printed.extend(Some(acl_errors).filter(|acl_errors| !acl_errors.is_empty()));
        TaskAction::Print(ConsoleOutput { text: self.printed.join("\n"), stat: self.stat })
    }

    fn fail(&mut self, failed: &TaskError) -> TaskAction {
        let is_create = matches!(self.command, ZkCommand::Write { op: WriteOp::Create { .. }, .. });
        if is_create && matches!(failed, TaskError::Code(ErrorCode::InvalidAcl, _)) {
            self.printed.push(failed.message());
        }
        // `setAcl -R` prints its errors without a line break.
        self.printed.push(std::mem::take(&mut self.acl_errors) + &failed.line());
        self.end()
    }

    // ----- single-request commands

    fn first_request(&self) -> Result<ZkRequest> {
        Ok(match &self.command {
            ZkCommand::Write { op, .. } => {
                check_op(op)?;
                ZkRequest::Write(WriteRequest::One(op.clone()))
            }
            ZkCommand::Multi(ops) => {
                ops.iter().try_for_each(check_op)?;
                ZkRequest::Write(WriteRequest::Multi(ops.clone()))
            }
            ZkCommand::Sync(path) => ZkRequest::Sync(valid(path)?),
            ZkCommand::Get { path, watch, .. } => {
                ZkRequest::Read(ReadRequest::Data { path: valid(path)?, watch: *watch })
            }
            ZkCommand::Stat { path, watch } => {
                ZkRequest::Read(ReadRequest::Exists { path: valid(path)?, watch: *watch })
            }
            ZkCommand::Ls { path, watch, .. } => {
                ZkRequest::Read(ReadRequest::Children { path: valid(path)?, watch: *watch })
            }
            ZkCommand::GetAcl { path, .. } => ZkRequest::Read(ReadRequest::Acl(valid(path)?)),
            ZkCommand::CountBelow(path) => ZkRequest::Read(ReadRequest::CountBelow(valid(path)?)),
            ZkCommand::GetEphemerals(prefix) => {
                ZkRequest::Read(ReadRequest::Ephemerals(valid(prefix.as_ref().unwrap_or(&"/".into()))?))
            }
            ZkCommand::AddWatch { path, mode } => ZkRequest::Read(ReadRequest::AddWatch {
                path: valid(path)?,
                mode: mode.unwrap_or(crate::protocols::zookeeper::tree::WatchMode::Recursive),
            }),
            ZkCommand::RemoveWatches { path, only, local } => {
                ZkRequest::Read(ReadRequest::RemoveWatches { path: valid(path)?, only: *only, local: *local })
            }
            // The console handles the local commands, and recursive commands use the step stack.
            _ => return Err(TaskError::Said(String::new())),
        })
    }

    /// Returns the path to include in an error message.
    fn path(&self) -> &str {
        match &self.command {
            ZkCommand::Write { op, .. } => op.path(),
            ZkCommand::Get { path, .. }
            | ZkCommand::Stat { path, .. }
            | ZkCommand::Ls { path, .. }
            | ZkCommand::GetAcl { path, .. }
            | ZkCommand::CountBelow(path)
            | ZkCommand::AddWatch { path, .. }
            | ZkCommand::RemoveWatches { path, .. } => path,
            _ => "",
        }
    }

    fn print_reply(&mut self, answer: ZkReply) -> Result<()> {
        let out = &mut self.printed;
        match (&self.command, answer) {
            (ZkCommand::Sync(_), ZkReply::Failed(code)) => out.push(format!("Sync has failed. rc={}", code.number())),
            (ZkCommand::Sync(_), _) => out.push("Sync is OK".to_owned()),
            (_, ZkReply::Failed(code) | ZkReply::Done(TxnResult::Failed(Some(code)))) => {
                return Err(TaskError::Code(code, self.path().to_owned()));
            }
            (_, ZkReply::Done(TxnResult::Created(path))) => out.push(format!("Created {path}")),
            (ZkCommand::Write { stat, .. }, ZkReply::Done(TxnResult::Set(node_stat))) => {
                self.stat = stat.then_some(node_stat)
            }
            (_, ZkReply::Done(done @ TxnResult::Multi(_))) => out.push(parts_text(&done)),
            (ZkCommand::Get { stat, .. }, ZkReply::Data(data, node_stat)) => {
                out.push(data.as_deref().unwrap_or("null").to_owned());
                self.stat = stat.then_some(node_stat);
            }
            (_, ZkReply::Exists(node_stat)) => self.stat = Some(node_stat),
            (ZkCommand::Ls { stat, .. }, ZkReply::Children(names, node_stat)) => {
                out.push(list(&names));
                self.stat = stat.then_some(node_stat);
            }
            (ZkCommand::GetAcl { stat, .. }, ZkReply::Acl(acl, node_stat)) => {
                let entry = |entry: &AclEntry| format!("'{},'{}\n: {}", entry.id.scheme, entry.id.id, entry.perms);
                out.extend(acl.entries().iter().map(entry));
                self.stat = stat.then_some(node_stat);
            }
            (_, ZkReply::Paths(paths)) => out.push(list(&paths)),
            (_, ZkReply::Count(count)) => out.push(count.to_string()),
            _ => {}
        }
        Ok(())
    }

    // ----- recursive commands

    /// Runs local steps until the command needs a request or finishes.
    fn advance(&mut self) -> Result<TaskAction> {
        while let Some(step) = self.to_do.last().cloned() {
            let watch = matches!(self.command, ZkCommand::Ls { watch: true, .. });
            match (step, &self.command) {
                (TraversalStep::Begin(path), _) => {
                    return Ok(TaskAction::Ask(ZkRequest::Read(ReadRequest::Data { path: valid(&path)?, watch })));
                }
                (TraversalStep::Visit(path), ZkCommand::SetAclBelow { acl, version, .. }) => {
                    let op = WriteOp::SetAcl { path, acl: acl.clone(), version: *version };
                    match check_op(&op) {
                        Ok(()) => return Ok(TaskAction::Ask(ZkRequest::Write(WriteRequest::One(op)))),
                        Err(failed) => self.acl_errors += &failed.message(),
                    }
                }
                (TraversalStep::Visit(path), _) => self.printed.push(path.to_string()),
                (TraversalStep::Below(path), _) => {
                    return Ok(TaskAction::Ask(ZkRequest::Read(ReadRequest::Children { path: valid(&path)?, watch })));
                }
                (TraversalStep::Delete(ops), _) => {
                    return Ok(TaskAction::Ask(ZkRequest::Write(WriteRequest::Multi(ops))));
                }
            }
            self.to_do.pop();
        }
        Ok(self.end())
    }

    /// Handles the reply for a step that the caller has popped.
    fn finish_step(&mut self, step: TraversalStep, answer: ZkReply) -> Result<()> {
        match (step, answer) {
            (TraversalStep::Visit(path), ZkReply::Failed(code) | ZkReply::Done(TxnResult::Failed(Some(code)))) => {
                self.acl_errors += &TaskError::Code(code, path.to_string()).message();
            }
            (TraversalStep::Begin(path) | TraversalStep::Below(path), ZkReply::Failed(code)) => {
                return Err(TaskError::Code(code, path.to_string()));
            }
            (TraversalStep::Begin(path), _) => {
                self.to_do.extend([TraversalStep::Below(path.clone()), TraversalStep::Visit(path)])
            }
            (TraversalStep::Below(path), ZkReply::Children(names, _)) => self.schedule_children(&path, &names),
            (TraversalStep::Delete(_), answer) if has_failed(&answer) => {
                self.printed.push("Failed to delete some node(s) in the subtree!".to_owned());
                self.to_do.clear();
            }
            _ => {}
        }
        Ok(())
    }

    /// Schedules a znode's children. All of them are visited before any of their descendants.
    fn schedule_children(&mut self, path: &Text, names: &[Text]) {
        let above = if &**path == "/" { "" } else { path };
        let children: Vec<Text> = names.iter().map(|name| format!("{above}/{name}").into()).collect();
        if let ZkCommand::DeleteAll { batch, .. } = &self.command {
            let batch = (*batch).max(1);
            return self.list_for_deletion(path, &children, batch);
        }
        self.to_do.extend(children.iter().rev().cloned().map(TraversalStep::Below));
        self.to_do.extend(children.into_iter().rev().map(TraversalStep::Visit));
    }

    /// Collects a subtree breadth first and deletes it in reverse order, so that children go before their parents. The
    /// deletions accumulate at the bottom of the stack. Only each batch is atomic.
    fn list_for_deletion(&mut self, path: &Text, children: &[Text], batch: usize) {
        let found = WriteOp::Delete { path: path.clone(), version: -1 };
        match self.to_do.first_mut() {
            Some(TraversalStep::Delete(ops)) => ops.insert(0, found),
            _ => self.to_do.insert(0, TraversalStep::Delete(vec![found])),
        }
        // Insert below the other listings, because the stack is popped from its end.
        let below = children.iter().rev().cloned().map(TraversalStep::Below);
        self.to_do.splice(1..1, below);
        if let [TraversalStep::Delete(all)] = &self.to_do[..] {
            self.to_do = all.chunks(batch).rev().map(|ops| TraversalStep::Delete(ops.to_vec())).collect();
        }
    }
}

fn valid(path: &Text) -> Result<Text> {
    check_path(path).map(|()| path.clone()).map_err(TaskError::Said)
}

/// Performs the client library's validation, which runs before a request is sent.
fn check_op(op: &WriteOp) -> Result<()> {
    let is_sequential = matches!(op, WriteOp::Create { sequential: true, .. });
    // A sequential path may end with a slash, because the server appends a number.
    valid(&if is_sequential { format!("{}1", op.path()).into() } else { op.path().clone() })?;
    match op {
        WriteOp::Create { acl, .. } | WriteOp::SetAcl { acl, .. } if acl.is_empty() => {
            Err(TaskError::Code(ErrorCode::InvalidAcl, String::new()))
        }
        WriteOp::Create { kind: ZnodeKind::Ttl(0), .. } => Err(TaskError::Said("ttl must be positive".to_owned())),
        _ => Ok(()),
    }
}

fn list(names: &[Text]) -> String {
    format!("[{}]", names.join(", "))
}

fn has_failed(answer: &ZkReply) -> bool {
    match answer {
        ZkReply::Done(TxnResult::Multi(parts)) => parts.iter().any(|part| matches!(part, TxnResult::Failed(_))),
        other => matches!(other, ZkReply::Failed(_)),
    }
}

/// Formats the results of a multi. If one operation failed, all results are numeric error codes.
fn parts_text(done: &TxnResult) -> String {
    let TxnResult::Multi(parts) = done else { return String::new() };
    let text = |part: &TxnResult| match part {
        TxnResult::Created(path) => format!("Created {path}"),
        TxnResult::Failed(code) => code.map_or(0, ErrorCode::number).to_string(),
        _ => "OK".to_owned(),
    };
    format!("[{}]", parts.iter().map(text).collect::<Vec<_>>().join(", "))
}
