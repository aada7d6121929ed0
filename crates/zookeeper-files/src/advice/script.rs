//! The steps of a remedy, each with its command for a POSIX shell. Paths start at the opened folder.

use super::Plan;
use crate::disk::{Disk, DiskLog};
use crate::format::log;
use crate::format::mend::Patch;
use crate::intake::{Archive, Intake};
use crate::names::{self, file_name};
use crate::startup::Settings;
use crate::{Server, Zxid, ZxidRange};
use serde::Serialize;
use std::collections::BTreeSet;
use std::ops::Range;

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[non_exhaustive]
pub struct Instruction {
    #[serde(flatten)]
    pub action: Action,
    pub command: Option<String>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "action", rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Action {
    /// Keep an archive as a backup, and unpack it.
    Extract {
        name: String,
    },
    /// Stop the server, and back up its files.
    BackUp,
    /// Make sure that the other servers form a quorum that includes this one.
    AwaitQuorum {
        server: String,
    },
    /// Follow the advice for this server first.
    AwaitRepair {
        server: String,
    },
    /// Move all logs, snapshots and epoch files to the backup.
    Empty,
    /// Copy all files of this server.
    TakeOver {
        server: String,
    },
    MoveAside {
        name: String,
    },
    Rename {
        name: String,
        to: String,
    },
    Copy {
        path: String,
    },
    Unpack {
        name: String,
    },
    /// Write the bytes that make a record's checksum or framing right again. Without a zxid, they are the header's.
    Mend {
        name: String,
        zxid: Option<Zxid>,
    },
    /// Let `zkTxnLogToolkit` give damaged records a right checksum.
    Recover {
        name: String,
    },
    /// Cut off a log's damaged end.
    Cut {
        name: String,
    },
    /// Write a log without its damaged parts, and with these transactions from other files.
    Assemble {
        name: String,
        takes: Vec<ZxidRange>,
    },
    WriteEpoch {
        name: &'static str,
        epoch: u32,
    },
    /// Set `jute.maxbuffer`.
    RaiseMaxBuffer {
        bytes: usize,
    },
    /// Set `snapshot.trust.empty` for one start.
    TrustEmpty,
    /// Start the server, but only after another one if that is named.
    Start {
        after: Option<String>,
    },
    /// Start the server before the others can form a quorum without it.
    StartFirst,
}

/// A part of a log that is written anew.
pub(super) enum Part<'a> {
    Header,
    Own(Range<usize>),
    Foreign { log: &'a DiskLog, bytes: Range<usize>, zxids: ZxidRange },
}

#[derive(Clone)]
pub(super) struct Script {
    backup: String,
    folders: BTreeSet<String>,
    /// The members that the commands read, and the server's own.
    members: BTreeSet<usize>,
    moved_aside: BTreeSet<String>,
    steps: Vec<Instruction>,
    starts_after: Option<String>,
    pub starts_first: bool,
}

/// Quotes a path, so that it is neither a command nor an option.
fn word(path: &str) -> String {
    let path = if path.is_empty() || path.starts_with('-') { format!("./{path}") } else { path.replace('\0', "") };
    shlex::try_quote(&path).unwrap_or_default().into_owned()
}

fn printf(bytes: &[u8]) -> String {
    format!("printf '{}'", bytes.iter().map(|byte| format!("\\{byte:03o}")).collect::<String>())
}

/// Returns patterns for the kinds of files that exist, each with the index of its folder: 0 for logs, 1 for the rest.
fn patterns(disk: &Disk) -> impl Iterator<Item = (usize, String)> {
    let kinds = [
        (0, "log.*", disk.logs.iter().any(|log| log.listed_zxid().is_some())),
        (1, "snapshot.*", disk.snapshots.iter().any(|snapshot| snapshot.listed_zxid().is_some())),
        (1, "*Epoch*", disk.epochs.exist()),
    ];
    kinds.into_iter().filter(|(_, _, exists)| *exists).map(|(folder, pattern, _)| {
        (folder, format!("{}/{pattern}", word([&disk.log_folder, &disk.snapshot_folder][folder]).trim_end_matches('/')))
    })
}

fn members(disk: &Disk) -> impl Iterator<Item = usize> {
    disk.logs.iter().map(|log| log.member).chain(disk.snapshots.iter().map(|snapshot| snapshot.member))
}

impl Script {
    pub fn new(server: &Server) -> Self {
        let name = server.name.replace(|letter: char| !letter.is_alphanumeric(), "-");
        Self {
            backup: format!("~/zookeeper-backup-{name}"),
            folders: [&server.disk.log_folder, &server.disk.snapshot_folder].map(|folder| word(folder)).into(),
            members: members(&server.disk).collect(),
            moved_aside: BTreeSet::new(),
            steps: Vec::new(),
            starts_after: None,
            starts_first: false,
        }
    }

    /// ZooKeeper's own remedy for a member of an ensemble.
    pub fn rejoin(server: &Server, leader: &Server) -> Self {
        let mut script = Self::new(server);
        script.say(Action::AwaitQuorum { server: leader.name.clone() });
        script.empty(&server.disk);
        script
    }

    /// Replaces the server's files with those that another one has after its own plan.
    pub fn take_over(server: &Server, leader: &Server, plan: &Plan) -> Self {
        let mut script = Self::new(server);
        if !plan.script.is_empty() {
            script.say(Action::AwaitRepair { server: leader.name.clone() });
        }
        script.empty(&server.disk);
        let folders = [&server.disk.log_folder, &server.disk.snapshot_folder].map(|folder| word(folder));
        let copies: Vec<String> =
            patterns(&plan.disk).map(|(to, files)| format!("cp {files} {}", folders[to])).collect();
        script.run(Action::TakeOver { server: leader.name.clone() }, copies.join(" && "));
        script.members.extend(members(&leader.disk).filter(|_| plan.script.is_empty()));
        script.set(plan.settings);
        script
    }

    pub fn len(&self) -> usize {
        self.steps.len()
    }

    pub fn is_empty(&self) -> bool {
        self.steps.is_empty()
    }

    /// Whether the steps only move files and change settings.
    pub fn keeps_contents(&self) -> bool {
        use Action::{MoveAside, RaiseMaxBuffer, Rename, Unpack};
        let keeps = |action: &Action| {
            matches!(action, MoveAside { .. } | Rename { .. } | Unpack { .. } | RaiseMaxBuffer { .. })
        };
        self.steps.iter().all(|step| keeps(&step.action))
    }

    fn say(&mut self, action: Action) {
        self.steps.push(Instruction { action, command: None });
    }

    fn run(&mut self, action: Action, command: String) {
        self.steps.push(Instruction { action, command: Some(command) });
    }

    /// Returns where a file is now.
    fn source(&mut self, path: &str, member: usize) -> String {
        self.members.insert(member);
        if self.moved_aside.contains(path) { format!("{}/{}", self.backup, word(file_name(path))) } else { word(path) }
    }

    fn empty(&mut self, disk: &Disk) {
        let files: Vec<String> = patterns(disk).map(|(_, files)| files).collect();
        if !files.is_empty() {
            self.run(Action::Empty, format!("mv {} {}/", files.join(" "), self.backup));
        }
    }

    pub fn move_aside(&mut self, path: &str) {
        self.moved_aside.insert(path.to_owned());
        self.run(Action::MoveAside { name: file_name(path).to_owned() }, format!("mv {} {}/", word(path), self.backup));
    }

    pub fn rename(&mut self, path: &str, to: &str) {
        let action = Action::Rename { name: file_name(path).to_owned(), to: file_name(to).to_owned() };
        self.run(action, format!("mv {} {}", word(path), word(to)));
    }

    pub fn copy(&mut self, path: &str, member: usize, to: &str) {
        let command = format!("cp {} {}", self.source(path, member), word(to));
        self.run(Action::Copy { path: path.to_owned() }, command);
    }

    /// Unpacks a log to `to`, which may be its own path.
    pub fn unpack(&mut self, path: &str, to: &str) {
        let command = match path.strip_suffix(".gz") {
            Some(stem) if stem == to => format!("gunzip {}", word(path)),
            _ => {
                let packed = format!("{}/{}", self.backup, word(file_name(path)));
                format!("mv {} {packed} && gunzip < {packed} > {}", word(path), word(to))
            }
        };
        self.run(Action::Unpack { name: file_name(path).to_owned() }, command);
    }

    pub fn mend(&mut self, path: &str, Patch { offset, bytes }: &Patch, zxid: Option<Zxid>) {
        let command = format!("{} | dd of={} bs=1 seek={offset} conv=notrunc", printf(bytes), word(path));
        self.run(Action::Mend { name: file_name(path).to_owned(), zxid }, command);
    }

    /// The toolkit writes a second file. ZooKeeper would read either of the two, so it replaces the first.
    pub fn recover(&mut self, path: &str) {
        let (log, fixed) = (word(path), word(&format!("{path}.fixed")));
        let command = format!("zkTxnLogToolkit.sh -r -y {log} && mv {fixed} {log}");
        self.run(Action::Recover { name: file_name(path).to_owned() }, command);
    }

    pub fn cut(&mut self, path: &str, size: usize) {
        self.run(Action::Cut { name: file_name(path).to_owned() }, format!("truncate -s {size} {}", word(path)));
    }

    pub fn assemble(&mut self, path: &str, parts: &[Part<'_>]) {
        let slice = |bytes: &Range<usize>| format!("head -c {} | tail -c {}", bytes.end, bytes.len());
        let (mut commands, mut takes) = (String::new(), Vec::new());
        for part in parts {
            commands += &match part {
                Part::Header => printf(&log::HEADER),
                Part::Own(bytes) => format!("< {} {}", word(path), slice(bytes)),
                Part::Foreign { log, bytes, zxids } => {
                    takes.push(*zxids);
                    let unpack = if log.head.is_packed { "gunzip | " } else { "" };
                    format!("< {} {unpack}{}", self.source(&log.path, log.member), slice(bytes))
                }
            };
            commands += "; ";
        }
        let command = format!("{{ {commands}}} > {0}/new && cat {0}/new > {1}", self.backup, word(path));
        self.run(Action::Assemble { name: file_name(path).to_owned(), takes }, command);
    }

    pub fn write_epoch(&mut self, folder: &str, name: &'static str, epoch: u32) {
        self.run(Action::WriteEpoch { name, epoch }, format!("printf {epoch} > {}", word(&names::join(folder, name))));
    }

    pub fn set(&mut self, settings: Settings) {
        settings.max_buffer.into_iter().for_each(|bytes| self.say(Action::RaiseMaxBuffer { bytes }));
        if settings.trusts_empty {
            self.say(Action::TrustEmpty);
        }
    }

    pub fn start_after(&mut self, other: Option<&Server>) {
        self.starts_after = other.map(|server| server.name.clone());
    }

    /// Returns the steps between a backup and the start. `mkdir` fails rather than let an older backup be overwritten.
    pub fn finish(self, intake: &Intake<'_>) -> Vec<Instruction> {
        let Self { backup, folders, members, steps, starts_after, starts_first, .. } = self;
        if steps.is_empty() {
            return steps;
        }
        let archives: BTreeSet<Archive<'_>> = members.iter().filter_map(|member| intake.archive_of(*member)).collect();
        let folders = Vec::from_iter(folders).join(" ");
        let back_up = Some(format!("mkdir {backup} && tar -chf {backup}/all.tar {folders}"));
        let start = if starts_first { Action::StartFirst } else { Action::Start { after: starts_after } };
        (archives.into_iter().map(extract))
            .chain([Instruction { action: Action::BackUp, command: back_up }])
            .chain(steps)
            .chain([Instruction { action: start, command: None }])
            .collect()
    }
}

/// The advice for several servers may name one archive. Unpacking it again would undo their repairs.
fn extract(Archive { path, folder, is_zip }: Archive<'_>) -> Instruction {
    let (archive, folder) = (word(path), word(folder));
    let unpack = if is_zip { format!("unzip -q {archive} -d") } else { format!("tar -xf {archive} -C") };
    let command = Some(format!("test -d {folder} || {{ mkdir {folder} && {unpack} {folder}; }}"));
    Instruction { action: Action::Extract { name: file_name(path).to_owned() }, command }
}
