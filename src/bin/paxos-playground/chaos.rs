//! `chaos FILE --seeds N` plays runs with random faults until one fails.

use super::cancellation::{self, is_cancelled};
use super::input::{self, LocatedScenario};
use super::link;
use super::output::{self, CliError, CliOutcome};
use super::report::{LocatedReport, counted, print_json};
use super::search_report::PROGRESS_INTERVAL;
use super::verb::Verb;
use lexopt::Arg::{Long, Short, Value};
use lexopt::Parser;
use paxos_playground::chaos::MAX_EVENTS;
use paxos_playground::chaos::{self, ChaosFinding, ChaosProgress, ChaosSearch, ChaosVerdict, MAX_TRIALS};
use paxos_playground::scenario::format;
use serde::Serialize;
use std::time::Instant;

pub const VERB: Verb = Verb {
    name: "chaos",
    usage: "chaos FILE --seeds N [--json] […]",
    summary: "Plays a scenario's cluster with every fault, seed by seed, until a run fails.",
    help: &[HELP, input::HELP],
    options: &["--seeds", "--first-seed", "--json", "--help"],
    main,
};

const HELP: &str = "  --seeds N        plays the runs of so many seeds
  --first-seed S   from this one on, and not from 1
  --json           prints exactly one object:
                     {\"runs\": 32, \"events\": 1898, \"decided\": 31, \"cut_short\": 0, \"decision_within_ticks\": 9216, \"seconds\": 0.01,
                      \"found\": {\"property\": \"votes-safe\", \"seed\": 32, \"moment\": \"69+1\", \"commands_before\": 18, \"commands\": 3,
                                \"minimal\": true, \"scenario\": \"paxos 1\\n…\", \"link\": \"#p1.…\"}}
                   found is null if nothing was. The last of the runs is the one that failed; decided counts runs in which the
                   decision (of a log, the answers) that was demanded came in time, within decision_within_ticks; cut_short counts runs that came to
                   the bound on events, and were judged only so far. Of Markdown, for each scenario the same with the line of
                   its opening fence: {\"scenarios\": [{\"line\": 33, \"runs\": …}, …]}

Each seed is a run of the scenario's cluster: its proposers are asked for its values at any time, nodes crash, also in the middle of a step, and come back
with their disks, links are cut, messages are lost, late, held and copied, connections break (where there are any: there nothing is copied). Disks are wiped only as often as the scenario allows it (allow wipes 1) or does
it itself. After every event the properties are judged. Then everything heals, a node is asked, and it has to know a decision within so many
ticks: until the slowest message has arrived, and 16 times as long as a proposer gives a ballot and waits at most after a refusal.
If it does not, the property is called “decision”. Of a log, a client is asked, and every client has to have its answer: within 16 times as long as a server waits
for a leader at most, and as often as there are servers as long as a client waits before it asks the next. If one has none, the property is called “answer”.
Where an oracle elects no answer is demanded, since it may never name a leader to all.

The first run that fails is shrunk, until no command can be left out of it, and printed as a scenario that expects what went wrong, and as its link. It
is played again by “run”, and by whoever opens the link. That nothing was found proves nothing. If the scenario uses something that chaos never does,
such as alter, the first line says so, and the object has \"not_tried\": [\"alter\"].

Exit status: 0 nothing was found; 1 a run failed; 2 bad input or usage; 130 it was called off with Ctrl-C, and says how many runs it had
played (a second Ctrl-C ends it at once).
";

/// The number of runs between checks for Ctrl-C and progress messages.
const RUNS_PER_BATCH: u32 = 200;

struct ChaosArgs {
    first_seed: u64,
    seeds: u64,
}

fn main(arguments: &mut Parser) -> Result<CliOutcome, CliError> {
    let (mut file, mut seeds, mut first_seed, mut json) = (None, None, 1, false);
    while let Some(argument) = VERB.next(arguments)? {
        match argument {
            Short('h') | Long("help") => return VERB.print_help(),
            Long("seeds") => seeds = Some(VERB.number("--seeds", arguments)?),
            Long("first-seed") => first_seed = VERB.number("--first-seed", arguments)?,
            Long("json") => json = true,
            Value(name) if file.is_none() => file = Some(name),
            other => return Err(VERB.unexpected(&other)),
        }
    }
    let file = file.ok_or_else(|| VERB.missing("FILE"))?;
    let asked = validate_seeds(first_seed, seeds.ok_or_else(|| VERB.missing("--seeds N"))?)?;
    let input = input::read(&file)?;
    let mut outcome = CliOutcome::Success;
    let mut reports = Vec::new();
    for placed in &input.scenarios {
        let report = play_seeds(&asked, placed, &input.location(placed))?;
        outcome = outcome.and(report.outcome());
        if !json {
            output::print(&report.to_text(&input.location(placed), asked.first_seed))?;
        }
        reports.push(LocatedReport { line: placed.line, report });
        if is_cancelled() {
            break;
        }
    }
    if json {
        print_json(&input, reports)?;
    }
    Ok(outcome)
}

fn validate_seeds(first_seed: u64, seeds: u64) -> Result<ChaosArgs, CliError> {
    match seeds.checked_sub(1).map(|more| first_seed.checked_add(more)) {
        None => Err(VERB.failure("--seeds is 1 at least, not 0.")),
        Some(None) => {
            Err(VERB.failure(&format!("there are no {seeds} seeds from {first_seed} on: the highest is {}.", u64::MAX)))
        }
        Some(Some(_)) => Ok(ChaosArgs { first_seed, seeds }),
    }
}

/// Plays one run per seed and reports progress on stderr.
fn play_seeds(asked: &ChaosArgs, placed: &LocatedScenario, place: &str) -> Result<CliChaosReport, CliError> {
    let started = Instant::now();
    let mut last_progress = started;
    let mut chaos = ChaosSearch::new(&placed.scenario, asked.first_seed, asked.seeds);
    cancellation::listen();
    while !chaos.advance(RUNS_PER_BATCH) {
        if is_cancelled() {
            chaos.stop();
        }
        if last_progress.elapsed() >= PROGRESS_INTERVAL {
            last_progress = Instant::now();
            output::print_stderr(&format!("{place}: {}", progress_text(&chaos.progress(), started)));
        }
    }
    CliChaosReport::new(&chaos, place, started.elapsed().as_secs_f64())
}

fn progress_text(progress: &ChaosProgress, started: Instant) -> String {
    let ChaosProgress { runs, trials, .. } = *progress;
    if trials > 0 {
        return format!("a run failed, and {trials} were played to shrink it");
    }
    format!("{runs} runs, {:.0} runs a second", runs as f64 / started.elapsed().as_secs_f64())
}

/// The result for one scenario, as `--json` prints it.
#[derive(Serialize)]
struct CliChaosReport {
    runs: u64,
    events: u64,
    decided: u64,
    cut_short: u64,
    decision_within_ticks: u64,
    seconds: f64,
    found: Option<FailedRunReport>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    not_tried: Vec<String>,
    #[serde(skip)]
    cancelled: bool,
    /// Names the progress that must follow healing, if any is required.
    #[serde(skip)]
    demanded: Option<&'static str>,
}

#[derive(Serialize)]
struct FailedRunReport {
    property: &'static str,
    seed: u64,
    moment: String,
    commands_before: usize,
    commands: usize,
    minimal: bool,
    scenario: String,
    link: String,
}

impl CliChaosReport {
    fn new(chaos: &ChaosSearch, place: &str, seconds: f64) -> Result<Self, CliError> {
        let found = match chaos.verdict() {
            Some(ChaosVerdict::Found(finding)) => Some(FailedRunReport::new(finding, place)?),
            Some(ChaosVerdict::FoundNothing | ChaosVerdict::Stopped) | None => None,
        };
        let ChaosProgress { runs, events, decided, cut_short, .. } = chaos.progress();
        let decision_within_ticks = chaos.terms().patience_ticks();
        let demanded = match (chaos.terms().demands_progress(), chaos.terms().settings().protocol.keeps_log()) {
            (false, _) => None,
            (true, true) => Some("answers were"),
            (true, false) => Some("a decision was"),
        };
        let called_off = is_cancelled();
        let not_tried = chaos.terms().not_tried().to_vec();
        Ok(Self {
            runs,
            events,
            decided,
            cut_short,
            decision_within_ticks,
            seconds,
            found,
            not_tried,
            cancelled: called_off,
            demanded,
        })
    }

    fn outcome(&self) -> CliOutcome {
        match self.found {
            Some(_) => CliOutcome::Refuted,
            None if self.cancelled => CliOutcome::Cancelled,
            None => CliOutcome::Success,
        }
    }

    fn to_text(&self, place: &str, first_seed: u64) -> String {
        let Self { runs, events, cut_short, decision_within_ticks: within, seconds, found, demanded, .. } = self;
        let runs_of = if *runs == 1 { "1 run".to_owned() } else { format!("{runs} runs") };
        let called_off = if self.cancelled { "called off: " } else { "" };
        let cut = match cut_short {
            0 => String::new(),
            cut => format!(
                "{cut} of them came to {MAX_EVENTS} events, the most that a run may have, and were judged only so far.\n"
            ),
        };
        let demanded = match demanded {
            Some(what) => format!("{what} demanded within {within} ticks"),
            None => "no answers were demanded, since an oracle elects".to_owned(),
        };
        let last_seed = first_seed.saturating_add(runs.saturating_sub(1));
        let played = format!(
            "{runs_of} of the seeds {first_seed} to {last_seed}, {events} events, in {seconds:.2} s; after everything healed {demanded}\n{cut}"
        );
        let not_tried = match self.not_tried.join(", ") {
            words if words.is_empty() => words,
            words => format!("; not tried: {words}"),
        };
        match found {
            None => format!("{place}: {called_off}found nothing in {runs_of}{not_tried}.\n{played}"),
            Some(found) => format!("{place}: {}{played}", found.to_text(*within, self.cancelled)),
        }
    }
}

impl FailedRunReport {
    fn new(finding: &ChaosFinding, place: &str) -> Result<Self, CliError> {
        let ChaosFinding { seed, failed, commands_before, commands, minimal, scenario } = finding;
        Ok(Self {
            property: failed.failure.word(),
            seed: *seed,
            moment: failed.moment.to_string(),
            commands_before: *commands_before,
            commands: *commands,
            minimal: *minimal,
            scenario: format(scenario),
            link: link::link_to_start(scenario, place)?,
        })
    }

    fn to_text(&self, within_ticks: u64, called_off: bool) -> String {
        let Self { property, seed, moment, commands_before, commands, scenario, link, .. } = self;
        let is = |failure: chaos::ChaosFailure| *property == failure.word();
        let what = match () {
            () if is(chaos::ChaosFailure::NoDecision) => {
                format!("no decision within {within_ticks} ticks after everything healed")
            }
            () if is(chaos::ChaosFailure::NoAnswer) => {
                format!("no answer within {within_ticks} ticks after everything healed")
            }
            () => format!("{property} is broken"),
        };
        let shrunk = match self.minimal {
            true => "none of which can be left out".to_owned(),
            false if called_off => "and perhaps not as few as it could be: it was called off".to_owned(),
            false => format!("and perhaps not as few as it could be: {MAX_TRIALS} runs were tried, and no more"),
        };
        let was = counted(*commands_before, "command");
        format!(
            "{what}, at {moment}, with the seed {seed}.\nShrunk from {was} to {commands}, {shrunk}:\n\n{scenario}\n{link}\n\n"
        )
    }
}
