//! Reads the files of all servers, one file at a time.

use crate::format::batch::{Batch, Parsed};
use crate::format::compression::{UnpackError, unpack};
use crate::format::log::{self, Entries, Entry};
use crate::format::record::Operation;
use crate::format::snapshot::Contents;
use crate::layout::{self, ServerFiles};
use crate::replay::{Pending, Replay};
use crate::server::Epochs;
use crate::{Damage, LogFile, NodeId, Server, SnapshotFile, Zxid, compare, memory};
use std::ops::Range;

/// How many records are replayed between two reports of progress.
const RECORDS_PER_REPORT: usize = 1 << 14;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FileEntry {
    /// The path within the opened folder, with forward slashes.
    pub path: String,
    pub size: u64,
}

/// Supplies the bytes of the listed files.
pub trait Source {
    /// Appends a range of the file at this index to `bytes`, which is empty and has room for it.
    ///
    /// # Errors
    /// Returns the system's message if the file cannot be read.
    fn read(&mut self, file: usize, range: Range<usize>, bytes: &mut Vec<u8>) -> Result<(), String>;

    /// Reports how much of the work is done, from 0 to 1.
    fn progress(&mut self, _done: f64) {}
}

impl Source for &[(String, Vec<u8>)] {
    fn read(&mut self, file: usize, range: Range<usize>, bytes: &mut Vec<u8>) -> Result<(), String> {
        bytes.extend_from_slice(&self[file].1[range]);
        Ok(())
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Limits {
    /// The most bytes of one file, also after unpacking.
    pub file_bytes: u64,
    /// The most memory that the trees and histories of all servers may take.
    pub memory_bytes: u64,
    /// How much of a sound log is read at once. Small pieces stay in the processor's cache, but each read takes time.
    pub piece_bytes: usize,
}

impl Limits {
    pub const MAX_FILES: usize = 10_000;
    /// WebAssembly addresses 4 GB, and the reader can hold a log and a snapshot beside its result.
    pub const BROWSER: Self = Self { file_bytes: 800_000_000, memory_bytes: 1_500_000_000, piece_bytes: 8 << 20 };
    pub const NATIVE: Self = Self { file_bytes: 8_000_000_000, memory_bytes: 16_000_000_000, piece_bytes: 512 << 10 };
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReadError {
    /// No file has the name of a log or a snapshot.
    NoFiles,
    TooManyFiles,
    FileTooLarge {
        path: String,
        limit: u64,
    },
    TooLarge {
        limit: u64,
    },
    Unreadable {
        path: String,
        message: String,
    },
}

/// The servers whose files were opened together. There is at least one.
pub struct Ensemble {
    /// In order of name.
    pub servers: Vec<Server>,
}

impl Ensemble {
    /// Reads the logs and snapshots among `files`. `folder` is the path of the opened folder; it may name a server.
    ///
    /// # Errors
    /// Fails if there are no such files, if one cannot be read, or beyond a limit. Damage is no error.
    pub fn read(folder: &str, files: &[FileEntry], source: &mut dyn Source, limits: Limits) -> Result<Self, ReadError> {
        let wanted: Vec<&FileEntry> = files.iter().filter(|file| layout::is_data_file(&file.path)).collect();
        if wanted.len() > Limits::MAX_FILES {
            return Err(ReadError::TooManyFiles);
        }
        if let Some(file) = wanted.iter().find(|file| file.size > limits.file_bytes) {
            return Err(ReadError::FileTooLarge { path: file.path.clone(), limit: limits.file_bytes });
        }
        let total = wanted.iter().map(|file| file.size).sum();
        let mut reader =
            Reader { files, source, limits, total, done: 0, memory_used: 0, spare: Vec::new(), piece: Vec::new() };
        let servers = layout::servers(folder, files).into_iter().map(|files| reader.server(files));
        let mut servers = servers.collect::<Result<Vec<_>, _>>()?;
        compare::find_never_committed(&mut servers);
        if servers.is_empty() { Err(ReadError::NoFiles) } else { Ok(Self { servers }) }
    }

    /// Reads files that are in memory, given as paths and contents.
    ///
    /// # Errors
    /// See [`Ensemble::read`].
    pub fn from_memory(mut files: &[(String, Vec<u8>)], limits: Limits) -> Result<Self, ReadError> {
        let entry = |(path, bytes): &(String, Vec<u8>)| FileEntry { path: path.clone(), size: bytes.len() as u64 };
        Self::read("", &files.iter().map(entry).collect::<Vec<_>>(), &mut files, limits)
    }

    /// Returns the index of the first server with the highest zxid.
    pub fn most_recent(&self) -> usize {
        (0..self.servers.len()).rev().max_by_key(|index| self.servers[*index].last_zxid()).unwrap_or(0)
    }
}

struct Reader<'a> {
    files: &'a [FileEntry],
    source: &'a mut dyn Source,
    limits: Limits,
    /// The bytes of all files, and of those that are finished.
    total: u64,
    done: u64,
    /// The memory of the servers that are finished.
    memory_used: u64,
    /// A buffer to use again, because fresh memory costs more time than reading into it.
    spare: Vec<u8>,
    /// The buffer for the pieces of logs, which is also reused.
    piece: Vec<u8>,
}

/// The state of reading one server.
struct Reading {
    replay: Replay,
    /// The snapshots that are not read yet, newest first.
    snapshots: Vec<(Zxid, usize)>,
    pending: Option<Pending>,
}

impl Reader<'_> {
    fn server(&mut self, files: ServerFiles) -> Result<Server, ReadError> {
        let ServerFiles { name, logs, mut snapshots, current_epoch, accepted_epoch } = files;
        snapshots.reverse();
        let mut reading = Reading { replay: Replay::new(name), snapshots, pending: None };
        for (zxid, file) in logs {
            let log = self.log(&mut reading, zxid, file)?;
            reading.replay.server.logs.push(log);
        }
        self.snapshots_before(&mut reading, None)?;
        let mut server = reading.replay.finish();
        server.epochs = Epochs { current: self.epoch(current_epoch)?, accepted: self.epoch(accepted_epoch)? };
        self.memory_used += server.bytes() as u64;
        Ok(server)
    }

    fn read(&mut self, file: usize, range: Range<usize>, bytes: &mut Vec<u8>) -> Result<(), ReadError> {
        bytes.clear();
        if bytes.capacity() < range.len() {
            *bytes = Vec::new();
            bytes.try_reserve_exact(range.len()).map_err(|_| self.too_large())?;
            memory::prepare(bytes);
        }
        let unreadable = |message| ReadError::Unreadable { path: self.files[file].path.clone(), message };
        self.source.read(file, range, bytes).map_err(unreadable)
    }

    fn bytes(&mut self, file: usize) -> Result<Vec<u8>, ReadError> {
        let mut bytes = std::mem::take(&mut self.spare);
        self.read(file, 0..self.files[file].size as usize, &mut bytes)?;
        Ok(bytes)
    }

    fn too_large(&self) -> ReadError {
        ReadError::TooLarge { limit: self.limits.memory_bytes }
    }

    fn memory_left(&self) -> usize {
        usize::try_from(self.limits.memory_bytes.saturating_sub(self.memory_used)).unwrap_or(usize::MAX)
    }

    fn report(&mut self, partly_done: usize) {
        self.source.progress((self.done + partly_done as u64) as f64 / self.total.max(1) as f64);
    }

    fn epoch(&mut self, file: Option<usize>) -> Result<Option<Option<u32>>, ReadError> {
        let number = |bytes: Vec<u8>| str::from_utf8(&bytes).ok()?.lines().next()?.parse().ok();
        file.map(|file| self.bytes(file).map(number)).transpose()
    }

    fn log(&mut self, reading: &mut Reading, zxid: Zxid, file: usize) -> Result<LogFile, ReadError> {
        let FileEntry { path, size } = &self.files[file];
        let mut log = LogFile { name: layout::file_name(path).to_owned(), zxid, size: *size, ..LogFile::default() };
        let (mut bytes, size, piece) = (std::mem::take(&mut self.piece), *size as usize, self.limits.piece_bytes);
        let mut range = 0..size.min(piece.max(log::HEADER_BYTES));
        loop {
            self.read(file, range.clone(), &mut bytes)?;
            let entries = Entries::new(&bytes, range.start);
            let Ok(mut entries) = entries.inspect_err(|damage| log.damage = Some(*damage)) else { break };
            if range.end == size {
                self.records(reading, &mut entries, &mut log)?;
                log.readable_bytes = entries.readable_end();
                break;
            }
            self.records(reading, &mut std::iter::from_fn(|| entries.next_sound().map(Ok)), &mut log)?;
            // Only the whole rest of the file can tell a long record from damage or padding.
            let start = entries.readable_end();
            range = start..if start == range.start { size } else { size.min(start.saturating_add(piece)) };
        }
        if log.damage.is_some() {
            reading.replay.note_damage();
        }
        (self.piece, self.done) = (bytes, self.done + log.size);
        self.report(0);
        Ok(log)
    }

    fn records<'a>(
        &mut self,
        reading: &mut Reading,
        entries: &mut dyn Iterator<Item = Result<Entry<'a>, Damage>>,
        log: &mut LogFile,
    ) -> Result<(), ReadError> {
        let mut batch = Batch::default();
        while batch.refill(&mut *entries, log.damage.is_some()) {
            let nodes = reading.replay.server.tree.locate(&batch.operations);
            for parsed in &batch.records {
                match parsed {
                    Ok(parsed @ Parsed { entry, record, .. }) => {
                        log.count(record.zxid, entry.bytes.len());
                        if log.transactions.is_multiple_of(RECORDS_PER_REPORT) {
                            self.report(entry.offset);
                        }
                        self.record(reading, parsed, &batch.operations, &nodes)?;
                    }
                    Err(damage) => {
                        log.damage.get_or_insert(*damage);
                        reading.replay.note_damage();
                    }
                }
            }
            if reading.replay.server.bytes() > self.memory_left() {
                return Err(self.too_large());
            }
        }
        Ok(())
    }

    /// `operations` and `nodes` are those of the whole batch.
    fn record(
        &mut self,
        reading: &mut Reading,
        Parsed { entry, record, operations: own }: &Parsed<'_>,
        operations: &[Operation<'_>],
        nodes: &[NodeId],
    ) -> Result<(), ReadError> {
        if !reading.replay.has_passed(record.zxid) {
            self.snapshots_before(reading, Some(record.zxid))?;
            reading.replay.record(record, &operations[own.clone()], &nodes[own.clone()]);
            if let Some(pending) = reading.pending.as_mut().filter(|pending| pending.zxid < record.zxid) {
                pending.entries.push(entry.bytes.to_vec());
            }
        }
        Ok(())
    }

    /// Applies the snapshots that end before the next record, or all that are left.
    fn snapshots_before(&mut self, reading: &mut Reading, next: Option<Zxid>) -> Result<(), ReadError> {
        let is_due = |zxid: Zxid| next.is_none_or(|next| zxid < next);
        loop {
            if let Some(pending) = reading.pending.take_if(|pending| is_due(pending.contents.holds_to)) {
                if !reading.replay.snapshot(&pending, self.memory_left()) {
                    return Err(self.too_large());
                }
                self.spare = pending.bytes;
                self.report(0);
            }
            let Some((zxid, file)) = reading.snapshots.pop_if(|(zxid, _)| reading.pending.is_none() && is_due(*zxid))
            else {
                return Ok(());
            };
            let server = &mut reading.replay.server;
            let pending = self.snapshot(server, zxid, file)?;
            // The replay has passed the start of a snapshot that overlaps the previous one.
            reading.pending = pending.filter(|_| server.last_zxid().is_none_or(|last| last <= zxid));
        }
    }

    /// Checks a snapshot and adds it to the server's files. Returns it if it is whole.
    fn snapshot(&mut self, server: &mut Server, zxid: Zxid, file: usize) -> Result<Option<Pending>, ReadError> {
        let (FileEntry { path, size }, limit) = (&self.files[file], self.limits.file_bytes);
        let mut bytes = self.bytes(file)?;
        let contents = match unpack(&mut bytes, usize::try_from(limit).unwrap_or(usize::MAX - 1)) {
            Ok(()) => Contents::check(&bytes, zxid),
            Err(UnpackError::Damaged(fault)) => Err(fault),
            Err(UnpackError::TooLarge) => return Err(ReadError::FileTooLarge { path: path.clone(), limit }),
        };
        let whole = contents.as_ref().ok();
        server.snapshots.push(SnapshotFile {
            name: layout::file_name(path).to_owned(),
            zxid,
            size: *size,
            fault: contents.as_ref().err().copied(),
            holds_to: whole.map(|contents| contents.holds_to),
            nodes: whole.map(|contents| contents.node_count),
            sessions: whole.map(|contents| contents.sessions.len()),
        });
        self.report(*size as usize / 3);
        self.done += size;
        Ok(contents.ok().map(|contents| Pending { zxid, contents, bytes, entries: Vec::new() }))
    }
}
