//! `data FOLDER` reads the logs and snapshots of real ZooKeeper servers.

use super::folder::Folder;
use super::questions::{Context, ListArgs, RestoreArgs, znode_path};
use super::summary::summary;
use super::typed::{self, moment_syntax};
use crate::help;
use crate::output::{self, CliError, CliOutcome, printable};
use crate::progress::Progress;
use clap::{Args, ValueHint};
use paxos_playground::i18n::Lang;
use paxos_playground::protocols::zookeeper::files::{remarks, sentences};
use paxos_playground_data::report::{Questions, Report, Sentences};
use paxos_playground_data::{Ensemble, Refusal, Server};
use std::path::{Path, PathBuf};

const EXAMPLES: &[&str] = &[
    "paxos-playground data /var/lib/zookeeper/version-2",
    "paxos-playground data zk1.tar.gz zk2.tar.gz zk3.tar.gz",
    "paxos-playground data servers --history /shop/config --at 0x100000019",
    "paxos-playground data servers --export /shop --before-deletion --as zkcli",
    "paxos-playground data servers --writers --from 09:15 --to 09:20",
];

const DETAILS: &str = "\
Logs and snapshots may lie in separate folders, as with dataLogDir. The files are only read.

Moments:
  A zxid in hex or decimal, or a time: 09:15:30, '2026-03-02 17:15+08:00' or
  '2026-03-02 17:15 Asia/Shanghai'. A time without a zone is in UTC, as is all output.
  --get, --export, --search and --near-limit take the moment of --at, or else the last one.

JSON:
  One object with servers, trees, history, sessions, heaviest and differences,
  or with the data or the lists that were asked for. Its lists are whole without --limit.

Exit status:
  0  the files were read, whatever damage they have
  1  with --check: a server would not start
  2  invalid usage, no such files or znode, or files beyond the limits; nothing is printed on stdout";

/// Read a real ZooKeeper's logs and snapshots, and report history, damage and remedies
#[derive(Args)]
#[command(before_help = help::examples(EXAMPLES), after_long_help = help::details(&[DETAILS]))]
pub struct DataArgs {
    /// Folders, zip or tar archives, or single files, of one server or several
    #[arg(required = true, value_name = "FOLDER", value_hint = ValueHint::AnyPath)]
    inputs: Vec<PathBuf>,
    /// Report on this server [default: the most complete one]
    #[arg(long, value_name = "NAME")]
    server: Option<String>,
    /// List the tree at this zxid or time; may be repeated
    #[arg(long, value_name = "MOMENT", value_parser = moment_syntax)]
    at: Vec<String>,
    /// List who created, changed and deleted a znode; may be repeated
    #[arg(long, value_name = "PATH", value_parser = znode_path)]
    history: Vec<String>,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
    /// Exit with 1 if a server would not start
    #[arg(long)]
    check: bool,
    #[command(flatten)]
    restore: RestoreArgs,
    #[command(flatten)]
    lists: ListArgs,
}

pub fn main(args: &DataArgs) -> Result<CliOutcome, CliError> {
    let progress = Progress::start(None);
    progress.update_terminal(0, &format!("reading {}", args.inputs[0].display()));
    let (ensemble, root) = Folder::read(&args.inputs, &progress)?;
    drop(progress);
    let outcome = answer(args, &ensemble, &root)?.and(if args.check { check(&ensemble) } else { CliOutcome::Success });
    // The system frees the memory faster when the process ends.
    std::mem::forget(ensemble);
    Ok(outcome)
}

fn answer(args: &DataArgs, ensemble: &Ensemble, root: &Path) -> Result<CliOutcome, CliError> {
    let main = args.server.as_ref().map_or(Ok(ensemble.most_recent()), |name| find_server(ensemble, name))?;
    let asked = if args.server.is_some() { vec![main] } else { ensemble.with_kin(main) };
    let servers: Vec<&Server> = asked.into_iter().map(|index| &ensemble.servers[index]).collect();
    let context = Context { servers: &servers, at: &args.at, json: args.json };
    if let Some(answer) = args.restore.answer(&context).or_else(|| args.lists.answer(&context)) {
        remarks::left_out(Lang::En, ensemble).iter().for_each(|note| output::print_note(None, &printable(note)));
        return answer;
    }
    let trees_at = args.at.iter().map(|text| typed::zxid(&servers, text)).collect::<Result<Vec<_>, _>>()?;
    let questions = Questions { main, trees_at: &trees_at, histories_of: &args.history };
    if args.json {
        let refusal = &|refusal: &Refusal<'_>| sentences::refusal(Lang::En, refusal);
        let sentences = Sentences { refusal, unknown: &|unknown| sentences::unknown(Lang::En, unknown) };
        output::print_object(&Report::new(ensemble, &questions, &sentences))
    } else {
        output::print(&summary(ensemble, &questions, root))
    }
}

/// Names each server that would not start.
fn check(ensemble: &Ensemble) -> CliOutcome {
    let mut outcome = CliOutcome::Success;
    for server in ensemble.servers.iter().filter(|server| server.start().is_err()) {
        output::print_problems(&format!("{}: ZooKeeper would not start with these files.", server.name));
        outcome = CliOutcome::Refuted;
    }
    outcome
}

fn find_server(ensemble: &Ensemble, name: &str) -> Result<usize, CliError> {
    let names: Vec<&str> = ensemble.servers.iter().map(|server| server.name.as_str()).collect();
    names.iter().position(|known| *known == name.trim_end_matches('/')).ok_or_else(|| {
        let names = printable(&names.join(", "));
        CliError::general(&format!("there is no server “{name}”. The folder has: {names}."))
    })
}
