//! Generates the benchmark's inputs from a seed.

use crate::scripts;
use anyhow::{Context, Result, ensure};
use paxos_zookeeper_files::writer::{Compression, Release, Request, Writer};
use paxos_zookeeper_files::{SessionId, Time};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;

const RAFT: &str = "paxos 1\nprotocol raft\nnodes 5\nshow flow\n";
const TASK: &str = "ask \"Keep x=1 from being committed.\" moves 3\nat 400 expect c1 answered 0\n";
const SITES: &str =
    "nodes 9\nsite a n1 n2\nsite b n3 n4\nsite c n5 n6\nsite d n7 n8\nsite e n9\nlatency 10..20\ntimeout 1000\n";
/// Six faults then make a run of about 1,500 events.
const TICKS_PER_FAULT: u32 = 300;

pub struct Inputs {
    program: PathBuf,
    pub folder: PathBuf,
    seed: u64,
    scale: u32,
    pub files: BTreeMap<&'static str, String>,
    /// The command line only links to the start of a run, so the API supplies these.
    pub links: BTreeMap<String, String>,
    pub last_ticks: BTreeMap<&'static str, u64>,
    /// That of `run.paxos`.
    pub event_count: u64,
}

impl Inputs {
    pub fn write(program: &Path, seed: u64, scale: u32) -> Result<Self> {
        let folder = PathBuf::from(format!("target/bench-features/{scale}"));
        fs::create_dir_all(&folder)?;
        let mut inputs = Self {
            program: program.to_owned(),
            folder,
            seed,
            scale,
            files: BTreeMap::new(),
            links: BTreeMap::new(),
            last_ticks: BTreeMap::new(),
            event_count: 0,
        };
        inputs.event_count = inputs.add_run("run.paxos", inputs.faulty_run())?;
        inputs.add_run(
            "writes.paxos",
            format!("{RAFT}seed {seed}\nload {} pause 1\nrun until c1 answered {0}\n", 4 * scale),
        )?;
        // Ten times this stays within the limits of a GIF and a sequence diagram.
        inputs
            .add_run("short.paxos", format!("{RAFT}seed {seed}\nload 99 pause 1\nfire n1\nrun to {}\n", 70 * scale))?;
        inputs.add_run("disks.paxos", inputs.rival_disks())?;
        inputs.add_run("task.paxos", inputs.task(""))?;
        inputs.add_run("raft-sites.paxos", format!("paxos 1\nprotocol raft\nseed {seed}\n{SITES}"))?;
        inputs.add("zookeeper-sites.paxos", format!("paxos 1\nprotocol zookeeper\nseed {seed}\n{SITES}"))?;
        inputs.add("search.paxos", "paxos 1\nprotocol raft\nmanual\npropose c1 \"x=1\"\n".to_owned())?;
        inputs.add_run("duel.paxos", inputs.duel())?;
        inputs.add_run("script.paxos", scripts::read("tests/scripts/paxos-half-quorum.paxos")?)?;
        inputs.add("state.txt", inputs.state())?;
        inputs.add("class.csv", inputs.class_list()?)?;
        inputs.add("tutorial.md", inputs.tutorial())?;
        inputs.add("figures.html", inputs.page_with_figures())?;
        inputs.write_zookeeper_files()?;
        Ok(inputs)
    }

    /// Returns the command line with these arguments, in the folder of the inputs.
    pub fn command(&self, arguments: &str) -> Command {
        let mut command = Command::new(&self.program);
        command.args(arguments.split(' ')).current_dir(&self.folder);
        command
    }

    /// Replaces the placeholders that `list.rs` describes.
    pub fn filled(&self, text: &str) -> String {
        let value = |name: &str| match name.parse::<u32>() {
            Ok(number) => Some((number * self.scale).to_string()),
            Err(_) => self.links.get(name).cloned(),
        };
        let mut pieces = text.split('{');
        let start = pieces.next().unwrap_or_default().to_owned();
        pieces.fold(start, |filled, piece| {
            match piece.split_once('}').and_then(|(name, rest)| Some(value(name)? + rest)) {
                Some(piece) => filled + &piece,
                None => filled + "{" + piece,
            }
        })
    }

    fn output(&self, arguments: &str) -> Result<String> {
        let output = self.command(arguments).output()?;
        ensure!(!output.stdout.is_empty(), "{arguments}: {}", String::from_utf8_lossy(&output.stderr));
        Ok(String::from_utf8(output.stdout)?)
    }

    fn add(&mut self, name: &'static str, text: String) -> Result<()> {
        fs::write(self.folder.join(name), &text)?;
        self.files.insert(name, text);
        Ok(())
    }

    /// Returns the number of its events.
    fn add_run(&mut self, name: &'static str, text: String) -> Result<u64> {
        self.add(name, text)?;
        let report: Value = serde_json::from_str(&self.output(&format!("run {name} --json"))?)?;
        let last_tick = report["ticks"].as_u64().context("the run has no ticks")?;
        self.last_ticks.insert(name, last_tick);
        report["events"].as_u64().context("the run has no events")
    }

    /// Returns a number below `end`, which only depends on the seed and the purpose.
    fn draw(&self, purpose: impl Hash, end: u32) -> u32 {
        let mut hasher = DefaultHasher::new();
        (self.seed, purpose).hash(&mut hasher);
        (hasher.finish() % u64::from(end)) as u32
    }

    /// Crashes and isolations take turns, and each ends before the next.
    fn faulty_run(&self) -> String {
        let fault_count = 6 * self.scale;
        let fault = |index: u32| {
            let tick = TICKS_PER_FAULT * (index + 1) + self.draw(("tick", index), TICKS_PER_FAULT / 4);
            let server = 1 + self.draw(("server", index), 5);
            let end = tick + TICKS_PER_FAULT / 2;
            match index % 2 {
                0 => format!("at {tick} crash n{server}\nat {end} restart n{server}\n"),
                _ => format!("at {tick} isolate n{server}\nat {end} heal\n"),
            }
        };
        let faults: String = (0..fault_count).map(fault).collect();
        let end = TICKS_PER_FAULT * (fault_count + 1) + TICKS_PER_FAULT / 2;
        format!("{RAFT}seed {}\nload {} pause 5\n{faults}run to {end}\n", self.seed, 40 * self.scale)
    }

    /// Nine servers have nothing in common, so the winner overwrites all the others.
    fn rival_disks(&self) -> String {
        let disks: String = (1..=9).map(|server| format!("n{server}: {server}x{}\n", 100 * self.scale)).collect();
        format!("paxos 1\nprotocol raft\nshow flow\nseed {}\n{disks}fire n9 election\nrun 2000\n", self.seed)
    }

    /// A search has no size to multiply, so the larger one allows a crash.
    fn duel(&self) -> String {
        let crashes = u32::from(self.scale > 1);
        format!("paxos 1\nallow ballots 1 crashes {crashes}\npropose n1 \"red\"\npropose n2 \"blue\"\nrun 1\n")
    }

    fn state(&self) -> String {
        let log = |server: u32| {
            let length = self.scale * (5 + self.draw(("length", server), 5));
            let terms: Vec<_> = (0..length).map(|index| (1 + index / (4 * self.scale)).to_string()).collect();
            format!("S{server}: {}\n", terms.join(" "))
        };
        (1..=5).map(log).collect()
    }

    fn task(&self, moves: &str) -> String {
        let (question, goal) = TASK.split_once('\n').unwrap_or_default();
        format!(
            "{RAFT}seed {}\nallow crashes 3\nfire n1\nat 100 propose c1 \"x=1\"\n{question}\n{moves}{goal}",
            self.seed
        )
    }

    fn class_list(&self) -> Result<String> {
        let attempt = |row: u32| {
            let first = self.draw(("first", row), 5);
            let crash = |turn: u32| {
                format!(
                    "at {} crash n{}\n",
                    101 + 10 * turn + self.draw(("move", row, turn), 10),
                    1 + (first + turn) % 5
                )
            };
            format!("```paxos\n{}```\n", self.task(&String::from_iter((0..=self.draw(("moves", row), 3)).map(crash))))
        };
        fs::write(self.folder.join("attempts.md"), String::from_iter((0..100 * self.scale).map(attempt)))?;
        let links = self.output("link --solutions attempts.md")?;
        let rows =
            links.lines().enumerate().map(|(row, line)| format!("s{row},{}\n", &line[line.find('#').unwrap_or(0)..]));
        Ok(format!("Name,Link\n{}", String::from_iter(rows)))
    }

    fn figure(&self, index: u32) -> String {
        let seed = self.draw(("figure", index), 1_000);
        format!("{RAFT}seed {seed}\nfire n1\nat 80 propose c1 \"x=1\"\nat 200 caption done \"It is committed.\"\n")
    }

    fn tutorial(&self) -> String {
        let section = |index| {
            format!("```paxos\n# embed: id=f{index}\n{}```\n\nSee [the end](#f{index}:done).\n\n", self.figure(index))
        };
        (0..3 * self.scale).map(section).collect()
    }

    fn page_with_figures(&self) -> String {
        let element = |index| format!("<paxos-playground><pre>{}</pre></paxos-playground>", self.figure(index));
        format!(
            "<!doctype html><html lang=en><head><meta charset=utf-8><title>Figures</title>
            <script>addEventListener('ready', () => (window.isReady = true), true)</script>
            <script defer src=www/embed.js></script></head><body>{}</body></html>",
            String::from_iter((0..3 * self.scale).map(element))
        )
    }

    /// A snapshot of 10,000 znodes at the usual size, and a log that changes as many.
    fn write_zookeeper_files(&self) -> Result<()> {
        let mut writer = Writer::new(Release::V3_8, Time(1_772_442_000_000));
        let session = SessionId(1 << 56);
        let count = 10_000 * self.scale;
        writer.open(session, 30_000);
        (0..count).for_each(|index| writer.request(session, Request::Create(&format!("/job-{index}"), b"new")));
        writer.snapshot(Compression::None);
        for turn in 0..count {
            writer.request(session, Request::Set(&format!("/job-{}", self.draw(("job", turn), count)), b"done"));
        }
        let folder = self.folder.join("zookeeper");
        fs::create_dir_all(&folder)?;
        Ok(writer.files.iter().try_for_each(|(name, bytes)| fs::write(folder.join(name), bytes))?)
    }
}
