//! Reads several FILE arguments and expands folders.

use super::input::{self, InputFile, STDIN};
use super::output::CliError;
use super::tips::FileKind;
use std::ffi::{OsStr, OsString};
use std::fs;
use std::path::{Path, PathBuf};

/// The maximum number of files to read from one folder argument.
const MAX_FILES: usize = 10_000;

/// The maximum nesting depth of folders.
const MAX_DEPTH: usize = 64;

pub fn is_folder(file: &OsStr) -> bool {
    file != STDIN && Path::new(file).is_dir()
}

/// Reads the files in order. A folder stands for all scenarios in it, including those in documents.
///
/// # Errors
/// Returns the errors of all files in one message.
pub fn read(files: &[OsString]) -> Result<Vec<InputFile>, CliError> {
    let (mut inputs, mut errors) = (Vec::new(), Vec::new());
    let mut take = |read: Result<Option<InputFile>, CliError>| match read {
        Ok(input) => inputs.extend(input),
        Err(CliError(message)) => errors.push(message),
    };
    for file in files {
        if !is_folder(file) {
            take(input::read(file).map(Some));
            continue;
        }
        let mut found = Vec::new();
        let found = find(Path::new(file), MAX_DEPTH, input::may_hold_scenarios, &mut found).map(|()| found);
        match found {
            Ok(found) if found.is_empty() => take(Err(no_scenarios_error(file))),
            Ok(found) => found.iter().for_each(|path| take(input::read_if_any(path.as_os_str()))),
            Err(failure) => take(Err(failure)),
        }
    }
    match (errors.is_empty(), inputs.is_empty()) {
        (false, _) => Err(CliError(errors.join("\n"))),
        (true, true) => Err(no_scenarios_error(files.first().map_or(OsStr::new(""), |file| file))),
        (true, false) => Ok(inputs),
    }
}

/// Returns the arguments, with the documents in each folder in place of that folder.
pub fn documents(files: &[OsString]) -> Result<Vec<PathBuf>, CliError> {
    let mut found = Vec::new();
    for file in files {
        let mut within = Vec::from_iter((!is_folder(file)).then(|| file.into()));
        if is_folder(file) {
            find(Path::new(file), MAX_DEPTH, input::may_hold_figures, &mut within)?;
        }
        found.append(&mut within);
    }
    Ok(found)
}

fn no_scenarios_error(folder: &OsStr) -> CliError {
    if FileKind::of(folder) == Some(FileKind::ServerData) {
        return FileKind::ServerData.tip(folder);
    }
    CliError(format!("{}: this folder has no .paxos file and no scenario in a document.", folder.to_string_lossy()))
}

/// Recursively collects the wanted files, sorted by name. Skips hidden entries and symbolic links.
fn find(
    folder: &Path,
    depth_left: usize,
    is_wanted: fn(&OsStr) -> bool,
    found: &mut Vec<PathBuf>,
) -> Result<(), CliError> {
    let failure = |words: &str| CliError(format!("{}: {words}", folder.display()));
    let entries = fs::read_dir(folder).map_err(|error| failure(&error.to_string()))?;
    let mut entries: Vec<_> = entries.filter_map(Result::ok).collect();
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        let (path, kind) = (entry.path(), entry.file_type());
        let is_hidden = entry.file_name().to_string_lossy().starts_with('.');
        match kind {
            _ if is_hidden => {}
            Ok(kind) if kind.is_dir() && depth_left > 0 => find(&path, depth_left - 1, is_wanted, found)?,
            Ok(kind) if kind.is_file() && is_wanted(path.as_os_str()) => found.push(path),
            _ => {}
        }
        if found.len() > MAX_FILES {
            return Err(failure(&format!("this folder has too many files: the limit is {MAX_FILES}.")));
        }
    }
    Ok(())
}
