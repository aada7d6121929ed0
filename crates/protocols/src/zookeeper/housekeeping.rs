//! The leader's removal of empty containers and expired znodes (`ContainerManager`).
//!
//! ZooKeeper's leader checks its tree once a minute. Ours starts that minute only when there is something to remove,
//! so that an idle cluster has no such timer. Nodes have no clock, so a timer for each TTL stands in for the znode's
//! `mtime`. The simulator shortens a new leader's timers by the time that has passed since then.

use super::tree::{Owner, Text, TreeTxn, TxnHeader, Znode, ZnodeChange, parent_of};
use super::{Config, Out, Prepared, Reason, Server, ServerRole, Timer, ZooKeeperService, because};
use crate::log::ClientCommand;
use paxos_engine::node::{Canonical, Projection, Set};

/// At this scale, the default session of 240 ticks is close to the 30 seconds that `zkCli` asks for.
const MILLISECONDS_PER_TICK: u64 = 100;
/// The default of `znode.container.checkIntervalMs`.
const CHECK_TICKS: u32 = (60_000 / MILLISECONDS_PER_TICK) as u32;

/// The leader's armed timers for housekeeping.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub(super) struct HousekeepingTimers(Set<Timer>);

impl Canonical for HousekeepingTimers {
    /// Writes nothing while no timer is armed, which keeps the digests of runs without such znodes.
    fn project(&self, out: &mut Projection) {
        self.0.iter().for_each(|timer| timer.project(out));
    }
}

/// Returns the timer that runs from the last change of a znode's data to the end of its TTL.
fn ttl_timer(znode: &Znode) -> Option<Timer> {
    let Owner::Ttl(milliseconds @ 1..) = znode.owner else { return None };
    let ticks = u32::try_from(milliseconds.div_ceil(MILLISECONDS_PER_TICK)).unwrap_or(u32::MAX);
    Some(Timer::Ttl { zxid: znode.modified.0, ticks })
}

impl Server<ZooKeeperService> {
    /// Starts the timers of a newly established leader.
    pub(super) fn start_housekeeping(&mut self, out: &mut Out) {
        if self.leads() {
            let timers: Vec<_> = self.applied.tree().iter().filter_map(|(_, znode)| ttl_timer(znode)).collect();
            timers.into_iter().for_each(|timer| self.arm(timer, out));
            self.plan_check(out);
        }
    }

    pub(super) fn stop_housekeeping(&self, out: &mut Out) {
        self.frontend.housekeeping.0.iter().for_each(|timer| out.cancel_timer(*timer));
    }

    /// Restarts the TTL of a znode that has changed, and notices a parent that has lost its last child.
    pub(super) fn note_for_housekeeping(&mut self, change: &ZnodeChange, out: &mut Out) {
        if let Some(timer) = self.applied.tree().node(&change.path).and_then(ttl_timer) {
            self.arm(timer, out);
        }
        if self.applied.tree().node(parent_of(&change.path)).is_some_and(|parent| self.is_due(parent)) {
            self.arm(Timer::Housekeeping, out);
        }
    }

    pub(super) fn on_housekeeping_timer(&mut self, config: &Config, timer: Timer, out: &mut Out) {
        self.frontend.housekeeping.0.remove(&timer);
        if timer != Timer::Housekeeping {
            self.plan_check(out);
            return out.explain(because(Reason::TtlPasses));
        }
        let due: Vec<_> = self.due_paths().collect();
        if due.is_empty() {
            out.explain(because(Reason::RemovesNothing));
        }
        due.into_iter().for_each(|path| self.remove(config, path, out));
    }

    fn arm(&mut self, timer: Timer, out: &mut Out) {
        if !self.frontend.housekeeping.0.contains(&timer) {
            self.frontend.housekeeping.0.insert(timer);
            out.set_timer(timer, if let Timer::Ttl { ticks, .. } = timer { ticks } else { CHECK_TICKS });
        }
    }

    fn plan_check(&mut self, out: &mut Out) {
        if self.due_paths().next().is_some() {
            self.arm(Timer::Housekeeping, out);
        }
    }

    fn due_paths(&self) -> impl Iterator<Item = Text> {
        self.applied.tree().iter().filter(|(_, znode)| self.is_due(znode)).map(|(path, _)| path.clone())
    }

    /// A container that has never had a child stays, so that its creator has time to add one.
    fn is_due(&self, znode: &Znode) -> bool {
        let has_expired = || ttl_timer(znode).is_some_and(|timer| !self.frontend.housekeeping.0.contains(&timer));
        znode.children.is_empty() && (znode.owner == Owner::Container && znode.creates > 0 || has_expired())
    }

    /// Proposes a transaction that belongs to no session. It is an error if the znode is about to get a child.
    fn remove(&mut self, config: &Config, path: Text, out: &mut Out) {
        let (Some(zxid), ServerRole::Leading(leading)) = (self.next_zxid(), self.role()) else { return };
        // The slot is the command's number, because no other removal can be committed in it.
        let number = (self.delivered() + leading.outstanding.len() as u64 + 1) as u32;
        let header = TxnHeader { session: 0, zxid: zxid.into(), time: 0, lax: !config.variants.is_empty() };
        let is_container = self.applied.tree().node(&path).is_some_and(|znode| znode.owner == Owner::Container);
        let txn = self.frontend.outstanding.prepare_removal(self.applied.tree(), &header, &path);
        out.explain(because(Reason::Removes { path, is_container, fails: matches!(txn, TreeTxn::Error(_)) }));
        self.propose(config, ClientCommand::of_prepared(self.id, number, Prepared { session: 0, txn }), out);
    }
}
