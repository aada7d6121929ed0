//! Exports the open run, and has the native command line replay it.

use super::OUT;
use super::controls::Controls;
use anyhow::{Context, Result, ensure};
use serde_json::Value;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

/// What the Share dialog shows.
pub struct Export {
    /// The link to all branches.
    pub link: String,
    /// The text of the current branch.
    pub text: String,
    /// The digest at the end of the current branch, as far as the page has played it.
    pub digest: String,
}

impl Export {
    pub async fn take(controls: Controls<'_>) -> Result<Self> {
        controls.click(".share-button", 0.0).await?;
        // These options exist only if the run has several branches.
        controls.try_click("input[name=Include]", 0.5).await?;
        let link = controls.read("dialog button[aria-label='Copy link']", "value").await?;
        controls.try_click("input[name=Include]", 0.0).await?;
        controls.click(".share-tabs :last-child[role=tab]", 0.0).await?;
        let text = controls.read("dialog textarea[aria-label='Scenario text']", "value").await?;
        let digest = controls.read("dialog p code", "textContent").await?;
        controls.click(".modal-head > button", 0.0).await?;
        controls.until_no_dialog().await?;
        Ok(Self { link, text, digest })
    }
}

/// The end of a text that was played natively to its last line.
pub struct Replay {
    pub digest: String,
    pub tick: u64,
    pub events: u64,
}

/// The path of the native program.
pub struct CommandLine(pub PathBuf);

impl CommandLine {
    pub fn replay(&self, text: &str) -> Result<Replay> {
        // Ignore the exit status, because faults make expectations fail.
        let output = self.call(&["run", "-", "--json"], "run.paxos", text)?;
        let read = || {
            let report: Value = serde_json::from_slice(&output.stdout).ok()?;
            let digest = report["digest"].as_str()?.to_owned();
            Some(Replay { digest, tick: report["ticks"].as_u64()?, events: report["events"].as_u64()? })
        };
        read().with_context(|| format!("the command line says: {}", String::from_utf8_lossy(&output.stderr)))
    }

    /// A link holds a digest of all its branches. The command line replays them, and prints a note if it gets another.
    pub fn expect_faithful(&self, link: &str) -> Result<()> {
        let output = self.call(&["text", "-"], "link.txt", link)?;
        let said = String::from_utf8_lossy(&output.stderr);
        ensure!(output.status.success() && said.is_empty(), "the command line says of the link: {said}");
        Ok(())
    }

    /// Passes `input` through a file, which remains as evidence after a failure.
    fn call(&self, arguments: &[&str], file: &str, input: &str) -> Result<Output> {
        let file = Path::new(OUT).join(file);
        fs::write(&file, input)?;
        let output = Command::new(&self.0).args(arguments).stdin(File::open(file)?).output();
        output.with_context(|| format!("cannot start {}", self.0.display()))
    }
}
