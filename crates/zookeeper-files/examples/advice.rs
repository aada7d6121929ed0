//! Damages recorded folders, follows the advice, and lets a real ZooKeeper load the result. `./dev compare advice` runs
//! this program.
//!
//! Usage: `advice RECORDINGS SCRATCH CASES SEED LOADER…`, where LOADER is the command that runs
//! `tests/real-zookeeper/Loader.java`.

#[path = "../tests/reader/harm.rs"]
mod harm;
#[path = "../tests/reader/random.rs"]
mod random;
#[path = "../tests/reader/trial.rs"]
mod trial;

use paxos_playground_data::{Advice, Ensemble, Limits, Server, Zxid};
use random::Random;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, Command, ExitCode, Stdio};
use trial::{Started, Starter, Tree, Trial, Truth};

type Files = Vec<(String, Vec<u8>)>;

fn ensemble(files: &Files) -> Ensemble {
    Ensemble::from_memory(files, Limits::NATIVE).expect("the files can be read")
}

struct Loader {
    java: Child,
    answers: BufReader<ChildStdout>,
    scratch: PathBuf,
}

impl Loader {
    fn new(command: &[String], scratch: &Path) -> Self {
        let mut java = Command::new(&command[0]);
        let mut java = java.args(&command[1..]).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("Java");
        Self { answers: BufReader::new(java.stdout.take().expect("a pipe")), java, scratch: scratch.join("loaded") }
    }

    /// Gives each server a copy of its files, because ZooKeeper writes to them.
    fn ask(&mut self, verb: &str, servers: &[Files]) -> Option<serde_json::Value> {
        let mut request = verb.to_owned();
        for (index, files) in servers.iter().enumerate() {
            let folder = self.scratch.join(index.to_string());
            trial::write(&folder.join("version-2"), files);
            request += &format!("\t{}", folder.display());
        }
        let mut answer = String::new();
        writeln!(self.java.stdin.as_mut().expect("a pipe"), "{request}").expect("the loader listens");
        self.answers.read_line(&mut answer).expect("the loader answers");
        serde_json::from_str(&answer).expect("JSON")
    }
}

impl Starter for Loader {
    fn start(&mut self, files: &Files, trusts_empty: bool) -> Option<Started> {
        let answer = self.ask(if trusts_empty { "trust" } else { "load" }, std::slice::from_ref(files))?;
        let (zxid, snapshot, applied, tree): (u64, u64, Vec<u64>, Tree) =
            serde_json::from_value(answer).expect("a start");
        Some(Started {
            zxid: Zxid(zxid),
            snapshot: Zxid(snapshot),
            applied: applied.into_iter().map(Zxid).collect(),
            tree,
        })
    }

    fn rejoin(&mut self, others: &[Files]) -> Option<Tree> {
        serde_json::from_value(self.ask("rejoin", &[others, &[Files::new()]].concat())?).ok()
    }
}

/// Returns the names of what the advice does, for the tally.
fn kinds(advice: &Advice) -> Vec<String> {
    let name = |step| serde_json::to_value(step).expect("JSON")["action"].as_str().unwrap_or_default().to_owned();
    let loss = if advice.loss.transactions > 0 { "with an announced loss" } else { "without loss" };
    let outcome = if advice.steps.is_empty() { "no remedy".to_owned() } else { format!("remedies {loss}") };
    advice.steps.iter().map(name).map(|name| format!("step {name}")).chain([outcome]).collect()
}

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [recordings, scratch, cases, seed, loader @ ..] = &args[..] else { panic!("see the top of this file") };
    let (cases, seed): (u64, u64) = (cases.parse().expect("a count"), seed.parse().expect("a seed"));
    let mut folders: BTreeMap<String, Files> = BTreeMap::new();
    for (path, bytes) in trial::read(Path::new(recordings)).into_iter().filter(|(path, _)| path.contains("/version-2/"))
    {
        let (folder, path) = path.split_once('/').expect("a folder");
        folders.entry(folder.to_owned()).or_default().push((path.to_owned(), bytes));
    }
    let mut sources: Vec<_> = folders.iter().map(|(name, files)| (name, files, Truth::new(files))).collect();
    // An ensemble allows more kinds of advice, so it gets more cases.
    let ensembles = folders.iter().filter(|(_, files)| ensemble(files).servers.len() > 1);
    sources.extend(ensembles.flat_map(|(name, files)| [(); 3].map(|()| (name, files, Truth::new(files)))));
    assert!(!sources.is_empty(), "{recordings} has no recorded folders");
    let scratch = std::path::absolute(scratch).expect("a path");
    let (mut starter, mut tally, mut failures) = (Loader::new(loader, &scratch), BTreeMap::<String, u32>::new(), 0);
    for case in 0..cases {
        let mut random = Random::new(seed * 1_000_000 + case);
        let (name, files, truth) = &sources[random.below(sources.len())];
        let mut damaged = Files::clone(files);
        let story = harm::harm(&mut damaged, &mut random).join(", ");
        let Ok(before) = Ensemble::from_memory(&damaged, Limits::NATIVE) else { continue };
        if let Err(error) = (Trial { truth, damaged: &damaged, scratch: &scratch, starter: &mut starter }).run(&before)
        {
            trial::write(&scratch.join(format!("failed-{case}")), &damaged);
            println!("Case {case}, {name}: {story}\n{error}");
            failures += 1;
        }
        let advice = || before.servers.iter().filter_map(Server::advice);
        let followed = advice().any(|advice| !advice.steps.is_empty()).then_some("folders whose advice was followed");
        let twins =
            before.servers.iter().any(trial::depends_on_order).then_some("folders whose start depends on an order");
        let counted = [Some("folders"), followed, twins].into_iter().flatten().map(str::to_owned);
        counted.chain(advice().flat_map(kinds)).for_each(|kind| *tally.entry(kind).or_default() += 1);
    }
    drop(starter.java.stdin.take());
    starter.java.wait().expect("the loader ends with its input");
    tally.iter().for_each(|(kind, count)| println!("{count:>6}  {kind}"));
    println!("{failures:>6}  folders with a wrong claim");
    if failures == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}
