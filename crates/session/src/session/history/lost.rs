//! Tracks logged commands that have vanished from every disk through truncation, overwriting or a wipe.
//!
//! When two protocols are compared, such a loss can reveal a difference long before another command fills the slot.

use crate::session::history::viewable::Viewable;
use paxos_engine::node::{Effect, Map, NodeId, Runnable, Slot, Value};
use paxos_engine::sim::{Event, SimEventKind, Simulation};
use paxos_engine::world::World;
use std::fmt::Debug;

/// A command that has vanished from the last disk that held it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LostCommand {
    /// The index of the event that lost the command.
    event: usize,
    pub tick: u64,
    /// The slot that last held the command.
    pub slot: Slot,
    /// The command's log entry, encoded as a value.
    pub value: Value,
    /// The index and tick of the event that wrote the command to a disk again.
    restored: Option<(usize, u64)>,
}

impl LostCommand {
    /// Whether the command was missing from every disk at the end of `tick`.
    pub fn is_gone_at(&self, tick: u64) -> bool {
        self.tick <= tick && self.restored.is_none_or(|(_, restored_at)| restored_at > tick)
    }
}

/// Tracks lost commands event by event.
pub trait LossTracker<P: Runnable>: Clone + Default + Debug {
    /// Records an event, given its index and the state after it.
    fn note(&mut self, index: usize, event: &Event<P>, state: &Simulation<P>);
    /// Forgets the events from this index on. `state` is the state after the remaining events.
    fn truncate(&mut self, index: usize, state: &Simulation<P>);
    fn all(&self) -> &[LostCommand];
    /// Whether a command that is chosen in `slot` is in the disk's log or snapshot.
    fn is_on_disk(_disk: &P::Durable, _slot: Slot, _command: &Value) -> bool {
        false
    }
}

/// Tracks nothing, for protocols without a log.
impl<P: Runnable> LossTracker<P> for () {
    fn note(&mut self, _index: usize, _event: &Event<P>, _state: &Simulation<P>) {}

    fn truncate(&mut self, _index: usize, _state: &Simulation<P>) {}

    fn all(&self) -> &[LostCommand] {
        &[]
    }
}

/// A protocol whose servers keep a log.
pub(crate) trait KeepsLog: Viewable {
    /// Returns the first log slot on the disk. A snapshot covers the earlier slots.
    fn first_slot(disk: &Self::Durable) -> Slot;
    /// Returns the command that `write` adds to the log.
    fn added_command(write: &Self::Write) -> Option<Value>;
    /// Whether `write` can remove commands from the log.
    fn may_remove(write: &Self::Write) -> bool;
    /// Returns the unapplied commands that a write or a wipe removed from the server's disk, with their slots.
    ///
    /// `by` is the write, or `None` for a wipe. `first` is the slot at which the log began before the removal.
    fn removed_commands(
        server: NodeId,
        by: Option<&Self::Write>,
        first: Slot,
        world: &World<Self>,
    ) -> Vec<(Slot, Value)>;
    /// Iterates over the part of the disk's log that can hold a command which was in `slot` or a later one.
    fn logged_commands(disk: &Self::Durable, slot: Slot) -> impl Iterator<Item = Value>;
}

#[derive(Clone, Default, Debug)]
pub struct LogLossTracker {
    lost: Vec<LostCommand>,
    /// The index in `lost` of each command that has not been restored.
    gone: Map<Value, usize>,
    /// The first slot of the log on each server's disk.
    first_slots: Map<NodeId, Slot>,
}

impl<P: KeepsLog> LossTracker<P> for LogLossTracker {
    fn note(&mut self, index: usize, event: &Event<P>, state: &Simulation<P>) {
        let Some(server) = event.node.filter(|node| !node.is_client()) else { return };
        let tick = event.moment.tick;
        for performed in &event.performed {
            let Effect::Persist(write) = &performed.effect else { continue };
            self.record_write::<P>(write, (index, tick));
            if P::may_remove(write) {
                self.record_removal(index, tick, server, Some(write), state);
            }
        }
        if matches!(event.what, SimEventKind::Wiped) {
            self.record_removal(index, tick, server, None, state);
        }
    }

    fn truncate(&mut self, index: usize, state: &Simulation<P>) {
        self.lost.retain(|lost| lost.event < index);
        self.lost.iter_mut().for_each(|lost| {
            lost.restored.take_if(|(restored_at, _)| *restored_at >= index);
        });
        let gone = self.lost.iter().enumerate().filter(|(_, lost)| lost.restored.is_none());
        self.gone = gone.map(|(index, lost)| (lost.value.clone(), index)).collect();
        self.first_slots = firsts(state.world());
    }

    fn all(&self) -> &[LostCommand] {
        &self.lost
    }

    fn is_on_disk(disk: &P::Durable, slot: Slot, command: &Value) -> bool {
        slot < P::first_slot(disk) || P::logged_commands(disk, slot).any(|logged| logged == *command)
    }
}

impl LogLossTracker {
    fn record_write<P: KeepsLog>(&mut self, write: &P::Write, restored_at: (usize, u64)) {
        if !self.gone.is_empty()
            && let Some(index) = P::added_command(write).and_then(|command| self.gone.remove(&command))
        {
            self.lost[index].restored = Some(restored_at);
        }
    }

    fn record_removal<P: KeepsLog>(
        &mut self,
        index: usize,
        tick: u64,
        server: NodeId,
        by: Option<&P::Write>,
        state: &Simulation<P>,
    ) {
        let world = state.world();
        let first = self.first_slots.get(&server).copied().unwrap_or_default();
        let mut removed = P::removed_commands(server, by, first, world);
        removed.retain(|(_, value)| !self.gone.contains_key(value));
        for (slot, value) in on_no_disk(removed, world) {
            self.gone.insert(value.clone(), self.lost.len());
            self.lost.push(LostCommand { event: index, tick, slot, value, restored: None });
        }
        if let Some(host) = world.host(server) {
            self.first_slots.insert(server, P::first_slot(&host.disk));
        }
    }
}

/// Keeps the first mention of each command that no log holds. One pass over the disks serves all of them.
fn on_no_disk<P: KeepsLog>(mut commands: Vec<(Slot, Value)>, world: &World<P>) -> Vec<(Slot, Value)> {
    let Some(lowest) = commands.iter().map(|(slot, _)| *slot).min() else { return commands };
    let mut mentions: Map<Value, usize> = commands.iter().map(|(_, value)| (value.clone(), 0)).collect();
    let count = mentions.len();
    let mut is_first_mention = |value: &Value| {
        mentions.get_mut(value).is_some_and(|mentions| {
            *mentions += 1;
            *mentions == 1
        })
    };
    let logged = world.ids().filter_map(|id| world.host(id)).flat_map(|host| P::logged_commands(&host.disk, lowest));
    logged.filter(&mut is_first_mention).take(count).for_each(drop);
    commands.retain(|(_, value)| is_first_mention(value));
    commands
}

fn firsts<P: KeepsLog>(world: &World<P>) -> Map<NodeId, Slot> {
    world.ids().filter_map(|id| Some((id, P::first_slot(&world.host(id)?.disk)))).collect()
}
