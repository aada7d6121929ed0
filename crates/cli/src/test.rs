//! `test FILE` plays short random runs of a node that is written in JavaScript, until one fails.

use super::cancellation::{self, is_cancelled};
use super::color::{BAD, CAUTION, GOOD, paint};
use super::input::{self, InputFile, LocatedScenario};
use super::link::PageArgs;
use super::output::{self, CliError, CliOutcome, printable};
use super::progress::Progress;
use super::report::{LocatedReport, counted, duration, grouped, print_json};
use super::threads::ThreadArgs;
use super::tips::FileKind;
use super::values::number;
use super::{describe, help};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueHint};
use paxos_engine::node::{CodeTask, ContractError, Names};
use paxos_engine::world::{CodeViolation, Violation};
use paxos_explain::Misstep;
use paxos_i18n::Lang;
use paxos_i18n::code::{contract_error_text, stall_text, too_slow_text};
use paxos_i18n::testing::never_ran_text;
use paxos_session::chaos::{NodeTest, TEST_SEED, TEST_WORK, TestFinding, TestProgress, TestVerdict};
use paxos_session::scenario::{Scenario, code_section, format};
use paxos_session::{Session, TestEvidence};
use serde::Serialize;
use std::ffi::OsString;

const EXAMPLES: &[&str] = &[
    "paxos-playground examples article-as-meant | paxos-playground test -",
    "paxos-playground test own-paxos.paxos --code node.js",
    "paxos-playground test node.js --task log",
];

const DETAILS: &str = r##"With --task, FILE can be a JavaScript file.

The scenario says “protocol script”, and its JavaScript follows the line “code”. Each run has three
to five nodes, and its broadcasts reach bare majorities. Messages are lost, late or repeated, and
nodes crash, even between two effects. Every step is checked for agreement, validity and one-leader.

In a log or a store, some runs have 45 to 170 requests, and a server that falls far behind.

Some of the runs also check progress. The faults end, though a minority may stay down. The rest
depends on --task, or else on the scenario's setting “task”:
  value     all decisions agree, whatever their slots; an asked node decides in 100 timeouts
  log       null is a no-op; every running node decides a new value, without gaps, in 50 timeouts
  store     the replies to built-in clients are linearizable, and each comes in 50 timeouts
  election  each leader has heard from a majority, and one lasts five timeouts
Without a task, a node that is asked must decide if the scenario has a “propose”. Otherwise a leader
must last five timeouts. The scenario's other lines and settings do not matter.

A scenario of “protocol synod” keeps its settings and mistakes, and is only checked for safety.

The work is counted, so every machine and the page find the same run. It is shrunk, and printed as a
scenario and a link. Finding nothing is not a proof. A run counts only if the code serves a request
after a crash or a change of leader. With too few such runs, the code could not be tested.

JSON:
  {"verdict": "fails", "runs": 12, "progress_checks": 1, "work": 9313, "seconds": 0.01,
   "crowded_runs": 0, "idle_runs": 3, "needed_runs": 3000,
   "found": {"property": "agreement", "why": "…", "nodes": 3, "moves": 10,
             "scenario": "paxos 1\n…", "link": "#p1.…"}}
  verdict is "passes" if nothing was found, "fails", "refused", "too-slow" or "cancelled". For
  refused code, property is "contract", and found also has "rule" and the "line" within the code.
  A run can also fail with the property "linearizable", "assertion" or "majority".
  "too-slow" means that the code could not be tested, and "why" then has the reason. Runs that are
  crowded with messages or timers, or in which the code is idle, do not count towards needed_runs.
  For the likeliest cause, found also has "misstep": {"step": 7, "node": "n2", "what": "…",
  "line": 133, "source": "node.save(…);", "handler": "onMessage \"Vote\""}. For a crash between
  two steps, the last three are null. Its "story" lists all the steps that are worth a look.
  Where progress is broken, these are the steps that the run keeps repeating.
  A pass has "never_ran": ["onTimer", "Snapshot"] if some handlers or types of message never ran.

Exit status:
  0    nothing was found
  1    a run failed, or the code could not be tested
  2    the code is refused, or the input or usage is invalid
  130  cancelled with Ctrl-C, after printing the partial result"##;

/// The scenario for a FILE that has only code.
const EMPTY_SCENARIO: &str = "paxos 1\nprotocol script\n";

/// The work between checks for Ctrl-C and progress messages.
const WORK_PER_BATCH: u64 = TEST_WORK / 25;

/// Test a node that is written in JavaScript with random runs
#[derive(Args)]
#[command(before_help = help::examples(EXAMPLES), after_long_help = help::details(&[input::HELP, DETAILS]))]
pub struct TestArgs {
    #[arg(help = input::SUMMARY, value_hint = ValueHint::FilePath)]
    file: OsString,
    /// Use this JavaScript file in place of the scenario's code
    #[arg(long, value_name = "FILE.js", value_hint = ValueHint::FilePath)]
    code: Option<OsString>,
    /// What the code must implement: value, log, store or election
    #[arg(long, hide_possible_values = true, value_parser = PossibleValuesParser::new(["value", "log", "store", "election"]).try_map(named_task))]
    task: Option<CodeTask>,
    /// Draw other runs than the page does
    #[arg(long, value_name = "S", default_value_t = TEST_SEED, value_parser = number(0, u64::MAX))]
    seed: u64,
    #[command(flatten)]
    page: PageArgs,
    #[command(flatten)]
    threads: ThreadArgs,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
}

fn named_task(word: String) -> Result<CodeTask, &'static str> {
    CodeTask::from_word(&word).ok_or("no such task")
}

pub fn main(args: &TestArgs) -> Result<CliOutcome, CliError> {
    let is_code = args.task.is_some() && args.code.is_none() && FileKind::of(&args.file) == Some(FileKind::Code);
    let input = match is_code {
        true => input::parse(input::STDIN.as_ref(), args.file.to_string_lossy().into_owned(), EMPTY_SCENARIO)?,
        false => input::read(&args.file)?,
    };
    let code = args.code.as_deref().or(is_code.then_some(&*args.file)).map(input::text).transpose()?;
    let (mut outcome, mut reports, mut refusals) = (CliOutcome::Success, Vec::new(), Vec::new());
    cancellation::listen();
    args.threads.start()?;
    // A document may show other protocols beside its scripts.
    let has_code = input.scenarios.iter().any(|located| located.scenario.settings.protocol.runs_code());
    for located in input.scenarios.iter().filter(|it| it.scenario.settings.protocol.runs_code() || !has_code) {
        let (location, mut scenario) = (input.location(located), located.scenario.clone());
        if let Some((name, code)) = &code {
            scenario.settings.set_code(code).map_err(|problem| CliError(format!("{name}: {problem}")))?;
        }
        if let Some(task) = args.task {
            scenario.settings.set_task(task).map_err(|problem| CliError(format!("{location}: {problem}")))?;
        }
        let report = play(args, &scenario).map_err(|error| CliError(format!("{location}: {error}")))?;
        if let Some(FailedRun { line: Some(line), why, .. }) = &report.found {
            let place = match &code {
                Some((name, _)) => at_line(name, *line, Some(0)),
                None => at_line(&location, *line, code_line(args, &input, located)),
            };
            refusals.push(format!("{place}: the code is refused. {why}"));
        }
        for warning in &report.warnings {
            output::print_note(Some(&location), &format!("{}.", describe::code_warning(warning)));
        }
        outcome = outcome.and(report.outcome());
        if !args.json {
            output::print(&format!("{}: {}", printable(&location), report.to_text(&scenario, &args.page)))?;
        }
        reports.push(LocatedReport { line: located.line, report });
    }
    if args.json {
        print_json(&input, reports)?;
    }
    if refusals.is_empty() { Ok(outcome) } else { Err(CliError(refusals.join("\n"))) }
}

/// Names a line of the code. `above` is the number of the file's lines above the code, if it is known.
fn at_line(file: &str, line: u32, above: Option<u32>) -> String {
    match above {
        _ if line == 0 => file.to_owned(),
        Some(above) => format!("{file}:{}", above + line),
        None => format!("{file}: line {line} of the code"),
    }
}

/// Returns the number of the line `code` in a plain scenario file.
fn code_line(args: &TestArgs, input: &InputFile, located: &LocatedScenario) -> Option<u32> {
    let is_plain = !input.is_document && located.linked_run.is_none() && args.file != input::STDIN;
    let (_, text) = is_plain.then(|| input::text(&args.file).ok()).flatten()?;
    Some(code_section(&text)?.line)
}

fn play(args: &TestArgs, scenario: &Scenario) -> Result<TestReport, String> {
    let protocol = scenario.settings.protocol.word();
    let mut test = NodeTest::new(scenario, args.seed)
        .ok_or_else(|| format!("“test” needs “protocol script” or “protocol synod”. For {protocol}, use “chaos”."))?;
    let mut progress = Progress::start(Some(test.planned_work()));
    let verdict = loop {
        match test.advance_in_parallel(WORK_PER_BATCH) {
            None if !is_cancelled() => {
                progress.update(test.progress().work, &format!("{} runs", grouped(test.progress().runs)))
            }
            verdict => break verdict,
        }
    };
    let warnings = match &verdict {
        None => Vec::new(),
        Some(TestVerdict::FoundNothing) => Session::code_warnings_of(scenario),
        Some(TestVerdict::Found(finding)) => Session::code_warnings_of(&finding.scenario),
    };
    let (verdict, found) = match verdict {
        None => ("cancelled", None),
        Some(TestVerdict::FoundNothing) if test.is_too_slow() => ("too-slow", None),
        Some(TestVerdict::FoundNothing) => ("passes", None),
        Some(TestVerdict::Found(finding)) => {
            let found = FailedRun::new(&finding, &args.page);
            (if found.rule.is_some() { "refused" } else { "fails" }, Some(found))
        }
    };
    let (counters, needed_runs) = (test.progress(), test.needed_runs());
    let TestProgress { runs, healed: progress_checks, crowded: crowded_runs, idle: idle_runs, work, .. } = counters;
    let why = (verdict == "too-slow").then(|| too_slow_text(Lang::EN, counters, needed_runs));
    let seconds = progress.elapsed().as_secs_f64();
    Ok(TestReport {
        verdict,
        runs,
        progress_checks,
        work,
        seconds,
        crowded_runs,
        idle_runs,
        needed_runs,
        why,
        found,
        never_ran: if verdict == "passes" { test.never_ran() } else { Vec::new() },
        counters,
        warnings,
    })
}

/// The result for one scenario, as `--json` prints it.
#[derive(Serialize)]
struct TestReport {
    verdict: &'static str,
    runs: u64,
    progress_checks: u64,
    work: u64,
    seconds: f64,
    crowded_runs: u64,
    idle_runs: u64,
    needed_runs: u64,
    /// Why the code could not be tested.
    #[serde(skip_serializing_if = "Option::is_none")]
    why: Option<String>,
    found: Option<FailedRun>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    never_ran: Vec<String>,
    #[serde(skip)]
    counters: TestProgress,
    #[serde(skip)]
    warnings: Vec<ContractError>,
}

#[derive(Serialize)]
struct FailedRun {
    property: &'static str,
    why: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    rule: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    misstep: Option<MisstepReport>,
    nodes: u8,
    moves: usize,
    scenario: String,
    /// `None` if the scenario is too large for a link.
    link: Option<String>,
}

#[derive(Serialize)]
struct MisstepReport {
    step: usize,
    node: String,
    what: String,
    line: Option<u32>,
    source: Option<String>,
    handler: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    story: Vec<MisstepReport>,
}

impl MisstepReport {
    fn new(Misstep { position, node, words, line, source, handler, trail, .. }: Misstep) -> Self {
        let story = trail.into_iter().map(Self::new).collect();
        Self { step: position, node: node.to_string(), what: words.en, line, source, handler, story }
    }

    fn to_text(&self) -> String {
        match self.story.is_empty() {
            true => self.paragraph("Look at step"),
            false => self.story.iter().map(|step| step.paragraph("Step")).collect(),
        }
    }

    fn paragraph(&self, opening: &str) -> String {
        let handler = self.handler.as_ref().map_or_default(|name| format!(", in {}", printable(name)));
        let quote =
            |(line, source): (u32, &str)| format!("\n  line {line} of the code{handler}: {}", printable(source));
        let quoted = self.line.zip(self.source.as_deref()).map_or_default(quote);
        format!("\n{opening} {}: {}{quoted}", self.step, printable(&self.what))
    }
}

impl FailedRun {
    fn new(finding: &TestFinding, page: &PageArgs) -> Self {
        let (why, error) = match TestEvidence::of(&finding.scenario, finding.failure) {
            Some(TestEvidence::Violation(Violation::Code(CodeViolation::Refused(_, error)))) => {
                (contract_error_text(Lang::EN, &error), Some(error))
            }
            Some(TestEvidence::Violation(violation)) => {
                (format!("{}.", describe::breach(&violation, Names::NONE)), None)
            }
            Some(TestEvidence::Stalled(stall)) => (stall_text(Lang::EN, &stall), None),
            None => unreachable!("the scenario of a finding fails:\n{}", format(&finding.scenario)),
        };
        let property = error.as_ref().map(|error| error.rule).filter(|rule| rule.is_property());
        let error = error.filter(|_| property.is_none());
        Self {
            property: property.map_or(finding.failure.word(), |rule| rule.word()),
            why,
            rule: error.as_ref().map(|error| error.rule.word()),
            line: error.map(|error| error.line),
            misstep: Misstep::of(&finding.scenario).map(MisstepReport::new),
            nodes: finding.scenario.settings.node_count,
            moves: finding.moves,
            scenario: format(&finding.scenario),
            link: page.link(&finding.scenario).ok(),
        }
    }
}

impl TestReport {
    fn outcome(&self) -> CliOutcome {
        match self.found {
            Some(_) => CliOutcome::Refuted,
            None if self.verdict == "cancelled" => CliOutcome::Cancelled,
            None if self.why.is_some() => CliOutcome::Refuted,
            None => CliOutcome::Success,
        }
    }

    fn to_text(&self, scenario: &Scenario, page: &PageArgs) -> String {
        let count = if self.verdict == "passes" { self.counters.counted_runs() } else { self.runs };
        let runs = format!("{} {}", grouped(count), if count == 1 { "run" } else { "runs" });
        let time = duration(self.seconds);
        if let Some(why) = &self.why {
            return format!("{}\n{why}\n", paint(BAD, "the code could not be tested."));
        }
        let Some(found) = &self.found else {
            let verdict = match self.verdict {
                "cancelled" => paint(CAUTION, &format!("cancelled: found nothing in {runs}.")),
                _ => paint(GOOD, &format!("found nothing in {runs}. That is no proof.")),
            };
            let untried = never_ran_text(Lang::EN, &self.never_ran).map(|text| printable(&text) + "\n");
            return format!("{verdict}\n{}, in {time}.\n{}", self.tried(scenario), untried.unwrap_or_default());
        };
        let verdict = match found.line {
            Some(0) => "the code is refused.".to_owned(),
            Some(line) => format!("the code is refused at its line {line}."),
            None if found.property == "linearizable" => "the store is not linearizable.".to_owned(),
            None if found.property == "assertion" => "an assertion fails.".to_owned(),
            None if found.property == "majority" => "a leader has no majority.".to_owned(),
            None => format!("{} is broken.", found.property),
        };
        let (why, moves) = (printable(&found.why), counted(found.moves, "move"));
        if found.line.is_some() && found.moves == 0 {
            return format!("{}\n{why}\n", paint(BAD, &verdict));
        }
        let why = why + &found.misstep.as_ref().map_or_default(MisstepReport::to_text);
        let text = found.scenario.lines().map(|line| printable(&line.replace('\t', "    ")) + "\n").collect::<String>();
        let link = page.paragraph(&found.scenario);
        format!("{}\n{why}\nFound in {runs} and {time}, and shrunk to {moves}:\n\n{text}{link}", paint(BAD, &verdict))
    }

    fn tried(&self, scenario: &Scenario) -> String {
        let faults = "lost, late and repeated messages, and crashes within steps";
        if !scenario.settings.protocol.runs_code() {
            return format!("Tried {faults}; checked only safety");
        }
        let goal = match scenario.settings.task() {
            Some(CodeTask::Log) => "new decisions at every running node",
            Some(CodeTask::Store) => "a reply to every client",
            _ if scenario.is_election() => "a lasting leader",
            _ => "a decision",
        };
        format!("Tried 3 to 5 nodes with {faults}; {} runs also required {goal}", grouped(self.progress_checks))
    }
}
