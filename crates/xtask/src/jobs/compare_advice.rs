//! `./dev compare advice`: follows the advice for damaged folders, and lets a real ZooKeeper load the result.

use super::compare::{classpath, install_zookeeper};
use super::test::native::{READER, recorded_folders};
use crate::files;
use crate::process::{Run, command};
use anyhow::{Context, Result, ensure};
use std::path::Path;

const FOLDER: &str = "target/compare-advice";
/// The loader reads the applied transactions from the list that a leader keeps for its followers.
const SETTINGS: &str = "-Dzookeeper.commitLogCount=1000000 -Dzookeeper.extendedTypesEnabled=true \
    -Dzookeeper.admin.enableServer=false -Dzookeeper.forceSync=no -Dzookeeper.preAllocSize=64";

pub fn run(options: &[&str]) -> Result<()> {
    ensure!(options.len() <= 2, "usage: ./dev compare advice [CASES] [SEED]");
    let recordings = recorded_folders().context("set ZOOKEEPER_FILES to a folder of recorded folders")?;
    install_zookeeper()?;
    files::empty_folder(Path::new(FOLDER))?;
    let classes = format!("{}:{FOLDER}", classpath());
    command("javac -Xlint:all,-classfile,-path -Werror tests/real-zookeeper/Loader.java")
        .args(["-cp", &classes, "-d", FOLDER])
        .run()?;
    // Debian's package has the toolkit's class, but not its script.
    let toolkit = format!("{FOLDER}/bin/zkTxnLogToolkit.sh");
    let class = "org.apache.zookeeper.server.persistence.TxnLogToolkit";
    files::empty_folder(Path::new(&format!("{FOLDER}/bin")))?;
    files::write(&toolkit, format!("#!/bin/sh\nexec java -cp '{classes}' {class} \"$@\"\n"))?;
    command("chmod +x").arg(&toolkit).run()?;
    command("cargo run --quiet --example advice -p")
        .args([READER, "--"])
        .arg(recordings)
        .args([FOLDER, options.first().unwrap_or(&"400"), options.get(1).unwrap_or(&"1")])
        .args(["java", "-cp", &classes])
        .args(SETTINGS.split_whitespace().chain(["Loader"]))
        .run()
}
