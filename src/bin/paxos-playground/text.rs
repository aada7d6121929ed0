//! `text LINK` prints the scenario that a link encodes.

use super::input;
use super::output::{self, CliError, CliOutcome};
use super::verb::Verb;
use lexopt::Arg::{Long, Short, Value};
use lexopt::Parser;
use paxos_playground::session::Session;

pub const VERB: Verb = Verb {
    name: "text",
    usage: "text LINK [--all-branches]",
    summary: "Prints the scenario that a link contains.",
    help: &[HELP],
    options: &["--all-branches", "--help"],
    main,
};

const HELP: &str = "  --all-branches   prints every branch instead of only the one that the link shows

LINK is a full URL, the fragment from # on, or the code alone. Quote a fragment, because # starts a
shell comment. Use - to read a long link from stdin.
";

fn main(arguments: &mut Parser) -> Result<CliOutcome, CliError> {
    let (mut link, mut all_branches) = (None, false);
    while let Some(argument) = VERB.next(arguments)? {
        match argument {
            Short('h') | Long("help") => return VERB.print_help(),
            Long("all-branches") => all_branches = true,
            Value(value) if link.is_none() => link = Some(value),
            other => return Err(VERB.unexpected(&other)),
        }
    }
    let link = link.ok_or_else(|| VERB.missing("LINK (in quotes, if it begins with #)"))?;
    let link = if link == input::STDIN { input::text(&link)?.1 } else { link.to_string_lossy().into_owned() };
    let opened = Session::open(&link).map_err(|error| VERB.failure(&error.to_string()))?;
    let printed = output::print(&opened.session.text(all_branches))?;
    if !opened.faithful {
        output::print_stderr(
            "note: the link was made by a different version, and its replay differs from the original run.",
        );
    }
    Ok(printed)
}
