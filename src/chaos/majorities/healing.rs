//! The check of progress: the faults end, what is in flight is lost, a minority stays down, and time passes normally.

use super::TestFailure;
use super::cluster::{ActionId, CachedCluster};
use super::dice::Dice;
use super::run::{Move, Run};
use crate::chaos::liveness::Liveness;
use crate::engine::node::{NodeId, TimerPurpose};
use crate::engine::sim::HEARTBEATS_IN_A_TIMEOUT;
use crate::engine::sim::oversight::{LASTING_TIMEOUTS, MAX_PENDING};
use crate::engine::world::Action;
use crate::scenario::Settings;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The number of timeouts within which the cluster must make progress.
pub const PATIENCE_TIMEOUTS: u32 = 100;

#[derive(Clone)]
pub struct Ending {
    pub down: Vec<NodeId>,
    /// The node that must decide, if the nodes get requests.
    pub asked: NodeId,
    pub seed: u64,
}

impl Ending {
    pub fn draw(run: &Run, dice: &mut Dice) -> Self {
        let mut up: Vec<_> = NodeId::all(run.size).collect();
        let down = (0..dice.between(0, usize::from(run.size - 1) / 2)).map(|_| dice.take(&mut up)).collect();
        let waiting: Vec<_> = up.iter().copied().filter(|node| !run.has_decided(*node)).collect();
        Self { down, asked: dice.pick(if waiting.is_empty() { &up } else { &waiting }), seed: dice.bits() }
    }
}

/// Plays the ending, and records a failure in the run.
pub fn heal<P: Liveness>(run: &mut Run, cluster: &mut CachedCluster<P>, ending: Ending) {
    let settings = cluster.settings(run.size);
    let mut clock =
        Clock { settings, dice: Dice::new(ending.seed), now: 0, queue: BinaryHeap::new(), armed: Vec::new(), count: 0 };
    run.ending = Some((ending.clone(), run.moves.len()));
    run.sent.clear();
    for node in NodeId::all(run.size) {
        let host = cluster.host(run.host(node));
        match (host.is_up, ending.down.contains(&node)) {
            _ if run.failure.is_some() => return,
            (true, true) => drop(run.act(cluster, Action::Crash(node))),
            (true, false) => host.timers.iter().for_each(|(timer, purpose)| clock.arm(*timer, Some(*purpose))),
            (false, false) => clock.make(cluster.action_id(Action::Restart(node)), run, cluster, &ending),
            (false, true) => {}
        }
    }
    if cluster.has_requests && !run.has_decided(ending.asked) && run.failure.is_none() {
        clock.make(cluster.request(ending.asked, run.requests), run, cluster, &ending);
    }
    let timeout = clock.settings.timeout_ticks;
    let (mut highest, mut since) = (cluster.ledger(run.ledger).highest, 0);
    while run.failure.is_none() {
        if cluster.ledger(run.ledger).highest != highest {
            (highest, since) = (cluster.ledger(run.ledger).highest, clock.now);
        }
        let next = clock.next();
        let has_progress = match cluster.has_requests {
            true => run.has_decided(ending.asked),
            false => run.leads.is_some() && next.is_none_or(|(due, _)| due > since + LASTING_TIMEOUTS * timeout),
        };
        match next.filter(|(due, _)| *due <= PATIENCE_TIMEOUTS * timeout && clock.count <= 2 * MAX_PENDING as u32) {
            _ if has_progress => return,
            Some((due, action)) => {
                clock.now = due;
                clock.make(action, run, cluster, &ending);
            }
            None => run.failure = Some(TestFailure::NoProgress),
        }
    }
}

struct Clock {
    settings: Settings,
    dice: Dice,
    now: u32,
    /// The due tick, the event's number, its action, and whether it is a timer.
    queue: BinaryHeap<Reverse<(u32, u32, ActionId, bool)>>,
    /// The number of the event that each armed timer waits for. Its other events are void.
    armed: Vec<(ActionId, u32)>,
    count: u32,
}

impl Clock {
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

    fn next(&mut self) -> Option<(u32, ActionId)> {
        loop {
            let Reverse((due, number, action, is_timer)) = self.queue.pop()?;
            if !is_timer || self.armed.contains(&(action, number)) {
                return Some((due, action));
            }
        }
    }

    fn make<P: Liveness>(&mut self, action: ActionId, run: &mut Run, cluster: &mut CachedCluster<P>, ending: &Ending) {
        let number = run.make(cluster, Move { action, crash_after: 0 });
        cluster.transition(number).timers.iter().for_each(|(timer, purpose)| self.arm(*timer, *purpose));
        let latency = (self.settings.latency.low_ticks(), self.settings.latency.high_ticks());
        for message in run.sent.drain(..).filter(|message| !ending.down.contains(&cluster.action(*message).node())) {
            self.schedule(message, latency, false);
        }
    }
}
