//! `data FOLDER` reads the logs and snapshots of real ZooKeeper servers.

use super::folder::{Folder, Opened};
use super::histories::Witnesses;
use super::questions::{Context, ListArgs, RestoreArgs, znode_path};
use super::rescue::{self, RescueArgs};
use super::summary::{self, summary};
use super::typed::{self, moment_syntax};
use crate::help;
use crate::output::{self, CliError, CliOutcome, printable};
use crate::progress::Progress;
use clap::{Args, ValueHint};
use paxos_i18n::Lang;
use paxos_zookeeper_files::report::{Questions, Report, Sentences};
use paxos_zookeeper_files::{Ensemble, LeftOut, Omission, Refusal};
use paxos_zookeeper_report::{advice, remarks, sentences};
use std::path::{Path, PathBuf};

const EXAMPLES: &[&str] = &[
    "paxos-playground data /var/lib/zookeeper/version-2",
    "paxos-playground data zk1.tar.gz zk2.tar.gz zk3.tar.gz",
    "paxos-playground data servers --repair repaired",
    "paxos-playground data servers --history /shop/config --at 0x100000019",
    "paxos-playground data servers --export /shop --before-deletion --as zkcli",
    "paxos-playground data servers --writers --from 09:15 --to 09:20",
];

const DETAILS: &str = "\
Logs and snapshots may lie in separate folders, as with dataLogDir. The files are only read.

Moments:
  A zxid in hex or decimal, or a time: 09:15:30, '2026-03-02 17:15+08:00' or
  '2026-03-02 17:15 Asia/Shanghai'. A time without a zone is in UTC, as is all output.
  --get, --export, --search and --near-limit take the moment of --at, or else the last one.";

const JSON: &str = include_str!("json_help.txt").trim_ascii_end();

const EXIT_STATUS: &str = "\
Exit status:
  0  the files were read, whatever damage they have
     with --check: the files pass, which does not show that the ensemble is healthy
  1  with --check: starting the servers as they are could lose data, one would not start, the
     folders contradict each other, or a file or an archive could not be read whole
     with --repair: a doubt or a choice is open, or nothing can be saved; no folder is written
     with --get or --export: the data is written, but a gap in the logs makes it doubtful
     with --as zkcli: the script is written, but does not restore every znode exactly
  2  invalid usage, no such files or znode, or files beyond the limits; nothing is printed on stdout";

/// Read a real ZooKeeper's logs and snapshots, and report their history and damage
#[derive(Args)]
#[command(before_help = help::examples(EXAMPLES), after_long_help = help::details(&[DETAILS, JSON, EXIT_STATUS]))]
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
    /// First write the files of an example ensemble into FOLDER, which must be new
    #[arg(long)]
    example: bool,
    /// Print one JSON object
    #[arg(long)]
    json: bool,
    /// Exit with 1 if a start could fail or lose data, or a file could not be read
    #[arg(long)]
    check: bool,
    #[command(flatten)]
    rescue: RescueArgs,
    #[command(flatten)]
    restore: RestoreArgs,
    #[command(flatten)]
    lists: ListArgs,
}

impl DataArgs {
    /// Whether an answer takes the place of the summary.
    fn asks_question(&self) -> bool {
        self.restore.path().is_some() || self.lists.has_any()
    }

    /// Says why an option would have no effect.
    fn ignored_option(&self) -> Option<&'static str> {
        let repairs = self.rescue.repair.is_some() && !self.json;
        if repairs && !self.at.is_empty() {
            Some(
                "--repair keeps all that it can, and takes no --at. To get back an earlier state, use --export with --at.",
            )
        } else if repairs && self.server.is_some() {
            Some("--server does not choose the source of --repair. Use --keep.")
        } else if repairs && !self.history.is_empty() {
            Some("--repair prints no history. Give --history in a command of its own.")
        } else if self.rescue.keep.is_some() && self.asks_question() && !self.check {
            Some("--keep only chooses the source of a repair. To choose the folder that answers, use --server.")
        } else {
            None
        }
    }
}

pub fn main(args: &DataArgs) -> Result<CliOutcome, CliError> {
    args.ignored_option().map_or(Ok(()), |problem| Err(CliError::general(problem)))?;
    args.rescue.check_target()?;
    args.restore.check_output()?;
    if args.example {
        let refusal =
            |error| format!("--example needs a new folder, and cannot create {}: {error}", args.inputs[0].display());
        write_example(&args.inputs[0]).map_err(|error| CliError::general(&printable(&refusal(error))))?;
    }
    let progress = Progress::start(None);
    progress.update_terminal(0, &format!("reading {}", args.inputs[0].display()));
    let Opened { ensemble, root, unread } = Folder::read(&args.inputs, &args.rescue, &progress)?;
    drop(progress);
    args.rescue.options(&root).keep.iter().try_for_each(|name| check_source(&ensemble, name))?;
    let repaired = args.rescue.repair.as_deref().map(|target| rescue::repair(&ensemble, target)).transpose()?;
    if repaired.is_some() && (!args.at.is_empty() || args.server.is_some()) {
        output::print_note(None, "--at and --server apply only to the report, and have not changed the repair.");
    }
    let answered = match repaired {
        Some(_) if !args.json => {
            let rescues = ensemble.rescues().map(|found| rescue::section(found, &ensemble));
            output::print(&summary::print(summary::left_out(&ensemble).into_iter().chain(rescues).collect()))?
        }
        _ => answer(args, &ensemble)?,
    };
    let checked = args.check.then(|| check(&ensemble, &unread));
    let outcome = repaired.into_iter().chain(checked).fold(answered, CliOutcome::and);
    // The system frees the memory faster when the process ends.
    std::mem::forget(ensemble);
    Ok(outcome)
}

fn write_example(folder: &Path) -> std::io::Result<()> {
    std::fs::create_dir(folder)?;
    paxos_zookeeper_files::writer::example().into_iter().try_for_each(|(name, bytes)| {
        let file = folder.join(name);
        std::fs::create_dir_all(file.parent().unwrap_or(folder)).and_then(|()| std::fs::write(file, bytes))
    })
}

fn answer(args: &DataArgs, ensemble: &Ensemble) -> Result<CliOutcome, CliError> {
    let named = args.server.as_ref().map(|name| find_server(ensemble, name)).transpose()?;
    if args.asks_question() {
        let witnesses = Witnesses::new(ensemble, named, args.restore.path().or(args.lists.path()));
        let context = Context { witnesses: &witnesses, at: &args.at, json: args.json };
        let answer = args.restore.answer(&context).unwrap_or_else(|| args.lists.answer(&context));
        print_notes(
            [remarks::left_out(Lang::EN, ensemble), remarks::unused_records(Lang::EN, witnesses.servers())].concat(),
        );
        return answer;
    }
    let of_path = |path: &String| ensemble.find(&Witnesses::new(ensemble, None, Some(path)).kin[0].name);
    let main = named.or_else(|| of_path(args.history.first()?)).unwrap_or_else(|| ensemble.most_recent());
    let witnesses = Witnesses { is_named: named.is_some(), ..Witnesses::new(ensemble, Some(main), None) };
    let servers = witnesses.servers();
    if args.json && !(args.history.is_empty() && args.at.is_empty()) {
        print_notes(remarks::unused_records(Lang::EN, &witnesses.kin).into_iter().chain(witnesses.note()).collect());
    }
    let trees_at = args.at.iter().map(|text| typed::zxid(servers, text)).collect::<Result<Vec<_>, _>>()?;
    let questions = Questions { main, trees_at: &trees_at, histories_of: &args.history };
    if args.json {
        let refusal = &|refusal: &Refusal<'_>| sentences::refusal(Lang::EN, refusal);
        let sentences = Sentences { refusal, unknown: &|unknown| sentences::unknown(Lang::EN, unknown) };
        output::print_object(&Report::new(ensemble, &questions, &sentences))
    } else {
        output::print(&summary(ensemble, &questions))
    }
}

fn print_notes(notes: Vec<String>) {
    notes.iter().for_each(|note| output::print_note(None, note));
}

fn check_source(ensemble: &Ensemble, name: &str) -> Result<(), CliError> {
    let name = &ensemble.servers[find_server(ensemble, name)?].name;
    let mut rescues = ensemble.rescues().filter(|found| found.servers.contains(name) || found.backups.contains(name));
    if rescues.any(|found| found.outcome.is_some() || !found.contradictions.is_empty()) {
        return Ok(());
    }
    let message = format!("the files of “{name}” hold no tree to restore. Choose another source, or leave out --keep.");
    Err(CliError::general(&printable(&message)))
}

/// Names each server that would not start, each doubt, each way to lose data, and each file that may hide one.
fn check(ensemble: &Ensemble, unread: &[(String, String)]) -> CliOutcome {
    let servers = || ensemble.servers.iter().filter(|server| !server.is_backup());
    let refusing = servers().filter(|server| server.start().is_err());
    let refusing = refusing.map(|server| format!("{}: ZooKeeper would not start with these files.", server.name));
    let risks =
        ensemble.rescues().filter(|found| found.is_needed && found.contradictions.is_empty()).filter_map(|found| {
            let all_start = servers().all(|server| server.start().is_ok());
            let names = found.servers.join(", ");
            let misreads = all_start.then(|| format!("{names}: a server would not load all that its files hold."));
            found.risk.as_ref().map(|risk| advice::risk(Lang::EN, risk, found)).or(misreads)
        });
    let doubts = ensemble.rescues().flat_map(|found| advice::contradictions(Lang::EN, found));
    let unread = unread.iter().map(|(path, why)| (path, why.as_str()));
    let unread = unread.chain(ensemble.left_out().filter_map(|file| Some((&file.path, why_unread(file)?))));
    let unread = unread.map(|(path, why)| format!("{path}: this could not be read whole: {why}."));
    let problems: Vec<String> = refusing.chain(doubts).chain(risks).chain(unread).collect();
    problems.iter().for_each(|problem| output::print_problems(&printable(problem)));
    if problems.is_empty() {
        output::print_note(None, advice::pass(Lang::EN));
        return CliOutcome::Success;
    }
    output::print_problems(rescue::SEE_THE_GUIDE);
    CliOutcome::Refuted
}

fn why_unread(file: &LeftOut) -> Option<&str> {
    match &file.why {
        Omission::Unreadable(message) => Some(message),
        Omission::Encrypted => Some("it is encrypted"),
        Omission::OtherFormat => Some("only zip, tar and gzip are read, and no archive within another"),
        _ => None,
    }
}

fn find_server(ensemble: &Ensemble, name: &str) -> Result<usize, CliError> {
    let names: Vec<&str> = ensemble.servers.iter().map(|server| server.name.as_str()).collect();
    ensemble.find(name).ok_or_else(|| {
        let names = printable(&names.join(", "));
        CliError::general(&format!("there is no server “{name}”. The folder has: {names}."))
    })
}
