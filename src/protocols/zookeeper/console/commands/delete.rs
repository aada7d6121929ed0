//! `delete` deletes a znode that has no children.

use crate::protocols::zookeeper::console::ZkCommand;
use crate::protocols::zookeeper::console::arguments::{Warnings, ZkArguments, ZkParseResult};
use crate::protocols::zookeeper::console::definition::{Definition, Execution, OldSyntax};
use crate::protocols::zookeeper::console::write::run_write;
use crate::protocols::zookeeper::tree::WriteOp;

pub(super) const COMMAND: Definition = Definition {
    options: Some(&[('v', true)]),
    old_syntax: Some(OldSyntax {
        warning: "'delete path [version]' has been deprecated. Please use 'delete [-v version] path' instead.",
        replacement: None,
    }),
    parse,
    ..Definition::new("delete [-v version] path", Execution::Remote(run_write))
};

fn parse(arguments: &ZkArguments, _: &mut Warnings) -> ZkParseResult<ZkCommand> {
    Ok(ZkCommand::Write { op: WriteOp::Delete { path: arguments.path(), version: arguments.version()? }, stat: false })
}
