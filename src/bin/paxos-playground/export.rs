//! `export FILE --as FORMAT` writes a run in a format for other tools.

use super::input::{self, InputFile, LocatedScenario};
use super::output::{self, CliError, CliOutcome};
use super::png;
use super::verb::Verb;
use lexopt::Arg::{Long, Short, Value};
use lexopt::Parser;
use paxos_playground::engine::sim::Moment;
use paxos_playground::export::{ExportOptions, ExportScope, FORMATS, Format};
use paxos_playground::scenario::parse_moment;
use paxos_playground::session::Session;
use std::ffi::OsString;
use std::fs;
use std::io::IsTerminal;
use std::path::{Path, PathBuf};

pub const VERB: Verb = Verb {
    name: "export",
    usage: "export FILE --as FORMAT [--from MOMENT] [--to MOMENT] [--png] [-o FILE]",
    summary: "Prints a run in a format that others read.",
    help: &[HELP, input::HELP],
    options: &[
        "--as",
        "--from",
        "--to",
        "--line",
        "--branch",
        "--beside",
        "--dark",
        "--chinese",
        "--png",
        "--output",
        "--help",
    ],
    main,
};

const HELP: &str = "  --as FORMAT     which; they are listed below
  --from MOMENT   begins there: at a tick, or as in 58+2 after two events of it
  --to MOMENT     ends there: with all that happens at a tick, or after two events of it; a picture of one moment shows this one
  --line LINE     of Markdown with several scenarios, the one whose block begins in this line
  --branch N      the branch of this number instead of the body, which is 1
  --beside        the run beside, if the scenario has one
  --dark          in dark colours
  --chinese       in Chinese, as far as the scenario is written in it
  --png           a picture as a PNG instead of an SVG
  -o, --output FILE
                  writes to this file instead of stdout; a name that ends in .png implies --png

The run ends with the last line of its text.
";

#[derive(Default)]
struct ExportArgs {
    file: Option<OsString>,
    format: Option<&'static Format>,
    from: Option<Moment>,
    to: Option<Moment>,
    line: Option<u32>,
    branch: Option<usize>,
    beside: bool,
    dark: bool,
    chinese: bool,
    png: bool,
    /// The file to write; `None` is stdout.
    output: Option<PathBuf>,
}

fn main(arguments: &mut Parser) -> Result<CliOutcome, CliError> {
    let Some(asked) = ExportArgs::read(arguments)? else { return VERB.print_help_with(&formats()) };
    let file = asked.file.as_ref().ok_or_else(|| VERB.missing("FILE"))?;
    let format = asked.format.ok_or_else(|| VERB.missing("--as FORMAT"))?;
    if asked.png && format.media != "image/svg+xml" {
        return Err(VERB.failure(&format!("{} is no picture, so there is no PNG of it.", format.word)));
    }
    let needless = match format.shows {
        ExportScope::Stretch => None,
        ExportScope::Moment => {
            asked.from.map(|_| "shows one moment, which --to names, so there is nothing for --from to say")
        }
        ExportScope::Cluster => asked.from.or(asked.to).map(|_| "shows no moment: leave out --from and --to"),
    };
    if let Some(why) = needless {
        return Err(VERB.failure(&format!("{} {why}.", format.word)));
    }
    if let (Some(from), Some(to)) = (asked.from, asked.to)
        && from > to
    {
        return Err(VERB.failure("--from lies behind --to."));
    }
    if asked.output.as_ref().is_some_and(|output| is_same_file(output, Path::new(file))) {
        return Err(VERB.failure("-o would overwrite the scenario: choose another file."));
    }
    let input = input::read(file)?;
    let run = asked.run(select_scenario(&input, asked.line)?)?;
    let options = ExportOptions {
        from: asked.from.unwrap_or_default(),
        to: asked.to.unwrap_or(Moment::END),
        dark: asked.dark,
        chinese: asked.chinese,
    };
    let text = format.write(&run, &options).map_err(|error| VERB.failure(&error.to_string()))?;
    asked.write(text)
}

fn is_same_file(one: &Path, other: &Path) -> bool {
    matches!((one.canonicalize(), other.canonicalize()), (Ok(one), Ok(other)) if one == other)
}

impl ExportArgs {
    fn read(arguments: &mut Parser) -> Result<Option<Self>, CliError> {
        let mut asked = Self::default();
        while let Some(argument) = VERB.next(arguments)? {
            match argument {
                Short('h') | Long("help") => return Ok(None),
                Long("as") => asked.format = Some(parse_format(&VERB.text("--as", arguments)?)?),
                Long("from") => asked.from = Some(moment("--from", arguments)?.0),
                Long("to") => asked.to = Some(moment("--to", arguments)?.1),
                Long("line") => asked.line = Some(VERB.count("--line", arguments)?),
                Long("branch") => asked.branch = Some(VERB.count("--branch", arguments)?),
                Long("beside") => asked.beside = true,
                Long("dark") => asked.dark = true,
                Long("chinese") => asked.chinese = true,
                Long("png") => asked.png = true,
                Short('o') | Long("output") => {
                    let name = arguments.value().ok().filter(|name| !name.is_empty());
                    let name = name.ok_or_else(|| VERB.missing("The value of -o"))?;
                    asked.output = (name != "-").then(|| name.into());
                }
                Value(name) if asked.file.is_none() => asked.file = Some(name),
                other => return Err(VERB.unexpected(&other)),
            }
        }
        let extension = asked.output.as_deref().and_then(Path::extension);
        asked.png |= extension.is_some_and(|extension| extension.eq_ignore_ascii_case("png"));
        Ok(Some(asked))
    }

    /// Writes the export to its file or to stdout. The file is opened last, so a failed export leaves it as it was.
    fn write(&self, text: String) -> Result<CliOutcome, CliError> {
        if self.png && self.output.is_none() && std::io::stdout().is_terminal() {
            return Err(VERB.failure("a terminal cannot show a PNG: write it to a file with -o picture.png."));
        }
        let bytes =
            if self.png { png::render(&text).map_err(|error| VERB.failure(&error))? } else { text.into_bytes() };
        let Some(path) = &self.output else { return output::write(&bytes) };
        fs::write(path, bytes).map_err(|error| VERB.failure(&format!("cannot write {}: {error}.", path.display())))?;
        Ok(CliOutcome::Success)
    }

    /// Plays the selected branch to its last line. Returns that run, or its comparison run with `--beside`.
    fn run(&self, placed: &LocatedScenario) -> Result<Session, CliError> {
        let mut session = Session::new(placed.scenario.clone());
        let (branch, last) = (self.branch.unwrap_or(1), placed.scenario.branches.len() + 1);
        if !session.show_branch(branch - 1) {
            return Err(VERB.failure(&format!("there is no branch {branch}: the body is 1, and the last is {last}.")));
        }
        session.play_out();
        match (self.beside, session.comparison()) {
            (false, _) => Ok(session),
            (true, Some(beside)) => Ok(beside.clone().retitled(placed.scenario.title.clone())),
            (true, None) => Err(VERB.failure("this scenario has no run beside: it has no line “beside”.")),
        }
    }
}

/// Returns the scenario that `--line` selects, or the file's only scenario.
fn select_scenario(input: &InputFile, line: Option<u32>) -> Result<&LocatedScenario, CliError> {
    let found = match (line, input.scenarios.as_slice()) {
        (None, [only]) => Some(only),
        (None, _) => None,
        (Some(line), all) => all.iter().find(|placed| placed.line == line),
    };
    found.ok_or_else(|| {
        let lines: Vec<String> = input.scenarios.iter().map(|placed| placed.line.to_string()).collect();
        let (name, lines) = (&input.name, lines.join(", "));
        VERB.failure(&match line {
            Some(line) => format!("{name}: no scenario begins in line {line}. They begin in: {lines}."),
            None => format!("{name} has several scenarios: choose one with --line. They begin in: {lines}."),
        })
    })
}

/// Returns the help's list of formats.
fn formats() -> String {
    let width = FORMATS.iter().map(|format| format.word.len()).max().unwrap_or_default();
    let lines = FORMATS.iter().map(|format| format!("  {:width$}   {}\n", format.word, format.summary));
    format!("\nFormats:\n{}", lines.collect::<String>())
}

fn parse_format(word: &str) -> Result<&'static Format, CliError> {
    Format::of(word).ok_or_else(|| {
        let words: Vec<&str> = FORMATS.iter().map(|format| format.word).collect();
        VERB.failure(&format!("there is no format “{word}”. There are: {}.", words.join(", ")))
    })
}

/// Reads an option's value as a moment, both as the start and as the end of a range. A bare tick includes all events of
/// that tick.
fn moment(option: &str, arguments: &mut Parser) -> Result<(Moment, Moment), CliError> {
    let text = VERB.text(option, arguments)?;
    let moment = parse_moment(&text).map_err(|error| VERB.failure(&format!("{option}: {}", error.problem)))?;
    let is_tick = text.bytes().all(|byte| byte.is_ascii_digit());
    Ok((moment, if is_tick { Moment::after_tick(moment.tick) } else { moment }))
}
