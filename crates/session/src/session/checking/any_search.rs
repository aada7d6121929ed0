//! A trait object that hides the protocol type of a search.

use crate::scenario::{Expectation, Scenario, ScenarioProtocol, Scheduled, Unplayable};
use crate::session::history::any_timeline::AnyState;
use paxos_engine::node::{NodeId, Value};
use paxos_engine::search::{
    Bounds, Cluster, Coverage, Milestone, Model, Move, PackedState, Question, Saturated, ScheduleLimits, Search,
    SearchBudget, SearchVerdict,
};
use paxos_engine::sim::{Command, Simulation};
use paxos_engine::world::{NetworkKind, World};
use paxos_protocols::with_protocol;

/// A [`Search`] of any protocol. Its moves are single steps, even if it saturates.
pub(crate) trait AnySearch {
    /// Expands up to `budget` states. Returns true once the verdict is ready.
    fn advance(&mut self, budget: usize) -> bool;
    fn stop(&mut self);
    /// See [`Search::check_memory`].
    fn check_memory(&mut self, used_bytes: usize);
    fn covered(&self) -> Coverage;
    /// Returns the number of states found but not yet expanded.
    fn frontier(&self) -> usize;
    fn verdict(&mut self) -> Option<SearchVerdict<Move>>;
    /// See [`Model::unreached`].
    fn unreached(&self) -> Option<Milestone>;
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
    /// Starts the same search without state reductions.
    fn without_reductions(&self, bounds: Bounds) -> Box<dyn AnySearch>;
    /// Starts a search for the shortest counterexample, unless this one finds that.
    fn without_saturation(&self, bounds: Bounds) -> Option<Box<dyn AnySearch>>;
}

/// The input of a search. Without a `state`, the search begins at the initial state.
pub(crate) struct SearchInput<'a> {
    pub scenario: &'a Scenario,
    pub state: Option<&'a dyn AnyState>,
    pub requests: Vec<(NodeId, Value)>,
    pub allowance: SearchBudget,
    pub limits: ScheduleLimits,
    pub questions: Vec<Question>,
}

pub(super) fn new_search(input: SearchInput<'_>, bounds: Bounds) -> Box<dyn AnySearch> {
    with_protocol!(input.scenario.settings.protocol, P => cluster_search::<P>(input, bounds))
}

/// Returns the saturated model if a search should use it. Saturation pays only for a log. It changes what a step is, so
/// it cannot honor a bound on the depth.
pub fn saturated<P: ScenarioProtocol>(model: &Cluster<P>, bounds: Bounds) -> Option<Saturated<P>> {
    (can_saturate::<P>() && bounds.max_depth == u32::MAX).then(|| Saturated::new(model.clone())).flatten()
}

const fn can_saturate<P: ScenarioProtocol>() -> bool {
    P::NAME.keeps_log() && !P::STREAMS
}

/// A [`Cluster`], with or without saturation.
trait ClusterModel<P: ScenarioProtocol>: Model<State = PackedState, Step = Move> + 'static {
    const SATURATES: bool;
    fn cluster(&self) -> &Cluster<P>;
    fn single_moves(&mut self, schedule: Vec<Move>) -> Vec<Move>;
}

impl<P: ScenarioProtocol> ClusterModel<P> for Cluster<P> {
    const SATURATES: bool = false;

    fn cluster(&self) -> &Cluster<P> {
        self
    }

    fn single_moves(&mut self, schedule: Vec<Move>) -> Vec<Move> {
        schedule
    }
}

impl<P: ScenarioProtocol> ClusterModel<P> for Saturated<P> {
    const SATURATES: bool = true;

    fn cluster(&self) -> &Cluster<P> {
        self.cluster()
    }

    fn single_moves(&mut self, schedule: Vec<Move>) -> Vec<Move> {
        self.plain_moves(&schedule)
    }
}

struct ClusterSearch<P: ScenarioProtocol, M: Model> {
    search: Search<M>,
    /// The order of steps depends on what a model has cached, so another search starts from this unused copy.
    unused: Cluster<P>,
}

fn cluster_search<P: ScenarioProtocol>(input: SearchInput<'_>, bounds: Bounds) -> Box<dyn AnySearch> {
    let SearchInput { scenario, state, requests, allowance, limits, questions } = input;
    let config = P::config(&scenario.settings);
    let quorums = P::quorums(&config);
    let here = state.and_then(|state| state.as_any().downcast_ref::<Simulation<P>>());
    let start = here.map_or_else(|| World::new(config, NetworkKind::Set), |state| state.world().clone());
    let model = Cluster::new(start, requests, quorums, allowance).with_limits(limits).with_questions(questions);
    // The constant keeps the other protocols' saturated searches out of the download.
    if const { can_saturate::<P>() }
        && let Some(saturated) = saturated(&model, bounds)
    {
        return Box::new(ClusterSearch { search: Search::new(saturated, bounds), unused: model });
    }
    plain_search(model, bounds)
}

fn plain_search<P: ScenarioProtocol>(model: Cluster<P>, bounds: Bounds) -> Box<dyn AnySearch> {
    Box::new(ClusterSearch { search: Search::new(model.clone(), bounds), unused: model })
}

impl<P: ScenarioProtocol, M: ClusterModel<P>> AnySearch for ClusterSearch<P, M> {
    fn advance(&mut self, budget: usize) -> bool {
        self.search.advance(budget)
    }

    fn stop(&mut self) {
        self.search.stop();
    }

    fn check_memory(&mut self, used_bytes: usize) {
        self.search.check_memory(used_bytes);
    }

    fn covered(&self) -> Coverage {
        self.search.covered()
    }

    fn frontier(&self) -> usize {
        self.search.frontier()
    }

    fn verdict(&mut self) -> Option<SearchVerdict<Move>> {
        let mut verdict = self.search.verdict()?.clone();
        if let SearchVerdict::Violated { script, .. } = &mut verdict {
            *script = self.search.model_mut().single_moves(std::mem::take(script));
        }
        Some(verdict)
    }

    fn unreached(&self) -> Option<Milestone> {
        self.search.model().unreached()
    }

    fn schedule_to(&mut self, goal: usize) -> Option<Vec<Move>> {
        let (_, moves) = self.search.schedule_to(goal)?;
        Some(self.search.model_mut().single_moves(moves))
    }

    fn random_walk(&mut self, steps: u32, pick: &mut dyn FnMut(usize) -> usize) -> (Vec<Move>, Expectation) {
        let (moves, end) = self.search.random_walk(steps, pick);
        let model = self.search.model_mut();
        (model.single_moves(moves), P::end_of(&model.cluster().world(&end)))
    }

    fn to_scenario(
        &self,
        scenario: &Scenario,
        done: &[Command],
        moves: &[Move],
        end: Option<Expectation>,
    ) -> Result<Scheduled, Unplayable> {
        let steps: Vec<_> = moves.iter().map(|a_move| self.search.model().cluster().step(*a_move)).collect();
        scenario.of_schedule::<P>(done, &steps, end)
    }

    fn without_reductions(&self, bounds: Bounds) -> Box<dyn AnySearch> {
        plain_search(self.unused.clone().unreduced().without_symmetry(), bounds)
    }

    fn without_saturation(&self, bounds: Bounds) -> Option<Box<dyn AnySearch>> {
        M::SATURATES.then(|| plain_search(self.unused.clone(), bounds))
    }
}
