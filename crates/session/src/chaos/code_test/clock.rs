//! Lets time pass normally in a run of a test.

use super::cluster::{ActionId, CachedCluster};
use super::dice::Dice;
use super::run::{Move, Run};
use crate::chaos::liveness::Liveness;
use crate::scenario::Settings;
use paxos_engine::node::{NodeId, TimerPurpose};
use paxos_engine::sim::HEARTBEATS_IN_A_TIMEOUT;
use paxos_engine::sim::limits::MAX_PENDING;
use paxos_engine::world::Action;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

pub struct Clock {
    /// These servers reach only each other and the clients.
    pub apart: Vec<NodeId>,
    pub settings: Settings,
    dice: Dice,
    pub now: u32,
    /// The due tick, the event's number, its action, and whether it is a timer.
    queue: BinaryHeap<Reverse<(u32, u32, ActionId, bool)>>,
    /// The number of the event that each armed timer waits for. Its other events are void.
    armed: Vec<(ActionId, u32)>,
    count: u32,
}

impl Clock {
    /// Loses what is in flight, and leaves exactly these servers down.
    pub fn start<P: Liveness>(run: &mut Run, cluster: &mut CachedCluster<P>, down: &[NodeId], seed: u64) -> Self {
        let (settings, dice, (queue, armed)) = (cluster.settings(run.size), Dice::new(seed), Default::default());
        let mut clock = Self { apart: down.to_vec(), settings, dice, now: 0, queue, armed, count: 0 };
        run.sent.clear();
        for node in NodeId::all(run.size).chain(run.clients()) {
            let host = cluster.host(run.host(node));
            match (host.is_up, down.contains(&node)) {
                _ if run.failure.is_some() => break,
                (true, true) => drop(run.act(cluster, Action::Crash(node))),
                (true, false) => host.timers.iter().for_each(|(timer, purpose)| clock.arm(*timer, Some(*purpose))),
                (false, false) => clock.make(cluster.action_id(Action::Restart(node)), run, cluster),
                (false, true) => {}
            }
        }
        clock
    }

    pub fn is_flooded(&self) -> bool {
        self.count > 2 * MAX_PENDING as u32
    }

    pub fn pass_timeout<P: Liveness>(&mut self, run: &mut Run, cluster: &mut CachedCluster<P>) {
        let end = self.now + self.settings.timeout_ticks;
        while let Some((due, action)) = self.next(end).filter(|_| run.failure.is_none() && !self.is_flooded()) {
            self.now = due;
            self.make(action, run, cluster);
        }
        self.now = end;
    }

    fn schedule(&mut self, action: ActionId, (low, high): (u32, u32), is_timer: bool) {
        self.count += 1;
        let due = self.now + self.dice.between(low as usize, high as usize) as u32;
        self.queue.push(Reverse((due, self.count, action, is_timer)));
    }

    fn arm(&mut self, timer: ActionId, purpose: Option<TimerPurpose>) {
        self.armed.retain(|(other, _)| *other != timer);
        let (timeout, short) = (self.settings.timeout_ticks, self.settings.timeout_ticks / HEARTBEATS_IN_A_TIMEOUT);
        match purpose {
            None => return,
            Some(TimerPurpose::Heartbeat) => self.schedule(timer, (short, short), true),
            Some(_) => self.schedule(timer, (timeout, 2 * timeout), true),
        }
        self.armed.push((timer, self.count));
    }

    /// Takes the next event that is due by `end`.
    pub fn next(&mut self, end: u32) -> Option<(u32, ActionId)> {
        loop {
            self.queue.peek().filter(|Reverse((due, ..))| *due <= end)?;
            let Reverse((due, number, action, is_timer)) = self.queue.pop()?;
            if !is_timer || self.armed.contains(&(action, number)) {
                return Some((due, action));
            }
        }
    }

    pub fn make<P: Liveness>(&mut self, action: ActionId, run: &mut Run, cluster: &mut CachedCluster<P>) {
        if run.failure.is_some() {
            return;
        }
        let number = run.make(cluster, Move { action, crash_after: 0 });
        cluster.transition(number).timers.iter().for_each(|(timer, purpose)| self.arm(*timer, *purpose));
        let latency = (self.settings.latency.low_ticks(), self.settings.latency.high_ticks());
        let from = cluster.action(action).node();
        for message in std::mem::take(&mut run.sent) {
            let to = cluster.action(message).node();
            let arrives = match from.is_client() || to.is_client() {
                true => cluster.host(run.host(to)).is_up,
                false => self.apart.contains(&from) == self.apart.contains(&to),
            };
            if arrives {
                self.schedule(message, latency, false);
            }
        }
    }
}
