//! The commands of a rescue plan, for a POSIX shell. None of them deletes or overwrites a file.
//!
//! A command for a server names no folder that the reader has seen. The operator sets `DATA` and `LOGS` from that
//! server's own `zoo.cfg`, so the command is right even if the reader has misread the ensemble.

use crate::{Options, Zxid};

/// Moves `version-2` into a new folder beside it. If it is a link, its target moves, so the data stays on its disk.
const SET_ASIDE: &str = r#"mkdir -p version-2 && dir=$(cd version-2 && pwd -P) &&
  mv "$dir" "$(mktemp -d "${dir%/*}/set-aside-XXXXXX")""#;

/// `create` makes the new folder, whose path is its last argument.
fn set_aside_and(create: &str) -> String {
    format!(r#"{SET_ASIDE} && {create} "$dir""#)
}

/// Runs one command in `dataDir`, and the other in `dataLogDir` if that is another folder.
fn in_both(data: &str, logs: &str) -> String {
    let logs = format!(r#"{{ [ "${{LOGS:?}}" -ef "$DATA" ] || (cd "$LOGS" && {logs}); }}"#);
    format!("(cd \"${{DATA:?}}\" && {data}) &&\n{logs}")
}

/// The first `mkdir` fails rather than let an older backup be overwritten. A blank server may lack `version-2`.
pub(super) fn back_up() -> String {
    let copy = |files: &str, to: &str| format!(r#"mkdir -p version-2 && cp -RLp {files} "$BACKUP/{to}""#);
    let copies = in_both(&copy("version-2* $(ls myid 2>/dev/null)", "data"), &copy("version-2*", "datalog"));
    format!("mkdir \"${{BACKUP:?}}\" \"$BACKUP/data\" \"$BACKUP/datalog\" &&\n{copies}")
}

pub(super) fn empty() -> String {
    let empty = set_aside_and("mkdir");
    in_both(&empty, &empty)
}

/// `ls` fails if `REPAIRED` is another folder, such as that of an earlier rescue.
pub(super) fn take_over(snapshot: &str) -> String {
    let copy = set_aside_and(r#"cp -R "$REPAIRED/version-2""#);
    format!("ls \"${{REPAIRED:?}}/{snapshot}\" &&\n{}", in_both(&copy, &set_aside_and("mkdir")))
}

pub(super) fn go_back() -> String {
    let restore = |from: &str| set_aside_and(&format!(r#"cp -Rp "${{BACKUP:?}}/{from}/version-2""#));
    in_both(&restore("data"), &restore("datalog"))
}

/// Quotes a path, so that it is neither a command nor an option.
fn word(path: &str) -> String {
    let path = if path.starts_with('-') { format!("./{path}") } else { path.replace('\0', "") };
    shlex::try_quote(if path.is_empty() { "." } else { &path }).unwrap_or_default().into_owned()
}

fn option(name: &str, value: &str) -> String {
    let value = value.replace('\0', "");
    let separator = if value.starts_with('-') { '=' } else { ' ' };
    format!("--{name}{separator}{}", shlex::try_quote(&value).unwrap_or_default())
}

/// The command that reads the same files again, in the opened folder.
pub(super) struct Invocation(String);

impl Invocation {
    pub fn new(inputs: &[String], options: &Options) -> Self {
        let inputs = if inputs.is_empty() { vec![word("")] } else { inputs.iter().map(|input| word(input)).collect() };
        let members = options.members.iter().map(|folders| option("member", &folders.join(",")));
        Self(format!("paxos-playground data {}", Vec::from_iter(inputs.into_iter().chain(members)).join(" ")))
    }

    pub fn export(&self, server: &str, zxid: Zxid, has_tree: bool) -> String {
        let what = if has_tree { format!("--export / --at {zxid}") } else { "--transactions --json".to_owned() };
        let name = server.replace(|letter: char| !letter.is_alphanumeric(), "-");
        format!("(set -C; {} {} {what} > ~/zookeeper-lost-{name}-{zxid}.json)", self.0, option("server", server))
    }

    pub fn repair(&self, source: &str) -> String {
        format!("{} {} --repair ~/zookeeper-repaired", self.0, option("keep", source))
    }
}
