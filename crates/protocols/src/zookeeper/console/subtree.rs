//! Traverses a subtree with one request at a time, for the recursive commands.

use super::task::{DONE, NextRequest, TaskState, read_request, succeeded, valid};
use super::{ReadRequest, ZkReply};
use crate::zookeeper::tree::{Text, WriteOp};

/// One step of a recursive command.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) enum TraversalStep {
    /// Checks that the root of the subtree exists.
    Begin(Text),
    /// Prints the znode's path (`ls`) or sets its ACL (`setAcl`).
    Visit(Text),
    /// Lists the znode's children.
    List(Text),
    /// Deletes a batch of znodes in one multi.
    Delete(Vec<WriteOp>),
}

/// Continues a traversal that visits all children of a znode before any of their descendants.
///
/// `visit` is called without a reply for each znode. If it returns a request, it is called once more with the reply.
pub(super) fn walk(
    root: &Text,
    watch: bool,
    task: &mut TaskState,
    reply: Option<ZkReply>,
    visit: impl Fn(&Text, &mut TaskState, Option<ZkReply>) -> NextRequest,
) -> NextRequest {
    let Some(reply) = reply else {
        task.to_do.push(TraversalStep::Begin(root.clone()));
        return read_request(ReadRequest::Data { path: valid(root)?, watch });
    };
    match task.to_do.pop() {
        Some(TraversalStep::Begin(path)) => {
            succeeded(reply, &path)?;
            schedule(task, &[path]);
        }
        Some(TraversalStep::List(path)) => {
            if let ZkReply::Children(names, _) = succeeded(reply, &path)? {
                schedule(task, &child_paths(&path, &names));
            }
        }
        Some(TraversalStep::Visit(path)) => {
            visit(&path, task, Some(reply))?;
        }
        _ => {}
    }
    while let Some(TraversalStep::Visit(path)) = task.to_do.last().cloned() {
        if let Some(request) = visit(&path, task, None)? {
            return Ok(Some(request));
        }
        task.to_do.pop();
    }
    match task.to_do.last() {
        Some(TraversalStep::List(path)) => read_request(ReadRequest::Children { path: valid(path)?, watch }),
        _ => DONE,
    }
}

fn schedule(task: &mut TaskState, paths: &[Text]) {
    task.to_do.extend(paths.iter().rev().cloned().map(TraversalStep::List));
    task.to_do.extend(paths.iter().rev().cloned().map(TraversalStep::Visit));
}

pub(super) fn child_paths(parent: &str, names: &[Text]) -> Vec<Text> {
    let prefix = if parent == "/" { "" } else { parent };
    names.iter().map(|name| format!("{prefix}/{name}").into()).collect()
}
