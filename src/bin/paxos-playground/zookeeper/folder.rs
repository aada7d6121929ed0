//! Finds ZooKeeper's files in a folder, and reads them.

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
    /// Links are followed, because `dataLogDir` often is one. Each real folder is read once.
    visited: BTreeSet<PathBuf>,
    seen: usize,
}

impl Folder {
    /// Reads a folder or a single file.
    pub fn read(root: &Path, progress: &Progress) -> Result<Ensemble, CliError> {
        let failure = |message: String| CliError(printable(&format!("{}: {message}", root.display())));
        let (mut folder, absolute) = (Self::default(), std::path::absolute(root).unwrap_or_else(|_| root.to_owned()));
        let name = if root.is_dir() {
            // The search prints notes.
            progress.suspend(|| folder.add_folder(root, "")).map_err(|error| failure(error.to_string()))?;
            absolute.as_path()
        } else {
            let name = root.file_name().unwrap_or_default().to_string_lossy().into_owned();
            folder.add_file(root.to_owned(), name).map_err(|error| failure(error.to_string()))?;
            absolute.parent().unwrap_or(root)
        };
        if folder.seen > MAX_ENTRIES {
            let limit = sentences::number(MAX_ENTRIES);
            return Err(failure(format!("the folder has more than {limit} entries. Name the folder of the servers.")));
        }
        let entries = folder.entries.clone();
        Ensemble::read(&name.to_string_lossy(), &entries, &mut folder, Limits::NATIVE)
            .map_err(|error| failure(sentences::read_error(Lang::En, &error)))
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
                false if is_data_file(&name) => self.add_file(path.clone(), name),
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
        self.entries.push(FileEntry { path: name, size: metadata.len() });
        self.paths.push(path);
        Ok(())
    }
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
