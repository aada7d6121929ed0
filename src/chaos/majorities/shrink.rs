//! Removes moves, crashes and nodes from a failing run, as long as it fails in the same way.

use super::TestFailure;
use super::cluster::{ActionId, CachedCluster};
use super::healing::{Ending, heal};
use super::run::{Move, Run};
use crate::chaos::liveness::Liveness;
use crate::engine::node::{Label, NodeId};
use crate::engine::world::{Action, Envelope};

struct Shrinker<'a, P: Liveness> {
    best: Run,
    cluster: &'a mut CachedCluster<P>,
    /// The cluster's work at which shrinking stops.
    until: u64,
}

pub fn shrink<P: Liveness>(run: Run, cluster: &mut CachedCluster<P>, work: u64) -> Run {
    let mut shrinker = Shrinker { best: run, until: cluster.work + work, cluster };
    loop {
        let before = (shrinker.best.size, shrinker.moves().len());
        shrinker.revive_nodes();
        shrinker.remove_chunks();
        shrinker.remove_pairs();
        shrinker.remove_nodes();
        if (shrinker.best.size, shrinker.moves().len()) == before {
            return shrinker.best;
        }
    }
}

impl<P: Liveness> Shrinker<'_, P> {
    fn moves(&self) -> &[Move] {
        self.best.needed_moves()
    }

    fn ending(&self) -> Option<Ending> {
        self.best
            .ending
            .clone()
            .filter(|_| self.best.failure == Some(TestFailure::NoProgress))
            .map(|(ending, _)| ending)
    }

    fn is_spent(&self) -> bool {
        self.cluster.work > self.until
    }

    fn revive_nodes(&mut self) {
        for node in self.ending().map(|ending| ending.down).unwrap_or_default() {
            let mut ending = self.ending();
            ending.iter_mut().for_each(|ending| ending.down.retain(|down| *down != node));
            self.attempt(self.best.size, self.moves().to_vec(), ending);
        }
    }

    fn remove_chunks(&mut self) {
        let mut length = self.moves().len().div_ceil(2);
        while length > 0 {
            for start in (0..self.moves().len()).step_by(length).rev() {
                self.attempt_without(|index| (start..start + length).contains(&index));
            }
            length /= 2;
        }
    }

    fn remove_pairs(&mut self) {
        let mut first = 0;
        while first < self.moves().len() && !self.is_spent() {
            if self.moves()[first].crash_after > 0 {
                let mut moves = self.moves().to_vec();
                moves[first].crash_after = 0;
                self.attempt(self.best.size, moves, self.ending());
            }
            for second in first + 1..self.moves().len() {
                self.attempt_without(|index| index == first || index == second);
            }
            first += 1;
        }
    }

    fn remove_nodes(&mut self) {
        for size in self.cluster.sizes()[0]..self.best.size {
            if size < self.best.size {
                self.attempt(size, self.moves().to_vec(), self.ending());
            }
        }
    }

    fn attempt_without(&mut self, is_removed: impl Fn(usize) -> bool) {
        if !self.is_spent() {
            let kept = self.moves().iter().enumerate().filter(|(index, _)| !is_removed(*index));
            self.attempt(self.best.size, kept.map(|(_, kept)| *kept).collect(), self.ending());
        }
    }

    fn attempt(&mut self, size: u8, moves: Vec<Move>, ending: Option<Ending>) {
        let mut run = self.cluster.start(size);
        for a_move in moves {
            if let Some(action) = self.possible(&run, a_move.action).filter(|_| run.failure.is_none()) {
                run.make(self.cluster, Move { action, ..a_move });
            }
        }
        let is_inside = |node: &NodeId| node.number() <= size;
        let fits =
            |it: &Ending| is_inside(&it.asked) && it.down.iter().all(is_inside) && 2 * it.down.len() < size.into();
        if let Some(ending) = ending.filter(|ending| run.failure.is_none() && fits(ending)) {
            heal(&mut run, self.cluster, ending);
        }
        // A scenario without a request would be tested as an election.
        let keeps_request = run.requests > 0 || self.best.requests == 0;
        if run.failure == self.best.failure && keeps_request {
            self.best = run;
        }
    }

    /// Returns the action if it is still possible. A message that no longer exists gives way to the latest of its name.
    fn possible(&self, run: &Run, id: ActionId) -> Option<ActionId> {
        let action = self.cluster.action(id);
        let node = Some(action.node()).filter(|node| node.number() <= run.size)?;
        let host = self.cluster.host(run.host(node));
        let name = |id: ActionId| {
            let Action::Deliver(Envelope { from, to, message }) = self.cluster.action(id) else { return None };
            let Label { kind, slot, .. } = P::label(*from, *to, message);
            Some((from, to, kind, slot))
        };
        match action {
            Action::Restart(_) => (!host.is_up).then_some(id),
            _ if !host.is_up => None,
            Action::Deliver(_) if !run.sent.contains(&id) => {
                run.sent.iter().rev().copied().find(|it| name(*it) == name(id))
            }
            Action::Fire(..) => host.timers.iter().any(|(timer, _)| *timer == id).then_some(id),
            _ => Some(id),
        }
    }
}
