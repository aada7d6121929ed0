//! Child processes that are stopped on drop, together with their descendants.

use anyhow::{Context, Result};
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::Path;
use std::process::{Child, ChildStdout, Command, Stdio};

/// Returns a command that runs in a new process session. Its descendants can then be found by their session ID.
pub fn command(program: impl AsRef<std::ffi::OsStr>) -> Command {
    let mut command = Command::new("setsid");
    command.arg(program);
    command
}

/// A running process. Dropping it kills its whole session, because a browser would outlive its killed driver.
pub struct ProcessTree(Child);

impl ProcessTree {
    /// Starts a [`command`] with its output in the file `log`.
    pub fn start(mut command: Command, log: &Path) -> Result<Self> {
        let file = File::create(log).with_context(|| format!("cannot write {}", log.display()))?;
        command.stdin(Stdio::null()).stdout(file.try_clone()?).stderr(file);
        Self::spawn(command)
    }

    /// Starts a [`command`] and returns its standard output.
    pub fn start_reading(mut command: Command) -> Result<(Self, ChildStdout)> {
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null());
        let mut owned = Self::spawn(command)?;
        let output = owned.0.stdout.take().context("no standard output")?;
        Ok((owned, output))
    }

    fn spawn(mut command: Command) -> Result<Self> {
        command.spawn().map(Self).with_context(|| format!("cannot start {command:?}"))
    }

    /// Returns the highest memory, in bytes, among the descendants that were started with this argument. The field is
    /// `VmHWM:` for the peak, or `VmRSS:` for the present size.
    pub fn memory_of(&self, argument: &str, field: &str) -> Option<u64> {
        let peak = |process: String| {
            let arguments = fs::read(format!("/proc/{process}/cmdline")).ok()?;
            let fits = arguments.split(|byte| matches!(byte, 0 | b' ')).any(|one| one == argument.as_bytes());
            let status = fs::read_to_string(format!("/proc/{process}/status")).ok().filter(|_| fits)?;
            let line = status.lines().find_map(|line| line.strip_prefix(field))?;
            line.split_whitespace().next()?.parse::<u64>().ok()
        };
        session_members(self.0.id()).into_iter().filter_map(peak).max().map(|kilobytes| kilobytes << 10)
    }

    /// Returns the processor seconds of each thread in the session, keyed by `process type/thread name`.
    pub fn thread_seconds(&self) -> BTreeMap<String, f64> {
        let mut found = BTreeMap::new();
        for process in session_members(self.0.id()) {
            let arguments = fs::read_to_string(format!("/proc/{process}/cmdline")).unwrap_or_default();
            let kind = arguments.split(['\0', ' ']).find_map(|word| word.strip_prefix("--type=")).unwrap_or("browser");
            for thread in fs::read_dir(format!("/proc/{process}/task")).into_iter().flatten().flatten() {
                let Ok(stat) = fs::read_to_string(thread.path().join("stat")) else { continue };
                let Some((name, rest)) = stat.split_once('(').and_then(|(_, rest)| rest.rsplit_once(')')) else {
                    continue;
                };
                *found.entry(format!("{kind}/{name}")).or_default() += used_seconds(rest);
            }
        }
        found
    }

    /// Returns the processor seconds of the session's processes whose command line has `argument`. Unlike
    /// [`Self::thread_seconds`], this includes the threads that have ended.
    pub fn seconds_of(&self, argument: &str) -> f64 {
        let seconds = |process: String| {
            fs::read_to_string(format!("/proc/{process}/cmdline")).ok().filter(|words| words.contains(argument))?;
            Some(used_seconds(fs::read_to_string(format!("/proc/{process}/stat")).ok()?.rsplit_once(')')?.1))
        };
        session_members(self.0.id()).into_iter().filter_map(seconds).sum()
    }

    pub fn ended(&mut self) -> bool {
        !matches!(self.0.try_wait(), Ok(None))
    }
}

impl Drop for ProcessTree {
    fn drop(&mut self) {
        let members = session_members(self.0.id());
        if !members.is_empty() {
            let _ = Command::new("kill").arg("-KILL").args(members).stderr(Stdio::null()).status();
        }
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Adds the user and system time, which a `stat` file has in hundredths of a second. `fields` follow the name.
fn used_seconds(fields: &str) -> f64 {
    fields.split_whitespace().skip(11).take(2).filter_map(|word| word.parse::<f64>().ok()).sum::<f64>() / 100.0
}

/// Returns the processes in the session of `leader`. The session is the sixth field of `/proc/N/stat`.
fn session_members(leader: u32) -> Vec<String> {
    let Ok(processes) = fs::read_dir("/proc") else { return Vec::new() };
    let mut members = Vec::new();
    for process in processes.flatten() {
        let Ok(stat) = fs::read_to_string(process.path().join("stat")) else { continue };
        // The second field, the program's name, is in parentheses and may hold anything.
        let Some((_, fields)) = stat.rsplit_once(')') else { continue };
        if fields.split_whitespace().nth(3) == Some(&leader.to_string()) {
            members.push(process.file_name().to_string_lossy().into_owned());
        }
    }
    members
}

/// Resolves when this program is asked to stop.
pub async fn interrupted() {
    use tokio::signal::unix::{SignalKind, signal};
    let terminate = async {
        match signal(SignalKind::terminate()) {
            Ok(mut signal) => drop(signal.recv().await),
            Err(_) => std::future::pending().await,
        }
    };
    tokio::select! {
        _ = tokio::signal::ctrl_c() => {}
        () = terminate => {}
    }
}
