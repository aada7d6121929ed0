//! `data FOLDER` reads the logs and snapshots of real ZooKeeper servers.

use super::folder::Folder;
use super::summary::summary;
use crate::help;
use crate::output::{self, CliError, CliOutcome, printable};
use crate::progress::Progress;
use clap::{Args, ValueHint};
use paxos_playground::i18n::Lang;
use paxos_playground::protocols::zookeeper::files::sentences;
use paxos_playground_data::report::{Questions, Report, Sentences};
use paxos_playground_data::{Ensemble, Refusal, Zxid};
use std::ffi::OsString;
use std::path::Path;

const EXAMPLES: &[&str] = &[
    "paxos-playground data /var/lib/zookeeper/version-2",
    "paxos-playground data servers --history /shop/config --at 0x100000019",
];

const DETAILS: &str = "\
Logs and snapshots may lie in separate folders, as with dataLogDir. The files are only read.
Times are in UTC.

JSON:
  One object with servers, trees, history, sessions, heaviest and differences.

Exit status:
  0  the files were read, whatever damage they have
  2  invalid usage, no such files, or files beyond the limits; nothing is printed on stdout";

/// Read a real ZooKeeper's logs and snapshots, and report history and damage
#[derive(Args)]
#[command(before_help = help::examples(EXAMPLES), after_long_help = help::details(&[DETAILS]))]
pub struct DataArgs {
    /// A version-2 folder, or a folder that holds one folder for each server
    #[arg(value_hint = ValueHint::AnyPath)]
    folder: OsString,
    /// Report on this server [default: the one with the highest zxid]
    #[arg(long, value_name = "NAME")]
    server: Option<String>,
    /// List the tree after this transaction, given in hex; may be repeated
    #[arg(long, value_name = "ZXID", value_parser = zxid)]
    at: Vec<Zxid>,
    /// List who created, changed and deleted a znode; may be repeated
    #[arg(long, value_name = "PATH", value_parser = znode_path)]
    history: Vec<String>,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
}

pub fn main(args: &DataArgs) -> Result<CliOutcome, CliError> {
    let progress = Progress::start(None);
    progress.update_terminal(0, &format!("reading {}", args.folder.display()));
    let ensemble = Folder::read(Path::new(&args.folder), &progress)?;
    drop(progress);
    let main = args.server.as_ref().map_or(Ok(ensemble.most_recent()), |name| find_server(&ensemble, name))?;
    let questions = Questions { main, trees_at: &args.at, histories_of: &args.history };
    let printed = if args.json {
        let refusal = &|refusal: &Refusal<'_>| sentences::refusal(Lang::En, refusal);
        let sentences = Sentences { refusal, unknown: &|unknown| sentences::unknown(Lang::En, unknown) };
        output::print_object(&Report::new(&ensemble, &questions, &sentences))
    } else {
        output::print(&summary(&ensemble, &questions))
    };
    // The system frees the memory faster when the process ends.
    std::mem::forget(ensemble);
    printed
}

fn zxid(text: &str) -> Result<Zxid, &'static str> {
    Zxid::parse(text).ok_or("expected a zxid in hex, such as 0x100000019")
}

fn znode_path(path: &str) -> Result<String, &'static str> {
    if path.starts_with('/') { Ok(path.to_owned()) } else { Err("expected a path that starts with /") }
}

fn find_server(ensemble: &Ensemble, name: &str) -> Result<usize, CliError> {
    let names: Vec<&str> = ensemble.servers.iter().map(|server| server.name.as_str()).collect();
    names.iter().position(|known| *known == name.trim_end_matches('/')).ok_or_else(|| {
        let names = printable(&names.join(", "));
        CliError::general(&format!("there is no server “{name}”. The folder has: {names}."))
    })
}
