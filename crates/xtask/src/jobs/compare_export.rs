//! `./dev compare export`: loads an exported subtree into a real ZooKeeper, and compares it with the original.

use super::compare::{classpath, install_zookeeper};
use crate::files;
use crate::install::apt;
use crate::process::{Run, command};
use anyhow::{Result, ensure};
use std::path::Path;

const FOLDER: &str = "target/compare-export";
/// Debian's JLine 2 asks for the wrong version of Jansi, so the right one comes first.
const JLINE: &str = "/usr/share/java/jansi1.jar:/usr/share/java/jline2.jar";

pub fn run(options: &[&str]) -> Result<()> {
    ensure!(options.len() <= 1, "usage: ./dev compare export [SEED]");
    install_zookeeper()?;
    apt::install("zkCli's line editor", &["libjline2-java"])?;
    files::empty_folder(Path::new(FOLDER))?;
    let classes = format!("{}:{JLINE}:{FOLDER}", classpath());
    command("javac -encoding UTF-8 -Xlint:all,-classfile,-path -Werror tests/real-zookeeper/Restorer.java")
        .args(["-cp", &classes, "-d", FOLDER])
        .run()?;
    command("java -Dzookeeper.extendedTypesEnabled=true -Dzookeeper.forceSync=no -Dzookeeper.preAllocSize=1024")
        .args(["-cp", &classes, "Restorer", FOLDER, options.first().unwrap_or(&"1")])
        .args(["cargo", "run", "--quiet", "--"])
        .run()
}
