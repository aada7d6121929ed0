//! Server-side watches (`WatchManager`, `DataTree`). Each server stores the watches of its own client connections.

use super::{Acl, ChangeKind, Text, ZnodeChange, parent_of};
use rpds::RedBlackTreeMapSync;
use std::fmt;

/// The lifetime and scope of a watch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum WatchMode {
    /// Fires on the next change and is then removed.
    Once,
    /// Fires on every change until it is removed.
    Persistent,
    /// Like `Persistent`, and also covers all descendants.
    Recursive,
}

/// The table that stores a watch. Persistent and recursive watches are in both tables.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum WatchTable {
    /// Watches for a znode's creation, deletion and data changes.
    Data,
    /// Watches for changes to a znode's list of children.
    Child,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum WatchEventKind {
    NodeCreated,
    NodeDeleted,
    NodeDataChanged,
    /// A child was created or deleted.
    NodeChildrenChanged,
}

/// The notification that a triggered watch sends to its client.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct WatchEvent {
    pub kind: WatchEventKind,
    pub path: Text,
}

/// A server's watches. A connection has at most one watch per table and path. As in ZooKeeper 3.8, adding a second
/// watch replaces the mode of the first.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Watches {
    by_path: RedBlackTreeMapSync<(WatchTable, Text, u64), WatchMode>,
    /// The number of recursive watches.
    recursive: usize,
}

impl fmt::Display for WatchEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} {}", self.kind, self.path)
    }
}

impl Default for Watches {
    fn default() -> Self {
        Self { by_path: RedBlackTreeMapSync::new_sync(), recursive: 0 }
    }
}

impl Watches {
    pub fn len(&self) -> usize {
        self.by_path.size()
    }

    pub fn is_empty(&self) -> bool {
        self.by_path.is_empty()
    }

    /// Iterates over the watches as ((table, path, connection), mode).
    pub fn iter(&self) -> impl Iterator<Item = (&(WatchTable, Text, u64), WatchMode)> {
        self.by_path.iter().map(|(watch, mode)| (watch, *mode))
    }

    /// Adds a watch, replacing the connection's previous watch for this table and path.
    pub fn add(&mut self, connection: u64, table: WatchTable, path: &Text, mode: WatchMode) {
        self.remove(connection, table, path);
        self.recursive += usize::from(mode == WatchMode::Recursive);
        self.by_path.insert_mut((table, path.clone(), connection), mode);
    }

    /// Removes a watch and returns whether it existed.
    pub fn remove(&mut self, connection: u64, table: WatchTable, path: &Text) -> bool {
        let key = (table, path.clone(), connection);
        let mode = self.by_path.get(&key).copied();
        self.recursive -= usize::from(mode == Some(WatchMode::Recursive));
        self.by_path.remove_mut(&key)
    }

    /// Removes all watches of a closed connection.
    pub fn forget(&mut self, connection: u64) {
        let owned = self.by_path.keys().filter(|(.., by)| *by == connection);
        let gone: Vec<(WatchTable, Text)> = owned.map(|(table, path, _)| (*table, path.clone())).collect();
        for (table, path) in &gone {
            self.remove(connection, *table, path);
        }
    }

    /// Triggers the watches for a change and returns the (connection, event) pairs to send.
    ///
    /// Events for the znode come before events for its parent, and a connection gets each event once. A connection that
    /// fails `may_read` gets no event, but its one-time watch is still consumed.
    pub fn fire(&mut self, change: &ZnodeChange, may_read: impl Fn(u64, &Acl) -> bool) -> Vec<(u64, WatchEvent)> {
        let ([acl, parents], path) = (&change.acls, &change.path);
        let above: Text = if parent_of(path).is_empty() { "/".into() } else { parent_of(path).into() };
        let mut events = Vec::new();
        let mut notify = |all: Vec<u64>, kind: WatchEventKind, path: &Text, acl: &Acl| {
            let allowed = all.into_iter().filter(|connection| may_read(*connection, acl));
            events.extend(allowed.map(|connection| (connection, WatchEvent { kind, path: path.clone() })));
        };
        let kind = match change.kind {
            ChangeKind::Created => WatchEventKind::NodeCreated,
            ChangeKind::Deleted => WatchEventKind::NodeDeleted,
            ChangeKind::DataSet => WatchEventKind::NodeDataChanged,
        };
        let of_node = self.trigger(WatchTable::Data, path, kind);
        notify(of_node.clone(), kind, path, acl);
        if change.kind == ChangeKind::Deleted {
            let mut of_children = self.trigger(WatchTable::Child, path, kind);
            of_children.retain(|connection| !of_node.contains(connection));
            notify(of_children, kind, path, acl);
        }
        if change.kind != ChangeKind::DataSet {
            let kind = WatchEventKind::NodeChildrenChanged;
            notify(self.trigger(WatchTable::Child, &above, kind), kind, &above, parents);
        }
        events
    }

    /// Returns the sorted connections that watch `path`, directly or through an ancestor. Consumes one-time watches.
    fn trigger(&mut self, table: WatchTable, path: &Text, kind: WatchEventKind) -> Vec<u64> {
        let on_path = self.watches_on(table, path);
        let mut all: Vec<u64> = Vec::new();
        for (connection, mode) in on_path {
            if mode == WatchMode::Once {
                self.remove(connection, table, path);
            }
            if mode != WatchMode::Recursive || kind != WatchEventKind::NodeChildrenChanged {
                all.push(connection);
            }
        }
        let mut above = &**path;
        while self.recursive > 0 && kind != WatchEventKind::NodeChildrenChanged && above != "/" {
            above = if parent_of(above).is_empty() { "/" } else { parent_of(above) };
            let on_path = self.watches_on(table, &above.into());
            all.extend(
                on_path.into_iter().filter(|(_, mode)| *mode == WatchMode::Recursive).map(|(connection, _)| connection),
            );
        }
        all.sort_unstable();
        all.dedup();
        all
    }

    fn watches_on(&self, table: WatchTable, path: &Text) -> Vec<(u64, WatchMode)> {
        let on_path = self.by_path.range((table, path.clone(), 0)..=(table, path.clone(), u64::MAX));
        on_path.map(|((.., connection), mode)| (*connection, *mode)).collect()
    }
}
