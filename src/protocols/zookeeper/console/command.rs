//! Parses command lines with the same syntax and error messages as `zkCli`.

use super::options::{OptionSpec, ParsedOptions, words};
use crate::protocols::zookeeper::tree::{Acl, AclEntry, AuthId, Perms, Text, WatchMode, WriteOp, ZnodeKind};

/// The sorted names of the supported commands.
pub const COMMANDS: [&str; 21] = [
    "addWatch",
    "addauth",
    "close",
    "connect",
    "create",
    "delete",
    "deleteall",
    "get",
    "getAcl",
    "getAllChildrenNumber",
    "getEphemerals",
    "history",
    "ls",
    "multi",
    "redo",
    "removewatches",
    "run",
    "set",
    "setAcl",
    "stat",
    "sync",
];

/// A parsed `zkCli` command.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ZkCommand {
    /// `create`, `set`, `setAcl` or `delete`.
    Write {
        op: WriteOp,
        /// Whether to print the znode's stat too (`-s`).
        stat: bool,
    },
    Get {
        path: Text,
        /// `-w`.
        watch: bool,
        /// `-s`.
        stat: bool,
    },
    Stat {
        path: Text,
        /// `-w`.
        watch: bool,
    },
    Ls {
        path: Text,
        /// `-w`.
        watch: bool,
        /// `-s`.
        stat: bool,
        /// Whether to list all descendants (`-R`).
        below: bool,
    },
    /// `setAcl -R`.
    SetAclBelow {
        /// The root of the subtree.
        path: Text,
        acl: Vec<AclEntry>,
        /// The expected version of each ACL.
        version: i32,
    },
    GetAcl {
        path: Text,
        /// `-s`.
        stat: bool,
    },
    DeleteAll {
        /// The root of the subtree.
        path: Text,
        /// The number of znodes to delete per request.
        batch: usize,
    },
    Sync(Text),
    AddWatch {
        path: Text,
        /// `-m`. If it is absent, the previous mode applies.
        mode: Option<WatchMode>,
    },
    RemoveWatches {
        path: Text,
        /// `d` removes only data watches, and `c` only child watches.
        only: Option<char>,
        /// Whether to remove the watches locally even if no server confirms (`-l`).
        local: bool,
    },
    /// `getEphemerals`, with an optional path prefix.
    GetEphemerals(Option<Text>),
    /// `getAllChildrenNumber`.
    CountBelow(Text),
    AddAuth {
        scheme: String,
        /// The credentials.
        auth: String,
    },
    Close,
    Connect,
    History,
    /// `redo`, with an index into the history.
    Redo(usize),
    /// `multi`, an extension to `zkCli` that executes semicolon-separated operations atomically.
    Multi(Vec<WriteOp>),
    /// `connect HOSTS`, with the connection string.
    ConnectTo(Text),
}

/// The reason why a line was rejected.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ZkCommandError {
    /// The line is invalid. Holds the error lines that `zkCli` prints.
    Said(Vec<String>),
    /// The named command or option exists in `zkCli` but is not supported here.
    LeftOut(String),
}

/// Warnings to print before a command runs, such as deprecation notices.
pub(super) type Warnings = Vec<String>;

type ZkParseResult<T> = Result<T, ZkCommandError>;

/// The unsupported `zkCli` commands. They deal with quotas, reconfiguration and the shell itself.
const UNSUPPORTED: [&str; 10] =
    ["config", "delquota", "listquota", "printwatches", "quit", "reconfig", "setquota", "version", "whoami", "exit"];

/// Options that `zkCli` gained after 3.8.0, by command.
const NEWER_OPTIONS: [(&str, &str); 3] = [("get", "bx"), ("set", "b"), ("removewatches", "pr")];

/// The first of the [`NEWER_OPTIONS`] that a line uses.
fn newer_option(name: &str, words: &[String]) -> Option<char> {
    let (_, newer) = NEWER_OPTIONS.iter().find(|(command, _)| *command == name)?;
    let options = words.iter().take_while(|word| *word != "--").filter_map(|word| word.strip_prefix('-'));
    // Longer words are data that starts with a dash.
    options.filter(|letters| letters.len() <= 2).flat_map(str::chars).find(|letter| newer.contains(*letter))
}

fn invalid(text: impl Into<String>) -> ZkCommandError {
    ZkCommandError::Said(vec![text.into()])
}

impl ZkCommand {
    /// Parses a line into a command and its warnings.
    ///
    /// # Errors
    /// Fails if the command is invalid or unsupported.
    pub fn read(line: &str) -> ZkParseResult<(Self, Warnings)> {
        let mut words = words(line);
        let name = words.first().cloned().unwrap_or_default();
        if let Some(letter) = newer_option(&name, &words) {
            return Err(ZkCommandError::LeftOut(format!("{name} -{letter}")));
        }
        let mut warnings = deprecated(&name, &mut words);
        let command = Self::of_words(&name, &words, &mut warnings)?;
        Ok((command, warnings))
    }

    fn of_words(name: &str, words: &[String], warnings: &mut Warnings) -> ZkParseResult<Self> {
        match name {
            "create" | "set" | "delete" | "setAcl" => write(name, words, warnings),
            "multi" => {
                let words = split_semicolons(&words[1..]);
                let ops = words.split(|word| word == ";");
                Ok(ZkCommand::Multi(ops.map(|words| parse_op(words, warnings)).collect::<ZkParseResult<_>>()?))
            }
            "get" | "stat" | "ls" | "getAcl" => read(name, words),
            "addWatch" | "removewatches" => watch(name, words),
            "deleteall" => {
                let line = ZkArguments::of(words, "deleteall path [-b batch size]", &[('b', true)], 2)?;
                let batch = line.parsed.value('b').map_or(Ok(1_000), str::parse);
                let batch = batch.map_err(|_| invalid("-b argument must be an int value"))?;
                Ok(ZkCommand::DeleteAll { path: line.path(), batch })
            }
            "sync" => Ok(ZkCommand::Sync(ZkArguments::of(words, "sync path", &[], 2)?.path())),
            "getAllChildrenNumber" => {
                Ok(ZkCommand::CountBelow(ZkArguments::of(words, "getAllChildrenNumber path", &[], 2)?.path()))
            }
            "getEphemerals" => {
                Ok(ZkCommand::GetEphemerals(ZkArguments::of(words, "", &[], 1)?.argument(1).map(Into::into)))
            }
            "addauth" => {
                let line = ZkArguments::of(words, "addauth scheme auth", &[], 2)?;
                let word = |at: usize| line.argument(at).unwrap_or_default().to_owned();
                Ok(ZkCommand::AddAuth { scheme: word(1), auth: word(2) })
            }
            "close" => Ok(ZkCommand::Close),
            "connect" => {
                Ok(words.get(1).map_or(ZkCommand::Connect, |hosts| ZkCommand::ConnectTo(hosts.as_str().into())))
            }
            "history" => Ok(ZkCommand::History),
            "redo" => {
                let number = words.get(1).and_then(|word| word.parse().ok());
                number.map(ZkCommand::Redo).ok_or_else(|| invalid("Command index out of range"))
            }
            "" => Err(invalid("No command entered")),
            _ if UNSUPPORTED.contains(&name) => Err(ZkCommandError::LeftOut(name.to_owned())),
            _ => Err(invalid(format!("Command not found {name}"))),
        }
    }
}

struct ZkArguments {
    parsed: ParsedOptions,
}

impl ZkArguments {
    /// Parses the words. Fails with `usage` if there are fewer than `least` arguments, counting the command's name.
    fn of(words: &[String], usage: &str, known: &[OptionSpec], least: usize) -> ZkParseResult<Self> {
        let parsed = ParsedOptions::new(known, words).map_err(invalid)?;
        if parsed.arguments.len() < least { Err(invalid(usage)) } else { Ok(Self { parsed }) }
    }

    fn argument(&self, at: usize) -> Option<&str> {
        self.parsed.arguments.get(at).map(String::as_str)
    }

    fn path(&self) -> Text {
        self.argument(1).unwrap_or_default().into()
    }

    fn has(&self, letter: char) -> bool {
        self.parsed.has(letter)
    }

    /// Returns the expected version from `-v`, or -1 to match any version.
    fn version(&self) -> ZkParseResult<i32> {
        let version = |text: &str| text.parse().map_err(|_| invalid(format!("For input string: \"{text}\"")));
        self.parsed.value('v').map_or(Ok(-1), version)
    }
}

/// Returns the options of a read command or of `delete`.
fn options_of(name: &str) -> &'static [OptionSpec] {
    match name {
        "get" => &[('s', false), ('w', false)],
        "ls" => &[('?', false), ('s', false), ('w', false), ('R', false)],
        "stat" => &[('w', false)],
        "delete" => &[('v', true)],
        _ => &[('s', false)],
    }
}

/// Rewrites deprecated syntax and returns its warning. `get /a true` becomes `get /a -w`, whatever the third word is.
fn deprecated(name: &str, words: &mut [String]) -> Warnings {
    let usage = match name {
        "get" => "'get path [watch]' has been deprecated. Please use 'get [-s] [-w] path' instead.",
        "ls" => "'ls path [watch]' has been deprecated. Please use 'ls [-w] path' instead.",
        "stat" => "'stat path [watch]' has been deprecated. Please use 'stat [-w] path' instead.",
        "delete" => "'delete path [version]' has been deprecated. Please use 'delete [-v version] path' instead.",
        _ => return Vec::new(),
    };
    if !ParsedOptions::new(options_of(name), words).is_ok_and(|parsed| parsed.arguments.len() > 2) {
        return Vec::new();
    }
    if name != "delete" {
        "-w".clone_into(&mut words[2]);
    }
    vec![usage.to_owned()]
}

fn write(name: &str, words: &[String], warnings: &mut Warnings) -> ZkParseResult<ZkCommand> {
    let versioned = &[('s', false), ('v', true), ('R', false)];
    match name {
        "create" => create(words, warnings),
        "set" => {
            let line = ZkArguments::of(words, "set [-s] [-v version] path data", &versioned[..2], 3)?;
            let (path, data, version) = (line.path(), line.argument(2).map(Into::into), line.version()?);
            Ok(ZkCommand::Write { op: WriteOp::SetData { path, data, version }, stat: line.has('s') })
        }
        "delete" => {
            let line = ZkArguments::of(words, "delete [-v version] path", options_of(name), 2)?;
            Ok(ZkCommand::Write { op: WriteOp::Delete { path: line.path(), version: line.version()? }, stat: false })
        }
        _ => {
            let line = ZkArguments::of(words, "setAcl [-s] [-v version] [-R] path acl", versioned, 3)?;
            let (path, acl) = (line.path(), parse_acl(line.argument(2).unwrap_or_default(), warnings));
            let version = line.version()?;
            Ok(match line.has('R') {
                true => ZkCommand::SetAclBelow { path, acl, version },
                false => ZkCommand::Write { op: WriteOp::SetAcl { path, acl, version }, stat: line.has('s') },
            })
        }
    }
}

fn create(words: &[String], warnings: &mut Warnings) -> ZkParseResult<ZkCommand> {
    const USAGE: &str = "create [-s] [-e] [-c] [-t ttl] path [data] [acl]";
    /// ZooKeeper stores the TTL, in milliseconds, in 40 bits of the ephemeral owner field.
    const MAX_TTL: u64 = (1 << 40) - 1;
    let line = ZkArguments::of(words, USAGE, &[('e', false), ('s', false), ('c', false), ('t', true)], 2)?;
    let [ephemeral, sequential, container] = ['e', 's', 'c'].map(|letter| line.has(letter));
    if container && (ephemeral || sequential) {
        return Err(invalid("-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential."));
    }
    let ttl = line.parsed.value('t').map(str::parse::<i64>).transpose();
    let ttl = ttl.map_err(|_| invalid("-t argument must be a long value"))?;
    let kind = match ttl {
        Some(_) if ephemeral => return Err(invalid("TTLs cannot be used with Ephemeral znodes")),
        Some(_) if container => return Err(invalid("TTLs cannot be used with Container znodes")),
        Some(ttl) => {
            let ttl = u64::try_from(ttl).ok().filter(|ttl| (1..=MAX_TTL).contains(ttl));
            ZnodeKind::Ttl(
                ttl.ok_or_else(|| invalid(format!("ttl must be positive and cannot be larger than: {MAX_TTL}")))?,
            )
        }
        None if ephemeral => ZnodeKind::Ephemeral,
        None if container => ZnodeKind::Container,
        None => ZnodeKind::Persistent,
    };
    let acl = line.argument(3).map_or_else(open, |text| parse_acl(text, warnings));
    let (path, data) = (line.path(), line.argument(2).map(Into::into));
    Ok(ZkCommand::Write { op: WriteOp::Create { path, data, acl, kind, sequential }, stat: false })
}

fn read(name: &str, words: &[String]) -> ZkParseResult<ZkCommand> {
    let usage = match name {
        "get" => "get [-s] [-w] path",
        "stat" => "stat [-w] path",
        "ls" => "ls [-s] [-w] [-R] path",
        _ => "getAcl [-s] path",
    };
    let line = ZkArguments::of(words, usage, options_of(name), 2)?;
    let (path, watch, stat) = (line.path(), line.has('w'), line.has('s'));
    Ok(match name {
        "get" => ZkCommand::Get { path, watch, stat },
        "stat" => ZkCommand::Stat { path, watch },
        "ls" => ZkCommand::Ls { path, watch, stat, below: line.has('R') },
        _ => ZkCommand::GetAcl { path, stat },
    })
}

fn watch(name: &str, words: &[String]) -> ZkParseResult<ZkCommand> {
    if name == "removewatches" {
        let known = ['c', 'd', 'a', 'l'].map(|letter| (letter, false));
        let line = ZkArguments::of(words, "removewatches path [-c|-d|-a] [-l]", &known, 2)?;
        let only = ['c', 'd'].into_iter().find(|letter| line.has(*letter));
        return Ok(ZkCommand::RemoveWatches { path: line.path(), only, local: line.has('l') });
    }
    const USAGE: &str = "addWatch [-m mode] path # optional mode is one of [PERSISTENT, PERSISTENT_RECURSIVE] - default is PERSISTENT_RECURSIVE";
    let line = ZkArguments::of(words, USAGE, &[('m', true)], 2)?;
    let mode = match line.parsed.value('m').map(str::to_uppercase).as_deref() {
        None => None,
        Some("PERSISTENT") => Some(WatchMode::Persistent),
        Some("PERSISTENT_RECURSIVE") => Some(WatchMode::Recursive),
        Some(_) => return Err(invalid(USAGE)),
    };
    if line.argument(2).is_some() { Err(invalid(USAGE)) } else { Ok(ZkCommand::AddWatch { path: line.path(), mode }) }
}

/// Splits a trailing semicolon off a word if the next word starts another operation.
fn split_semicolons(words: &[String]) -> Vec<String> {
    const OPS: [&str; 4] = ["create", "set", "delete", "check"];
    let mut all = Vec::with_capacity(words.len());
    for (index, word) in words.iter().enumerate() {
        let is_last = words.get(index + 1).is_some_and(|next| OPS.contains(&next.as_str()));
        match word.strip_suffix(';').filter(|rest| is_last && !rest.is_empty()) {
            Some(rest) => all.extend([rest.to_owned(), ";".to_owned()]),
            None => all.push(word.clone()),
        }
    }
    all
}

/// Parses one operation of a multi: `create`, `set`, `delete` or `check`.
fn parse_op(words: &[String], warnings: &mut Warnings) -> ZkParseResult<WriteOp> {
    match words.first().map(String::as_str) {
        Some("check") => {
            let line = ZkArguments::of(words, "check -v version path", &[('v', true)], 2)?;
            Ok(WriteOp::Check { path: line.path(), version: line.version()? })
        }
        Some(name @ ("create" | "set" | "delete")) => match write(name, words, warnings)? {
            ZkCommand::Write { op, .. } => Ok(op),
            _ => Err(invalid(name)),
        },
        _ => Err(invalid(format!("a multi has create, set, delete and check, and not “{}”", words.join(" ")))),
    }
}

fn open() -> Vec<AclEntry> {
    Acl::open().entries().to_vec()
}

/// Parses a comma-separated list of `scheme:id:perms`. Malformed entries are skipped with a warning.
fn parse_acl(text: &str, warnings: &mut Warnings) -> Vec<AclEntry> {
    let mut entry = |text: &str| {
        let parts = text.rsplit_once(':').and_then(|(rest, perms)| Some((rest.split_once(':')?, perms)));
        let Some(((scheme, id), letters)) = parts else {
            warnings.push(format!("{text} does not have the form scheme:id:perm"));
            return None;
        };
        let mut perms = Perms::default();
        for letter in letters.chars() {
            match Perms::of_letter(letter) {
                Some(right) => perms = perms.and(right),
                None => warnings.push(format!("Unknown perm type: {letter}")),
            }
        }
        Some(AclEntry { perms, id: AuthId::new(scheme, id) })
    };
    text.split(',').filter_map(&mut entry).collect()
}
