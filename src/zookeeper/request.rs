//! What the client library asks a server for, and what it is answered (`ZooDefs.OpCode`, `FinalRequestProcessor`).

use super::library::Watched;
use crate::tree::{
    Acl, Code, DataTree, Done, Event, EventKind, Id, Mode, Node, Perms, Stat, Table, Text, Watches, Wish, java,
};
use std::fmt;

/// What is asked for.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Request {
    /// That something is written.
    Write(Wish),
    /// What the server has.
    Read(Read),
    /// That the server comes to know what its leader does.
    Sync(Text),
    /// That it is known who one is: `user:password`.
    Show(Text),
    /// On a new connection: to watch again what was watched, and to be told what has changed since this transaction.
    WatchAgain(Watched, u64),
}

/// What a server answers from its own tree.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Read {
    /// The data of a node.
    Data {
        /// Which.
        path: Text,
        /// To be told when they change.
        watch: bool,
    },
    /// Whether there is a node.
    Exists {
        /// Which.
        path: Text,
        /// To be told when that changes.
        watch: bool,
    },
    /// The names of a node's children.
    Children {
        /// Whose.
        path: Text,
        /// To be told when they change.
        watch: bool,
    },
    /// Who may do what with a node.
    Acl(Text),
    /// What belongs to the session, as far as it begins so.
    Ephemerals(Text),
    /// How many nodes are below one.
    CountBelow(Text),
    /// To be told of every change.
    AddWatch {
        /// Of this node.
        path: Text,
        /// Or of all below it too.
        mode: Mode,
    },
    /// To be told no more.
    RemoveWatches {
        /// Of which node.
        path: Text,
        /// `d` or `c`: of one kind only.
        only: Option<char>,
        /// The library forgets it in any case.
        local: bool,
    },
}

/// What it came to.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Answer {
    /// Of what was to be written.
    Done(Done),
    /// The data of a node.
    Data(Option<Text>, Stat),
    /// There is the node.
    Exists(Stat),
    /// The names of a node's children, in order.
    Children(Vec<Text>, Stat),
    /// Who may do what with a node; without the digests, for one who may not change it.
    Acl(Acl, Stat),
    /// Paths, in order.
    Paths(Vec<Text>),
    /// So many.
    Count(usize),
    /// It is so.
    Ok,
    /// It is not, or nobody knows.
    Failed(Code),
}

/// Who asks a server: a connection, with its session and the ids that were shown on it.
#[derive(Clone, Copy, Debug)]
pub struct Visitor<'a> {
    /// The connection.
    pub connection: u64,
    /// The session.
    pub session: u64,
    /// The ids.
    pub known: &'a [Id],
}

impl Visitor<'_> {
    /// Answers from a tree. What is to be watched is noted.
    pub fn read(&self, tree: &DataTree, watches: &mut Watches, read: &Read) -> Answer {
        self.answer(tree, watches, read).unwrap_or_else(Answer::Failed)
    }

    fn answer(&self, tree: &DataTree, watches: &mut Watches, read: &Read) -> Result<Answer, Code> {
        let mut watch = |wished: bool, table: Table, path: &Text| {
            if wished {
                watches.add(self.connection, table, path, Mode::Once);
            }
        };
        match read {
            Read::Data { path, watch: wished } => {
                let node = self.node(tree, path, Perms::READ)?;
                watch(*wished, Table::Data, path);
                Ok(Answer::Data(node.data.clone(), node.stat()))
            }
            // Before 3.8.4 this needs no right. A missing node can be watched too.
            Read::Exists { path, watch: wished } => {
                watch(*wished, Table::Data, path);
                tree.node(path).map(|node| Answer::Exists(node.stat())).ok_or(Code::NoNode)
            }
            Read::Children { path, watch: wished } => {
                let node = self.node(tree, path, Perms::READ)?;
                watch(*wished, Table::Child, path);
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

    /// Watches again what was watched on another connection (`DataTree.setWatches`). What has changed since is told by what there is now, and not by what happened: who waited for a node that
    /// came and went hears nothing.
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

/// What stays stands in both tables.
fn watch_on(watches: &mut Watches, connection: u64, path: &Text, mode: Mode) {
    [Table::Data, Table::Child].into_iter().for_each(|table| watches.add(connection, table, path, mode));
}

/// As one would type it.
impl Request {
    /// The node about which something is to be told; or, with `true`, about its children.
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
            Request::Write(wish) => wish.fmt(f),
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

/// In few words.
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
