//! Parses the command line with clap, and adds the rules and tips that all verbs share.

use super::{Cli, color};
use clap::builder::StyledStr;
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, ColorChoice, Command, CommandFactory, Error, FromArgMatches, ValueEnum};
use paxos_session::scenario::closest;
use std::ffi::OsString;
use std::sync::LazyLock;

pub const PROGRAM: &str = "paxos-playground";

/// Returns the definition of the whole command line.
pub fn command() -> Command {
    // As with getopt, an option takes the next word whatever it starts with, and the last of a repeated option wins.
    let takes_any_word = |arg: Arg| {
        let is_option_with_value = !arg.is_positional() && arg.get_action().takes_values();
        arg.allow_hyphen_values(is_option_with_value)
    };
    Cli::command().args_override_self(true).mut_subcommands(|verb| verb.mut_args(takes_any_word))
}

/// Parses the program's name and its arguments.
///
/// # Errors
/// Returns a usage error, or the help page or version that the user asked for.
pub fn parse(arguments: Vec<OsString>) -> Result<Cli, Error> {
    let color = requested_color(&arguments);
    let matches = command().try_get_matches_from(normalized(arguments));
    matches.and_then(|matches| Cli::from_arg_matches(&matches)).map_err(|error| {
        color::choose(color);
        with_tip(error)
    })
}

/// Finds `--color` for help pages and usage errors, which end the parsing early.
fn requested_color(arguments: &[OsString]) -> ColorChoice {
    let value = |pair: &[OsString]| {
        let word = pair[1].to_str()?;
        let value = if pair[0] == "--color" { word } else { word.strip_prefix("--color=")? };
        ColorChoice::from_str(value, false).ok()
    };
    arguments.windows(2).rev().find_map(value).unwrap_or_default()
}

/// Rewrites the released spellings that clap rejects: `-- VERB`, `help --help` and `help VERB MORE`.
fn normalized(mut arguments: Vec<OsString>) -> Vec<OsString> {
    let is_option = |word: &OsString| word.as_encoded_bytes().starts_with(b"-");
    if matches!(&arguments[..], [_, dashes, verb, ..] if dashes == "--" && !is_option(verb)) {
        arguments.swap(1, 2);
    }
    if arguments.get(1).is_some_and(|verb| verb == "help") {
        let topic = arguments.drain(2..).find(|word| word != "--");
        arguments.extend(topic.filter(|topic| !is_option(topic) && topic != "help"));
    }
    arguments
}

fn with_tip(mut error: Error) -> Error {
    let tip = match (error.kind(), error.get(ContextKind::InvalidSubcommand), error.get(ContextKind::InvalidArg)) {
        (ErrorKind::InvalidSubcommand, Some(ContextValue::String(name)), _) => verb_tip(name),
        (ErrorKind::MissingRequiredArgument, _, Some(missing)) if missing.to_string().contains("LINK") => {
            "put a link in quotes if it begins with #, which starts a comment in the shell".to_owned()
        }
        _ => return error,
    };
    error.remove(ContextKind::SuggestedSubcommand);
    error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![StyledStr::from(tip)]));
    error
}

/// Replaces clap's own suggestion, which misses swapped letters in short words such as `rnu`.
fn verb_tip(name: &str) -> String {
    static COMMAND: LazyLock<Command> = LazyLock::new(command);
    let verbs: Vec<_> = COMMAND.get_subcommands().map(Command::get_name).collect();
    match closest(name, &verbs) {
        Some(meant) => format!("a similar verb exists: '{meant}'"),
        None => format!("the verbs are {}", verbs.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_definition_is_consistent() {
        command().debug_assert();
    }

    #[test]
    fn every_example_in_the_help_is_valid_usage() {
        let command = command();
        for page in command.get_subcommands().chain([&command]) {
            let examples = page.get_before_help().expect("examples").to_string();
            let calls: Vec<_> = examples.split(PROGRAM).skip(1).collect();
            assert!(!calls.is_empty(), "{}", page.get_name());
            for call in calls.into_iter().filter(|call| call.starts_with(' ')) {
                let words = call.split(['|', '>', ')', '\n']).next().unwrap_or_default().split_whitespace();
                let parsed = parse([PROGRAM].into_iter().chain(words).map(OsString::from).collect());
                assert_eq!(parsed.err().map(|error| error.to_string()), None, "{call}");
            }
        }
    }
}
