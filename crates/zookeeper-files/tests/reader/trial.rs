//! Follows a rescue plan with a shell, starts the servers in the worst order that it allows, and checks every claim.

use super::Files;
use super::case::Case;
use super::harm::server_of;
use super::truth::{Tree, Truth};
use paxos_playground_data::{Action, Ensemble, FileEntry, Instruction, Limits, Loss, Options, Recipe};
use paxos_playground_data::{Remark, Rescue, Server, Zxid};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Real servers, or a stand-in for them.
pub trait Cluster {
    /// Whether `paxos-playground` is in PATH.
    const HAS_PROGRAMS: bool;

    /// Returns the zxid at which a server's folder loads.
    fn load(&mut self, folder: &Path) -> Option<Zxid>;
    fn start(&mut self, folder: &Path);
    /// Waits until all started servers serve, and returns each one's tree and `Node count`.
    fn trees(&mut self) -> Option<Vec<(Tree, u64)>>;
    /// Returns the leader's name, and the zxid that `srvr` shows on it.
    fn leader(&mut self) -> Option<(String, Zxid)>;
    fn stop(&mut self);
}

pub fn open(files: &Files, options: &Options) -> Ensemble {
    let entries = files.iter().map(|(path, bytes)| FileEntry { path: path.clone(), size: bytes.len() as u64 });
    let read = Ensemble::read_with("", &[], &Vec::from_iter(entries), &mut &files[..], Limits::NATIVE, options);
    read.expect("the files can be read")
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

pub fn files_of(files: &Files, server: &str) -> Files {
    let own = files.iter().filter(|(path, _)| server_of(path) == server);
    own.map(|(path, bytes)| (path[server.len() + 1..].to_owned(), bytes.clone())).collect()
}

fn only_plan(ensemble: &Ensemble) -> Result<Option<&Rescue>, String> {
    let mut plans = ensemble.rescues();
    let first = plans.next();
    if plans.next().is_none() { Ok(first) } else { Err("one ensemble has several plans".to_owned()) }
}

pub struct Trial<'a, C> {
    truth: &'a Truth,
    case: &'a Case,
    /// A folder to work in. The folder `bin` beside it comes first in PATH.
    scratch: &'a Path,
    cluster: &'a mut C,
    /// What happened, for the tally.
    labels: BTreeSet<&'static str>,
}

impl<'a, C: Cluster> Trial<'a, C> {
    /// Answers the reader's questions, and follows the plan. Where that offers a choice, it tries each one. Returns
    /// what to count the case as.
    pub fn run(
        truth: &'a Truth,
        case: &'a Case,
        scratch: &'a Path,
        cluster: &'a mut C,
    ) -> Result<Vec<&'a str>, String> {
        let mut trial = Self { truth, case, scratch, cluster, labels: BTreeSet::new() };
        let result = trial.answer_and_follow();
        trial.cluster.stop();
        result.map(|()| trial.labels.into_iter().collect())
    }

    fn answer_and_follow(&mut self) -> Result<(), String> {
        let (case, mut options) = (self.case, Options::default());
        let (mut opened, mut ensemble) = (&case.opened, open(&case.opened, &options));
        match only_plan(&ensemble)?.filter(|plan| !plan.contradictions.is_empty()) {
            Some(plan) if !plan.steps.is_empty() || plan.outcome.is_some() => return Err("a doubt has a plan".into()),
            Some(_) => {
                self.labels.insert("asked first");
                (opened, options.members) = (&case.complete, case.members.clone());
                ensemble = open(opened, &options);
            }
            None if case.must_ask => return Err("the reader guesses".to_owned()),
            None => {}
        }
        ensemble.servers.iter().filter(|server| !server.is_backup()).try_for_each(|server| self.check_start(server))?;
        if ensemble.servers.iter().flat_map(Server::remarks).any(|remark| matches!(remark, Remark::Ahead { .. })) {
            self.labels.insert("restored on request, because the folders end at different zxids");
            options.restores = true;
            ensemble = open(opened, &options);
        }
        let Some(plan) = only_plan(&ensemble)? else { return self.start_as_they_are(&ensemble) };
        if !plan.choices.is_empty() {
            self.labels.insert("plan: a choice, of which each was followed");
            self.lay_out(opened);
            self.follow(plan, opened)?;
            if read(&self.root()) != case.real {
                return Err("files changed before the choice".to_owned());
            }
        }
        let chosen = plan.choices.iter().filter_map(|choice| plan.after_choice(&choice.source));
        for restore in chosen.chain(plan.fallback.as_deref().or(plan.recipe.and(Some(plan)))) {
            self.labels.insert(if restore.loses_nothing() { "restored without loss" } else { "restored with a loss" });
            self.lay_out(opened);
            self.follow(restore, opened)?;
        }
        self.labels.extend((plan.steps.is_empty() && plan.choices.is_empty()).then_some("plan: no remedy"));
        let can_rejoin = plan.recipe == Some(Recipe::Rejoin) && plan.unseen.count == 0 && *opened == case.real;
        if can_rejoin { self.rejoin(plan, &options) } else { Ok(()) }
    }

    fn root(&self) -> PathBuf {
        self.scratch.join("servers")
    }

    fn lay_out(&self, opened: &Files) {
        write(&self.root(), &self.case.real);
        write(&self.scratch.join("opened"), opened);
        write(&self.scratch.join("home"), &Files::new());
    }

    /// Loads a copy, because ZooKeeper writes to its folder.
    fn load(&mut self, server: &str) -> Option<Zxid> {
        write(&self.scratch.join("loaded"), &files_of(&self.case.real, server));
        self.cluster.load(&self.scratch.join("loaded"))
    }

    fn check_start(&mut self, server: &Server) -> Result<(), String> {
        let (claimed, found) = (server.start().ok().map(|start| start.zxid), self.load(server_of(&server.name)));
        let depends_on_order = server.remarks().iter().any(|remark| matches!(remark, Remark::Twins { .. }));
        if claimed == found || depends_on_order { Ok(()) } else { Err(format!("{} starts at {found:?}", server.name)) }
    }

    /// Returns the voters in order of the data that they had before the plan, and then the observer.
    fn poorest_first(&mut self) -> Vec<String> {
        let mut servers = self.case.names.clone();
        let has_observer = servers.len() == 4;
        servers.sort_by_cached_key(|server| (has_observer && server == "s4", self.load(server)));
        servers
    }

    /// Lets the voters with the least data form a quorum before the others start.
    fn start_in_worst_order(&mut self) -> Result<(), String> {
        for (index, server) in self.poorest_first().iter().enumerate() {
            self.cluster.start(&self.root().join(server));
            if index == (self.case.names.len() - 1) / 2 {
                self.cluster.trees().ok_or("no quorum forms")?;
            }
        }
        Ok(())
    }

    fn same_tree_everywhere(&mut self) -> Result<(Tree, u64), String> {
        let mut trees = self.cluster.trees().ok_or("a server does not serve")?;
        self.cluster.stop();
        trees.dedup();
        trees.pop().filter(|_| trees.is_empty()).ok_or("the servers' trees differ".to_owned())
    }

    /// Without a plan, nothing may be lost.
    fn start_as_they_are(&mut self, before: &Ensemble) -> Result<(), String> {
        self.labels.insert("plan: none is needed");
        write(&self.root(), &self.case.real);
        self.start_in_worst_order()?;
        let (tree, _) = self.same_tree_everywhere()?;
        let has_lost_already = before.servers.iter().any(|server| !server.discarded().is_empty());
        if has_lost_already { Ok(()) } else { self.truth.check_records(&self.case.complete, &tree, &Loss::default()) }
    }

    /// Lets the sound servers serve, copies all folders again, and follows the plan for those copies.
    fn rejoin(&mut self, plan: &Rescue, options: &Options) -> Result<(), String> {
        self.lay_out(&self.case.real);
        let is_damaged = |server: &&String| plan.way_back.iter().any(|step| step.on.as_ref() == Some(*server));
        for server in self.poorest_first().iter().rev().filter(|server| !is_damaged(server)) {
            self.cluster.start(&self.root().join(server));
        }
        self.cluster.trees().ok_or("the sound servers form no quorum")?;
        let copies = read(&self.root());
        write(&self.scratch.join("opened"), &copies);
        let ensemble = open(&copies, options);
        let Some(plan) = only_plan(&ensemble)?.filter(|plan| plan.recipe == Some(Recipe::Rejoin)) else {
            return Ok(());
        };
        self.labels.insert("rejoined while the others were serving");
        self.follow(plan, &copies)
    }

    fn follow(&mut self, plan: &Rescue, opened: &Files) -> Result<(), String> {
        let before = read(&self.root());
        for step in &plan.steps {
            self.run_step(plan, step)?;
            match &step.action {
                Action::BackUp => self.check_backups(&before)?,
                Action::Empty | Action::TakeOver { .. } => self.check_nothing_is_gone(&before, step)?,
                Action::StartServers { .. } => self.start_in_worst_order()?,
                Action::Start { .. } => {
                    self.cluster.start(&self.root().join(step.on.as_ref().ok_or("no server")?));
                    self.cluster.trees().ok_or("a server does not rejoin")?;
                }
                Action::CheckLeader { not, zxids } => match self.cluster.leader() {
                    Some((leader, zxid)) if !not.contains(&leader) && zxids.contains(zxid) => {}
                    shown => return Err(format!("srvr shows {shown:?}, and not {:?}", step.action)),
                },
                _ => {}
            }
        }
        let Some(outcome) = &plan.outcome else { return Ok(()) };
        let (tree, count) = self.same_tree_everywhere()?;
        let is_wrong = |step: &Instruction| matches!(step.action, Action::Verify { node_count } if node_count != count);
        if tree.len() as u64 != outcome.znodes || plan.steps.iter().any(is_wrong) {
            return Err(format!("the tree has {} znodes, and the node count is {count}", tree.len()));
        }
        self.truth.check(opened, &tree, outcome)?;
        if C::HAS_PROGRAMS {
            self.truth.check_exports(opened, &tree, &read(&self.scratch.join("home")))?;
        }
        self.go_back(plan, &before)
    }

    fn check_backups(&self, before: &Files) -> Result<(), String> {
        let is_whole = |server: &&String| {
            let backup = read(&self.scratch.join(format!("home/backup-{server}"))).into_iter();
            let backup = backup.map(|(path, bytes)| (path.trim_start_matches("data/").to_owned(), bytes));
            BTreeSet::from_iter(backup) == BTreeSet::from_iter(files_of(before, server))
        };
        let incomplete = self.case.names.iter().find(|server| !is_whole(server));
        incomplete.map_or(Ok(()), |server| Err(format!("the backup of {server} is incomplete")))
    }

    fn servers_of(&self, step: &Instruction) -> Vec<&'a String> {
        self.case.names.iter().filter(|server| step.on_every_server || step.on.as_ref() == Some(*server)).collect()
    }

    fn check_nothing_is_gone(&self, before: &Files, step: &Instruction) -> Result<(), String> {
        for server in self.servers_of(step) {
            let now = read(&self.root().join(server));
            let is_kept = |(path, bytes): &&(String, Vec<u8>)| {
                now.iter()
                    .any(|(other, content)| content == bytes && other.rsplit('/').next() == path.rsplit('/').next())
            };
            if let Some((path, _)) = files_of(before, server).iter().find(|file| !is_kept(file)) {
                return Err(format!("{path} is gone from {server}"));
            }
        }
        Ok(())
    }

    fn go_back(&self, plan: &Rescue, before: &Files) -> Result<(), String> {
        for step in &plan.way_back {
            self.run_step(plan, step)?;
            let mut files = read(&self.root());
            files.retain(|(path, _)| !path.contains("/set-aside-"));
            if let Some(server) =
                self.servers_of(step).iter().find(|one| files_of(&files, one) != files_of(before, one))
            {
                return Err(format!("going back does not restore {server}"));
            }
        }
        Ok(())
    }

    /// A server's commands get only the variables that the plan names, and run outside its folders.
    fn run_step(&self, plan: &Rescue, step: &Instruction) -> Result<(), String> {
        let (Some(command), home) = (&step.command, self.scratch.join("home")) else { return Ok(()) };
        let repaired = home.join("zookeeper-repaired");
        match step.action {
            Action::Repair { .. } | Action::Export { .. } if C::HAS_PROGRAMS => self.shell(command, "opened", &[]),
            Action::Repair { .. } => plan.repaired().map(|folder| write(&repaired, &folder.files)).ok_or("none".into()),
            Action::Export { .. } => Ok(()),
            _ => self.servers_of(step).into_iter().try_for_each(|server| {
                let (data, backup) = (self.root().join(server), home.join(format!("backup-{server}")));
                let logs = Some(data.join("datalog")).filter(|logs| logs.exists()).unwrap_or(data.clone());
                self.shell(
                    command,
                    "home",
                    &[("DATA", &data), ("LOGS", &logs), ("BACKUP", &backup), ("REPAIRED", &repaired)],
                )
            }),
        }
    }

    fn shell(&self, command: &str, folder: &str, variables: &[(&str, &PathBuf)]) -> Result<(), String> {
        let path =
            format!("{}:{}", self.scratch.with_file_name("bin").display(), std::env::var("PATH").unwrap_or_default());
        let mut shell = Command::new("sh");
        shell.args(["-c", command]).current_dir(self.scratch.join(folder)).envs(variables.iter().copied());
        let output = shell.env("HOME", self.scratch.join("home")).env("PATH", path).output();
        let output = output.map_err(|error| format!("sh: {error}"))?;
        output.status.success().then_some(()).ok_or(format!("{command}\n{}", String::from_utf8_lossy(&output.stderr)))
    }
}
