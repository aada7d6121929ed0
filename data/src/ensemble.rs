//! Reads the files of all servers, one file at a time.

use crate::format::compression::{UnpackError, unpack};
use crate::format::log::{Entries, Entry};
use crate::format::record::{Operation, Record};
use crate::format::snapshot::Contents;
use crate::layout::{self, ServerFiles};
use crate::replay::{Pending, Replay};
use crate::server::Epochs;
use crate::{Damage, Fault, LogFile, Server, SnapshotFile, Zxid, compare, memory};

const RECORDS_PER_BATCH: usize = 64;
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
    /// Appends the content of the file at this index to `bytes`, which is empty and has room for it.
    ///
    /// # Errors
    /// Returns the system's message if the file cannot be read.
    fn read(&mut self, file: usize, bytes: &mut Vec<u8>) -> Result<(), String>;

    /// Reports how much of the work is done, from 0 to 1.
    fn progress(&mut self, _done: f64) {}
}

impl Source for &[(String, Vec<u8>)] {
    fn read(&mut self, file: usize, bytes: &mut Vec<u8>) -> Result<(), String> {
        bytes.extend_from_slice(&self[file].1);
        Ok(())
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Limits {
    /// The most bytes of one file, also after unpacking.
    pub file_bytes: u64,
    /// The most memory that the trees and histories of all servers may take.
    pub memory_bytes: u64,
}

impl Limits {
    pub const MAX_FILES: usize = 10_000;
    /// WebAssembly addresses 4 GB, and the reader can hold a log and a snapshot beside its result.
    pub const BROWSER: Self = Self { file_bytes: 800_000_000, memory_bytes: 1_500_000_000 };
    pub const NATIVE: Self = Self { file_bytes: 8_000_000_000, memory_bytes: 16_000_000_000 };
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
        let mut reader = Reader { files, source, limits, total, done: 0, memory_used: 0, spare: Vec::new() };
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

    fn bytes(&mut self, file: usize) -> Result<Vec<u8>, ReadError> {
        let FileEntry { path, size } = &self.files[file];
        let mut bytes = std::mem::take(&mut self.spare);
        bytes.clear();
        if bytes.capacity() < *size as usize {
            bytes = Vec::new();
            bytes.try_reserve_exact(*size as usize).map_err(|_| self.too_large())?;
            memory::prepare(&mut bytes);
        }
        self.source.read(file, &mut bytes).map_err(|message| ReadError::Unreadable { path: path.clone(), message })?;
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
        let bytes = self.bytes(file)?;
        match Entries::new(&bytes) {
            Ok(entries) => self.records(reading, entries, &mut log)?,
            Err(damage) => log.damage = Some(damage),
        }
        if log.damage.is_some() {
            reading.replay.note_damage();
        }
        (self.spare, self.done) = (bytes, self.done + size);
        self.report(0);
        Ok(log)
    }

    fn records(&mut self, reading: &mut Reading, mut entries: Entries<'_>, log: &mut LogFile) -> Result<(), ReadError> {
        let (mut batch, mut operations) = (Vec::new(), Vec::new());
        loop {
            batch.extend(entries.by_ref().take(RECORDS_PER_BATCH));
            if batch.is_empty() {
                log.readable_bytes = entries.readable_bytes;
                return Ok(());
            }
            reading
                .replay
                .server
                .tree
                .prefetch(batch.iter().flatten().filter_map(|entry| Record::first_path(entry.bytes)));
            for entry in batch.drain(..) {
                match entry.and_then(|entry| Ok((parse(&entry, &mut operations, log)?, entry))) {
                    Ok((record, entry)) => {
                        log.count(record.zxid, entry.bytes.len());
                        if log.transactions.is_multiple_of(RECORDS_PER_REPORT) {
                            self.report(entry.offset);
                        }
                        self.record(reading, &record, &operations, entry.bytes)?;
                    }
                    Err(damage) => {
                        log.damage.get_or_insert(damage);
                        reading.replay.note_damage();
                    }
                }
            }
        }
    }

    fn record(
        &mut self,
        reading: &mut Reading,
        record: &Record,
        operations: &[Operation<'_>],
        entry: &[u8],
    ) -> Result<(), ReadError> {
        if !reading.replay.has_passed(record.zxid) {
            self.snapshots_before(reading, Some(record.zxid))?;
            reading.replay.record(record, operations);
            if let Some(pending) = reading.pending.as_mut().filter(|pending| pending.zxid < record.zxid) {
                pending.entries.push(entry.to_vec());
            }
        }
        if reading.replay.server.bytes() > self.memory_left() { Err(self.too_large()) } else { Ok(()) }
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

fn parse<'a>(entry: &Entry<'a>, operations: &mut Vec<Operation<'a>>, log: &LogFile) -> Result<Record, Damage> {
    Record::parse(entry.bytes, operations).ok_or_else(|| {
        // Only a log's first damage is reported, so later records are not examined.
        let is_short = log.damage.is_none() && Record::is_short(entry.bytes);
        Damage { fault: if is_short { Fault::ShortRecord } else { Fault::Unreadable }, offset: entry.offset }
    })
}
