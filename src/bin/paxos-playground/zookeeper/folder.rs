//! Finds ZooKeeper's files in folders, and reads them.

use crate::output::{self, CliError, printable};
use crate::progress::Progress;
use paxos_playground::i18n::Lang;
use paxos_playground::protocols::zookeeper::files::sentences;
use paxos_playground_data::{Ensemble, FileEntry, Limits, Source, is_data_file};
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::{self, Read, Seek, SeekFrom};
use std::ops::Range;
use std::path::{Path, PathBuf};

/// This stops a search that was started on a whole disk.
const MAX_ENTRIES: usize = 200_000;

#[derive(Default)]
pub struct Folder {
    entries: Vec<FileEntry>,
    paths: Vec<PathBuf>,
    /// The arguments may name a file twice.
    names: BTreeSet<String>,
    /// Links are followed, because `dataLogDir` often is one. Each real folder is read once.
    visited: BTreeSet<PathBuf>,
    seen: usize,
}

impl Folder {
    /// Reads folders, archives and single files. Also returns the folder that holds them all.
    pub fn read(inputs: &[PathBuf], progress: &Progress) -> Result<(Ensemble, PathBuf), CliError> {
        let failure = |path: &Path, message: String| CliError(printable(&format!("{}: {message}", path.display())));
        let absolute = |path: &PathBuf| std::path::absolute(path).unwrap_or_else(|_| path.clone());
        let (mut folder, root) = (Self::default(), common_folder(inputs.iter().map(absolute)));
        for input in inputs {
            let below = absolute(input).strip_prefix(&root).map(Path::to_owned).unwrap_or_else(|_| input.clone());
            let name = below.iter().map(|part| part.to_string_lossy()).collect::<Vec<_>>().join("/");
            let added = match input.is_dir() {
                // The search prints notes.
                true => progress.suspend(|| folder.add_folder(input, format!("{name}/").trim_start_matches('/'))),
                false => folder.add_file(input.clone(), name),
            };
            added.map_err(|error| failure(input, error.to_string()))?;
        }
        let shown = if let [only] = inputs { only } else { &root };
        if folder.seen > MAX_ENTRIES {
            let limit = sentences::number(MAX_ENTRIES);
            return Err(failure(
                shown,
                format!("the folder has more than {limit} entries. Name the folder of the servers."),
            ));
        }
        let entries = folder.entries.clone();
        let read = Ensemble::read(&root.to_string_lossy(), &entries, &mut folder, Limits::NATIVE);
        Ok((read.map_err(|error| failure(shown, sentences::read_error(Lang::En, &error)))?, root))
    }

    fn add_folder(&mut self, folder: &Path, prefix: &str) -> io::Result<()> {
        if !self.visited.insert(folder.canonicalize()?) {
            return Ok(());
        }
        let mut paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
        // A real folder takes its own name, rather than that of a link to it.
        paths.sort_by_cached_key(|path| (path.is_symlink(), path.clone()));
        self.seen += paths.len();
        for path in paths {
            let name = format!("{prefix}{}", path.file_name().unwrap_or_default().to_string_lossy());
            let added = match path.is_dir() {
                _ if self.seen > MAX_ENTRIES => break,
                true => self.add_folder(&path, &format!("{name}/")),
                false if path.is_file() || is_data_file(&name) => self.add_file(path.clone(), name),
                false => Ok(()),
            };
            if let Err(error) = added {
                output::print_note(Some(&path.to_string_lossy()), &format!("left out: {error}"));
            }
        }
        Ok(())
    }

    fn add_file(&mut self, path: PathBuf, name: String) -> io::Result<()> {
        let metadata = fs::metadata(&path)?;
        if !metadata.is_file() {
            return Err(io::Error::other("this is not a regular file"));
        }
        if !self.names.insert(name.clone()) {
            return Ok(());
        }
        self.entries.push(FileEntry { path: name, size: metadata.len() });
        self.paths.push(path);
        Ok(())
    }
}

fn common_folder(paths: impl Iterator<Item = PathBuf>) -> PathBuf {
    let folders = paths.map(|path| if path.is_dir() { path } else { path.parent().unwrap_or(&path).to_owned() });
    let shared =
        |one: PathBuf, other: PathBuf| one.iter().zip(&other).take_while(|(a, b)| a == b).map(|(a, _)| a).collect();
    folders.reduce(shared).unwrap_or_default()
}

impl Source for Folder {
    fn read(&mut self, file: usize, range: Range<usize>, bytes: &mut Vec<u8>) -> Result<(), String> {
        let read = File::open(&self.paths[file]).and_then(|mut opened| {
            opened.seek(SeekFrom::Start(range.start as u64))?;
            opened.take(range.len() as u64).read_to_end(bytes)
        });
        read.map(drop).map_err(|error| error.to_string())
    }
}
