//! Follows the advice for damaged folders with a shell, and checks every claim against the undamaged ones.

use super::harm::server_of;
use super::{Files, ensemble};
use paxos_playground_data::{Action, Advice, Ensemble, Server, Zxid};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::Read;
use std::path::Path;
use std::process::Command;

/// Each path, with the CRC-32 of its data, its version and its mzxid.
pub type Tree = BTreeMap<String, String>;

/// What a server has after its start.
pub struct Started {
    pub zxid: Zxid,
    pub snapshot: Zxid,
    pub applied: BTreeSet<Zxid>,
    pub tree: Tree,
}

/// Starts servers. Their files come without folders.
pub trait Starter {
    fn start(&mut self, files: &Files, trusts_empty: bool) -> Option<Started>;

    /// Lets the others form a quorum, the first of them first, and then starts an empty server. Returns its tree.
    fn rejoin(&mut self, others: &[Files]) -> Option<Tree>;
}

pub fn tree_at(server: &Server, zxid: Zxid) -> Tree {
    let Some(tree) = server.step_at(zxid).map(|step| server.tree_at(step)) else { return Tree::new() };
    let row = |node| {
        let znode = tree.get(node)?;
        let crc = crc32fast::hash(znode.data.as_deref().unwrap_or_default());
        Some((server.paths().path(node), format!("{crc} {} {}", znode.stat.version, znode.stat.mzxid.0)))
    };
    tree.nodes().filter_map(row).collect()
}

pub fn write(root: &Path, files: &Files) {
    drop(fs::remove_dir_all(root));
    fs::create_dir_all(root).expect("a writable folder");
    for (path, bytes) in files {
        let path = root.join(path);
        fs::create_dir_all(path.parent().expect("a folder")).and_then(|()| fs::write(&path, bytes)).expect("writable");
    }
}

/// Reads all files below `root`.
pub fn read(root: &Path) -> Files {
    let mut files = Files::new();
    for path in fs::read_dir(root).into_iter().flatten().flatten().map(|entry| entry.path()) {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        if path.is_dir() {
            files.extend(read(&path).into_iter().map(|(below, bytes)| (format!("{name}/{below}"), bytes)));
        } else {
            files.push((name, fs::read(&path).expect("a readable file")));
        }
    }
    files.sort();
    files
}

fn files_of(files: &Files, server: &str) -> Files {
    let own = files.iter().filter(|(path, _)| server_of(path) == server);
    own.map(|(path, bytes)| (path.rsplit('/').next().unwrap_or(path).to_owned(), bytes.clone())).collect()
}

fn has_step(advice: &Advice, is_it: fn(&Action) -> bool) -> bool {
    advice.steps.iter().any(|step| is_it(&step.action))
}

/// The undamaged files.
pub struct Truth {
    ensemble: Ensemble,
    /// The bytes of each record.
    records: BTreeMap<Zxid, Vec<u8>>,
}

impl Truth {
    pub fn new(files: &Files) -> Self {
        let mut records = BTreeMap::new();
        for (_, log) in files.iter().filter(|(path, _)| path.contains("/log.")) {
            let mut rest = &log[16..];
            let length = |rest: &[u8]| Some(13 + u32::from_be_bytes(*rest.get(8..)?.first_chunk()?) as usize);
            while let Some((record, after)) = length(rest).and_then(|length| rest.split_at_checked(length)) {
                let Some(zxid) =
                    record.get(24..).and_then(|rest| rest.first_chunk()).filter(|_| record.ends_with(b"B"))
                else {
                    break;
                };
                records.insert(Zxid(u64::from_be_bytes(*zxid)), record.to_vec());
                rest = after;
            }
        }
        Self { ensemble: ensemble(files), records }
    }

    fn server(&self) -> &Server {
        &self.ensemble.servers[self.ensemble.most_recent()]
    }

    /// Whether any file still has a whole record.
    fn survives(&self, zxid: Zxid, files: &Files) -> bool {
        let has_it = |bytes: &[u8]| bytes.windows(self.records[&zxid].len()).any(|part| part == self.records[&zxid]);
        let unpacked = |bytes: &[u8]| {
            let mut content = Vec::new();
            flate2::read::GzDecoder::new(bytes).read_to_end(&mut content).map(|_| content).unwrap_or_default()
        };
        files.iter().any(|(_, bytes)| has_it(bytes) || has_it(&unpacked(bytes)))
    }

    /// Checks what a server has after the advice. `others` is the highest zxid that the other servers reach.
    fn check(&self, advice: &Advice, started: &Started, others: Zxid, damaged: &Files) -> Result<(), String> {
        let is_announced = |zxid: &Zxid| advice.loss.zxids.iter().any(|range| range.contains(*zxid));
        let is_lacking = |zxid: &Zxid| *zxid > started.snapshot && !started.applied.contains(zxid);
        let is_elsewhere = |zxid: &Zxid| *zxid > started.zxid && *zxid <= others && !is_announced(zxid);
        let lacking: BTreeSet<Zxid> =
            self.records.keys().copied().filter(is_lacking).filter(|one| !is_elsewhere(one)).collect();
        let end = advice.loss.zxids.last().map_or(started.zxid, |range| range.1.max(started.zxid));
        let announced = advice.loss.zxids.iter().flat_map(|range| range.0.0..=range.1.0).map(Zxid);
        // The toolkit lets ZooKeeper apply a garbled record, which counts as lost too.
        let is_garbled = |zxid: &Zxid| *zxid <= started.zxid && !self.survives(*zxid, damaged);
        let faults = [
            ("is lost in silence", lacking.iter().copied().find(|zxid| *zxid <= end && !is_announced(zxid))),
            ("is announced but not lost", announced.clone().find(|zxid| !lacking.contains(zxid) && !is_garbled(zxid))),
            ("could be saved", lacking.iter().copied().find(|zxid| self.survives(*zxid, damaged))),
        ];
        if let Some((fault, Some(zxid))) = faults.into_iter().find(|(_, zxid)| zxid.is_some()) {
            return Err(format!("{zxid} {fault}"));
        }
        // A snapshot adds a second step at the zxid of its last transaction.
        let after = |zxid: Zxid| self.server().step_at(zxid).map_or(0, |step| step + 1);
        let lost_steps = announced.flat_map(|zxid| after(Zxid(zxid.0 - 1))..after(zxid));
        let changed =
            lost_steps.flat_map(|step| self.server().changes(step)).map(|(_, node)| self.server().paths().path(node));
        let unnamed: BTreeSet<String> = changed.filter(|_| advice.loss.unreadable > 0).collect();
        let is_announced = |path: &String| advice.loss.znodes.contains(path) || unnamed.contains(path);
        same_trees(&tree_at(self.server(), end), &started.tree, is_announced)
    }
}

fn same_trees(expected: &Tree, found: &Tree, may_differ: impl Fn(&String) -> bool) -> Result<(), String> {
    let differs = |path: &&String| expected.get(*path) != found.get(*path) && !path.starts_with("/zookeeper");
    let path = expected.keys().chain(found.keys()).filter(differs).find(|path| !may_differ(path));
    path.map_or(Ok(()), |path| Err(format!("{path} is {:?}, not {:?}", found.get(path), expected.get(path))))
}

pub struct Trial<'a> {
    pub truth: &'a Truth,
    pub damaged: &'a Files,
    /// A folder to work in. It also is the home folder, and its `bin` comes first in PATH.
    pub scratch: &'a Path,
    pub starter: &'a mut dyn Starter,
}

impl Trial<'_> {
    /// Checks "would start" for each server, follows all advice, and checks what it announced.
    pub fn run(&mut self, before: &Ensemble) -> Result<(), String> {
        let named = |server: &Server, error| format!("{}: {error}\n{:#?}", server.name, server.advice());
        before.servers.iter().try_for_each(|server| self.check_start(server).map_err(|error| named(server, error)))?;
        let repaired = self.follow(before)?;
        let trusts =
            |server: &Server| server.advice().is_some_and(|one| has_step(one, |step| *step == Action::TrustEmpty));
        let mut start = |server: &Server| self.starter.start(&files_of(&repaired, &server.name), trusts(server));
        let started: Vec<Option<Started>> = before.servers.iter().map(&mut start).collect();
        let live = before.servers.iter().zip(&started).filter(|(server, _)| server.name != "backup");
        let highest = live.filter_map(|(_, started)| Some(started.as_ref()?.zxid)).max().unwrap_or_default();
        for (index, server) in before.servers.iter().enumerate() {
            let Some(advice) = server.advice() else { continue };
            let leader = advice.steps.iter().find_map(|step| match &step.action {
                Action::AwaitQuorum { server } => before.servers.iter().position(|other| other.name == *server),
                _ => None,
            });
            let result = &started[leader.unwrap_or(index)];
            if advice.starts_at != result.as_ref().map(|started| started.zxid) {
                return Err(named(server, format!("it starts at {:?}", result.as_ref().map(|started| started.zxid))));
            }
            let Some(result) = result else { continue };
            self.truth.check(advice, result, highest, self.damaged).map_err(|error| named(server, error))?;
            if let Some(leader) = leader {
                self.rejoin(before, (index, leader), &repaired, &result.tree).map_err(|error| named(server, error))?;
            }
        }
        Ok(())
    }

    /// A server without advice must have the true tree.
    fn check_start(&mut self, server: &Server) -> Result<(), String> {
        let started = self.starter.start(&files_of(self.damaged, &server.name), false);
        let (claimed, found) =
            (server.start().ok().map(|start| start.zxid), started.as_ref().map(|started| started.zxid));
        if claimed != found && !depends_on_order(server) {
            return Err(format!("it starts at {found:?}, not {claimed:?}"));
        }
        match started.filter(|_| server.advice().is_none() && server.name != "backup") {
            Some(started) => same_trees(&tree_at(self.truth.server(), started.zxid), &started.tree, |_| false),
            None => Ok(()),
        }
    }

    fn follow(&self, ensemble: &Ensemble) -> Result<Files, String> {
        let (root, home) = (self.scratch.join("servers"), self.scratch.join("home"));
        write(&root, self.damaged);
        write(&home, &Files::new());
        let mut all: Vec<&Advice> = ensemble.servers.iter().filter_map(Server::advice).collect();
        all.sort_by_key(|advice| has_step(advice, |action| matches!(action, Action::AwaitRepair { .. })));
        all.sort_by_key(|advice| !has_step(advice, |action| *action == Action::StartFirst));
        assert!(all.iter().all(|advice| advice.steps.first().is_none_or(|step| step.action == Action::BackUp)));
        let path = format!("{}:{}", self.scratch.join("bin").display(), std::env::var("PATH").unwrap_or_default());
        for command in all.iter().flat_map(|advice| &advice.steps).filter_map(|step| step.command.as_ref()) {
            let mut shell = Command::new("sh");
            let output = shell.args(["-c", command]).current_dir(&root).env("HOME", &home).env("PATH", &path).output();
            let output = output.map_err(|error| format!("sh: {error}"))?;
            if !output.status.success() {
                return Err(format!("{command}\n{}", String::from_utf8_lossy(&output.stderr)));
            }
        }
        Ok(read(&root))
    }

    fn rejoin(
        &mut self,
        before: &Ensemble,
        (own, leader): (usize, usize),
        files: &Files,
        tree: &Tree,
    ) -> Result<(), String> {
        let files = |index: usize| files_of(files, &before.servers[index].name);
        if self.starter.start(&files(own), false).is_none_or(|started| started.zxid != Zxid(0)) {
            return Err("it is not empty".to_owned());
        }
        let others = (0..before.servers.len()).filter(|index| ![own, leader].contains(index));
        let others: Vec<Files> = [leader].into_iter().chain(others).map(files).collect();
        same_trees(tree, &self.starter.rejoin(&others).ok_or("it does not rejoin")?, |_| false)
    }
}

/// Whether the order in which the system lists two logs decides how the server starts.
pub fn depends_on_order(server: &Server) -> bool {
    server.remarks().iter().any(|remark| matches!(remark, paxos_playground_data::Remark::Twins { .. }))
}
