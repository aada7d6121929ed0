//! Client requests, their replies, and the server's handling of reads (`ZooDefs.OpCode`, `FinalRequestProcessor`).

use super::library::Watched;
use crate::tree::{
    Acl, Code, DataTree, Done, Event, EventKind, Id, Mode, Node, Perms, Stat, Table, Text, Watches, Wish, java,
};
use std::fmt;

/// A request from the client library to a server.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Request {
    Write(Wish),
    Read(Read),
    /// Waits until the server has caught up with its leader.
    Sync(Text),
    /// Authenticates with `user:password` credentials.
    Show(Text),
    /// Restores watches on a new connection, and triggers those whose znodes changed after this zxid.
    WatchAgain(Watched, u64),
}

/// A request that a server answers from its local tree. A `watch` flag also sets a one-time watch.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Read {
    Data {
        path: Text,
        watch: bool,
    },
    Exists {
        path: Text,
        watch: bool,
    },
    Children {
        path: Text,
        watch: bool,
    },
    Acl(Text),
    /// Lists the session's ephemeral znodes whose paths start with this prefix.
    Ephemerals(Text),
    /// Counts a znode's descendants.
    CountBelow(Text),
    /// Adds a persistent or recursive watch.
    AddWatch {
        path: Text,
        mode: Mode,
    },
    RemoveWatches {
        path: Text,
        /// `d` removes only data watches, and `c` only child watches.
        only: Option<char>,
        /// Whether the client library removes the watches even if the request fails.
        local: bool,
    },
}

/// The reply to a [`Request`].
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Answer {
    /// The result of a write.
    Done(Done),
    Data(Option<Text>, Stat),
    Exists(Stat),
    /// The sorted names of a znode's children.
    Children(Vec<Text>, Stat),
    /// A znode's ACL. Password hashes are hidden from clients without the admin permission.
    Acl(Acl, Stat),
    /// The paths of the session's ephemeral znodes.
    Paths(Vec<Text>),
    /// The number of descendants.
    Count(usize),
    /// The request succeeded and has no return value.
    Ok,
    /// The request failed or, after a connection loss, has an unknown outcome.
    Failed(Code),
}

/// The sender of a request, as the server sees it.
#[derive(Clone, Copy, Debug)]
pub struct Visitor<'a> {
    pub connection: u64,
    pub session: u64,
    /// The IDs as which the connection is authenticated.
    pub known: &'a [Id],
}

impl Visitor<'_> {
    /// Answers a read from `tree` and updates `watches` as requested.
    pub fn read(&self, tree: &DataTree, watches: &mut Watches, read: &Read) -> Answer {
        self.answer(tree, watches, read).unwrap_or_else(Answer::Failed)
    }

    fn answer(&self, tree: &DataTree, watches: &mut Watches, read: &Read) -> Result<Answer, Code> {
        let mut watch = |requested: bool, table: Table, path: &Text| {
            if requested {
                watches.add(self.connection, table, path, Mode::Once);
            }
        };
        match read {
            Read::Data { path, watch: requested } => {
                let node = self.node(tree, path, Perms::READ)?;
                watch(*requested, Table::Data, path);
                Ok(Answer::Data(node.data.clone(), node.stat()))
            }
            // Before ZooKeeper 3.8.4, `exists` needs no permission. A missing znode can be watched too.
            Read::Exists { path, watch: requested } => {
                watch(*requested, Table::Data, path);
                tree.node(path).map(|node| Answer::Exists(node.stat())).ok_or(Code::NoNode)
            }
            Read::Children { path, watch: requested } => {
                let node = self.node(tree, path, Perms::READ)?;
                watch(*requested, Table::Child, path);
                Ok(Answer::Children(node.children.iter().cloned().collect(), node.stat()))
            }
            Read::Acl(path) => {
                let node = self.node(tree, path, Perms::READ.and(Perms::ADMIN))?;
                let may_change = node.acl.allows(Perms::ADMIN, self.known);
                Ok(Answer::Acl(if may_change { node.acl.clone() } else { node.acl.masked() }, node.stat()))
            }
            Read::Ephemerals(prefix) => {
                let mut own: Vec<Text> = tree.ephemerals(self.session).cloned().collect();
                java::order_of_copy(&mut own);
                own.retain(|path| path.starts_with(&**prefix));
                Ok(Answer::Paths(own))
            }
            Read::CountBelow(path) => {
                self.node(tree, path, Perms::READ)?;
                Ok(Answer::Count(tree.count_below(path)))
            }
            Read::AddWatch { path, mode } => {
                watch_on(watches, self.connection, path, *mode);
                Ok(Answer::Ok)
            }
            Read::RemoveWatches { path, only, .. } => {
                let tables = [(Table::Child, 'd'), (Table::Data, 'c')].into_iter();
                let tables = tables.filter(|(_, other)| *only != Some(*other));
                let removed = tables.map(|(table, _)| watches.remove(self.connection, table, path));
                if removed.fold(false, |all, one| all | one) { Ok(Answer::Ok) } else { Err(Code::NoWatcher) }
            }
        }
    }

    fn node<'t>(&self, tree: &'t DataTree, path: &str, perms: Perms) -> Result<&'t Node, Code> {
        let node = tree.node(path).ok_or(Code::NoNode)?;
        if node.acl.allows(perms, self.known) { Ok(node) } else { Err(Code::NoAuth) }
    }

    /// Restores the watches of an earlier connection and returns the events missed since the zxid `last`
    /// (`DataTree.setWatches`).
    ///
    /// The events are inferred from the current tree, so a znode that was created and deleted in between triggers
    /// nothing.
    pub fn watch_again(&self, tree: &DataTree, watches: &mut Watches, watched: &Watched, last: u64) -> Vec<Event> {
        let mut missed = Vec::new();
        let mut again = |table: Table, path: &Text, changed: Option<EventKind>| match changed {
            Some(kind) => missed.push(Event { kind, path: path.clone() }),
            None => watches.add(self.connection, table, path, Mode::Once),
        };
        for path in &watched.data {
            let changed = match tree.node(path) {
                None => Some(EventKind::NodeDeleted),
                Some(node) => (node.modified.0 > last).then_some(EventKind::NodeDataChanged),
            };
            again(Table::Data, path, changed);
        }
        for path in &watched.exist {
            again(Table::Data, path, tree.node(path).map(|_| EventKind::NodeCreated));
        }
        for path in &watched.child {
            let changed = match tree.node(path) {
                None => Some(EventKind::NodeDeleted),
                Some(node) => (node.pzxid > last).then_some(EventKind::NodeChildrenChanged),
            };
            again(Table::Child, path, changed);
        }
        for (paths, mode) in [(&watched.persistent, Mode::Persistent), (&watched.recursive, Mode::Recursive)] {
            paths.iter().for_each(|path| watch_on(watches, self.connection, path, mode));
        }
        missed
    }
}

/// Adds a persistent or recursive watch to both tables.
fn watch_on(watches: &mut Watches, connection: u64, path: &Text, mode: Mode) {
    [Table::Data, Table::Child].into_iter().for_each(|table| watches.add(connection, table, path, mode));
}

impl Request {
    /// For a read of one znode, returns its path and whether the request lists its children.
    pub fn about(&self) -> Option<(Text, bool)> {
        match self {
            Request::Read(Read::Data { path, .. } | Read::Exists { path, .. } | Read::Acl(path)) => {
                Some((path.clone(), false))
            }
            Request::Read(Read::Children { path, .. }) => Some((path.clone(), true)),
            _ => None,
        }
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Write(request) => request.fmt(f),
            Request::Read(read) => read.fmt(f),
            Request::Sync(path) => write!(f, "sync {path}"),
            Request::Show(_) => f.write_str("addauth"),
            Request::WatchAgain(..) => f.write_str("setWatches"),
        }
    }
}

impl fmt::Display for Read {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let watched = |watch: &bool| if *watch { " -w" } else { "" };
        match self {
            Read::Data { path, watch } => write!(f, "get{} {path}", watched(watch)),
            Read::Exists { path, watch } => write!(f, "stat{} {path}", watched(watch)),
            Read::Children { path, watch } => write!(f, "ls{} {path}", watched(watch)),
            Read::Acl(path) => write!(f, "getAcl {path}"),
            Read::Ephemerals(path) => write!(f, "getEphemerals {path}"),
            Read::CountBelow(path) => write!(f, "getAllChildrenNumber {path}"),
            Read::AddWatch { path, .. } => write!(f, "addWatch {path}"),
            Read::RemoveWatches { path, .. } => write!(f, "removewatches {path}"),
        }
    }
}

/// Formats a short summary of the reply.
impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Failed(code) | Answer::Done(Done::Failed(Some(code))) => f.write_str(code.name()),
            Answer::Done(Done::Created(path)) => f.write_str(path),
            Answer::Done(Done::Multi(parts)) => match parts.iter().any(|part| matches!(part, Done::Failed(_))) {
                true => f.write_str("all or nothing: nothing"),
                false => f.write_str("OK"),
            },
            Answer::Data(data, _) => f.write_str(data.as_deref().unwrap_or("null")),
            Answer::Exists(stat) => write!(f, "version {}", stat.version),
            Answer::Children(names, _) | Answer::Paths(names) => write!(f, "[{}]", names.join(", ")),
            Answer::Count(count) => count.fmt(f),
            Answer::Done(_) | Answer::Acl(..) | Answer::Ok => f.write_str("OK"),
        }
    }
}
