//! Plays a failing run as an ordinary scenario. A test reports only what such a scenario shows.

use super::cluster::CachedCluster;
use super::healing::{Ending, PATIENCE_TIMEOUTS};
use super::run::{Move, Run};
use super::{TestFailure, TestFinding};
use crate::chaos::liveness::Liveness;
use crate::chaos::runner::{Runner, is_up};
use crate::chaos::{ChaosFailure, Script, TimedFailure};
use crate::engine::node::NodeId;
use crate::engine::sim::{Command, Moment, RunLength, Simulation};
use crate::engine::world::{Action, Property, Step};
use crate::i18n::captions::no_progress;
use crate::scenario::{Expectation, MAX_ITEMS, Scenario, ScriptLine, Settings, Statement};

/// The simulator draws other delays than the test did, so a lack of progress may show only with another seed.
const SEEDS: u64 = 6;
/// A run in which nothing can happen any more ends this long after its last event.
const IDLE_TICKS: u64 = 20;
/// The work of one simulated event.
const EVENT_WORK: u64 = 10;

pub fn confirm<P: Liveness>(run: &Run, cluster: &mut CachedCluster<P>) -> Option<TestFinding> {
    let step = |it: &Move| Step {
        action: cluster.action(it.action).clone(),
        crash_after: Some(it.crash_after).filter(|after| *after > 0),
    };
    let steps: Vec<Step<P>> = run.needed_moves().iter().map(step).collect();
    let (failure, moves, settings) = (run.failure?, steps.len(), cluster.settings(run.size));
    let end = match failure {
        TestFailure::Broken(property) => Some(Expectation::Property(property, false)),
        TestFailure::NoProgress => None,
    };
    let mut scenario = Scenario::new(settings.clone()).of_schedule(&[], &steps, end).ok()?.scenario;
    let Action::Request(_, value) = cluster.action(cluster.request(NodeId::FIRST, run.requests)).clone() else {
        return None;
    };
    let request = |node| Command::Propose { node, value: value.clone(), crash_after: None };
    if failure != TestFailure::NoProgress {
        let moves = scenario.commands().count();
        // Code may fail before any request, but a scenario without one would be tested as an election.
        if cluster.has_requests && scenario.requests().is_empty() {
            let (at, what) = ((moves == 0).then(Moment::default), Statement::Command(request(NodeId::FIRST)));
            scenario.body.insert(if moves == 0 { 0 } else { scenario.body.len() }, ScriptLine { at, what, line: 0 });
        }
        return Some(TestFinding { failure, moves, scenario });
    }
    let (faults, (ending, _)) = (scenario.commands().cloned().collect::<Vec<_>>(), run.ending.as_ref()?);
    let request = cluster.has_requests.then(|| request(ending.asked));
    (1..=SEEDS).flat_map(|seed| [(seed, false), (seed, true)]).find_map(|(seed, drops)| {
        let script = Script { settings: Settings { seed, ..settings.clone() }, entries: Vec::new() };
        let mut runner = Runner::<P>::new(&script, Property::of(P::NAME));
        let stalled = play(&mut runner, &faults, drops, ending, request.clone());
        cluster.work += EVENT_WORK * runner.events() as u64;
        let now = runner.state().now();
        let script = Script { entries: runner.into_entries(), ..script };
        let (failure, scenario) = match stalled {
            Ok(deadline) => (failure, with_ending(script.to_scenario(None), ending, request.is_some(), deadline?)),
            Err(failure @ ChaosFailure::Broken(property)) => {
                (TestFailure::Broken(property), script.to_scenario(Some(TimedFailure { failure, moment: now })))
            }
            Err(_) => return None,
        };
        (scenario.body.len() <= MAX_ITEMS).then_some(TestFinding { failure, moves, scenario })
    })
}

/// Plays the faults and the ending. If the deadline passes without progress, returns the tick at which to end.
fn play<P: Liveness>(
    runner: &mut Runner<P>,
    faults: &[Command],
    drops_messages: bool,
    ending: &Ending,
    request: Option<Command>,
) -> Result<Option<u64>, ChaosFailure> {
    // All of this happens before any message can arrive by itself.
    let last_tick = u64::from(runner.state().profile().latency.low_ticks()) - 1;
    for (tick, command) in (1..).zip(faults) {
        runner.run_until(last_tick.min(tick), |_| false)?;
        runner.execute(last_tick.min(tick), command.clone())?;
    }
    let tick = last_tick.min(faults.len() as u64 + 1);
    runner.run_until(tick, |_| false)?;
    let state = runner.state();
    let drops = state.flights.values().filter(|_| drops_messages).map(|flight| Command::Drop(flight.name));
    let changes =
        state.world().ids().filter_map(|node| match (is_up(state.world(), node), ending.down.contains(&node)) {
            (true, true) => Some(Command::Crash(node)),
            (false, false) => Some(Command::Restart(node)),
            _ => None,
        });
    for command in drops.chain(changes).chain(request).collect::<Vec<_>>() {
        runner.execute(tick, command)?;
    }
    let deadline = tick + u64::from(PATIENCE_TIMEOUTS * runner.state().setup().timeout_ticks);
    let has_progress = |state: &Simulation<P>, tick| P::holds_at(&Expectation::Progress(true), state, tick);
    runner.run_until(deadline, |state| has_progress(state, state.now().tick))?;
    let state = runner.state();
    let end = if state.next_tick(&[]).is_some() { deadline } else { deadline.min(state.now().tick + IDLE_TICKS) };
    Ok((!has_progress(state, deadline) && !runner.hit_event_limit()).then_some(end))
}

fn with_ending(mut scenario: Scenario, ending: &Ending, has_request: bool, deadline: u64) -> Scenario {
    let [start, outcome] = no_progress(&ending.down, has_request.then_some(ending.asked)).map(Statement::Caption);
    let run = Statement::Run(RunLength::To(Moment::at_tick(deadline)));
    let lines = [start, run, outcome, Statement::Expect(Expectation::Progress(false))];
    scenario.body.extend(lines.map(|what| ScriptLine { at: None, what, line: 0 }));
    scenario
}
