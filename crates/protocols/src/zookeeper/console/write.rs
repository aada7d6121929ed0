//! Sends a single write operation, for `create`, `set`, `setAcl` and `delete`.

use super::task::{DONE, NextRequest, TaskError, TaskState, succeeded, valid};
use super::{ZkCommand, ZkReply, ZkRequest};
use crate::zookeeper::tree::{ErrorCode, TxnResult, WriteOp, WriteRequest, ZnodeKind};

pub(super) fn run_write(command: &ZkCommand, task: &mut TaskState, reply: Option<ZkReply>) -> NextRequest {
    let ZkCommand::Write { op, stat } = command else { return DONE };
    let Some(reply) = reply else {
        check_op(op)?;
        return Ok(Some(ZkRequest::Write(WriteRequest::One(op.clone()))));
    };
    match succeeded(reply, op.path())? {
        ZkReply::Done(TxnResult::Created(path)) => task.print(format!("Created {path}")),
        ZkReply::Done(TxnResult::Set(znode_stat)) => task.stat = stat.then_some(znode_stat),
        _ => {}
    }
    DONE
}

/// Performs the client library's validation, which runs before a request is sent.
pub(super) fn check_op(op: &WriteOp) -> Result<(), TaskError> {
    let is_sequential = matches!(op, WriteOp::Create { sequential: true, .. });
    // A sequential path may end with a slash, because the server appends a number.
    valid(&if is_sequential { format!("{}1", op.path()).into() } else { op.path().clone() })?;
    match op {
        WriteOp::Create { acl, .. } | WriteOp::SetAcl { acl, .. } if acl.is_empty() => {
            Err(TaskError::Code(ErrorCode::InvalidAcl, String::new()))
        }
        WriteOp::Create { kind: ZnodeKind::Ttl(0), .. } => Err(TaskError::Rejected("ttl must be positive".to_owned())),
        _ => Ok(()),
    }
}
