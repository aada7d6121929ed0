//! `run FILE` plays a scenario and checks its expectations.

use super::color::{BAD, GOOD, STRONG, paint};
use super::describe::{disjoint_quorums, first_few};
use super::input::{self, InputFile, LocatedScenario};
use super::output::{self, CliError, CliOutcome, printable};
use super::play::{Detail, PlayedScenario, Transcript, play};
use super::progress::Progress;
use super::report::{FileReport, FilesReport, LocatedReport, NamedReport, RunReport, details, passed};
use super::review::ReviewReport;
use super::{files, help, tutorial};
use clap::{Args, ValueHint};
use paxos_engine::world::Property;
use paxos_session::scenario::{Statement, reveal_blanks};
use std::ffi::{OsStr, OsString};

const EXAMPLES: &[&str] = &[
    "paxos-playground run duel.paxos",
    "paxos-playground run docs README.md",
    "paxos-playground examples zab-trunc | paxos-playground run - --no-pings",
];

const DETAILS: &str = r#"For a folder, every .paxos file and every scenario in a document is played. Several scenarios get
one line each, details if they fail, and a total.

Each branch is played to its last line. End it with a “run” line to play the remaining events.
A bare “run” waits 20000 ticks at most. A branch that reaches 1500000 events, or has more than
200000 messages in flight, ends there and fails.
Failed expectations, impossible commands and exceeded limits are reported on stderr.

Questions and exercises are judged too. Exactly one answer must be right, and an answer “with” a
mistake must be right with that mistake. An exercise must not be solved before anybody acts, and
each branch is a model solution that must solve it within its moves.

--strict also checks a tutorial's links such as #failover:3, and each figure's id, moment and end.

JSON:
  {"digest": "…", "ticks": 80, "events": 21,
   "chosen": [{"ballot": "1.n1", "value": "blue", "voters": ["n1", "n2"]}],
   "properties": {"agreement": true, …}, "expectations": {"passed": 3, "failed": 0}}
  In a log, each chosen entry also has a "slot".
  "broken_earlier" says when a property broke that holds again at the end.
  The expectations cover all branches; the other fields describe the main branch.
  With --why, "why" has "chains": [{"outcome", "question", "moment", "needed", "steps": […]}].
  A step has "text", "moment", "node" and "messages".
  A comparison run adds "beside": {"digest", "chosen", "properties"}. If it has another protocol,
  that object also has "differences": [{"tick", "topic", "text"}].
  For Markdown: {"scenarios": [{"line": 33, "digest": …}, …]}
  For several files or a folder: {"files": [{"file": "duel.paxos", "digest": …}, …]}

JSON that “ask” lines add:
  "questions": [{"line", "text", "at", "answers": [{"text", "right", "reason", "with", "picked"}]}]
  "exercise": null, or {"line", "text", "at", "moves", "goals", "untouched", "solutions", "attempt"}
    The last three are the results without a move, of the model solutions and of the learner's
    moves. Each result is {"solved", "moves", "goals_met"}.
    A puzzle adds "puzzle": its "budget", the "tries" of the search, whether that is "complete",
    the number of shortest "solutions", and the "edits" in each.
  "flaws": [{"line", "text", "kind"}]
    The kinds are too-few-answers, no-right-answer, several-right-answers, wrong-with-mistake,
    right-without-mistake, no-goal, already-solved, solution-fails, solution-refused,
    solution-too-long, solvable, no-solution, shorter-solution, hidden-answer, hidden-move and
    too-long.

Exit status:
  0  success
  1  an expectation or “run until” failed, a text with expectations has an impossible command, a
     command is refused at any time, a property is broken at the end without an “expect … broken”
     line, a question or exercise has a flaw, or --strict found a problem
  2  invalid input or usage; nothing is printed on stdout"#;

/// Play scenarios to their last line and check their expectations
#[derive(Args)]
#[command(before_help = help::examples(EXAMPLES), after_long_help = help::details(&[input::HELP, DETAILS]))]
pub struct RunArgs {
    /// Scenarios, Markdown files, folders or quoted links; - reads stdin
    #[arg(required = true, value_name = "FILE|LINK", value_hint = ValueHint::AnyPath)]
    files: Vec<OsString>,
    /// Play with this JavaScript file in place of the scenario's code
    ///
    /// This replays a failure of “test” with mended code, so whatever the scenario expects to
    /// be broken must now hold.
    #[arg(long, value_name = "FILE.js", value_hint = ValueHint::FilePath, verbatim_doc_comment)]
    code: Option<OsString>,
    /// Print the details of every scenario, and every slot of a long log
    #[arg(short, long)]
    verbose: bool,
    /// Print every event with an explanation
    #[arg(long)]
    transcript: bool,
    /// Print the transcript without the pings and heartbeats that change nothing
    #[arg(long)]
    no_pings: bool,
    /// Print the steps that each outcome rests on
    #[arg(long)]
    why: bool,
    /// Also fail for any impossible command, or a link to a missing caption
    #[arg(long)]
    strict: bool,
    /// Print one JSON object
    #[arg(long, conflicts_with_all = ["transcript", "no_pings"])]
    json: bool,
}

/// The counts for the last line.
#[derive(Default)]
struct Total {
    scenarios: usize,
    /// The location of each scenario that failed.
    failed: Vec<String>,
    expectations: usize,
    held: usize,
}

pub fn main(args: &RunArgs) -> Result<CliOutcome, CliError> {
    let sources = args.strict.then(|| args.files.iter().flat_map(tutorial::with_sources).collect::<Vec<_>>());
    let mut inputs = files::read(sources.as_ref().unwrap_or(&args.files))?;
    if let Some(file) = &args.code {
        replace_code(&mut inputs, file)?;
    }
    let broken_references = if args.strict { tutorial::problems(&args.files, &inputs)? } else { Vec::new() };
    let count: usize = inputs.iter().map(|input| input.scenarios.len()).sum();
    let progress = Progress::start((count > 1).then_some(count as u64));
    let (mut total, mut reports) = (Total::default(), Vec::new());
    for input in &inputs {
        let mut of_file = Vec::new();
        for located in &input.scenarios {
            progress.update_terminal(total.scenarios as u64, &format!("playing {}", input.location(located)));
            let played = args.play(located);
            let has_failed = progress.suspend(|| args.report(input, located, &played, count > 1))?;
            total.add(&played, has_failed.then(|| input.location(located)));
            of_file.extend(args.json.then(|| LocatedReport { line: located.line, report: RunReport::from(&played) }));
        }
        reports.push(NamedReport { file: input.name.clone(), report: FileReport::new(input, of_file) });
    }
    drop(progress);
    if args.json {
        args.print_json(reports)?;
    } else if count > 1 {
        output::print(&total.to_text())?;
    }
    output::print_problems(&broken_references.join("\n"));
    Ok(if total.failed.is_empty() && broken_references.is_empty() { CliOutcome::Success } else { CliOutcome::Refuted })
}

/// Puts the file's code into every scenario that has code, and expects their failures to be gone.
fn replace_code(inputs: &mut [InputFile], file: &OsStr) -> Result<(), CliError> {
    let (name, code) = input::text(file)?;
    let all = inputs.iter_mut().flat_map(|input| &mut input.scenarios);
    let mut scripts = all.filter(|it| it.scenario.settings.optional_code().is_some()).peekable();
    scripts.peek().ok_or_else(|| CliError::general("--code needs a scenario with “protocol script”."))?;
    for located in scripts {
        located.scenario.settings.set_code(&code).map_err(|problem| CliError(format!("{name}: {problem}")))?;
        located.linked_run = None;
        for line in &mut located.scenario.body {
            if let Statement::Expect(expectation) = &mut line.what {
                *expectation = expectation.mended();
            }
        }
    }
    Ok(())
}

impl RunArgs {
    fn play(&self, located: &LocatedScenario) -> PlayedScenario {
        let transcript = match (self.no_pings, self.transcript) {
            (true, _) => Transcript::WithoutPings,
            (false, true) => Transcript::All,
            (false, false) => Transcript::None,
        };
        let mut played = play(located.scenario.clone(), Detail { transcript, has_chains: self.why });
        if let Some(run) = &located.linked_run {
            played.review = ReviewReport::new(&run.review(), run);
        }
        played
    }

    /// Prints a scenario's result to stdout, and its notes and failures to stderr. Returns whether it failed.
    fn report(
        &self,
        input: &InputFile,
        located: &LocatedScenario,
        played: &PlayedScenario,
        is_one_of_several: bool,
    ) -> Result<bool, CliError> {
        let location = input.location(located);
        // A link records what somebody tried, and other code sends other messages.
        let is_claim = !played.expectations.is_empty() && located.linked_run.is_none() && self.code.is_none();
        let failures = failures(played, self.strict, is_claim);
        let has_failed = !failures.is_empty();
        if !self.json {
            let heading = match input::in_english(&located.scenario.title) {
                Some(title) => printable(&format!("{location}: {title}")),
                None => printable(&location),
            };
            let heading = match (is_one_of_several, has_failed) {
                (false, _) => paint(STRONG, &heading),
                (true, false) => format!("{}      {heading}", paint(GOOD, "ok")),
                (true, true) => format!("{}  {heading}", paint(BAD, "FAILED")),
            };
            let in_full = self.verbose || self.transcript || self.no_pings;
            let has_details = in_full || self.why || has_failed || !is_one_of_several;
            let details = if has_details { details(played, in_full) } else { String::new() };
            let quorums = disjoint_quorums(&located.scenario.settings);
            let indent = if quorums.is_empty() { "" } else { "  " };
            output::print(&format!("{heading}\n{indent}{quorums}{details}"))?;
        }
        let at = |line: Option<u32>| line.map_or_else(|| location.clone(), |line| format!("{}:{line}", input.name));
        for note in &played.notes {
            output::print_note(Some(&at(note.line)), &format!("{}.", note.text));
        }
        for (line, failure) in failures {
            output::print_problems(&format!("{}: {failure}.", at(line)));
        }
        Ok(has_failed)
    }

    fn print_json(&self, mut reports: Vec<NamedReport<RunReport>>) -> Result<CliOutcome, CliError> {
        // A folder with one file still produces a list, so that a script need not know how many files it has.
        match reports.pop() {
            Some(only) if reports.is_empty() && self.files.len() == 1 && !files::is_folder(&self.files[0]) => {
                output::print_object(&only.report)
            }
            last => output::print_object(&FilesReport { files: reports.into_iter().chain(last).collect() }),
        }
    }
}

impl Total {
    fn add(&mut self, played: &PlayedScenario, failed_at: Option<String>) {
        self.scenarios += 1;
        self.failed.extend(failed_at);
        self.expectations += played.expectations.len();
        self.held += passed(played);
    }

    fn to_text(&self) -> String {
        let Self { scenarios, failed, expectations, held } = self;
        let verdict = match failed.len() {
            0 => paint(GOOD, &format!("{scenarios} of {scenarios} scenarios passed")),
            count => {
                paint(BAD, &format!("{count} of {scenarios} scenarios failed ({})", printable(&first_few(failed))))
            }
        };
        match expectations {
            0 => format!("\n{verdict}\n"),
            _ => format!("\n{verdict}; {held} of {expectations} expectations held\n"),
        }
    }
}

/// Only lists the lines that fail after a `run until` has given up, so that the first failure stands out.
fn failed_expectations(played: &PlayedScenario) -> Vec<(Option<u32>, String)> {
    let failed = || played.expectations.iter().filter_map(|judged| Some((judged, judged.failure.as_ref()?)));
    let mut failures = Vec::new();
    for (judged, failure) in failed().filter(|(judged, _)| judged.after_giving_up.is_none()) {
        let mut text = reveal_blanks(&format!("expectation “{}” {failure}", judged.text));
        let later = failed().filter(|(other, _)| other.after_giving_up == Some(judged.line));
        let lines: Vec<_> = later.map(|(other, _)| other.line.to_string()).collect();
        if !lines.is_empty() {
            let noun = if lines.len() == 1 { "line" } else { "lines" };
            text += &format!(". After that, {noun} {} failed too", first_few(&lines));
        }
        failures.push((Some(judged.line), text));
    }
    failures
}

/// Returns the reasons why a run failed, each with its line if it has one. `is_claim` says that the expectations are
/// about a run with all its commands.
fn failures(played: &PlayedScenario, is_strict: bool, is_claim: bool) -> Vec<(Option<u32>, String)> {
    let mut failures = failed_expectations(played);
    let flaws = played.review.iter().flat_map(|review| &review.flaws);
    failures.extend(flaws.map(|flaw| (Some(flaw.line), reveal_blanks(&flaw.text))));
    // If the scenario expects any violation, accept all of them, because one violation often causes others.
    let expects_violation =
        played.asks_for_violation || played.expectations.iter().any(|judged| judged.expects_violation);
    for end in &played.ends {
        let broken: Vec<&str> = end.broken().map(Property::word).collect();
        if !broken.is_empty() && !expects_violation {
            let (words, are) = (broken.join(", "), if broken.len() == 1 { "is" } else { "are" });
            failures.push((end.line, format!("{words} {are} broken at the end, and no line expects that")));
        }
    }
    if played.is_cut_short {
        failures.push((None, "the run fails, because it was not played to its end".to_owned()));
    }
    let has_impossible_command = played.notes.iter().any(|note| note.impossible);
    if played.has_refused_line {
        failures.push((None, "the run fails, because this scenario refuses that command at any time".to_owned()));
    } else if has_impossible_command && played.is_walk_through {
        failures.push((None, "the walk-through has a line that the protocol does not bear out".to_owned()));
    } else if has_impossible_command && is_claim {
        failures.push((None, "a command was not possible, so the expectations are about another run".to_owned()));
    } else if has_impossible_command && is_strict {
        failures.push((None, "a command was not possible, which --strict treats as a failure".to_owned()));
    }
    failures
}
