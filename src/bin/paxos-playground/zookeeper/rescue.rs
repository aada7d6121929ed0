//! The rescue plan of `data`: the operator's answers, the plan as text, and `--repair`.

use super::summary::{Section, counted};
use crate::output::{self, CliError, CliOutcome, printable};
use clap::{Args, ValueHint};
use paxos_playground::i18n::Lang::En;
use paxos_playground::protocols::zookeeper::files::advice::{self, AdviceText};
use paxos_playground_data::{Action, Contradiction, Ensemble, Options, Recipe, RepairedFolder, Rescue};
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use unicode_width::UnicodeWidthStr;

const STATE_MEMBERS: &str = "To say which folders make up each server, add --member DATADIR or --member \
    DATADIR,DATALOGDIR once for each server. The other folders then count as backups.";
const LOGS_ARE_LOST: &str = "If a server’s logs are lost for good, name its dataDir alone.";
const CHOOSE_SOURCE: &str = "To restore all servers from one server or backup, add --keep with its name in the table.";
pub const ASK_FOR_RESTORE: &str = "For the plan that restores all servers, add --repair FOLDER.";

#[derive(Args)]
#[command(next_help_heading = "Rescue")]
pub struct RescueArgs {
    /// Write the data folder that a restore gives to every server
    #[arg(long, value_name = "FOLDER", value_hint = ValueHint::DirPath, conflicts_with_all = ["restore", "ListArgs"])]
    pub repair: Option<PathBuf>,
    /// Restore the history of this server or backup
    #[arg(long, value_name = "NAME")]
    pub keep: Option<String>,
    /// Say which folders make up a server; repeat it for each
    #[arg(long, value_name = "DATADIR[,DATALOGDIR]")]
    member: Vec<String>,
}

impl RescueArgs {
    /// `root` is the folder that holds all inputs. A path may start there, as in the table, or in the current folder.
    pub fn options(&self, root: &Path) -> Options {
        let below_root = |path: &str| {
            let absolute = std::path::absolute(path).ok().filter(|path| path.exists())?;
            Some(super::folder::slashed(absolute.strip_prefix(root).ok()?))
        };
        let resolve = |path: &str| below_root(path).filter(|path| !path.is_empty()).unwrap_or_else(|| path.to_owned());
        let folders = |member: &String| {
            let is_one_folder = below_root(member).is_some() || root.join(member).exists();
            let paths = if is_one_folder { vec![member.as_str()] } else { member.split(',').map(str::trim).collect() };
            paths.into_iter().map(|path| below_root(path).unwrap_or_else(|| path.to_owned())).collect()
        };
        let mut options = Options::default();
        options.members = self.member.iter().map(folders).collect();
        (options.keep, options.restores) = (self.keep.as_deref().map(resolve), self.repair.is_some());
        options
    }

    /// Refuses a used folder before the files are read, which can take minutes.
    pub fn check_target(&self) -> Result<(), CliError> {
        let is_free = |folder: &Path| fs::read_dir(folder).map_or(!folder.exists(), |mut all| all.next().is_none());
        let Some(used) = self.repair.as_deref().filter(|folder| !is_free(folder)) else { return Ok(()) };
        let message =
            format!("{} is not an empty folder. --repair overwrites nothing, so name a new one.", used.display());
        Err(CliError::general(&printable(&message)))
    }
}

/// Writes the repaired folder. Refutes if there is no restore yet; its plan says why.
pub fn repair(ensemble: &Ensemble, target: &Path) -> Result<CliOutcome, CliError> {
    let restores = Vec::from_iter(ensemble.rescues().filter(|plan| plan.recipe == Some(Recipe::Restore)));
    let (folder, outcome) = match restores[..] {
        [] => {
            output::print_problems("No folder was written, because there is no restore to write it for.");
            return Ok(CliOutcome::Refuted);
        }
        [plan] => plan.repaired().zip(plan.outcome.as_ref()),
        _ => return Err(CliError::general("these folders belong to several ensembles. Add --keep to choose one.")),
    }
    .ok_or_else(|| CliError::general("there is not enough memory to build and verify the repaired folder."))?;
    let shown = printable(&target.to_string_lossy());
    write(folder, target).map_err(|error| CliError::general(&format!("cannot write {shown}: {error}.")))?;
    let (znodes, source) = (counted(outcome.znodes, "znode"), printable(&outcome.source));
    output::print_note(None, &format!("Wrote and verified {shown}: {znodes} of {source} at {}.", outcome.zxid));
    Ok(CliOutcome::Success)
}

fn write(folder: &RepairedFolder, target: &Path) -> io::Result<()> {
    for (path, bytes) in &folder.files {
        let path = target.join(path);
        fs::create_dir_all(path.parent().unwrap_or(target))?;
        let mut file = File::create_new(&path)?;
        file.write_all(bytes).and_then(|()| file.sync_all())?;
        if fs::read(&path)? != *bytes {
            return Err(io::Error::other("the disk returns other bytes than were written"));
        }
    }
    Ok(())
}

/// `written` is the folder that `--repair` has written.
pub fn section(plan: &Rescue, ensemble: &Ensemble, root: &Path, written: Option<&Path>) -> Section {
    let AdviceText { title, table, warnings, mut steps, choices, way_back, .. } =
        advice::rescue(En, plan, &ensemble.servers);
    let repair = plan.steps.iter().position(|step| matches!(step.action, Action::Repair { .. }));
    if let Some(((text, command), folder)) = repair.map(|index| &mut steps[index]).zip(written) {
        let folder = std::path::absolute(folder).unwrap_or_else(|_| folder.to_owned());
        (*text, *command) = (format!("{text} Otherwise this step is done: the folder is {}.", folder.display()), None);
    }
    let with_command = |text: String, command: Option<String>| {
        let lines = command.iter().flat_map(|command| command.split_inclusive("&&\n"));
        [text].into_iter().chain(lines.map(|line| format!("     {}", line.trim_end_matches('\n')))).collect::<Vec<_>>()
    };
    let mut lines = aligned(&table);
    lines.extend([String::new()].into_iter().chain(warnings).chain(hints(plan)));
    lines.extend((!steps.is_empty()).then(|| advice::how_to_run(En, &root.to_string_lossy())));
    lines.extend(
        (1..).zip(steps).flat_map(|(number, (text, command))| with_command(format!("{number}. {text}"), command)),
    );
    lines.extend(choices.into_iter().map(|(name, text)| format!("   - {text} For this plan, add --keep '{name}'.")));
    lines.extend(way_back.into_iter().flat_map(|(text, command)| with_command(text, command)));
    (title, lines)
}

/// Names the options that answer the plan's questions.
fn hints(plan: &Rescue) -> impl Iterator<Item = String> {
    let has = |test: fn(&Contradiction) -> bool| plan.contradictions.iter().any(test);
    let hints = [
        (has(|doubt| !matches!(doubt, Contradiction::SetAside { .. })), STATE_MEMBERS),
        (has(|doubt| matches!(doubt, Contradiction::NoLogs { .. })), LOGS_ARE_LOST),
        (!plan.contradictions.is_empty() && !plan.choices.is_empty(), CHOOSE_SOURCE),
        (plan.recipe == Some(Recipe::Rejoin), ASK_FOR_RESTORE),
    ];
    hints.into_iter().filter(|(applies, _)| *applies).map(|(_, hint)| hint.to_owned())
}

fn aligned(table: &[[String; 4]]) -> Vec<String> {
    let width = |column: usize| table.iter().map(|row| row[column].width()).max().unwrap_or(0);
    let widths = [0, 1, 2, 3].map(width);
    let cell = |(text, width): (&String, usize)| text.clone() + &" ".repeat(width + 2 - text.width());
    table.iter().map(|row| row.iter().zip(widths).map(cell).collect::<String>().trim_end().to_owned()).collect()
}
