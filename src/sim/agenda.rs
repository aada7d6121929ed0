//! What falls due, and when.

use crate::protocol::{Canonical, ChunkedMap, Map, NodeId, Projection, Set};

/// Something that falls due by time; at one tick messages come before timers, each in the order of their numbers; then what is noticed, what clients
/// ask for by themselves, and who goes on after a pause.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Due<T> {
    /// A message arrives at this node, or is lost on its way.
    Flight(u32, Option<NodeId>),
    Timer(NodeId, T),
    /// The second notices that its connection with the first is gone.
    Closed(NodeId, NodeId),
    /// A client asks for the next thing by itself.
    Demand(NodeId),
    /// A node that stood still goes on.
    Wake(NodeId),
}

impl<T> Due<T> {
    /// Who has to run for it.
    fn node(&self) -> Option<NodeId> {
        match self {
            Due::Flight(_, to) => *to,
            Due::Timer(node, _) | Due::Closed(_, node) | Due::Demand(node) => Some(*node),
            Due::Wake(_) => None,
        }
    }
}

/// All that falls due. What is due at a node that stands still lies apart until that goes on.
#[derive(Clone, Debug)]
pub(super) struct Agenda<T> {
    queue: ChunkedMap<(u64, Due<T>), ()>,
    paused: Map<NodeId, Paused<T>>,
    /// When those that have stood still went on last. What was due by then is late for that.
    woke: Map<NodeId, u64>,
}

#[derive(Clone, Debug)]
struct Paused<T> {
    until_tick: u64,
    due: Set<(u64, Due<T>)>,
}

impl<T> Default for Agenda<T> {
    fn default() -> Self {
        Self { queue: ChunkedMap::default(), paused: Map::new_vec(), woke: Map::new_vec() }
    }
}

impl<T: Copy + Ord> Agenda<T> {
    pub fn insert(&mut self, (tick, due): (u64, Due<T>)) {
        if let Some(paused) = due.node().and_then(|node| self.paused.get_mut(&node)) {
            paused.due.insert((tick, due));
            return;
        }
        self.queue.insert((tick, due), ());
    }

    pub fn remove(&mut self, (tick, due): &(u64, Due<T>)) {
        if let Some(paused) = due.node().and_then(|node| self.paused.get_mut(&node)) {
            paused.due.remove(&(*tick, *due));
        } else {
            self.queue.remove(&(*tick, *due));
        }
    }

    /// Is it due then, or once its node goes on?
    pub fn contains(&self, (tick, due): &(u64, Due<T>)) -> bool {
        let is_late = || {
            due.node().and_then(|node| self.paused.get(&node)).is_some_and(|paused| paused.due.contains(&(*tick, *due)))
        };
        self.queue.contains_key(&(*tick, *due)) || is_late()
    }

    /// What comes next, and when: also in the past, if it waited for a node.
    pub fn first(&self) -> Option<(u64, Due<T>)> {
        self.queue.first_key().copied()
    }

    /// Until when the node stands still, if it does.
    pub fn paused_until(&self, node: NodeId) -> Option<u64> {
        self.paused.get(&node).map(|paused| paused.until_tick)
    }

    /// Does the node stand still, or did it when this was due?
    pub fn missed(&self, node: NodeId, due_tick: u64) -> bool {
        self.paused.contains_key(&node) || self.woke.get(&node).is_some_and(|woke| due_tick <= *woke)
    }

    /// The node stands still until this tick.
    pub fn pause(&mut self, node: NodeId, until_tick: u64) {
        let mut due = Set::default();
        for entry in self.queue.keys().filter(|(_, due)| due.node() == Some(node)) {
            due.insert(*entry);
        }
        due.iter().for_each(|one| self.remove(one));
        self.paused.insert(node, Paused { until_tick, due });
        self.insert((until_tick, Due::Wake(node)));
    }

    /// The node stands still no more: what was due meanwhile is due now.
    pub fn wake(&mut self, node: NodeId, tick: u64) {
        let Some(paused) = self.paused.remove(&node) else { return };
        self.woke.insert(node, tick);
        self.remove(&(paused.until_tick, Due::Wake(node)));
        paused.due.iter().for_each(|one| self.insert(*one));
    }
}

impl<T> Canonical for Agenda<T> {
    /// Who stands still, and until when, or did: the rest is told where it belongs.
    fn project(&self, out: &mut Projection) {
        for (node, paused) in &self.paused {
            node.project(out);
            out.u64(paused.until_tick);
        }
        for (node, woke) in &self.woke {
            node.project(out);
            out.u64(*woke);
        }
    }
}
