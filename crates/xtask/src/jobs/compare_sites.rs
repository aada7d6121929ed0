//! `./dev compare sites`: stops each site of a real ZooKeeper ensemble, and compares who goes on with `survive`.

use super::compare::{classpath, install_zookeeper};
use crate::files;
use crate::process::{Run, command};
use anyhow::{Context, Result, ensure};
use std::path::Path;

const FOLDER: &str = "target/compare-sites";
const LAYOUTS: [&[usize]; 2] = [&[2, 2, 1], &[3, 2]];
const SITES: [&str; 3] = ["east", "west", "north"];

pub fn run() -> Result<()> {
    install_zookeeper()?;
    files::empty_folder(Path::new(FOLDER))?;
    let classes = format!("{}:{FOLDER}", classpath());
    command("javac -Xlint:all,-classfile,-path -Werror tests/real-zookeeper/Outages.java")
        .args(["-cp", &classes, "-d", FOLDER])
        .run()?;
    let mut differences = 0;
    println!("layout  failure      survive  ZooKeeper");
    for layout in LAYOUTS {
        let sizes: Vec<_> = layout.iter().map(usize::to_string).collect();
        let (name, table) = (sizes.join("+"), survive(layout)?);
        let real =
            command("java").args(["-cp", &classes, "Outages", &format!("{FOLDER}/{name}")]).args(&sizes).read()?;
        ensure!(real.lines().count() == layout.len(), "the ensemble gave no verdict for each site: {real}");
        for (site, real) in SITES.iter().zip(real.lines()) {
            let failure = format!("crash {site}");
            let row = table["rows"].as_array().into_iter().flatten().find(|row| row["failure"] == *failure);
            let verdicts = [row.and_then(|row| row["available"].as_bool()).context("a row is missing")?, real.parse()?];
            differences += usize::from(verdicts[0] != verdicts[1]);
            let [ours, real] = verdicts.map(|goes_on| if goes_on { "goes on" } else { "stops" });
            println!("{name:8}{failure:13}{ours:9}{real}");
        }
    }
    ensure!(differences == 0, "{differences} verdicts differ");
    Ok(())
}

fn survive(layout: &[usize]) -> Result<serde_json::Value> {
    let mut text =
        format!("paxos 1\nprotocol zookeeper\nnodes {}\nlatency 1\ntimeout 1000\n", layout.iter().sum::<usize>());
    let mut servers = (1..).map(|number| format!(" n{number}"));
    for (site, size) in SITES.iter().zip(layout) {
        text += &format!("site {site}{}\n", servers.by_ref().take(*size).collect::<String>());
    }
    let file = format!("{FOLDER}/layout.paxos");
    files::write(&file, text)?;
    Ok(serde_json::from_str(&command("cargo run --quiet -- survive --json").arg(file).read()?)?)
}
