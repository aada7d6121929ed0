//! What is on the servers, and what the operator opens. The two differ in the ways that mislead a reader.

use super::Files;
use super::harm::server_of;

pub struct Case {
    /// The servers in `zoo.cfg`. Of four, the last is an observer.
    pub names: Vec<String>,
    /// Each server has `myid`, `version-2` and maybe `datalog/version-2`.
    pub real: Files,
    /// What the operator opens first, and what they open when they are asked.
    pub opened: Files,
    pub complete: Files,
    /// What they then state as each server's folders.
    pub members: Vec<Vec<String>>,
    pub must_ask: bool,
    /// The server that the operator insists on repairing from.
    pub keep: Option<String>,
}

fn renamed(files: &Files, rename: impl Fn(&str) -> String) -> Files {
    let mut files = Files::from_iter(files.iter().map(|(path, bytes)| (rename(path), bytes.clone())));
    files.sort();
    files
}

fn with_log_dir(files: &Files) -> Files {
    renamed(files, |path| path.replace("/version-2/log.", "/datalog/version-2/log."))
}

/// Renames `version-2` on the first `count` servers.
pub fn move_aside(files: &Files, count: usize) -> Files {
    let is_moved = |path: &str| server_of(path)[1..].parse::<usize>().is_ok_and(|id| id <= count);
    renamed(files, |path| path.replace("/version-2/", if is_moved(path) { "/version-2.bak/" } else { "/version-2/" }))
}

impl Case {
    /// The operator opens the folders as they are.
    pub fn plain(files: &Files) -> Self {
        let mut names = Vec::from_iter(files.iter().map(|(path, _)| server_of(path).to_owned()));
        names.dedup();
        let members = names.iter().map(|name| vec![name.clone()]).collect();
        Self {
            names,
            real: files.clone(),
            opened: files.clone(),
            complete: files.clone(),
            members,
            must_ask: false,
            keep: None,
        }
    }

    pub fn asking(files: &Files) -> Self {
        Self { must_ask: true, ..Self::plain(files) }
    }

    /// The servers were restored into `data`, and their crashed folders are kept as `data.broken`.
    pub fn beside_crashed(restored: &Files, crashed: &Files) -> Self {
        let below = |files, folder: &str| renamed(files, |path| path.replacen('/', folder, 1));
        let opened = [below(restored, "/data/"), below(crashed, "/data.broken/")].concat();
        let case = Self::asking(restored);
        let members = case.names.iter().map(|name| vec![format!("{name}/data")]).collect();
        Self { complete: opened.clone(), opened, members, ..case }
    }

    /// Each server's snapshots and logs are in folders that differ only in a number.
    pub fn on_two_disks(files: &Files) -> Self {
        let disk = |path: &str| if path.contains("/log.") { "/data2/zookeeper/" } else { "/data1/zookeeper/" };
        let opened = renamed(files, |path| path.replacen('/', disk(path), 1));
        Self { complete: opened.clone(), opened, ..Self::asking(&with_log_dir(files)) }
    }

    /// The servers have a `dataLogDir`, which the operator forgets at first.
    pub fn without_logs(files: &Files) -> Self {
        let mut case = Self::asking(&with_log_dir(files));
        case.opened.retain(|(path, _)| !path.contains("/datalog/"));
        case
    }

    /// `zoo.cfg` has gained blank servers, up to `size`.
    pub fn growing(files: &Files, size: usize) -> Self {
        let new = (Self::plain(files).names.len() + 1..=size).map(|id| (format!("s{id}/myid"), id.to_string().into()));
        Self::plain(&files.iter().cloned().chain(new).collect())
    }
}
