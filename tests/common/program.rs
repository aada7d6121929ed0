//! The command line's program, from outside.

use paxos_playground::scenario::parse;
use paxos_playground::session::Session;
use serde_json::Value;
use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

/// Exit status: all is well.
pub const FINE: i32 = 0;
/// Exit status: something that is expected did not come true.
pub const EXPECTATION_FAILED: i32 = 1;
/// Exit status: it cannot be understood.
pub const BAD_INPUT: i32 = 2;

/// What came of the program.
#[derive(PartialEq, Eq, Debug)]
pub struct Ran {
    pub status: Option<i32>,
    pub stdout: String,
    pub stderr: String,
}

pub fn program() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_paxos-playground"));
    command.current_dir(env!("CARGO_MANIFEST_DIR")).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    command
}

pub fn ran_with(arguments: &[&str], stdin: &[u8]) -> Ran {
    let mut child = program().args(arguments).spawn().expect("the program starts");
    // It may have ended without reading.
    let _ = child.stdin.take().expect("a pipe").write_all(stdin);
    let output = child.wait_with_output().expect("the program ends");
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    Ran { status: output.status.code(), stdout: text(output.stdout), stderr: text(output.stderr) }
}

pub fn ran(arguments: &[&str]) -> Ran {
    ran_with(arguments, b"")
}

/// A file with this content; its path.
pub fn file(name: &str, content: impl AsRef<[u8]>) -> String {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, content).expect("the folder for tests can be written");
    path.to_str().expect("a path in UTF-8").to_owned()
}

pub fn gallery_file(name: &str) -> String {
    format!("src/scenario/gallery/{name}.paxos")
}

pub fn session(text: &str) -> Session {
    Session::new(parse(text).unwrap_or_else(|error| panic!("{error}\n{text}")))
}

/// The one object that stands there, on a line of its own.
#[track_caller]
pub fn one_object(stdout: &str) -> Value {
    assert!(stdout.ends_with("}\n") && stdout.matches('\n').count() == 1, "{stdout:?}");
    serde_json::from_str(stdout).unwrap_or_else(|error| panic!("{error}: {stdout:?}"))
}

/// It is an error: exit status 2, nothing on stdout, and on stderr this one line.
#[track_caller]
pub fn check_error(ran: &Ran, expected: &str) {
    let expected = Ran { status: Some(BAD_INPUT), stdout: String::new(), stderr: format!("{expected}\n") };
    assert_eq!(*ran, expected);
}

/// A folder of the folder for tests, new each time.
pub fn folder(name: &str, files: &[(&str, &str)]) -> String {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("the folder for tests can be written");
    for (name, text) in files {
        let path = folder.join(name);
        fs::create_dir_all(path.parent().expect("it lies in the folder")).expect("as above");
        fs::write(path, text).expect("as above");
    }
    folder.to_str().expect("a path in UTF-8").to_owned()
}

/// Two scenarios in Markdown, of which the second fails.
pub const TWO: &str = "\
# Two scenarios

1. é
   ```paxos
   paxos 1
   title \"Fine\"
   nodes 3
   at 0 propose n1 \"blue\"
   run
   expect chosen \"blue\"
   ```

```sh
no scenario
```

> ```paxos
> paxos 1
> nodes 3
>
> at 0 propose n1 \"blue\"
> expect chosen \"blue\"
> run
> expect chosen \"green\"
> expect chosen \"blue\"
> ```
";

/// Plays a scenario whose commands must all be possible and whose expectations must hold. Returns its transcript.
#[track_caller]
pub fn passing_transcript(text: &str) -> String {
    let ran = ran_with(&["run", "-", "--strict", "--no-pings"], text.as_bytes());
    assert_eq!(ran.status, Some(FINE), "{text}\n{}", ran.stderr);
    ran.stdout
}
