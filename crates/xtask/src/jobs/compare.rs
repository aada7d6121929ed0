//! `./dev compare zookeeper`: records random commands on a real ZooKeeper and replays them on our data tree.

use crate::files;
use crate::install::apt;
use crate::process::{Run, command, have, in_parallel};
use crate::progress::{note, timed};
use anyhow::{Context, Result, bail, ensure};
use std::path::Path;

const USAGE: &str = "usage: ./dev compare zookeeper [CASES] [SEED]; ./dev help lists the other comparisons";
const FOLDER: &str = "target/compare";
const JARS: &str = "zookeeper zookeeper-jute jackson-core jackson-databind jackson-annotations slf4j-api slf4j-nop \
    commons-cli commons-io metrics-core netty-all snappy-java";
/// The number of parallel recorders. Each runs three servers on its own loopback address.
const RECORDERS: usize = 8;
/// The cases are split over several files, because `paxos-playground` limits the size of an input file.
const CASES_PER_FILE: usize = 800;

pub fn run(options: &[&str]) -> Result<()> {
    let ["zookeeper", numbers @ ..] = options else { bail!(USAGE) };
    let cases: usize = numbers.first().unwrap_or(&"300").parse().context(USAGE)?;
    let seed = numbers.get(1).unwrap_or(&"1");
    install_zookeeper()?;
    files::empty_folder(Path::new(FOLDER))?;
    command("javac -Xlint:all,-classfile,-path -Werror tests/real-zookeeper/Recorder.java")
        .args(["-cp", &classpath(), "-d", FOLDER])
        .run()?;
    let record_all = || in_parallel(0..RECORDERS, |recorder| record(recorder, cases, seed));
    let recorded = timed(&format!("recording {cases} cases"), record_all)?.concat();
    files::write(format!("{FOLDER}/cases.jsonl"), &recorded)?;

    let mut all_equal = true;
    for (index, lines) in recorded.split_inclusive('\n').collect::<Vec<_>>().chunks(CASES_PER_FILE).enumerate() {
        let file = format!("{FOLDER}/piece-{index}");
        files::write(&file, lines.concat())?;
        all_equal &= command("cargo run --quiet --release -- zookeeper").arg(file).run().is_ok();
    }
    ensure!(all_equal, "the results differ; each difference above starts with the name of its case");
    Ok(())
}

pub fn install_zookeeper() -> Result<()> {
    if !have("javac") {
        apt::install("a real ZooKeeper", &["default-jdk-headless"])?;
    }
    apt::install("a real ZooKeeper", &["libzookeeper-java", "libjackson2-databind-java", "libslf4j-java"])
}

pub fn classpath() -> String {
    JARS.split(' ').map(|jar| format!("/usr/share/java/{jar}.jar:")).collect::<String>() + FOLDER
}

/// Returns one recorder's share of the cases, one per line. On a busy machine the servers may lose their quorum;
/// new servers then continue with the same case.
fn record(recorder: usize, cases: usize, seed: &str) -> Result<String> {
    let (first, end) = (cases * recorder / RECORDERS, cases * (recorder + 1) / RECORDERS);
    let (file, address) = (format!("{FOLDER}/part-{recorder}.jsonl"), format!("127.0.0.{}", recorder + 2));
    let mut next = first;
    for attempt in 1..=5 {
        let result = command("java -Xmx300m -XX:+UseSerialGC -Dzookeeper.extendedTypesEnabled=true")
            .args(["-Dzookeeper.forceSync=no", "-Dzookeeper.preAllocSize=1024", "-cp", &classpath()])
            .args(["Recorder", seed, &next.to_string(), &(end - next).to_string(), &file, &address])
            .run();
        let recorded = files::read_text(&file).unwrap_or_default();
        if result.is_ok() {
            return Ok(recorded);
        }
        next = first + recorded.lines().count();
        note(&format!("Attempt {attempt} ended before case {next}."));
    }
    bail!("a recorder failed five times")
}
