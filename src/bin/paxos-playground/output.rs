//! Writing to stdout and stderr, and the results that determine the exit status.

use serde::Serialize;
use std::io::{self, ErrorKind, Write};

/// The result of a subcommand whose input was valid.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CliOutcome {
    Success,
    /// An expectation failed or a property is violated.
    Refuted,
    /// The user pressed Ctrl-C, so the output is partial.
    Cancelled,
}

impl CliOutcome {
    /// Combines two results. A violation outranks a cancellation, which outranks success.
    #[must_use]
    pub fn and(self, other: CliOutcome) -> CliOutcome {
        match (self, other) {
            (CliOutcome::Refuted, _) | (_, CliOutcome::Refuted) => CliOutcome::Refuted,
            (CliOutcome::Cancelled, _) | (_, CliOutcome::Cancelled) => CliOutcome::Cancelled,
            (CliOutcome::Success, CliOutcome::Success) => CliOutcome::Success,
        }
    }
}

/// An error message about bad input, bad usage or failed I/O.
#[derive(Debug)]
pub struct CliError(pub String);

/// Writes text to stdout. See [`write()`].
pub fn print(text: &str) -> Result<CliOutcome, CliError> {
    write(text.as_bytes())
}

/// Writes bytes to stdout. A closed pipe, as with `| head`, is not an error.
pub fn write(bytes: &[u8]) -> Result<CliOutcome, CliError> {
    let mut stdout = io::stdout().lock();
    match stdout.write_all(bytes).and_then(|()| stdout.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            Err(CliError(format!("paxos-playground: stdout: {error}")))
        }
        _ => Ok(CliOutcome::Success),
    }
}

/// Writes one JSON object to stdout, on one line.
pub fn print_object(object: &impl Serialize) -> Result<CliOutcome, CliError> {
    let json = serde_json::to_string(object).map_err(|error| CliError(format!("paxos-playground: {error}")))?;
    print(&format!("{json}\n"))
}

/// Writes a line to stderr. Ignores errors, because there is nowhere left to report them.
pub fn print_stderr(line: &str) {
    let _ = writeln!(io::stderr(), "{line}");
}
