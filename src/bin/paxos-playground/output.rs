//! Writing to stdout and stderr, and the results that determine the exit status.

use serde::Serialize;
use std::io::{self, ErrorKind, Write};

/// The result of a subcommand whose input was valid.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outcome {
    Fine,
    /// An expectation failed or a property is violated.
    Refuted,
    /// The user pressed Ctrl-C, so the output is partial.
    CalledOff,
}

impl Outcome {
    /// Combines two results. A violation outranks a cancellation, which outranks success.
    #[must_use]
    pub fn and(self, other: Outcome) -> Outcome {
        match (self, other) {
            (Outcome::Refuted, _) | (_, Outcome::Refuted) => Outcome::Refuted,
            (Outcome::CalledOff, _) | (_, Outcome::CalledOff) => Outcome::CalledOff,
            (Outcome::Fine, Outcome::Fine) => Outcome::Fine,
        }
    }
}

/// An error message about bad input, bad usage or failed I/O.
#[derive(Debug)]
pub struct Failure(pub String);

/// Writes text to stdout. See [`write()`].
pub fn print(text: &str) -> Result<Outcome, Failure> {
    write(text.as_bytes())
}

/// Writes bytes to stdout. A closed pipe, as with `| head`, is not an error.
pub fn write(bytes: &[u8]) -> Result<Outcome, Failure> {
    let mut stdout = io::stdout().lock();
    match stdout.write_all(bytes).and_then(|()| stdout.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            Err(Failure(format!("paxos-playground: stdout: {error}")))
        }
        _ => Ok(Outcome::Fine),
    }
}

/// Writes one JSON object to stdout, on one line.
pub fn print_object(object: &impl Serialize) -> Result<Outcome, Failure> {
    let json = serde_json::to_string(object).map_err(|error| Failure(format!("paxos-playground: {error}")))?;
    print(&format!("{json}\n"))
}

/// Writes a line to stderr. Ignores errors, because there is nowhere left to report them.
pub fn tell(line: &str) {
    let _ = writeln!(io::stderr(), "{line}");
}
