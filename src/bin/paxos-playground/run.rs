//! `run FILE` plays a scenario and checks its expectations.

use super::files;
use super::input::{self, InputFile, LocatedScenario};
use super::output::{self, CliError, CliOutcome};
use super::play::{PlayedScenario, Transcript, play};
use super::report::{FileReport, FilesReport, LocatedReport, NamedReport, RunReport, to_text};
use super::verb::Verb;
use lexopt::Arg::{Long, Short, Value};
use lexopt::Parser;
use paxos_playground::engine::world::Property;
use paxos_playground::scenario::reveal_blanks;
use std::ffi::OsString;

pub const VERB: Verb = Verb {
    name: "run",
    usage: "run FILE|LINK… [--strict] [--transcript] [--no-pings] [--json]",
    summary: "Plays a scenario to the end of what it says, and judges what it expects.",
    help: &[HELP, input::HELP],
    options: &["--strict", "--transcript", "--no-pings", "--json", "--help"],
    main,
};

const HELP: &str = "  --json   prints exactly one object (in a log “chosen” has the “slot” too, and a run beside is told of as “beside”):
             {\"digest\": \"…\", \"ticks\": 80, \"events\": 21,
              \"chosen\": [{\"ballot\": \"1.n1\", \"value\": \"blue\", \"voters\": [\"n1\", \"n2\"]}],
              \"properties\": {\"agreement\": true, …},
              \"expectations\": {\"passed\": 3, \"failed\": 0}}
           and of Markdown, for each scenario the same with the line of its opening fence:
             {\"scenarios\": [{\"line\": 33, \"digest\": …}, …]}
           and of several files, or of a folder, for each file the same with its name:
             {\"files\": [{\"file\": \"duel.paxos\", \"digest\": …}, …]}
  --transcript   prints what happened, step by step, and why
  --no-pings     prints the transcript without the pings and heartbeats that change nothing
  --strict       fails too where a command of the scenario was not possible

A link can stand in place of a file. Put it in quotes.
There may be several files, and folders: of a folder every .paxos file is played, and every scenario in Markdown.
Branches of a scenario are played too, and what they expect is judged and counted; all else in the object tells of the body.
A run ends with the last line of its text: what is to happen after that is played by a last line “run”. One that would never end is
cut short, and says so: “run” waits 20000 ticks at most, and a branch has 1500000 events at most.
Each expectation that fails is told on stderr with its line and the reason, and so is a command that was not possible.

Exit status: 0 all is well; 1 an expectation or a “run until” failed, a console refused a line, a property is broken at the end and no line says “expect … broken”, or with --strict a command was not possible; 2 bad input or usage, told on stderr, and nothing on stdout.
";

#[derive(Default)]
struct RunArgs {
    files: Vec<OsString>,
    json: bool,
    transcript: Transcript,
    strict: bool,
}

impl RunArgs {
    fn read(arguments: &mut Parser) -> Result<Option<Self>, CliError> {
        let mut asked = Self::default();
        while let Some(argument) = VERB.next(arguments)? {
            match argument {
                Short('h') | Long("help") => return Ok(None),
                Long("json") => asked.json = true,
                Long("transcript") => asked.transcript = asked.transcript.max(Transcript::All),
                Long("no-pings") => asked.transcript = Transcript::WithoutPings,
                Long("strict") => asked.strict = true,
                Value(name) => asked.files.push(name),
                other => return Err(VERB.unexpected(&other)),
            }
        }
        if asked.files.is_empty() {
            return Err(VERB.missing("FILE"));
        }
        if asked.json && asked.transcript != Transcript::None {
            return Err(VERB.failure("--transcript is for people, and --json for programs: leave one of them out."));
        }
        Ok(Some(asked))
    }
}

fn main(arguments: &mut Parser) -> Result<CliOutcome, CliError> {
    let Some(asked) = RunArgs::read(arguments)? else { return VERB.print_help() };
    let inputs = files::read(&asked.files)?;
    let count: usize = inputs.iter().map(|input| input.scenarios.len()).sum();
    let mut outcome = CliOutcome::Success;
    let (mut number, mut reports) = (0, Vec::new());
    for input in &inputs {
        let mut of_file = Vec::new();
        for placed in &input.scenarios {
            let place = input.location(placed);
            number += 1;
            if count > 1 {
                output::print_stderr(&format!("{place}: playing {number} of {count}"));
            }
            let played = play(placed.scenario.clone(), asked.transcript);
            if asked.json {
                of_file.push(LocatedReport { line: placed.line, report: RunReport::from(&played) });
            } else {
                output::print(&to_text(&heading(&place, placed), &played))?;
            }
            if report_failures(input, &place, &played) {
                outcome = CliOutcome::Refuted;
            }
            if asked.strict && played.notes.iter().any(|note| note.impossible) {
                output::print_stderr(&format!(
                    "{place}: a command was not possible, and --strict demands that all are."
                ));
                outcome = CliOutcome::Refuted;
            }
        }
        reports.push(NamedReport { file: input.name.clone(), report: FileReport::new(input, of_file) });
    }
    if asked.json {
        // The JSON's shape depends only on the arguments, so a folder with one file still produces a list.
        match reports.pop() {
            Some(only) if asked.files.len() == 1 && !files::is_folder(&asked.files[0]) => {
                output::print_object(&only.report)?
            }
            last => output::print_object(&FilesReport { files: reports.into_iter().chain(last).collect() })?,
        };
    }
    Ok(outcome)
}

fn heading(place: &str, placed: &LocatedScenario) -> String {
    match input::in_english(&placed.scenario.title) {
        Some(title) => format!("{place}: {title}"),
        None => place.to_owned(),
    }
}

/// Prints warnings, failed expectations and unexpected violations to stderr. Returns whether the run failed.
fn report_failures(input: &InputFile, place: &str, played: &PlayedScenario) -> bool {
    let at = |line: Option<u32>| line.map_or_else(|| place.to_owned(), |line| format!("{}:{line}", input.name));
    for note in &played.notes {
        output::print_stderr(&format!("{}: note: {}.", at(note.line), note.text));
    }
    let mut failed = played.has_refused_line;
    for judged in &played.expectations {
        if let Some(failure) = &judged.failure {
            failed = true;
            let message = reveal_blanks(&format!("expectation “{}” {failure}", judged.text));
            output::print_stderr(&format!("{}: {message}.", at(Some(judged.line))));
        }
    }
    // One violation often causes others, so a scenario that expects one does not have to list them all.
    if played.expectations.iter().any(|judged| judged.expects_violation) {
        return failed;
    }
    for end in &played.ends {
        let broken: Vec<&str> = end.broken().map(Property::word).collect();
        if !broken.is_empty() {
            failed = true;
            let (words, are) = (broken.join(", "), if broken.len() == 1 { "is" } else { "are" });
            output::print_stderr(&format!(
                "{}: {words} {are} broken at the end, and no line expects that.",
                at(end.line)
            ));
        }
    }
    failed
}
