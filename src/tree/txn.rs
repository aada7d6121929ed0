//! Write requests and the transactions that they become.

use super::{Acl, Code, Entry, Owner, Text, parent_of};
use std::fmt;

/// The data that an altered message carries.
const FORGED: &str = "forged";

/// The kind of znode to create.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Kind {
    Persistent,
    /// Deleted when its session ends.
    Ephemeral,
    /// Deleted some time after its last child.
    Container,
    /// Deleted once it has no children and its data is older than this number of milliseconds.
    Ttl(u64),
}

/// One operation of a write request. `version` is the expected version, and -1 matches any version.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Op {
    Create {
        /// For a sequential znode, the path without the sequence number.
        path: Text,
        data: Option<Text>,
        acl: Vec<Entry>,
        kind: Kind,
        /// Whether to append the parent's next sequence number to the name.
        sequential: bool,
    },
    Delete {
        path: Text,
        version: i32,
    },
    SetData {
        path: Text,
        data: Option<Text>,
        version: i32,
    },
    SetAcl {
        path: Text,
        acl: Vec<Entry>,
        /// The expected version of the ACL.
        version: i32,
    },
    /// Changes nothing, but fails unless the znode has this version.
    Check {
        path: Text,
        version: i32,
    },
}

impl Op {
    pub fn path(&self) -> &Text {
        match self {
            Op::Create { path, .. }
            | Op::Delete { path, .. }
            | Op::SetData { path, .. }
            | Op::SetAcl { path, .. }
            | Op::Check { path, .. } => path,
        }
    }
}

/// A client's write request.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Wish {
    One(Op),
    /// Several operations that succeed or fail together.
    Multi(Vec<Op>),
    OpenSession,
    /// Ends the session and deletes its ephemeral znodes.
    CloseSession,
}

/// The metadata of a transaction.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Header {
    /// The session that sent the request.
    pub session: u64,
    /// The transaction's ID. Failed requests get a zxid too.
    pub zxid: u64,
    /// The leader's time when it prepared the transaction.
    pub time: u64,
    /// Whether the transaction may be inapplicable because a mistake is enabled. The tree then applies as much of it as
    /// possible instead of asserting.
    pub lax: bool,
}

/// A transaction, which every server applies in the same order. It records the result of a request.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Txn {
    Create {
        /// The final path, including any sequence number.
        path: Text,
        data: Option<Text>,
        acl: Acl,
        owner: Owner,
        /// The number of children ever created under the parent, including this one.
        parent_creates: i32,
    },
    Delete {
        path: Text,
    },
    SetData {
        path: Text,
        data: Option<Text>,
        /// The new version of the data.
        version: i32,
    },
    SetAcl {
        path: Text,
        acl: Acl,
        /// The new version of the ACL.
        version: i32,
    },
    /// A version check that passed.
    Check,
    /// The parts of a multi. If one part failed, all parts are errors.
    Multi(Vec<Txn>),
    OpenSession,
    CloseSession {
        /// The sorted paths of the ephemeral znodes to delete.
        paths: Vec<Text>,
    },
    /// A failed operation. `None` means that it was rolled back because a later operation of its multi failed.
    Error(Option<Code>),
}

impl Txn {
    /// Returns the paths of the znodes that the transaction creates, changes or deletes.
    pub fn paths(&self) -> Box<dyn Iterator<Item = &Text> + '_> {
        match self {
            Txn::Create { path, .. } | Txn::Delete { path } | Txn::SetData { path, .. } | Txn::SetAcl { path, .. } => {
                Box::new(std::iter::once(path))
            }
            Txn::Multi(parts) => Box::new(parts.iter().flat_map(Txn::paths)),
            Txn::CloseSession { paths } => Box::new(paths.iter()),
            Txn::Check | Txn::OpenSession | Txn::Error(_) => Box::new(std::iter::empty()),
        }
    }

    /// Returns a copy with forged data, or `None` if the transaction writes no data.
    pub fn altered(&self) -> Option<Txn> {
        let mut altered = self.clone();
        match &mut altered {
            Txn::Create { data, .. } | Txn::SetData { data, .. } => *data = Some(FORGED.into()),
            Txn::Multi(parts) => {
                let part = parts.iter_mut().find_map(|part| Some((part.altered()?, part)))?;
                *part.1 = part.0;
            }
            _ => return None,
        }
        Some(altered)
    }

    /// Whether the transaction changes the znode at `path` or, if `children` is set, its list of children.
    pub fn touches(&self, path: &str, children: bool) -> bool {
        let path = if path == "/" { "" } else { path };
        let is_affected = |other: &Text| **other == *path || (children && parent_of(other) == path);
        match self {
            Txn::SetData { path: other, .. } | Txn::SetAcl { path: other, .. } => !children && **other == *path,
            Txn::Multi(parts) => parts.iter().any(|part| part.touches(path, children)),
            other => other.paths().any(is_affected),
        }
    }
}

/// Formats the transaction like a `zkCli` command, with the final paths.
impl fmt::Display for Txn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let data = |data: &Option<Text>| data.as_ref().map_or_else(String::new, |data| format!(" {data}"));
        match self {
            Txn::Create { path, data: held, .. } => write!(f, "create {path}{}", data(held)),
            Txn::Delete { path } => write!(f, "delete {path}"),
            Txn::SetData { path, data: held, .. } => write!(f, "set {path}{}", data(held)),
            Txn::SetAcl { path, .. } => write!(f, "setAcl {path}"),
            Txn::Check => f.write_str("check"),
            Txn::Multi(parts) => {
                f.write_str("multi")?;
                let mut parts = parts.iter().enumerate();
                parts.try_for_each(|(index, part)| write!(f, "{}{part}", if index == 0 { " " } else { " ; " }))
            }
            Txn::OpenSession => f.write_str("createSession"),
            Txn::CloseSession { paths } => {
                f.write_str("closeSession")?;
                paths.iter().try_for_each(|path| write!(f, " {path}"))
            }
            Txn::Error(Some(code)) => write!(f, "error {code:?}"),
            Txn::Error(None) => f.write_str("error"),
        }
    }
}

/// Formats the operation as a `zkCli` command.
impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let data = |data: &Option<Text>| data.as_ref().map_or_else(String::new, |data| format!(" {data}"));
        let expected = |version: i32| if version == -1 { String::new() } else { format!(" -v {version}") };
        match self {
            Op::Create { path, data: held, kind, sequential, .. } => {
                let kind = match kind {
                    Kind::Persistent => String::new(),
                    Kind::Ephemeral => " -e".to_owned(),
                    Kind::Container => " -c".to_owned(),
                    Kind::Ttl(ttl) => format!(" -t {ttl}"),
                };
                write!(f, "create{kind}{} {path}{}", if *sequential { " -s" } else { "" }, data(held))
            }
            Op::Delete { path, version } => write!(f, "delete{} {path}", expected(*version)),
            Op::SetData { path, data: held, version } => write!(f, "set{} {path}{}", expected(*version), data(held)),
            Op::SetAcl { path, version, .. } => write!(f, "setAcl{} {path}", expected(*version)),
            Op::Check { path, version } => write!(f, "check{} {path}", expected(*version)),
        }
    }
}

impl fmt::Display for Wish {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Wish::One(op) => op.fmt(f),
            Wish::Multi(ops) => {
                f.write_str("multi")?;
                let mut ops = ops.iter().enumerate();
                ops.try_for_each(|(index, op)| write!(f, "{}{op}", if index == 0 { " " } else { " ; " }))
            }
            Wish::OpenSession => f.write_str("createSession"),
            Wish::CloseSession => f.write_str("closeSession"),
        }
    }
}
