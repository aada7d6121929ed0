//! `./dev compare advice`: damages live ensembles, follows the rescue guide, and checks the reader's claims.

use super::compare::{classpath, install_zookeeper};
use crate::files;
use crate::packages::READER;
use crate::process::{Run, command};
use anyhow::{Result, ensure};
use std::path::Path;

const FOLDER: &str = "target/compare-advice";
const QUICK_JAVA: &str = "-Xmx300m -XX:+UseSerialGC -XX:TieredStopAtLevel=1";
/// Small logs, and short pauses between the rounds of an election.
const SETTINGS: &str = "-Dzookeeper.admin.enableServer=false -Dzookeeper.jmx.log4j.disable=true \
    -Dzookeeper.forceSync=no -Dzookeeper.preAllocSize=8 -Dzookeeper.fastleader.maxNotificationInterval=400";
const SNAP_COUNT: &str = "60";

pub fn run(options: &[&str]) -> Result<()> {
    ensure!(options.len() <= 2, "usage: ./dev compare advice [CASES] [SEED]");
    install_zookeeper()?;
    files::empty_folder(Path::new(FOLDER))?;
    let classes = format!("{FOLDER}:{}", classpath());
    command("javac -Xlint:all,-classfile,-path -Werror tests/real-zookeeper/Servers.java")
        .args(["-cp", &classes, "-d", FOLDER])
        .run()?;
    install_command_line()?;
    command("cargo run --quiet --example advice -p")
        .args([READER, "--", FOLDER, options.first().unwrap_or(&"120"), options.get(1).unwrap_or(&"1")])
        .args(["java", "-cp", &classes, &format!("-Dzookeeper.snapCount={SNAP_COUNT}")])
        .args(QUICK_JAVA.split_whitespace().chain(SETTINGS.split_whitespace()).chain(["Servers"]))
        .run()
}

/// The guide's commands call it.
fn install_command_line() -> Result<()> {
    files::empty_folder(Path::new(&format!("{FOLDER}/bin")))?;
    command("cargo build --quiet").run()?;
    command("cp target/debug/paxos-playground").arg(format!("{FOLDER}/bin")).run()
}
