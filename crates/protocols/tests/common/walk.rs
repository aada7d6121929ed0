//! Random walks through a replicated log.

use super::dice::Dice;
use paxos_engine::node::{NodeId, Value};
use paxos_engine::world::{Action, Step, World};
use paxos_protocols::log::{Applied, ClientProtocol};
use std::collections::BTreeMap;

/// Picks an enabled step at random, by weight. If the step runs a handler, the node crashes during it with probability
/// `1 / crash_in`.
pub fn weighted_step<P: ClientProtocol>(
    world: &World<P>,
    requests: &[(NodeId, Value)],
    dice: &mut Dice,
    crash_in: u64,
    weight: impl Fn(&Action<P>) -> u64,
) -> Option<Step<P>> {
    let mut enabled = Vec::new();
    world.enabled(requests, &mut enabled);
    let mut place = dice.below(enabled.iter().map(|step| weight(&step.action)).sum());
    let mut step = enabled.into_iter().find(|step| {
        let weight = weight(&step.action);
        let found = place < weight;
        place = place.saturating_sub(weight);
        found
    })?;
    let is_taken =
        matches!(step.action, Action::Deliver(_) | Action::Fire(..) | Action::Request(..) | Action::Notice { .. });
    if is_taken && dice.below(crash_in) == 0 {
        step.crash_after = Some(dice.below(4) as u16);
    }
    Some(step)
}

/// Checks that all servers have the same state after applying the same number of entries.
pub struct States<P: ClientProtocol>(BTreeMap<u64, Applied<P::Machine>>);

impl<P: ClientProtocol> Default for States<P> {
    fn default() -> Self {
        Self(BTreeMap::new())
    }
}

impl<P: ClientProtocol> States<P> {
    pub fn observe(&mut self, world: &World<P>) {
        for server in NodeId::all(P::servers(world.config())) {
            let running = world.host(server).and_then(|place| place.running.as_ref());
            let Some((count, state)) = running.and_then(|running| running.node.done()) else { continue };
            let same = self.0.entry(count).or_insert_with(|| state.clone());
            assert_eq!(same, state, "two states after {count} entries");
            // The ledger, which the property checks read, must also have recorded this state.
            let noted = |place| world.ledger().broadcasts().states_at(place).any(|at| at == (server, state.digest()));
            assert!(
                count.checked_sub(1).is_none_or(noted),
                "{server} applied {count} entries, but the ledger lacks the resulting state"
            );
        }
    }

    /// Returns the highest number of entries that any server has applied.
    pub fn max_applied(&self) -> u64 {
        self.0.keys().last().copied().unwrap_or_default()
    }
}
