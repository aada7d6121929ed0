//! Records each time that a server starts to lead, so that two protocols' elections can be compared.

use crate::scenario::Expectation;
use crate::session::history::viewable::Viewable;
use paxos_engine::node::NodeId;
use paxos_engine::sim::Event;
use paxos_engine::world::World;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Takeover {
    pub event: usize,
    pub tick: u64,
    pub leader: NodeId,
}

#[derive(Clone, Default, Debug)]
pub(crate) struct LeaderTracker {
    pub takeovers: Vec<Takeover>,
    /// The servers that act as leaders now, including deposed ones that have not noticed.
    leading: Vec<NodeId>,
}

impl LeaderTracker {
    /// Records an event, given its index and the state after it.
    pub fn note<P: Viewable>(&mut self, index: usize, event: &Event<P>, world: &World<P>) {
        let Some(server) = event.node.filter(|node| !node.is_client()) else { return };
        if !leads(server, world) {
            self.leading.retain(|leader| *leader != server);
        } else if !self.leading.contains(&server) {
            self.leading.push(server);
            self.takeovers.push(Takeover { event: index, tick: event.moment.tick, leader: server });
        }
    }

    /// Forgets the events from this index on. `world` is the state after the remaining events.
    pub fn truncate<P: Viewable>(&mut self, index: usize, world: &World<P>) {
        self.takeovers.retain(|takeover| takeover.event < index);
        self.leading = NodeId::all(world.node_count()).filter(|server| leads(*server, world)).collect();
    }
}

/// Only the leaders of a log count.
fn leads<P: Viewable>(server: NodeId, world: &World<P>) -> bool {
    P::NAME.keeps_log() && !P::holds(&Expectation::Leads(server, None), world)
}
