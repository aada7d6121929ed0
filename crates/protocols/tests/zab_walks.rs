//! Random walks through Zab. Every property of the paper must hold after every step. `PAXOS_LONG=1` takes ten times as
//! many walks.

use crate::common::dice::Dice;
use crate::common::long::{is_long, usual_or_long};
use crate::common::walk;
use crate::common::zab;
use crate::common::zab_walk;
use paxos_engine::node::Variant;
use paxos_engine::world::{NetworkKind, OrderViolation, PrimaryOrder, World};
use paxos_protocols::zab::{Config, Reason};
use std::collections::BTreeMap;
use walk::States;
use zab::{Cluster, Node, broken, node, oracle, reasons, with_mistake};
use zab_walk::random_step;

/// Statistics accumulated over several walks.
#[derive(Default)]
struct Walk {
    /// The server states of the current walk.
    states: States<Node>,
    /// The number of answered client commands.
    answered: u64,
    /// The number of established leaders.
    established: u64,
    /// The number of synchronized learners, by method.
    synced: BTreeMap<String, u64>,
}

impl Walk {
    fn observe(&mut self, world: &Cluster, judge_states: bool) {
        let in_memory = world.config().variants.has(Variant::SnapshotInMemory);
        for number in (1..=world.config().servers).filter(|_| !in_memory) {
            let running = world.host(node(number)).and_then(|place| place.running.as_ref());
            let Some(server) = running.and_then(|running| running.node.server()) else { continue };
            assert_eq!(world.host(node(number)).map(|place| &place.disk), Some(server.disk()), "memory and disk");
        }
        if judge_states {
            self.states.observe(world);
        }
    }

    fn count(&mut self, reasons: Vec<Reason>) {
        for reason in reasons {
            match reason {
                Reason::Answers { .. } => self.answered += 1,
                Reason::Established { .. } => self.established += 1,
                Reason::Synchronizes { by, .. } => *self.synced.entry(format!("{by:?}")).or_default() += 1,
                _ => {}
            }
        }
    }
}

/// Takes up to `steps` random steps and returns the first violation.
fn walk(
    config: &Config,
    seed: u64,
    steps: usize,
    crash_in: u64,
    sum: &mut Walk,
) -> Option<(PrimaryOrder, OrderViolation)> {
    let mut world: Cluster = World::new(config.clone(), NetworkKind::Bag);
    let mut dice = Dice(seed);
    sum.states = States::default();
    for _ in 0..steps {
        let step = random_step(&world, &mut dice, crash_in)?;
        let outcome = world.apply(&step).unwrap_or_else(|error| panic!("{error:?}: {step:?}"));
        sum.observe(&world, config.variants.is_empty());
        sum.count(reasons(&outcome));
        let found = broken(&world);
        if found.is_some() {
            return found;
        }
    }
    None
}

fn small_logs(config: Config) -> Config {
    Config { committed_log: 2, snapshot_every: Some(3), ..config }
}

/// The walks include loss, duplication, reordering, broken connections and crashes during a step.
#[test]
fn every_property_holds_on_random_walks() {
    let observed = Config { servers: 5, observers: 2, ..Config::majorities(5, 2) };
    let configs = [
        Config::majorities(3, 2),
        small_logs(Config::majorities(3, 2)),
        small_logs(observed),
        Config::majorities(5, 3),
        oracle(3, 2),
        small_logs(oracle(3, 2)),
        small_logs(oracle(5, 3)),
        oracle(4, 1),
    ];
    let seeds = usual_or_long(20, 200);
    let mut sum = Walk::default();
    for config in configs {
        for seed in 0..seeds {
            assert_eq!(walk(&config, seed, 1_000, 150, &mut sum), None, "seed {seed}: {config:?}");
        }
    }
    eprintln!("{} answered, {} established, learners by {:?}", sum.answered, sum.established, sum.synced);
    assert!(sum.answered > 100 * seeds && sum.established > 20 * seeds, "too little happened");
    assert_eq!(sum.synced.len(), 9, "{:?}", sum.synced);
}

/// `AckEpochUnwritten` needs a crash between a send and a write, so it gets more crashes and more walks. Only the long
/// form looks for it.
#[test]
fn mistakes_are_found() {
    for variant in Variant::ZAB.into_iter().filter(|variant| is_long() || *variant != Variant::AckEpochUnwritten) {
        let (seeds, crash_in) = if variant == Variant::AckEpochUnwritten { (3_000, 12) } else { (60, 150) };
        let found = [oracle(3, 2), oracle(5, 2), Config::majorities(3, 2)].into_iter().find_map(|config| {
            let config = with_mistake(config, variant);
            let walk = |seed| walk(&config, seed, 1_000, crash_in, &mut Walk::default());
            (0..seeds).find_map(|seed| Some((seed, walk(seed)?)))
        });
        let (seed, (property, _)) = found.unwrap_or_else(|| panic!("{} is not found", variant.word()));
        eprintln!("{}: {} by the seed {seed}", variant.word(), property.word());
    }
}
