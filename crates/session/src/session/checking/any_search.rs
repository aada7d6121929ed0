//! A trait object that hides the protocol type of a search.

use crate::scenario::{Expectation, Scenario, ScenarioProtocol, Scheduled, Unplayable};
use crate::session::history::any_timeline::AnyState;
use paxos_engine::node::{NodeId, Value};
use paxos_engine::search::{Bounds, Cluster, Coverage, Move, Question, Search, SearchBudget, SearchVerdict};
use paxos_engine::sim::{Command, Simulation};
use paxos_engine::world::{NetworkKind, World};
use paxos_protocols::with_protocol;

/// A [`Search`] of any protocol.
pub(crate) trait AnySearch {
    /// Expands up to `budget` states. Returns true once the verdict is ready.
    fn advance(&mut self, budget: usize) -> bool;
    fn stop(&mut self);
    fn covered(&self) -> Coverage;
    /// Returns the number of states found but not yet expanded.
    fn frontier(&self) -> usize;
    fn verdict(&self) -> Option<SearchVerdict<Move>>;
    /// Returns a shortest schedule to a goal, if the search reached it. `goal` is an index into the search's questions.
    fn schedule_to(&mut self, goal: usize) -> Option<Vec<Move>>;
    /// Takes a random walk of limited length through the explored states. Returns the moves and an expectation that
    /// holds after them.
    fn random_walk(&mut self, steps: u32, pick: &mut dyn FnMut(usize) -> usize) -> (Vec<Move>, Expectation);
    /// Builds a scenario from the earlier commands (`done`), the search's `moves` and a final expectation
    /// (`end`).
    fn to_scenario(
        &self,
        scenario: &Scenario,
        done: &[Command],
        moves: &[Move],
        end: Option<Expectation>,
    ) -> Result<Scheduled, Unplayable>;
    /// Restarts the search without state reductions.
    fn without_reductions(self: Box<Self>, bounds: Bounds) -> Box<dyn AnySearch>;
}

/// The input of a search. Without a `state`, the search begins at the initial state.
pub(crate) struct SearchInput<'a> {
    pub scenario: &'a Scenario,
    pub state: Option<&'a dyn AnyState>,
    pub requests: Vec<(NodeId, Value)>,
    pub allowance: SearchBudget,
    pub questions: Vec<Question>,
}

pub(super) fn new_search(input: SearchInput<'_>, bounds: Bounds) -> Box<dyn AnySearch> {
    with_protocol!(input.scenario.settings.protocol, P => Box::new(cluster_search::<P>(input, bounds)))
}

struct ClusterSearch<P: ScenarioProtocol>(Search<Cluster<P>>);

fn cluster_search<P: ScenarioProtocol>(input: SearchInput<'_>, bounds: Bounds) -> ClusterSearch<P> {
    let SearchInput { scenario, state, requests, allowance, questions } = input;
    let config = P::config(&scenario.settings);
    let quorums = P::quorums(&config);
    let here = state.and_then(|state| state.as_any().downcast_ref::<Simulation<P>>());
    let start = here.map_or_else(|| World::new(config, NetworkKind::Set), |state| state.world().clone());
    ClusterSearch(Search::new(Cluster::new(start, requests, quorums, allowance).with_questions(questions), bounds))
}

impl<P: ScenarioProtocol> AnySearch for ClusterSearch<P> {
    fn advance(&mut self, budget: usize) -> bool {
        self.0.advance(budget)
    }

    fn stop(&mut self) {
        self.0.stop();
    }

    fn covered(&self) -> Coverage {
        self.0.covered()
    }

    fn frontier(&self) -> usize {
        self.0.frontier()
    }

    fn verdict(&self) -> Option<SearchVerdict<Move>> {
        self.0.verdict().cloned()
    }

    fn schedule_to(&mut self, goal: usize) -> Option<Vec<Move>> {
        Some(self.0.schedule_to(goal)?.1)
    }

    fn random_walk(&mut self, steps: u32, pick: &mut dyn FnMut(usize) -> usize) -> (Vec<Move>, Expectation) {
        let (moves, end) = self.0.random_walk(steps, pick);
        (moves, P::end_of(&self.0.model().world(&end)))
    }

    fn to_scenario(
        &self,
        scenario: &Scenario,
        done: &[Command],
        moves: &[Move],
        end: Option<Expectation>,
    ) -> Result<Scheduled, Unplayable> {
        let steps: Vec<_> = moves.iter().map(|a_move| self.0.model().step(*a_move)).collect();
        scenario.of_schedule::<P>(done, &steps, end)
    }

    fn without_reductions(self: Box<Self>, bounds: Bounds) -> Box<dyn AnySearch> {
        let model = self.0.into_model().unreduced().without_symmetry();
        Box::new(Self(Search::new(model, bounds)))
    }
}
